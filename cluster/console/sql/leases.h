// Things that users hold between requests, such as sessions: limited in number, ended when idle, and invisible to other users.
//
// `Item` has IsBusy(), which keeps it from ending by itself, IsDisposable(), which lets it make room for a new one, and End().
// Thread: any. End is called without a lock.
#pragma once

#include <algorithm>
#include <chrono>
#include <deque>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <utility>
#include <vector>

#include "cluster/console/sql/messages.h"
#include "common/base/result.h"
#include "common/base/units.h"

namespace tusk::console {

struct LeaseRules {
  // For messages: "session", and a sentence about what its end means.
  std::string noun, consequence;
  size_t max_of_user = 0, max_total = 0;
  std::chrono::milliseconds idle_timeout{};
};

template <class Item>
class Leases {
 public:
  explicit Leases(LeaseRules rules) : rules_(std::move(rules)) {}

  // Returns the new id. Errors: kResourceExhausted.
  Result<std::string> Add(const std::string& user, std::shared_ptr<Item> item) {
    Ending ending;
    const std::lock_guard lock(mutex_);
    size_t count = 0;
    auto oldest = held_.end();
    for (auto lease = held_.begin(); lease != held_.end(); ++lease) {
      if (lease->second.user != user) continue;
      ++count;
      if (lease->second.item->IsDisposable() && (oldest == held_.end() || lease->second.used < oldest->second.used))
        oldest = lease;
    }
    const std::string limit = count >= rules_.max_of_user        ? "a user can have " + std::to_string(rules_.max_of_user)
                              : held_.size() >= rules_.max_total ? "the console can have " + std::to_string(rules_.max_total)
                                                                 : "";
    if (!limit.empty()) {
      if (oldest == held_.end())
        return ResourceExhausted(limit + " " + rules_.noun + "s at a time, and all are in use; close one and try again");
      Remove(oldest, "it made room for a newer one, as " + limit + " at a time", &ending);
    }
    return held_.emplace(NewId(), Lease{user, std::move(item), Now()}).first->first;
  }

  // Counts as a use. Errors: kNotFound, which says why the user's own item has ended.
  Result<std::shared_ptr<Item>> Find(const std::string& user, const std::string& id) {
    const std::lock_guard lock(mutex_);
    if (const auto lease = held_.find(id); lease != held_.end() && lease->second.user == user) {
      lease->second.used = Now();
      return lease->second.item;
    }
    const auto ended = std::ranges::find_if(ended_, [&](const Ended& one) { return one.id == id && one.user == user; });
    return NotFound((ended != ended_.end() ? "The " + rules_.noun + " has ended: " + ended->reason
                                           : "There is no such " + rules_.noun + "; the console may have been restarted") +
                    ". " + rules_.consequence);
  }

  void End(const std::string& user, const std::string& id, const std::string& reason) {
    Ending ending;
    const std::lock_guard lock(mutex_);
    if (const auto lease = held_.find(id); lease != held_.end() && lease->second.user == user) Remove(lease, reason, &ending);
  }

  // The time during which an item is busy does not count as idle, provided that this is called often.
  void EndIdle() {
    Ending ending;
    const std::lock_guard lock(mutex_);
    for (auto next = held_.begin(); next != held_.end();) {
      const auto lease = next++;
      if (lease->second.item->IsBusy()) lease->second.used = Now();
      if (Now() - lease->second.used > rules_.idle_timeout)
        Remove(lease, "it was not used for " + FormatDuration(rules_.idle_timeout) + " (console.idle_timeout)", &ending);
    }
  }

  void EndAll(const std::string& reason) {
    Ending ending;
    const std::lock_guard lock(mutex_);
    while (!held_.empty()) Remove(held_.begin(), reason, &ending);
  }

 private:
  static constexpr size_t kMaxRememberedEnds = 4096;

  struct Lease {
    std::string user;
    std::shared_ptr<Item> item;
    std::chrono::steady_clock::time_point used;
  };
  struct Ended {
    std::string id, user, reason;
  };
  // Declared before a lock, this ends its items after the lock is released.
  struct Ending {
    ~Ending() {
      for (const auto& item : items) item->End();
    }
    std::vector<std::shared_ptr<Item>> items;
  };

  static std::chrono::steady_clock::time_point Now() { return std::chrono::steady_clock::now(); }

  void Remove(typename std::map<std::string, Lease>::iterator lease, std::string reason, Ending* ending) {
    if (ended_.size() == kMaxRememberedEnds) ended_.pop_front();
    ended_.push_back({lease->first, lease->second.user, std::move(reason)});
    ending->items.push_back(std::move(lease->second.item));
    held_.erase(lease);
  }

  const LeaseRules rules_;
  std::mutex mutex_;
  std::map<std::string, Lease> held_;
  std::deque<Ended> ended_;
};

}  // namespace tusk::console
