// The local directory to which a process spills large sorts and joins. Those of killed processes are removed by the next one.
//
// Thread: any.
#pragma once

#include <glog/logging.h>

#include <string>
#include <utility>

#include "common/storage/temporary_files.h"

namespace tusk::sql::warehouse {

class SpillFolder {
 public:
  SpillFolder() {
    constexpr char kPrefix[] = "tusk-sql-spill.";
    storage::TemporaryDirectory::RemoveAbandoned(kPrefix, storage::TemporaryParent());
    auto made = storage::TemporaryDirectory::Make(kPrefix);
    LOG_IF(WARNING, !made.ok()) << "queries that do not fit in memory will fail: " << made.status().message();
    status_ = made.status();
    if (made.ok()) directory_ = std::move(*made);
  }

  // This is empty if the directory could not be created.
  const std::string& path() const { return directory_.path(); }
  // Says why the directory could not be created.
  const Status& status() const { return status_; }

 private:
  storage::TemporaryDirectory directory_;
  Status status_;
};

}  // namespace tusk::sql::warehouse
