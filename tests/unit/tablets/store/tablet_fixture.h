// A tablet over a DFS in memory, which tests can crash and open again.
//
// Thread: one.
#pragma once

#include <gtest/gtest.h>

#include <map>
#include <memory>
#include <string>

#include "tablets/model/row_page.h"
#include "tablets/store/log_recovery.h"
#include "tablets/store/replay.h"
#include "tablets/store/tablet.h"
#include "tests/harness/fake_file_system.h"

namespace tusk::tablets {

// The cells that reads should show, by row and then by timestamp, of a column that keeps two versions.
using TabletModel = std::map<std::string, std::map<int64_t, std::string, std::greater<>>>;

class TabletTest : public ::testing::Test {
 protected:
  TabletTest() {
    admin::Table definition;
    (*definition.mutable_column_families())["f"].mutable_gc_rule()->set_max_num_versions(2);
    table_ = std::make_shared<const Table>("id", NewTableRecord("t", definition).value());
    CHECK(dfs_->Mkdirs("/table", true, {}).ok());
    Reopen({});
  }

  // As after a crash, the last checkpoint and the log are all that is left.
  void Reopen(const KeyRange& range) {
    tablet_.reset();
    auto store = CellStore::Open(
        resources_, "/table", [this] { return table_; }, range, checkpoint_);
    CHECK(store.ok()) << store.status();
    if (log_ != nullptr) {
      RecoveredLog recovered = RecoverLog(*dfs_, log_directory_, 1).value();
      for (const RecoveredEntry& entry : recovered["tablet"]) {
        if (entry.sequence > checkpoint_.log_sequence()) CHECK(ReplayBatch(entry.batch, **store).ok());
      }
    }
    log_directory_ += "x";
    CHECK(dfs_->Mkdirs(log_directory_, true, {}).ok());
    log_ = std::make_unique<WriteAheadLog>(dfs_, log_directory_, 1000, OkStatus);
    tablet_ = std::make_unique<Tablet>("tablet", range, std::move(*store), *log_, clock_);
    CHECK(tablet_->Checkpoint(commit_).ok());
  }

  Status Mutate(const std::string& row, const bt::Mutation& mutation) {
    wire::TabletRequest request;
    wire::TabletReply reply;
    request.mutable_change()->add_changes()->set_row_key(row);
    *request.mutable_change()->mutable_changes(0)->add_mutations() = mutation;
    const Status done = tablet_->Execute(*table_, request, &reply);
    return done.ok() ? ToStatus(reply.results(0).failure()) : done;
  }

  Status Put(const std::string& row, int64_t timestamp, const std::string& value) {
    bt::Mutation mutation;
    mutation.mutable_set_cell()->set_family_name("f");
    mutation.mutable_set_cell()->set_timestamp_micros(timestamp);
    mutation.mutable_set_cell()->set_value(value);
    return Mutate(row, mutation);
  }

  Status Delete(const std::string& row, int64_t timestamp) {
    bt::Mutation mutation;
    mutation.mutable_delete_from_column()->set_family_name("f");
    mutation.mutable_delete_from_column()->mutable_time_range()->set_start_timestamp_micros(timestamp);
    mutation.mutable_delete_from_column()->mutable_time_range()->set_end_timestamp_micros(timestamp + 1000);
    return Mutate(row, mutation);
  }

  TabletModel Read(const KeyRange& range, bool reversed = false) {
    wire::TabletRequest request;
    wire::TabletReply reply;
    range.CopyTo(request.mutable_read()->add_ranges());
    request.mutable_read()->set_reversed(reversed);
    EXPECT_EQ(tablet_->Execute(*table_, request, &reply), OkStatus());
    TabletModel rows;
    const auto add = [&](const RowView& row) {
      for (const Cell& cell : row.cells) rows[std::string(row.key)][cell.timestamp] = cell.value;
      return OkStatus();
    };
    EXPECT_EQ(ForEachRow(reply.page().rows(), add), OkStatus());
    return rows;
  }

  rocksdb::DB& Database() { return tablet_->store().database(); }
  void CompactAll() {
    rocksdb::CompactRangeOptions options;
    options.bottommost_level_compaction = rocksdb::BottommostLevelCompaction::kForce;
    ASSERT_TRUE(Database().CompactRange(options, nullptr, nullptr).ok());
  }
  size_t StoredCells() {
    rocksdb::ReadOptions options;
    options.total_order_seek = true;
    const std::unique_ptr<rocksdb::Iterator> cells(Database().NewIterator(options));
    size_t count = 0;
    for (cells->SeekToFirst(); cells->Valid(); cells->Next()) ++count;
    return count;
  }

  const std::shared_ptr<tusk::testing::FakeFileSystem> dfs_ = std::make_shared<tusk::testing::FakeFileSystem>();
  SimulatedClock clock_;
  StoreResources resources_{dfs_, clock_, "server", 1 << 20, 64 << 20};
  std::shared_ptr<const Table> table_;
  wire::Checkpoint checkpoint_;
  const Tablet::Commit commit_ = [this](const wire::Checkpoint& checkpoint) {
    checkpoint_ = checkpoint;
    return OkStatus();
  };
  std::string log_directory_ = "/log";
  std::unique_ptr<WriteAheadLog> log_;
  std::unique_ptr<Tablet> tablet_;
};

}  // namespace tusk::tablets
