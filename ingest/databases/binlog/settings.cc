#include "ingest/databases/binlog/settings.h"

namespace tusk::databases::binlog {
namespace {

std::string SettingOr(const ServerSettings& settings, const std::string& name, const std::string& otherwise) {
  const auto found = settings.find(name);
  return found == settings.end() ? otherwise : found->second;
}

}  // namespace

Status CheckSettings(Flavor flavor, const ServerSettings& settings) {
  if (!settings.contains("binlog_row_metadata"))
    return FailedPrecondition("the server is too old for a subscription, which needs MySQL 8.0 or MariaDB 10.5");
  std::string faults;
  const auto require = [&](const std::string& name, const std::string& needed) {
    if (const std::string found = SettingOr(settings, name, needed); found != needed)
      faults += (faults.empty() ? "" : ", ") + name + "=" + needed + " (it is " + found + ")";
  };
  require("log_bin", "ON");
  require("binlog_format", "ROW");
  require("binlog_row_image", "FULL");
  require("binlog_row_metadata", "FULL");
  if (flavor == Flavor::kMySql) {
    require("gtid_mode", "ON");
    require("binlog_row_value_options", "");
  }
  // Without this, a replica does not log what it receives.
  if (flavor == Flavor::kMySql || SettingOr(settings, "Slaves_running", "0") != "0")
    require(settings.contains("log_replica_updates") ? "log_replica_updates" : "log_slave_updates", "ON");
  // With 2, the log and the catalog may spell a table's name differently.
  if (SettingOr(settings, "lower_case_table_names", "0") == "2") require("lower_case_table_names", "1");
  if (faults.empty()) return OkStatus();
  return FailedPrecondition("the server's binary log does not show all changes; set " + faults +
                            " in the server's configuration, and restart it");
}

Status CheckLogFilters(const std::string& only, const std::string& ignored) {
  if (only.empty() && ignored.empty()) return OkStatus();
  return FailedPrecondition(
      "the server filters its log, which hides a TRUNCATE or ALTER TABLE from a session in another database; "
      "remove binlog-do-db and binlog-ignore-db from the server's configuration, and restart it");
}

bool LogsCascades(const ServerSettings& settings) { return SettingOr(settings, "innodb_native_foreign_keys", "ON") == "OFF"; }

bool NeedsLockForCopy(std::string_view engine) {
  return engine == "MyISAM" || engine == "Aria" || engine == "MEMORY" || engine == "CSV" || engine == "ARCHIVE";
}

}  // namespace tusk::databases::binlog
