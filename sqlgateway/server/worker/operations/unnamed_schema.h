// The objects in a schema's directory that has no SQL name, because it is in a trash or comes from a backup.
// Errors, thread: as in work.h.
#pragma once

#include <optional>
#include <string>

#include "sqlgateway/server/worker/work.h"

namespace tusk::sql::worker {

struct UnnamedObject {
  // The name that it is to have. That of a type or a function has the prefix of its file.
  dialect::Name name{};
  dfs::FileStatus file{};
  // A table with a location has both of these, unless its files are gone.
  std::optional<catalog::Definition> definition{};
  tables::SnapshotPtr table{};
  std::string folder{};

  bool Is(catalog::Definition::Kind kind) const { return definition && definition->kind == kind; }
};

// Returns nothing for a symlink, a marker, and what is no object. Errors: those of the file system and of the table's log.
Result<std::optional<UnnamedObject>> ReadUnnamedObject(dfs::FileSystem& files, const tables::CheckpointFormat& format,
                                                       const std::string& schema, const dfs::FileStatus& file);

// Gives the table other metadata at once.
Status CommitUnnamedTable(Work& work, const UnnamedObject& object, tables::Metadata metadata, const char* operation);

// While it exists, the transaction has the schema and the added objects, so that their texts can be analyzed before anybody else
// sees them. Its tables have no rows.
class ProposedSchema {
 public:
  ProposedSchema(Work& work, const std::string& name);
  ~ProposedSchema();
  ProposedSchema(const ProposedSchema&) = delete;

  void Add(const UnnamedObject& object);
  void RemoveView(const dialect::Name& name);

 private:
  Work& work_;
  warehouse::Transaction before_;
};

// Applies CheckViewStillFits to a view or a materialized view, and passes other objects.
Status CheckQueryStillFits(Work& work, const UnnamedObject& object);

// A check may find that its object does not fit, or be denied what it must read. Any other error says nothing about the object.
bool IsMisfit(const Status& checked);
bool IsUnreadable(const Status& checked);
void WarnOfUnchecked(Work& work, const std::string& name, const Status& reason);

}  // namespace tusk::sql::worker
