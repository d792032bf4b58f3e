// Compares the digest of this member's tree with those of the other members, to detect divergence before clients do.
//
// Every 4,096th entry each member writes the digest of its tree into the log. Where the digest that a majority of the voters has
// is another one, this member is wrong. Without such a majority nobody knows who is. Entries that were in the log when the
// process began are not compared: who wrote those notes may have been another version, or have ended because of them.
// Thread: its owner's. No clock, no I/O.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <span>
#include <vector>

#include "coordination/raft/types.h"
#include "coordination/tree/command.h"

namespace tusk::coordination {

class DigestCheck {
 public:
  static constexpr LogIndex kInterval = 4096;
  enum class Verdict {
    kFine,     // the same, or nothing is known to compare it with
    kDiffers,  // another member has another one
    kWrong,    // a majority has
  };
  // `begin`: the last entry that is not compared.
  DigestCheck(raft::NodeId self, LogIndex begin) : self_(self), begin_(begin) {}

  // Behind each command. Something: tell the others.
  std::optional<DigestReport> OnApplied(LogIndex index, uint64_t digest);
  Verdict Take(const DigestReport& note, std::span<const raft::NodeId> voters);
  // A snapshot has taken the state's place.
  void Forget() { rounds_.clear(); }

 private:
  static constexpr size_t kRounds = 16;  // notes that come later are not looked at
  struct Round {
    LogIndex index = 0;
    uint64_t digest = 0;              // of this member
    std::vector<DigestReport> notes;  // of others
  };
  const raft::NodeId self_;
  const LogIndex begin_;
  std::deque<Round> rounds_;
};

}  // namespace tusk::coordination
