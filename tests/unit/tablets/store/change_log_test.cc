#include "tablets/store/change_log.h"

#include <gtest/gtest.h>

#include <cstdlib>

#include "common/base/try.h"
#include "tablets/model/change_cursor.h"
#include "tablets/store/log_recovery.h"
#include "tablets/store/replay.h"
#include "tablets/store/tablet.h"
#include "tests/harness/fake_file_system.h"

namespace tusk::tablets {
namespace {

using std::chrono::hours;
using ChangeTexts = std::vector<std::string>;

constexpr uint64_t kTestStream = 7;

class ChangeStreamTest : public ::testing::Test {
 protected:
  ChangeStreamTest() {
    clock_.Advance(hours(1000));
    admin::Table definition;
    (*definition.mutable_column_families())["f"];
    table_ = std::make_shared<const Table>("id", NewTableRecord("t", definition).value());
    SetRetention(1);
    position_ = PositionAt(kTestStream, WallMicros(clock_));
    CHECK(dfs_->Mkdirs("/table", true, {}).ok());
    Reopen({});
  }

  void SetRetention(int64_t days) {
    wire::TableRecord record = table_->record();
    admin::ChangeStreamConfig config;
    config.mutable_retention_period()->set_seconds(days * 86'400);
    CHECK(SetChangeStream(config, kTestStream, WallMicros(clock_), &record).ok());
    table_ = std::make_shared<const Table>("id", record);
  }

  // As after a crash, the last checkpoint and the log are all that is left.
  void Reopen(const KeyRange& rows) {
    tablet_.reset();
    const TableSource schema = [this] { return table_; };
    std::unique_ptr<CellStore> store = CellStore::Open(resources_, "/table", schema, rows, checkpoint_).value();
    if (log_ != nullptr) {
      RecoveredLog recovered = RecoverLog(*dfs_, log_directory_, 1).value();
      for (const RecoveredEntry& entry : recovered["tablet"]) {
        if (entry.sequence > checkpoint_.log_sequence()) CHECK(ReplayBatch(entry.batch, *store).ok());
      }
    }
    log_directory_ += "x";
    CHECK(dfs_->Mkdirs(log_directory_, true, {}).ok());
    log_ = std::make_unique<WriteAheadLog>(dfs_, log_directory_, 1 << 20, OkStatus);
    tablet_ = std::make_unique<Tablet>("tablet", rows, std::move(store), *log_, clock_);
    CHECK(tablet_->Checkpoint(commit_).ok());
  }

  static wire::RowChange Put(const std::string& row, const std::string& value, uint64_t index = 0, const char* family = "f") {
    wire::RowChange change;
    change.set_row_key(row);
    bt::Mutation::SetCell& cell = *change.add_mutations()->mutable_set_cell();
    cell.set_family_name(family);
    cell.set_value(value);
    if (index > 0) change.mutable_sequence()->set_index(index);
    return change;
  }

  std::vector<Code> Write(const std::vector<wire::RowChange>& changes) {
    wire::TabletRequest request;
    wire::TabletReply reply;
    request.mutable_change()->mutable_changes()->Add(changes.begin(), changes.end());
    EXPECT_EQ(tablet_->Execute(*table_, request, &reply), OkStatus());
    std::vector<Code> codes;
    for (const wire::ChangeResult& result : reply.results()) codes.push_back(ToStatus(result.failure()).code());
    return codes;
  }

  // Reads a page from `position_` on, and advances it.
  Result<ChangeTexts> Follow(bool closes = false) {
    wire::TabletRequest request;
    wire::TabletReply reply;
    tablet_->range().value().CopyTo(request.mutable_read_changes()->mutable_rows());
    *request.mutable_read_changes()->mutable_from() = position_;
    request.mutable_read_changes()->set_close_through_us(closes ? WallMicros(clock_) : 0);
    TUSK_TRY(tablet_->Execute(*table_, request, &reply));
    position_ = reply.changes().next();
    ChangeTexts texts;
    for (const wire::ChangeRecord& record : reply.changes().records()) {
      texts.push_back(record.row_key() + "=" + record.mutations(0).set_cell().value());
    }
    return texts;
  }

  void CompactAll() {
    rocksdb::CompactRangeOptions options;
    options.bottommost_level_compaction = rocksdb::BottommostLevelCompaction::kForce;
    ASSERT_TRUE(tablet_->store().database().CompactRange(options, nullptr, nullptr).ok());
  }
  size_t StoredRecords() {
    rocksdb::ReadOptions options;
    options.total_order_seek = true;
    const std::unique_ptr<rocksdb::Iterator> keys(tablet_->store().database().NewIterator(options));
    size_t count = 0;
    for (keys->SeekToFirst(); keys->Valid(); keys->Next()) count += keys->key().starts_with({"\0\0c", 3}) ? 1 : 0;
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
  wire::ChangePosition position_;
};

uint64_t ChangeTestSeed() {
  const char* const given = std::getenv("TUSK_TEST_SEED");
  return given != nullptr ? std::stoull(given) : 1;
}

TEST_F(ChangeStreamTest, EachChangeIsReadOnceThroughCrashesAndClocksThatJump) {
  SCOPED_TRACE("TUSK_TEST_SEED=" + std::to_string(ChangeTestSeed()));
  Random random(ChangeTestSeed());
  ChangeTexts unread;
  for (int step = 0; step < 1500; ++step) {
    clock_.Advance(std::chrono::milliseconds(static_cast<int64_t>(random.Below(2100)) - 1000));
    if (random.OneIn(2)) {
      const std::string row(1, static_cast<char>(random.Below(3)));
      Write({Put(row, std::to_string(step)), Put(row, "again")});
      unread.insert(unread.end(), {row + "=" + std::to_string(step), row + "=again"});
    }
    if (random.OneIn(2)) {
      ASSERT_EQ(Follow(random.OneIn(2)).value(), std::exchange(unread, {})) << "step " << step;
    }
    if (random.OneIn(50)) CHECK(tablet_->Checkpoint(commit_).ok());
    if (random.OneIn(100)) CompactAll();
    ASSERT_EQ(tablet_->CheckInvariants(), OkStatus()) << "step " << step;
    if (random.OneIn(20)) Reopen({});
  }
}

TEST_F(ChangeStreamTest, AHalfKeepsItsOwnChangesAndTheTimeOfTheOthers) {
  Write({Put("a", "1")});
  clock_.Advance(std::chrono::seconds(10));
  Write({Put("z", "2")});
  const wire::ChangePosition start = position_;
  EXPECT_EQ(Follow().value(), (ChangeTexts{"a=1", "z=2"}));
  ASSERT_TRUE(tablet_->GiveUpFrom("m", commit_).ok());
  CompactAll();
  EXPECT_EQ(StoredRecords(), 1U);
  ASSERT_TRUE(tablet_->Checkpoint(commit_).ok());
  clock_.Advance(std::chrono::seconds(-5));
  Reopen({"", "m"});
  Write({Put("a", "3")});
  EXPECT_EQ(Follow().value(), ChangeTexts{"a=3"});
  position_ = start;
  EXPECT_EQ(Follow().value(), (ChangeTexts{"a=1", "a=3"}));
}

TEST_F(ChangeStreamTest, AReaderWaitsForAnEarlierBatchThatIsStillInTheLog) {
  rocksdb::DB& database = tablet_->store().database();
  ChangeLog changes(database, clock_);
  wire::ChangeRecord record;
  record.set_row_key("r");
  rocksdb::WriteBatch slow, fast;
  const ChangeLog::Pending first = changes.Begin({}, {record}, &slow).value(),
                           second = changes.Begin({}, {record}, &fast).value();
  const auto count_after = [&](const ChangeLog::Pending& pending, rocksdb::WriteBatch* batch) {
    rocksdb::WriteOptions options;
    options.disableWAL = true;
    CHECK(database.Write(options, batch).ok());
    changes.End(pending, true);
    wire::ChangePage page;
    CHECK(changes.Read({}, &page).ok());
    return page.records_size();
  };
  EXPECT_EQ(count_after(second, &fast), 0);
  EXPECT_EQ(count_after(first, &slow), 2);
}

TEST_F(ChangeStreamTest, AReaderWaitsForAFailedBatchUntilTheLogHasTakenALaterOne) {
  ChangeLog changes(tablet_->store().database(), clock_);
  rocksdb::WriteBatch batch;
  const auto begin = [&] { return changes.Begin({}, {wire::ChangeRecord()}, &batch).value(); };
  const auto readable_until = [&] {
    wire::ChangePage page;
    CHECK(changes.Read({}, &page).ok());
    return page.next().time_us();
  };
  const ChangeLog::Pending failed = begin(), logged_before_it = begin();
  changes.End(failed, false);
  changes.End(logged_before_it, true);
  EXPECT_EQ(readable_until(), failed.first_us);
  EXPECT_TRUE(changes.CanClose(0).value());
  const ChangeLog::Pending later = begin();
  changes.End(later, true);
  EXPECT_EQ(readable_until(), later.last_us + 1);
  EXPECT_FALSE(changes.CanClose(0).value());
}

TEST_F(ChangeStreamTest, ChangesCanBeReadWhileTheLogIsStopped) {
  Write({Put("r", "1")});
  log_->Stop();
  clock_.Advance(hours(1));
  EXPECT_EQ(Follow(true).value(), ChangeTexts{"r=1"});
  EXPECT_EQ(Follow(true).status().code(), Code::kUnavailable);
}

TEST_F(ChangeStreamTest, ExpiredChangesAreRefusedBeforeTheyAreReclaimed) {
  const wire::ChangePosition start = position_;
  Write({Put("r", "old")});
  clock_.Advance(hours(24));
  CompactAll();
  EXPECT_EQ(Follow(true).value(), ChangeTexts{"r=old"});
  Write({Put("r", "new")});
  clock_.Advance(std::chrono::minutes(45));
  const wire::ChangePosition recent = std::exchange(position_, start);
  EXPECT_EQ(Follow().status().code(), Code::kFailedPrecondition);
  CompactAll();
  EXPECT_EQ(StoredRecords(), 2U);
  clock_.Advance(hours(1));
  CompactAll();
  EXPECT_EQ(StoredRecords(), 1U);
  SetRetention(7);
  EXPECT_EQ(Follow().status().code(), Code::kFailedPrecondition);
  position_ = recent;
  EXPECT_EQ(Follow().value(), ChangeTexts{"r=new"});
}

TEST_F(ChangeStreamTest, AFileOfExpiredChangesGoesWithoutACompaction) {
  wire::RowChange deletion;
  deletion.set_row_key("r");
  deletion.add_mutations()->mutable_delete_from_family()->set_family_name("f");
  Write({deletion});
  CompactAll();
  ASSERT_TRUE(tablet_->DropExpiredChanges().ok());
  EXPECT_EQ(StoredRecords(), 1U);
  clock_.Advance(hours(26));
  ASSERT_TRUE(tablet_->DropExpiredChanges().ok());
  EXPECT_EQ(StoredRecords(), 0U);
}

TEST_F(ChangeStreamTest, DroppingManyRowsRecordsEachOnce) {
  std::vector<wire::RowChange> rows;
  for (int row = 1000; row < 3500; ++row) rows.push_back(Put(std::to_string(row) + std::string(4000, 'x'), "v"));
  Write(rows);
  wire::TabletRequest request;
  wire::TabletReply reply;
  request.mutable_drop();
  ASSERT_EQ(tablet_->Execute(*table_, request, &reply), OkStatus());
  ChangeTexts all;
  for (ChangeTexts page; !(page = Follow().value()).empty();) all.insert(all.end(), page.begin(), page.end());
  ASSERT_EQ(all.size(), 2 * rows.size());
  for (size_t i = 0; i < rows.size(); ++i) ASSERT_TRUE(all[rows.size() + i] == rows[i].row_key() + "=") << i;
  request.mutable_read()->add_ranges();
  ASSERT_EQ(tablet_->Execute(*table_, request, &reply), OkStatus());
  EXPECT_EQ(reply.page().row_count(), 0);
}

TEST_F(ChangeStreamTest, ANumberedChangeIsAppliedOnceThroughACrashAndASplit) {
  Write({Put("z", "1", 1), Put("a", "2", 2)});
  Reopen({});
  EXPECT_EQ(Write({Put("z", "1", 1), Put("z", "3", 3), Put("a", "2", 2)}), std::vector(3, Code::kOk));
  ASSERT_TRUE(tablet_->GiveUpFrom("m", commit_).ok());
  Reopen({"m", ""});
  Write({Put("z", "3", 3), Put("z", "4", 4)});
  EXPECT_EQ(Follow().value(), (ChangeTexts{"z=1", "z=3", "z=4"}));
}

TEST_F(ChangeStreamTest, NoNumberedChangeOvertakesAnInvalidOne) {
  EXPECT_EQ(Write({Put("r", "1", 1, "missing"), Put("r", "2", 2)}), (std::vector{Code::kNotFound, Code::kAborted}));
  Write({Put("r", "1", 1), Put("r", "2", 2)});
  EXPECT_EQ(Follow().value(), (ChangeTexts{"r=1", "r=2"}));
}

// Three tablets have changes at few different times, and answer with pages that end anywhere.
TEST(ChangePages, MergeIntoTheSameRecordsAndHeartbeatsHoweverTheyAreCut) {
  SCOPED_TRACE("TUSK_TEST_SEED=" + std::to_string(ChangeTestSeed()));
  Random random(ChangeTestSeed());
  std::set<std::pair<int64_t, std::string>> expected, changes;
  while (changes.size() < 150) changes.emplace(random.Below(100), std::string(1, static_cast<char>('a' + random.Below(3))));
  expected = changes;
  for (int64_t time_us = 10; time_us <= 100; time_us += 10) expected.emplace(time_us, "");
  std::vector<std::pair<int64_t, std::string>> found;
  std::optional<ChangeCursor> cursor(std::in_place, PositionAt(kTestStream, 0), 10);
  while (found.size() < expected.size()) {
    if (random.OneIn(20)) cursor.emplace(ParseToken(ToToken(cursor->position())).value(), 10);
    if (const std::optional<wire::ChangeRecord> record = cursor->Next()) {
      found.emplace_back(record->time_us(), record->row_key());
      continue;
    }
    const wire::ChangePosition from = cursor->NextRequest().from();
    wire::ChangePage merged;
    for (const std::string tablet : {"a", "b", "c"}) {
      wire::ChangePage page;
      *page.mutable_next() = PositionAt(kTestStream, from.time_us() + 1 + static_cast<int64_t>(random.Below(15)));
      for (const auto& [time_us, row] : changes) {
        if (row != tablet || IsBefore(PositionAt(kTestStream, time_us, row), from) || time_us >= page.next().time_us()) continue;
        page.add_records()->set_row_key(row);
        page.mutable_records()->rbegin()->set_time_us(time_us);
      }
      MergeChangePages(std::move(page), 1 + random.Below(60), &merged);
    }
    cursor->AddPage(std::move(merged));
  }
  EXPECT_EQ(found, std::vector(expected.begin(), expected.end()));
}

}  // namespace
}  // namespace tusk::tablets
