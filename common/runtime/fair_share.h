// Divides a server's places, such as threads, connections or workers, so that no user can hold all of them.
//
// Up to the limit, anybody gets a place, so a user who is alone has the whole server. Beyond it there is a reserve of a quarter
// of the limit. A user gets a place of the reserve only while holding fewer places than are still free. So a second user gets
// half of the reserve, a third user half of the rest, and so on.
//
// Source:     Choudhury and Hahne, "Dynamic Queue Length Thresholds for Shared-Memory Packet Switches", 1998.
// Invariants: one user never gets more than the limit, and all together never more than the capacity.
// Thread:     FairShare is a value. SharedPlaces is for any thread, and must outlive its places.
#pragma once

#include <algorithm>
#include <cstddef>
#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

namespace tusk {

class FairShare {
 public:
  explicit FairShare(size_t limit) : limit_(limit) {}

  static constexpr size_t ReserveOf(size_t limit) { return std::min(limit, std::max<size_t>(2, limit / 4)); }
  static constexpr size_t CapacityOf(size_t limit) { return limit + ReserveOf(limit); }

  bool Admits(std::string_view user) const { return held_ < limit_ || held_ + HeldBy(user) < CapacityOf(limit_); }

  // Counts the places whether or not the user is admitted.
  void Take(const std::string& user, size_t count = 1) {
    held_ += count;
    by_user_[user] += count;
  }

  void Release(std::string_view user, size_t count = 1) {
    const auto found = by_user_.find(user);
    if (found == by_user_.end()) return;
    held_ -= count;
    found->second -= count;
    if (found->second == 0) by_user_.erase(found);
  }

  size_t held() const { return held_; }
  size_t HeldBy(std::string_view user) const {
    const auto found = by_user_.find(user);
    return found == by_user_.end() ? 0 : found->second;
  }

 private:
  size_t limit_;
  size_t held_ = 0;
  std::map<std::string, size_t, std::less<>> by_user_;
};

class SharedPlaces {
 public:
  // It is held until it is destroyed.
  class Place {
   public:
    Place(Place&& other) noexcept : places_(std::exchange(other.places_, nullptr)), user_(std::move(other.user_)) {}
    Place& operator=(Place&& other) noexcept {
      std::swap(places_, other.places_);
      std::swap(user_, other.user_);
      return *this;
    }
    ~Place() {
      if (places_ == nullptr) return;
      const std::lock_guard lock(places_->mutex_);
      places_->share_.Release(user_);
    }

    const std::string& user() const { return user_; }

   private:
    friend class SharedPlaces;
    Place(SharedPlaces* places, std::string user) : places_(places), user_(std::move(user)) {}

    SharedPlaces* places_;
    std::string user_;
  };

  explicit SharedPlaces(size_t limit) : share_(limit) {}

  std::optional<Place> TryTake(std::string user) {
    {
      const std::lock_guard lock(mutex_);
      if (!share_.Admits(user)) return std::nullopt;
      share_.Take(user);
    }
    return Place(this, std::move(user));
  }

  size_t held() const {
    const std::lock_guard lock(mutex_);
    return share_.held();
  }

 private:
  mutable std::mutex mutex_;
  FairShare share_;
};

}  // namespace tusk
