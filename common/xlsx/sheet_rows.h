// Reads the cells of a sheet that have a value, row by row.
//
// Errors: as in zip_archive.h, with the cell's name. Thread: one. Owner: the workbook outlives it.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/xlsx/workbook.h"
#include "common/xml/parser.h"

namespace tusk::xlsx {

// Rows and columns count from 1.
struct Cell {
  uint32_t column = 0;
  std::string text{};
  bool is_number = false, is_text = false;
};
struct Row {
  uint32_t number = 0;
  // There is at least one, and their columns ascend.
  std::vector<Cell> cells{};
};

// Returns a name such as B7.
std::string CellName(uint32_t row, uint32_t column);

class SheetRows {
 public:
  SheetRows(const Workbook& book, MemberReader read);

  // Returns at least this many rows, unless they are very long or the sheet ends. It returns none only at the end.
  Result<std::vector<Row>> Next(size_t rows);

 private:
  Status Begin(std::string_view name, xml::Attributes attributes);
  Status BeginCell(xml::Attributes attributes);
  Status End(std::string_view name, std::string_view text);
  Result<Cell> FinishCell();

  struct OpenCell {
    // Some programs write both the element v, which is `value`, and an inline string. The type says which one counts.
    std::string type{}, value{};
    std::optional<std::string> inline_text{};
    uint32_t style = 0;
    bool has_formula = false, has_value = false, is_phonetic = false;
  };

  const Workbook& book_;
  xml::Parser part_;
  std::vector<Row> rows_;
  size_t held_bytes_ = 0;
  Row row_;
  uint32_t column_ = 0;
  OpenCell cell_;
  bool is_in_data_ = false;
};

}  // namespace tusk::xlsx
