// The door of every other program: the mount, by the system calls that programs make.
#include <dirent.h>
#include <fcntl.h>
#include <grp.h>
#include <pwd.h>
#include <sys/fsuid.h>
#include <sys/stat.h>
#include <sys/xattr.h>
#include <unistd.h>

#include <array>
#include <cstdio>
#include <map>
#include <sstream>

#include "common/base/try.h"
#include "dfs/protocol/path.h"
#include "tests/integration/conformance/doors.h"

namespace tusk::testing {
namespace {

constexpr mode_t kFileMode = 0666, kDirectoryMode = 0777;

Status Called(bool good) { return good ? OkStatus() : FromDoor(errno, std::strerror(errno)); }

// This thread's calls to file systems are made as another user.
class ActingAs {
 public:
  explicit ActingAs(uid_t user) : before_(static_cast<uid_t>(::setfsuid(user))) {}
  ~ActingAs() { ::setfsuid(before_); }
  ActingAs(const ActingAs&) = delete;

 private:
  const uid_t before_;
};

class FuseFile final : public Reader, public Writer {
 public:
  explicit FuseFile(int fd) : fd_(fd) {}
  ~FuseFile() override {
    if (fd_ >= 0) ::close(fd_);
  }
  Result<std::string> Read(size_t bytes) override {
    std::string out(bytes, '\0');
    size_t done = 0;
    while (done < bytes) {
      const ssize_t count = ::read(fd_, out.data() + done, bytes - done);
      if (count < 0) return Called(false);
      if (count == 0) break;
      done += static_cast<size_t>(count);
    }
    out.resize(done);
    return out;
  }
  Status Seek(uint64_t offset) override { return Called(::lseek(fd_, static_cast<off_t>(offset), SEEK_SET) >= 0); }
  Status Write(const std::string& bytes) override {
    return Called(::write(fd_, bytes.data(), bytes.size()) == static_cast<ssize_t>(bytes.size()));
  }
  Status Flush() override { return Called(::fsync(fd_) == 0); }
  Status Close() override { return Called(::close(std::exchange(fd_, -1)) == 0); }

 private:
  int fd_;
};

class FuseSubject final : public Subject {
 public:
  FuseSubject(std::string mount_point, uid_t user) : mount_point_(std::move(mount_point)), user_(user) {}

  Result<dfs::FileStatus> Stat(const std::string& path) override {
    const ActingAs acting(user_);
    struct stat file {};
    TUSK_TRY(Called(::stat(Local(path).c_str(), &file) == 0));
    const auto millis = [](const timespec& time) { return time.tv_sec * 1000 + time.tv_nsec / 1'000'000; };
    dfs::FileStatus status;
    status.path = path;
    status.is_directory = S_ISDIR(file.st_mode);
    status.length = static_cast<uint64_t>(file.st_size);
    if (const passwd* owner = ::getpwuid(file.st_uid)) status.owner = owner->pw_name;
    if (const group* owning = ::getgrgid(file.st_gid)) status.group = owning->gr_name;
    status.mode = static_cast<uint16_t>(file.st_mode & 07777);
    status.modified_ms = millis(file.st_mtim);
    status.accessed_ms = millis(file.st_atim);
    return status;
  }
  Result<std::vector<std::string>> List(const std::string& path) override {
    const ActingAs acting(user_);
    const std::unique_ptr<DIR, int (*)(DIR*)> directory(::opendir(Local(path).c_str()), &::closedir);
    if (!directory) return Called(false);
    std::vector<std::string> names;
    while (const dirent* entry = ::readdir(directory.get())) {
      const std::string_view name = entry->d_name;
      if (name != "." && name != "..") names.emplace_back(name);
    }
    return names;
  }
  Status Mkdirs(const std::string& path) override {
    const ActingAs acting(user_);
    std::string made;
    int refused = 0;
    for (const std::string_view name : dfs::PathComponents(path)) {
      (made += '/') += name;
      refused = ::mkdir(Local(made).c_str(), kDirectoryMode) == 0 ? 0 : errno;
      if (refused != 0 && refused != EEXIST) break;
    }
    struct stat there {};
    if (refused == EEXIST && ::stat(Local(path).c_str(), &there) == 0 && S_ISDIR(there.st_mode)) refused = 0;
    return refused == 0 ? OkStatus() : FromDoor(refused, "mkdir " + made);
  }
  Result<std::unique_ptr<Writer>> Create(const std::string& path, bool overwrite) override {
    return Opened<Writer>(path, O_WRONLY | O_CREAT | (overwrite ? O_TRUNC : O_EXCL));
  }
  Result<std::unique_ptr<Writer>> Append(const std::string& path) override { return Opened<Writer>(path, O_WRONLY | O_APPEND); }
  Result<std::unique_ptr<Reader>> Open(const std::string& path) override {
    // open(2) takes a directory for reading; read(2) does not.
    struct stat there {};
    const ActingAs acting(user_);
    if (::stat(Local(path).c_str(), &there) == 0 && S_ISDIR(there.st_mode)) return FromDoor(EISDIR, path + " is a directory");
    return Opened<Reader>(path, O_RDONLY);
  }
  Status Rename(const std::string& from, const std::string& to) override {
    const ActingAs acting(user_);
    return Called(::renameat2(AT_FDCWD, Local(from).c_str(), AT_FDCWD, Local(to).c_str(), RENAME_NOREPLACE) == 0);
  }
  Status Replace(const std::string& from, const std::string& to) override {
    const ActingAs acting(user_);
    return Called(::rename(Local(from).c_str(), Local(to).c_str()) == 0);
  }
  Status Delete(const std::string& path, bool recursive) override {
    struct stat there {};
    const ActingAs acting(user_);
    TUSK_TRY(Called(::lstat(Local(path).c_str(), &there) == 0));
    if (!S_ISDIR(there.st_mode)) return Called(::unlink(Local(path).c_str()) == 0);
    if (recursive) {  // as rm -r does it
      TUSK_ASSIGN(const std::vector<std::string> names, List(path));
      for (const std::string& name : names) TUSK_TRY(Delete(dfs::JoinDfsPath(path, name), true));
    }
    return Called(::rmdir(Local(path).c_str()) == 0);
  }
  Status Truncate(const std::string& path, uint64_t length) override {
    const ActingAs acting(user_);
    return Called(::truncate(Local(path).c_str(), static_cast<off_t>(length)) == 0);
  }
  Status SetPermission(const std::string& path, uint16_t mode) override {
    const ActingAs acting(user_);
    return Called(::chmod(Local(path).c_str(), mode) == 0);
  }
  Status SetOwner(const std::string& path, const std::string& owner, const std::string& group) override {
    const ActingAs acting(user_);
    const uid_t user = owner.empty() ? static_cast<uid_t>(-1) : ::getpwnam(owner.c_str())->pw_uid;
    const gid_t owning = group.empty() ? static_cast<gid_t>(-1) : ::getgrnam(group.c_str())->gr_gid;
    return Called(::chown(Local(path).c_str(), user, owning) == 0);
  }
  Status SetTimes(const std::string& path, int64_t modified_ms, int64_t accessed_ms) override {
    const ActingAs acting(user_);
    const auto time = [](int64_t ms) { return timespec{ms / 1000, ms % 1000 * 1'000'000}; };
    const timespec times[2] = {time(accessed_ms), time(modified_ms)};
    return Called(::utimensat(AT_FDCWD, Local(path).c_str(), times, 0) == 0);
  }
  Status CreateSymlink(const std::string& target, const std::string& link) override {
    const ActingAs acting(user_);
    return Called(::symlink(target.c_str(), Local(link).c_str()) == 0);
  }
  Result<std::string> ReadLink(const std::string& path) override {
    const ActingAs acting(user_);
    std::string target(4096, '\0');
    const ssize_t size = ::readlink(Local(path).c_str(), target.data(), target.size());
    TUSK_TRY(Called(size >= 0));
    target.resize(static_cast<size_t>(size));
    return target;
  }
  // By the programs that people use: the package acl.
  Status ChangeAcl(const std::string& path, dfs::AclChange change, const std::string& entries) override {
    static const std::map<dfs::AclChange, std::string> kOptions = {{dfs::AclChange::kModify, "-m "},
                                                                   {dfs::AclChange::kRemoveEntries, "-x "},
                                                                   {dfs::AclChange::kRemoveDefault, "-k"},
                                                                   {dfs::AclChange::kRemoveAll, "-b"},
                                                                   {dfs::AclChange::kReplace, "--set "}};
    return Run("setfacl " + kOptions.at(change) + entries + " '" + Local(path) + "'").status();
  }
  Result<std::string> GetAcl(const std::string& path) override {
    TUSK_ASSIGN(const std::string lines, Run("getfacl -cEp '" + Local(path) + "'"));
    const bool masked = lines.find("\nmask::") != std::string::npos;
    std::string text;
    std::istringstream all(lines);
    for (std::string line; std::getline(all, line);) {
      const bool is_mode = line.starts_with("user::") || line.starts_with("mask::") || line.starts_with("other::") ||
                           (line.starts_with("group::") && !masked);
      if (!line.empty() && !is_mode) text += (text.empty() ? "" : ",") + line;
    }
    return text;
  }
  Status SetXattr(const std::string& path, const dfs::Xattr& xattr, dfs::XattrWrite how) override {
    const ActingAs acting(user_);
    const int flags = how == dfs::XattrWrite::kAny ? 0 : how == dfs::XattrWrite::kCreate ? XATTR_CREATE : XATTR_REPLACE;
    return Called(::setxattr(Local(path).c_str(), xattr.name.c_str(), xattr.value.data(), xattr.value.size(), flags) == 0);
  }
  Result<std::string> GetXattr(const std::string& path, const std::string& name) override {
    const ActingAs acting(user_);
    std::string value(dfs::kMaxXattrBytes, '\0');
    const ssize_t size = ::getxattr(Local(path).c_str(), name.c_str(), value.data(), value.size());
    TUSK_TRY(Called(size >= 0));
    value.resize(static_cast<size_t>(size));
    return value;
  }
  Result<std::vector<std::string>> ListXattrs(const std::string& path) override {
    const ActingAs acting(user_);
    std::string list(64 << 10, '\0');
    const ssize_t size = ::listxattr(Local(path).c_str(), list.data(), list.size());
    TUSK_TRY(Called(size >= 0));
    std::vector<std::string> names;
    for (size_t at = 0; at < static_cast<size_t>(size); at += names.back().size() + 1) names.emplace_back(list.c_str() + at);
    return names;
  }
  Status RemoveXattr(const std::string& path, const std::string& name) override {
    const ActingAs acting(user_);
    return Called(::removexattr(Local(path).c_str(), name.c_str()) == 0);
  }

 private:
  static Result<std::string> Run(const std::string& command) {
    FILE* const program = ::popen((command + " 2>&1").c_str(), "re");
    std::string said;
    std::array<char, 4096> piece{};
    while (const size_t count = std::fread(piece.data(), 1, piece.size(), program)) said.append(piece.data(), count);
    if (::pclose(program) != 0) return Internal(command + ": " + said);
    return said;
  }
  std::string Local(const std::string& path) const { return mount_point_ + path; }
  template <class Side>
  Result<std::unique_ptr<Side>> Opened(const std::string& path, int flags) {
    const ActingAs acting(user_);
    const int fd = ::open(Local(path).c_str(), flags | O_CLOEXEC, kFileMode);
    TUSK_TRY(Called(fd >= 0));
    return std::unique_ptr<Side>(std::make_unique<FuseFile>(fd));
  }
  const std::string mount_point_;
  const uid_t user_;
};

}  // namespace

std::unique_ptr<Subject> OpenFuse(const std::string& mount_point, const std::string& user) {
  return std::make_unique<FuseSubject>(mount_point, user.empty() ? ::geteuid() : ::getpwnam(user.c_str())->pw_uid);
}

}  // namespace tusk::testing
