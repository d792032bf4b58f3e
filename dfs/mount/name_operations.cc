// mkdir, symlink, readlink, unlink, rmdir, rename, and the listing of directories.
#include <sys/stat.h>

#include <cstdio>

#include "common/base/try.h"
#include "dfs/mount/directory_cursor.h"
#include "dfs/mount/file_status.h"
#include "dfs/mount/mount.h"
#include "dfs/protocol/path.h"

namespace tusk::dfs::mount {
namespace {

constexpr off_t kDots = 2;  // "." and ".." come before the entries

int MakeDirectory(const char* path, mode_t mode) {
  return Do("mkdir", path, [&](Mount&, const auto& fs) { return fs->Mkdirs(path, false, ModeOf(mode)); });
}

// A target is text, as over NFS: a path of this machine for who looks at it from here, one of the DFS for its other clients.
int MakeSymlink(const char* target, const char* path) {
  return Do("symlink", path, [&](Mount&, const auto& fs) { return fs->CreateSymlink(target, path); });
}

int ReadSymlink(const char* path, char* buffer, size_t size) {
  return Do("readlink", path, [&](Mount&, const auto& fs) -> Status {
    TUSK_ASSIGN(const std::string target, fs->ReadLink(path));
    buffer[target.copy(buffer, size - 1)] = '\0';
    return OkStatus();
  });
}

int RemoveFile(const char* path) {
  return Do("unlink", path, [&](Mount& mount, const auto& fs) { return mount.hidden.Delete(*fs, path); });
}

int RemoveDirectory(const char* path) {
  return Do("rmdir", path, [&](Mount&, const auto& fs) -> Status {
    TUSK_ASSIGN(const Removal removal, fs->Delete(path, false, Trash::kSkip));
    return removal.existed ? OkStatus() : NotFound(std::string(path) + " does not exist");
  });
}

int RenameTo(const char* from, const char* to, unsigned flags) {
  return Do("rename", from, [&](Mount& mount, const auto& fs) -> Status {
    const bool replace = (flags & RENAME_NOREPLACE) == 0;
    if ((flags & ~static_cast<unsigned>(RENAME_NOREPLACE)) != 0) {
      return InvalidArgument(std::string(from) + " and " + to + " cannot change places");
    }
    TUSK_TRY(fs->Rename(from, to, replace ? Existing::kReplace : Existing::kRefuse));
    mount.hidden.NoteRename(fs, from, to);
    return OkStatus();
  });
}

DirectoryCursor* CursorOf(fuse_file_info* info) { return reinterpret_cast<DirectoryCursor*>(info->fh); }

int OpenDirectory(const char* path, fuse_file_info* info) {
  return Do("opendir", path, [&](Mount&, const auto& fs) -> Status {
    TUSK_ASSIGN(auto cursor, DirectoryCursor::Open(fs, path));
    info->fh = reinterpret_cast<uint64_t>(cursor.release());
    return OkStatus();
  });
}

int ReadDirectory(const char* path, void* buffer, fuse_fill_dir_t fill, off_t offset, fuse_file_info* info,
                  fuse_readdir_flags flags) {
  return Do("readdir", path, [&](Mount& mount, const auto&) -> Status {
    for (off_t i = offset; i < kDots; ++i) {
      if (fill(buffer, i == 0 ? "." : "..", nullptr, i + 1, fuse_fill_dir_flags{}) != 0) return OkStatus();
    }
    const auto first = static_cast<uint64_t>(std::max<off_t>(0, offset - kDots));
    return CursorOf(info)->Read(first, [&](uint64_t number, const FileStatus& entry) {
      const struct stat status = ToStat(entry, mount);
      // A file that is being written is longer than the listing says: the kernel shall ask for it.
      const bool whole = (flags & FUSE_READDIR_PLUS) != 0 && !entry.under_construction;
      const std::string name(PathName(entry.path));
      return fill(buffer, name.c_str(), &status, static_cast<off_t>(number) + kDots + 1,
                  whole ? FUSE_FILL_DIR_PLUS : fuse_fill_dir_flags{}) == 0;
    });
  });
}

int CloseDirectory(const char*, fuse_file_info* info) {
  delete CursorOf(info);
  return 0;
}

int SyncDirectory(const char*, int, fuse_file_info*) { return 0; }  // each change was on disk when it was answered

}  // namespace

void SetNameOperations(fuse_operations& operations) {
  operations.mkdir = MakeDirectory;
  operations.symlink = MakeSymlink;
  operations.readlink = ReadSymlink;
  operations.unlink = RemoveFile;
  operations.rmdir = RemoveDirectory;
  operations.rename = RenameTo;
  operations.opendir = OpenDirectory;
  operations.readdir = ReadDirectory;
  operations.releasedir = CloseDirectory;
  operations.fsyncdir = SyncDirectory;
}

}  // namespace tusk::dfs::mount
