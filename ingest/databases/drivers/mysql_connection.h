// The driver for MySQL and MariaDB. The session keeps the server's SQL mode, so that users' SQL means what it does elsewhere.
// LOAD DATA LOCAL never reads a file: a caller that loads rows sets its own handler, and calls RefuseLocalFiles afterwards.
//
// Thread: one at a time.
#pragma once

#include <mysql.h>

#include "ingest/databases/drivers/connection.h"

namespace tusk::databases {

class MysqlConnection final : public Connection {
 public:
  // With a `read_timeout_s`, a server that is silent for so long counts as lost.
  static Result<std::unique_ptr<MysqlConnection>> Open(const Address& address, unsigned read_timeout_s = 0);
  explicit MysqlConnection(MYSQL* handle) : handle_(handle, mysql_close) {}

  Driver driver() const override { return Driver::kMysql; }
  std::string Name(std::string_view name) const override;
  std::string Text(std::string_view text) const override;
  std::string Literal(const Column& column, std::string_view value) const override;
  Result<QueryResult> Query(const std::string& sql) override;
  Result<std::vector<std::string>> ListDatabases() override;
  Result<std::vector<TableName>> ListTables(const std::string& schema, bool with_views) override;
  Result<std::vector<Column>> DescribeColumns(const std::string& from) override;
  Result<TableDescription> Describe(const TableName& table) override;
  Status ReadRows(const Selection& selection, const RowHandler& take) override;
  uint64_t zero_dates() const override { return zero_dates_; }

  bool is_mariadb() const { return mariadb_connection(handle_.get()) != 0; }
  MYSQL* handle() { return handle_.get(); }
  // The library's last error.
  Status Failure() const;
  void RefuseLocalFiles();
  // Makes now() the server's local time, for its defaults, triggers and views. ReadRows and Literal still have UTC.
  Status UseServerClock();
  // Takes the server's time zone with its rules for past times. ReadRows still has UTC, but Literal must not be used afterwards.
  Status UseServerZone();
  // The server computes such a column whenever it is read, in the reader's time zone.
  Result<bool> HasVirtualColumns(const TableName& table);
  // Returns an expression for a TIMESTAMP column, of a time in UTC without an offset.
  std::string TimestampLiteral(std::string_view utc) const;

 private:
  using Reply = std::unique_ptr<MYSQL_RES, decltype(&mysql_free_result)>;

  // The reply is null for a statement without rows.
  Result<Reply> Send(const std::string& sql);
  Result<std::vector<Column>> DescribeList(const std::string& list, const std::string& from);

  std::unique_ptr<MYSQL, decltype(&mysql_close)> handle_;
  uint64_t zero_dates_ = 0;
  int zone_minutes_ = 0;
  bool is_in_server_zone_ = false;
};

}  // namespace tusk::databases
