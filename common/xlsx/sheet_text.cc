#include "common/xlsx/sheet_text.h"

#include <algorithm>
#include <memory>
#include <optional>
#include <utility>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "common/xlsx/sheet_rows.h"

namespace tusk::xlsx {
namespace {

constexpr uint64_t kMaxSheetBytes = uint64_t{8} << 30;
// Shared strings and empty cells make the text longer than the XML.
constexpr uint64_t kAlwaysAllowedTextBytes = 64 << 20, kMaxTextExpansion = 1000;
// These rows decide which columns the table has.
constexpr size_t kFirstRows = 1000;

std::string ListOfSheets(const std::vector<Sheet>& sheets) {
  constexpr size_t kMaxListed = 30;
  std::string list;
  for (size_t i = 0; i < std::min(sheets.size(), kMaxListed); ++i) list += (i == 0 ? "\"" : ", \"") + sheets[i].name + "\"";
  return list + (sheets.size() > kMaxListed ? ", ..." : "");
}

Result<Sheet> NamedSheet(const std::vector<Sheet>& sheets, const std::string& name) {
  for (const Sheet& sheet : sheets) {
    if (text::EqualsIgnoreCase(sheet.name, name)) return sheet;
  }
  if (const uint32_t number = xml::ParseIndex(name).value_or(0); number > 0 && number <= sheets.size()) return sheets[number - 1];
  return InvalidArgument("the workbook has no sheet \"" + name + "\", but " + ListOfSheets(sheets));
}

Result<Sheet> OnlySheet(const ZipArchive& archive, const Workbook& book) {
  constexpr size_t kMaxSearchedSheets = 32;
  std::vector<Sheet> visible, filled;
  std::ranges::copy_if(book.sheets, std::back_inserter(visible), [](const Sheet& sheet) { return !sheet.is_hidden; });
  if (visible.size() == 1) return visible[0];
  const Status ambiguous =
      InvalidArgument("the workbook has the sheets " + ListOfSheets(book.sheets) + "; choose one with the option sheet");
  if (visible.size() > kMaxSearchedSheets) return ambiguous;
  for (const Sheet& sheet : visible) {
    TUSK_ASSIGN(MemberReader read, archive.Read(sheet.part, kMaxSheetBytes));
    // An error comes again when that sheet is read.
    const auto rows = SheetRows(book, std::move(read)).Next(1);
    if (!rows.ok() || !rows->empty()) filled.push_back(sheet);
  }
  if (filled.size() != 1) return ambiguous;
  return filled[0];
}

class SheetWriter {
 public:
  SheetWriter(Workbook book, MemberReader read, SheetOptions options, uint64_t max_bytes)
      : book_(std::move(book)), rows_(book_, std::move(read)), options_(std::move(options)), max_bytes_(max_bytes) {}

  Result<bool> Next(std::string* text) {
    TUSK_ASSIGN(const std::vector<Row> rows, rows_.Next(kFirstRows));
    for (size_t i = 0; bytes_ == 0 && i < rows.size(); ++i) {
      first_column_ = std::min(first_column_, rows[i].cells.front().column);
      last_column_ = std::max(last_column_, rows[i].cells.back().column);
    }
    const size_t before = text->size();
    for (const Row& row : rows) TUSK_TRY(AppendRow(row, text));
    bytes_ += text->size() - before;
    if (bytes_ > max_bytes_)
      return InvalidArgument("the sheet expands to more than " + std::to_string(max_bytes_) + " bytes; save it as CSV");
    return !rows.empty();
  }

 private:
  Status AppendRow(const Row& row, std::string* text) {
    if (row.cells.front().column < first_column_)
      return InvalidArgument("cell " + CellName(row.number, row.cells.front().column) +
                             " is to the left of the table; delete it, or give its column a name");
    for (; next_row_ < row.number; ++next_row_) *text += '\n';
    ++next_row_;
    uint32_t column = first_column_;
    for (const Cell& cell : row.cells) {
      text->append(cell.column - column, ',');
      column = cell.column;
      if (!cell.is_text && !options_.has_decimal_comma && cell.text.find_first_of(",\"\r\n") == std::string::npos) {
        *text += cell.text;
        continue;
      }
      *text += '"';
      for (const char c : cell.text) {
        if (c == '"') *text += c;
        *text += c == '.' && cell.is_number && options_.has_decimal_comma ? ',' : c;
      }
      *text += '"';
    }
    options_.may_have_title &= column == first_column_ && !row.cells[0].is_number;
    if (column < last_column_ && !options_.may_have_title) text->append(last_column_ - column, ',');
    *text += '\n';
    return OkStatus();
  }

  const Workbook book_;
  SheetRows rows_;
  SheetOptions options_;
  const uint64_t max_bytes_;
  uint64_t bytes_ = 0;
  uint32_t first_column_ = UINT32_MAX, last_column_ = 0, next_row_ = 1;
};

}  // namespace

Result<SheetText> OpenSheetText(RandomAccessFile file, const SheetOptions& options) {
  const uint64_t max_bytes = kAlwaysAllowedTextBytes + file.size * kMaxTextExpansion;
  TUSK_ASSIGN(const ZipArchive archive, ZipArchive::Open(std::move(file)));
  TUSK_ASSIGN(Workbook book, ReadWorkbook(archive));
  TUSK_ASSIGN(const Sheet sheet, options.sheet.empty() ? OnlySheet(archive, book) : NamedSheet(book.sheets, options.sheet));
  TUSK_ASSIGN(MemberReader read, archive.Read(sheet.part, kMaxSheetBytes));
  auto writer = std::make_shared<SheetWriter>(std::move(book), std::move(read), options, max_bytes);
  return SheetText([writer](std::string* text) { return writer->Next(text); });
}

}  // namespace tusk::xlsx
