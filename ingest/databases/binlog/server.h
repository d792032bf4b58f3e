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

class Server final : public Catalog {
 public:
  static Result<std::unique_ptr<Server>> Open(const Address& address, const std::string& database);
  Server(std::unique_ptr<MysqlConnection> session, std::string database)
      : session_(std::move(session)), database_(std::move(database)) {}

  // Returns kFailedPrecondition with the remedy, unless the log shows all changes of the database.
  Status CheckLog();

  Result<Schema> ReadSchema() override;
  Result<TableDescription> Describe(const capture::TableName& table) override {
    return session_->Describe({table.schema, table.name});
  }
  Result<std::string> CharacterSetOf(uint32_t collation) override;
  Result<std::string> Evaluate(const std::string& expression) override { return session_->Value("SELECT " + expression); }

  MysqlConnection& session() { return *session_; }

 private:
  Status ReadCascades(Schema& schema);

  std::unique_ptr<MysqlConnection> session_;
  std::string database_;
};

}  // namespace tusk::databases::binlog
