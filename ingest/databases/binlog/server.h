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

// The columns of each table that the user wants as text, and as bytea.
struct ColumnChoices {
  std::function<std::set<std::string>(const capture::TableName&)> as_text, as_bytea;
};

// Dates among the text columns get the type text, so that they keep a zero month or day.
Result<TableDescription> DescribeTable(MysqlConnection& session, const capture::TableName& table, const ColumnChoices& choices);

class Server final : public Catalog {
 public:
  static Result<std::unique_ptr<Server>> Open(const Address& address, const std::string& database, ColumnChoices choices);
  Server(std::unique_ptr<MysqlConnection> session, std::string database, ColumnChoices choices)
      : session_(std::move(session)), database_(std::move(database)), choices_(std::move(choices)) {}

  // Returns kFailedPrecondition with the remedy, unless the log shows all changes of the database.
  Status CheckLog();
  // For MySQL. Loading a dump adds GTIDs that are in no log, and for which a reader would wait forever.
  Status CheckNothingIsPurged(const GtidSet& delivered);
  Result<bool> IsLarge(const capture::TableName& table);

  Result<Schema> ReadSchema() override;
  Result<TableDescription> Describe(const capture::TableName& table) override {
    return DescribeTable(*session_, table, choices_);
  }
  Result<std::string> CharacterSetOf(uint32_t collation) override;
  Result<std::string> Evaluate(const std::string& expression) override { return session_->Value("SELECT " + expression); }

  MysqlConnection& session() { return *session_; }

 private:
  Status ReadCascades(Schema& schema);

  std::unique_ptr<MysqlConnection> session_;
  std::string database_;
  ColumnChoices choices_;
};

}  // namespace tusk::databases::binlog
