// Reads foreign tables. All scans of a statement that have the same server and user share one connection, and so one snapshot.
//
// The connection delivers one table at a time. If a scan begins while another is under way, the rest of the other one is moved
// to a temporary file.
// Errors: as in work.h. Thread: that of the session; the engine runs the scans on any.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "sqlgateway/server/worker/remote/remote_context.h"
#include "sqlgateway/server/worker/remote/sorted_scan.h"

namespace tusk::sql::worker {

class ForeignScans {
 public:
  explicit ForeignScans(const RemoteContext& context) : context_(context), sorted_(context) {}

  // See NameResolver::UseForeignTables. Nothing is connected until the query runs.
  Result<std::string> QueryOf(const catalog::Relation& table, const std::string& user);
  // Returns the notices of the scans that have ended.
  std::vector<std::string> EndStatement();

 private:
  class Connection;

  engine::ForeignRows RowsOf(const catalog::Relation& table, const OpenedForeignTable& opened);

  const RemoteContext& context_;
  SortedScans sorted_;
  uint64_t statement_ = 0;
  // By server and user.
  std::map<std::pair<uint32_t, std::string>, std::shared_ptr<Connection>> connections_;
};

}  // namespace tusk::sql::worker
