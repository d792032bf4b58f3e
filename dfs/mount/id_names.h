// Users or groups by number, as the kernel has them, and by name, as the DFS has them. A number without a name is its own name.
//
// To ask the machine may take as long as a directory service does, so answers are kept for kFreshFor.
// Thread: any. Owner: Mount.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <mutex>
#include <optional>
#include <string>
#include <unordered_map>

#include "common/base/clock.h"

namespace tusk::dfs::mount {

class IdNames {
 public:
  using NameOf = std::function<std::optional<std::string>(uint32_t)>;
  using IdOf = std::function<std::optional<uint32_t>(const std::string&)>;
  static constexpr std::chrono::minutes kFreshFor{5};
  static constexpr size_t kMaxKept = 10'000;
  static constexpr uint32_t kNobody = 65534;  // of names that this machine does not know

  IdNames(const Clock& clock, NameOf name_of, IdOf id_of)
      : clock_(clock), name_of_(std::move(name_of)), id_of_(std::move(id_of)), since_(clock.Now()) {}
  static IdNames UsersOfThisMachine();
  static IdNames GroupsOfThisMachine();

  std::string Name(uint32_t id);
  uint32_t Id(const std::string& name);

 private:
  void ForgetOld();  // under the lock

  const Clock& clock_;
  const NameOf name_of_;
  const IdOf id_of_;
  std::mutex mutex_;
  TimePoint since_;
  std::unordered_map<uint32_t, std::string> names_;
  std::unordered_map<std::string, uint32_t> ids_;
};

}  // namespace tusk::dfs::mount
