// Judges a group from one master's status and the answers of the others. Each finding names what helps.
//
// Thread: pure functions and values.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "common/base/clock.h"
#include "coordination/group/members.h"
#include "coordination/master/peer.h"

namespace tusk::coordination {

// `peers` are the other members and the other addresses of the list. A finding about a missing leader comes first. While
// this master `is_starting`, the others are probably starting too, so a forced recovery is not suggested.
std::vector<std::string> DiagnoseGroup(const MasterStatus& own, const std::vector<MasterPeer>& peers, const MemberWords& words,
                                       bool is_starting = false);

// A master that starts or joins passes through several findings, none of which is a problem. A finding counts only when its remedy
// has stayed the same for a while; the rest of its text may vary.
class LastingFindings {
 public:
  explicit LastingFindings(Duration patience) : patience_(patience) {}
  // Returns those of the present findings that count.
  std::vector<std::string> Update(std::vector<std::string> found, TimePoint now);
  void Clear() { since_by_remedy_.clear(); }

 private:
  Duration patience_;
  std::map<std::string, TimePoint> since_by_remedy_;
};

// Returns kFailedPrecondition if a forced recovery has replaced the group of this id.
Status CheckNotReplaced(uint64_t group_id, const std::vector<MasterPeer>& peers, const MemberWords& words);

// For a master whose log says that it is the only voter. Returns kFailedPrecondition if another master leads its group, which shows
// that its directory is a copy from before the group grew.
Status CheckNoOtherLeader(uint64_t group_id, const std::vector<MasterPeer>& peers, const MemberWords& words);

// Returns kFailedPrecondition unless a forced recovery at this master is both needed and the best one possible.
Status CheckForcedRecovery(const MasterStatus& own, const std::vector<MasterPeer>& peers, const MemberWords& words);

}  // namespace tusk::coordination
