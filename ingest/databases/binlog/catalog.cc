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

}  // namespace tusk::databases::binlog
