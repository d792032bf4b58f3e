#include "coordination/server/reconfig.h"

#include <algorithm>

#include "common/text/delimited.h"
#include "coordination/server/membership.h"

namespace tusk::coordination {

std::optional<MemberChange> ToMemberChange(const ReconfigRequest& request, const raft::Configuration& configuration) {
  MemberChange change{.joining = {}, .leaving = {}, .version = request.version};
  const std::string& joining = request.all.empty() ? request.joining : request.all;
  for (const std::string_view text : text::Split(joining, ',')) {
    if (text.empty()) continue;
    auto info = ParseServer(text);
    if (!info) return std::nullopt;
    change.joining.push_back(std::move(*info));
  }
  for (const std::string_view name : text::Split(request.leaving, ',')) {
    if (!name.empty() && FindMember(configuration, name)) change.leaving.emplace_back(name);
  }
  if (request.all.empty()) return change;
  for (const auto& [id, text] : configuration.addresses) {
    const std::string address = MemberInfoOf(text).address;
    const bool stays = std::any_of(change.joining.begin(), change.joining.end(),
                                   [&](const MemberInfo& info) { return info.address == address; });
    if (!stays) change.leaving.push_back(address);
  }
  return change;
}

ZError ToZError(const Status& changed) {
  switch (changed.code()) {
    case Code::kOk: return ZError::kOk;
    case Code::kInvalidArgument:
    case Code::kNotFound: return ZError::kBadArguments;
    case Code::kAborted: return ZError::kBadVersion;
    default: return ZError::kNewConfigNoQuorum;
  }
}

}  // namespace tusk::coordination
