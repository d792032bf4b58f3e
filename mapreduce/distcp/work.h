// What a map is to do, what it reports, and the bytes of both.
//
// The client writes a work list for each map into its staging directory, and the map's output is its results. Only the program
// that wrote these files reads them, so they have no version.
// Errors: kCorruption. Thread: pure functions.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "mapreduce/distcp/digest.h"
#include "mapreduce/distcp/options.h"
#include "mapreduce/distcp/store.h"
#include "mapreduce/distcp/webhdfs_login.h"

namespace tusk::mr::distcp {

enum class Action : uint8_t {
  kCopy,
  // The target has the source's length, and is replaced if its bytes differ.
  kCopyIfDifferent,
  // The target is shorter, and is replaced unless the source begins with it.
  kAppend,
  // The target's bytes stay, and only its attributes may change.
  kKeep,
  // Copies a range of the source into a file of its own. The client concatenates the chunks.
  kCopyChunk,
};

struct WorkItem {
  Action action = Action::kCopy;
  FileStatus source;
  // The final path, also of a chunk.
  std::string target;
  // The range of a chunk. The last one has the length kToEnd.
  uint64_t offset = 0, length = kToEnd;

  // Returns the bytes of the source that it covers, by the listed length.
  uint64_t bytes() const { return std::min(length, source.length - offset); }
};

enum class Outcome : uint8_t {
  kCopied,
  kAppended,
  kSkipped,
  // The bytes differ, and were not copied: the file is to be split first, or only compared.
  kDifferent,
  kSourceFailed,
  kTargetFailed,
};

struct WorkResult {
  Outcome outcome = Outcome::kSkipped;
  uint64_t bytes_copied = 0;
  // The error of a failure, or the attributes that differed in a skipped file.
  std::string message = {};
  // The digest of a chunk, to be compared with the source.
  Digest digest = {};
  bool operator==(const WorkResult&) const = default;
};

struct WorkList {
  // As Location::cluster.
  std::string source_cluster, target_cluster;
  CopyOptions options;
  std::vector<WorkItem> items;
  // With its keys, if a side is S3.
  s3::Account account{};
  WebHdfsLogin login{};
};

std::string EncodeWorkList(const WorkList& list);
Result<WorkList> DecodeWorkList(std::string_view bytes);

std::string EncodeResults(const std::vector<WorkResult>& results);
Result<std::vector<WorkResult>> DecodeResults(std::string_view bytes);

}  // namespace tusk::mr::distcp
