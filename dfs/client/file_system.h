// The DFS for programs: a blocking API, used by job tasks, the shell and gateways.
//
//   TUSK_ASSIGN(auto fs, dfs::FileSystem::Connect(options));
//   TUSK_ASSIGN(auto out, fs->Create("/logs/today", {}));
//   TUSK_TRY(out->Write(bytes));
//   TUSK_TRY(out->Close());          // durable: on disk at every replica of the pipeline
//
// Errors: as dfs/protocol/namenode.capnp says for each method; kUnavailable when the NameNode cannot be reached within
//         dfs.client_timeout.
// Thread: FileSystem from any thread; one stream from one thread at a time (InputStream::ReadAt from several).
// Owner:  streams keep the FileSystem alive. It has one loop thread for requests, started at the first use (so a process may fork
//         before).
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"
#include "common/config/config.h"
#include "common/net/endpoint.h"
#include "dfs/protocol/acl.h"
#include "dfs/protocol/storage_policy.h"
#include "dfs/protocol/trash.h"
#include "dfs/protocol/types.h"
#include "dfs/protocol/xattr.h"

namespace tusk::dfs {

struct ClientOptions {
  net::Endpoint namenode;
  std::string user;          // empty: the login name
  uint16_t umask = 022;      // permission bits that new files and directories lack
  std::string host;          // where this client runs; empty: unknown
  uint64_t block_size = 0;   // of new files; 0: the cluster's
  uint16_t replication = 0;  // 0: the cluster's
  uint32_t packet_bytes = 1 << 20;
  uint32_t chunk_bytes = 16 << 10;
  uint32_t window_packets = 16;
  uint32_t ahead_packets = 16;  // of the next block, that a writer may fill while the last one goes to the disks
  bool local_reads = true;      // of DataNodes on this machine: from their files
  bool hedged_reads = true;     // ask a second replica when the first is unusually slow
  std::chrono::milliseconds timeout{60'000};
  std::chrono::milliseconds data_timeout{20'000};
  std::chrono::milliseconds peer_silence{1'000};
  std::chrono::milliseconds first_contact{
      0};  // patience with a NameNode that never answered; 0: timeout (tools want to know soon)
  std::chrono::milliseconds lease_renewal{20'000};  // while files are open for writing
  bool durable_close = true;                        // dfs.durable_close, of files that do not say
  bool wait_out_safe_mode = true;                   // false: kSafeMode at once, as the shell wants
  // All NameNodes of a group. The list is ignored unless it contains `namenode`, so that setting `namenode` alone is enough to
  // reach another cluster.
  std::vector<net::Endpoint> namenodes{};
  std::string nameservice{};   // the NAME of hdfs://NAME; empty: none
  bool standby_reads = false;  // dfs.standby_reads
  // This is paths.old_cluster_names. Like `nameservice`, it is ignored when `namenodes` is.
  std::vector<std::string> old_names{};
  static Result<ClientOptions> FromConfig(const config::Config& config);
  // The addresses that the client tries.
  std::vector<net::Endpoint> NameNodes() const;
};

struct NewMode {  // permission bits of what is made
  uint16_t mode = 0;
  uint16_t unmasked = 0;  // before the maker's umask: what counts in a directory with a default ACL
};

struct CreateOptions {
  bool overwrite = false;
  bool create_parents = true;
  uint64_t block_size = 0;
  uint16_t replication = 0;
  // Write is called at once: the first block comes with the answer, which saves a request (and costs one if nothing is written).
  bool bytes_follow = false;
  // Whether the end of each block, and so Close, waits until every replica is on disk; nothing: dfs.durable_close. Relaxed: until
  // every replica is in memory; a power cut in the next seconds may take what Sync was not called for, and Sync promises the
  // block being written only.
  std::optional<bool> durable{};
  std::optional<NewMode> mode{};  // nothing: 0666, without the client's umask
  // Another path in the same directory, which Close gives the file, in one step, and which `overwrite` is about. Until then only
  // its writer has a use for the file: when that one is gone for good, it is deleted. Empty: it keeps its path.
  std::string becomes{};
  uint8_t storage_policy = kNoStoragePolicy;  // the default stands for that of the directory
  std::string placement{};                    // one of dfs/protocol/placement_hints.h; empty prefers this host
};

class OutputStream {
 public:
  virtual ~OutputStream() =
      default;  // abandons an unclosed file: it stays under construction until its lease ends or it is deleted
  virtual Status Write(std::span<const std::byte> data) = 0;
  Status Write(std::string_view text) { return Write(std::as_bytes(std::span(text))); }
  virtual Status Flush() = 0;  // hflush: at every replica of the pipeline, in memory; a reader that opens the file now sees it
  virtual Status Sync() = 0;   // hsync: on disk at every replica: in the file whatever happens to the writer
  // Durable (CreateOptions::durable) and complete; further writes fail. After a failure the file ends where its replicas agree.
  virtual Status Close() = 0;
  virtual uint64_t position() const = 0;
  // As it was when it was opened. Its inode tells it from a file that takes its path later.
  virtual const FileStatus& file() const = 0;
};

struct ReadRange {
  uint64_t offset = 0;  // in the file
  std::span<std::byte> out;
  size_t done = 0;  // bytes read: fewer than asked for only at the end of the file
};

class InputStream {
 public:
  virtual ~InputStream() = default;
  // Up to out.size() bytes from the current position; 0 only at the end of the file.
  virtual Result<size_t> Read(std::span<std::byte> out) = 0;
  // Positional; does not move the position; short only at the end of the file. Any thread.
  virtual Result<size_t> ReadAt(uint64_t offset, std::span<std::byte> out) = 0;
  // Several ranges at once, in any order: near ones become one request, and requests wait for each other's disks, not in turn.
  // After an error `done` tells nothing. Any thread.
  virtual Status ReadVec(std::span<ReadRange> ranges);
  virtual Status Seek(uint64_t offset) = 0;
  virtual uint64_t position() const = 0;
  virtual uint64_t length() const = 0;
  virtual const FileStatus& file() const = 0;  // as OutputStream::file
  // Before the first read, for a caller that has other work and tries again itself: a read does not wait for a DataNode to return.
  virtual void FailFast() {}
};

// What a rename does where its target exists.
enum class Existing {
  kMoveInto,  // a directory takes the source in, as `mv` does; else refuse
  kRefuse,    // kAlreadyExists
  kReplace,   // in the same step: a file by a file, an empty directory by a directory; else kNotADirectory, kIsADirectory,
              // kNotEmpty
};

struct FsStats {  // bytes of all live DataNodes, replicas counted
  uint64_t capacity = 0, used = 0, remaining = 0;
};

struct ContentSummary {
  uint64_t length = 0, files = 0, directories = 0, space_consumed = 0;
  int64_t quota = kNoQuota, space_quota = kNoQuota;  // limits of the directory itself: names; bytes times replicas
  int64_t quota_used = 0, space_quota_used = 0;      // what counts against them, if there are any
};

struct UserQuota {
  std::string user;
  int64_t names = 0, space = 0;                            // used: directories and files; bytes times replicas
  int64_t names_quota = kNoQuota, space_quota = kNoQuota;  // limits
};
struct UserQuotas {
  std::vector<UserQuota> users;
  uint64_t uncounted = 0;  // about as many names are not in these figures yet
};

enum class ChecksumKind {
  kComposite,  // crc32c of the whole content
  kHdfsMd5,    // as well, bit for bit, what HDFS shows for the same bytes in blocks of the same size
};

struct FileChecksum {
  std::string algorithm = "COMPOSITE-CRC32C";
  uint32_t crc32c = 0;  // of the whole content, independent of blocks and chunks
  uint64_t length = 0;
  std::string hdfs{};  // kHdfsMd5: in hexadecimal, as `hadoop fs -checksum` prints it
};

// What happens to deleted files where the cluster has a trash (dfs.trash_interval).
enum class Trash {
  kUse,   // they move to /user/NAME/.Trash of the caller and stay there for a while
  kSkip,  // for what nobody will miss, and for room that is needed now
};
struct Removal {
  bool existed = false;  // false: there was nothing to delete
  std::string trash;     // the path where it lies now; empty: nowhere
};

struct RenameStep {
  std::string from, to;  // `to`: the new path itself
  // Marks `from` as staged output. It gets the group, ACL and mode that it would have got if this client had created it at `to`,
  // and so does everything below it. Replicas then move, in the background, to where the storage policy of `to` wants them.
  bool inherits = false;
  std::optional<uint16_t> umask{};  // for what inherits; nothing: the client's
  bool operator==(const RenameStep&) const = default;
};

struct PublishMove {
  std::string from;  // absolute path of a finished file
  std::string name;  // a path relative to the published directory, such as "part-0" or "models/a"
};

struct SnapshottableDirectory {
  FileStatus status;
  uint32_t snapshots = 0;
};
struct SnapshotStatus {
  FileStatus status;    // of the directory in it; its path is that of the snapshot
  uint64_t number = 0;  // later ones have higher numbers
  int64_t created_ms = 0;
};
struct SnapshotChange {
  enum class Kind { kModified, kCreated, kDeleted, kRenamed };
  Kind kind = Kind::kModified;
  std::string path;      // below the directory; empty: itself
  std::string target{};  // kRenamed: where to
  bool operator==(const SnapshotChange&) const = default;
};

struct ListPage {
  std::vector<FileStatus> entries;
  bool more = false;  // after the last of them
};

struct LocatedFile {
  FileStatus status;
  std::vector<LocatedBlock> blocks;
};

struct LocatedPage {
  std::vector<LocatedFile> entries;
  bool more = false;  // after the last of them
};

class FileSystem {  // as many functions as HDFS has operations
 public:
  virtual ~FileSystem() = default;
  static Result<std::shared_ptr<FileSystem>> Connect(ClientOptions options);

  // "hdfs://NAME", or "hdfs://host:port" of the first NameNode if the file system has no name, and "/user/NAME" of the caller:
  // where relative paths of tools begin. No request.
  virtual std::string Uri() const = 0;
  // The addresses that the client was given. A path may name any of them instead of Uri().
  virtual std::vector<net::Endpoint> NameNodes() const { return {}; }
  // Returns the other names that mean this cluster in a path (paths.old_cluster_names).
  virtual std::vector<std::string> OldNames() const { return {}; }
  virtual std::string HomeDirectory() const = 0;
  virtual Result<FsStats> Stats() = 0;

  virtual Result<FileStatus> Stat(const std::string& path) = 0;
  virtual Result<bool> Exists(const std::string& path) = 0;
  // A name that leads to `target`, a path that need not exist: absolute, or from the link's directory. The NameNode follows links
  // wherever they stand in a path (kInvalidArgument: more than 40), but StatLink, Rename, Delete and SetTimes mean one that a
  // path ends at itself, and listings show the links that lie in a directory. kAlreadyExists.
  virtual Status CreateSymlink(const std::string& target, const std::string& link, bool create_parents = false) = 0;
  virtual Result<FileStatus> StatLink(const std::string& path) = 0;  // FileStatus::symlink: where it leads
  Result<std::string> ReadLink(const std::string& path);             // kInvalidArgument: it is no symlink
  // One request's worth of a listing: the children after this name (empty: from the first) in the order of their names' bytes, at
  // most `limit` and at most dfs.list_limit of the NameNode (0: that many). A file lists itself. Memory stays that of a page
  // however large the directory is; names that come or go meanwhile are seen or not, each other one exactly once.
  virtual Result<ListPage> ListFrom(const std::string& path, const std::string& start_after, uint32_t limit) = 0;
  // All children, page after page.
  virtual Result<std::vector<FileStatus>> List(const std::string& path) = 0;
  virtual Result<std::vector<LocatedFile>> ListLocated(const std::string& path) = 0;
  virtual Result<LocatedPage> ListLocatedFrom(const std::string& path, const std::string& start_after) = 0;
  virtual Result<LocatedFile> Locate(const std::string& path, uint64_t offset = 0, uint64_t length = UINT64_MAX) = 0;
  // Many files with few blocks, in few requests: for who will Open them one after the other. One that cannot be read has no path.
  virtual Result<std::vector<LocatedFile>> LocateAll(const std::vector<std::string>& paths);
  virtual Status Mkdirs(const std::string& path, bool parents = true, std::optional<NewMode> mode = {}) = 0;
  virtual Result<std::unique_ptr<OutputStream>> Create(const std::string& path, const CreateOptions& options = {}) = 0;
  // Writes at the end of a closed file. kLeaseConflict: somebody writes it; one silent beyond dfs.lease_soft_limit loses it.
  virtual Result<std::unique_ptr<OutputStream>> Append(const std::string& path) = 0;
  // Cuts a closed file; returns when it is closed again. kInvalidArgument: it is shorter.
  virtual Status Truncate(const std::string& path, uint64_t length) = 0;
  // Moves the blocks of the sources, in order, to the end of the target and removes the sources; all or nothing, no byte is
  // copied.
  virtual Status Concat(const std::string& target, const std::vector<std::string>& sources) = 0;
  // Takes a file from its writer. True: it is closed; false: its last block is being recovered, ask again.
  virtual Result<bool> RecoverLease(const std::string& path) = 0;
  // A file that is being written is seen as long as its replicas had it at this moment (Flush).
  virtual Result<std::unique_ptr<InputStream>> Open(const std::string& path) = 0;
  // As LocateAll told lately, without asking again.
  virtual Result<std::unique_ptr<InputStream>> Open(const LocatedFile& file) { return Open(file.status.path); }
  virtual Status Rename(const std::string& from, const std::string& to, Existing existing = Existing::kMoveInto) = 0;
  // All these files and folders take their new names in one step, or none does; at most 1000. In this order: what one leaves is free for the next.
  // kAlreadyExists: a new name is taken when its turn comes; kNotFound; kFailedPrecondition: a file is being written.
  virtual Status RenameAll(const std::vector<RenameStep>&) {
    return Status(Code::kUnimplemented, "this file system cannot rename several files in one step; rename them one by one");
  }
  // kNotEmpty; kFailedPrecondition: it cannot go to the trash, for example because it contains it. What is in a trash, or skips
  // it, is deleted for good.
  virtual Result<Removal> Delete(const std::string& path, bool recursive, Trash trash) = 0;
  Result<bool> Delete(const std::string& path, bool recursive);  // Trash::kUse; true: it existed
  // The caller's trash: what was deleted lately becomes a checkpoint, and checkpoints that are too old are deleted for good;
  // immediately: all that is in the trash is.
  virtual Result<Expunged> Expunge(bool immediately) = 0;
  // kPermissionDenied: not the owner's; an owner is given by the superuser only, a group by the owner to one of their own. Empty
  // names stay as they are.
  virtual Status SetPermission(const std::string& path, uint16_t mode) = 0;
  virtual Status SetOwner(const std::string& path, const std::string& owner, const std::string& group) = 0;
  // Access control lists; the owner changes them. kInvalidArgument: the list would break a rule (acl.h). Changes that
  // take no entries are given none.
  virtual Result<AclStatus> GetAcl(const std::string& path) = 0;
  virtual Status ChangeAcl(const std::string& path, AclChange change, const AclEntries& entries) = 0;
  // Extended attributes, by name (xattr.h). Get: those named, or all that the caller may know of; kFailedPrecondition: one is not
  // there. List: names only, which needs no right to read the file.
  virtual Result<std::vector<Xattr>> GetXattrs(const std::string& path, const std::vector<std::string>& names) = 0;
  virtual Result<std::vector<std::string>> ListXattrs(const std::string& path) = 0;
  virtual Status SetXattr(const std::string& path, const Xattr& xattr, XattrWrite how) = 0;
  virtual Status RemoveXattr(const std::string& path, const std::string& name) = 0;
  // Whether the caller may read (4), write (2), execute (1), or what the sum says. kPermissionDenied: no.
  virtual Status CheckAccess(const std::string& path, uint8_t access) = 0;
  virtual Status SetReplication(const std::string& path, uint16_t replication) = 0;
  virtual Status SetTimes(const std::string& path, int64_t modified_ms, int64_t accessed_ms) = 0;
  // Limits for the tree of a directory; kNoQuota: none; kKeepQuota: as it is. The superuser's. kNotADirectory.
  virtual Status SetQuota(const std::string& path, int64_t names, int64_t space) = 0;
  // Limits for all that a user owns, wherever it lies; the superuser's.
  virtual Status SetUserQuota(const std::string& user, int64_t names, int64_t space) = 0;
  // While anybody has such a limit: what each user uses, by name; who is not the superuser sees themselves.
  virtual Result<UserQuotas> ListUserQuotas() = 0;
  // The storage policy (storage_policy.h) of a file, or of what comes into a directory; kNoStoragePolicy: that of the directory
  // above again. Replicas that there are stay where they are until SatisfyStoragePolicy has those below the path moved, in the
  // background.
  virtual Status SetStoragePolicy(const std::string& path, uint8_t policy) = 0;
  virtual Status SatisfyStoragePolicy(const std::string& path) = 0;
  virtual Result<ContentSummary> Summary(const std::string& path) = 0;
  virtual Result<FileChecksum> Checksum(const std::string& path, ChecksumKind kind) = 0;
  Result<FileChecksum> Checksum(const std::string& path) { return Checksum(path, ChecksumKind::kComposite); }
  // Snapshots of a directory, which are read below its `.snapshot`. The superuser allows them; disallowing fails while there are
  // some (kFailedPrecondition). The rest is the owner's; kFailedPrecondition: not allowed there.
  virtual Status AllowSnapshots(const std::string& path, bool allow) = 0;
  virtual Result<std::string> CreateSnapshot(const std::string& path, const std::string& name) = 0;  // its path; "": by the time
  virtual Status RenameSnapshot(const std::string& path, const std::string& name, const std::string& new_name) = 0;
  virtual Status DeleteSnapshot(const std::string& path, const std::string& name) = 0;
  virtual Result<std::vector<SnapshotStatus>> Snapshots(const std::string& path) = 0;  // by path, as the next one
  virtual Result<std::vector<SnapshottableDirectory>> SnapshottableDirectories() = 0;  // the caller's own; the superuser's: all
  // What changed between two snapshots, by path; an empty name is the directory as it is now.
  virtual Result<std::vector<SnapshotChange>> DiffSnapshots(const std::string& path, const std::string& from,
                                                            const std::string& to) = 0;
  // See PublishRequest in namenode.capnp: a job's output becomes visible in one step, as if this client had created it there.
  virtual Status Publish(const std::string& job, uint64_t epoch, const std::string& directory,
                         const std::vector<PublishMove>& moves, const std::vector<std::string>& markers,
                         const std::string& delete_tree) = 0;
  // Publishes with this umask instead of the client's, for a daemon that publishes on behalf of a job's submitter.
  virtual Status PublishWithUmask(uint16_t /*umask*/, const std::string& /*job*/, uint64_t /*epoch*/,
                                  const std::string& /*directory*/, const std::vector<PublishMove>& /*moves*/,
                                  const std::vector<std::string>& /*markers*/, const std::string& /*delete_tree*/) {
    return Status(Code::kUnimplemented, "this file system cannot publish with another umask than its own");
  }
  // Sets a directory's own erasure coding policy, or without a code removes it. What is below the directory follows in the
  // background. kFailedPrecondition: there is none to remove.
  virtual Status SetErasurePolicy(const std::string& /*path*/, std::optional<ErasureCode> /*code*/) {
    return Status(Code::kUnimplemented, "this file system has no erasure coding");
  }
  // Returns the policy that applies to a file or directory, whether or not its blocks are encoded yet.
  virtual Result<ErasurePolicy> GetErasurePolicy(const std::string& /*path*/) {
    return Status(Code::kUnimplemented, "this file system has no erasure coding");
  }
};

// Whole small files: configuration, reports, binaries.
Result<std::string> ReadWholeFile(FileSystem& fs, const std::string& path, uint64_t max_bytes);
Status WriteWholeFile(FileSystem& fs, const std::string& path, std::string_view bytes, const CreateOptions& options);

}  // namespace tusk::dfs
