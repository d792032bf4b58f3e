#include "sqlgateway/storage/remote/environment.h"

#include <cstdlib>
#include <string>

#include "common/process/spawn.h"

namespace tusk::sql::remote {

void ForgetDatabaseEnvironment() {
  for (const std::string& variable : process::CurrentEnvironment()) {
    for (const char* const prefix : {"PG", "MYSQL_", "MARIADB_", "LIBMYSQL_"}) {
      if (variable.starts_with(prefix)) ::unsetenv(variable.substr(0, variable.find('=')).c_str());
    }
  }
}

}  // namespace tusk::sql::remote
