// What a SQL worker asks of the connector for sorted tables: any bytes are refused as damaged, or are a scan that survives being
// encoded, and whose columns are refused or name what their text says.
#include <glog/logging.h>

#include "sqlgateway/storage/remote/sorted_table.h"
#include "tests/fuzz/seeds.h"

namespace tusk::fuzz {

std::vector<std::string> Seeds() {
  using sql::remote::SortedLayout;
  using sql::remote::SortedScan;
  return {EncodeSortedScan(SortedScan{1, "users", SortedLayout::kRows, {{"key", "text"}, {"f:n#b", "bigint"}}, {{"a", ""}}}),
          EncodeSortedScan(SortedScan{2, "users", SortedLayout::kCells, {{"value#s", "bytea"}}, {}}),
          EncodeSortedScan(SortedScan{2})};
}

}  // namespace tusk::fuzz

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  namespace remote = tusk::sql::remote;
  const auto scan = remote::DecodeSortedScan(tusk::fuzz::View(data, size));
  if (!scan.ok()) {
    CHECK(scan.status().code() == tusk::Code::kCorruption) << scan.status();
    return 0;
  }
  CHECK(remote::DecodeSortedScan(EncodeSortedScan(*scan)).value() == *scan);
  for (const auto& [name, type] : scan->columns) {
    const auto column = remote::ParseSortedColumn(scan->layout, name, type);
    if (!column.ok()) continue;
    CHECK_EQ(column->encoding == remote::SortedColumn::Encoding::kBigEndian, column->bytes > 0);
    if (column->source == remote::SortedColumn::Source::kNewest)
      CHECK(name.starts_with(column->family + ":" + column->qualifier));
  }
  return 0;
}
