// The driver for PostgreSQL, which also serves for Tusk's SQL gateway. Query takes several statements, and returns the last result.
//
// Thread: one at a time.
#pragma once

#include <libpq-fe.h>

#include "common/postgres/connection.h"
#include "common/text/sql_quoting.h"
#include "ingest/databases/drivers/connection.h"

namespace tusk::databases {

inline constexpr int kPostgres17 = 170000, kPostgres18 = 180000;

class PostgresConnection final : public Connection {
 public:
  using Reply = pq::ResultPointer;

  // `peer` names the server in messages. For logical replication, set the address's option replication to database.
  static Result<std::unique_ptr<PostgresConnection>> Open(const Address& address, std::string peer = "PostgreSQL");
  PostgresConnection(std::string peer, pq::ConnectionPointer handle) : peer_(std::move(peer)), handle_(std::move(handle)) {}

  Driver driver() const override { return Driver::kPostgres; }
  std::string Name(std::string_view name) const override { return text::QuoteSqlName(name); }
  std::string Literal(const Column& /*column*/, std::string_view value) const override { return text::QuoteSqlString(value); }
  Result<QueryResult> Query(const std::string& sql) override;
  Result<std::vector<std::string>> ListDatabases() override;
  Result<std::vector<TableName>> ListTables(const std::string& schema, bool with_views) override;
  // A domain appears as its base type.
  Result<std::vector<Column>> DescribeColumns(const std::string& from) override;
  Result<TableDescription> Describe(const TableName& table) override;
  Status ReadRows(const Selection& selection, const RowHandler& take) override;
  Status ReadCopy(const Selection& selection, const std::function<Status(std::string_view)>& take) override;
  CopyFormat copy_format() const override { return CopyFormat::kBinary; }

  // These run COPY FROM. `target` is a table with a list of columns. EndLoad returns the number of rows.
  Status BeginLoad(const std::string& target, CopyFormat format);
  Status WriteLoad(std::string_view rows);
  Result<uint64_t> EndLoad();

  PGconn* handle() { return handle_.get(); }
  // Takes a result of libpq, and turns an error into a Status.
  Result<Reply> Check(PGresult* result);
  // libpq's last error.
  Status Failure() const;
  // The SQLSTATE of the last result that Check has seen, or an empty text.
  const std::string& sqlstate() const { return sqlstate_; }
  // Lets a transaction last and be idle for any time, as pg_dump does.
  Status LiftTimeLimits();

 private:
  Status ReadMessages(const Selection& selection, CopyFormat format, const std::function<Status(std::span<char>)>& take);
  Result<uint64_t> EndCopy();

  std::string peer_, sqlstate_;
  pq::ConnectionPointer handle_;
  CopyFormat load_format_ = CopyFormat::kText;
};

}  // namespace tusk::databases
