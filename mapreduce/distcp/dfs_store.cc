// A Tusk cluster as the source or target of a copy.
#include <algorithm>
#include <map>

#include "common/base/try.h"
#include "dfs/protocol/path.h"
#include "mapreduce/distcp/store.h"

namespace tusk::mr::distcp {
namespace {

class DfsStore final : public Store {
 public:
  explicit DfsStore(std::shared_ptr<dfs::FileSystem> fs) : fs_(std::move(fs)) {}

  std::string Uri() const override { return fs_->Uri(); }
  bool HasCompositeChecksum() const override { return true; }
  dfs::FileSystem* Dfs() const override { return fs_.get(); }

  Result<FileStatus> Stat(const std::string& path) override { return fs_->Stat(path); }
  Result<FileStatus> StatLink(const std::string& path) override { return fs_->StatLink(path); }
  Result<dfs::ListPage> ListFrom(const std::string& directory, const std::string& start_after) override {
    return fs_->ListFrom(directory, start_after, 0);
  }

  Status Read(const std::string& path, uint64_t offset, uint64_t length, const Sink& sink) override {
    TUSK_ASSIGN(const auto in, fs_->Open(path));
    if (offset >= in->length()) return OkStatus();
    TUSK_TRY(in->Seek(offset));
    uint64_t left = std::min(length, in->length() - offset);
    std::vector<std::byte> buffer(std::min(left, kMiB));
    while (left > 0) {
      TUSK_ASSIGN(const size_t got, in->Read(std::span(buffer).first(std::min<uint64_t>(left, buffer.size()))));
      if (got == 0) return IoError(path + " ends " + std::to_string(left) + " bytes before its length");
      TUSK_TRY(sink(std::span(buffer).first(got)));
      left -= got;
    }
    return OkStatus();
  }

  Result<dfs::FileChecksum> Checksum(const std::string& path, dfs::ChecksumKind kind) override {
    return fs_->Checksum(path, kind);
  }
  Result<dfs::AclEntries> GetAcl(const std::string& path) override {
    TUSK_ASSIGN(dfs::AclStatus acl, fs_->GetAcl(path));
    return std::move(acl.entries);
  }
  Result<std::vector<dfs::Xattr>> GetXattrs(const std::string& path) override { return fs_->GetXattrs(path, {}); }
  Result<bool> IsNewerSnapshot(const std::string& path, const std::string& first, const std::string& second) override {
    TUSK_ASSIGN(const std::vector<dfs::SnapshotStatus> snapshots, fs_->Snapshots(path));
    std::map<std::string_view, uint64_t> numbers;
    for (const dfs::SnapshotStatus& snapshot : snapshots) numbers[dfs::PathName(snapshot.status.path)] = snapshot.number;
    return numbers[first] > numbers[second];
  }
  Result<std::vector<dfs::SnapshotChange>> DiffSnapshots(const std::string& path, const std::string& from,
                                                         const std::string& to) override {
    return fs_->DiffSnapshots(path, from, to);
  }

  Status Create(const std::string& path, const dfs::CreateOptions& options, const Producer& producer) override {
    TUSK_ASSIGN(const auto out, fs_->Create(path, options));
    TUSK_TRY(producer([&](std::span<const std::byte> bytes) { return out->Write(bytes); }));
    return out->Close();
  }
  Status Append(const std::string& path, const Producer& producer) override {
    TUSK_ASSIGN(const auto out, fs_->Append(path));
    const Status written = producer([&](std::span<const std::byte> bytes) { return out->Write(bytes); });
    // The file is closed after a failure too, so that the next writer need not wait for the lease to expire.
    const Status closed = out->Close();
    return written.ok() ? closed : written;
  }
  Status Concat(const std::string& target, const std::vector<std::string>& sources) override {
    return fs_->Concat(target, sources);
  }
  Status Mkdirs(const std::string& path, dfs::NewMode mode) override { return fs_->Mkdirs(path, true, mode); }
  Status CreateSymlink(const std::string& target, const std::string& link) override {
    return fs_->CreateSymlink(target, link, false);
  }
  Status Rename(const std::string& from, const std::string& to, bool replace) override {
    return fs_->Rename(from, to, replace ? dfs::Existing::kReplace : dfs::Existing::kRefuse);
  }
  Status Delete(const std::string& path, dfs::Trash trash) override {
    const Status deleted = fs_->Delete(path, true, trash).status();
    return deleted.code() == Code::kNotFound ? OkStatus() : deleted;
  }
  Status SetPermission(const std::string& path, uint16_t mode) override { return fs_->SetPermission(path, mode); }
  Status SetOwner(const std::string& path, const std::string& owner, const std::string& group) override {
    return fs_->SetOwner(path, owner, group);
  }
  Status SetTimes(const std::string& path, int64_t modified_ms, int64_t accessed_ms) override {
    return fs_->SetTimes(path, modified_ms, accessed_ms);
  }
  Status SetReplication(const std::string& path, uint16_t replication) override { return fs_->SetReplication(path, replication); }
  Status SetStoragePolicy(const std::string& path, uint8_t policy) override { return fs_->SetStoragePolicy(path, policy); }
  Status SetAcl(const std::string& path, const dfs::AclEntries& entries) override {
    return fs_->ChangeAcl(path, dfs::AclChange::kReplace, entries);
  }
  Status RemoveAcl(const std::string& path) override { return fs_->ChangeAcl(path, dfs::AclChange::kRemoveAll, {}); }
  Status SetXattr(const std::string& path, const dfs::Xattr& xattr) override {
    return fs_->SetXattr(path, xattr, dfs::XattrWrite::kAny);
  }

 private:
  const std::shared_ptr<dfs::FileSystem> fs_;
};

}  // namespace

std::unique_ptr<Store> MakeDfsStore(std::shared_ptr<dfs::FileSystem> fs) { return std::make_unique<DfsStore>(std::move(fs)); }

}  // namespace tusk::mr::distcp
