// getattr and its kin: length, rights, owners, times, extended attributes, and the space of the whole file system.
#include <sys/statvfs.h>
#include <sys/xattr.h>

#include <algorithm>
#include <cstring>

#include "common/base/try.h"
#include "dfs/client/copied_record.h"
#include "dfs/client/lookup.h"
#include "dfs/mount/file_status.h"
#include "dfs/mount/mount.h"
#include "dfs/mount/posix_acl.h"
#include "dfs/protocol/object_record.h"

namespace tusk::dfs::mount {

struct stat ToStat(const FileStatus& file, Mount& mount) {
  constexpr uint64_t kSectorBytes = 512;
  constexpr int64_t kMillisASecond = 1000, kNanosAMilli = 1'000'000;
  const auto time = [](int64_t ms) { return timespec{ms / kMillisASecond, ms % kMillisASecond * kNanosAMilli}; };
  struct stat status {};
  status.st_ino = file.inode.value();
  status.st_mode = file.is_directory ? S_IFDIR | file.mode : S_IFREG | file.mode;
  if (!file.symlink.empty()) status.st_mode = S_IFLNK | 0777;
  status.st_nlink = 1;  // of directories too: "not counted" to those who look for subdirectories by it
  status.st_uid = mount.users.Id(file.owner);
  status.st_gid = mount.groups.Id(file.group);
  status.st_size = static_cast<off_t>(file.symlink.empty() ? file.length : file.symlink.size());
  status.st_blocks = static_cast<blkcnt_t>((file.length + kSectorBytes - 1) / kSectorBytes);
  status.st_mtim = status.st_ctim = time(file.modified_ms);
  status.st_atim = time(file.accessed_ms);
  return status;
}

namespace {

// Of a file that is being written the NameNode knows the finished blocks only.
Status LearnLength(Mount& mount, FileSystem& fs, const std::string& path, FileStatus& file) {
  if (file.is_directory || !file.symlink.empty()) return OkStatus();
  const auto writer = mount.writers.Find(file.inode);
  const auto length = writer ? writer->length() : std::nullopt;
  if (length) {
    file.length = *length;
  } else if (file.under_construction) {
    const auto stream = fs.Open(path);  // asks a DataNode; who may not read the file sees what is finished
    TUSK_ASSIGN(const bool is_readable, WasFound(stream.status()));
    if (is_readable) file.length = (*stream)->length();
  }
  return OkStatus();
}

// Before Linux 6.6, a write with direct_io leaves the pages that readers have cached. Only a new time makes the kernel drop them.
void SetTimeOfLastWrite(Mount& mount, InodeId file, struct stat* status) {
  constexpr int64_t kNanosASecond = 1'000'000'000;
  const auto writer = mount.writers.Find(file);
  const int64_t time_ns = writer ? writer->written_at_ns() : 0;
  if (time_ns != 0) status->st_mtim = status->st_ctim = timespec{time_ns / kNanosASecond, time_ns % kNanosASecond};
}

int GetAttributes(const char* path, struct stat* status, fuse_file_info* info) {
  return Do("getattr", path, [&](Mount& mount, const auto& fs) -> Status {
    auto created = info != nullptr ? reinterpret_cast<OpenFile*>(info->fh)->TakeCreated() : std::nullopt;
    if (!created) {
      TUSK_ASSIGN(created, fs->StatLink(path));  // the kernel follows symlinks by itself
      TUSK_TRY(LearnLength(mount, *fs, path, *created));
    }
    *status = ToStat(*created, mount);
    SetTimeOfLastWrite(mount, created->inode, status);
    return OkStatus();
  });
}

// What only the owner may do is "not permitted" in POSIX, and cp -p and tar go on after that.
int OwnersOnly(int answer) { return answer == -EACCES ? -EPERM : answer; }

int ChangeMode(const char* path, mode_t mode, fuse_file_info*) {
  return OwnersOnly(
      Do("chmod", path, [&](Mount&, const auto& fs) { return fs->SetPermission(path, static_cast<uint16_t>(mode & 07777)); }));
}

int ChangeOwner(const char* path, uid_t user, gid_t group, fuse_file_info*) {
  return OwnersOnly(Do("chown", path, [&](Mount& mount, const auto& fs) -> Status {
    TUSK_ASSIGN(const FileStatus file, fs->StatLink(path));
    if (!file.symlink.empty()) return OkStatus();  // cp -a, tar and rsync ask for it; whose a symlink is means nothing
    const std::string owner = user == static_cast<uid_t>(-1) ? "" : mount.users.Name(user);
    const std::string owning = group == static_cast<gid_t>(-1) ? "" : mount.groups.Name(group);
    return owner.empty() && owning.empty() ? OkStatus() : fs->SetOwner(path, owner, owning);
  }));
}

Status CloseWriterOf(Mount& mount, FileSystem& fs, const std::string& path) {
  if (mount.writers.empty()) return OkStatus();
  TUSK_ASSIGN(const FileStatus file, fs.StatLink(path));
  const auto writer = mount.writers.Find(file.inode);
  return writer ? writer->Close() : OkStatus();
}

int SetTimes(const char* path, const timespec times[2], fuse_file_info*) {
  return OwnersOnly(Do("utimens", path, [&](Mount& mount, const auto& fs) -> Status {
    const auto millis = [](const timespec& time) -> int64_t {
      if (time.tv_nsec == UTIME_OMIT) return -1;
      if (time.tv_nsec == UTIME_NOW) return Clock::System().WallMillis();
      return time.tv_sec * 1000 + time.tv_nsec / 1'000'000;
    };
    // The end of a writing sets the time too, and cp -p and tar set theirs before.
    TUSK_TRY(CloseWriterOf(mount, *fs, path));
    return fs->SetTimes(path, millis(times[1]), millis(times[0]));
  }));
}

int CheckAccess(const char* path, int mask) {
  return Do("access", path, [&](Mount&, const auto& fs) { return fs->CheckAccess(path, static_cast<uint8_t>(mask & 7)); });
}

int TellSpace(const char* path, struct statvfs* space) {
  return Do("statfs", path, [&](Mount&, const auto& fs) -> Status {
    constexpr uint64_t kUnit = 4096;
    TUSK_ASSIGN(const FsStats stats, fs->Stats());
    space->f_bsize = space->f_frsize = kUnit;
    space->f_blocks = stats.capacity / kUnit;
    // What other programs take on the DataNodes' disks is neither free nor ours: df counts it as used.
    space->f_bfree = space->f_bavail = stats.remaining / kUnit;
    space->f_namemax = kMaxNameBytes;
    return OkStatus();
  });
}

std::optional<AclScope> AclOf(std::string_view name) {
  if (name == kAccessAcl) return AclScope::kAccess;
  if (name == kDefaultAcl) return AclScope::kDefault;
  return std::nullopt;
}

// The kernel asks for one of these at every write: no answer needs the NameNode.
bool IsNeverThere(std::string_view name) {
  return name.starts_with("security.") || (name.starts_with("system.") && !AclOf(name));
}

Result<std::string> ReadAcl(Mount& mount, FileSystem& fs, const std::string& path, AclScope scope) {
  TUSK_ASSIGN(const AclStatus acl, fs.GetAcl(path));
  if (std::none_of(acl.entries.begin(), acl.entries.end(), [&](const AclEntry& entry) { return entry.scope == scope; })) {
    return FailedPrecondition(path + " has mode bits only");
  }
  return ToKernelAcl(WholeAcl(acl.mode, acl.entries), scope, mount.users, mount.groups);
}

// Back to mode bits, of which the group's are its own, not the mask's.
Status RemoveAcl(FileSystem& fs, const std::string& path, AclScope scope) {
  if (scope == AclScope::kDefault) return fs.ChangeAcl(path, AclChange::kRemoveDefault, {});
  TUSK_ASSIGN(const AclStatus acl, fs.GetAcl(path));
  AclEntries whole = WholeAcl(acl.mode, acl.entries);
  std::erase_if(whole, [](const AclEntry& entry) {
    return entry.scope != AclScope::kAccess || !entry.name.empty() || entry.type == AclType::kMask;
  });
  return fs.ChangeAcl(path, AclChange::kReplace, whole);
}

int NoSuchAttribute(int answer) { return answer == -EBUSY ? -ENODATA : answer; }

// Into a buffer of the caller's, or with size 0 how large it has to be.
int Fill(std::string_view bytes, char* buffer, size_t size) {
  if (size == 0) return static_cast<int>(bytes.size());
  if (bytes.size() > size) return -ERANGE;
  std::memcpy(buffer, bytes.data(), bytes.size());
  return static_cast<int>(bytes.size());
}

int GetXattr(const char* path, const char* name, char* value, size_t size) {
  if (IsNeverThere(name)) return -ENODATA;
  std::string bytes;
  const int answer = Do("getxattr", path, [&](Mount& mount, const auto& fs) -> Status {
    if (const auto scope = AclOf(name)) {
      TUSK_ASSIGN(bytes, ReadAcl(mount, *fs, path, *scope));
      return OkStatus();
    }
    TUSK_ASSIGN(const std::vector<Xattr> found, fs->GetXattrs(path, {name}));
    if (found.empty()) return FailedPrecondition(std::string(path) + " has no " + name);
    bytes = found.front().value;
    return OkStatus();
  });
  return answer == 0 ? Fill(bytes, value, size) : NoSuchAttribute(answer);
}

int SetXattr(const char* path, const char* name, const char* value, size_t size, int flags) {
  if (IsNeverThere(name)) return -ENOTSUP;
  const XattrWrite how = flags == XATTR_CREATE    ? XattrWrite::kCreate
                         : flags == XATTR_REPLACE ? XattrWrite::kReplace
                                                  : XattrWrite::kAny;
  const int answer = Do("setxattr", path, [&](Mount& mount, const auto& fs) -> Status {
    const auto scope = AclOf(name);
    // Only a closed file can have the record of an S3 object, and cp sets attributes before it closes its copy.
    if (name == kObjectRecordXattr) TUSK_TRY(CloseWriterOf(mount, *fs, path));
    if (!scope) return SetCopiedXattr(*fs, path, {name, std::string(value, size)}, how);
    TUSK_ASSIGN(const AclEntries entries, FromKernelAcl({value, size}, *scope, mount.users, mount.groups));
    return fs->ChangeAcl(path, AclChange::kReplace, entries);
  });
  if (answer != -EBUSY) return OwnersOnly(answer);
  return how == XattrWrite::kCreate ? -EEXIST : how == XattrWrite::kReplace ? -ENODATA : -ENOSPC;  // the last: too many of them
}

int ListXattrs(const char* path, char* names, size_t size) {
  std::string list;
  const int answer = Do("listxattr", path, [&](Mount&, const auto& fs) -> Status {
    TUSK_ASSIGN(const FileStatus file, fs->StatLink(path));
    if (!file.symlink.empty()) return OkStatus();  // cp -a and rsync -X ask for its own: it has none
    TUSK_ASSIGN(const std::vector<std::string> found, fs->ListXattrs(path));
    for (const std::string& name : found) {
      if (!IsNeverThere(name)) (list += name) += '\0';
    }
    return OkStatus();
  });
  return answer == 0 ? Fill(list, names, size) : answer;
}

int RemoveXattr(const char* path, const char* name) {
  return NoSuchAttribute(Do("removexattr", path, [&](Mount&, const auto& fs) {
    const auto scope = AclOf(name);
    return scope ? RemoveAcl(*fs, path, *scope) : fs->RemoveXattr(path, name);
  }));
}

}  // namespace

void SetAttributeOperations(fuse_operations& operations) {
  operations.getattr = GetAttributes;
  operations.chmod = ChangeMode;
  operations.chown = ChangeOwner;
  operations.utimens = SetTimes;
  operations.access = CheckAccess;
  operations.statfs = TellSpace;
  operations.getxattr = GetXattr;
  operations.setxattr = SetXattr;
  operations.listxattr = ListXattrs;
  operations.removexattr = RemoveXattr;
}

}  // namespace tusk::dfs::mount
