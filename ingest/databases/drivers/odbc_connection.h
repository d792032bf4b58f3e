// The driver for all other databases, through unixODBC. Texts pass as UTF-8. The session's time zone is the server's.
//
// Thread: one at a time.
#pragma once

#include <sql.h>
#include <sqlext.h>

#include "ingest/databases/drivers/connection.h"

namespace tusk::databases {

class OdbcConnection final : public Connection {
 public:
  using Statement = std::unique_ptr<void, void (*)(SQLHSTMT)>;

  static Result<std::unique_ptr<OdbcConnection>> Open(const Address& address);
  OdbcConnection() = default;
  OdbcConnection(const OdbcConnection&) = delete;
  OdbcConnection& operator=(const OdbcConnection&) = delete;
  ~OdbcConnection() override;

  Driver driver() const override { return Driver::kOdbc; }
  std::string Name(std::string_view name) const override;
  std::string Literal(const Column& column, std::string_view value) const override;
  Result<QueryResult> Query(const std::string& sql) override;
  Status Begin() override;
  Status Commit() override;
  Result<std::vector<std::string>> ListDatabases() override;
  Result<std::vector<TableName>> ListTables(const std::string& schema, bool with_views) override;
  Result<std::vector<Column>> DescribeColumns(const std::string& from) override;
  Result<TableDescription> Describe(const TableName& table) override;
  Status ReadRows(const Selection& selection, const RowHandler& take) override;

  SQLHDBC handle() { return handle_; }
  Result<Statement> NewStatement();
  // Turns the outcome of a call into a Status. `statement` is null for a call on the connection.
  Status Check(SQLRETURN outcome, SQLHSTMT statement) const;

 private:
  Result<Statement> Run(const std::string& sql);
  // Returns false for NULL.
  Result<bool> ReadValue(SQLHSTMT statement, size_t index, const Column& column, std::string& value) const;
  Status Fetch(SQLHSTMT statement, const std::vector<Column>& columns, const RowHandler& take) const;
  Result<std::vector<Column>> ResultColumns(SQLHSTMT statement) const;
  Result<QueryResult> FetchAll(SQLHSTMT statement) const;

  SQLHENV environment_ = nullptr;
  SQLHDBC handle_ = nullptr;
  char quote_ = '"';
};

}  // namespace tusk::databases
