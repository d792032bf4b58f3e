#include "dfs/s3/store/bucket.h"

#include <glog/logging.h>

#include <utility>

#include "common/base/random.h"
#include "common/base/try.h"
#include "dfs/client/atomic_file.h"
#include "dfs/client/conditional_delete.h"
#include "dfs/client/directory_attributes.h"
#include "dfs/protocol/path.h"
#include "dfs/s3/store/directory_settings.h"
#include "dfs/s3/store/names.h"
#include "dfs/s3/wire/errors.h"

namespace tusk::dfs::s3gateway {
namespace {

constexpr int kMaxRaces = 100;
constexpr uint16_t kPrivateMode = 0600;
// A reader asks for later blocks by itself.
constexpr uint64_t kLocatedBytes = 256 << 20;

// A block that is being written counts against a quota with its full size, so a small object gets a small one.
uint64_t BlockSizeFor(std::optional<uint64_t> length) {
  constexpr uint64_t kSmallBlock = 1 << 20;
  return length && *length <= kSmallBlock ? kSmallBlock : 0;
}

Status NoSuchKey(const std::string& key) { return Refuse(Error::kNoSuchKey, "the key " + key + " does not exist"); }

Status KeyInTheWay(const std::string& key, const FileStatus& other) {
  const std::string kind = other.is_directory ? "directory" : other.symlink.empty() ? "file" : "symlink";
  return Refuse(Error::kInvalidRequest, "cannot write " + key + ", because " + other.path + " is a " + kind +
                                            "; a bucket is a tree of files, so it cannot have both the keys a and a/b");
}

Status BeingWritten(const std::string& path) {
  return Refuse(Error::kOperationAborted, "another client is writing " + path + "; wait until it has ended");
}

// As in S3, only a reader of the object may compare its ETag.
Status CheckMayCompare(const WriteCondition& condition, const VersionedFile& object) {
  if (object.is_readable || condition.etags.value_or("*") == "*") return OkStatus();
  return Refuse(Error::kAccessDenied, "you may not read " + object.status.path + ", so you cannot compare its ETag");
}

Status RemoveEmptyDirectory(FileSystem& files, const VersionedFile& directory) {
  PathCondition condition = HasSameRecord(directory);
  condition.children = 0;
  condition.version = directory.version;
  return ChangeAtomically(files, {.conditions = {condition}, .removals = {directory.status.path}}).status();
}

void RemoveUnfinishedFile(FileSystem& files, const std::string& path) {
  const Status removed = files.Delete(path, false, Trash::kSkip).status();
  if (!removed.ok()) LOG(WARNING) << "cannot remove the unfinished file " << path << ": " << removed;
}

bool IsCallersFile(const FileSystem& files, const FileStatus& file) { return file.owner == PathName(files.HomeDirectory()); }

// The successor of an object is private while it is written, so that a reader who loses the right meanwhile cannot read it under
// its hidden name. That is impossible in a directory which gives new files to its own owner, because the writer would be shut out.
Result<std::unique_ptr<OutputStream>> CreateHiddenFile(FileSystem& files, const std::string& hidden, const std::string& path,
                                                       const Content& content, bool is_private) {
  TUSK_ASSIGN(auto out,
              files.Create(hidden, {.overwrite = true,
                                    .create_parents = false,
                                    .block_size = BlockSizeFor(content.length),
                                    .bytes_follow = true,
                                    .durable = true,
                                    .mode = is_private ? std::optional(NewMode{kPrivateMode, kPrivateMode}) : std::nullopt,
                                    .becomes = path}));
  if (!is_private || IsCallersFile(files, out->file())) return out;
  out.reset();
  RemoveUnfinishedFile(files, hidden);
  return CreateHiddenFile(files, hidden, path, content, false);
}

}  // namespace

PathCondition HasSameRecord(const VersionedFile& file) {
  return {.path = file.status.path, .inode = file.status.inode, .xattr = Xattr{std::string(kRecordXattr), file.xattr}};
}

Status RepeatAfterRaces(const std::function<Status()>& attempt) {
  Status status;
  for (int races = 0; races < kMaxRaces; ++races) {
    status = attempt();
    if (!IsFailedCondition(status)) break;
  }
  return status;
}

PathCondition Destination::Unchanged() const {
  if (!exists()) return PathCondition::Absent(path);
  return {.path = path, .inode = reached.status.inode, .version = reached.version};
}

void Destination::ImplyParents(AtomicChange* change) const {
  if (exists()) return;
  change->conditions.push_back({.path = reached.status.path, .inode = reached.status.inode});
  for (size_t end = path.find('/', reached.status.path.size() + 1); end != std::string::npos; end = path.find('/', end + 1)) {
    const std::string parent = path.substr(0, end);
    change->conditions.push_back(PathCondition::Absent(parent));
    change->directories.push_back(parent);
    change->attributes.push_back(WriteRecord(parent, {.is_implied = true}));
  }
}

Result<Record> WriteObjectFile(FileSystem& files, const std::string& path, const std::vector<PathCondition>& conditions,
                               const Content& content, const Destination* place) {
  const std::string hidden = CopyingName(path, SecureRandom64());
  const FileStatus* const replaced = place != nullptr && place->exists() ? &place->reached.status : nullptr;
  TUSK_ASSIGN(auto out, CreateHiddenFile(files, hidden, path, content, replaced != nullptr));
  const bool is_private = replaced != nullptr && IsCallersFile(files, out->file());
  Result<Record> record = [&]() -> Result<Record> {
    // This refuses early what could not be stored, and it is all that keeps the permissions until every NameNode is upgraded.
    if (replaced != nullptr)
      TUSK_TRY(CopyFilePermissions(files, *replaced, out->file(), is_private ? std::optional(kPrivateMode) : std::nullopt));
    return content.produce([&](std::string_view bytes) { return out->Write(bytes); });
  }();
  const auto close = [&] {
    std::vector<AttributeChange> attributes{WriteRecord(hidden, *record)};
    if (is_private) attributes.push_back({.kind = AttributeChange::Kind::kChangeMode, .path = hidden, .mode = replaced->mode});
    if (place != nullptr) attributes.back().replaces = path;
    return CloseAtomically(*out, conditions, attributes);
  };
  const Status written = record.ok() ? close() : record.status();
  if (written.ok()) return record;
  out.reset();
  RemoveUnfinishedFile(files, hidden);
  return written;
}

Result<VersionedListing> Bucket::Look(const std::string& path, const Children& children) const {
  return Ask({path, std::string(kRecordXattr), children.limit, "", children.first});
}

Result<VersionedListing> Bucket::Ask(const VersionQuery& query) const {
  TUSK_ASSIGN(VersionedListing found, ListVersions(files_, query));
  const FileStatus& reached = found.reached.status;
  if (reached.path.size() < path_.size() || (reached.path == path_ && !reached.is_directory)) return NoSuchBucket(name_);
  return found;
}

Result<FileStatus> Bucket::Stat() const {
  TUSK_ASSIGN(VersionedListing found, Look(path_));
  return std::move(found.reached.status);
}

// Only the replicas know how long a file is that is being written.
Status Bucket::LearnLength(VersionedFile* file) const {
  if (!file->status.under_construction || !file->is_readable || IsHiddenName(PathName(file->status.path))) return OkStatus();
  const auto content = files_.Open(file->status.path);
  if (content.ok() && (*content)->file().inode == file->status.inode) file->status.length = (*content)->length();
  return content.status().code() == Code::kNotFound ? OkStatus() : content.status();
}

Result<KeyListing> Bucket::List(const ListQuery& query) const {
  const ReadVersions read = [this](const VersionQuery& names) -> Result<VersionedListing> {
    TUSK_ASSIGN(VersionedListing found, Ask(names));
    for (VersionedFile& child : found.children) TUSK_TRY(LearnLength(&child));
    return found;
  };
  return ListKeys(read, path_, query);
}

Result<StoredObject> Bucket::Find(const std::string& key, std::optional<uint64_t> read_offset) const {
  const Result<std::string> path = PathOfKey(path_, key);
  VersionQuery query{path.ok() ? *path : path_, std::string(kRecordXattr)};
  query.read_offset = read_offset.value_or(0);
  query.read_length = read_offset ? kLocatedBytes : 0;
  TUSK_ASSIGN(VersionedListing found, Ask(query));
  FileStatus& status = found.reached.status;
  if (!path.ok() || status.path != *path || status.is_directory != key.ends_with('/') || !status.symlink.empty())
    return NoSuchKey(key);
  if (!found.reached.is_readable) return Refuse(Error::kAccessDenied, "you may not read " + status.path);
  std::unique_ptr<InputStream> content;
  if (read_offset && !status.is_directory) {
    TUSK_ASSIGN(content, files_.Open(LocatedFile{status, std::move(found.blocks)}));
    status.length = content->length();
  } else {
    TUSK_TRY(LearnLength(&found.reached));
  }
  Record record = RecordOf(found.reached);
  if (!IsObject(found.reached, record)) return NoSuchKey(key);
  return StoredObject{std::move(found.reached), std::move(record), std::move(content)};
}

Result<Destination> Bucket::Locate(const std::string& key) const {
  TUSK_ASSIGN(const std::string path, PathOfKey(path_, key));
  TUSK_ASSIGN(VersionedListing found, Look(path));
  Destination place{path, std::move(found.reached)};
  const FileStatus& reached = place.reached.status;
  const bool needs_directory = !place.exists() || key.ends_with('/');
  if (reached.is_directory && !needs_directory) {
    TUSK_ASSIGN(const bool is_removed, RemoveImpliedTree(path));
    // The caller begins again, as after any other race.
    if (is_removed) return FailedCondition(path);
  }
  if (reached.is_directory != needs_directory || !reached.symlink.empty()) return KeyInTheWay(key, reached);
  if (reached.under_construction) return BeingWritten(path);
  if (Record record = RecordOf(place.reached); place.exists() && IsObject(place.reached, record))
    place.etag = std::move(record.etag);
  return place;
}

Result<Record> Bucket::Put(const std::string& key, const WriteCondition& condition, const Content& content) const {
  if (key.ends_with('/')) return PutDirectory(key, condition, content.produce);
  Result<Record> written = Record();
  bool has_begun = false;
  const ProduceContent produce_once = [&](const TakeBytes& take) {
    has_begun = true;
    return content.produce(take);
  };
  std::string parent;
  const Status status = RepeatAfterRaces([&]() -> Status {
    TUSK_ASSIGN(const Destination place, Locate(key));
    TUSK_TRY(condition.Check(place.etag));
    parent = PathParent(place.path);
    AtomicChange parents;
    place.ImplyParents(&parents);
    if (!parents.directories.empty()) TUSK_TRY(ChangeAtomically(files_, parents));
    written =
        WriteObjectFile(files_, place.path, condition.is_set() ? std::vector{place.Unchanged()} : std::vector<PathCondition>(),
                        {produce_once, content.length}, &place);
    // Another request has removed the empty directory, or the old object.
    if (!has_begun && written.status().code() == Code::kNotFound) return FailedCondition(parent);
    return IsFailedCondition(written.status()) ? FailedPreconditions() : written.status();
  });
  if (status.ok()) return written;
  if (!parent.empty()) RemoveImpliedDirectories(parent);
  return status;
}

Result<Record> Bucket::PutDirectory(const std::string& key, const WriteCondition& condition,
                                    const ProduceContent& produce) const {
  TUSK_ASSIGN(Record record, produce([](std::string_view bytes) {
                return bytes.empty() ? OkStatus()
                                     : Refuse(Error::kInvalidArgument,
                                              "a key that ends with a slash is a directory, and can have no content");
              }));
  const auto mark = [&]() -> Status {
    TUSK_ASSIGN(const Destination place, Locate(key));
    TUSK_TRY(condition.Check(place.etag));
    AtomicChange change{.conditions = {place.Unchanged()}};
    if (place.exists()) change.conditions.push_back(HasSameRecord(place.reached));
    place.ImplyParents(&change);
    if (!place.exists()) change.directories.push_back(place.path);
    // The new record has the present version, so it must say by itself that the directory was made or changed by somebody.
    record.is_kept = place.exists() && (place.reached.xattr.empty() || RecordOf(place.reached).is_kept);
    change.attributes.push_back(WriteRecord(place.path, record));
    return ChangeAtomically(files_, change).status();
  };
  TUSK_TRY(RepeatAfterRaces(mark));
  return record;
}

// A directory that still has children goes with the last of them. One without a record is itself the object, and no marker.
Status Bucket::DeleteDirectory(const VersionedFile& directory, const Record& record) const {
  const std::string& path = directory.status.path;
  if (directory.xattr.empty()) return RemoveEmptyDirectory(files_, directory);
  TUSK_ASSIGN(const bool stays, record.is_kept ? true : HasUnversionedSettings(files_, own_files_, path));
  if (!stays && directory.status.children == 0) return RemoveEmptyDirectory(files_, directory);
  AtomicChange change{.conditions = {HasSameRecord(directory)},
                      .attributes = {WriteRecord(path, {.is_implied = !stays, .is_kept = stays})}};
  change.conditions[0].version = directory.version;
  return ChangeAtomically(files_, change).status();
}

Status Bucket::DeleteFile(const VersionedFile& file, const WriteCondition& condition) const {
  const FileStatus& status = file.status;
  if (!condition.is_set()) return files_.Delete(status.path, false, Trash::kUse).status();
  if (status.under_construction) return BeingWritten(status.path);
  return DeleteIf(files_, status.path, {{.path = status.path, .inode = status.inode, .version = file.version}});
}

Status Bucket::Delete(const std::string& key, const WriteCondition& condition) const {
  const Result<std::string> path = PathOfKey(path_, key);
  if (!path.ok()) {
    TUSK_TRY(Stat());
    return condition.Check(std::nullopt);
  }
  bool was_object = false;
  const auto remove = [&]() -> Status {
    TUSK_ASSIGN(const VersionedListing found, Look(*path));
    const FileStatus& status = found.reached.status;
    const Record record = RecordOf(found.reached);
    was_object = status.path == *path && status.is_directory == key.ends_with('/') && IsObject(found.reached, record);
    if (!was_object) return condition.Check(std::nullopt);
    TUSK_TRY(CheckMayCompare(condition, found.reached));
    TUSK_TRY(condition.Check(record.etag));
    return status.is_directory ? DeleteDirectory(found.reached, record) : DeleteFile(found.reached, condition);
  };
  TUSK_TRY(RepeatAfterRaces(remove));
  const std::optional<std::string> emptied = RemoveImpliedDirectories(std::string(PathParent(*path)));
  if (!emptied || !was_object) return OkStatus();
  const Status kept = RepeatAfterRaces([&] { return KeepDirectories(*emptied); });
  // The object is gone in any case.
  if (!kept.ok()) VLOG(1) << *emptied << " stays listed: " << kept;
  return OkStatus();
}

Result<bool> Bucket::RemoveImpliedTree(const std::string& path, bool includes_kept) const {
  constexpr uint32_t kFewChildren = 16;
  while (true) {
    TUSK_ASSIGN(const VersionedListing found, Look(path, {.limit = kFewChildren}));
    if (found.reached.status.path != path) return true;
    const Record record = RecordOf(found.reached);
    const bool may_go = includes_kept ? record.is_only_prefix() : record.is_implied;
    if (!found.reached.status.is_directory || !may_go) return false;
    for (const VersionedFile& child : found.children) {
      TUSK_ASSIGN(const bool is_removed, child.status.is_directory ? RemoveImpliedTree(child.status.path, includes_kept) : false);
      if (!is_removed) return false;
    }
    if (!found.children.empty()) continue;
    TUSK_ASSIGN(const bool stays, includes_kept ? false : HasUnversionedSettings(files_, own_files_, path));
    if (stays) return false;
    TUSK_TRY(RemoveEmptyDirectory(files_, found.reached));
    return true;
  }
}

std::optional<std::string> Bucket::RemoveImpliedDirectories(std::string path) const {
  for (; path.size() > path_.size(); path = std::string(PathParent(path))) {
    const Result<VersionedListing> found = Look(path);
    if (!found.ok() || found->reached.status.path != path || found->reached.status.children > 0) return std::nullopt;
    const Result<bool> is_removed = RemoveImpliedTree(path);
    if (!is_removed.ok() || !*is_removed) return path;
  }
  return std::nullopt;
}

Status Bucket::KeepDirectories(std::string path) const {
  for (; path.size() > path_.size(); path = std::string(PathParent(path))) {
    TUSK_ASSIGN(const VersionedListing found, Look(path));
    const VersionedFile& directory = found.reached;
    if (directory.status.path != path || !directory.status.is_directory || !directory.xattr.empty()) continue;
    const AtomicChange change{.conditions = {HasSameRecord(directory)}, .attributes = {WriteRecord(path, {.is_kept = true})}};
    TUSK_TRY(ChangeAtomically(files_, change).status());
  }
  return OkStatus();
}

}  // namespace tusk::dfs::s3gateway
