// The FileSystem that asks a NameNode: each method is one request (listings: one for each page). Thread: any.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "dfs/client/anchor.h"
#include "dfs/client/atomic_change.h"
#include "dfs/client/client_context.h"
#include "dfs/client/file_system.h"
#include "dfs/client/uri.h"
#include "dfs/client/versioned_listing.h"
#include "dfs/protocol/namenode.capnp.h"

namespace tusk::dfs {

class RemoteFileSystem final : public FileSystem {  // one for each of its functions
 public:
  explicit RemoteFileSystem(ClientOptions options) : context_(std::make_shared<ClientContext>(std::move(options))) {}
  RemoteFileSystem(const RemoteFileSystem& other, Anchor anchor)
      : context_(other.context_), anchor_(std::make_unique<const Anchor>(std::move(anchor))) {}

  ClientContext& context() const { return *context_; }
  std::string Uri() const override;
  std::vector<net::Endpoint> NameNodes() const override;
  std::vector<std::string> OldNames() const override { return OldNamesOf(context_->options()); }
  std::string HomeDirectory() const override;
  Result<FsStats> Stats() override;
  Result<FileStatus> Stat(const std::string& path) override;
  Result<bool> Exists(const std::string& path) override;
  Status CreateSymlink(const std::string& target, const std::string& link, bool create_parents) override;
  Result<FileStatus> StatLink(const std::string& path) override;
  Result<ListPage> ListFrom(const std::string& path, const std::string& start_after, uint32_t limit) override;
  Result<std::vector<FileStatus>> List(const std::string& path) override;
  Result<std::vector<LocatedFile>> ListLocated(const std::string& path) override;
  Result<LocatedPage> ListLocatedFrom(const std::string& path, const std::string& start_after) override;
  Result<LocatedFile> Locate(const std::string& path, uint64_t offset, uint64_t length) override;
  Result<std::vector<LocatedFile>> LocateAll(const std::vector<std::string>& paths) override;
  Status Mkdirs(const std::string& path, bool parents, std::optional<NewMode> mode) override;
  Result<std::unique_ptr<OutputStream>> Create(const std::string& path, const CreateOptions& options) override;
  Result<std::unique_ptr<OutputStream>> Append(const std::string& path) override;
  Status Truncate(const std::string& path, uint64_t length) override;
  Status Concat(const std::string& target, const std::vector<std::string>& sources) override;
  Result<bool> RecoverLease(const std::string& path) override;
  // Lets a recovery that RecoverLease has begun close the file with the intact bytes, even if more were synced.
  Result<bool> ForceRecovery(const std::string& path);
  Result<std::unique_ptr<InputStream>> Open(const std::string& path) override;
  Result<std::unique_ptr<InputStream>> Open(const LocatedFile& file) override;
  Status Rename(const std::string& from, const std::string& to, Existing existing) override;
  Status RenameAll(const std::vector<RenameStep>& steps) override;
  using FileSystem::Delete;
  Result<Removal> Delete(const std::string& path, bool recursive, Trash trash) override;
  Result<Expunged> Expunge(bool immediately) override;
  Status SetPermission(const std::string& path, uint16_t mode) override;
  Status SetOwner(const std::string& path, const std::string& owner, const std::string& group) override;
  Result<AclStatus> GetAcl(const std::string& path) override;
  Status ChangeAcl(const std::string& path, AclChange change, const AclEntries& entries) override;
  Result<std::vector<Xattr>> GetXattrs(const std::string& path, const std::vector<std::string>& names) override;
  Result<std::vector<std::string>> ListXattrs(const std::string& path) override;
  Status SetXattr(const std::string& path, const Xattr& xattr, XattrWrite how) override;
  Status RemoveXattr(const std::string& path, const std::string& name) override;
  Status CheckAccess(const std::string& path, uint8_t access) override;
  Status SetReplication(const std::string& path, uint16_t replication) override;
  Status SetTimes(const std::string& path, int64_t modified_ms, int64_t accessed_ms) override;
  Status SetQuota(const std::string& path, int64_t names, int64_t space) override;
  Status SetUserQuota(const std::string& user, int64_t names, int64_t space) override;
  Result<UserQuotas> ListUserQuotas() override;
  Status SetStoragePolicy(const std::string& path, uint8_t policy) override;
  Status SatisfyStoragePolicy(const std::string& path) override;
  Status SetErasurePolicy(const std::string& path, std::optional<ErasureCode> code) override;
  Result<ErasurePolicy> GetErasurePolicy(const std::string& path) override;
  Result<ContentSummary> Summary(const std::string& path) override;
  using FileSystem::Checksum;
  Result<FileChecksum> Checksum(const std::string& path, ChecksumKind kind) override;
  // These are the requests of atomic_change.h.
  Status Send(const AtomicChange& change);
  Result<std::string> AskLocation(InodeId inode);
  // conditional_delete.cc
  Status SendDelete(const std::string& path, const std::vector<PathCondition>& conditions);
  // versioned_listing.cc
  Result<VersionedListing> AskVersions(const VersionQuery& query);
  // remote_snapshots.cc
  Status AllowSnapshots(const std::string& path, bool allow) override;
  Result<std::string> CreateSnapshot(const std::string& path, const std::string& name) override;
  Status RenameSnapshot(const std::string& path, const std::string& name, const std::string& new_name) override;
  Status DeleteSnapshot(const std::string& path, const std::string& name) override;
  Result<std::vector<SnapshotStatus>> Snapshots(const std::string& path) override;
  Result<std::vector<SnapshottableDirectory>> SnapshottableDirectories() override;
  Result<std::vector<SnapshotChange>> DiffSnapshots(const std::string& path, const std::string& from,
                                                    const std::string& to) override;
  Status Publish(const std::string& job, uint64_t epoch, const std::string& directory, const std::vector<PublishMove>& moves,
                 const std::vector<std::string>& markers, const std::string& delete_tree) override;
  Status PublishWithUmask(uint16_t umask, const std::string& job, uint64_t epoch, const std::string& directory,
                          const std::vector<PublishMove>& moves, const std::vector<std::string>& markers,
                          const std::string& delete_tree) override;

 private:
  Result<FileStatus> AskStatus(const std::string& path, bool link);
  Result<std::vector<Xattr>> AskXattrs(const std::string& path, const std::vector<std::string>& names, bool names_only);
  Status WriteXattr(const std::string& path, const Xattr& xattr, wire::SetXattrRequest::How how);
  Result<LocatedPage> AskPage(const std::string& normal, const std::string& start_after, uint32_t limit, bool with_locations);
  Result<std::vector<LocatedFile>> ListPages(const std::string& path, bool with_locations);
  // The default argument lives until the end of the caller's full expression, whose requests therefore have the anchor.
  NameNodeLink& namenode(AnchorScope&& scope = AnchorScope()) {
    scope.Use(anchor_.get());
    return context_->namenode();
  }

  const std::shared_ptr<ClientContext> context_;  // streams hold it too
  const std::unique_ptr<const Anchor> anchor_{};
};

}  // namespace tusk::dfs
