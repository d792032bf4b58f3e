#include "sqlgateway/storage/sorted_tables/row_text.h"

#include <algorithm>

#include "common/base/byte_codec.h"
#include "common/base/try.h"
#include "common/base/utf8.h"
#include "common/text/hex.h"
#include "sqlgateway/values/protocol/sql_error.h"
#include "sqlgateway/values/protocol/value_bytes.h"
#include "tablets/model/key_range.h"
#include "tablets/model/limits.h"

namespace tusk::sql::sorted {
namespace {

using remote::SortedColumn;
using Source = SortedColumn::Source;
namespace bt = tablets::bt;

// Labels the cell that only shows that its row exists.
constexpr const char* kRowMarker = "row";

bt::RowFilter WithoutValues() {
  bt::RowFilter filter;
  filter.set_strip_value_transformer(true);
  return filter;
}

bt::RowFilter MarkerFilter() {
  bt::RowFilter first, label;
  first.set_cells_per_row_limit_filter(1);
  label.set_apply_label_transformer(kRowMarker);
  return tablets::Chain({first, WithoutValues(), label});
}

const tablets::RowCell* NewestCell(const tablets::Row& row, const SortedColumn& column) {
  const auto found = std::ranges::find_if(row.cells, [&](const tablets::RowCell& cell) {
    return cell.qualifier == column.qualifier && cell.family == column.family && cell.label.empty();
  });
  return found == row.cells.end() ? nullptr : &*found;
}

Status AppendAsText(std::string_view bytes, const SortedColumn& column, std::string* out) {
  switch (column.encoding) {
    case SortedColumn::Encoding::kText:
      if (!IsUtf8(bytes) || bytes.find('\0') != bytes.npos) {
        return Refuse(sqlstate::kBadEncoding, tablets::QuoteKey(bytes) + " is no text in UTF-8",
                      "Declare the column as bytea, or add #b to its column_name if it is a big-endian integer.");
      }
      out->append(bytes);
      break;
    case SortedColumn::Encoding::kBytes:
      out->append("\\x");
      text::AppendHex(bytes, out);
      break;
    case SortedColumn::Encoding::kBigEndian: {
      if (bytes.size() != column.bytes) {
        return Refuse("22P03", tablets::QuoteKey(bytes) + " is no integer of " + std::to_string(column.bytes) + " bytes",
                      "Leave out #b if the number is stored as text.");
      }
      std::string wide(8 - bytes.size(), (bytes[0] & 0x80) != 0 ? '\xff' : '\0');
      out->append(std::to_string(static_cast<int64_t>(BigEndian(wide.append(bytes)))));
    }
  }
  return OkStatus();
}

}  // namespace

Result<RowText> RowText::For(const remote::SortedScan& scan) {
  std::vector<SortedColumn> columns;
  CopyFormat format;
  for (const auto& [name, type] : scan.columns) {
    TUSK_ASSIGN(columns.emplace_back(), remote::ParseSortedColumn(scan.layout, name, type));
    format.columns.push_back({name});
  }
  return RowText(scan, std::move(columns), std::move(format));
}

bt::RowFilter RowText::Filter() const {
  if (layout_ == remote::SortedLayout::kCells) {
    return std::ranges::count(columns_, Source::kValue, &SortedColumn::source) > 0 ? bt::RowFilter() : WithoutValues();
  }
  std::vector<bt::RowFilter> wanted = {MarkerFilter()};
  for (const SortedColumn& column : columns_) {
    if (column.source == Source::kNewest) wanted.push_back(tablets::ColumnFilter(column.family, column.qualifier));
  }
  const bt::RowFilter filter =
      tablets::Chain({tablets::NewestVersions(1), wanted.size() == 1 ? wanted[0] : tablets::Interleave(wanted)});
  return filter.ByteSizeLong() <= tablets::kMaxFilterBytes ? filter : tablets::NewestVersions(1);
}

Status RowText::Append(const tablets::Row& row, std::string* out) const {
  if (layout_ == remote::SortedLayout::kRows) return AppendLine(row, nullptr, out);
  for (const tablets::RowCell& cell : row.cells) TUSK_TRY(AppendLine(row, &cell, out));
  return OkStatus();
}

Status RowText::AppendLine(const tablets::Row& row, const tablets::RowCell* cell, std::string* out) const {
  std::string values;
  for (const SortedColumn& column : columns_) {
    const size_t value = BeginValue(&values);
    const tablets::RowCell* const source = column.source == Source::kNewest ? NewestCell(row, column) : cell;
    Status appended;
    if (column.source == Source::kKey) {
      appended = AppendAsText(row.key, column, &values);
    } else if (source == nullptr) {
      continue;
    } else if (column.source == Source::kTimestamp) {
      values += std::to_string(source->timestamp_us);
    } else {
      const bool is_family = column.source == Source::kFamily, is_qualifier = column.source == Source::kQualifier;
      appended = AppendAsText(is_family ? source->family : is_qualifier ? source->qualifier : source->value, column, &values);
    }
    if (!appended.ok()) {
      SqlError error = FromStatus(appended);
      error.detail = "sorted table " + table_ + ", row " + tablets::QuoteKey(row.key);
      if (column.source != Source::kKey)
        error.detail += ", column " + source->family + ":" + tablets::EscapeBytes(source->qualifier);
      return ToStatus(error);
    }
    EndValue(value, &values);
  }
  writer_.AppendRow(values, out);
  return OkStatus();
}

}  // namespace tusk::sql::sorted
