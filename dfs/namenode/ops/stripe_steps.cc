// The entries that take a stripe through its states, and the calls of DataNodes about stripes. stripes/erasure_coding.h says who
// proposes them, and when.
#include <algorithm>

#include "dfs/namenode/namespace/stripes.h"
#include "dfs/namenode/ops/operation.h"
#include "dfs/protocol/stripe_layout.h"

namespace tusk::dfs::namenode {
namespace {

// Returns the block if it can join a stripe. kAborted.
Result<BlockRecord> FindJoiningBlock(const View& view, edit::BlockInFile::Reader place) {
  std::optional<BlockRecord> block = FindBlock(view, InodeId(place.getInode()), place.getIndex());
  if (!block) return Aborted("a block was deleted or moved to another file");
  if (block->under_construction || block->stored() == 0) return Aborted("a block is being written");
  if (StripeOf(view, *block)) return Aborted("a block is in another stripe");
  return std::move(*block);
}

StripeMember MemberFor(const BlockRecord& block) {
  return {.block = {block.id, block.generation, block.stored()}, .replication = std::max<uint16_t>(block.replication, 1)};
}

// DataNodes hear of the last stamp, and so a copy of the NameNode's directory from before this entry is recognized as older.
void UseUpStamp(Transaction& tx) { ++tx.meta.next_generation; }

}  // namespace

Status Apply(Transaction& tx, const EditContext&, EditOf<EditKind::BEGIN_STRIPE> entry, Answer& answer) {
  const auto edit = entry.getBeginStripe();
  const auto places = edit.getBlocks();
  Stripe stripe{.code = {static_cast<uint8_t>(std::min(places.size(), unsigned{UINT8_MAX})), edit.getParity()}};
  if (std::ranges::count(kErasureCodes, stripe.code) == 0) return InvalidArgument("there is no code " + Name(stripe.code));
  uint64_t longest = 0;
  for (const auto place : places) {
    TUSK_ASSIGN(const BlockRecord block, FindJoiningBlock(tx, place));
    if (stripe.IndexOf(block.id)) return Aborted("a block is named twice");
    stripe.members.push_back(MemberFor(block));
    longest = std::max(longest, block.stored());
  }
  const Generation generation(tx.meta.next_generation++);
  for (size_t i = 0; i < stripe.code.parity; ++i)
    stripe.members.push_back({{BlockId(tx.meta.next_block++), generation, longest}});
  tx.meta.format = kStateFormatWithStripes;
  PutStripe(tx, stripe);
  answer.block = stripe.members[stripe.code.data].block;
  return OkStatus();
}

Status Apply(Transaction& tx, const EditContext&, EditOf<EditKind::COMMIT_STRIPE> entry, Answer&) {
  const auto edit = entry.getCommitStripe();
  std::optional<Stripe> stripe = FindStripe(tx, BlockId(edit.getStripe()));
  if (!stripe || stripe->state != StripeState::kEncoding) return Aborted("the stripe is not being encoded any more");
  const auto places = edit.getBlocks();
  const auto crcs = edit.getCrc32c();
  const auto chunk_bytes = edit.getChunkBytes();
  if (places.size() != stripe->code.data || crcs.size() != stripe->members.size() || chunk_bytes.size() != crcs.size()) {
    return InvalidArgument("the stripe has another number of members");
  }
  for (unsigned i = 0; i < places.size(); ++i) {
    TUSK_ASSIGN(BlockRecord block, FindJoiningBlock(tx, places[i]));
    const StripeMember member = MemberFor(block);
    if (member.block != stripe->members[i].block) return Aborted("a block has changed since it was encoded");
    stripe->members[i] = member;
    block.stripe = stripe->id();
    // Snapshots need no version of this, because the block is the same to them.
    tx.Changes::Put(BlockKey(InodeId(places[i].getInode()), places[i].getIndex()), Encode(block));
  }
  for (unsigned i = 0; i < crcs.size(); ++i) {
    stripe->members[i].crc32c = crcs[i];
    stripe->members[i].chunk_bytes = chunk_bytes[i];
  }
  stripe->state = StripeState::kActive;
  PutStripe(tx, *stripe);
  UseUpStamp(tx);
  return OkStatus();
}

Status Apply(Transaction& tx, const EditContext&, EditOf<EditKind::DISSOLVE_STRIPES> entry, Answer&) {
  for (const uint64_t id : entry.getDissolveStripes()) {
    std::optional<Stripe> stripe = FindStripe(tx, BlockId(id));
    if (!stripe || stripe->state != StripeState::kActive) continue;
    stripe->state = StripeState::kDissolving;
    PutStripe(tx, *stripe);
  }
  UseUpStamp(tx);
  return OkStatus();
}

Status Apply(Transaction& tx, const EditContext&, EditOf<EditKind::DROP_STRIPES> entry, Answer&) {
  const auto edit = entry.getDropStripes();
  const StripeState expected = edit.getDissolved() ? StripeState::kDissolving : StripeState::kEncoding;
  for (const uint64_t id : edit.getStripes()) {
    const std::optional<Stripe> stripe = FindStripe(tx, BlockId(id));
    if (stripe && stripe->state == expected) DropStripe(tx, *stripe);
  }
  return OkStatus();
}

Task<Status> Serve(Core& core, const CallContext&, Request<kLocateStripe> request, Reply<kLocateStripe> reply) {
  const BlockEntry* entry = core.blocks.blocks().Find(BlockId(request.getBlock()));
  const std::optional<Stripe> stripe = entry == nullptr ? std::nullopt : core.blocks.blocks().StripeOf(*entry);
  if (!stripe || stripe->state == StripeState::kEncoding) {
    co_return NotFound("block " + std::to_string(request.getBlock()) + " is in no stripe any more; ask for its locations again");
  }
  FillStripeLayout(core, core.blocks.locator.LayoutOf(*stripe), false, reply.initStripe());
  co_return OkStatus();
}

Task<Status> Serve(Core& core, const CallContext&, Request<kCommitStripe> request, Reply<kCommitStripe>) {
  const BlockId id(request.getStripe());
  if (core.safe_mode.on()) co_return core.safe_mode.Refusal("the stripe is not committed");
  TUSK_CO_ASSIGN(const BlockGroup group, core.erasure.encoder.GroupVerifiedBy(id, DataNodeId(request.getNode())));
  TUSK_CO_TRY(co_await ProposeOwn(core, [&](edit::Edit::Builder edit) {
    auto commit = edit.initCommitStripe();
    commit.setStripe(id.value());
    SetPlaces(group, commit.initBlocks(static_cast<unsigned>(group.blocks.size())));
    commit.setCrc32c(request.getCrc32c());
    commit.setChunkBytes(request.getChunkBytes());
  }));
  co_return OkStatus();
}

}  // namespace tusk::dfs::namenode
