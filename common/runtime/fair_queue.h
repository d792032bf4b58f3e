// What waits for a place of a FairShare. The next place goes to the user who holds the fewest, and among that user's items to the
// one that has waited longest. So one user with a hundred requests does not keep another from making a single one.
//
// Thread: values.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "common/runtime/fair_share.h"

namespace tusk {

template <class Item>
class FairQueue {
 public:
  void Add(Item item, const std::string& user) {
    waiting_[user].push_back({arrivals_++, std::move(item)});
    ++size_;
  }

  void Remove(const Item& item) {
    for (auto& of_user : waiting_) size_ -= std::erase_if(of_user.second, [&](const Waiter& one) { return one.item == item; });
    std::erase_if(waiting_, [](const auto& of_user) { return of_user.second.empty(); });
  }

  // Whether the share admits the user of any item.
  bool HasNext(const FairShare& share) const { return NextUser(share) != nullptr; }

  // Takes the next item out, if its user is admitted. The caller then takes the place.
  std::optional<Item> Next(const FairShare& share) {
    const std::string* const user = NextUser(share);
    if (user == nullptr) return std::nullopt;
    const auto of_user = waiting_.find(*user);
    std::optional<Item> next = std::move(of_user->second.front().item);
    of_user->second.pop_front();
    if (of_user->second.empty()) waiting_.erase(of_user);
    --size_;
    return next;
  }

  size_t size() const { return size_; }

 private:
  struct Waiter {
    uint64_t arrival;
    Item item;
  };

  // If the user with the fewest places is not admitted, nobody is.
  const std::string* NextUser(const FairShare& share) const {
    const std::string* next = nullptr;
    std::pair<size_t, uint64_t> best;
    for (const auto& [user, waiters] : waiting_) {
      const std::pair rank(share.HeldBy(user), waiters.front().arrival);
      if (next != nullptr && best < rank) continue;
      next = &user;
      best = rank;
    }
    return next != nullptr && share.Admits(*next) ? next : nullptr;
  }

  std::map<std::string, std::deque<Waiter>> waiting_;
  uint64_t arrivals_ = 0;
  size_t size_ = 0;
};

}  // namespace tusk
