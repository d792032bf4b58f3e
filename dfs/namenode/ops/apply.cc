#include "dfs/namenode/ops/apply.h"

#include <glog/logging.h>

#include <array>
#include <utility>

#include "common/base/try.h"
#include "dfs/namenode/namespace/quota.h"
#include "dfs/namenode/namespace/user_quota.h"
#include "dfs/namenode/ops/anchor.h"

namespace tusk::dfs::namenode {

namespace {

Status RefuseKind(EditKind kind) {
  // Going on without it would make this state differ from that of the program that wrote the entry.
  LOG(FATAL) << "the log has an entry of a kind that this program does not know (" << static_cast<int>(kind)
             << "); start the version that wrote it";
  return Internal("unreachable");
}

template <EditKind kind>
Status ApplyAs(Transaction& tx, const EditContext& context, edit::Edit::Reader edit, Answer& answer) {
  if constexpr (kind == EditKind::NOOP) {
    return OkStatus();
  } else if constexpr (kind == EditKind::UNUSED16) {
    return RefuseKind(kind);
  } else {
    return Apply(tx, context, EditOf<kind>(edit), answer);
  }
}

template <size_t... kinds>
constexpr auto ListAppliers(std::index_sequence<kinds...>) {
  return std::array{&ApplyAs<static_cast<EditKind>(kinds)>...};
}

constexpr auto kAppliers = ListAppliers(std::make_index_sequence<edit::Edit::KINDS>());

}  // namespace

Status CheckNamed(const Walk& walk, std::string_view path, uint64_t inode) {
  if (inode == 0 || (walk.inode() == InodeId(inode) && !walk.followed())) return OkStatus();
  return Aborted(std::string(path) + " is something else by now");
}

Status ApplyEdit(Transaction& tx, const EditContext& context, edit::Edit::Reader edit, Answer& answer) {
  if (edit.which() >= kAppliers.size()) return RefuseKind(edit.which());
  TUSK_TRY(CheckStampedAnchor(tx, context.who, edit.getCaller()));
  TUSK_TRY(kAppliers[edit.which()](tx, context, edit, answer));
  if (tx.charges.empty() && tx.owner_charges.empty()) return OkStatus();
  Status settled = SettleQuotas(tx);
  if (settled.ok()) settled = SettleOwners(tx);
  return edit.isDelete() ? settled.WithContext("cannot move it to the trash, delete it for good (-skipTrash)") : settled;
}

}  // namespace tusk::dfs::namenode
