// What one master has learned by asking another for its status.
//
// Thread: values.
#pragma once

#include <array>
#include <charconv>
#include <string>

#include "coordination/master/master_status.h"
#include "coordination/raft/types.h"

namespace tusk::coordination {

// What a master that belongs to no group yet must know of the others.
struct FoundingFacts {
  // The cluster id of its log, or the one that it would found a group with.
  uint64_t cluster_id = 0;
  // Its address list, sorted.
  std::string addresses = {};
  // It belongs to no group, but its directory is not new.
  bool has_state = false;
  // Why it must not take part in founding a group, or empty.
  std::string lost_state = {};
  // The first members of its group, if it is one of them and has not dropped the start of its log.
  raft::Configuration founders = {};
};

struct MasterPeer {
  std::string address = {};
  // Unless this is ok, the fields below are empty.
  Status reached = {};
  MasterStatus status = {};
  FoundingFacts facts = {};
  // By how much its wall clock is at least ahead of the asker's, or behind it if negative.
  int64_t clock_ahead_ms = 0;
};

// Returns the id of a member or a group in hexadecimal digits.
inline std::string IdText(uint64_t id) {
  std::array<char, 16> digits{};
  return {digits.data(), std::to_chars(digits.data(), digits.data() + digits.size(), id, 16).ptr};
}

}  // namespace tusk::coordination
