#include "dfs/namenode/ops/anchor.h"

#include <string>
#include <string_view>

#include "dfs/protocol/path.h"

namespace tusk::dfs::namenode {
namespace {

Status CheckLeadsToInode(const View& view, const Identity& who, std::string_view path, uint64_t inode) {
  TUSK_ASSIGN(const Found found, FindAllowed(view, who, path, {}));
  if (found.id == InodeId(inode)) return OkStatus();
  return Aborted("somebody has replaced " + std::string(path) + " since the rights to it were checked; try again");
}

}  // namespace

Status CheckAnchor(Core& core, wire::CallerId::Reader caller) {
  if (!caller.hasAnchor() || core.state->HasAnswered(ClientOf(caller), caller.getSequence())) return OkStatus();
  TUSK_ASSIGN(const std::string path, NormalizePath(ToView(caller.getAnchor().getPath())));
  TUSK_ASSIGN(const Identity who, Identify(core, caller));
  return CheckLeadsToInode(core.state->visible(), who, path, caller.getAnchor().getInode());
}

Status StampAnchor(const Core& core, wire::CallerId::Reader caller, edit::Caller::Builder stamped) {
  if (!caller.hasAnchor()) return OkStatus();
  TUSK_ASSIGN(const uint16_t level, core.peer_levels.CommonLevel(core.replication.addresses(), core.replication.own_address()));
  // A member that skipped the anchor would end up with another state.
  if (level < kAnchorLevel) return OkStatus();
  TUSK_ASSIGN(const std::string path, NormalizePath(ToView(caller.getAnchor().getPath())));
  auto anchor = stamped.initAnchor();
  anchor.setPath(DataOf(path));
  anchor.setInode(caller.getAnchor().getInode());
  return OkStatus();
}

Status CheckStampedAnchor(const View& view, const Identity& who, edit::Caller::Reader stamped) {
  if (!stamped.hasAnchor()) return OkStatus();
  return CheckLeadsToInode(view, who, BytesOf(stamped.getAnchor().getPath()), stamped.getAnchor().getInode());
}

}  // namespace tusk::dfs::namenode
