// PostgreSQL's advisory locks for the attached session, which keeps its worker while it has one.
//
// Recovery: a lock is never lost unnoticed. If the worker cannot keep or release one, it exits, and the gateway ends the session.
// Thread: any.
#pragma once

#include <functional>
#include <list>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "sqlgateway/execution/warehouse/names/name_resolver.h"
#include "sqlgateway/server/worker/control.h"
#include "sqlgateway/server/worker/locks/lock_files.h"
#include "sqlgateway/values/protocol/session_state.h"

namespace tusk::sql::worker {

class AdvisoryLocks {
 public:
  // Adds the function tusk_advisory to the engine, whose arguments are the name of PostgreSQL's function and the key.
  AdvisoryLocks(warehouse::NameResolver& names, const SessionState& state, Control& control);

  bool empty() const;
  // Checks that the session still has its locks.
  Status BeginStatement();
  // Releases what the statement has taken, before it runs again.
  void UndoStatement();
  // Releases the transaction's locks that were taken within at least this many savepoints.
  void EndTransaction(size_t savepoints = 0);
  // Passes the locks of released savepoints on to the last one that remains.
  void MergeSavepoints(size_t remaining);
  void ReleaseAll();

 private:
  // One successful call of a function.
  struct Hold {
    bool is_shared = false, is_of_statement = true;
    // This is set for a lock of the transaction.
    std::optional<size_t> savepoints{};
  };
  // An exclusive request also serves later shared holds.
  struct Granted {
    LockRequest request;
    std::unique_ptr<dfs::OutputStream> file{};
    std::vector<Hold> holds{};
  };

  Result<bool> Call(const std::string& function, const std::string& key);
  Result<bool> Acquire(const std::string& key, const Hold& hold, bool waits);
  Result<bool> AwaitTurn(const LockRequest& request, bool waits);
  bool Unlock(const std::string& key, bool is_shared);
  void ReleaseIf(const std::function<bool(const Hold&)>& ends);
  void RemoveUnused();

  warehouse::NameResolver& names_;
  const SessionState& state_;
  Control& control_;
  const std::string id_;
  mutable std::recursive_mutex mutex_;
  std::unique_ptr<LockFiles> files_;
  std::list<Granted> granted_;
};

}  // namespace tusk::sql::worker
