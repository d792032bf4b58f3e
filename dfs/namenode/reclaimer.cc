#include "dfs/namenode/reclaimer.h"

#include <glog/logging.h>

#include <algorithm>

#include "dfs/namenode/ops/operation.h"

namespace tusk::dfs::namenode {
namespace {

constexpr size_t kRootsPerEntry = 100;
constexpr size_t kSnapshotsPerEntry = 50;  // most have nothing that no other has

void FillDissolve(const std::set<uint64_t>& snapshots, edit::Dissolve::Builder edit) {
  auto snapshot = snapshots.begin();
  edit.setSnapshot(*snapshot);
  auto next = edit.initNext(static_cast<unsigned>(std::min(snapshots.size() - 1, kSnapshotsPerEntry)));
  for (unsigned i = 0; i < next.size(); ++i) next.set(i, *++snapshot);
}

}  // namespace

void Reclaimer::Load(const View& view) {
  view.Scan(kGarbagePrefix, {}, [this](std::string_view key, std::string_view) {
    roots_.insert(GarbageKeyInode(key));
    return true;
  });
}

Task<bool> Reclaimer::Step(Core& core) {
  const std::set<uint64_t>& snapshots = core.state->snapshots().deleted();
  if ((roots_.empty() && snapshots.empty()) || !core.leads() || !core.safe_mode.allows_deletion()) co_return false;
  std::vector<InodeId> taken;
  while (!roots_.empty() && taken.size() < kRootsPerEntry) taken.push_back(roots_.extract(roots_.begin()).value());
  const auto answer = co_await ProposeOwn(core, [&](edit::Edit::Builder edit) {
    if (taken.empty()) return FillDissolve(snapshots, edit.initDissolve());
    auto list = edit.initReclaim().initInodes(static_cast<unsigned>(taken.size()));
    for (unsigned i = 0; i < taken.size(); ++i) list.set(i, taken[i].value());
  });
  if (!answer.ok()) {  // The entry was refused, or the next leader finds out what is left.
    LOG(WARNING) << "what was deleted is not reclaimed now: " << answer.status();
    roots_.insert(taken.begin(), taken.end());
    co_return false;
  }
  co_return !roots_.empty() || !core.state->snapshots().deleted().empty();
}

}  // namespace tusk::dfs::namenode
