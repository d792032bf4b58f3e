#include "dfs/shell/preserve.h"

#include <fcntl.h>
#include <grp.h>
#include <pwd.h>
#include <sys/stat.h>
#include <unistd.h>

#include <filesystem>
#include <vector>

#include "common/base/try.h"
#include "dfs/client/copied_record.h"
#include "dfs/shell/local_file.h"

namespace tusk::dfs::shell {
namespace {

namespace stdfs = std::filesystem;

constexpr uint16_t kModeBits = 01777;

int64_t Millis(const timespec& time) { return static_cast<int64_t>(time.tv_sec) * 1000 + time.tv_nsec / 1'000'000; }

timespec Spec(int64_t ms) {
  return {.tv_sec = static_cast<time_t>(ms / 1000), .tv_nsec = static_cast<long>(ms % 1000 * 1'000'000)};
}

Status OwnAsFarAsAllowed(FileSystem& fs, const std::string& path, const std::string& owner, const std::string& group) {
  const Status both = fs.SetOwner(path, owner, group);
  if (both.code() != Code::kPermissionDenied) return both;
  const Status one = fs.SetOwner(path, "", group);
  return one.code() == Code::kPermissionDenied ? OkStatus() : one;
}

// A number where this machine has no name for it. The last one is remembered: the files of a tree mostly have one owner.
std::string UserName(uid_t id) {
  thread_local std::pair<uid_t, std::string> last{-1, ""};
  if (last.first == id) return last.second;
  passwd entry{}, *found = nullptr;
  std::vector<char> buffer(16 << 10);
  ::getpwuid_r(id, &entry, buffer.data(), buffer.size(), &found);
  last = {id, found == nullptr ? std::to_string(id) : found->pw_name};
  return last.second;
}

std::string GroupName(gid_t id) {
  thread_local std::pair<gid_t, std::string> last{-1, ""};
  if (last.first == id) return last.second;
  group entry{}, *found = nullptr;
  std::vector<char> buffer(64 << 10);
  ::getgrgid_r(id, &entry, buffer.data(), buffer.size(), &found);
  last = {id, found == nullptr ? std::to_string(id) : found->gr_name};
  return last.second;
}

uid_t UserId(const std::string& name) {
  passwd entry{}, *found = nullptr;
  std::vector<char> buffer(16 << 10);
  ::getpwnam_r(name.c_str(), &entry, buffer.data(), buffer.size(), &found);
  return found == nullptr ? static_cast<uid_t>(-1) : found->pw_uid;
}

gid_t GroupId(const std::string& name) {
  group entry{}, *found = nullptr;
  std::vector<char> buffer(64 << 10);
  ::getgrnam_r(name.c_str(), &entry, buffer.data(), buffer.size(), &found);
  return found == nullptr ? static_cast<gid_t>(-1) : found->gr_gid;
}

}  // namespace

Preserve ParsePreserve(std::string_view letters) {
  if (letters.empty()) return {.times = true, .ownership = true, .permission = true};
  const auto has = [&](char letter) { return letters.find(letter) != std::string_view::npos; };
  return {.times = has('t'), .ownership = has('o'), .permission = has('p') || has('a'), .acl = has('a'), .xattrs = has('x')};
}

Status PreserveInDfs(FileSystem& fs, const FileStatus& source, const std::string& to, const Preserve& what) {
  if (what.xattrs) {
    TUSK_ASSIGN(std::vector<Xattr> xattrs, fs.GetXattrs(source.path, {}));
    ExtractObjectRecord(&xattrs);
    for (const Xattr& xattr : xattrs) TUSK_TRY(fs.SetXattr(to, xattr, XattrWrite::kAny));
  }
  if (what.object_record) TUSK_TRY(CopyObjectRecord(fs, source, fs, to));
  if (what.permission) TUSK_TRY(fs.SetPermission(to, source.mode & kModeBits));
  if (what.acl && source.has_acl) {
    TUSK_ASSIGN(const AclStatus acl, fs.GetAcl(source.path));
    TUSK_TRY(fs.ChangeAcl(to, AclChange::kReplace, WholeAcl(acl.mode, acl.entries)));
  }
  if (what.times) TUSK_TRY(fs.SetTimes(to, source.modified_ms, source.accessed_ms));
  // Last: whoever is not the owner any more may do none of this.
  return what.ownership ? OwnAsFarAsAllowed(fs, to, source.owner, source.group) : OkStatus();
}

Result<FileStatus> LocalStatus(const std::string& path) {
  FileStatus status;
  status.path = path;
  if (path == kStandardStream) return status;
  struct stat info {};
  if (::stat(path.c_str(), &info) != 0) return LocalReadError(FromErrno(errno, "stat"), path);
  status.inode = InodeId(info.st_ino);
  status.is_directory = S_ISDIR(info.st_mode);
  status.length = static_cast<uint64_t>(info.st_size);
  status.modified_ms = Millis(info.st_mtim);
  status.accessed_ms = Millis(info.st_atim);
  status.owner = UserName(info.st_uid);
  status.group = GroupName(info.st_gid);
  status.mode = static_cast<uint16_t>(info.st_mode & kModeBits);
  std::error_code error;
  if (status.is_directory && stdfs::is_symlink(path, error)) status.symlink = stdfs::read_symlink(path, error).string();
  if (error) return LocalReadError(FromErrno(error.value(), "readlink"), path);
  return status;
}

Status PreserveToLocal(const FileStatus& source, const std::string& to) {
  std::error_code error;
  if (stdfs::is_other(to, error)) return OkStatus();
  const uid_t user = UserId(source.owner);
  const gid_t group = GroupId(source.group);
  // Before the mode: a change of owner takes bits away. Names that this machine does not know stay out (-1).
  if (::chown(to.c_str(), user, group) != 0 && ::chown(to.c_str(), static_cast<uid_t>(-1), group) != 0 && errno != EPERM) {
    return FromErrno(errno, "cannot set the owner of " + to);
  }
  if (::chmod(to.c_str(), source.mode & kModeBits) != 0) return FromErrno(errno, "cannot set the permissions of " + to);
  const timespec times[2] = {Spec(source.accessed_ms), Spec(source.modified_ms)};
  if (::utimensat(AT_FDCWD, to.c_str(), times, 0) == 0) return OkStatus();
  return FromErrno(errno, "cannot set the times of " + to);
}

}  // namespace tusk::dfs::shell
