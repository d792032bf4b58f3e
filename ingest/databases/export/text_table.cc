#include "ingest/databases/export/text_table.h"

#include <algorithm>

namespace tusk::databases {

std::vector<std::string> AlignColumns(const std::vector<std::vector<std::string>>& rows, const std::string& separator) {
  // One long value should not push the rest of every line out of sight.
  constexpr size_t kMaxPadding = 60;
  const auto width_of = [](const std::string& value) {
    return static_cast<size_t>(std::ranges::count_if(value, [](char c) { return (c & 0xC0) != 0x80; }));
  };
  std::vector<size_t> widths;
  for (const auto& row : rows) {
    widths.resize(std::max(widths.size(), row.size()));
    for (size_t i = 0; i < row.size(); ++i) widths[i] = std::max(widths[i], std::min(width_of(row[i]), kMaxPadding));
  }
  std::vector<std::string> lines;
  for (const auto& row : rows) {
    std::string& line = lines.emplace_back();
    for (size_t i = 0; i < row.size(); ++i)
      line.append(row[i]).append(widths[i] - std::min(widths[i], width_of(row[i])), ' ').append(separator);
  }
  return lines;
}

}  // namespace tusk::databases
