// A foreign table over a sorted table (docs/tablets/sql-and-jobs.md): what its columns stand for, and what a SQL worker asks of
// tusk_sqltablets, the connector (connector_link.h) that reads it. One process serves one statement, from one snapshot.
//
// The connector's arguments are the user, and the names of all sorted tables of the statement. A request asks for the next rows
// of a scan. The answer is one kData with rows in the text format of COPY, which is empty at the end. After a kDone, the
// connector releases the snapshot and exits.
// Errors: SQL errors. Thread: values.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"
#include "sqlgateway/storage/remote/remote_catalog.h"

namespace tusk::sql::remote {

inline constexpr std::string_view kTabletsProgram = "tusk_sqltablets";

enum class SortedLayout { kRows, kCells };
// Reads the option `layout` of a foreign table.
Result<SortedLayout> LayoutOf(const OptionList& table_options);

struct SortedColumn {
  // kNewest is of the layout kRows, and those after it are of kCells.
  enum class Source { kKey, kNewest, kFamily, kQualifier, kTimestamp, kValue };
  enum class Encoding { kText, kBytes, kBigEndian };

  Source source = Source::kKey;
  std::string family{}, qualifier{};
  Encoding encoding = Encoding::kText;
  // The size of a big-endian integer.
  size_t bytes = 0;
  bool operator==(const SortedColumn&) const = default;
};
// `name` is the option column_name, or else the column's own name. `type` is as format_type writes it.
Result<SortedColumn> ParseSortedColumn(SortedLayout layout, std::string_view name, std::string_view type);

struct SortedScan {
  // The connector keeps a scan's position under its number. Only the first request of a scan needs the other fields.
  uint64_t number = 0;
  std::string table{};
  SortedLayout layout = SortedLayout::kRows;
  // Names and types, for ParseSortedColumn.
  OptionList columns{};
  // Each has the first key, and the key after the last one, which is empty if there is no bound.
  OptionList ranges{};
  bool operator==(const SortedScan&) const = default;
};
std::string EncodeSortedScan(const SortedScan& scan);
Result<SortedScan> DecodeSortedScan(std::string_view bytes);

}  // namespace tusk::sql::remote
