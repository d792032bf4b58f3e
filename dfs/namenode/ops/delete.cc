// delete: a file or a whole tree, in one entry: into the trash, if there is one, or for good; what a large tree then leaves
// behind is reclaimed by later entries.
#include "dfs/namenode/ops/atomic_change.h"
#include "dfs/namenode/ops/operation.h"
#include "dfs/namenode/ops/visit_tree.h"
#include "dfs/protocol/path.h"
#include "dfs/protocol/trash.h"

namespace tusk::dfs::namenode {

Result<Deleted> ApplyDelete(Transaction& tx, const EditContext& context, const Deletion& deletion) {
  const std::string_view path = deletion.path;
  TUSK_ASSIGN(const Walk& walk, WalkPath(tx, path, AtEnd::kLink));
  TUSK_TRY(CheckAccess(tx, context.who, path, {.parent = kWrite, .removal = true}));
  if (walk.is_root()) return InvalidArgument("the root directory cannot be deleted; delete what lies in it");
  if (!walk.exists()) return Deleted{};
  TUSK_TRY(CheckNamed(walk, path, deletion.inode));
  if (walk.last_is_directory() && !deletion.recursive && GetInode(tx, walk.inode()).children > 0) {
    return Status(Code::kNotEmpty,
                  "cannot delete " + std::string(path) + ": the directory is not empty; delete it recursively (-r)");
  }
  if (walk.last_is_directory()) TUSK_TRY(CheckHasNoSnapshots(tx, walk.inode(), path));
  // An empty directory is not missed, and whoever deletes a tree name by name would leave one beside each that the trash has
  // made.
  const bool is_empty_directory = walk.last_is_directory() && !deletion.recursive;
  if (deletion.trash.empty() || is_empty_directory) {
    RemoveTree(tx, walk.inode(), context.time_ms);
    return Deleted{.existed = true};
  }
  TUSK_TRY(MoveToTrash(tx, context, path, walk.inode(), deletion.trash));
  return Deleted{.existed = true, .in_trash = walk.inode()};
}

Status Apply(Transaction& tx, const EditContext& context, EditOf<EditKind::DELETE> entry, Answer& answer) {
  const auto edit = entry.getDelete();
  TUSK_TRY(CheckConditions(tx, context.who, edit.getConditions()));
  const Deletion deletion{BytesOf(edit.getPath()), BytesOf(edit.getTrash()), edit.getRecursive(), edit.getInode()};
  TUSK_ASSIGN(const Deleted deleted, ApplyDelete(tx, context, deletion));
  answer.deleted = deleted.existed;
  answer.inode = deleted.in_trash;
  return OkStatus();
}

Status Apply(Transaction& tx, const EditContext&, EditOf<EditKind::RECLAIM> entry, Answer&) {
  const auto edit = entry.getReclaim();
  std::vector<InodeId> roots;
  for (const uint64_t inode : edit.getInodes()) roots.emplace_back(inode);
  ReclaimSome(tx, roots);
  return OkStatus();
}

namespace {

// By whatever symlinks the path goes.
bool LiesInTrash(const View& view, std::string_view path) {
  const auto walk = WalkPath(view, path, AtEnd::kLink);
  return IsInTrash(walk.ok() && walk->followed() ? walk->path() : path);
}

bool HasTrash(const CoreOptions& options, std::string_view path) {
  const std::string& scope = options.trash_scope;
  return options.trash_interval.count() > 0 &&
         (scope.empty() || PathParent(path) == scope || PathParent(PathParent(path)) == scope);
}

Status CopyConditionsOfDelete(const Core& core, WireConditions::Reader conditions, edit::Delete::Builder removal) {
  if (conditions.size() == 0) return OkStatus();
  TUSK_TRY(CheckAtomicChange(core, conditions.size(), 0));
  TUSK_ASSIGN(const uint16_t level, core.peer_levels.CommonLevel(core.replication.addresses(), core.replication.own_address()));
  if (level < kConditionalDeleteLevel)
    return {Code::kUnimplemented, "cannot delete with a condition: a NameNode has an earlier release; upgrade it"};
  return CopyConditions(conditions, removal.initConditions(conditions.size()));
}

}  // namespace

Task<Status> Serve(Core& core, const CallContext&, Request<kDelete> request, Reply<kDelete> reply) {
  TUSK_CO_ASSIGN(const std::string path, NormalizePath(ToView(request.getPath())));
  if (request.getRecursive()) {
    TUSK_CO_ASSIGN(const Identity who, Identify(core, request.getCaller()));
    TUSK_CO_TRY(co_await CheckMayDeleteTree(core, who, path));
  }
  std::string trash;
  if (HasTrash(core.options, path) && !request.getSkipTrash() && !LiesInTrash(core.state->view(), path)) {
    TUSK_CO_ASSIGN(trash, TrashOfCaller(request.getCaller()));
    if (request.getRecursive()) TUSK_CO_TRY(co_await CheckCountedSoon(core, path, trash, "delete it for good (-skipTrash)"));
  }
  TUSK_CO_ASSIGN(const Answer& answer, co_await Mutate(
                                           core, request.getCaller(),
                                           [&](edit::Edit::Builder edit) -> Status {
                                             auto removal = edit.initDelete();
                                             removal.setPath(DataOf(path));
                                             removal.setRecursive(request.getRecursive());
                                             removal.setTrash(DataOf(trash));
                                             return CopyConditionsOfDelete(core, request.getConditions(), removal);
                                           },
                                           trash.empty() ? SpaceEffect::kFrees : SpaceEffect::kAny));
  reply.setDeleted(answer.deleted);
  if (answer.inode != InodeId()) reply.setTrash(FullPath(core.state->view(), answer.inode));
  co_return OkStatus();
}

Task<Status> Serve(Core& core, const CallContext& call, Request<kConditionalDelete> request, Reply<kConditionalDelete> reply) {
  return Serve(core, call, Request<kDelete>(request), reply);
}

}  // namespace tusk::dfs::namenode
