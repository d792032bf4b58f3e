#include "ingest/databases/drivers/connection.h"

#include "common/base/try.h"
#include "ingest/databases/drivers/mysql_connection.h"
#include "ingest/databases/drivers/odbc_connection.h"
#include "ingest/databases/drivers/postgres_connection.h"

namespace tusk::databases {
namespace {

template <class T>
Result<std::unique_ptr<Connection>> OpenDriver(const Address& address) {
  TUSK_ASSIGN(std::unique_ptr<Connection> connection, T::Open(address));
  return connection;
}

}  // namespace

std::string Connection::Table(const TableName& table) const {
  return (table.schema.empty() ? "" : Name(table.schema) + ".") + Name(table.name);
}

Result<std::string> Connection::Value(const std::string& sql) {
  TUSK_ASSIGN(const QueryResult result, Query(sql));
  return result.rows.empty() || result.names.empty() ? std::string() : result.rows[0][0].value_or("");
}

Result<std::vector<std::string>> Connection::Values(const std::string& sql) {
  TUSK_ASSIGN(const QueryResult result, Query(sql));
  std::vector<std::string> values;
  values.reserve(result.rows.size());
  for (const auto& row : result.rows) values.push_back(row.empty() ? "" : row[0].value_or(""));
  return values;
}

Status Connection::ReadCopy(const Selection& selection, const std::function<Status(std::string_view)>& take) {
  std::string line;
  return ReadRows(selection, [&](Row row) {
    line.clear();
    AppendCopyLine(row, line);
    return take(line);
  });
}

std::string Connection::SelectStatement(const std::string& list, const Selection& selection) {
  // The user's SQL may end with a comment.
  return "SELECT " + list + " FROM " + selection.from + (selection.where.empty() ? "" : " WHERE " + selection.where) + "\n" +
         selection.suffix;
}

Result<std::unique_ptr<Connection>> Connect(const Address& address) {
  if (address.driver == Driver::kPostgres) return OpenDriver<PostgresConnection>(address);
  return address.driver == Driver::kMysql ? OpenDriver<MysqlConnection>(address) : OpenDriver<OdbcConnection>(address);
}

}  // namespace tusk::databases
