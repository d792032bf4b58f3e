#include "sqlgateway/execution/jobs/table_split.h"

#include <gtest/gtest.h>

#include "sqlgateway/execution/engine/formats/text_table.h"
#include "sqlgateway/execution/jobs/batch.h"
#include "sqlgateway/execution/jobs/plan_file.h"
#include "tests/harness/fake_file_system.h"

namespace tusk::sql::jobs {
namespace {

constexpr uint64_t kGroup = 122'880;

struct File {
  uint64_t bytes = 0, rows = 1;
};
engine::TableData TableWith(const std::vector<File>& files) {
  auto snapshot = std::make_shared<tables::Snapshot>();
  for (size_t i = 0; i < files.size(); ++i) {
    tables::DataFile& file = snapshot->files.emplace_back();
    file.path = std::to_string(i);
    file.size = files[i].bytes;
    file.stats = "{\"numRecords\":" + std::to_string(files[i].rows) + "}";
  }
  return {snapshot, "/t", false};
}

std::string TextOf(const TableSplit& share) {
  std::string text;
  for (const auto& file : share.files) text += file.path;
  return share.condition.empty() ? text : text + ": " + share.condition;
}
std::vector<std::string> SharesOf(const engine::TableData& table, uint32_t tasks) {
  std::vector<std::string> shares;
  for (const TableSplit& split : SplitBySize(table, tasks)) shares.push_back(TextOf(split));
  return shares;
}

using Shares = std::vector<std::string>;

TEST(ScanBytesFor, GiveEachPartitionOfAWideShuffleAWholeSegment) {
  constexpr uint64_t kHundredTerabytes = 100'000'000'000'000;
  BatchOptions options{.slots = 8000};
  EXPECT_EQ(ScanBytesFor(uint64_t{16} << 30, 256, options), options.split_bytes);
  EXPECT_EQ(ScanBytesFor(kHundredTerabytes, 10'000, options), uint64_t{10'000} * 256 * 1024);
  options.split_bytes /= 4;
  EXPECT_LT(ScanBytesFor(kHundredTerabytes, 10'000, options), uint64_t{10'000} * 256 * 1024);
}

TEST(TableSplit, HasWholeFilesWhereThereAreEnough) {
  const engine::TableData table = TableWith({{100}, {10}, {60}, {50}, {0}});
  EXPECT_EQ(SharesOf(table, 2), (Shares{"014", "23"}));
  EXPECT_EQ(SharesOf(table, 1), (Shares{"01234"}));
  EXPECT_EQ(SplitBySize(table, 2)[1].bytes, 110u);
}

TEST(TableSplit, HasRowsOfOneFileWhereThereAreFewer) {
  const engine::TableData table = TableWith({{100, 10 * kGroup}, {900, 90 * kGroup - 1}});
  const std::string third = std::to_string(30 * kGroup), two_thirds = std::to_string(60 * kGroup);
  EXPECT_EQ(SharesOf(table, 4), (Shares{"0", "1: file_row_number >= 0 AND file_row_number < " + third,
                                        "1: file_row_number >= " + third + " AND file_row_number < " + two_thirds,
                                        "1: file_row_number >= " + two_thirds}));
  EXPECT_EQ(SplitBySize(table, 4)[1].bytes, 300u);
  EXPECT_EQ(SharesOf(TableWith({}), 2), (Shares{"", ""}));
}

TEST(TableSplit, HasWholeFilesIfAColumnHidesTheRowNumber) {
  engine::TableData table = TableWith({{900, 90 * kGroup}});
  auto snapshot = std::make_shared<tables::Snapshot>(*table.snapshot);
  snapshot->metadata.fields = {{"File_Row_Number", "long"}};
  table.snapshot = snapshot;
  EXPECT_EQ(SharesOf(table, 2), (Shares{"0", ""}));
}

TEST(TableSplit, AreAtMostAsManyAsGroupsOfRows) {
  EXPECT_EQ(MaxSplits(TableWith({{100, 1}, {100, kGroup + 1}, {100, 2 * kGroup}})), 5u);
  EXPECT_EQ(MaxSplits(TableWith({})), 0u);
}

TEST(TableSplit, HasTheFilesWithKeysOfTheTask) {
  engine::TableData table = TableWith({{10}, {10}, {10}, {10}, {10}});
  auto snapshot = std::make_shared<tables::Snapshot>(*table.snapshot);
  snapshot->metadata.fields = {{.name = "id", .type = "long"}};
  const auto keys = [&](size_t file, const std::string& low, const std::string& high, const std::string& nulls) {
    snapshot->files[file].stats = R"({"numRecords":9,"minValues":{"id":)" + low + R"(},"maxValues":{"id":)" + high +
                                  R"(},"nullCount":{"id":)" + nulls + "}}";
  };
  keys(0, "-9", "4", "0");
  keys(1, "5", "9", "0");
  keys(2, "10", "99", "0");
  keys(3, "20", "30", "1");  // 4 tells nothing
  table.snapshot = snapshot;
  Shares shares;
  for (const TableSplit& split : SplitByKeyRanges(table, "id", {5, 10})) shares.push_back(TextOf(split));
  EXPECT_EQ(shares, (Shares{R"(034: ("id" < 5 OR "id" IS NULL))", R"(14: "id" >= 5 AND "id" < 10)", R"(234: "id" >= 10)"}))
      << "rows without a key belong to the first task";
  keys(1, "50", "0", "0");
  for (const TableSplit& split : SplitByKeyRanges(table, "id", {5, 10}))
    EXPECT_EQ(std::ranges::count(split.files, "1", &tables::DataFile::path), 1) << "swapped bounds say nothing";
}

TEST(TableSplit, HasEachByteOfTextFilesOnce) {
  std::vector<File> files;
  for (uint64_t i = 0; i < 500; ++i) files.push_back({i == 100 ? 900'000 : i % 7 * 1000});
  auto snapshot = std::make_shared<tables::Snapshot>(*TableWith(files).snapshot);
  snapshot->metadata = engine::ToMetadata({});
  const engine::TableData table{snapshot, "/t"};
  for (const uint32_t tasks : {1u, 63u, 200u, 3000u}) {
    const std::vector<TableSplit> splits = SplitBySize(table, tasks);
    ASSERT_EQ(splits.size(), tasks);
    std::vector<uint64_t> ends(files.size(), 0);
    for (const TableSplit& split : splits) {
      EXPECT_LE(split.bytes, BytesOf(table) / tasks * 11 / 10);
      for (const tables::DataFile& part : split.files) {
        ASSERT_EQ(engine::RangeOf(part).begin, ends[std::stoul(part.path)]);
        ends[std::stoul(part.path)] = engine::RangeOf(part).end;
      }
    }
    EXPECT_EQ(ends, std::vector<uint64_t>(files.size(), UINT64_MAX));
  }
}

TEST(PlanFile, GivesATaskItsOwnFilesAndTheTablesThatItReadsWhole) {
  const BatchPlan plan{{{.sql = ScanText(2), .tasks = 2, .divided = {{2, ""}}},
                        {.sql = ScanText(1) + ", " + ScanText(2), .tasks = 3, .divided = {{1, ""}}}},
                       {{1, TableWith({{30}, {20}, {10}})}, {2, TableWith({{5}, {5}})}}};
  const std::string bytes = EncodePlanFile(plan, SplitTables(plan));
  testing::FakeFileSystem files;
  ASSERT_TRUE(dfs::WriteWholeFile(files, "/plan", bytes, {}).ok());
  const auto file = PlanFile::Open(files, "/plan");
  ASSERT_TRUE(file.ok());
  EXPECT_EQ(BytesOf(file->plan().tables.at(1)), 0u);
  const auto scanned = TablesOfTask(file->plan(), plan.fragments[1], file->ReadSplits(1, 1).value());
  EXPECT_EQ(BytesOf(scanned.at(1)), 20u);
  EXPECT_EQ(BytesOf(scanned.at(2)), 10u);
  for (size_t size = 0; size < bytes.size(); ++size) {
    const std::string path = "/cut" + std::to_string(size);
    ASSERT_TRUE(dfs::WriteWholeFile(files, path, bytes.substr(0, size), {}).ok());
    const auto cut = PlanFile::Open(files, path);
    EXPECT_FALSE(cut.ok() && cut->ReadSplits(1, 2).ok()) << size;
  }
}

TEST(TableSplit, LimitsWhatAFragmentReadsOfItsTable) {
  const std::string scan = R"("system".main.tusk_scan(CAST('7' AS VARCHAR)))";
  const std::string sql = "SELECT 1 FROM " + scan + " AS r0(c0)";
  EXPECT_EQ(*ReadingRows(sql, 7, ""), sql);
  EXPECT_EQ(*ReadingRows(sql, 7, "id < 9"), "SELECT 1 FROM (SELECT * FROM " + scan + " WHERE id < 9) AS r0(c0)");
  EXPECT_EQ(ReadingRows("SELECT 1", 7, "id < 9").status().code(), Code::kInternal);
}

}  // namespace
}  // namespace tusk::sql::jobs
