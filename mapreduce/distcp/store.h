// The operations that a copy needs of a file system, which is a Tusk cluster or a WebHDFS server. They mean what the functions of
// dfs::FileSystem with the same names mean.
//
// Errors: as dfs::FileSystem. kNotFound always is the file system's own answer, never a failure to reach it.
// Thread: any.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "common/s3/account.h"
#include "dfs/client/atomic_file.h"
#include "dfs/client/file_system.h"
#include "mapreduce/distcp/webhdfs_login.h"

namespace tusk::mr::distcp {

using dfs::FileStatus;
using dfs::Sink;
// Passes all bytes of a file to the sink.
using Producer = std::function<Status(const Sink&)>;

// As a length: up to the end that the file has when it is opened.
inline constexpr uint64_t kToEnd = UINT64_MAX;

// For the path of each directory of a tree, its children or the reason why they are unknown.
using ChildrenByDirectory = std::map<std::string, Result<std::vector<FileStatus>>>;

class Store {
 public:
  virtual ~Store() = default;

  // Returns the scheme and the authority, such as "webhdfs://host:9870".
  virtual std::string Uri() const = 0;
  // Whether Checksum knows ChecksumKind::kComposite. WebHDFS has only HDFS's MD5, which depends on the block size.
  virtual bool HasCompositeChecksum() const = 0;
  // An object store has no attributes, and of the changes only uploads, Mkdirs and Delete. Not every object has a checksum.
  virtual bool IsObjectStore() const { return false; }
  // Returns null unless this is a Tusk cluster that is reached by its own protocol.
  virtual dfs::FileSystem* Dfs() const { return nullptr; }

  virtual Result<FileStatus> Stat(const std::string& path) = 0;
  virtual Result<FileStatus> StatLink(const std::string& path) = 0;
  virtual Result<dfs::ListPage> ListFrom(const std::string& directory, const std::string& start_after) = 0;
  // Lists a whole tree, and tells `progress` of each page's number of entries.
  // kUnimplemented: this store cannot, or not with so few requests, so its directories have to be listed one by one.
  virtual Result<ChildrenByDirectory> ListTree(const std::string& /*directory*/, size_t /*max_requests*/,
                                               const std::function<void(size_t)>& /*progress*/) {
    return Status(Code::kUnimplemented, Uri() + " lists one directory at a time");
  }
  // Passes on fewer bytes than `length` only if the file ends earlier.
  virtual Status Read(const std::string& path, uint64_t offset, uint64_t length, const Sink& sink) = 0;
  virtual Result<dfs::FileChecksum> Checksum(const std::string& path, dfs::ChecksumKind kind) = 0;
  virtual Result<dfs::AclEntries> GetAcl(const std::string& path) = 0;
  virtual Result<std::vector<dfs::Xattr>> GetXattrs(const std::string& path) = 0;
  // Whether the first of two snapshots of this directory was made after the second.
  virtual Result<bool> IsNewerSnapshot(const std::string& path, const std::string& first, const std::string& second) = 0;
  virtual Result<std::vector<dfs::SnapshotChange>> DiffSnapshots(const std::string& path, const std::string& from,
                                                                 const std::string& to) = 0;

  // After a failure, a part of the bytes may be in the file.
  virtual Status Create(const std::string& path, const dfs::CreateOptions& options, const Producer& producer) = 0;
  // Makes or replaces an object in one step, if the producer succeeds. `crc32c` is the checksum that its bytes must have.
  virtual Status Upload(const std::string& path, uint64_t /*expected_bytes*/, std::optional<uint32_t> /*crc32c*/,
                        const Producer&) {
    return Internal(path + " is not in an object store");
  }
  // Does the same for bytes that are in memory, without a copy of them.
  virtual Status UploadWhole(const std::string& path, std::string_view /*bytes*/) {
    return Internal(path + " is not in an object store");
  }
  virtual Status Append(const std::string& path, const Producer& producer) = 0;
  virtual Status Concat(const std::string& target, const std::vector<std::string>& sources) = 0;
  virtual Status Mkdirs(const std::string& path, dfs::NewMode mode) = 0;
  virtual Status CreateSymlink(const std::string& target, const std::string& link) = 0;
  virtual Status Rename(const std::string& from, const std::string& to, bool replace) = 0;
  // Deletes a file or a tree, and succeeds if there is none. WebHDFS has no trash.
  virtual Status Delete(const std::string& path, dfs::Trash trash) = 0;
  virtual Status SetPermission(const std::string& path, uint16_t mode) = 0;
  virtual Status SetOwner(const std::string& path, const std::string& owner, const std::string& group) = 0;
  virtual Status SetTimes(const std::string& path, int64_t modified_ms, int64_t accessed_ms) = 0;
  virtual Status SetReplication(const std::string& path, uint16_t replication) = 0;
  virtual Status SetStoragePolicy(const std::string& path, uint8_t policy) = 0;
  virtual Status SetAcl(const std::string& path, const dfs::AclEntries& entries) = 0;
  virtual Status RemoveAcl(const std::string& path) = 0;
  virtual Status SetXattr(const std::string& path, const dfs::Xattr& xattr) = 0;
};

std::unique_ptr<Store> MakeDfsStore(std::shared_ptr<dfs::FileSystem> fs);

// `servers` are the HTTP addresses of the NameNodes, of which one is active. `user` is sent as user.name.
Result<std::unique_ptr<Store>> MakeWebHdfsStore(std::string uri, std::vector<net::Endpoint> servers, const std::string& user,
                                                const WebHdfsLogin& login);

std::unique_ptr<Store> MakeS3Store(s3::Account account, std::string bucket);

}  // namespace tusk::mr::distcp
