#include "tablets/store/tablet.h"

#include <gtest/gtest.h>

#include <cstdlib>
#include <future>
#include <thread>

#include "tablets/model/cell_key.h"
#include "tablets/model/row_page.h"
#include "tests/unit/tablets/store/tablet_fixture.h"

namespace tusk::tablets {
namespace {

TEST_F(TabletTest, EqualsAModelThroughFlushesCompactionsAndCrashes) {
  const char* const given = std::getenv("TUSK_TEST_SEED");
  const uint64_t seed = given != nullptr ? std::stoull(given) : 1;
  SCOPED_TRACE("TUSK_TEST_SEED=" + std::to_string(seed));
  Random random(seed);
  TabletModel model;
  for (int step = 0; step < 3000; ++step) {
    const std::string row(1 + random.Below(2), static_cast<char>(random.Below(3)));
    const auto timestamp = static_cast<int64_t>(random.Below(14) * 1000);
    if (random.OneIn(3)) {
      const int64_t deleted = model[row].empty() || random.OneIn(4) ? timestamp : model[row].begin()->first;
      ASSERT_EQ(Delete(row, deleted), OkStatus());
      model[row].erase(deleted);
    } else {
      ASSERT_EQ(Put(row, timestamp, model[row][timestamp] = std::to_string(step)), OkStatus());
      if (model[row].size() > 2) model[row].erase(std::prev(model[row].end()));
    }
    if (model[row].empty()) model.erase(row);
    if (random.OneIn(30)) CHECK(Database().Flush({}).ok());
    if (random.OneIn(50)) CHECK(tablet_->CommitFiles(commit_).ok());
    if (random.OneIn(100)) CHECK(tablet_->Checkpoint(commit_).ok());
    if (random.OneIn(100)) CompactAll();
    if (random.OneIn(20)) CHECK(tablet_->Reclaim({}).ok());
    ASSERT_EQ(tablet_->CheckInvariants(), OkStatus()) << "step " << step;
    if (random.OneIn(100)) Reopen({});
    ASSERT_EQ(Read({}, random.OneIn(2)), model) << "step " << step;
    ASSERT_EQ(Read(KeyRange::Row(row)).size(), model.count(row)) << "step " << step;
  }
}

TEST_F(TabletTest, ACompactionKeepsAVersionWhoseNewerOnesAreDeletedInOtherFiles) {
  ASSERT_TRUE(Database().SetOptions({{"disable_auto_compactions", "true"}}).ok());
  ASSERT_TRUE(Put("r", 9000, "newest").ok() && Put("r", 8000, "newer").ok() && Database().Flush({}).ok());
  CompactAll();
  ASSERT_TRUE(Delete("r", 9000).ok() && Delete("r", 8000).ok() && Database().Flush({}).ok());
  ASSERT_TRUE(Put("r", 1000, "kept").ok() && Database().Flush({}).ok());
  // The files are given to a filter by hand, because RocksDB chooses such inputs only in a large tablet.
  rocksdb::CompactionFilter::Context context{};
  const auto filter = Database().GetOptions().compaction_filter_factory->CreateCompactionFilter(context);
  for (const int64_t timestamp : {9000, 8000, 1000}) {
    EXPECT_FALSE(filter->Filter(1, CellKey(ColumnPrefix("r", "f", 0, ""), timestamp), "", nullptr, nullptr)) << timestamp;
  }
}

TEST_F(TabletTest, ACompactionReclaimsExpiredVersionsAndDroppedFamilies) {
  for (int64_t timestamp = 0; timestamp < 50'000; timestamp += 1000) ASSERT_TRUE(Put("r", timestamp, "v").ok());
  CompactAll();
  EXPECT_EQ(StoredCells(), 2U);
  wire::TableRecord record = table_->record();
  record.clear_families();
  table_ = std::make_shared<const Table>("id", record);
  CompactAll();
  EXPECT_EQ(StoredCells(), 0U);
}

TEST_F(TabletTest, ASplitSharesTheFilesAndHalvesTheRows) {
  Random random(1);
  for (int row = 1000; row < 3000; ++row) {
    std::string value(200, '\0');
    for (char& c : value) c = static_cast<char>(random());
    ASSERT_TRUE(Put("a long prefix that all rows have/" + std::to_string(row), 0, value).ok());
  }
  ASSERT_TRUE(tablet_->Checkpoint(commit_).ok());
  const std::vector<std::string> files = dfs_->AllPaths();
  const std::string middle = tablet_->store().MiddleRow({}).value();
  ASSERT_TRUE(tablet_->GiveUpFrom(middle, commit_).ok());
  EXPECT_EQ(dfs_->AllPaths(), files);
  EXPECT_EQ(Put(middle, 0, "").code(), Code::kNotLeader);
  CompactAll();
  const size_t left = StoredCells();
  EXPECT_NEAR(static_cast<double>(left), 1000, 200);
  Reopen({middle, ""});
  EXPECT_EQ(Read({middle, ""}).size(), 2000 - left);
}

TEST_F(TabletTest, HoldsTheFilesOfACheckpointUntilItIsCommitted) {
  ASSERT_TRUE(Put("r", 0, "v").ok());
  const auto commit_during_compaction = [&](const wire::Checkpoint& checkpoint) {
    // RocksDB does this when it recovers from a background error.
    EXPECT_TRUE(Database().EnableFileDeletions().ok());
    CompactAll();
    EXPECT_TRUE(resources_.file_names.Held().contains(checkpoint.files(0).dfs_name()));
    return commit_(checkpoint);
  };
  EXPECT_EQ(tablet_->Checkpoint(commit_during_compaction), OkStatus());
  EXPECT_FALSE(resources_.file_names.Held().contains(checkpoint_.files(0).dfs_name()));
  EXPECT_TRUE(tablet_->has_uncommitted_files());
}

TEST_F(TabletTest, RefusesWritesBeforeFailingFlushesStopTheStore) {
  dfs_->SetFault([](std::string_view operation, const std::string& path) {
    return operation == "create" && path.ends_with(".sst") ? Status(Code::kNoSpace, "the disk is full") : OkStatus();
  });
  for (int i = 0; i < 10; ++i) {
    ASSERT_EQ(Put("r" + std::to_string(i), 0, "v"), OkStatus());
    EXPECT_FALSE(tablet_->Checkpoint(commit_).ok());
  }
  // This is what a full memtable leads to.
  rocksdb::FlushOptions options;
  options.wait = false;
  options.allow_write_stall = true;
  Database().Flush(options).PermitUncheckedError();
  EXPECT_EQ(Put("refused", 0, "v").code(), Code::kResourceExhausted);
  EXPECT_EQ(tablet_->failure(), OkStatus());
  EXPECT_EQ(Read({}).size(), 10U);
  dfs_->SetFault({});
  Reopen({});
  EXPECT_EQ(Read({}).size(), 10U);
}

TEST_F(TabletTest, AFailedCheckpointLeavesTheLogNeeded) {
  ASSERT_TRUE(Put("r", 0, "v").ok());
  EXPECT_FALSE(tablet_->Checkpoint([](const wire::Checkpoint&) { return Unavailable("no coordinator"); }).ok());
  EXPECT_EQ(tablet_->first_unflushed(), 1U);
  ASSERT_TRUE(tablet_->Checkpoint([&](const wire::Checkpoint&) { return Put("r", 0, "meanwhile"); }).ok());
  EXPECT_EQ(tablet_->first_unflushed(), 2U);
}

class TabletLoadTest : public TabletTest {
 protected:
  TabletLoadTest() { SetLoadIsOpen(true); }

  void SetLoadIsOpen(bool is_open) {
    wire::TableRecord record = table_->record();
    is_open ? record.add_open_loads(0) : record.clear_open_loads();
    table_ = std::make_shared<const Table>("id", record);
  }

  // With `as_file`, the request also has a version of a mebibyte that has expired, and so is too large for the log.
  static wire::LoadRequest RequestFor(const std::string& row, const std::string& value, bool as_file = true) {
    const std::string padding(1 << 20, 'p');
    RowView cells{row, {{"f", "", 2000, value}, {"f", "", 1000, value}}};
    if (as_file) cells.cells.push_back({"f", "", 0, padding});
    ByteWriter page;
    EncodeRow(cells, &page);
    wire::LoadRequest request;
    KeyRange::Row(row).CopyTo(request.mutable_range());
    request.set_rows(page.Take());
    return request;
  }

  Status ReadStatus(const std::string& row) {
    wire::TabletRequest request;
    wire::TabletReply reply;
    KeyRange::Row(row).CopyTo(request.mutable_read()->add_ranges());
    return tablet_->Execute(*table_, request, &reply);
  }

  const TableSource source_ = [this] { return table_; };
};

TEST_F(TabletLoadTest, EqualsAModelAmongWritesCompactionsAndCrashes) {
  const char* const given = std::getenv("TUSK_TEST_SEED");
  const uint64_t seed = given != nullptr ? std::stoull(given) : 1;
  SCOPED_TRACE("TUSK_TEST_SEED=" + std::to_string(seed));
  Random random(seed);
  TabletModel model;
  for (int step = 0; step < 300; ++step) {
    const std::string row = std::to_string(random.Below(6)), value = std::to_string(step);
    if (random.OneIn(3)) {
      ASSERT_EQ(tablet_->Load(source_, RequestFor(row, value, !random.OneIn(3)), commit_), OkStatus());
      model[row] = {{2000, value}, {1000, value}};
    } else if (random.OneIn(3)) {
      ASSERT_EQ(Delete(row, 2000), OkStatus());
      if (model[row].erase(2000); model[row].empty()) model.erase(row);
    } else {
      ASSERT_EQ(Put(row, 2000, model[row][2000] = value), OkStatus());
    }
    if (random.OneIn(10)) CHECK(tablet_->CommitFiles(commit_).ok());
    if (random.OneIn(40)) CompactAll();
    ASSERT_EQ(tablet_->CheckInvariants(), OkStatus()) << "step " << step;
    if (random.OneIn(8)) Reopen({});
    ASSERT_EQ(Read({}, random.OneIn(2)), model) << "step " << step;
    ASSERT_EQ(Read(KeyRange::Row(row)).size(), model.count(row)) << "step " << step;
  }
}

TEST_F(TabletLoadTest, RowsAreNotReadBeforeTheirCommitNorAfterItHasFailed) {
  ASSERT_TRUE(Put("r", 2000, "before").ok());
  const auto fail = [&](const wire::Checkpoint&) {
    EXPECT_EQ(ReadStatus("r").code(), Code::kNotLeader);
    EXPECT_EQ(ReadStatus("other"), OkStatus());
    return Unavailable("no coordinator");
  };
  EXPECT_EQ(tablet_->Load(source_, RequestFor("r", "loaded"), fail).code(), Code::kUnavailable);
  EXPECT_EQ(ReadStatus("r").code(), Code::kNotLeader);
  EXPECT_FALSE(tablet_->CommitFiles(commit_).ok() || tablet_->Checkpoint(commit_).ok());
  Reopen({});
  EXPECT_EQ(Read({}), (TabletModel{{"r", {{2000, "before"}}}}));
}

TEST_F(TabletLoadTest, ACheckpointThatBeganEarlierDoesNotUndoIt) {
  std::future<Status> loaded;
  const auto load_and_commit = [&](const wire::Checkpoint& checkpoint) {
    loaded = std::async(std::launch::async, [&] { return tablet_->Load(source_, RequestFor("r", "loaded"), commit_); });
    // Writes go on while the load waits for this checkpoint. They also give a load that does not wait the time to end.
    while (resources_.file_names.Held().empty()) std::this_thread::yield();
    for (int i = 0; i < 1000; ++i) EXPECT_EQ(Put("r", 2000, "before"), OkStatus());
    EXPECT_EQ(loaded.wait_for(std::chrono::seconds(0)), std::future_status::timeout);
    return commit_(checkpoint);
  };
  ASSERT_EQ(tablet_->Checkpoint(load_and_commit), OkStatus());
  ASSERT_EQ(loaded.get(), OkStatus());
  Reopen({});
  EXPECT_EQ(Read({})["r"][2000], "loaded");
}

TEST_F(TabletLoadTest, ALoadThatEndsWhileItsFileIsWrittenLeavesNothing) {
  const auto end_after_first_look = [this] {
    std::shared_ptr<const Table> table = table_;
    SetLoadIsOpen(false);
    return table;
  };
  EXPECT_EQ(tablet_->Load(end_after_first_look, RequestFor("r", "late"), commit_).code(), Code::kFailedPrecondition);
  EXPECT_EQ(Read({}), TabletModel());
  EXPECT_TRUE(resources_.file_names.Held().empty());
}

TEST_F(TabletLoadTest, ItsFileIsKeptFromTheCollector) {
  int looks = 0;
  const auto look = [&] {
    if (++looks == 2) {
      EXPECT_EQ(resources_.file_names.Held().size(), 1U);
    }
    return table_;
  };
  ASSERT_EQ(tablet_->Load(look, RequestFor("r", "v"), commit_), OkStatus());
  ASSERT_EQ(checkpoint_.files_size(), 1);
  EXPECT_EQ(resources_.file_names.Held(), std::set{checkpoint_.files(0).dfs_name()});
}

TEST_F(TabletLoadTest, RowsThatWereSplitOffAreRefused) {
  ASSERT_EQ(tablet_->GiveUpFrom("m", commit_), OkStatus());
  EXPECT_EQ(tablet_->Load(source_, RequestFor("r", "v"), commit_).code(), Code::kNotLeader);
  EXPECT_EQ(StoredCells(), 0U);
}

}  // namespace
}  // namespace tusk::tablets
