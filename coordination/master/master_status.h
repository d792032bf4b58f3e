// What a master reports about itself and its group, for `tusk haadmin`, the pages and the doctor.
//
// Thread: values.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace tusk::coordination {

// The numbers are part of the wire protocol.
enum class MasterRole : uint8_t {
  kWaiting = 0,  // It is not a member of a group.
  kLearner = 1,  // It copies the log, and has no vote yet.
  kStandby = 2,
  kActive = 3,
};
// Returns "waiting", "learner", "standby" or "active".
std::string_view RoleName(MasterRole role);

struct MasterMember {
  uint64_t id = 0;
  std::string address = {};
  std::string http_address = {};  // Empty until the member has reported it.
  bool votes = false;
  bool leads = false;
  // Only the leader knows these two. The lag is the number of committed entries that the member lacks.
  bool answers = false;
  uint64_t lag_entries = 0;
};

struct MasterStatus {
  std::string group = {};  // "namenode" or "jobtracker"
  uint64_t group_id = 0;
  uint64_t former_group_id = 0;  // The group that a forced recovery has replaced, or 0.
  uint64_t id = 0;
  std::string address = {};
  std::string version = {};  // Of the program.
  MasterRole role = MasterRole::kWaiting;
  uint64_t term = 0;
  std::string leader = {};  // Empty if no leader is known.
  uint64_t last_index = 0;
  uint64_t last_term = 0;
  uint64_t commit_index = 0;
  uint64_t applied_index = 0;
  // Why and when (in milliseconds since 1970, by this machine's clock) the present leader took over.
  std::string change_reason = {};
  int64_t change_time_ms = 0;
  int64_t wall_time_ms = 0;
  // What is wrong, each with the command that helps. Empty on a healthy group.
  std::vector<std::string> problems = {};
  std::vector<MasterMember> members = {};
};

// Returns one JSON object, whose keys are the names of the fields.
std::string ToJson(const MasterStatus& status);

}  // namespace tusk::coordination
