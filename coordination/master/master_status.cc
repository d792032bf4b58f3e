#include "coordination/master/master_status.h"

#include "common/base/json_writer.h"
#include "coordination/master/peer.h"

namespace tusk::coordination {

std::string_view RoleName(MasterRole role) {
  switch (role) {
    case MasterRole::kWaiting: return "waiting";
    case MasterRole::kLearner: return "learner";
    case MasterRole::kStandby: return "standby";
    case MasterRole::kActive: return "active";
  }
  return "unknown";
}

// Ids are texts, because a JSON number loses the low bits of 64.
std::string ToJson(const MasterStatus& status) {
  return JsonObject([&](JsonWriter& json) {
    json.Add("group", status.group, "group_id", IdText(status.group_id), "former_group_id", IdText(status.former_group_id));
    json.Add("id", IdText(status.id), "address", status.address, "version", status.version, "role", RoleName(status.role));
    json.Add("term", status.term, "leader", status.leader, "last_index", status.last_index, "last_term", status.last_term);
    json.Add("commit_index", status.commit_index, "applied_index", status.applied_index);
    json.Add("change_reason", status.change_reason, "change_time_ms", status.change_time_ms, "wall_time_ms", status.wall_time_ms);
    json.Array("problems", status.problems);
    json.Array("members", [&] {
      for (const MasterMember& member : status.members) {
        json.Object("id", IdText(member.id), "address", member.address, "http_address", member.http_address, "votes",
                    member.votes, "leads", member.leads, "answers", member.answers, "lag_entries", member.lag_entries);
      }
    });
  });
}

}  // namespace tusk::coordination
