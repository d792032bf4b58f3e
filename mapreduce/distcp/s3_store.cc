// A bucket as the source or target of a copy.
#include <algorithm>
#include <charconv>

#include "common/base/try.h"
#include "common/base/units.h"
#include "common/s3/bucket.h"
#include "common/storage/crc32c.h"
#include "dfs/protocol/path.h"
#include "mapreduce/distcp/s3_tree.h"
#include "mapreduce/distcp/store.h"

namespace tusk::mr::distcp {
namespace {

constexpr uint64_t kLeastPartBytes = 32 * kMiB;
constexpr char kChecksumHeader[] = "x-amz-meta-tusk-crc32c";

s3::Pairs ChecksumHeaders(std::optional<uint32_t> crc32c) {
  return crc32c ? s3::Pairs{{kChecksumHeader, std::to_string(*crc32c)}} : s3::Pairs();
}

// Holds one part in memory, and begins a multipart upload if there is a second one.
class ObjectWriter {
 public:
  ObjectWriter(s3::Bucket& bucket, std::string key, uint64_t expected_bytes, std::optional<uint32_t> expected_crc)
      // A file that is being written may have grown.
      : bucket_(bucket),
        key_(std::move(key)),
        part_bytes_(std::max(kLeastPartBytes, expected_bytes / (s3::kMaxParts * 9 / 10))),
        expected_crc_(expected_crc) {
    part_.reserve(std::min(expected_bytes, part_bytes_));
  }
  ObjectWriter(const ObjectWriter&) = delete;
  ~ObjectWriter() {
    if (upload_) static_cast<void>(bucket_.AbortUpload(*upload_));
  }

  Status Write(std::span<const std::byte> bytes) {
    crc_ = storage::Crc32c(bytes, crc_);
    while (!bytes.empty()) {
      if (part_.size() == part_bytes_) TUSK_TRY(SendPart());
      const size_t taken = std::min(bytes.size(), part_bytes_ - part_.size());
      part_.append(reinterpret_cast<const char*>(bytes.data()), taken);
      bytes = bytes.subspan(taken);
    }
    return OkStatus();
  }

  Status Finish() {
    if (expected_crc_.value_or(crc_) != crc_) return Aborted("the source changed while it was copied; copy a snapshot");
    if (!upload_) return bucket_.Put(key_, part_, ChecksumHeaders(crc_));
    TUSK_TRY(SendPart());
    TUSK_TRY(bucket_.CompleteUpload(*upload_));
    upload_.reset();
    return OkStatus();
  }

 private:
  Status SendPart() {
    if (!upload_) {
      TUSK_ASSIGN(upload_, bucket_.BeginUpload(key_, ChecksumHeaders(expected_crc_)));
    }
    TUSK_TRY(bucket_.AddPart(part_, &*upload_));
    part_.clear();
    return OkStatus();
  }

  s3::Bucket& bucket_;
  const std::string key_;
  const uint64_t part_bytes_;
  const std::optional<uint32_t> expected_crc_;
  std::string part_;
  uint32_t crc_ = 0;
  std::optional<s3::Bucket::Upload> upload_;
};

class S3Store final : public Store {
 public:
  S3Store(s3::Account account, std::string bucket) : bucket_(std::move(account), std::move(bucket)) {}

  std::string Uri() const override { return "s3://" + bucket_.name(); }
  bool HasCompositeChecksum() const override { return true; }
  bool IsObjectStore() const override { return true; }

  // Some servers answer HEAD for a directory as for an empty object.
  Result<FileStatus> Stat(const std::string& path) override {
    const Result<s3::Object> object = path == "/" ? NotFound("") : bucket_.Head(path.substr(1));
    if (object.status().code() == Code::kPermissionDenied) return StatByListing(path, object.status());
    if (object.status().code() != Code::kNotFound) TUSK_TRY(object.status());
    if (!object.ok() || object->bytes == 0) {
      TUSK_ASSIGN(const s3::Listing below, bucket_.List(PrefixOfPath(path), s3::Bucket::Depth::kAny));
      if (path == "/" || below.objects.size() + below.prefixes.size() > 0) return StatusOfObject(path, {}, true);
    }
    if (!object.ok()) return NotFound(Uri() + path + " does not exist");
    return StatusOfObject(path, *object, false);
  }
  Result<FileStatus> StatLink(const std::string& path) override { return Stat(path); }

  // Returns all children at once, because a server's order is not that of the names.
  Result<dfs::ListPage> ListFrom(const std::string& directory, const std::string& start_after) override {
    TUSK_ASSIGN(const s3::Listing listing, bucket_.List(PrefixOfPath(directory), s3::Bucket::Depth::kChildren));
    dfs::ListPage page;
    TUSK_ASSIGN(page.entries, ChildrenOfPrefix(directory, listing));
    std::erase_if(page.entries, [&](const FileStatus& child) { return dfs::PathName(child.path) <= start_after; });
    return page;
  }

  Result<ChildrenByDirectory> ListTree(const std::string& directory, size_t max_requests,
                                       const std::function<void(size_t)>& progress) override {
    size_t requests = 0;
    Result<s3::Listing> listing = bucket_.List(PrefixOfPath(directory), s3::Bucket::Depth::kTree, [&](const s3::Listing& page) {
      if (progress) progress(page.objects.size());
      return page.next_token.empty() || ++requests < max_requests ? OkStatus() : Lacks("short listing of " + directory);
    });
    // A policy or a server may demand the delimiter. Any other cause comes up again when the directory is listed by itself.
    const Code code = listing.status().code();
    if (code == Code::kPermissionDenied || code == Code::kFailedPrecondition) return Lacks("listing of all of " + directory);
    TUSK_TRY(listing.status());
    return DirectoriesOfObjects(directory, std::move(listing->objects));
  }

  Status Read(const std::string& path, uint64_t offset, uint64_t length, const Sink& sink) override {
    return bucket_.Get(path.substr(1), offset, length,
                       [&sink](std::string_view bytes) { return sink(std::as_bytes(std::span(bytes))); });
  }

  Result<dfs::FileChecksum> Checksum(const std::string& path, dfs::ChecksumKind kind) override {
    if (kind != dfs::ChecksumKind::kComposite) return Lacks("checksums of HDFS");
    TUSK_ASSIGN(s3::Object object, bucket_.Head(path.substr(1)));
    dfs::FileChecksum checksum{.length = object.bytes};
    const std::string_view digits = object.headers[kChecksumHeader];
    if (std::from_chars(digits.begin(), digits.end(), checksum.crc32c).ec != std::errc()) return Lacks("checksum of " + path);
    return checksum;
  }

  Status Upload(const std::string& path, uint64_t expected_bytes, std::optional<uint32_t> crc32c,
                const Producer& producer) override {
    ObjectWriter writer(bucket_, path.substr(1), expected_bytes, crc32c);
    TUSK_TRY(producer([&writer](std::span<const std::byte> bytes) { return writer.Write(bytes); }));
    return writer.Finish();
  }

  Status UploadWhole(const std::string& path, std::string_view text) override {
    const auto bytes = std::as_bytes(std::span(text));
    if (bytes.size() <= 2 * kLeastPartBytes) return bucket_.Put(path.substr(1), text, ChecksumHeaders(storage::Crc32c(bytes)));
    return Upload(path, bytes.size(), std::nullopt, [bytes](const dfs::Sink& sink) { return sink(bytes); });
  }

  Status Mkdirs(const std::string& path, dfs::NewMode) override {
    return path == "/" ? OkStatus() : bucket_.Put(PrefixOfPath(path), "", {});
  }

  Status Delete(const std::string& path, dfs::Trash trash) override {
    // A request to delete the empty key would mean the bucket.
    if (path == "/") return InvalidArgument("cannot delete the bucket " + Uri());
    const Result<FileStatus> file = Stat(path);
    if (file.status().code() != Code::kNotFound) TUSK_TRY(file.status());
    if (file.ok() && !file->is_directory) return bucket_.Delete(path.substr(1));
    TUSK_ASSIGN(const dfs::ListPage children, ListFrom(path, ""));
    for (const FileStatus& child : children.entries)
      TUSK_TRY(child.is_directory ? Delete(child.path, trash) : bucket_.Delete(child.path.substr(1)));
    return bucket_.Delete(PrefixOfPath(path));
  }

  Result<dfs::AclEntries> GetAcl(const std::string&) override { return Lacks("ACLs"); }
  Result<std::vector<dfs::Xattr>> GetXattrs(const std::string&) override { return Lacks("extended attributes"); }
  Result<bool> IsNewerSnapshot(const std::string&, const std::string&, const std::string&) override { return Lacks("snapshots"); }
  Result<std::vector<dfs::SnapshotChange>> DiffSnapshots(const std::string&, const std::string&, const std::string&) override {
    return Lacks("snapshots");
  }
  Status Create(const std::string&, const dfs::CreateOptions&, const Producer&) override { return Lacks("open files"); }
  Status Append(const std::string&, const Producer&) override { return Lacks("appends"); }
  Status Concat(const std::string&, const std::vector<std::string>&) override { return Lacks("concatenation"); }
  Status CreateSymlink(const std::string&, const std::string&) override { return Lacks("symlinks"); }
  Status Rename(const std::string&, const std::string&, bool) override { return Lacks("renames"); }
  Status SetPermission(const std::string&, uint16_t) override { return Lacks("permissions"); }
  Status SetOwner(const std::string&, const std::string&, const std::string&) override { return Lacks("owners"); }
  Status SetTimes(const std::string&, int64_t, int64_t) override { return Lacks("times that can be set"); }
  Status SetReplication(const std::string&, uint16_t) override { return Lacks("replication"); }
  Status SetStoragePolicy(const std::string&, uint8_t) override { return Lacks("storage policies"); }
  Status SetAcl(const std::string&, const dfs::AclEntries&) override { return Lacks("ACLs"); }
  Status RemoveAcl(const std::string&) override { return Lacks("ACLs"); }
  Status SetXattr(const std::string&, const dfs::Xattr&) override { return Lacks("extended attributes"); }

 private:
  static Status Lacks(const std::string& what) { return Status(Code::kUnimplemented, "S3 has no " + what); }

  // Keys for the prefix `team/` may not ask for the object `team`. And unless keys may list the whole bucket, S3 may answer 403
  // for a missing object too.
  Result<FileStatus> StatByListing(const std::string& path, const Status& refusal) {
    const Result<s3::Listing> below = bucket_.List(PrefixOfPath(path), s3::Bucket::Depth::kAny);
    if (below.status().code() == Code::kPermissionDenied) return refusal;
    TUSK_TRY(below.status());
    if (below->objects.size() + below->prefixes.size() > 0) return StatusOfObject(path, {}, true);
    // An object that may not be read is not a missing one. It would be the first with its key as the prefix.
    const std::string key = path.substr(1);
    const Result<s3::Listing> alike = bucket_.List(key, s3::Bucket::Depth::kAny);
    if (alike.status().code() != Code::kPermissionDenied) TUSK_TRY(alike.status());
    if (alike.ok() && std::ranges::count(alike->objects, key, &s3::Object::key) > 0) return refusal;
    return NotFound(Uri() + path + " does not exist");
  }

  s3::Bucket bucket_;
};

}  // namespace

std::unique_ptr<Store> MakeS3Store(s3::Account account, std::string bucket) {
  return std::make_unique<S3Store>(std::move(account), std::move(bucket));
}

}  // namespace tusk::mr::distcp
