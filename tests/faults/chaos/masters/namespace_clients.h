// Clients that change and read the same few names at the same time, and record what they were told. They move to a new directory
// now and then, which keeps each history short enough for the linearizability checker.
//
// Thread: Run on one thread for each client; answered() on any; Check after all clients have ended.
#pragma once

#include <atomic>
#include <map>
#include <mutex>
#include <vector>

#include "dfs/client/file_system.h"
#include "tests/faults/linearizability/directory_history.h"

namespace tusk::chaos {

class NamespaceClients {
 public:
  void Run(dfs::FileSystem& fs, uint64_t seed, const std::atomic<bool>& stop);
  // The number of changes that the NameNodes have acknowledged.
  uint64_t answered() const { return answered_; }
  uint64_t operations() const { return next_operation_; }
  // Fails if a history has no order, or if a call ended with an error that the model does not know. Each directory is listed
  // once more first, so that a change which was lost long after its directory was left is noticed too.
  Status Check(dfs::FileSystem& fs);

 private:
  using Operation = linearizability::DirectoryModel::Operation;
  void Record(dfs::FileSystem& fs, uint64_t directory, Operation operation);
  void NoteFailure(const Status& failure);

  std::atomic<uint64_t> next_operation_{0}, answered_{0};
  std::mutex mutex_;
  std::map<uint64_t, std::vector<Operation>> histories_;
  Status first_failure_;
};

}  // namespace tusk::chaos
