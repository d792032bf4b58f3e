// What a tablet server parses for HBase's clients: Thrift's messages, and filters. The first byte chooses between them.
#include <glog/logging.h>

#include <algorithm>

#include "tablets/hbase/filter_parser.h"
#include "tablets/hbase/matcher.h"
#include "tablets/hbase/results.h"
#include "tablets/hbase/thrift_codec.h"
#include "tests/fuzz/seeds.h"

namespace tusk::tablets::hbase {
namespace {

std::vector<Cell> ExampleCells() {
  return {{"f", "x", 2000, "2"}, {"f", "x", 1000, "1"}, {"f", "y", 0, ""}, {"g", "", 0, "\xff"}};
}

Result<ThriftMessage> Decode(std::string_view bytes) {
  const auto read = [&](std::span<std::byte> out) -> Result<size_t> {
    const size_t size = bytes.copy(reinterpret_cast<char*>(out.data()), std::min<size_t>(out.size(), 7));
    bytes.remove_prefix(size);
    return size;
  };
  return ThriftReader(read, {.values = 100}).Read();
}

void CheckMessage(std::string_view bytes) {
  const Result<ThriftMessage> message = Decode(bytes);
  if (!message.ok() || !message->body.ok()) return;
  const std::string encoded = EncodeMessage(message->header, *message->body);
  const ThriftMessage again = Decode(encoded).value();
  CHECK(again.header == message->header);
  CHECK_EQ(EncodeMessage(again.header, again.body.value()), encoded);
}

// Returns the keys of the rows in a range that pass, or nothing if a comparison fails.
std::optional<std::string> ScanKeys(std::unique_ptr<Filter> filter, const KeyRange& rows, bool reversed) {
  Matcher matcher({}, std::move(filter));
  std::vector<std::string_view> keys = {"a", "ab", "b", "ba", "c"};
  if (reversed) std::ranges::reverse(keys);
  const std::vector<Cell> stored = ExampleCells();
  std::string passed;
  for (const std::string_view key : keys) {
    if (!rows.Contains(key)) continue;
    RowBuffer matches;
    matcher.SendTo(&matches);
    if (!VisitRow({key, stored}, matcher).ok()) return std::nullopt;
    const RowView& row = *matches.View();
    // What is left are stored cells in their order, and one of each column.
    auto rest = stored.begin();
    for (const Cell& cell : row.cells) {
      rest = std::find_if(rest, stored.end(),
                          [&](const Cell& other) { return other.SameColumn(cell) && other.timestamp == cell.timestamp; });
      CHECK(rest != stored.end());
      rest = std::find_if(rest, stored.end(), [&](const Cell& other) { return !other.SameColumn(cell); });
    }
    if (!row.cells.empty()) passed.append(key).append(" ");
  }
  return passed;
}

void CheckFilterText(std::string_view text, bool reversed) {
  Result<ParsedFilter> parsed = ParseFilter(text, reversed);
  CHECK(parsed.ok() || parsed.status().code() == Code::kInvalidArgument) << parsed.status();
  if (!parsed.ok()) return;
  const auto of_all_rows = ScanKeys(std::move(ParseFilter(text, reversed).value().filter), {}, reversed);
  if (of_all_rows) CHECK_EQ(ScanKeys(std::move(parsed->filter), parsed->rows, reversed).value(), *of_all_rows);
}

}  // namespace
}  // namespace tusk::tablets::hbase

namespace tusk::fuzz {

std::vector<std::string> Seeds() {
  using namespace tablets::hbase;
  std::vector<std::string> seeds = {
      "1PrefixFilter('b') AND (SKIP ValueFilter(!=, 'binary:it''s') OR KeyOnlyFilter(true)) AND PageFilter(1)",
      "2WHILE RowFilter(=, 'regexstring:^[a-c\\s]\\Q$\\E?$') AND PrefixFilter('a') OR ColumnPaginationFilter(1, 1)",
      "1SingleColumnValueExcludeFilter('f', 'x', >=, 'binaryprefix:1', true, false) AND ColumnRangeFilter('x', false, '', true)",
      "2MultipleColumnPrefixFilter('x', 'y') OR TimestampsFilter(1, 2) OR DependentColumnFilter('f', 'x', true, =, "
      "'substring:2')"};
  for (const int form : {0, 1, 2, 3}) {
    seeds.push_back("0" + EncodeMessage({form % 2 == 0, form < 2, MessageKind::kCall, "get", 1},
                                        ToRowResult("a", ExampleCells(), form == 1)));
  }
  return seeds;
}

}  // namespace tusk::fuzz

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using namespace tusk::tablets::hbase;
  if (size == 0) return 0;
  const std::string_view bytes = tusk::fuzz::View(data + 1, size - 1);
  data[0] % 3 == 0 ? CheckMessage(bytes) : CheckFilterText(bytes, data[0] % 3 == 2);
  return 0;
}
