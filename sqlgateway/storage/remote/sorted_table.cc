#include "sqlgateway/storage/remote/sorted_table.h"

#include "common/base/byte_codec.h"
#include "common/base/try.h"
#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::sql::remote {
namespace {

// fdw_invalid_column_name, fdw_invalid_data_type and fdw_invalid_attribute_value.
constexpr std::string_view kInvalidSortedColumn = "HV007", kInvalidSortedType = "HV004", kInvalidSortedOption = "HV024";

Result<SortedColumn> SortedSourceOf(SortedLayout layout, std::string_view name) {
  using Source = SortedColumn::Source;
  if (name == "key") return SortedColumn{Source::kKey};
  const std::string what = "\"" + std::string(name) + "\" names no part of a sorted table";
  if (layout == SortedLayout::kRows) {
    const size_t colon = name.find(':');
    if (colon == 0 || colon == name.npos)
      return Refuse(kInvalidSortedColumn, what, "Give the column OPTIONS (column_name 'FAMILY:QUALIFIER'), or call it key.");
    return SortedColumn{Source::kNewest, std::string(name.substr(0, colon)), std::string(name.substr(colon + 1))};
  }
  if (name == "family") return SortedColumn{Source::kFamily};
  if (name == "qualifier") return SortedColumn{Source::kQualifier};
  if (name == "timestamp") return SortedColumn{Source::kTimestamp};
  if (name == "value") return SortedColumn{Source::kValue};
  return Refuse(kInvalidSortedColumn, what, "The layout cells has the columns key, family, qualifier, timestamp and value.");
}

}  // namespace

Result<SortedLayout> LayoutOf(const OptionList& table_options) {
  const std::string* const layout = FindOption(table_options, "layout");
  if (layout == nullptr || *layout == "rows") return SortedLayout::kRows;
  if (*layout == "cells") return SortedLayout::kCells;
  return Refuse(kInvalidSortedOption, "invalid value for option \"layout\": \"" + *layout + "\"", "Write 'rows' or 'cells'.");
}

// The suffixes are those of hbase.columns.mapping in Hive.
Result<SortedColumn> ParseSortedColumn(SortedLayout layout, std::string_view name, std::string_view type) {
  const bool is_binary = name.ends_with("#b");
  TUSK_ASSIGN(SortedColumn column,
              SortedSourceOf(layout, is_binary || name.ends_with("#s") ? name.substr(0, name.size() - 2) : name));
  const std::string what = "\"" + std::string(name) + "\" cannot be read as " + std::string(type);
  if (column.source == SortedColumn::Source::kTimestamp && (is_binary || type != "bigint"))
    return Refuse(kInvalidSortedType, what, "Declare it as bigint, without #b. It counts microseconds.");
  if (is_binary) {
    column.encoding = SortedColumn::Encoding::kBigEndian;
    column.bytes = type == "bigint" ? 8 : type == "integer" ? 4 : type == "smallint" ? 2 : 0;
    if (column.bytes == 0)
      return Refuse(kInvalidSortedType, what, "#b is for smallint, integer and bigint. Use bytea for other bytes.");
  } else if (type == "bytea") {
    column.encoding = SortedColumn::Encoding::kBytes;
  }
  return column;
}

std::string EncodeSortedScan(const SortedScan& scan) {
  ByteWriter out;
  out.Number(scan.number);
  out.Text(scan.table);
  out.Number(scan.layout == SortedLayout::kCells ? 1 : 0);
  for (const OptionList* list : {&scan.columns, &scan.ranges}) {
    out.Number(list->size());
    for (const auto& [first, second] : *list) out.Text(first), out.Text(second);
  }
  return out.Take();
}

Result<SortedScan> DecodeSortedScan(std::string_view bytes) {
  ByteReader in(bytes);
  SortedScan scan;
  scan.number = in.Number();
  scan.table = in.Text();
  scan.layout = in.Number() == 1 ? SortedLayout::kCells : SortedLayout::kRows;
  for (OptionList* list : {&scan.columns, &scan.ranges}) {
    for (uint64_t left = in.Number(); left > 0 && in.ok(); --left) {
      const std::string_view first = in.Text();
      list->emplace_back(first, in.Text());
    }
  }
  if (!in.AtEnd()) return Corruption("a request of the SQL worker cannot be read");
  return scan;
}

}  // namespace tusk::sql::remote
