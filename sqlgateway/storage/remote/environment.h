// Keeps the gateway's own database settings out of the connections that it makes for its users.
//
// Thread: call it before the process has other threads.
#pragma once

namespace tusk::sql::remote {

// Removes the variables that the clients of PostgreSQL and MySQL read, such as PGHOST, PGPASSWORD and MYSQL_PWD.
void ForgetDatabaseEnvironment();

}  // namespace tusk::sql::remote
