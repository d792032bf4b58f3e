#include "ingest/databases/foreign/login.h"

#include "common/base/try.h"
#include "ingest/databases/drivers/postgres_connection.h"
#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::databases::foreign {
namespace {

using sql::remote::FindOption;
using sql::remote::ForeignLogin;

constexpr std::string_view kInvalidOptionName = "HV00D";
constexpr const char* kPasswordRequired = "password_required";

// mysql_fdw and odbc_fdw have their own names for these.
bool IsUserOption(std::string_view name) { return name == "user" || name == "username" || name == "odbc_uid" || name == "uid"; }
bool IsPasswordOption(std::string_view name) { return name == "password" || name == "odbc_pwd" || name == "pwd"; }

bool NeedsPassword(const ForeignLogin& login) {
  const std::string* const required = FindOption(login.mapping_options, kPasswordRequired);
  return !login.is_superuser && (required == nullptr || *required != "false");
}

Status PasswordIsRequired(const std::string& detail) {
  return sql::ToStatus({"2F003", "password is required", detail,
                        "A superuser can add password_required 'false' to the options of the user mapping."});
}

}  // namespace

Result<Address> ServerAddress(const ForeignLogin& login, std::string_view allowed, Notices& notices) {
  constexpr uint16_t kPostgresPort = 5432, kMysqlPort = 3306;
  Address address;
  address.driver = login.wrapper == sql::remote::kMysqlWrapper  ? Driver::kMysql
                   : login.wrapper == sql::remote::kOdbcWrapper ? Driver::kOdbc
                                                                : Driver::kPostgres;
  address.port = address.driver == Driver::kMysql ? kMysqlPort : kPostgresPort;
  for (const auto& [name, value] : login.server_options) {
    if (sql::remote::IsTuningOption(name)) {
      notices.push_back(sql::remote::NoEffectNotice(name));
    } else if (name != "updatable") {
      TUSK_TRY(SetAddressPart(address, name, value));
    }
    // Everybody can read the options of a server.
    if (IsUserOption(name) || IsPasswordOption(name) || !address.user.empty() || !address.password.empty())
      return sql::Refuse(kInvalidOptionName, "invalid option \"" + name + "\"", "Put the login into a user mapping.");
  }
  if (address.host.empty())
    return InvalidArgument(std::string("the server needs the option ") + (address.driver == Driver::kOdbc ? "dsn" : "host"));
  Result<Address> restricted = RestrictAddress(std::move(address), allowed);
  if (restricted.ok()) return restricted;
  return sql::Refuse(sql::sqlstate::kNoPermission, restricted.status().message(),
                     "The gateway connects only to the hosts and data sources in its setting sql.allowed_databases.");
}

Status CheckMappingOptions(const ForeignLogin& login) {
  for (const auto& [name, value] : login.mapping_options) {
    if (IsUserOption(name) || IsPasswordOption(name)) continue;
    if (name != kPasswordRequired) {
      return sql::Refuse(kInvalidOptionName, "invalid option \"" + name + "\"",
                         "Valid options in this context are: user, password, password_required");
    }
    if (value != "true" && value != "false") return sql::Refuse(sql::sqlstate::kSyntaxError, name + " must be 'true' or 'false'");
    if (value == "false" && !login.is_superuser)
      return sql::Refuse(sql::sqlstate::kNoPermission, "password_required=false is superuser-only");
  }
  return OkStatus();
}

Result<Address> LoginAddress(const ForeignLogin& login, std::string_view allowed) {
  Notices unused;
  TUSK_ASSIGN(Address address, ServerAddress(login, allowed, unused));
  // A data source of ODBC may have a login of its own.
  if (address.driver != Driver::kOdbc) address.user = login.user;
  for (const auto& [name, value] : login.mapping_options) {
    if (IsUserOption(name)) TUSK_TRY(SetAddressPart(address, "user", value));
    if (IsPasswordOption(name)) TUSK_TRY(SetAddressPart(address, "password", value));
  }
  if (address.password.empty() && NeedsPassword(login))
    return PasswordIsRequired("Non-superusers must provide a password in the user mapping.");
  return address;
}

Status CheckPasswordIsUsed(const ForeignLogin& login, const Address& address) {
  if (address.driver != Driver::kPostgres || !NeedsPassword(login)) return OkStatus();
  TUSK_ASSIGN(const auto connection, PostgresConnection::Open(address));
  if (PQconnectionUsedPassword(connection->handle()) != 0) return OkStatus();
  return PasswordIsRequired("Non-superuser cannot connect if the server does not request a password.");
}

}  // namespace tusk::databases::foreign
