#include "ingest/databases/polling/table_poller.h"

#include <algorithm>

#include "common/base/clock.h"
#include "common/base/try.h"
#include "common/text/ascii.h"
#include "common/text/sql_template.h"

namespace tusk::databases::polling {

std::string ChangeTableOf(const Connection& connection, const capture::TableName& name, const PollingOptions& options) {
  return connection.Table({name.schema, name.name + options.change_table_suffix});
}

Result<PolledTable> DescribePolledTable(Connection& connection, const capture::TableName& name, const PollingOptions& options,
                                        const std::set<std::string>& text_columns) {
  TUSK_ASSIGN(TableDescription description, connection.Describe({name.schema, name.name}));
  if (description.key.empty()) return FailedPrecondition("polling merges rows by their key, so the table needs a primary key");
  PolledTable table{.selection = {connection.Table({name.schema, name.name}), {}}, .copy = {name}};
  if (const std::string marker = options.check_column + options.status_column; !marker.empty()) {
    const auto found =
        std::ranges::find_if(description.columns, [&](const Column& one) { return text::EqualsIgnoreCase(one.name, marker); });
    if (found == description.columns.end()) return FailedPrecondition("the table has no column " + marker);
    table.marker = *found;
    const std::string& type = found->type;
    if (!options.status_column.empty()) {
      if (std::ranges::count(description.key, found->name) > 0) return FailedPrecondition("the status column is part of the key");
      description.columns.erase(found);
    } else if (!IsIntegerType(type) && !type.starts_with("numeric") && !type.starts_with("timestamp")) {
      return FailedPrecondition("the check column must be a timestamp or a number, but " + marker + " is " + type);
    }
  }
  for (Column& column : description.columns) {
    table.copy.columns.push_back({column.name, column.type});
    // A driver may drop or refuse values that do not fit the mapped type. A key keeps its type, because conditions name it.
    const bool is_key = std::ranges::count(description.key, column.name) > 0;
    if (!is_key && text_columns.contains(column.name)) column.type = "text";
  }
  std::string key_list;
  for (const std::string& key : description.key) {
    const auto column = std::ranges::find(description.columns, key, &Column::name);
    if (column == description.columns.end()) return FailedPrecondition("the key's column " + key + " cannot be read");
    table.copy.key.push_back(static_cast<size_t>(column - description.columns.begin()));
    key_list += FormatSql(", {}", connection.NameArgument(key));
  }
  table.selection.columns = std::move(description.columns);
  if (connection.driver() == Driver::kPostgres) {
    TUSK_ASSIGN(table.storage,
                connection.Value(FormatSql("SELECT concat(pg_relation_filenode(attrelid), ':', max(attnum)) FROM pg_attribute "
                                           "WHERE NOT attisdropped AND attrelid = {}::regclass GROUP BY attrelid",
                                           SqlString(table.selection.from))));
  }
  if (options.change_table_suffix.empty()) return table;
  const std::string changes = ChangeTableOf(connection, name, options);
  TUSK_TRY(connection.Execute("SELECT change_id" + key_list + " FROM " + changes + " WHERE 1 = 0")
               .WithContext("the change table " + changes + " needs the columns change_id" + key_list));
  return table;
}

void PolledChanges::BeginOnce() {
  if (!std::exchange(has_begun_, true)) sink_.Begin(Clock::System().WallMillis() * 1000);
}

Status PolledChanges::Upsert(const PolledTable& table, Row row) {
  BeginOnce();
  return sink_.Upsert(table.copy, ValuesOfRow(row));
}

Status PolledChanges::Delete(const PolledTable& table, Row key) {
  BeginOnce();
  std::vector<Field> row(table.copy.columns.size());
  for (size_t i = 0; i < key.size(); ++i) row[table.copy.key[i]] = key[i];
  return sink_.DeleteIfExists(table.copy, ValuesOfRow(row));
}

void PolledChanges::CopyAgain(const PolledTable& table) {
  BeginOnce();
  sink_.CopyAgain(table.copy.name);
}

uint64_t HashOfRow(Row row) {
  std::string line;
  AppendCopyLine(row, line);
  return std::hash<std::string>()(line);
}

std::vector<capture::Value> ValuesOfRow(Row row) {
  std::vector<capture::Value> values(row.size());
  for (size_t i = 0; i < row.size(); ++i) {
    if (const Field& field = row[i]) values[i] = {capture::Value::Kind::kText, *field};
  }
  return values;
}

Status ForEachDisjunction(const std::vector<std::string>& terms, const std::function<Status(const std::string&)>& run) {
  // SQLite nests expressions at most 1,000 deep.
  constexpr size_t kMaxTerms = 500;
  for (size_t first = 0; first < terms.size(); first += kMaxTerms) {
    std::string condition = "(" + terms[first];
    for (size_t i = first + 1; i < std::min(first + kMaxTerms, terms.size()); ++i) condition += " OR " + terms[i];
    TUSK_TRY(run(condition + ")"));
  }
  return OkStatus();
}

}  // namespace tusk::databases::polling
