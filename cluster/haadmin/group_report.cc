#include "cluster/haadmin/group_report.h"

#include <algorithm>
#include <sstream>

#include "common/base/json_writer.h"
#include "common/base/time_text.h"

namespace tusk::cluster {
namespace {

using coordination::MasterRole;
using coordination::MasterStatus;

std::string AlignedColumns(const std::vector<std::vector<std::string>>& rows) {
  std::vector<size_t> widths(rows.front().size());
  for (const auto& row : rows) {
    for (size_t i = 0; i + 1 < row.size(); ++i) widths[i] = std::max(widths[i], row[i].size());
  }
  std::string text;
  for (const auto& row : rows) {
    for (size_t i = 0; i + 1 < row.size(); ++i) text += row[i] + std::string(widths[i] + 2 - row[i].size(), ' ');
    text += row.back() + "\n";
  }
  return text;
}

std::string NameAndAddress(const MasterService& service, const std::string& address) {
  const std::string name = service.NameOf(address);
  return name == "-" ? address : name + " (" + address + ")";
}

// Returns why this master could not take over or be counted on for a majority, or an empty string.
std::string ProblemOfMaster(const MasterService& service, const MasterAnswer& answer, const MasterStatus* active) {
  const std::string who = NameAndAddress(service, answer.address);
  const auto is_at_address = [&](const coordination::MasterMember& member) { return member.address == answer.address; };
  if (!answer.status && active != nullptr && !active->members.empty() && std::ranges::none_of(active->members, is_at_address)) {
    return who + " does not answer, and is not a member; start it with an empty directory, or take it out of " + service.setting;
  }
  if (!answer.status) return who + " does not answer: " + answer.failure + "; start it, or see `tusk doctor`";
  const MasterStatus& status = *answer.status;
  if (status.group != service.role) return who + " is a " + status.group + "; correct " + service.setting;
  if (active == nullptr) return {};
  if (status.group_id != 0 && status.group_id != active->group_id) {
    return who + " belongs to another group than the active " + service.noun + "; correct " + service.setting +
           ", or stop it and empty its directory, so that it joins this group";
  }
  if (status.role == MasterRole::kWaiting)
    return who + " is not a member; run `" + service.command + " member add " + answer.address +
           "`, or, if it was removed on purpose, stop it and take it out of " + service.setting;
  if (status.role == MasterRole::kLearner) return who + " is still copying the log, and has no vote yet";
  if (status.leader != active->address) return who + " does not follow the active " + service.noun + "; run `tusk net check`";
  const auto member = std::ranges::find(active->members, status.id, &coordination::MasterMember::id);
  if (member != active->members.end() && !member->answers && !member->leads) {
    return who + " runs, but the active " + service.noun + " does not hear it; run `tusk net check`";
  }
  if (service.NameOf(answer.address) == "-")
    return who + " is a member, but " + service.setting + " lacks it; add it there on all machines";
  return {};
}

const char* RoleInGroup(const coordination::MasterMember& member) {
  return member.leads ? "leader" : member.votes ? "voter" : "learner";
}

}  // namespace

const MasterStatus* GroupReport::Active() const {
  const auto rank = [this](const MasterStatus& status) {
    const auto in_its_group = [&](const MasterAnswer& other) {
      return other.status && other.status->group_id == status.group_id;
    };
    return std::pair(std::ranges::count_if(answers, in_its_group), status.term);
  };
  const MasterStatus* active = nullptr;
  for (const MasterAnswer& answer : answers) {
    if (!answer.status || answer.status->role != MasterRole::kActive || answer.status->group != service.role) continue;
    if (active == nullptr || rank(*answer.status) > rank(*active)) active = &*answer.status;
  }
  return active;
}

std::vector<std::string> GroupReport::Problems() const {
  std::vector<std::string> problems;
  const auto add = [&](const std::string& problem) {
    if (!problem.empty() && std::ranges::find(problems, problem) == problems.end()) problems.push_back(problem);
  };
  const MasterStatus* const active = Active();
  if (active == nullptr) add("no " + service.noun + " is active; more than half of them must run and reach each other");
  for (const MasterAnswer& answer : answers) {
    add(ProblemOfMaster(service, answer, active));
    if (!answer.status) continue;
    for (const std::string& problem : answer.status->problems)
      add(NameAndAddress(service, answer.address) + " reports: " + problem);
  }
  return problems;
}

std::string GroupReport::Text() const {
  std::string text;
  if (const MasterStatus* const active = Active()) {
    text = "The active " + service.noun + " is " + NameAndAddress(service, active->address) + ", since " +
           TimeText(active->change_time_ms, "%Y-%m-%d %H:%M:%S UTC", true) + ": " + active->change_reason + "\n";
  }
  std::vector<std::vector<std::string>> rows = {{"name", "address", "state", "term", "applied", "version"}};
  for (const MasterAnswer& answer : answers) {
    auto& row = rows.emplace_back(std::vector<std::string>{service.NameOf(answer.address), answer.address});
    if (!answer.status) {
      row.emplace_back("down");
      continue;
    }
    row.insert(row.end(), {std::string(RoleName(answer.status->role)), std::to_string(answer.status->term),
                           std::to_string(answer.status->applied_index), answer.status->version});
  }
  text += AlignedColumns(rows);
  for (const std::string& problem : Problems()) text += "problem: " + problem + "\n";
  return text;
}

std::string GroupReport::Json() const {
  const MasterStatus* const active = Active();
  return JsonObject([&](JsonWriter& json) {
    json.Add("active", active != nullptr ? active->address : "", "reason", active != nullptr ? active->change_reason : "");
    json.Array("problems", Problems());
    json.Array("masters", answers, [&](const MasterAnswer& answer) {
      const std::string status = answer.status ? coordination::ToJson(*answer.status) : "null";
      json.Object("name", service.NameOf(answer.address), "address", answer.address, "failure", answer.failure, "status",
                  RawJson{status});
    });
  });
}

std::string GroupReport::MembersText() const {
  std::vector<std::vector<std::string>> rows = {{"name", "address", "role", "behind", "id"}};
  for (const coordination::MasterMember& member : Active()->members) {
    std::ostringstream id;
    id << std::hex << member.id << (member.answers || member.leads ? "" : "  does not answer");
    rows.push_back(
        {service.NameOf(member.address), member.address, RoleInGroup(member), std::to_string(member.lag_entries), id.str()});
  }
  std::sort(rows.begin() + 1, rows.end());
  return AlignedColumns(rows);
}

std::string GroupReport::MembersJson() const {
  std::string text;
  JsonWriter json(&text);
  json.Array([&] {
    for (const coordination::MasterMember& member : Active()->members) {
      json.Object("name", service.NameOf(member.address), "address", member.address, "role", RoleInGroup(member), "lag_entries",
                  member.lag_entries, "id", (std::ostringstream() << std::hex << member.id).str(), "answers",
                  member.answers || member.leads);
    }
  });
  return text + "\n";
}

}  // namespace tusk::cluster
