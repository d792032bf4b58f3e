#include "ingest/databases/foreign/reading.h"

#include <algorithm>
#include <utility>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "common/text/sql_template.h"
#include "ingest/databases/drivers/snapshot.h"
#include "ingest/databases/foreign/conditions.h"
#include "sqlgateway/values/protocol/copy_format.h"
#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::databases::foreign {
namespace {

using sql::remote::ConnectorLink;
using sql::remote::ConnectorMessage;
using sql::remote::ForeignRequest;

Result<std::vector<TableName>> ChosenTables(Connection& source, const ForeignRequest& request) {
  const std::string& schema = request.table.schema;
  const bool is_postgres = source.driver() == Driver::kPostgres,
             is_limited = request.action == ForeignRequest::Action::kDescribeOnly;
  if (is_postgres) {
    TUSK_ASSIGN(const std::string found,
                source.Value(FormatSql("SELECT 1 FROM pg_namespace WHERE nspname = {}", SqlString(schema))));
    if (found.empty()) return sql::Refuse("HV00Q", "schema \"" + schema + "\" is not present on the foreign server");
  }
  TUSK_ASSIGN(std::vector<TableName> tables, source.ListTables(schema, true));
  // ODBC cannot tell an empty schema from a missing one.
  if (tables.empty() && source.driver() == Driver::kOdbc)
    return sql::Refuse("HV00Q", "the data source lists no tables in the schema \"" + schema + "\"",
                       "Correct the name, or use CREATE FOREIGN TABLE.");
  if (is_postgres && is_limited) {
    // As with postgres_fdw, a partition is imported only if it is named.
    TUSK_ASSIGN(const std::vector<std::string> partitions,
                source.Values(FormatSql("SELECT relname FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace WHERE "
                                        "relispartition AND relkind IN ('r', 'p', 'f') AND nspname = {}",
                                        SqlString(schema))));
    for (const std::string& name : partitions) tables.push_back({schema, name});
  }
  std::erase_if(tables, [&](const TableName& table) {
    return (std::ranges::count(request.tables, table.name, &sql::remote::ForeignTableName::name) > 0) != is_limited;
  });
  return tables;
}

// As with postgres_fdw, a table is imported even if the login may not read it. Its row type has the columns, and needs no privilege.
Result<std::vector<Column>> ColumnsToImport(Connection& source, const TableName& table) {
  if (source.driver() == Driver::kPostgres)
    return source.DescribeColumns(FormatSql("(SELECT (NULL::{}).*) AS described", source.TableArgument(table)));
  TUSK_ASSIGN(TableDescription description, source.Describe(table));
  return std::move(description.columns);
}

Result<Selection> SelectionOf(Connection& source, const ForeignRequest& request) {
  const TableName table{request.table.schema, request.table.name};
  Selection selection{source.Table(table), {}};
  TUSK_ASSIGN(const TableDescription description, source.Describe(table));
  const std::vector<Column>& all = description.columns;
  for (const auto& wanted : request.columns) {
    auto column = std::ranges::find(all, wanted.first, &Column::name);
    if (column == all.end() && source.driver() != Driver::kPostgres)
      column = std::ranges::find_if(all, [&](const Column& other) { return text::EqualsIgnoreCase(other.name, wanted.first); });
    if (column == all.end())
      return sql::Refuse(sql::sqlstate::kUndefinedColumn,
                         "column \"" + wanted.first + "\" of " + selection.from + " does not exist");
    selection.columns.push_back(*column);
    // A text can hold what the mapped type cannot, such as 0000-00-00. PostgreSQL's values are never lost on their way.
    if (wanted.second == "text" && source.driver() != Driver::kPostgres) selection.columns.back().type = "text";
  }
  selection.where = ConditionAtSource(source, request, selection.columns);
  return selection;
}

// A value of another type than the declared one is converted through its text, as postgres_fdw does with all values.
Status SendTable(Connection& source, const ForeignRequest& request, ConnectorLink& worker, std::vector<std::string> notices) {
  TUSK_ASSIGN(const Selection selection, SelectionOf(source, request));
  const bool is_binary =
      source.copy_format() == CopyFormat::kBinary &&
      std::ranges::equal(selection.columns, request.columns, {}, &Column::type, &sql::remote::OptionList::value_type::second);
  TUSK_TRY(worker.Answer(std::vector<std::string>{is_binary ? "binary" : "text"}));
  // The signature is followed by the flags and the length of an extension.
  std::string data = is_binary ? std::string(sql::kBinaryCopySignature) + std::string(8, '\0') : "";
  const auto send = [&](size_t least) {
    if (data.size() < least) return OkStatus();
    Status sent = worker.Send(ConnectorMessage::kData, data);
    data.clear();
    return sent;
  };
  const uint64_t zero_dates = source.zero_dates();
  const auto take_tuple = [&](std::string_view tuple) { return data += tuple, send(sql::remote::kForeignMessageBytes); };
  const auto take_row = [&](Row row) { return AppendCopyLine(row, data), send(sql::remote::kForeignMessageBytes); };
  TUSK_TRY(is_binary ? source.ReadCopy(selection, take_tuple) : source.ReadRows(selection, take_row));
  if (is_binary) data += "\xFF\xFF";
  TUSK_TRY(send(1));
  if (const uint64_t count = source.zero_dates() - zero_dates; count > 0)
    notices.push_back("dates such as 0000-00-00 in " + selection.from + " that were read as NULL: " + std::to_string(count));
  return worker.Answer(notices);
}

}  // namespace

Result<std::vector<std::string>> DescribeTables(const Address& address, const ForeignRequest& request) {
  TUSK_ASSIGN(const auto source, Connect(address));
  TUSK_ASSIGN(const std::vector<TableName> tables, ChosenTables(*source, request));
  std::vector<std::string> descriptions;
  for (const TableName& table : tables) {
    TUSK_ASSIGN(const std::vector<Column> columns, ColumnsToImport(*source, table));
    std::vector<std::string> texts{table.name};
    for (const Column& column : columns) texts.insert(texts.end(), {column.name, column.type});
    descriptions.push_back(sql::remote::EncodeTexts(texts));
  }
  return descriptions;
}

Status ServeReads(const Address& address, ForeignRequest request, ConnectorLink& worker) {
  SnapshotRequest wanted;
  for (const auto& [schema, name] : request.tables) wanted.tables.push_back({schema, name});
  TUSK_ASSIGN(Snapshot snapshot, OpenSnapshot(address, wanted));
  while (true) {
    TUSK_TRY(SendTable(*snapshot.readers[0], request, worker, std::exchange(snapshot.notes, {})));
    TUSK_ASSIGN(const ConnectorMessage next, worker.Receive());
    TUSK_ASSIGN(request, sql::remote::DecodeForeignRequest(next.body));
  }
}

}  // namespace tusk::databases::foreign
