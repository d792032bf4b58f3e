// find_block: the file that a block belongs to, and what is known of each of its replicas.
#include "dfs/namenode/ops/operation.h"
#include "dfs/protocol/convert.h"

namespace tusk::dfs::namenode {
namespace {

using Replica = wire::FindBlockReply::Replica;

Replica::State StateOfGood(const Core& core, NodeIndex index) {
  const Node& node = core.blocks.nodes()[index];
  if (!node.live) return Replica::State::DEAD;
  switch (StateOf(node.order, node.admin_complete)) {
    case AdminState::kDecommissioning: return Replica::State::DECOMMISSIONING;
    case AdminState::kDecommissioned: return Replica::State::DECOMMISSIONED;
    case AdminState::kEnteringMaintenance: return Replica::State::ENTERING_MAINTENANCE;
    case AdminState::kInMaintenance: return Replica::State::IN_MAINTENANCE;
    case AdminState::kInService: break;
  }
  return core.blocks.standing.Silent(index) ? Replica::State::STALE : Replica::State::LIVE;
}

// Where the file is; of a deleted one, in the newest snapshot that has it. Empty: nowhere.
std::string PathOfFile(const Core& core, InodeId file) {
  if (FindInode(core.state->view(), file)) return FullPath(core.state->view(), file);
  const uint64_t snapshot = core.state->history().Cover(file);
  return snapshot == 0 ? "" : FullPath(core.state->visible(), VisibleView::Seen(file, snapshot));
}

void FillMembers(const Core& core, const Stripe& stripe, wire::FindBlockReply::Builder reply) {
  ToWire(core.blocks.blocks().StatusOf(stripe), reply.initStripe());
  auto members = reply.initMembers(static_cast<unsigned>(stripe.members.size()));
  for (unsigned i = 0; i < members.size(); ++i) {
    ToWire(stripe.members[i].block, members[i].initBlock());
    members[i].setDeleted(i < stripe.code.data && !stripe.members[i].is_owned());
    const std::vector<NodeIndex> nodes = core.blocks.locator.LiveHoldersOf(stripe.members[i].block.id);
    auto holders = members[i].initHolders(static_cast<unsigned>(nodes.size()));
    for (unsigned n = 0; n < holders.size(); ++n) ToWire(core.blocks.nodes()[nodes[n]].info, holders[n]);
  }
}

}  // namespace

Task<Status> Serve(Core& core, const CallContext&, Request<kFindBlock> request, Reply<kFindBlock> reply) {
  TUSK_CO_TRY(CheckAdmin(core, request.getCaller(), "look for the file of a block"));
  const BlockId id(request.getBlock());
  const BlockTable& blocks = core.blocks.blocks();
  const BlockEntry* entry = blocks.Find(id);
  const std::string path = entry == nullptr ? "" : PathOfFile(core, entry->inode);
  // A snapshot may still have a block that was concatenated to a file which is deleted now.
  if (entry == nullptr || (path.empty() && entry->role == StripeRole::kNone)) {
    co_return NotFound("block blk_" + std::to_string(id.value()) + " does not exist; its file may have been deleted");
  }
  ToWire(Block{id, entry->generation, entry->length}, reply.initBlock());
  reply.setPath(path);
  reply.setReplication(entry->wanted());
  if (const std::optional<Stripe> stripe = blocks.StripeOf(*entry)) FillMembers(core, *stripe, reply);
  reply.setUnderConstruction(entry->state == BlockState::kOpen);
  const auto bad = blocks.corrupt.find(id);
  const size_t corrupt = bad == blocks.corrupt.end() ? 0 : bad->second.size();
  const std::vector<NodeIndex> good = core.blocks.locator.HoldersOf(*entry);
  auto replicas = reply.initReplicas(static_cast<unsigned>(good.size() + corrupt));
  unsigned at = 0;
  const auto add = [&](NodeIndex node, Replica::State state) {
    ToWire(core.blocks.nodes()[node].info, replicas[at].initNode());
    replicas[at++].setState(state);
  };
  for (const NodeIndex node : good) add(node, StateOfGood(core, node));
  for (size_t i = 0; i < corrupt; ++i) add(bad->second[i], Replica::State::CORRUPT);
  co_return OkStatus();
}

}  // namespace tusk::dfs::namenode
