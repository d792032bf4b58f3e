#include "dfs/protocol/stripe_layout.h"

#include <algorithm>

#include "dfs/protocol/convert.h"

namespace tusk::dfs {

void ToWire(const StripeLayout& from, wire::StripeLayout::Builder to) {
  ToWire(from.code, to.initCode());
  auto members = to.initMembers(static_cast<unsigned>(from.members.size()));
  for (unsigned i = 0; i < members.size(); ++i) {
    const StripeLayout::Member& member = from.members[i];
    ToWire(member.block, members[i].initBlock());
    members[i].setCrc32c(member.crc32c);
    members[i].setChunkBytes(member.chunk_bytes);
    members[i].setToken(AsData(member.token));
    members[i].setLastResort(member.is_last_resort);
    auto nodes = members[i].initNodes(static_cast<unsigned>(member.nodes.size()));
    for (unsigned n = 0; n < nodes.size(); ++n) ToWire(member.nodes[n], nodes[n]);
  }
}

Result<StripeLayout> FromWire(wire::StripeLayout::Reader from) {
  StripeLayout layout{FromWire(from.getCode()), {}};
  const auto members = from.getMembers();
  if (std::ranges::count(kErasureCodes, layout.code) == 0 || members.size() != layout.code.members()) {
    return InvalidArgument("a stripe of " + Name(layout.code) + " with " + std::to_string(members.size()) +
                           " members is not known to this program; upgrade it");
  }
  for (const auto member : members) {
    const auto nodes = member.getNodes();
    if (nodes.size() > kMaxReplication) return InvalidArgument("a stripe's member has more replicas than are allowed");
    layout.members.push_back({FromWire(member.getBlock()), member.getCrc32c(), member.getChunkBytes()});
    layout.members.back().token = AsView(member.getToken());
    layout.members.back().is_last_resort = member.getLastResort();
    for (const auto node : nodes) layout.members.back().nodes.push_back(FromWire(node));
  }
  for (size_t i = 0; i < layout.members.size(); ++i) {
    const uint64_t length = layout.members[i].block.length;
    if (length > layout.length() || (i >= layout.code.data && length != layout.length())) {
      return InvalidArgument("the parity of stripe " + std::to_string(layout.id().value()) + " is shorter than a member");
    }
  }
  return layout;
}

}  // namespace tusk::dfs
