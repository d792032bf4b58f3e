#include "tests/faults/chaos/coordination/faults.h"

#include "common/base/random.h"

namespace tusk::chaos {

using std::chrono::milliseconds;

std::string Fault::ToString() const {
  std::string text(kFaultNames[static_cast<size_t>(kind)]);
  if (kind != Kind::kKillAll) text += leader ? " (leader)" : " (member " + std::to_string(member + 1) + ")";
  return text + " from " + std::to_string(begin.count()) + " to " + std::to_string(end.count()) + " ms";
}

std::vector<Fault> PlanFaults(uint64_t seed, const Possible& possible) {
  Random random(seed);
  std::vector<Fault> faults(1 + random.Below(3));
  for (Fault& fault : faults) {
    do {
      fault.kind = static_cast<Fault::Kind>(random.Below(kFaultNames.size()));
    } while ((!possible.full_disks && fault.kind == Fault::Kind::kFullDisk) ||
             (!possible.partitions && fault.kind >= Fault::Kind::kCutOff && fault.kind <= Fault::Kind::kOneWay));
    fault.leader = random.OneIn(2);
    fault.member = static_cast<int>(random.Below(kMembers));
    if (fault.kind == Fault::Kind::kFullDisk) {
      fault.leader = false;
      fault.member = kSmallDiskMember;
    }
    fault.begin = milliseconds(100 + random.Below(1200));
    // An election takes half a second to a second: some end before one, most outlast it.
    fault.end = fault.begin + milliseconds(random.OneIn(3) ? random.Below(400) : 400 + random.Below(1800));
  }
  return faults;
}

}  // namespace tusk::chaos
