// Measures the columns of a table or query, and checks its keys and rules, with queries to the SQL gateway in one snapshot.
//
// Thread: one.
#pragma once

#include "ingest/databases/drivers/connection.h"
#include "ingest/databases/profile/report.h"

namespace tusk::databases {

// The members are as the user has typed them, in SQL.
struct ProfileRequest {
  // Exactly one of these is set.
  std::string table{}, query{};
  std::string columns{}, where{};
  std::vector<std::string> keys{}, unique{}, not_null{}, references{}, rules{};
  int examples = 3;
};

Result<Profile> TakeProfile(Connection& gateway, const ProfileRequest& request);

}  // namespace tusk::databases
