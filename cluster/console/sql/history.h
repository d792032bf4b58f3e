// The recent runs of all users. Their statements and profiles are in memory, and their summaries also in the users' stores.
//
// Invariant: a run that is not retired stays, so that its session can always find it.
// Thread:    any.
#pragma once

#include <deque>
#include <memory>
#include <mutex>
#include <string>

#include "cluster/console/sql/script_run.h"
#include "cluster/console/sql/user_store.h"

namespace tusk::console {

class History {
 public:
  explicit History(UserStore& store) : store_(store) {}

  void Add(std::shared_ptr<ScriptRun> run);
  // Stores the summary of a run that has ended, in place of the oldest one if the history is full.
  Status Store(const std::string& user, const json::object& summary);
  // Errors: kNotFound, also for another user's run.
  Result<std::shared_ptr<ScriptRun>> Find(const std::string& user, const std::string& id) const;
  // Returns {"history"} with the newest run first, and a "warning" if the store cannot be read.
  json::object List(const std::string& user) const;
  Status Clear(const std::string& user);

 private:
  struct Entry {
    std::shared_ptr<ScriptRun> run;
    bool is_listed = true;
  };
  void Trim();

  UserStore& store_;
  mutable std::mutex mutex_;
  std::deque<Entry> newest_first_;
};

}  // namespace tusk::console
