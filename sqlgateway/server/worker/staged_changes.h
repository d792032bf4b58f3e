// The changed rows of a large UPDATE, DELETE or MERGE. One job finds them and writes them to files, which later jobs read.
//
// The files are in a hidden directory of the warehouse that only the user may read. It is deleted with this object or, if the
// process is killed, by VACUUM.
// Errors: as in work.h. Thread: that of the session.
#pragma once

#include <string>

#include "sqlgateway/execution/warehouse/rows/write_rows.h"
#include "sqlgateway/server/worker/work.h"

namespace tusk::sql::worker {

class StagedChanges {
 public:
  explicit StagedChanges(Work& work);
  ~StagedChanges();
  StagedChanges(const StagedChanges&) = delete;
  StagedChanges& operator=(const StagedChanges&) = delete;

  // Runs `select`, which is as in ChangeRows, and returns a FROM item for ChangedRows::rows.
  Result<std::string> Stage(const warehouse::Target& target, const std::string& select);

 private:
  Work& work_;
  const std::string directory_;
};

}  // namespace tusk::sql::worker
