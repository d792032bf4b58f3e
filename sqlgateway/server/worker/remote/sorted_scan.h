// Reads the foreign tables of tablets_fdw. All scans of a statement share one connector, and so one snapshot.
//
// Errors: as in work.h. Thread: that of the session; the engine runs the scans on any.
#pragma once

#include <memory>

#include "sqlgateway/execution/engine/scans/copy_source.h"
#include "sqlgateway/server/worker/remote/foreign_tables.h"

namespace tusk::sql::worker {

class SortedScans {
 public:
  explicit SortedScans(const RemoteContext& context) : context_(context) {}

  // Nothing is read until the query runs.
  Result<engine::ForeignRows> RowsOf(const catalog::Relation& table, const OpenedForeignTable& opened);
  // The snapshot is released when the statement's last scan is gone too.
  void EndStatement() { connector_.reset(); }

 private:
  class Connector;

  const RemoteContext& context_;
  std::shared_ptr<Connector> connector_;
};

}  // namespace tusk::sql::worker
