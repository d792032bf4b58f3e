#include "sqlgateway/tools/pig/runtime/local_files.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <filesystem>
#include <utility>

#include "common/base/try.h"
#include "common/storage/disk.h"
#include "dfs/protocol/path.h"
#include "mapreduce/io/local_stream.h"

namespace tusk::sql::pig {
namespace {

using dfs::FileStatus;
using std::string;

Status NotInLocalMode(std::string_view what) { return {Code::kUnimplemented, "Pig's local mode has no " + string(what)}; }
Status LocalCall(int result, const string& what) { return result == 0 ? OkStatus() : FromErrno(errno, what); }

Status RenameLocal(const string& from, const string& to, bool replaces) {
  storage::Disk& disk = storage::Disk::Posix();
  const auto source = disk.Stat(from);
  if (source.ok() && source->is_directory) TUSK_TRY(disk.SyncDirectory(from));
  int result = ::renameat2(AT_FDCWD, from.c_str(), AT_FDCWD, to.c_str(), replaces ? 0 : RENAME_NOREPLACE);
  // Some file systems, such as NFS, do not know the flag.
  if (result != 0 && errno == EINVAL) {
    if (disk.Stat(to).ok()) return AlreadyExists(to + " exists");
    result = ::rename(from.c_str(), to.c_str());
  }
  TUSK_TRY(LocalCall(result, "cannot rename " + from + " to " + to));
  return disk.SyncDirectory(storage::ParentPath(to));
}

class LocalPigOutput final : public dfs::OutputStream {
 public:
  LocalPigOutput(std::unique_ptr<dfs::OutputStream> file, dfs::CreateOptions options)
      : file_(std::move(file)), options_(std::move(options)) {}
  Status Write(std::span<const std::byte> data) override { return file_->Write(data); }
  Status Flush() override { return OkStatus(); }
  Status Sync() override { return file_->Sync(); }
  Status Close() override {
    if (options_.durable.value_or(true)) TUSK_TRY(Sync());
    return options_.becomes.empty() ? OkStatus() : RenameLocal(file().path, options_.becomes, options_.overwrite);
  }
  uint64_t position() const override { return file_->position(); }
  const FileStatus& file() const override { return file_->file(); }

 private:
  const std::unique_ptr<dfs::OutputStream> file_;
  const dfs::CreateOptions options_;
};

class LocalFiles final : public dfs::FileSystem {
 public:
  string Uri() const override { return "file:"; }
  string HomeDirectory() const override {
    std::error_code error;
    return std::filesystem::current_path(error);
  }

  Result<FileStatus> Stat(const string& path) override { return Describe(path, true); }
  Result<FileStatus> StatLink(const string& path) override { return Describe(path, false); }
  Result<bool> Exists(const string& path) override {
    const auto status = Stat(path);
    if (status.ok() || (status.status().code() != Code::kNotFound && status.status().code() != Code::kNotADirectory))
      TUSK_TRY(status.status());
    return status.ok();
  }

  Result<std::vector<FileStatus>> List(const string& path) override {
    TUSK_ASSIGN(const FileStatus status, Stat(path));
    if (!status.is_directory) return std::vector{status};
    std::vector<FileStatus> entries;
    std::error_code error;
    for (std::filesystem::directory_iterator entry(path, error), end; !error && entry != end; entry.increment(error)) {
      const auto child = StatLink(entry->path());
      if (child.ok()) entries.push_back(*child);
      if (!child.ok() && child.status().code() != Code::kNotFound) return child.status();
    }
    if (error) return FromErrno(error.value(), "cannot list " + path);
    std::ranges::sort(entries, {}, &FileStatus::path);
    return entries;
  }
  Result<dfs::ListPage> ListFrom(const string& path, const string& start_after, uint32_t) override {
    TUSK_ASSIGN(auto entries, List(path));
    std::erase_if(entries, [&](const FileStatus& entry) { return dfs::PathName(entry.path) <= start_after; });
    return dfs::ListPage{std::move(entries)};
  }
  Result<std::vector<dfs::LocatedFile>> ListLocated(const string& path) override {
    TUSK_ASSIGN(const auto entries, List(path));
    std::vector<dfs::LocatedFile> located;
    for (const FileStatus& entry : entries) located.push_back({entry, {}});
    return located;
  }
  Result<dfs::LocatedFile> Locate(const string& path, uint64_t, uint64_t) override {
    TUSK_ASSIGN(FileStatus status, Stat(path));
    return dfs::LocatedFile{std::move(status), {}};
  }

  Status Mkdirs(const string& path, bool parents, std::optional<dfs::NewMode> mode) override {
    if (parents && !mode) return disk_.CreateDirectories(path);
    if (parents) TUSK_TRY(disk_.CreateDirectories(storage::ParentPath(path)));
    return LocalCall(::mkdir(path.c_str(), mode ? mode->mode : 0777), "cannot make " + path);
  }
  Result<std::unique_ptr<dfs::OutputStream>> Create(const string& path, const dfs::CreateOptions& options) override {
    const string& target = options.becomes.empty() ? path : options.becomes;
    if (!options.overwrite && StatLink(target).ok()) return AlreadyExists(target + " exists");
    if (options.create_parents) TUSK_TRY(disk_.CreateDirectories(storage::ParentPath(path)));
    TUSK_ASSIGN(auto file, mr::CreateLocal(disk_, path));
    return std::unique_ptr<dfs::OutputStream>(std::make_unique<LocalPigOutput>(std::move(file), options));
  }
  using dfs::FileSystem::Open;
  Result<std::unique_ptr<dfs::InputStream>> Open(const string& path) override {
    TUSK_ASSIGN(const FileStatus status, Stat(path));
    if (status.is_directory) return Status(Code::kIsADirectory, path + " is a directory");
    if (status.under_construction) return InvalidArgument(path + " is a pipe or a device; copy its bytes to a file first");
    return mr::OpenLocal(disk_, path);
  }
  Status Rename(const string& from, const string& to, dfs::Existing existing) override {
    const auto target = Stat(to);
    const bool moves_into = existing == dfs::Existing::kMoveInto && target.ok() && target->is_directory;
    return RenameLocal(from, moves_into ? dfs::JoinDfsPath(to, dfs::PathName(from)) : to, existing == dfs::Existing::kReplace);
  }
  Status RenameAll(const std::vector<dfs::RenameStep>& steps) override {
    for (size_t done = 0; done < steps.size(); ++done) {
      const Status renamed = RenameLocal(steps[done].from, steps[done].to, false);
      if (renamed.ok()) continue;
      for (; done > 0; --done) TUSK_TRY(RenameLocal(steps[done - 1].to, steps[done - 1].from, false));
      return renamed;
    }
    return OkStatus();
  }
  Result<dfs::Removal> Delete(const string& path, bool recursive, dfs::Trash) override {
    std::error_code error;
    const bool existed = recursive ? std::filesystem::remove_all(path, error) > 0 : std::filesystem::remove(path, error);
    if (error) return FromErrno(error.value(), "cannot delete " + path);
    return dfs::Removal{existed, ""};
  }
  Status SetPermission(const string& path, uint16_t mode) override {
    return LocalCall(::chmod(path.c_str(), mode), "cannot change " + path);
  }
  Status CheckAccess(const string& path, uint8_t access) override {
    return LocalCall(::access(path.c_str(), access), "cannot use " + path);
  }
  Result<dfs::ContentSummary> Summary(const string& path) override {
    TUSK_ASSIGN(const FileStatus status, StatLink(path));
    if (!status.is_directory) return dfs::ContentSummary{.length = status.length, .files = 1, .space_consumed = status.length};
    TUSK_ASSIGN(const auto entries, List(path));
    dfs::ContentSummary sum{.directories = 1};
    for (const FileStatus& entry : entries) {
      TUSK_ASSIGN(const dfs::ContentSummary part, Summary(entry.path));
      sum.space_consumed = sum.length += part.length;
      sum.files += part.files;
      sum.directories += part.directories;
    }
    return sum;
  }

  Result<dfs::FsStats> Stats() override { return NotInLocalMode("statistics"); }
  Status CreateSymlink(const string&, const string&, bool) override { return NotInLocalMode("new symbolic links"); }
  Result<dfs::LocatedPage> ListLocatedFrom(const string&, const string&) override { return NotInLocalMode("blocks"); }
  Result<std::unique_ptr<dfs::OutputStream>> Append(const string&) override { return NotInLocalMode("append"); }
  Status Truncate(const string&, uint64_t) override { return NotInLocalMode("truncate"); }
  Status Concat(const string&, const std::vector<string>&) override { return NotInLocalMode("concat"); }
  Result<bool> RecoverLease(const string&) override { return NotInLocalMode("leases"); }
  Result<dfs::Expunged> Expunge(bool) override { return NotInLocalMode("trash"); }
  Status SetOwner(const string&, const string&, const string&) override { return NotInLocalMode("chown"); }
  Result<dfs::AclStatus> GetAcl(const string&) override { return NotInLocalMode("ACLs"); }
  Status ChangeAcl(const string&, dfs::AclChange, const dfs::AclEntries&) override { return NotInLocalMode("ACLs"); }
  Result<std::vector<dfs::Xattr>> GetXattrs(const string&, const std::vector<string>&) override {
    return NotInLocalMode("attributes");
  }
  Result<std::vector<string>> ListXattrs(const string&) override { return NotInLocalMode("attributes"); }
  Status SetXattr(const string&, const dfs::Xattr&, dfs::XattrWrite) override { return NotInLocalMode("attributes"); }
  Status RemoveXattr(const string&, const string&) override { return NotInLocalMode("attributes"); }
  Status SetReplication(const string&, uint16_t) override { return NotInLocalMode("replication"); }
  Status SetTimes(const string&, int64_t, int64_t) override { return NotInLocalMode("changes of times"); }
  Status SetQuota(const string&, int64_t, int64_t) override { return NotInLocalMode("quotas"); }
  Status SetUserQuota(const string&, int64_t, int64_t) override { return NotInLocalMode("quotas"); }
  Result<dfs::UserQuotas> ListUserQuotas() override { return NotInLocalMode("quotas"); }
  Status SetStoragePolicy(const string&, uint8_t) override { return NotInLocalMode("storage policies"); }
  Status SatisfyStoragePolicy(const string&) override { return NotInLocalMode("storage policies"); }
  Result<dfs::FileChecksum> Checksum(const string&, dfs::ChecksumKind) override { return NotInLocalMode("checksums"); }
  Status AllowSnapshots(const string&, bool) override { return NotInLocalMode("snapshots"); }
  Result<string> CreateSnapshot(const string&, const string&) override { return NotInLocalMode("snapshots"); }
  Status RenameSnapshot(const string&, const string&, const string&) override { return NotInLocalMode("snapshots"); }
  Status DeleteSnapshot(const string&, const string&) override { return NotInLocalMode("snapshots"); }
  Result<std::vector<dfs::SnapshotStatus>> Snapshots(const string&) override { return NotInLocalMode("snapshots"); }
  Result<std::vector<dfs::SnapshottableDirectory>> SnapshottableDirectories() override { return NotInLocalMode("snapshots"); }
  Result<std::vector<dfs::SnapshotChange>> DiffSnapshots(const string&, const string&, const string&) override {
    return NotInLocalMode("snapshots");
  }
  Status Publish(const string&, uint64_t, const string&, const std::vector<dfs::PublishMove>&, const std::vector<string>&,
                 const string&) override {
    return NotInLocalMode("jobs");
  }

 private:
  // A pipe or a device has no final length, like a file that is being written.
  static Result<FileStatus> Describe(const string& path, bool follows) {
    struct stat facts {};
    TUSK_TRY(LocalCall(follows ? ::stat(path.c_str(), &facts) : ::lstat(path.c_str(), &facts), "cannot find " + path));
    FileStatus status;
    status.path = path;
    status.inode = dfs::InodeId(facts.st_ino);
    status.is_directory = S_ISDIR(facts.st_mode);
    status.length = S_ISREG(facts.st_mode) ? static_cast<uint64_t>(facts.st_size) : 0;
    status.under_construction = !status.is_directory && !S_ISREG(facts.st_mode) && !S_ISLNK(facts.st_mode);
    status.replication = 1;
    status.modified_ms = facts.st_mtim.tv_sec * 1000 + facts.st_mtim.tv_nsec / 1'000'000;
    status.owner = std::to_string(facts.st_uid);
    status.group = std::to_string(facts.st_gid);
    status.mode = static_cast<uint16_t>(facts.st_mode & 01777);
    if (std::error_code error; S_ISLNK(facts.st_mode)) status.symlink = std::filesystem::read_symlink(path, error);
    return status;
  }

  storage::Disk& disk_ = storage::Disk::Posix();
};

}  // namespace

std::shared_ptr<dfs::FileSystem> MakeLocalFiles() { return std::make_shared<LocalFiles>(); }

}  // namespace tusk::sql::pig
