// The editor's tabs and the saved queries: named scripts that several browsers of one user may change.
//
// A change names the revisions that it replaces, so it never overwrites text that its sender has not seen. The sender chooses the
// new revision, and can therefore go on after a request whose answer was lost.
// Errors: kAborted for another revision, kResourceExhausted for a full collection, kInvalidArgument, and those of the store.
// Thread: any.
#pragma once

#include <array>
#include <mutex>
#include <string>

#include "cluster/console/sql/user_store.h"

namespace tusk::console {

class Documents {
 public:
  explicit Documents(UserStore& store) : store_(store) {}

  Result<json::object> List(const Collection& collection);
  Status Save(const Collection& collection, const std::string& id, json::object request);
  Status Delete(const Collection& collection, const std::string& id, const json::object& request);

 private:
  std::mutex& MutexOf(const Collection& collection);
  Status CheckReplaces(const Collection& collection, const std::string& id, const json::object& request);

  UserStore& store_;
  std::array<std::mutex, 64> mutexes_;
};

}  // namespace tusk::console
