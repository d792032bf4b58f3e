// Fails each read of a table file in turn. An operation must then fail, or do what it does without the failure.
#include <google/protobuf/text_format.h>
#include <rocksdb/table.h>

#include <atomic>

#include "common/base/try.h"
#include "tablets/model/cell_key.h"
#include "tablets/model/change_stream.h"
#include "tablets/store/cell_store.h"
#include "tablets/store/checkpoint_reader.h"
#include "tablets/store/page_reader.h"
#include "tablets/store/rocksdb_status.h"
#include "tests/unit/tablets/store/tablet_fixture.h"

namespace tusk::tablets {
namespace {

class FailedReadsTest : public TabletTest {
 protected:
  // Returns what a client would see.
  using Operation = std::function<Result<std::string>()>;

  // Two levels have files of about two cells, so rows span files. The upper level deletes cells of the lower.
  FailedReadsTest() {
    rocksdb::BlockBasedTableOptions blocks;
    blocks.no_block_cache = true;
    blocks.block_size = 1;
    resources_.options.table_factory.reset(rocksdb::NewBlockBasedTableFactory(blocks));
    resources_.options.disable_auto_compactions = true;
    Reopen({});
    for (const char* const row : {"a", "b", "c", "d", "e"}) {
      CHECK(Put(row, 9000, "newest").ok());
      CHECK(Put(row, 8000, "newer").ok());
      CHECK(Put(row, 7000, "expired").ok());
    }
    MoveToLevel(6);
    CHECK(Request("drop { start: 'd' end: 'e' }")().ok());
    wire::TableRecord record = table_->record();
    admin::ChangeStreamConfig stream;
    stream.mutable_retention_period()->set_seconds(86'400);
    CHECK(SetChangeStream(stream, 1, WallMicros(clock_), &record).ok());
    table_ = std::make_shared<const Table>("id", record);
    for (const char* const row : {"b", "c"}) {
      CHECK(Delete(row, 9000).ok());
      CHECK(Delete(row, 8000).ok());
      CHECK(Put(row, 1000, "kept").ok());
    }
    MoveToLevel(5);
    CHECK(tablet_->Checkpoint(commit_).ok());
    start_ = checkpoint_;
  }

  void MoveToLevel(int level) {
    CHECK(tablet_->Flush().ok());
    rocksdb::ColumnFamilyMetaData files;
    Database().GetColumnFamilyMetaData(&files);
    rocksdb::CompactionOptions options;
    options.output_file_size_limit = 1;
    CHECK(Database().CompactFiles(options, {files.levels[0].files.at(0).name}, level).ok());
  }

  void StartAgain() {
    tablet_.reset();
    log_.reset();
    checkpoint_ = start_;
    log_directory_ = "/log" + std::to_string(++starts_);
    Reopen({});
  }

  Operation Request(const std::string& text) {
    wire::TabletRequest request;
    CHECK(google::protobuf::TextFormat::ParseFromString(text, &request));
    return [this, request]() -> Result<std::string> {
      wire::TabletReply reply;
      TUSK_TRY(tablet_->Execute(*table_, request, &reply));
      return reply.ShortDebugString();
    };
  }
  Operation ReadChanges() {
    return Request("read_changes { from { stream: 1 time_us: " + std::to_string(WallMicros(clock_)) + " } }");
  }
  std::string CellsAndChanges() { return Request("read { ranges {} }")().value() + ReadChanges()().value(); }

  Result<std::string> RunWithFailures(const Operation& operation, int first, int last) {
    reads_ = 0;
    dfs_->SetFault([this, first, last](std::string_view call, const std::string&) {
      if (call != "read" && call != "open") return OkStatus();
      const int number = ++reads_;
      return number >= first && number <= last ? Unavailable("no replica answers") : OkStatus();
    });
    Result<std::string> result = operation();
    dfs_->SetFault({});
    return result;
  }

  void Sweep(const Operation& operation) {
    StartAgain();
    const std::string expected = RunWithFailures(operation, 0, 0).value();
    const std::string expected_state = CellsAndChanges();
    const int reads = reads_;
    ASSERT_GT(reads, 0);
    for (int first = 1; first <= reads; ++first) {
      for (const int last : {first, INT32_MAX}) {
        SCOPED_TRACE("the reads from " + std::to_string(first) + " to " + std::to_string(last) + " fail");
        StartAgain();
        Result<std::string> result = RunWithFailures(operation, first, last);
        if (!result.ok()) result = operation();
        ASSERT_EQ(result.status(), OkStatus());
        ASSERT_EQ(*result, expected);
        ASSERT_EQ(CellsAndChanges(), expected_state);
      }
    }
  }

  wire::Checkpoint start_;
  int starts_ = 0;
  std::atomic<int> reads_ = 0;
};

TEST_F(FailedReadsTest, AScanHasAllRowsOrFails) {
  const TabletModel::mapped_type untouched{{9000, "newest"}, {8000, "newer"}}, replaced{{1000, "kept"}};
  ASSERT_EQ(Read({}), (TabletModel{{"a", untouched}, {"b", replaced}, {"c", replaced}, {"e", untouched}}));
  Sweep(Request("read { ranges {} }"));
  Sweep(Request("read { ranges {} reversed: true }"));
  Sweep(Request(R"(read { ranges { start: 'b' end: 'b\0' } })"));
}

TEST_F(FailedReadsTest, AChangeSeesItsWholeRowOrFails) {
  for (const std::string change : {"mutations { delete_from_row {} }", "rules { family_name: 'f' append_value: '+' }",
                                   "is_conditional: true predicate { value_regex_filter: 'kept' } "
                                   "mutations { set_cell { family_name: 'f' timestamp_micros: -1 } }"}) {
    SCOPED_TRACE(change);
    Sweep(Request("change { changes { row_key: 'b' " + change + " } }"));
  }
}

TEST_F(FailedReadsTest, TheChangeStreamHasAllRecordsOrFails) {
  Sweep(ReadChanges());
  Sweep(Request("drop {}"));
}

// The compaction runs on this thread, because RocksDB's own threads sleep for a second after each failure.
TEST_F(FailedReadsTest, ACompactionLosesNoCell) {
  Sweep([this]() -> Result<std::string> {
    std::vector<std::string> files;
    for (const wire::Checkpoint::File& file : start_.files()) files.push_back("/" + file.rocksdb_name());
    TUSK_TRY(ToStatus(Database().CompactFiles({}, files, 6)));
    return std::string();
  });
}

TEST_F(FailedReadsTest, TheGarbageFilterDoesNotCountDeletedVersions) {
  Sweep([this]() -> Result<std::string> {
    const auto filter = Database().GetOptions().compaction_filter_factory->CreateCompactionFilter({});
    for (const char* const row : {"b", "c"}) {
      for (const int64_t timestamp : {9000, 8000, 1000}) {
        EXPECT_FALSE(filter->Filter(1, CellKey(ColumnPrefix(row, "f", 0, ""), timestamp), "", nullptr, nullptr));
      }
    }
    return std::string();
  });
}

TEST_F(FailedReadsTest, ASnapshotOpensWholeOrFails) {
  Sweep([this]() -> Result<std::string> {
    TUSK_ASSIGN(const auto reader, CheckpointReader::Open(resources_, "/table", start_));
    wire::ReadRequest request;
    request.add_ranges();
    wire::RowPage page;
    TUSK_TRY(reader->Read(*table_, request, 0, &page));
    return page.rows();
  });
}

TEST_F(FailedReadsTest, ATakeoverReplaysAWholeDeletionOrFails) {
  Sweep([this]() -> Result<std::string> {
    const TableSource schema = [this] { return table_; };
    TUSK_ASSIGN(const auto store, CellStore::Open(resources_, "/table", schema, {}, start_));
    rocksdb::WriteBatch batch;
    TUSK_TRY(NoteEmptySpan(RowPrefix("b"), "", &batch));
    TUSK_TRY(ReplayBatch(batch.Data(), *store));
    wire::ReadRequest request;
    request.add_ranges();
    wire::RowPage page;
    TUSK_TRY(ReadPage(store->database(), *table_, request, 0, &page));
    return page.rows();
  });
}

}  // namespace
}  // namespace tusk::tablets
