// renameAll: files and folders take their new names in one entry, or none does. Each step finds what those before it have left, so that one thing can take
// the place of another. atomic_change is the same with the other parts of dfs/client/atomic_change.h.
#include "dfs/namenode/ops/atomic_change.h"
#include "dfs/namenode/ops/inherit.h"
#include "dfs/namenode/ops/operation.h"
#include "dfs/namenode/ops/visit_tree.h"
#include "dfs/protocol/atomic_change.h"
#include "dfs/protocol/path.h"

namespace tusk::dfs::namenode {
namespace {

constexpr uint32_t kMaxRenames = 1000;  // bounds the work of one entry

Status CheckStep(const View& view, const Identity& who, std::string_view from, std::string_view to) {
  TUSK_ASSIGN(const Walk source, WalkPath(view, from, AtEnd::kLink));
  if (!source.exists() || !source.last_is_directory()) {
    const Status file = FindClosedFile(view, who, from, {.parent = kWrite, .removal = true}, "rename").status();
    if (file.code() == Code::kLeaseConflict) return FailedPrecondition(file.message());
    TUSK_TRY(file);
  }
  TUSK_ASSIGN(const Walk target, WalkPath(view, to, AtEnd::kLink));
  TUSK_TRY(CheckAccess(view, who, to, {.parent = kWrite, .removal = true}));
  if (!target.exists()) return OkStatus();
  return {Code::kAlreadyExists, Reason::kTargetExists, std::string(to) + " exists; nothing was renamed", std::string(to)};
}

Status RenameAndInherit(Transaction& tx, const EditContext& context, const Renaming& renaming, uint16_t umask) {
  TUSK_ASSIGN(const Walk source, WalkPath(tx, renaming.from, AtEnd::kLink));
  const uint8_t staged_policy = EffectivePolicy(tx, source.inode());
  TUSK_TRY(ApplyRename(tx, context, renaming));
  if (EffectivePolicy(tx, source.inode()) != staged_policy) ScheduleReplicaMoves(tx, source.inode());
  return InheritAttributes(tx, context, source.inode(), umask);
}

Status Touch(Transaction& tx, const EditContext& context, std::string_view path) {
  TUSK_ASSIGN(Found found, FindPath(tx, path, AtEnd::kLink));
  found.inode.modified_ms = context.time_ms;
  PutInode(tx, found.id, found.inode);
  return OkStatus();
}

}  // namespace

Status Apply(Transaction& tx, const EditContext& context, EditOf<EditKind::RENAME_ALL> entry, Answer&) {
  const auto edit = entry.getRenameAll();
  TUSK_TRY(CheckConditions(tx, context.who, edit.getConditions()));
  const auto mode = static_cast<uint16_t>(0777 & ~edit.getUmask());
  for (const auto path : edit.getDirectories()) TUSK_TRY(ApplyMkdirs(tx, context, {BytesOf(path), false, mode, 0777}));
  std::vector<std::string_view> joined;
  for (const auto path : edit.getJoined()) joined.push_back(BytesOf(path));
  if (joined.size() > 1) TUSK_TRY(ApplyConcat(tx, context, joined[0], std::span(joined).subspan(1)));
  TUSK_TRY(ChangeAttributes(tx, context, edit.getAttributes()));
  for (const auto path : edit.getRemovals()) TUSK_TRY(ApplyDelete(tx, context, {.path = BytesOf(path)}).status());
  uint32_t number = 0;
  for (const auto step : edit.getSteps()) {
    const std::string_view from = BytesOf(step.getFrom()), to = BytesOf(step.getTo());
    TUSK_TRY(CheckStep(tx, context.who, from, to));
    // Whoever may rename a file could also replace it with a new copy.
    if (number++ < edit.getTouchedSteps()) TUSK_TRY(Touch(tx, context, from));
    const Renaming renaming{.from = from, .to = to, .exact = true};
    TUSK_TRY(step.getInherits() ? RenameAndInherit(tx, context, renaming, step.getUmask()) : ApplyRename(tx, context, renaming));
  }
  return OkStatus();
}

namespace {

Status FillRenameAll(const Core& core, capnp::List<wire::RenameAllRequest::Step>::Reader wanted, edit::RenameAll::Builder edit) {
  auto steps = edit.initSteps(wanted.size());
  for (unsigned i = 0; i < wanted.size(); ++i) {
    TUSK_ASSIGN(const std::string from, NormalizePath(ToView(wanted[i].getFrom())));
    TUSK_ASSIGN(const std::string to, NormalizePath(ToView(wanted[i].getTo())));
    TUSK_TRY(CheckNewPath(core, to, PathName(from)));
    steps[i].setFrom(DataOf(from));
    steps[i].setTo(DataOf(to));
    TUSK_ASSIGN(const bool inherits, wanted[i].getInherits() ? MayLogInheritance(core) : Result<bool>(false));
    steps[i].setInherits(inherits);
    steps[i].setUmask(wanted[i].getUmask() & 0777);
  }
  return OkStatus();
}

Result<std::vector<std::string>> NormalizePaths(capnp::List<capnp::Text>::Reader wanted, size_t limit, const std::string& verb) {
  if (wanted.size() > limit) {
    return InvalidArgument("cannot " + verb + " " + std::to_string(wanted.size()) + " files in one step; name at most " +
                           std::to_string(limit));
  }
  std::vector<std::string> paths;
  for (const auto path : wanted) {
    TUSK_ASSIGN(paths.emplace_back(), NormalizePath(ToView(path)));
  }
  return paths;
}

void SetPaths(const std::vector<std::string>& paths, capnp::List<capnp::Data>::Builder out) {
  for (unsigned i = 0; i < out.size(); ++i) out.set(i, DataOf(paths[i]));
}

Status FillChangedPaths(Core& core, wire::AtomicChangeRequest::Reader request, edit::RenameAll::Builder edit) {
  TUSK_ASSIGN(const auto joined, NormalizePaths(request.getJoined(), kMaxJoinedFiles, "join"));
  TUSK_ASSIGN(const auto removals, NormalizePaths(request.getRemovals(), kMaxRemovals, "remove"));
  TUSK_ASSIGN(const auto directories, NormalizePaths(request.getDirectories(), kMaxNewDirectories, "make"));
  for (const std::string& path : directories) TUSK_TRY(CheckNewPath(core, path));
  if (!joined.empty()) TUSK_TRY(CheckConcatBlocks(core, joined[0], std::span(joined).subspan(1)));
  SetPaths(directories, edit.initDirectories(static_cast<unsigned>(directories.size())));
  edit.setUmask(request.getUmask() & 0777);
  SetPaths(joined, edit.initJoined(static_cast<unsigned>(joined.size())));
  SetPaths(removals, edit.initRemovals(static_cast<unsigned>(removals.size())));
  return OkStatus();
}

Task<Status> CheckRenames(Core& core, wire::CallerId::Reader caller, capnp::List<wire::RenameAllRequest::Step>::Reader wanted) {
  if (wanted.size() > kMaxRenames) {
    co_return InvalidArgument("cannot rename " + std::to_string(wanted.size()) + " things in one step; name at most " +
                              std::to_string(kMaxRenames));
  }
  std::vector<std::string> unchecked;
  for (const auto step : wanted) {
    TUSK_CO_ASSIGN(const std::string from, NormalizePath(ToView(step.getFrom())));
    TUSK_CO_ASSIGN(const std::string to, NormalizePath(ToView(step.getTo())));
    TUSK_CO_TRY(co_await CheckCountedSoon(core, from, to, "move it in parts"));
    unchecked.push_back(from);
    if (!MovesIntoTrash(core.state->view(), from, to, true)) continue;
    // An earlier step may have moved its source into this step's tree.
    TUSK_CO_ASSIGN(const Identity who, Identify(core, caller));
    for (const std::string& source : unchecked) {
      TUSK_CO_TRY(co_await CheckMayDeleteTree(core, who, source));
    }
    unchecked.clear();
  }
  co_return OkStatus();
}

}  // namespace

Task<Status> Serve(Core& core, const CallContext&, Request<kAtomicChange> request, Reply<kAtomicChange>) {
  const auto wanted = request.getSteps();
  TUSK_CO_TRY(co_await CheckRenames(core, request.getCaller(), wanted));
  const auto fill = [&](edit::Edit::Builder edit) {
    TUSK_TRY(FillAtomicChange(core, request, edit.initRenameAll()));
    TUSK_TRY(FillChangedPaths(core, request, edit.getRenameAll()));
    edit.getRenameAll().setTouchedSteps(request.getTouchedSteps());
    return FillRenameAll(core, wanted, edit.getRenameAll());
  };
  TUSK_CO_TRY(co_await Mutate(core, request.getCaller(), fill));
  co_return OkStatus();
}

Task<Status> Serve(Core& core, const CallContext&, Request<kRenameAll> request, Reply<kRenameAll>) {
  const auto wanted = request.getSteps();
  TUSK_CO_TRY(co_await CheckRenames(core, request.getCaller(), wanted));
  TUSK_CO_TRY(co_await Mutate(core, request.getCaller(),
                              [&](edit::Edit::Builder edit) { return FillRenameAll(core, wanted, edit.initRenameAll()); }));
  co_return OkStatus();
}

}  // namespace tusk::dfs::namenode
