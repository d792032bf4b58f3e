// Combines the answers of all masters of one group into what `tusk haadmin status` prints.
//
// Thread: pure functions.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "cluster/haadmin/master_service.h"
#include "coordination/master/master_status.h"

namespace tusk::cluster {

struct MasterAnswer {
  std::string address = {};
  std::optional<coordination::MasterStatus> status = {};
  std::string failure = {};  // Why there is no status.
};

struct GroupReport {
  MasterService service = {};
  // The configured masters in their order, and then the members that the configuration lacks.
  std::vector<MasterAnswer> answers = {};

  // Returns the active master, or null. Of several that claim the role, the one whose group has more of the masters
  // counts, and then the one with the higher term.
  const coordination::MasterStatus* Active() const;
  // Returns what is wrong. It is empty exactly if every master answers, votes and follows the same leader, so that one may stop.
  std::vector<std::string> Problems() const;

  std::string Text() const;
  std::string Json() const;
  // Lists the members as the active master knows them, which there must be.
  std::string MembersText() const;
  std::string MembersJson() const;
};

}  // namespace tusk::cluster
