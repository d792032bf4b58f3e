// skip_stamps: block ids and generation stamps jump forward, at the first change of a run and when an operator confirms an older
// directory. blocks/generation_history.h says why.
#include <glog/logging.h>

#include <algorithm>

#include "dfs/namenode/ops/operation.h"
#include "dfs/namenode/records/stamp_skip.h"

namespace tusk::dfs::namenode {

Status Apply(Transaction& tx, const EditContext& context, EditOf<EditKind::SKIP_STAMPS> entry, Answer&) {
  const auto edit = entry.getSkipStamps();
  const StampSkip skip{tx.meta.next_generation, std::max(tx.meta.next_generation, edit.getNextGeneration()),
                       edit.getConfirm() ? std::max<int64_t>(context.time_ms, 1) : 0};
  tx.Put(StampSkipKey(tx.meta.applied + 1), Encode(skip));
  tx.meta.next_block = std::max(tx.meta.next_block, edit.getNextBlock());
  // A run that changes anything uses up one stamp. DataNodes hear of it, and so know of the run even if it writes no block. It
  // also keeps the predecessor of every later stamp, by which stale replicas are deleted, out of the skipped range.
  tx.meta.next_generation = skip.end + (edit.getConfirm() ? 0 : 1);
  return OkStatus();
}

void LoadGenerationHistory(Core& core) {
  std::vector<StampSkip> skips;
  core.state->view().Scan(kStampSkipPrefix, "", [&skips](std::string_view, std::string_view value) {
    const auto skip = DecodeStampSkip(value);
    CHECK(skip) << "the state's record of skipped generation stamps is damaged; remove the state folder, the log rebuilds it";
    skips.push_back(*skip);
    return true;
  });
  core.blocks.history.SetSkips(std::move(skips));
  core.blocks.history.SetNextGeneration(core.state->meta().next_generation);
}

// No request waits for the entry: whatever depends on it follows it in the log.
Status SkipStampsOnce(Core& core) {
  if (!core.options.skip_stamps) return OkStatus();
  capnp::MallocMessageBuilder message;
  auto edit = message.initRoot<edit::Edit>();
  edit.setVersion(kEditVersion);
  edit.setTimeMs(core.clock.WallMillis());
  auto skip = edit.initSkipStamps();
  skip.setNextBlock(StampFloor(edit.getTimeMs()));
  skip.setNextGeneration(StampFloor(edit.getTimeMs()));
  TUSK_TRY(core.proposals.Append(message));
  core.options.skip_stamps = false;
  return OkStatus();
}

Task<Status> ConfirmDirectory(Core& core) {
  // A DataNode may present higher stamps while the entry is written.
  while (core.blocks.history.evidence()) {
    const GenerationHistory::Evidence evidence = *core.blocks.history.evidence();
    const uint64_t floor = StampFloor(core.clock.WallMillis());
    core.options.skip_stamps = true;
    TUSK_CO_TRY(co_await ProposeOwn(core, [&](edit::Edit::Builder edit) {
      auto skip = edit.initSkipStamps();
      skip.setNextBlock(std::max(floor, evidence.highest_block.value() + 1));
      skip.setNextGeneration(std::max(floor, evidence.highest_generation.value() + 1));
      skip.setConfirm(true);
    }));
    LOG(WARNING) << "an operator has confirmed this directory; " << core.blocks.orders.Retained()
                 << " newer replicas are kept for dfs.unknown_block_grace";
  }
  co_return OkStatus();
}

}  // namespace tusk::dfs::namenode
