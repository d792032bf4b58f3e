#include "common/text/csv_spelling.h"

#include <algorithm>
#include <set>

#include "common/text/ascii.h"
#include "common/text/value_type.h"

namespace tusk::text {
namespace {

struct ColumnEvidence {
  Spelling proven{};
  // The value that proves the decimal mark has a fraction. 192.168.100.200 proves nothing about other columns.
  bool has_fraction = false;
  bool has_words = false, has_comma = false, has_signed_quantity = false;

  void Add(std::string_view value) {
    if (!IsNumberOrDate(value)) {
      has_words = true;
      return;
    }
    has_comma = has_comma || value.find(',') != value.npos;
    if (!has_signed_quantity && (value[0] == '-' || value[0] == '+')) has_signed_quantity = TypeOfValue(value, {}).is_quantity;
    if (proven.date_order == DateOrder::kUnknown) proven.date_order = ProvenDateOrder(value);
    if (has_fraction) return;
    const DecimalMark mark = ProvenDecimalMark(value);
    if (proven.decimal_mark == DecimalMark::kUnknown) proven.decimal_mark = mark;
    if (mark != DecimalMark::kUnknown && mark == proven.decimal_mark)
      has_fraction = value.find(mark == DecimalMark::kPoint ? '.' : ',') != value.npos;
  }
};

std::vector<ColumnEvidence> CollectEvidence(std::string_view rows, const CsvLayout& layout,
                                            std::span<const std::optional<ValueKind>> kinds) {
  std::vector<ColumnEvidence> columns(kinds.size());
  for (CsvRecord record; !rows.empty(); record.clear()) {
    const CsvParse parse = layout.Parse(rows, &record);
    if (!parse.ok()) break;
    rows.remove_prefix(parse.bytes);
    for (size_t i = 0; i < std::min(record.size(), columns.size()); ++i) {
      ColumnEvidence& column = columns[i];
      const bool is_typed = kinds[i] == ValueKind::kNumber || kinds[i] == ValueKind::kDate;
      // A typing error in a declared column does not cancel what its other values prove.
      if (column.has_words && !is_typed) continue;
      const std::string_view value = TrimSpaces(layout.ValueOf(record[i]).value_or(""));
      if (!value.empty()) column.Add(value);
      if (column.has_words && !is_typed) column = {.has_words = true};
    }
  }
  return columns;
}

// `all` are the marks that any column proves, and `declared` those that declared numeric columns prove.
DecimalMark MarkFromOtherColumns(const std::set<DecimalMark>& all, const std::set<DecimalMark>& declared, char delimiter,
                                 bool has_comma) {
  if (declared.size() == 1) return *declared.begin();
  const DecimalMark usual = delimiter == ';' ? DecimalMark::kComma : DecimalMark::kPoint;
  if (all.empty()) return delimiter != ';' ? DecimalMark::kAssumedPoint : has_comma ? usual : DecimalMark::kUnknown;
  // A column that is not declared as numeric may hold versions or lists, so it can only confirm the convention.
  if (all.size() == 1 && all.contains(usual)) return usual;
  return all.contains(DecimalMark::kComma) ? DecimalMark::kUnknown : DecimalMark::kAssumedPoint;
}

}  // namespace

std::vector<Spelling> DetectSpellings(std::string_view sample, const CsvLayout& layout,
                                      std::span<const std::optional<ValueKind>> kinds, Spelling stated) {
  // A cell with the text 1,5 says nothing about the cells with numbers.
  if (layout.is_workbook && stated.decimal_mark == DecimalMark::kUnknown) stated.decimal_mark = DecimalMark::kAssumedPoint;
  std::vector<Spelling> spellings(kinds.size(), stated);
  const auto is_open = [stated](std::optional<ValueKind> kind) {
    return !kind || kind == ValueKind::kNumber || (kind == ValueKind::kDate && stated.date_order == DateOrder::kUnknown);
  };
  if (std::ranges::none_of(kinds, is_open)) return spellings;

  const std::vector<ColumnEvidence> columns = CollectEvidence(sample.substr(layout.data_offset), layout, kinds);
  std::set<DecimalMark> marks, declared_marks;
  std::set<DateOrder> orders;
  for (size_t i = 0; i < columns.size(); ++i) {
    const Spelling proven = columns[i].proven;
    if (columns[i].has_fraction) marks.insert(proven.decimal_mark);
    if (kinds[i] == ValueKind::kNumber && proven.decimal_mark != DecimalMark::kUnknown)
      declared_marks.insert(proven.decimal_mark);
    if (proven.date_order != DateOrder::kUnknown) orders.insert(proven.date_order);
  }
  for (size_t i = 0; i < columns.size(); ++i) {
    auto& [mark, order, is_unsigned] = spellings[i];
    is_unsigned = !columns[i].has_signed_quantity;
    if (mark == DecimalMark::kUnknown) mark = columns[i].proven.decimal_mark;
    if (mark == DecimalMark::kUnknown)
      mark = MarkFromOtherColumns(marks, declared_marks, layout.dialect.delimiter, columns[i].has_comma);
    if (order == DateOrder::kUnknown) order = columns[i].proven.date_order;
    if (order == DateOrder::kUnknown && orders.size() == 1) order = *orders.begin();
  }
  return spellings;
}

}  // namespace tusk::text
