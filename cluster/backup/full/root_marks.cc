#include "cluster/backup/full/root_marks.h"

#include "common/base/field_codec.h"
#include "common/base/random.h"
#include "common/base/try.h"
#include "dfs/protocol/restore_mark.h"

namespace tusk::cluster::backup {
namespace {

constexpr uint64_t kMaxPausedWorkBytes = 64 << 20;

}  // namespace

Result<RootMarks> ReadRootMarks(dfs::FileSystem& files) {
  TUSK_ASSIGN(const std::vector<dfs::Xattr> xattrs, files.GetXattrs("/", {}));
  RootMarks marks{.backup = dfs::FindBackupRecord(xattrs)};
  for (const dfs::Xattr& xattr : xattrs) {
    if (xattr.name == dfs::kRestoreMark) marks.restored = xattr.value;
    if (xattr.name == dfs::kRestoringMark) marks.restoring = xattr.value;
  }
  TUSK_ASSIGN(marks.is_trial, files.Exists(dfs::kTrialRestoreFile));
  return marks;
}

Result<PausedWork> ReadPausedWork(dfs::FileSystem& files) {
  TUSK_ASSIGN(const std::string bytes, dfs::ReadWholeFile(files, dfs::kTrialRestoreFile, kMaxPausedWorkBytes));
  std::optional<PausedWork> work = DecodeFields<PausedWork>(bytes);
  if (!work)
    return Corruption(std::string(dfs::kTrialRestoreFile) +
                      " is malformed; delete it, and resume the flows with `tusk flow resume`");
  return *std::move(work);
}

Status WritePausedWork(dfs::FileSystem& files, const std::string& path, const PausedWork& work) {
  return dfs::WriteWholeFile(files, path + "." + std::to_string(SecureRandom64()), EncodeFields(work),
                             {.overwrite = true, .create_parents = false, .durable = true, .becomes = path});
}

}  // namespace tusk::cluster::backup
