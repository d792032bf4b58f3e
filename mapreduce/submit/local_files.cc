#include "mapreduce/submit/local_files.h"

#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <utility>

#include "common/base/try.h"
#include "common/storage/disk.h"
#include "dfs/protocol/path.h"
#include "mapreduce/io/local_stream.h"
#include "mapreduce/submit/local_rename.h"

namespace tusk::mr {
namespace {

// Jobs cut and pack their input by this size, as they do by the block size of the DFS.
constexpr uint64_t kLocalBlockBytes = 128 << 20;

Status NotForLocalFiles(std::string_view what) {
  return {Code::kUnimplemented, "the local file system has no " + std::string(what) + "; use a path of the DFS"};
}

Status StatusOfCall(int result, std::string_view action, const std::string& path) {
  const int error = errno;
  return result == 0 ? OkStatus() : FromErrno(error, "cannot " + std::string(action) + " " + path);
}

class LocalFileOutput final : public dfs::OutputStream {
 public:
  // `finish` is the last step of Close.
  LocalFileOutput(std::unique_ptr<dfs::OutputStream> stream, dfs::FileStatus file, bool durable, std::function<Status()> finish)
      : stream_(std::move(stream)), file_(std::move(file)), durable_(durable), finish_(std::move(finish)) {}
  Status Write(std::span<const std::byte> data) override { return stream_->Write(data); }
  Status Flush() override { return stream_->Flush(); }
  Status Sync() override { return stream_->Sync(); }
  Status Close() override {
    if (durable_) TUSK_TRY(Sync());
    TUSK_TRY(stream_->Close());
    return finish_();
  }
  uint64_t position() const override { return stream_->position(); }
  const dfs::FileStatus& file() const override { return file_; }

 private:
  const std::unique_ptr<dfs::OutputStream> stream_;
  const dfs::FileStatus file_;
  const bool durable_;
  const std::function<Status()> finish_;
};

// Adds the file's path and inode to a local stream.
class LocalFileInput final : public dfs::InputStream {
 public:
  LocalFileInput(std::unique_ptr<dfs::InputStream> stream, dfs::FileStatus file)
      : stream_(std::move(stream)), file_(std::move(file)) {}
  Result<size_t> Read(std::span<std::byte> out) override { return stream_->Read(out); }
  Result<size_t> ReadAt(uint64_t offset, std::span<std::byte> out) override { return stream_->ReadAt(offset, out); }
  Status Seek(uint64_t offset) override { return stream_->Seek(offset); }
  uint64_t position() const override { return stream_->position(); }
  uint64_t length() const override { return stream_->length(); }
  const dfs::FileStatus& file() const override { return file_; }

 private:
  const std::unique_ptr<dfs::InputStream> stream_;
  const dfs::FileStatus file_;
};

class MachineFiles final : public dfs::FileSystem {
  using FileStatus = dfs::FileStatus;
  using string = std::string;

 public:
  MachineFiles(string root, bool durable) : root_(std::move(root)), durable_(durable) {}

  string Uri() const override { return "file:"; }
  string HomeDirectory() const override {
    std::error_code error;
    return root_.empty() ? std::filesystem::current_path(error).string() : "/";
  }

  Result<FileStatus> Stat(const string& path) override { return Describe(path, &::stat); }
  Result<FileStatus> StatLink(const string& path) override { return Describe(path, &::lstat); }
  Result<bool> Exists(const string& path) override {
    const Status found = Stat(path).status();
    if (found.code() != Code::kNotFound && found.code() != Code::kNotADirectory) TUSK_TRY(found);
    return found.ok();
  }

  Result<std::vector<FileStatus>> List(const string& path) override {
    TUSK_ASSIGN(const FileStatus status, Stat(path));
    if (!status.is_directory) return std::vector{status};
    std::vector<FileStatus> entries;
    std::error_code error;
    for (std::filesystem::directory_iterator entry(Real(path), error), end; !error && entry != end; entry.increment(error)) {
      const auto child = StatLink(path / entry->path().filename());
      if (child.status().code() == Code::kNotFound) continue;
      TUSK_TRY(child.status());
      entries.push_back(*child);
    }
    if (error) return FromErrno(error.value(), "cannot list " + path);
    std::ranges::sort(entries, {}, &FileStatus::path);
    return entries;
  }
  Result<dfs::ListPage> ListFrom(const string& path, const string& start_after, uint32_t limit) override {
    TUSK_ASSIGN(auto entries, List(path));
    std::erase_if(entries, [&](const FileStatus& entry) { return dfs::PathName(entry.path) <= start_after; });
    const bool more = limit != 0 && entries.size() > limit;
    if (more) entries.resize(limit);
    return dfs::ListPage{std::move(entries), more};
  }
  Result<dfs::LocatedPage> ListLocatedFrom(const string& path, const string& start_after) override {
    TUSK_ASSIGN(dfs::ListPage page, ListFrom(path, start_after, 0));
    dfs::LocatedPage located;
    for (FileStatus& entry : page.entries) located.entries.push_back({std::move(entry), {}});
    return located;
  }
  Result<std::vector<dfs::LocatedFile>> ListLocated(const string& path) override {
    TUSK_ASSIGN(dfs::LocatedPage page, ListLocatedFrom(path, ""));
    return std::move(page.entries);
  }
  Result<dfs::LocatedFile> Locate(const string& path, uint64_t, uint64_t) override {
    TUSK_ASSIGN(FileStatus status, Stat(path));
    return dfs::LocatedFile{std::move(status), {}};
  }

  Status Mkdirs(const string& path, bool parents, std::optional<dfs::NewMode> mode) override {
    if (parents) {
      if (const auto found = Stat(path); found.ok() && found->is_directory) return OkStatus();
      TUSK_TRY(MakeParents(path));
    }
    TUSK_TRY(StatusOfCall(::mkdir(Real(path).c_str(), mode ? mode->mode : 0777), "create", path));
    return durable_ ? disk_.SyncDirectory(storage::ParentPath(Real(path))) : OkStatus();
  }
  Result<std::unique_ptr<dfs::OutputStream>> Create(const string& path, const dfs::CreateOptions& options) override {
    const string& target = options.becomes.empty() ? path : options.becomes;
    if (!options.overwrite && StatLink(target).ok()) return AlreadyExists(target + " exists");
    if (options.create_parents) TUSK_TRY(MakeParents(path));
    TUSK_ASSIGN(auto stream, CreateLocal(disk_, Real(path)));
    if (options.mode) TUSK_TRY(SetPermission(path, options.mode->mode));
    TUSK_ASSIGN(FileStatus file, Stat(path));
    const LocalRenameOptions how{.replaces = options.overwrite, .durable = durable_ && options.durable.value_or(true)};
    const auto finish = [from = Real(path), to = Real(target), how] {
      if (from != to) return RenameLocalPath(from, to, how);
      return how.durable ? storage::Disk::Posix().SyncDirectory(storage::ParentPath(to)) : OkStatus();
    };
    return std::unique_ptr<dfs::OutputStream>(
        std::make_unique<LocalFileOutput>(std::move(stream), std::move(file), how.durable, finish));
  }
  using dfs::FileSystem::Open;
  Result<std::unique_ptr<dfs::InputStream>> Open(const string& path) override {
    TUSK_ASSIGN(FileStatus status, Stat(path));
    if (status.is_directory) return Status(Code::kIsADirectory, path + " is a directory");
    if (status.under_construction) return InvalidArgument(path + " is a pipe or a device; copy its bytes to a file first");
    TUSK_ASSIGN(auto stream, OpenLocal(disk_, Real(path)));
    return std::unique_ptr<dfs::InputStream>(std::make_unique<LocalFileInput>(std::move(stream), std::move(status)));
  }
  Status Rename(const string& from, const string& to, dfs::Existing existing) override {
    const auto target = Stat(to);
    const bool moves_into = existing == dfs::Existing::kMoveInto && target.ok() && target->is_directory;
    return RenameLocalPath(Real(from), Real(moves_into ? dfs::JoinDfsPath(to, dfs::PathName(from)) : to),
                           {.replaces = existing == dfs::Existing::kReplace, .durable = durable_});
  }
  Status RenameAll(const std::vector<dfs::RenameStep>& steps) override {
    for (size_t done = 0; done < steps.size(); ++done) {
      const Status renamed = Rename(steps[done].from, steps[done].to, dfs::Existing::kRefuse);
      if (renamed.ok()) continue;
      const std::string& target = steps[done].to;
      for (; done > 0; --done) TUSK_TRY(Rename(steps[done - 1].to, steps[done - 1].from, dfs::Existing::kRefuse));
      if (renamed.code() != Code::kAlreadyExists) return renamed;
      return {Code::kAlreadyExists, Reason::kTargetExists, renamed.message(), target};
    }
    return OkStatus();
  }
  Result<dfs::Removal> Delete(const string& path, bool recursive, dfs::Trash) override {
    std::error_code error;
    const bool existed =
        recursive ? std::filesystem::remove_all(Real(path), error) > 0 : std::filesystem::remove(Real(path), error);
    if (error) return FromErrno(error.value(), "cannot delete " + path);
    return dfs::Removal{existed, ""};
  }
  // The output is gathered in a hidden directory beside its place, which is then renamed. A failure loses the staged files.
  Status Publish(const string&, uint64_t, const string& directory, const std::vector<dfs::PublishMove>& moves,
                 const std::vector<string>& markers, const string& delete_tree) override {
    if (StatLink(directory).ok()) return AlreadyExists("the output directory " + directory + " exists");
    const string hidden = HiddenSiblingOf(directory.substr(0, directory.find_last_not_of('/') + 1));
    Status published = Gather(hidden, moves, markers);
    if (published.ok()) published = Rename(hidden, directory, dfs::Existing::kRefuse);
    const string& unneeded = published.ok() ? delete_tree : hidden;
    const Status deleted = unneeded.empty() ? OkStatus() : Delete(unneeded, true, dfs::Trash::kSkip).status();
    return published.ok() ? deleted : published;
  }
  Status SetPermission(const string& path, uint16_t mode) override {
    return StatusOfCall(::chmod(Real(path).c_str(), mode), "change", path);
  }
  Status CheckAccess(const string& path, uint8_t access) override {
    return StatusOfCall(::access(Real(path).c_str(), access), "use", path);
  }
  Result<dfs::ContentSummary> Summary(const string& path) override {
    TUSK_ASSIGN(const FileStatus status, StatLink(path));
    if (!status.is_directory) return dfs::ContentSummary{.length = status.length, .files = 1, .space_consumed = status.length};
    TUSK_ASSIGN(const auto entries, List(path));
    dfs::ContentSummary sum{.directories = 1};
    for (const FileStatus& entry : entries) {
      TUSK_ASSIGN(const dfs::ContentSummary part, Summary(entry.path));
      sum.length += part.length;
      sum.space_consumed += part.space_consumed;
      sum.files += part.files;
      sum.directories += part.directories;
    }
    return sum;
  }

  Result<dfs::FsStats> Stats() override { return NotForLocalFiles("statistics"); }
  Status CreateSymlink(const string&, const string&, bool) override { return NotForLocalFiles("new symbolic links"); }
  Result<std::unique_ptr<dfs::OutputStream>> Append(const string&) override { return NotForLocalFiles("append"); }
  Status Truncate(const string&, uint64_t) override { return NotForLocalFiles("truncate"); }
  Status Concat(const string&, const std::vector<string>&) override { return NotForLocalFiles("concat"); }
  Result<bool> RecoverLease(const string&) override { return NotForLocalFiles("leases"); }
  Result<dfs::Expunged> Expunge(bool) override { return NotForLocalFiles("trash"); }
  Status SetOwner(const string&, const string&, const string&) override { return NotForLocalFiles("chown"); }
  Result<dfs::AclStatus> GetAcl(const string&) override { return NotForLocalFiles("ACLs"); }
  Status ChangeAcl(const string&, dfs::AclChange, const dfs::AclEntries&) override { return NotForLocalFiles("ACLs"); }
  Result<std::vector<dfs::Xattr>> GetXattrs(const string&, const std::vector<string>&) override {
    return NotForLocalFiles("attributes");
  }
  Result<std::vector<string>> ListXattrs(const string&) override { return NotForLocalFiles("attributes"); }
  Status SetXattr(const string&, const dfs::Xattr&, dfs::XattrWrite) override { return NotForLocalFiles("attributes"); }
  Status RemoveXattr(const string&, const string&) override { return NotForLocalFiles("attributes"); }
  Status SetReplication(const string&, uint16_t) override { return NotForLocalFiles("replication"); }
  Status SetTimes(const string&, int64_t, int64_t) override { return NotForLocalFiles("changes of times"); }
  Status SetQuota(const string&, int64_t, int64_t) override { return NotForLocalFiles("quotas"); }
  Status SetUserQuota(const string&, int64_t, int64_t) override { return NotForLocalFiles("quotas"); }
  Result<dfs::UserQuotas> ListUserQuotas() override { return NotForLocalFiles("quotas"); }
  Status SetStoragePolicy(const string&, uint8_t) override { return NotForLocalFiles("storage policies"); }
  Status SatisfyStoragePolicy(const string&) override { return NotForLocalFiles("storage policies"); }
  Result<dfs::FileChecksum> Checksum(const string&, dfs::ChecksumKind) override { return NotForLocalFiles("checksums"); }
  Status AllowSnapshots(const string&, bool) override { return NotForLocalFiles("snapshots"); }
  Result<string> CreateSnapshot(const string&, const string&) override { return NotForLocalFiles("snapshots"); }
  Status RenameSnapshot(const string&, const string&, const string&) override { return NotForLocalFiles("snapshots"); }
  Status DeleteSnapshot(const string&, const string&) override { return NotForLocalFiles("snapshots"); }
  Result<std::vector<dfs::SnapshotStatus>> Snapshots(const string&) override { return NotForLocalFiles("snapshots"); }
  Result<std::vector<dfs::SnapshottableDirectory>> SnapshottableDirectories() override { return NotForLocalFiles("snapshots"); }
  Result<std::vector<dfs::SnapshotChange>> DiffSnapshots(const string&, const string&, const string&) override {
    return NotForLocalFiles("snapshots");
  }

 private:
  string Real(const string& path) const { return root_.empty() ? path : root_ + "/" + path; }

  Status MakeParents(const string& path) {
    const string parent = storage::ParentPath(Real(path));
    if (durable_) return disk_.CreateDirectories(parent);
    std::error_code error;
    std::filesystem::create_directories(parent, error);
    return error ? FromErrno(error.value(), "cannot create the directory of " + path) : OkStatus();
  }

  Status Gather(const string& directory, const std::vector<dfs::PublishMove>& moves, const std::vector<string>& markers) {
    TUSK_TRY(Mkdirs(directory, true, std::nullopt));
    for (const dfs::PublishMove& move : moves) {
      const string to = dfs::JoinDfsPath(directory, move.name);
      TUSK_TRY(MakeParents(to));
      TUSK_TRY(Rename(move.from, to, dfs::Existing::kRefuse));
    }
    for (const string& marker : markers) TUSK_TRY(dfs::WriteWholeFile(*this, dfs::JoinDfsPath(directory, marker), "", {}));
    return OkStatus();
  }

  // A pipe or a device has no final length, like a file that is being written.
  Result<FileStatus> Describe(const string& path, int (*describe)(const char*, struct stat*)) const {
    struct stat facts {};
    TUSK_TRY(StatusOfCall(describe(Real(path).c_str(), &facts), "find", path));
    FileStatus status;
    status.path = path;
    status.inode = dfs::InodeId(facts.st_ino);
    status.is_directory = S_ISDIR(facts.st_mode);
    status.length = S_ISREG(facts.st_mode) ? static_cast<uint64_t>(facts.st_size) : 0;
    status.under_construction = !status.is_directory && !S_ISREG(facts.st_mode) && !S_ISLNK(facts.st_mode);
    status.block_size = kLocalBlockBytes;
    status.replication = 1;
    status.modified_ms = facts.st_mtim.tv_sec * 1000 + facts.st_mtim.tv_nsec / 1'000'000;
    status.owner = std::to_string(facts.st_uid);
    status.group = std::to_string(facts.st_gid);
    status.mode = static_cast<uint16_t>(facts.st_mode & 01777);
    if (std::error_code error; S_ISLNK(facts.st_mode)) status.symlink = std::filesystem::read_symlink(Real(path), error);
    return status;
  }

  const string root_;
  const bool durable_;
  storage::Disk& disk_ = storage::Disk::Posix();
};

}  // namespace

std::shared_ptr<dfs::FileSystem> LocalFileSystem() { return std::make_shared<MachineFiles>("", true); }

std::shared_ptr<dfs::FileSystem> TemporaryFileSystem(std::string directory) {
  return std::make_shared<MachineFiles>(std::move(directory), false);
}

}  // namespace tusk::mr
