// Commits the writes that wait for one row as a group, so that a busy row does not cost a sync of the log for each of them.
//
// Thread: any. The thread of a group's first write does the work of all.
#pragma once

#include <condition_variable>
#include <functional>
#include <mutex>
#include <span>
#include <string>
#include <unordered_map>
#include <vector>

#include "tablets/model/table.h"

namespace tusk::tablets {

struct QueuedWrite {
  const Table& table;
  const wire::ChangeRequest& request;
  Repeated<wire::ChangeResult>* results;
  Status status{};
};

bool CanJoinGroup(const Table& table, const wire::ChangeRequest& request);

class RowQueues {
 public:
  // It sets the status of each write. They are in the order of their arrival, and have the same schema.
  using Commit = std::function<void(std::span<QueuedWrite* const>)>;

  // Returns when the write has a status, which is kResourceExhausted if too many wait for the row.
  void Run(const std::string& row, QueuedWrite* write, const Commit& commit);

 private:
  struct Waiter {
    QueuedWrite* write;
    bool leads = false, is_done = false;
    std::condition_variable changed{};
  };

  std::mutex mutex_;
  std::unordered_map<std::string, std::vector<Waiter*>> queues_;
};

}  // namespace tusk::tablets
