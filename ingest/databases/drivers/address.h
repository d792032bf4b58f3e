// Where a database is, and who logs in. This library (ingest_databases_address) links no client library.
//
// Errors: kInvalidArgument, kPermissionDenied. A message never repeats a value, because any value may be a misplaced password.
// Thread: pure functions.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>

#include "common/base/result.h"

namespace tusk::databases {

// kMysql is also for MariaDB.
enum class Driver { kPostgres, kMysql, kOdbc };

struct Address {
  Driver driver = Driver::kPostgres;
  // A host that starts with / is a Unix socket. For ODBC this is the name of the data source, if there is one.
  std::string host;
  uint16_t port = 0;
  std::string database, user, password;
  // PostgreSQL: libpq's other keywords. MySQL: sslmode, sslrootcert, sslcert, sslkey and connect_timeout, with libpq's meaning.
  // ODBC: the other attributes, with names in upper case.
  std::map<std::string, std::string> options;
  // The driver then uses no password, certificate or ticket of the account that the process runs as.
  bool is_restricted = false;
};

// Takes these forms:
//   jdbc:postgresql://HOST[:PORT]/DATABASE[?NAME=VALUE&...], and the same with mysql and mariadb
//   postgresql://[USER[:PASSWORD]@]HOST[:PORT][/DATABASE][?NAME=VALUE&...], and the same with postgres, mysql and mariadb
//   host=HOST dbname='DATA BASE' ..., as libpq has it
//   odbc:DATA_SOURCE and odbc:NAME=VALUE;..., also after jdbc:
Result<Address> ParseAddress(std::string_view text);

// Sets host, port, dbname, user, password or an option, with the checks of ParseAddress.
Status SetAddressPart(Address& address, std::string_view name, std::string_view value);

// Such as postgresql://db:5432/shop. It has no user, password or option.
std::string DisplayName(const Address& address);

// For a server that connects on behalf of its users: returns the address as a restricted one, if the operator allows it.
// `allowed` is a list with commas of HOST (any port), HOST:PORT, [IPV6]:PORT, *.DOMAIN[:PORT] and odbc:DATA_SOURCE. Names are
// compared as they are written, and are not resolved. Unix sockets, options that name files or other hosts, and ODBC attributes
// other than the data source and the login are always refused.
Result<Address> RestrictAddress(Address address, std::string_view allowed);

}  // namespace tusk::databases
