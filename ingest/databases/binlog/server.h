// The session in which a subscription reads the server's settings and catalog.
//
// Errors: those of Connection.
// Thread: one.
#pragma once

#include "ingest/databases/binlog/catalog.h"
#include "ingest/databases/binlog/settings.h"
#include "ingest/databases/drivers/mysql_connection.h"

namespace tusk::databases::binlog {

// Opens a session in the default SQL mode, which may be idle for days. A server that is silent for 30 seconds counts as lost.
Result<std::unique_ptr<MysqlConnection>> OpenSession(const Address& address);

inline Flavor FlavorOf(const MysqlConnection& session) { return session.is_mariadb() ? Flavor::kMariaDb : Flavor::kMySql; }

// Returns the transactions that the server has logged.
Result<GtidSet> ReadLoggedGtids(MysqlConnection& session);

// Returns the global variables that CheckSettings needs.
Result<ServerSettings> ReadSettings(MysqlConnection& session);

// Returns the columns of a table that the user wants as text.
using TextColumns = std::function<std::set<std::string>(const capture::TableName&)>;

// Dates among the text columns get the type text, so that they keep a zero month or day.
Result<TableDescription> DescribeTable(MysqlConnection& session, const capture::TableName& table,
                                       const TextColumns& text_columns);

class Server final : public Catalog {
 public:
  static Result<std::unique_ptr<Server>> Open(const Address& address, const std::string& database, TextColumns text_columns);
  Server(std::unique_ptr<MysqlConnection> session, std::string database, TextColumns text_columns)
      : session_(std::move(session)), database_(std::move(database)), text_columns_(std::move(text_columns)) {}

  // Returns kFailedPrecondition with the remedy, unless the log shows all changes of the database.
  Status CheckLog();

  Result<Schema> ReadSchema() override;
  Result<TableDescription> Describe(const capture::TableName& table) override {
    return DescribeTable(*session_, table, text_columns_);
  }
  Result<std::string> CharacterSetOf(uint32_t collation) override;
  Result<std::string> Evaluate(const std::string& expression) override { return session_->Value("SELECT " + expression); }

  MysqlConnection& session() { return *session_; }

 private:
  Status ReadCascades(Schema& schema);

  std::unique_ptr<MysqlConnection> session_;
  std::string database_;
  TextColumns text_columns_;
};

}  // namespace tusk::databases::binlog
