// The objects of one bucket, as one user sees them.
//
// Durability: a write returns when the object is on disk. It replaces the old one, with its record, in one entry of the NameNode's log.
// Recovery: the NameNode deletes the hidden file of a put whose gateway has died, when its lease ends.
// Errors: those of errors.h and of the DFS.
// Thread: any.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "dfs/client/atomic_change.h"
#include "dfs/s3/store/listing.h"
#include "dfs/s3/store/record.h"

namespace tusk::dfs::s3gateway {

struct StoredObject {
  VersionedFile file;
  Record record;
  // This is null for a directory, and if no bytes were asked for.
  std::unique_ptr<InputStream> content{};

  uint64_t length() const { return file.status.is_directory ? 0 : file.status.length; }
  Validators validators() const { return {record.etag, file.status.modified_ms / 1000}; }
};

// This is the place of a key at one moment.
struct Destination {
  std::string path;
  // This is what has the path, or else the last directory on the way to it.
  VersionedFile reached;
  // This is missing unless there is an object.
  std::optional<std::string> etag{};

  bool exists() const { return reached.status.path == path; }
  // Returns the condition that the place is still as it was.
  PathCondition Unchanged() const;
  // Adds the directories that are missing above the path.
  void ImplyParents(AtomicChange* change) const;
};

// Passes the bytes to `take`, and returns their record.
using ProduceContent = std::function<Result<Record>(const TakeBytes& take)>;

struct Content {
  ProduceContent produce;
  std::optional<uint64_t> length{};
};

// These are the children that a lookup returns.
struct Children {
  uint32_t limit = 0;
  std::string first{};
};

class Bucket {
 public:
  // `files` has the user's rights, and `own_files` the gateway's.
  Bucket(FileSystem& files, FileSystem& own_files, std::string name, std::string path)
      : files_(files), own_files_(own_files), name_(std::move(name)), path_(std::move(path)) {}

  Bucket WithGatewayRights() const { return {own_files_, own_files_, name_, path_}; }

  FileSystem& files() const { return files_; }
  const std::string& name() const { return name_; }
  const std::string& path() const { return path_; }

  // Looks up a path in the bucket, with its record. NoSuchBucket.
  Result<VersionedListing> Look(const std::string& path, const Children& children = {}) const;
  Result<FileStatus> Stat() const;
  Result<KeyListing> List(const ListQuery& query) const;
  // The blocks from `read_offset` on come with the lookup. NoSuchKey.
  Result<StoredObject> Find(const std::string& key, std::optional<uint64_t> read_offset) const;
  // Refuses a key that a file, a directory or a symlink is in the way of.
  Result<Destination> Locate(const std::string& key) const;

  // The object gets the group, mode and ACL that the old one has when it is replaced.
  Result<Record> Put(const std::string& key, const WriteCondition& condition, const Content& content) const;
  // Without a condition, it is no error if there is no such object.
  Status Delete(const std::string& key, const WriteCondition& condition) const;
  // Returns false unless the directory and all below it were implied, had no files, and are now removed.
  Result<bool> RemoveImpliedTree(const std::string& path, bool includes_kept = false) const;

 private:
  Result<VersionedListing> Ask(const VersionQuery& query) const;
  Status LearnLength(VersionedFile* file) const;
  Result<Record> PutDirectory(const std::string& key, const WriteCondition& condition, const ProduceContent& produce) const;
  Status DeleteDirectory(const VersionedFile& directory, const Record& record) const;
  Status DeleteFile(const VersionedFile& file, const WriteCondition& condition) const;
  // Removes the implied directories at and above the path that are empty. Returns the first one that stays although it is empty.
  std::optional<std::string> RemoveImpliedDirectories(std::string path) const;
  // As in S3, a prefix ends with its last key. Directories of other clients are not removed, but no longer listed by themselves.
  Status KeepDirectories(std::string path) const;

  FileSystem &files_, &own_files_;
  const std::string name_, path_;
};

// Writes a hidden file beside `path`, which takes that path if the conditions hold. kNotFound before `produce` is called: the
// directory is missing. `place` is that of an object, and null for a part.
Result<Record> WriteObjectFile(FileSystem& files, const std::string& path, const std::vector<PathCondition>& conditions,
                               const Content& content, const Destination* place = nullptr);

// Returns the condition that this very file or directory still has this record.
PathCondition HasSameRecord(const VersionedFile& file);

// Calls `attempt` again while it loses a race with another change of the namespace.
Status RepeatAfterRaces(const std::function<Status()>& attempt);

}  // namespace tusk::dfs::s3gateway
