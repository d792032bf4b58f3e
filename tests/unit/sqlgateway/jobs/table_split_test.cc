#include "sqlgateway/execution/jobs/table_split.h"

#include <gtest/gtest.h>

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
  for (const auto& file : share.table.snapshot->files) text += file.path;
  return share.condition.empty() ? text : text + ": " + share.condition;
}
std::vector<std::string> SharesOf(const engine::TableData& table, uint32_t tasks) {
  std::vector<std::string> shares;
  for (uint32_t task = 0; task < tasks; ++task) shares.push_back(TextOf(SplitOf(table, task, tasks)));
  return shares;
}

using Shares = std::vector<std::string>;

TEST(TableSplit, HasWholeFilesWhereThereAreEnough) {
  const engine::TableData table = TableWith({{100}, {10}, {60}, {50}, {0}});
  EXPECT_EQ(SharesOf(table, 2), (Shares{"014", "23"}));
  EXPECT_EQ(SharesOf(table, 1), (Shares{"01234"}));
  EXPECT_EQ(SplitOf(table, 1, 2).bytes, 110u);
}

TEST(TableSplit, HasRowsOfOneFileWhereThereAreFewer) {
  const engine::TableData table = TableWith({{100, 10 * kGroup}, {900, 90 * kGroup - 1}});
  const std::string third = std::to_string(30 * kGroup), two_thirds = std::to_string(60 * kGroup);
  EXPECT_EQ(SharesOf(table, 4), (Shares{"0", "1: file_row_number >= 0 AND file_row_number < " + third,
                                        "1: file_row_number >= " + third + " AND file_row_number < " + two_thirds,
                                        "1: file_row_number >= " + two_thirds}));
  EXPECT_EQ(SplitOf(table, 1, 4).bytes, 300u);
  EXPECT_EQ(SharesOf(TableWith({}), 2), (Shares{"", ""}));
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
  for (uint32_t task = 0; task < 3; ++task) shares.push_back(TextOf(SplitOfKeyRange(table, "id", {5, 10}, task)));
  EXPECT_EQ(shares, (Shares{"034", "14", "234"})) << "rows without a key belong to the first task";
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
