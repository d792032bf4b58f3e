#include "dfs/mount/hidden_files.h"

#include <utility>

#include "common/base/clock.h"
#include "common/base/try.h"
#include "dfs/protocol/path.h"

namespace tusk::dfs::mount {
namespace {

// If an earlier deletion has the name, the time is appended, as the NameNode does it.
Status RenameInTrash(FileSystem& fs, const std::string& path, const std::string& name) {
  const std::string wanted = JoinDfsPath(PathParent(path), name);
  Status renamed = fs.Rename(path, wanted, Existing::kRefuse);
  if (renamed.code() != Code::kAlreadyExists) return renamed;
  return fs.Rename(path, wanted + std::to_string(Clock::System().WallMillis()), Existing::kRefuse);
}

}  // namespace

void HiddenFiles::NoteRename(const std::shared_ptr<FileSystem>& fs, const std::string& from, const std::string& to) {
  // A hidden file is hidden once more if somebody deletes it by its hidden name.
  const std::optional<Deletion> earlier = Take(from);
  if (!PathName(to).starts_with(".fuse_hidden")) return;
  const std::lock_guard lock(mutex_);
  deletions_[std::string(PathName(to))] = earlier.value_or(Deletion{fs, std::string(PathName(from))});
}

Status HiddenFiles::Delete(FileSystem& caller, const std::string& path) {
  const std::optional<Deletion> deletion = Take(path);
  FileSystem& fs = deletion ? *deletion->fs : caller;
  TUSK_ASSIGN(const Removal removal, fs.Delete(path, false, Trash::kUse));
  if (!removal.existed) return NotFound(path + " does not exist");
  return deletion && !removal.trash.empty() ? RenameInTrash(fs, removal.trash, deletion->name) : OkStatus();
}

std::optional<HiddenFiles::Deletion> HiddenFiles::Take(const std::string& path) {
  const std::lock_guard lock(mutex_);
  auto entry = deletions_.extract(std::string(PathName(path)));
  return entry ? std::optional(std::move(entry.mapped())) : std::nullopt;
}

}  // namespace tusk::dfs::mount
