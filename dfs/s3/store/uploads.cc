#include "dfs/s3/store/uploads.h"

#include <glog/logging.h>

#include <charconv>
#include <utility>

#include "common/base/random.h"
#include "common/base/try.h"
#include "common/text/hex.h"
#include "dfs/client/directory_attributes.h"
#include "dfs/protocol/path.h"
#include "dfs/s3/store/names.h"
#include "dfs/s3/wire/errors.h"

namespace tusk::dfs::s3gateway {
namespace {

constexpr size_t kIdTimeDigits = 12, kIdDigits = kIdTimeDigits + 32;
constexpr uint8_t kWriteAndPass = 3;
using AttributeKind = AttributeChange::Kind;

Status NoSuchUpload() {
  return Refuse(Error::kNoSuchUpload, "the upload does not exist; it may have been completed, aborted or expired");
}

bool IsUploadId(std::string_view id) { return id.size() == kIdDigits && id.find_first_not_of("0123456789abcdef") == id.npos; }

std::string UploadsPathOf(const Bucket& bucket) { return JoinDfsPath(bucket.path(), kUploadsName); }

PathCondition IsSameInode(const FileStatus& file) { return {.path = file.path, .inode = file.inode}; }

AttributeChange RemoveRecord(const std::string& path) {
  return {.kind = AttributeKind::kRemoveXattr, .path = path, .xattr = {std::string(kRecordXattr), ""}};
}

void AddOwnedDirectory(const std::string& path, const std::string& owner, uint16_t mode, AtomicChange* change) {
  change->conditions.push_back(PathCondition::Absent(path));
  change->directories.push_back(path);
  change->attributes.push_back({.kind = AttributeKind::kChangeMode, .path = path, .mode = mode});
  change->attributes.push_back({.kind = AttributeKind::kChangeOwner, .path = path, .owner = owner});
}

Status ForEachChild(const Bucket& bucket, const std::string& path, const std::function<Status(VersionedFile child)>& visit) {
  for (std::string first;;) {
    TUSK_ASSIGN(VersionedListing page, bucket.Look(path, {.limit = UINT32_MAX, .first = first}));
    if (page.children.empty()) return OkStatus();
    first = std::string(PathName(page.children.back().status.path)) + '\0';
    for (VersionedFile& child : page.children) TUSK_TRY(visit(std::move(child)));
    if (!page.more) return OkStatus();
  }
}

// The directory of all uploads goes with the last one.
Status RemoveUploadsIfEmpty(const Bucket& own) {
  TUSK_ASSIGN(const VersionedListing found, own.Look(UploadsPathOf(own)));
  const FileStatus& uploads = found.reached.status;
  if (uploads.path != UploadsPathOf(own) || !uploads.is_directory || uploads.children > 0) return OkStatus();
  PathCondition is_empty = IsSameInode(uploads);
  is_empty.children = 0;
  const Status removed = ChangeAtomically(own.files(), {.conditions = {is_empty}, .removals = {uploads.path}}).status();
  return IsFailedCondition(removed) ? OkStatus() : removed;
}

// The condition that the directory has no record proves that its parts are not needed.
Status RemoveEndedUpload(const Bucket& own, const std::string& path) {
  for (bool is_gone = false; !is_gone;) {
    const auto remove_some = [&]() -> Status {
      TUSK_ASSIGN(const VersionedListing found, own.Look(path, {.limit = kMaxRemovals - 1}));
      const FileStatus& directory = found.reached.status;
      is_gone = directory.path != path || !directory.is_directory;
      if (is_gone) return OkStatus();
      if (!found.reached.xattr.empty()) return FailedPrecondition(path + " is an upload in progress");
      AtomicChange change{.conditions = {HasSameRecord(found.reached)}};
      change.conditions[0].children = directory.children;
      for (const VersionedFile& part : found.children) change.removals.push_back(part.status.path);
      if (!found.more) change.removals.push_back(path);
      return ChangeAtomically(own.files(), change).status();
    };
    TUSK_TRY(RepeatAfterRaces(remove_some));
  }
  return RemoveUploadsIfEmpty(own);
}

void RemoveEndedUploadOrLog(const Bucket& own, const std::string& path) {
  const Status removed = RemoveEndedUpload(own, path);
  if (!removed.ok()) LOG(WARNING) << "cannot remove " << path << " now: " << removed;
}

Status EndUpload(FileSystem& files, const PathCondition& directory) {
  return ChangeAtomically(files, {.conditions = {directory}, .attributes = {RemoveRecord(directory.path)}}).status();
}

}  // namespace

int64_t StartSecondsOf(const Upload& upload) {
  int64_t start_ms = 0;
  std::from_chars(upload.id.data(), upload.id.data() + kIdTimeDigits, start_ms, 16);
  return start_ms / 1000;
}

Status Uploads::CheckMayWrite(const std::string& key) const {
  TUSK_ASSIGN(const std::string path, PathOfKey(bucket_.path(), key));
  return RepeatAfterRaces([&]() -> Status {
    TUSK_ASSIGN(const VersionedListing found, bucket_.Look(std::string(PathParent(path))));
    const FileStatus& reached = found.reached.status;
    const std::string directory(reached.is_directory ? std::string_view(reached.path) : PathParent(reached.path));
    const Status allowed = bucket_.files().CheckAccess(directory, kWriteAndPass);
    return allowed.code() == Code::kNotFound ? FailedCondition(directory) : allowed;
  });
}

Result<std::string> Uploads::Create(const std::string& user, const Record& record, int64_t now_ms) const {
  if (record.key.ends_with('/'))
    return Refuse(Error::kInvalidArgument, "a key that ends with a slash is a directory, and can have no parts");
  const std::string id = text::FixedWidthHex(static_cast<uint64_t>(now_ms), kIdTimeDigits) +
                         text::FixedWidthHex(SecureRandom64(), 16) + text::FixedWidthHex(SecureRandom64(), 16);
  const std::string uploads = UploadsPathOf(own_), path = JoinDfsPath(uploads, id);
  const auto create = [&]() -> Status {
    TUSK_TRY(bucket_.Locate(record.key));
    TUSK_TRY(CheckMayWrite(record.key));
    TUSK_ASSIGN(const VersionedListing found, own_.Look(uploads));
    const FileStatus& reached = found.reached.status;
    if (!reached.is_directory) return Refuse(Error::kInvalidRequest, uploads + " is not a directory; remove it");
    AtomicChange change{.conditions = {IsSameInode(reached)}};
    if (reached.path != uploads) AddOwnedDirectory(uploads, reached.owner, 0755, &change);
    AddOwnedDirectory(path, user, 0700, &change);
    change.attributes.push_back(WriteRecord(path, record));
    const Status made = ChangeAtomically(own_.files(), change).status();
    return made.code() == Code::kPermissionDenied ? made.WithContext("the gateway must run as a superuser of the DFS") : made;
  };
  TUSK_TRY(RepeatAfterRaces(create));
  return id;
}

Result<Upload> Uploads::Find(const S3Request& request) const {
  const std::string id(request.Parameter("uploadId"));
  const std::string path = IsUploadId(id) ? JoinDfsPath(UploadsPathOf(bucket_), id) : bucket_.path();
  TUSK_ASSIGN(VersionedListing found, bucket_.Look(path));
  if (!IsUploadId(id) || found.reached.status.path != path || !found.reached.status.is_directory) return NoSuchUpload();
  if (!found.reached.is_readable) return Refuse(Error::kAccessDenied, "the upload belongs to " + found.reached.status.owner);
  Record record = RecordOf(found.reached);
  if (record.key != request.key) return NoSuchUpload();
  return Upload{id, std::move(found.reached), std::move(record)};
}

Status Uploads::ForEach(const std::function<void(Upload upload)>& visit) const {
  return ForEachChild(bucket_, UploadsPathOf(bucket_), [&](VersionedFile child) {
    std::string id(PathName(child.status.path));
    Record record = RecordOf(child);
    if (IsUploadId(id) && child.status.is_directory && !record.key.empty())
      visit({std::move(id), std::move(child), std::move(record)});
    return OkStatus();
  });
}

Result<StoredParts> Uploads::PartsOf(const Upload& upload) const {
  StoredParts parts;
  TUSK_TRY(ForEachChild(bucket_, upload.directory.status.path, [&](VersionedFile child) {
    const uint64_t number = ParseCount(PathName(child.status.path)).value_or(0);
    if (number > 0 && number <= kMaxParts && !child.status.is_directory && child.status.symlink.empty())
      parts.emplace(number, std::move(child));
    return OkStatus();
  }));
  return parts;
}

Result<Record> Uploads::PutPart(const Upload& upload, uint64_t number, const ProduceContent& produce) const {
  const std::string path = JoinDfsPath(upload.directory.status.path, std::to_string(number));
  TUSK_TRY(CheckMayWrite(upload.record.key));
  const ProduceContent produce_and_check = [&](const TakeBytes& take) -> Result<Record> {
    TUSK_ASSIGN(Record record, produce(take));
    TUSK_TRY(CheckMayWrite(upload.record.key));
    return record;
  };
  Result<Record> part = WriteObjectFile(bucket_.files(), path, {HasSameRecord(upload.directory)}, {produce_and_check});
  if (IsFailedCondition(part.status()) || part.status().code() == Code::kNotFound) return NoSuchUpload();
  return part;
}

Result<Record> Uploads::CompleteOnce(const S3Request& request, const std::vector<ListedPart>& listed, Upload* upload) const {
  TUSK_ASSIGN(*upload, Find(request));
  TUSK_ASSIGN(const StoredParts stored, PartsOf(*upload));
  TUSK_ASSIGN(const Record object, RecordOfCompletion(request, upload->record, listed, stored));
  TUSK_ASSIGN(const WriteCondition condition, WriteConditionOf(request));
  TUSK_ASSIGN(const Destination place, bucket_.Locate(request.key));
  TUSK_TRY(condition.Check(place.etag));
  AtomicChange change{.conditions = {HasSameRecord(upload->directory), place.Unchanged()}, .touched_renames = 1};
  place.ImplyParents(&change);
  for (const ListedPart& part : listed) {
    const VersionedFile& file = stored.at(part.number);
    change.conditions.push_back({.path = file.status.path, .inode = file.status.inode, .version = file.version});
    change.joined.push_back(file.status.path);
  }
  change.attributes.push_back(WriteRecord(change.joined[0], object));
  change.attributes.push_back(RemoveRecord(upload->directory.status.path));
  if (place.exists()) {
    const Status copied = CopyFilePermissions(bucket_.files(), place.reached.status, stored.at(listed[0].number).status);
    TUSK_TRY(copied.code() == Code::kNotFound ? FailedCondition(place.path) : copied);
    change.attributes.front().replaces = place.path;
    change.removals.push_back(place.path);
  }
  change.renames.push_back({.from = change.joined[0], .to = place.path, .inherits = !place.exists()});
  TUSK_TRY(ChangeAtomically(bucket_.files(), change));
  return object;
}

Result<Record> Uploads::Complete(const S3Request& request, const std::vector<ListedPart>& listed) const {
  Upload upload;
  Record object;
  const Status completed = RepeatAfterRaces([&]() -> Status {
    TUSK_ASSIGN(object, CompleteOnce(request, listed, &upload));
    return OkStatus();
  });
  if (completed.ok()) {
    RemoveEndedUploadOrLog(own_, upload.directory.status.path);
    return object;
  }
  // The client repeats the call if its reply was lost, also while the first call still runs.
  const Result<StoredObject> present = bucket_.Find(request.key, std::nullopt);
  if (!present.ok()) return ErrorCodeOf(present.status()).http_status >= 500 ? present.status() : completed;
  const Record& record = present->record;
  if (!record.upload.empty() && record.upload == request.Parameter("uploadId") && record.etag == EtagOfParts(listed))
    return record;
  return completed;
}

Status Uploads::Abort(const Upload& upload) const {
  const Status ended = EndUpload(bucket_.files(), HasSameRecord(upload.directory));
  TUSK_TRY(IsFailedCondition(ended) ? NoSuchUpload() : ended);
  RemoveEndedUploadOrLog(own_, upload.directory.status.path);
  return OkStatus();
}

Result<Bucket> WithRightsOverUploads(const Bucket& bucket, const std::string& user) {
  TUSK_ASSIGN(const FileStatus directory, bucket.Stat());
  if (directory.owner != user) return bucket;
  // A gateway that is no superuser has made no uploads, and may not be able to enter the bucket.
  TUSK_ASSIGN(const VersionedListing uploads, bucket.Look(UploadsPathOf(bucket)));
  if (uploads.reached.status.path != UploadsPathOf(bucket)) return bucket;
  return bucket.WithGatewayRights();
}

Result<size_t> RemoveExpiredUploads(const Bucket& own, const HasExpired& has_expired) {
  size_t removed = 0;
  TUSK_TRY(ForEachChild(own, UploadsPathOf(own), [&](const VersionedFile& upload) -> Status {
    const FileStatus& directory = upload.status;
    if (!directory.is_directory || !IsUploadId(PathName(directory.path))) return OkStatus();
    if (!upload.xattr.empty()) {
      TUSK_ASSIGN(const bool is_expired, has_expired(directory.modified_ms));
      if (!is_expired) return OkStatus();
      // A further part may have begun since the listing.
      PathCondition is_idle = HasSameRecord(upload);
      is_idle.children = directory.children;
      const Status ended = EndUpload(own.files(), is_idle);
      if (!ended.ok()) return IsFailedCondition(ended) ? OkStatus() : ended;
    }
    RemoveEndedUploadOrLog(own, directory.path);
    ++removed;
    return OkStatus();
  }));
  TUSK_TRY(RemoveUploadsIfEmpty(own));
  return removed;
}

}  // namespace tusk::dfs::s3gateway
