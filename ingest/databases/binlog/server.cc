#include "ingest/databases/binlog/server.h"

#include <mysqld_error.h>

#include "common/base/try.h"
#include "common/text/sql_template.h"

namespace tusk::databases::binlog {
namespace {

constexpr unsigned kSilenceLimitSeconds = 30;
constexpr int64_t kRowsOfLargeTable = 200'000;

std::string WhyUnfit(const std::string& kind, const std::string& engine) {
  if (kind == "SYSTEM VERSIONED")
    return "it is system-versioned, so that the log mixes its rows with their history; import it instead";
  if (engine == "InnoDB" || NeedsLockForCopy(engine)) return "";
  return "Tusk cannot be sure that the binary log shows all changes of its engine " + engine +
         "; convert it to InnoDB, or import it";
}

}  // namespace

Result<std::unique_ptr<MysqlConnection>> OpenSession(const Address& address) {
  TUSK_ASSIGN(auto session, MysqlConnection::Open(address, kSilenceLimitSeconds));
  TUSK_TRY(
      session->Execute("SET sql_mode = '', sql_quote_show_create = 1, wait_timeout = 2000000, net_write_timeout = 86400, "
                       "lock_wait_timeout = 20, " +
                       std::string(session->is_mariadb() ? "max_statement_time" : "max_execution_time") + " = 0"));
  return session;
}

Result<GtidSet> ReadLoggedGtids(MysqlConnection& session) {
  TUSK_ASSIGN(const std::string text,
              session.Value(session.is_mariadb() ? "SELECT @@gtid_binlog_pos" : "SELECT @@global.gtid_executed"));
  return GtidSet::Parse(FlavorOf(session), text);
}

Result<ServerSettings> ReadSettings(MysqlConnection& session) {
  ServerSettings settings;
  for (const char* query :
       {"SHOW GLOBAL VARIABLES WHERE Variable_name RLIKE '^(log_|binlog_|gtid_mode|lower_case_|innodb_native_)'",
        "SHOW GLOBAL STATUS LIKE 'Slaves_running'"}) {
    TUSK_ASSIGN(const QueryResult result, session.Query(query));
    for (const auto& row : result.rows) settings[row.at(0).value_or("")] = row.at(1).value_or("");
  }
  return settings;
}

Result<TableDescription> DescribeTable(MysqlConnection& session, const capture::TableName& table, const ColumnChoices& choices) {
  TUSK_ASSIGN(TableDescription description, session.Describe({table.schema, table.name}));
  const std::set<std::string> as_text = choices.as_text(table), as_bytea = choices.as_bytea(table);
  for (Column& column : description.columns) {
    if (as_bytea.contains(column.name)) column.type = "bytea";
    if (as_text.contains(column.name) && (column.type == "date" || column.type.starts_with("timestamp"))) column.type = "text";
  }
  return description;
}

Result<std::unique_ptr<Server>> Server::Open(const Address& address, const std::string& database, ColumnChoices choices) {
  TUSK_ASSIGN(auto session, OpenSession(address));
  TUSK_TRY(
      session->Execute(FormatSql("USE {}", session->NameArgument(database))).WithContext("the publication must name a database"));
  // With lower_case_table_names, the server's spelling may differ.
  TUSK_ASSIGN(std::string spelled, session->Value("SELECT DATABASE()"));
  return std::make_unique<Server>(std::move(session), std::move(spelled), std::move(choices));
}

Status Server::CheckLog() {
  TUSK_ASSIGN(const ServerSettings settings, ReadSettings(*session_));
  TUSK_TRY(CheckSettings(FlavorOf(*session_), settings));
  const bool has_old_name = session_->is_mariadb() || mysql_get_server_version(session_->handle()) < 80200;
  TUSK_ASSIGN(const QueryResult log, session_->Query(has_old_name ? "SHOW MASTER STATUS" : "SHOW BINARY LOG STATUS"));
  if (log.rows.empty()) return FailedPrecondition("the server has no open binary log; see its error log");
  return CheckLogFilters(log.rows[0].at(2).value_or(""), log.rows[0].at(3).value_or(""));
}

Status Server::CheckNothingIsPurged(const GtidSet& delivered) {
  TUSK_ASSIGN(const std::string text, session_->Value("SELECT @@global.gtid_purged"));
  TUSK_ASSIGN(const GtidSet purged, GtidSet::Parse(Flavor::kMySql, text));
  return delivered.Contains(purged) ? OkStatus()
                                    : Unavailable("gtid_purged has transactions that the subscription has not read: " + text);
}

// The server's statistics can be a day old. The copy reports a table that cannot be read.
Result<bool> Server::IsLarge(const capture::TableName& table) {
  const Result<std::string> row = session_->Value(
      FormatSql("SELECT 1 FROM {} LIMIT 1 OFFSET {}", session_->TableArgument({table.schema, table.name}), kRowsOfLargeTable));
  if (row.status().code() != Code::kFailedPrecondition) TUSK_TRY(row.status());
  return row.ok() && !row->empty();
}

Result<Schema> Server::ReadSchema() {
  TUSK_ASSIGN(GtidSet position, ReadLoggedGtids(*session_));
  Schema schema{.position = std::move(position), .database = database_};
  TUSK_ASSIGN(const QueryResult tables,
              session_->Query(FormatSql("SELECT table_name, table_type, engine, table_schema FROM information_schema.tables "
                                        "WHERE table_schema = {} AND table_type IN ('BASE TABLE', 'SYSTEM VERSIONED')",
                                        session_->TextArgument(database_))));
  for (const auto& row : tables.rows)
    if (row.at(3) == database_) schema.tables[row[0].value_or("")] = WhyUnfit(row[1].value_or(""), row[2].value_or("(unknown)"));
  TUSK_ASSIGN(const QueryResult short_years,
              session_->Query(FormatSql("SELECT table_name, column_name, table_schema FROM information_schema.columns WHERE "
                                        "table_schema = {} AND column_type = 'year(2)'",
                                        session_->TextArgument(database_))));
  for (const auto& row : short_years.rows) {
    const auto table = schema.tables.find(row[0].value_or(""));
    if (row.at(2) != database_ || table == schema.tables.end()) continue;
    table->second = "the column " + row[1].value_or("") +
                    " has the type YEAR(2), whose values differ in queries and in the log; change it to YEAR";
  }
  TUSK_ASSIGN(const ServerSettings settings, ReadSettings(*session_));
  if (!LogsCascades(settings)) TUSK_TRY(ReadCascades(schema));
  return schema;
}

Status Server::ReadCascades(Schema& schema) {
  std::set<capture::TableName> seen;
  for (const auto& table : schema.tables) seen.insert({database_, table.first});
  std::map<capture::TableName, std::string> unreadable;
  for (std::vector pending(seen.begin(), seen.end()); !pending.empty();) {
    const capture::TableName child = std::move(pending.back());
    pending.pop_back();
    const auto shown = session_->Query(FormatSql("SHOW CREATE TABLE {}", session_->TableArgument({child.schema, child.name})));
    if (!shown.ok()) {
      const unsigned error = mysql_errno(session_->handle());
      if (error == ER_NO_SUCH_TABLE || error == ER_BAD_DB_ERROR) continue;
      if (error == ER_LOCK_WAIT_TIMEOUT || shown.status().code() != Code::kFailedPrecondition) return shown.status();
      unreadable[child] = shown.status().message();
      continue;
    }
    for (CascadingKey& key : FindCascadingKeys(shown->rows.at(0).at(1).value_or(""), child.schema)) {
      const capture::TableName parent = key.parent;
      if (seen.insert(parent).second) pending.push_back(parent);
      schema.cascades.emplace(parent, Schema::Cascade{.child = child, .key = std::move(key)});
    }
  }
  for (const auto& [table, error] : unreadable) {
    for (const capture::TableName& reached : schema.WithDescendants(table))
      if (schema.Has(reached))
        schema.tables[reached.name] = "cannot read the foreign keys of " + table.Text() +
                                      ", which may change it; grant SELECT on " + table.Text() + " (" + error + ")";
  }
  return OkStatus();
}

Result<std::string> Server::CharacterSetOf(uint32_t collation) {
  // MariaDB's newer collations serve several character sets, and have their numbers only in the second view.
  for (const std::string view : {"collations", "collation_character_set_applicability"}) {
    TUSK_ASSIGN(std::string name, session_->Value("SELECT character_set_name FROM information_schema." + view +
                                                  " WHERE id = " + std::to_string(collation)));
    if (!name.empty()) return name;
  }
  return FailedPrecondition("the server does not know the collation " + std::to_string(collation) + " of its binary log");
}

}  // namespace tusk::databases::binlog
