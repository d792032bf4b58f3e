// The recent runs of all users.
//
// Invariant: a run that is not retired stays, so that its session can always find it.
// Thread:    any.
#pragma once

#include <deque>
#include <memory>
#include <mutex>
#include <string>

#include "cluster/console/sql/script_run.h"

namespace tusk::console {

class History {
 public:
  void Add(std::shared_ptr<ScriptRun> run);
  // Errors: kNotFound, also for another user's run.
  Result<std::shared_ptr<ScriptRun>> Find(const std::string& user, const std::string& id) const;
  // The newest run comes first.
  json::array List(const std::string& user) const;
  void Clear(const std::string& user);

 private:
  struct Entry {
    std::shared_ptr<ScriptRun> run;
    bool is_listed = true;
  };
  void Trim();

  mutable std::mutex mutex_;
  std::deque<Entry> newest_first_;
};

}  // namespace tusk::console
