#include "ingest/databases/binlog/catalog.h"

#include <algorithm>

namespace tusk::databases::binlog {

std::set<capture::TableName> Schema::WithDescendants(const capture::TableName& table) const {
  std::set<capture::TableName> found{table};
  for (std::vector<capture::TableName> pending{table}; !pending.empty();) {
    auto [cascade, end] = cascades.equal_range(pending.back());
    for (pending.pop_back(); cascade != end; ++cascade)
      if (found.insert(cascade->second.child).second) pending.push_back(cascade->second.child);
  }
  return found;
}

capture::SourceTable ToSourceTable(const capture::TableName& name, const TableDescription& description) {
  capture::SourceTable table{.name = name};
  for (const Column& column : description.columns) {
    if (std::ranges::find(description.key, column.name) != description.key.end()) table.key.push_back(table.columns.size());
    table.columns.push_back({.name = column.name, .type = column.type});
  }
  return table;
}

Status CheckKey(const capture::SourceTable& table, capture::Row row) {
  for (const size_t index : table.key) {
    if (row[index].kind == capture::Value::Kind::kNull)
      return FailedPrecondition("the key column " + table.columns[index].name +
                                " has a date with a zero month or day, which would become NULL; correct that row at the source, "
                                "or name the column in text_columns");
  }
  return OkStatus();
}

Status CheckHasNoZeroByte(const capture::SourceTable& table, capture::Row row) {
  const auto has_zero = [](const capture::Value& value) { return value.text.find('\0') != std::string_view::npos; };
  const auto index = static_cast<size_t>(std::ranges::find_if(row, has_zero) - row.begin());
  if (index == row.size()) return OkStatus();
  std::string key;
  for (const size_t column : table.key) {
    key += (key.empty() ? " in the row with " : ", ") + table.columns[column].name + " = ";
    key += row[column].text.substr(0, row[column].text.find('\0'));
  }
  const std::string& name = table.columns[index].name;
  return FailedPrecondition(
      "the column " + name + key +
      " has a zero byte, which a text cannot hold; add it to the list of ALTER SUBSCRIPTION ... SET (bytea_columns = '" +
      table.name.Text() + "." + name + "'), or correct the value and run ALTER SUBSCRIPTION ... REFRESH PUBLICATION");
}

}  // namespace tusk::databases::binlog
