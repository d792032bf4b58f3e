// Sends the rows of a grantee's job or stream to the SQL gateway, which writes them into the table.
//
// A task has only its user's rights, and no privilege gives write access to a table's files.
// Errors: the gateway's SQL errors; kUnavailable if none answers, and then the outcome is unknown.
// Thread: one.
#pragma once

#include <functional>
#include <string>
#include <utility>
#include <vector>

#include "common/postgres/connection.h"
#include "sqlgateway/execution/warehouse/rows/batch_load.h"

namespace tusk::sql {

class GatewayLoader {
 public:
  // `addresses` is the value of sql.address.
  GatewayLoader(std::string addresses, std::string user) : addresses_(std::move(addresses)), user_(std::move(user)) {}

  // Fails unless the user may load these columns.
  Status Check(const warehouse::LoadedTable& table);
  Status LoadBatches(const warehouse::BatchLoad& load);
  // Adds the lines of CSV in these files, unless a commit has used `ticket`, which is a directory (tusk.commit_ticket).
  // `tick` is called while data flows.
  Status LoadFilesOnce(dfs::FileSystem& files, const warehouse::LoadedTable& table, const std::vector<std::string>& paths,
                       const std::string& ticket, const std::function<void()>& tick);

 private:
  Status Connect();
  Status StatusOf(const pg_result* result);
  Status Copy(const std::string& sql, const std::function<Result<std::string>()>& next);

  const std::string addresses_, user_;
  pq::ConnectionPointer connection_;
};

}  // namespace tusk::sql
