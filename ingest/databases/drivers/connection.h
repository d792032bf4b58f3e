// A session with a database of any driver. Its time zone is UTC and its encoding UTF-8. It commits each statement until Begin is
// called, and closing it rolls its transaction back.
//
// Errors: the server's message, after the name of the peer. kUnavailable: the connection is lost or could not be made.
//         kFailedPrecondition: the server refused the statement.
// Thread: one at a time.
#pragma once

#include <cstdint>
#include <memory>

#include "common/text/sql_template.h"
#include "ingest/databases/drivers/address.h"
#include "ingest/databases/drivers/rows.h"

namespace tusk::databases {

struct QueryResult {
  std::vector<std::string> names;
  // Values are as the server writes them.
  std::vector<std::vector<std::optional<std::string>>> rows;
  // The rows that an INSERT, UPDATE or DELETE has matched.
  uint64_t affected_rows = 0;
};

// SELECT columns FROM from WHERE where suffix, in the source's SQL.
struct Selection {
  // A quoted table, or a query in parentheses with an alias.
  std::string from;
  std::vector<Column> columns;
  // These may be empty. The suffix is for ORDER BY and LIMIT.
  std::string where = {}, suffix = {};
};

class Connection {
 public:
  virtual ~Connection() = default;

  virtual Driver driver() const = 0;

  virtual std::string Name(std::string_view name) const = 0;
  std::string Table(const TableName& table) const;
  virtual std::string Text(std::string_view text) const { return text::QuoteSqlString(text); }
  // These fill the holes of FormatSql in the server's dialect.
  Sql NameArgument(std::string_view name) const { return RawSql(Name(name)); }
  Sql TableArgument(const TableName& table) const { return RawSql(Table(table)); }
  Sql TextArgument(std::string_view text) const { return RawSql(Text(text)); }
  // Returns a literal that compares with the column, for a value in the form of a Field.
  virtual std::string Literal(const Column& column, std::string_view value) const = 0;

  // Runs one statement, and keeps its whole result in memory.
  virtual Result<QueryResult> Query(const std::string& sql) = 0;
  Status Execute(const std::string& sql) { return Query(sql).status(); }
  // Returns the first value of the result. It is empty if there is no row, or if it is NULL.
  Result<std::string> Value(const std::string& sql);
  // The same for each row.
  Result<std::vector<std::string>> Values(const std::string& sql);
  virtual Status Begin() { return Execute("START TRANSACTION"); }
  virtual Status Commit() { return Execute("COMMIT"); }

  virtual Result<std::vector<std::string>> ListDatabases() = 0;
  // Returns the tables of a schema, sorted by name. A partitioned table is listed, and its partitions are not.
  virtual Result<std::vector<TableName>> ListTables(const std::string& schema, bool with_views) = 0;
  // Returns the columns of what Selection::from can be, without reading rows.
  virtual Result<std::vector<Column>> DescribeColumns(const std::string& from) = 0;
  virtual Result<TableDescription> Describe(const TableName& table) = 0;

  // Streams rows in constant memory. After an error, also one of the handler, the connection can only be closed.
  virtual Status ReadRows(const Selection& selection, const RowHandler& take) = 0;
  // The fastest way into a table: each call has one row in copy_format(), for PostgresConnection::WriteLoad.
  virtual Status ReadCopy(const Selection& selection, const std::function<Status(std::string_view)>& take);
  virtual CopyFormat copy_format() const { return CopyFormat::kText; }
  // The number of dates such as 0000-00-00 that were read as NULL so far.
  virtual uint64_t zero_dates() const { return 0; }

 protected:
  // `list` has an expression for each column.
  static std::string SelectStatement(const std::string& list, const Selection& selection);
};

// For a driver's own functions, use the Open of its class: postgres_connection.h, mysql_connection.h, odbc_connection.h.
Result<std::unique_ptr<Connection>> Connect(const Address& address);

}  // namespace tusk::databases
