#include "sqlgateway/tools/shell/hive_output.h"

#include <algorithm>
#include <utility>

#include "sqlgateway/tools/shell/display_text.h"

namespace tusk::sql::shell {
namespace {

constexpr size_t kRowsThatDecideWidths = 1000;

std::string PaddedCell(const std::string& value, size_t width) {
  return value + std::string(width - std::min(width, MeasureText(value).width), ' ');
}

std::string SeparatedCell(const std::string& value, const std::string& delimiter) {
  if (value.find_first_of(delimiter + "\n\r") == std::string::npos) return value;
  std::string quoted = "\"";
  for (const char c : value) quoted.append(c == '"' ? 2 : 1, c);
  return quoted + "\"";
}

}  // namespace

Status CheckHiveDisplay(const HiveDisplay& display) {
  for (const std::string_view known : {"", "table", "vertical", "csv2", "tsv2", "dsv"}) {
    if (display.format == known)
      return display.delimiter.empty() ? InvalidArgument("--delimiterForDSV needs a character") : OkStatus();
  }
  return InvalidArgument("the output format " + display.format + " is not supported; use table, vertical, csv2, tsv2 or dsv");
}

HiveFormatter::HiveFormatter(HiveDisplay display, Row names) : display_(std::move(display)), names_(std::move(names)) {
  for (const std::string& name : names_) widths_.push_back(MeasureText(name).width);
}

std::string HiveFormatter::Line(const Row& row) const {
  const std::string& format = display_.format;
  const std::string delimiter = format == "csv2" ? "," : format == "dsv" ? display_.delimiter : "\t";
  std::string line;
  for (size_t i = 0; i < row.size(); ++i) {
    if (format == "table") {
      line += "| " + PaddedCell(row[i], widths_[i]) + (i + 1 == row.size() ? " |" : " ");
    } else if (format == "vertical") {
      line += PaddedCell(names_[i], std::ranges::max(widths_) + 2) + row[i] + "\n";
    } else {
      line += (i == 0 ? "" : delimiter) + (format.empty() ? row[i] : SeparatedCell(row[i], delimiter));
    }
  }
  return line + "\n";
}

std::string HiveFormatter::Rule() const {
  if (display_.format != "table") return {};
  std::string rule;
  for (const size_t width : widths_) rule += "+" + std::string(width + 2, '-');
  return rule + "+\n";
}

std::string HiveFormatter::Flush() {
  std::string text;
  if (!std::exchange(has_begun_, true))
    text = Rule() + (display_.has_header && display_.format != "vertical" ? Line(names_) + Rule() : "");
  for (const Row& row : waiting_) text += Line(row);
  waiting_.clear();
  return text;
}

std::string HiveFormatter::Add(const std::vector<std::optional<std::string>>& values) {
  Row& row = waiting_.emplace_back();
  for (const auto& value : values) row.push_back(value.value_or(display_.is_null_empty ? "" : "NULL"));
  if (display_.format != "table" || has_begun_) return Flush();
  for (size_t i = 0; i < row.size(); ++i) widths_[i] = std::max(widths_[i], MeasureText(row[i]).width);
  return waiting_.size() == kRowsThatDecideWidths ? Flush() : "";
}

std::string HiveFormatter::Finish() { return Flush() + Rule(); }

}  // namespace tusk::sql::shell
