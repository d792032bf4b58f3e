// A fair queue of sessions that wait for a worker. The next worker goes to the user who has the fewest workers, and among that
// user's sessions to the one that has waited longest.
//
// So one user with a hundred questions does not keep another one from asking a single one. Thread: values.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace tusk::sql::gateway {

class FairQueue {
 public:
  void Add(uint64_t session, std::string user) { waiting_.emplace_back(session, std::move(user)); }
  void Remove(uint64_t session) {
    std::erase_if(waiting_, [session](const auto& one) { return one.first == session; });
  }
  // Takes the next one out. `serving`: how many workers each user has.
  std::optional<uint64_t> Next(const std::map<std::string, size_t>& serving) {
    const auto load = [&serving](const auto& one) {
      const auto found = serving.find(one.second);
      return found == serving.end() ? 0 : found->second;
    };
    const auto next =
        std::min_element(waiting_.begin(), waiting_.end(), [&load](const auto& a, const auto& b) { return load(a) < load(b); });
    if (next == waiting_.end()) return std::nullopt;
    const uint64_t session = next->first;
    waiting_.erase(next);
    return session;
  }
  size_t size() const { return waiting_.size(); }

 private:
  std::vector<std::pair<uint64_t, std::string>> waiting_;  // in the order of coming
};

}  // namespace tusk::sql::gateway
