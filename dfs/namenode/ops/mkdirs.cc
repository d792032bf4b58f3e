// mkdirs: a directory, and its missing parents when asked.
#include "dfs/namenode/ops/operation.h"
#include "dfs/protocol/path.h"

namespace tusk::dfs::namenode {

Status ApplyMkdirs(Transaction& tx, const EditContext& context, const NewDirectory& directory) {
  const std::string_view path = directory.path;
  TUSK_ASSIGN(Walk walk, WalkPath(tx, path));
  TUSK_TRY(CheckAccess(tx, context.who, path, {.parent = walk.exists() ? uint8_t{0} : kWrite}));
  if (walk.exists()) {
    if (walk.last_is_directory() && directory.with_parents) return OkStatus();
    return AlreadyExists("cannot make directory " + std::string(path) + ": a " +
                         (walk.last_is_directory() ? "directory" : "file") + " of this name exists; choose another path");
  }
  if (walk.followed() && WalkPath(tx, path, AtEnd::kLink)->exists()) {
    return AlreadyExists("cannot make directory " + std::string(path) +
                         ": a symbolic link of this name exists, and leads to nothing; choose another path");
  }
  if (!walk.parent_exists() && !directory.with_parents) {
    return NotFound("cannot make directory " + std::string(path) + ": " + std::string(PathParent(path)) +
                    " does not exist; make it first, or ask for missing parents (-p)");
  }
  const uint16_t unmasked = directory.unmasked != 0 ? directory.unmasked : directory.mode;
  // The directories on the way are their maker's to use, whatever the last one shall be.
  const auto passable = [](uint16_t mode) { return static_cast<uint16_t>((mode & 0777) | 0300); };
  AddMissingParents(tx, walk, {context.who.user, passable(directory.mode), context.time_ms, passable(unmasked)});
  AddMissingDirectories(tx, walk, {context.who.user, directory.mode, context.time_ms, unmasked});
  return OkStatus();
}

Status Apply(Transaction& tx, const EditContext& context, EditOf<EditKind::MKDIRS> entry, Answer&) {
  const auto edit = entry.getMkdirs();
  return ApplyMkdirs(tx, context, {BytesOf(edit.getPath()), edit.getParents(), edit.getMode(), edit.getUnmasked()});
}

Task<Status> Serve(Core& core, const CallContext&, Request<kMkdirs> request, Reply<kMkdirs>) {
  TUSK_CO_ASSIGN(const std::string path, NormalizePath(ToView(request.getPath())));
  TUSK_CO_TRY(CheckNewPath(core, path));
  TUSK_CO_TRY(co_await Mutate(core, request.getCaller(), [&](edit::Edit::Builder edit) {
    auto mkdirs = edit.initMkdirs();
    mkdirs.setPath(DataOf(path));
    mkdirs.setParents(request.getParents());
    mkdirs.setMode(request.getMode() & 07777);
    mkdirs.setUnmasked(request.getUnmasked() & 07777);
    return OkStatus();
  }));
  co_return OkStatus();
}

}  // namespace tusk::dfs::namenode
