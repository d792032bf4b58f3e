#include "sqlgateway/storage/files/column_match.h"

#include <algorithm>
#include <set>

#include "common/text/ascii.h"
#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::sql::files {

std::vector<std::string> FieldNames(const text::CsvLayout& layout) {
  std::vector<std::string> names;
  std::set<std::string> taken;
  for (size_t i = 0; i < layout.width; ++i) {
    const std::string base = i < layout.names.size() && !layout.names[i].empty() ? layout.names[i] : "column" + std::to_string(i);
    std::string name = base;
    for (size_t suffix = 1; !taken.insert(text::ToLower(name)).second; ++suffix) name = base + "_" + std::to_string(suffix);
    names.push_back(std::move(name));
  }
  return names;
}

Result<FieldColumns> MatchFields(const text::CsvLayout& layout, std::span<const text::DeclaredColumn> declared,
                                 ColumnMatch rule) {
  FieldColumns by_name, by_position;
  for (size_t i = 0; i < declared.size(); ++i) by_position.emplace_back(i);
  by_position.resize(std::max(declared.size(), layout.names.size()));
  if (rule == ColumnMatch::kByPosition || (layout.names.empty() && rule != ColumnMatch::kByName)) return by_position;

  const std::vector<std::string> names = FieldNames(layout);
  size_t matches = 0;
  std::optional<size_t> moved, unknown;
  for (size_t i = 0; i < names.size(); ++i) {
    const auto column = by_name.emplace_back(text::FindDeclaredColumn(declared, names[i]));
    matches += column.has_value();
    if (column && *column != i && !moved) moved = i;
    if (!column && !unknown) unknown = i;
  }
  if (rule == ColumnMatch::kByName || matches == declared.size() || !unknown) return by_name;
  if (!moved && names.size() >= declared.size()) return by_position;
  std::string missing;
  for (size_t i = declared.size(); i-- > 0;) {
    if (std::ranges::count(by_name, i) == 0) missing = declared[i].name;
  }
  return Refuse(sqlstate::kBadCopyFormat,
                "the header has " + text::QuoteValue(names[*unknown]) + ", which is no column, and lacks the column " +
                    text::QuoteValue(missing),
                "Rename the columns, or set match_columns = name or match_columns = position.");
}

}  // namespace tusk::sql::files
