// nextval, currval, lastval and setval, whatever gateway or worker they run in; see catalog/sequence.h for how a position is kept.
//
// What is taken is taken at once, and no ROLLBACK gives it back. A statement that needs many numbers takes more at a time; what is left at its end goes
// back, unless others have taken numbers since: then they stay a gap.
// Errors: SqlErrors as Status. Thread: any, one at a time.
#pragma once

#include <cstdint>
#include <map>
#include <mutex>
#include <string>

#include "sqlgateway/execution/warehouse/names/name_resolver.h"
#include "sqlgateway/storage/catalog/sequence.h"

namespace tusk::sql::warehouse {

Result<catalog::SequencePosition> PositionOf(dfs::FileSystem& files, const std::string& folder);
// The same folder, or a new one, then stands here.
Status SetPosition(dfs::FileSystem& files, const std::string& folder, const catalog::SequencePosition& position);

// Returns the default expression of a column that this sequence numbers.
std::string NextValueExpression(const std::string& schema, const std::string& sequence);
// Drops the sequences that the column owns when the transaction commits.
void DropSequence(Transaction& transaction, const std::string& schema, const tables::Field& field);

class Sequences {
 public:
  // Where the caller keeps the results of currval and lastval.
  struct LastValues {
    // The value that nextval returned last, by the directory of the sequence.
    std::map<std::string, int64_t>& by_sequence;
    // The directory of the sequence that was used last.
    std::string& sequence;
  };
  Sequences(engine::Engine& engine, NameResolver& names, LastValues last);

  // `name`: as in nextval('a."B"'), or an oid.
  Result<int64_t> Next(const std::string& name);
  Result<int64_t> Current(const std::string& name);
  Result<int64_t> Last();
  Status Set(const std::string& name, int64_t value, bool given);
  void GiveBack();  // at the end of a statement

 private:
  struct Held {
    catalog::SequenceRules rules;
    int64_t next = 0;
    uint64_t left = 0, most = 1;      // numbers at hand; how many are taken next time
    catalog::SequencePosition taken;  // where the sequence stands since
    std::shared_ptr<dfs::FileSystem> files;
  };
  Result<catalog::Relation> Find(const std::string& name, catalog::Privileges any_of);
  Status Take(const catalog::Relation& sequence, Held* held);

  NameResolver& names_;
  const LastValues last_;
  std::mutex mutex_;
  std::map<std::string, Held> held_;  // by folder
  // What this statement has found and may use, by name and privileges.
  std::map<std::pair<std::string, catalog::Privileges>, catalog::Relation> found_;
};

}  // namespace tusk::sql::warehouse
