#include "tablets/hbase/scanner.h"

#include <gtest/gtest.h>

#include "tablets/hbase/comparison.h"
#include "tablets/hbase/filter_parser.h"
#include "tests/harness/java_answers/answers.h"
#include "tests/unit/common/text/encoded_samples.h"

namespace tusk::tablets::hbase {
namespace {

std::optional<wire::RowPage> ToPage(ByteWriter& rows) {
  wire::RowPage page;
  page.set_rows(rows.Take());
  return page;
}

// The rows are 0, 1, 2 and so on without end, each with its key as its value. A page has at most `page_rows`.
struct EndlessRows {
  int64_t page_rows = INT64_MAX, next_row = 0, pages = 0, failing_page = -1;
  size_t room_for_reply = SIZE_MAX;

  std::unique_ptr<Scanner> Open(std::string_view filter = "") {
    const auto next_page = [this](const PageWish& wish) -> Result<std::optional<wire::RowPage>> {
      if (pages++ == failing_page) return Unavailable("no server");
      ByteWriter page;
      for (int64_t i = 0; i < std::min(wish.max_rows, page_rows); ++i) {
        const std::string key = std::to_string(next_row++);
        EncodeRow({key, {{"f", "x", 0, key}}}, &page);
      }
      return ToPage(page);
    };
    Scanner::Options options{{}, filter.empty() ? nullptr : ParseFilter(filter, false).value().filter};
    options.reserve_reply = [this](size_t bytes) { return bytes <= room_for_reply ? OkStatus() : Unavailable("no room"); };
    return std::make_unique<Scanner>(next_page, std::move(options));
  }
};

std::string KeysOf(const Result<ThriftValue>& results) {
  if (!results.ok()) return "error";
  std::string keys;
  for (const ThriftValue& row : results->parts) keys += row.parts[0].bytes + " ";
  return keys;
}

TEST(HbaseScanner, DoesNotGoOnAfterAFailureThatLostRows) {
  EndlessRows rows{.page_rows = 2, .failing_page = 2};
  const auto scanner = rows.Open();
  EXPECT_EQ(KeysOf(scanner->Next(2)), "0 1 ");
  EXPECT_EQ(KeysOf(scanner->Next(3)), "error");
  EXPECT_EQ(KeysOf(scanner->Next(1)), "error");
}

TEST(HbaseScanner, ReadsGrowingPagesWhileItsFilterRejectsRows) {
  EndlessRows rows;
  const auto scanner = rows.Open("ValueFilter(=, 'regexstring:^100[0-9]$') AND PageFilter(3)");
  EXPECT_EQ(KeysOf(scanner->Next(1)), "1000 ");
  EXPECT_EQ(KeysOf(scanner->Next(9)), "1001 1002 ");
  EXPECT_EQ(KeysOf(scanner->Next(9)), "");
  EXPECT_LE(rows.pages, 11);
}

TEST(HbaseScanner, ReturnsAllRowsThatAreAskedForWhateverThePages) {
  EndlessRows rows{.page_rows = 2};
  EXPECT_EQ(KeysOf(rows.Open()->Next(5)), "0 1 2 3 4 ");
}

TEST(HbaseScanner, StopsReadingWhenTheServerHasNoRoomForItsReply) {
  EndlessRows rows{.page_rows = 10, .room_for_reply = 100'000};
  const auto scanner = rows.Open();
  // Each reply has the whole room.
  for (int reply = 0; reply < 100; ++reply) ASSERT_TRUE(scanner->Next(10).ok());
  EXPECT_EQ(scanner->Next(1'000'000).status().code(), Code::kUnavailable);
  EXPECT_LT(rows.next_row, 2000);
  EXPECT_EQ(KeysOf(scanner->Next(1)), "error");
}

TEST(HbaseScanner, TheLeastRecentlyUsedMakesRoom) {
  EndlessRows rows;
  OpenScanners scanners(INT32_MAX, [](size_t) { return true; });
  const int32_t used = scanners.Add(rows.Open()), forgotten = scanners.Add(rows.Open());
  EXPECT_EQ(KeysOf(scanners.Next(used, 1)), "0 ");
  for (size_t open = 2; open <= OpenScanners::kMaxScanners; ++open) scanners.Add(rows.Open());
  EXPECT_EQ(KeysOf(scanners.Next(forgotten, 1)), "error");
  EXPECT_EQ(KeysOf(scanners.Next(used, 1)), "1 ");
}

TEST(HbaseScanner, OneThatHasReadAheadIsClosedIfTheServerHasNoRoom) {
  EndlessRows rows;
  size_t room = SIZE_MAX, reserved = 0;
  OpenScanners scanners(1, [&](size_t bytes) {
    if (bytes <= room) reserved = bytes;
    return bytes <= room;
  });
  const int32_t id = scanners.Add(rows.Open("RowFilter(=, 'binaryprefix:5') OR RowFilter(=, 'binaryprefix:6')"));
  EXPECT_EQ(KeysOf(scanners.Next(id, 1)), "5 ");
  EXPECT_GT(reserved, 0);
  room = 0;
  EXPECT_EQ(KeysOf(scanners.Next(id, 0)), "");
  EXPECT_EQ(KeysOf(scanners.Next(id, 1)), "error");
  EXPECT_EQ(reserved, 0);
}

TEST(HbaseScanner, AWordBoundaryFailsOnlyAtAValueBeyondAscii) {
  const auto scan = [](std::string_view value) {
    const auto next_page = [value](const PageWish&) -> Result<std::optional<wire::RowPage>> {
      ByteWriter page;
      EncodeRow({"first", {{"f", "x", 0, value}}}, &page);
      EncodeRow({"second", {{"f", "x", 0, "caf"}}}, &page);
      return ToPage(page);
    };
    auto parsed = ParseFilter(R"(SKIP ValueFilter(=, 'regexstring:caf\b'))", false);
    return KeysOf(Scanner(next_page, Scanner::Options{{}, std::move(parsed->filter)}).Next(1));
  };
  EXPECT_EQ(scan("caf e"), "first ");
  EXPECT_EQ(scan("cafe"), "second ");
  EXPECT_EQ(scan("café"), "error");
}

TEST(HbaseRegexString, MatchesAsJavaDoesOrIsRefused) {
  for (const auto& row : java_answers::kRegexes) {
    const auto comparison = Comparison::Parse("=", std::string("regexstring:") + row.pattern);
    const Result<bool> holds = comparison.ok() ? comparison->Holds(row.text) : comparison.status();
    if (row.AllowsRefusal(holds.status())) continue;
    EXPECT_EQ(holds.ok() ? java_answers::Answer(*holds) : "error", row.is_found_with_dotall) << row.pattern << " in " << row.text;
  }
}

TEST(HbasePatterns, SeeInvalidUtf8AsJavaDoes) {
  for (const auto& [bytes, decoded] : text::kInvalidUtf8Samples)
    EXPECT_TRUE(Comparison::Parse("=", "regexstring:^" + decoded + "$").value().Holds(bytes).value()) << decoded;
}

}  // namespace
}  // namespace tusk::tablets::hbase
