// Three `tusk coordinator` processes that form a group, and what can be done to them.
//
// Who ends by itself is a finding (CheckAlive), but for one whose disk was full.
// Thread: the main one (children end with the thread that started them).
#pragma once

#include <sys/types.h>

#include <array>
#include <chrono>
#include <memory>
#include <optional>
#include <string>

#include "common/net/endpoint.h"
#include "tests/faults/chaos/coordination/faults.h"
#include "tests/faults/chaos/coordination/member_network.h"
#include "tests/faults/chaos/disk_faults.h"

namespace tusk::chaos {

class Members {
 public:
  // What cannot be had on this machine is left out of possible(), with a sentence on standard output.
  explicit Members(std::string directory);
  ~Members();  // kills them
  Members(const Members&) = delete;

  Status Start();  // returns when there is a leader
  const Possible& possible() const { return possible_; }
  net::Endpoint client_endpoint(int member) const;

  // Does the plan, beginning now, and leaves every member running and reachable.
  Status Carry(const std::vector<Fault>& faults);
  // An error: somebody ended who was not killed.
  Status CheckAlive();

 private:
  struct Member {
    pid_t pid = -1;
    bool disk_was_full = false;
    pid_t stalled = -1;  // the thread that writes its log, while it is held
  };
  Member& At(int member) { return members_[static_cast<size_t>(member)]; }
  std::string AddressOf(int member) const;
  std::string DirectoryOf(int member) const { return directory_ + "/member" + std::to_string(member + 1); }
  Status StartMember(int member);
  void Kill(int member);
  Status Begin(const Fault& fault);
  Status End(const Fault& fault);
  Status ForEachCut(const Fault& fault, Status (MemberNetwork::*change)(int, int) const) const;
  std::optional<int> FindLeader() const;

  const std::string directory_;
  std::unique_ptr<MemberNetwork> network_;
  SmallDisk small_disk_;
  Possible possible_;
  std::array<Member, kMembers> members_;
  std::unique_ptr<Ballast> ballast_;
};

}  // namespace tusk::chaos
