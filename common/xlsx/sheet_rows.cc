#include "common/xlsx/sheet_rows.h"

#include <algorithm>
#include <utility>

#include "common/base/try.h"
#include "common/text/ascii.h"

namespace tusk::xlsx {
namespace {

constexpr uint32_t kMaxSheetRows = 1 << 24, kMaxSheetColumns = 16384;
constexpr size_t kEnoughHeldBytes = 4 << 20, kMaxHeldBytes = 128 << 20;

}  // namespace

std::string CellName(uint32_t row, uint32_t column) {
  std::string name = std::to_string(row);
  for (; column > 0; column = (column - 1) / 26) name.insert(name.begin(), static_cast<char>('A' + (column - 1) % 26));
  return name;
}

SheetRows::SheetRows(const Workbook& book, MemberReader read)
    : book_(book),
      part_(std::move(read), {std::bind_front(&SheetRows::Begin, this), std::bind_front(&SheetRows::End, this)}, "the workbook") {
}

Result<std::vector<Row>> SheetRows::Next(size_t rows) {
  held_bytes_ = 0;
  for (bool has_more = true; has_more && (rows_.empty() || (rows_.size() < rows && held_bytes_ < kEnoughHeldBytes));) {
    TUSK_ASSIGN(has_more, part_.ParseMore());
  }
  return std::exchange(rows_, {});
}

Status SheetRows::Begin(std::string_view name, xml::Attributes attributes) {
  is_in_data_ |= name == "sheetData";
  if (!is_in_data_) return OkStatus();
  if (name == "c") return BeginCell(attributes);
  cell_.has_formula |= name == "f";
  cell_.is_phonetic |= name == "rPh";
  if (name == "is") cell_.inline_text.emplace();
  if (name != "row") return OkStatus();
  const uint32_t number = xml::ParseIndex(attributes["r"]).value_or(row_.number + 1);
  if (number <= row_.number || number > kMaxSheetRows || !row_.cells.empty())
    return Corruption("row " + std::to_string(number) + " of the sheet is out of place");
  row_.number = number;
  column_ = 0;
  return OkStatus();
}

Status SheetRows::BeginCell(xml::Attributes attributes) {
  uint32_t column = 0;
  for (const char c : attributes["r"].substr(0, 4)) {
    const char letter = text::ToUpper(c);
    if (letter >= 'A' && letter <= 'Z') column = column * 26 + static_cast<uint32_t>(letter - 'A' + 1);
  }
  if (column == 0) column = column_ + 1;
  if (column <= column_ || column > kMaxSheetColumns)
    return Corruption("cell " + CellName(row_.number, column) + " is out of place");
  column_ = column;
  cell_ = {.type = std::string(attributes["t"]), .style = xml::ParseIndex(attributes["s"]).value_or(0)};
  return OkStatus();
}

Status SheetRows::End(std::string_view name, std::string_view text) {
  is_in_data_ &= name != "sheetData";
  if (!is_in_data_) return OkStatus();
  cell_.is_phonetic &= name != "rPh";
  if (name == "v") {
    if (cell_.has_value) return Corruption("cell " + CellName(row_.number, column_) + " has two values");
    AppendUnescaped(text, &cell_.value);
    cell_.has_value = true;
  } else if (name == "t" && cell_.inline_text && !cell_.is_phonetic) {
    AppendUnescaped(text, &*cell_.inline_text);
  } else if (name == "c") {
    TUSK_ASSIGN(Cell cell, FinishCell());
    cell_ = {};
    if (cell.text.empty()) return OkStatus();
    if (column_ <= (row_.cells.empty() ? 0 : row_.cells.back().column)) return Corruption("the sheet has a cell within a cell");
    held_bytes_ += sizeof cell + cell.text.size();
    row_.cells.push_back(std::move(cell));
  } else if (name == "row" && !row_.cells.empty()) {
    rows_.push_back({row_.number, std::exchange(row_.cells, {})});
  }
  if (held_bytes_ + cell_.value.size() + (cell_.inline_text ? cell_.inline_text->size() : 0) <= kMaxHeldBytes) return OkStatus();
  return InvalidArgument("the cells near " + CellName(row_.number, column_) + " expand to more than 128 MiB");
}

Result<Cell> SheetRows::FinishCell() {
  if (cell_.inline_text && (cell_.type == "inlineStr" || !cell_.has_value))
    return Cell{.column = column_, .text = std::move(*cell_.inline_text), .is_text = true};
  const std::string_view value = text::Trim(cell_.value);
  const auto damaged = [&] { return Corruption("cell " + CellName(row_.number, column_) + " has no value of its type"); };
  const bool is_text = cell_.type == "str" || cell_.type == "inlineStr" || cell_.type == "e";
  if (cell_.has_formula && (is_text ? !cell_.has_value : value.empty()))
    return InvalidArgument("the formula in cell " + CellName(row_.number, column_) +
                           " has no stored result; open the workbook in a spreadsheet program, and save it");
  if (is_text) return Cell{.column = column_, .text = std::move(cell_.value), .is_text = true};
  if (value.empty() || cell_.type == "d") return Cell{column_, std::string(value)};
  if (cell_.type == "b") return Cell{column_, value == "0" || value == "false" ? "false" : "true"};
  if (cell_.type == "s") {
    const std::vector<uint32_t>& bounds = book_.string_bounds;
    const std::optional<uint32_t> index = xml::ParseIndex(value);
    if (!index || *index >= bounds.size() - 1) return damaged();
    return Cell{
        .column = column_, .text = book_.strings.substr(bounds[*index], bounds[*index + 1] - bounds[*index]), .is_text = true};
  }
  const NumberKind kind = cell_.style < book_.kinds.size() ? book_.kinds[cell_.style] : NumberKind::kPlain;
  std::optional<std::string> number = NumberText(value, kind, book_.counts_from_1904);
  if (!number) return damaged();
  const bool is_time = number->find(':') != std::string::npos;
  return Cell{column_, std::move(*number), !is_time};
}

}  // namespace tusk::xlsx
