// Turns changes of rows into their effects: plain puts and deletions of cells. The log holds effects, so replaying a record
// twice is harmless.
//
// Thread: one. The caller holds the locks of the rows until the effects are applied.
#pragma once

#include <rocksdb/db.h>
#include <rocksdb/utilities/write_batch_with_index.h>

#include <optional>
#include <string>
#include <vector>

#include "tablets/model/row_change.h"
#include "tablets/model/table.h"
#include "tablets/store/checked_iterator.h"

namespace tusk::tablets {

class Effects {
 public:
  // `last_server_time_us` is the highest timestamp that a server has chosen for a cell of the tablet.
  Effects(rocksdb::DB& database, const Table& table, int64_t now_us, int64_t last_server_time_us, bool keeps_records)
      : database_(database),
        table_(table),
        now_us_(now_us),
        last_server_time_us_(last_server_time_us),
        keeps_records_(keeps_records) {}

  // Each change gets a result, and sees the effects of those before it. After an error, none has been added. If the changes
  // have sequence numbers, no other such request may run until this one is applied.
  Status AddAll(const wire::ChangeRequest& request, const RowTest& test, Repeated<wire::ChangeResult>* results);
  rocksdb::WriteBatch* batch() { return batch_.GetWriteBatch(); }
  // What the change stream is to say of the changes, without commit times. There are none unless `keeps_records` is set.
  std::vector<wire::ChangeRecord> TakeRecords() { return std::move(records_); }
  // The highest timestamp that was chosen for these changes, or 0.
  int64_t server_time_us() const { return server_time_us_; }

 private:
  struct Version {
    int64_t timestamp = 0;
    std::string value;
  };

  static Status CheckEffectBytes(size_t bytes);
  Status AddEach(const wire::ChangeRequest& request, Repeated<wire::ChangeResult>* results);
  Status AddOnce(const wire::ChangeRequest& request, Repeated<wire::ChangeResult>* results);
  bool Validate(const wire::RowChange& change, wire::ChangeResult* result) const;
  Status Add(const wire::RowChange& change, wire::ChangeResult* result);
  Status ApplyUnlessRepeated(const wire::RowChange& change, wire::ChangeResult* result);
  Status Apply(const wire::RowChange& change, wire::ChangeResult* result);
  Status ApplyMutations(const wire::RowChange& change, const Repeated<bt::Mutation>& mutations);
  Result<Repeated<bt::Mutation>> ToColumnDeletions(const std::string& row, const bt::Mutation::DeleteVersions& deletion);
  // Returns the timestamp of the cell that the mutation writes. For a deletion, the result has no meaning.
  Result<int64_t> ChooseTimestamp(const wire::RowChange& change, const bt::Mutation& mutation);
  void Record(const bt::Mutation& mutation, int64_t timestamp);
  Result<bool> Matches(const wire::RowChange& change);
  Status Mutate(const std::string& row, const bt::Mutation& mutation, int64_t timestamp);
  Status UpdateAggregate(const std::string& row, const bt::Mutation& mutation, int64_t timestamp);
  Status DeleteVersions(const std::string& row, const bt::Mutation::DeleteFromColumn& deletion);
  Status ApplyRules(const wire::RowChange& change, bt::Row* written);
  Result<Version> ApplyRule(const wire::RowChange& change, const bt::ReadModifyWriteRule& rule);

  // Returns the newest version that reads would show and that is not newer than `timestamp`.
  Result<std::optional<Version>> FindVersion(const Family& family, const std::string& column_prefix, int64_t timestamp);
  // Deletes the cells whose keys begin with `prefix` and that `selects`, which is given their timestamps in order.
  Status DeleteCells(const std::string& prefix, const std::function<bool(int64_t)>& selects, bool records_families = false);
  // Returns an iterator over one row, positioned at `prefix`.
  CheckedIterator SeekCells(const std::string& prefix);

  rocksdb::DB& database_;
  const Table& table_;
  const int64_t now_us_, last_server_time_us_;
  const bool keeps_records_;
  const RowTest* test_ = nullptr;
  int64_t server_time_us_ = 0;
  // The first is that of the change that is being added.
  wire::ChangeRecord record_;
  std::vector<wire::ChangeRecord> records_;
  size_t record_bytes_ = 0;
  rocksdb::WriteBatchWithIndex batch_{rocksdb::BytewiseComparator(), 0, true};
};

}  // namespace tusk::tablets
