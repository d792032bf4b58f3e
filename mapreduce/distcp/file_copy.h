// Copies one file or chunk.
//
// The bytes go to a temporary name. The copy is compared with the source, gets its attributes, and only then takes the final
// name, in one step. So a final name never has a partial file, and any item may be done twice, also concurrently.
// An append is the exception: it changes the target in place, and if it fails, the next try replaces the file.
// Thread: one for each FileCopy.
#pragma once

#include <span>
#include <string>

#include "mapreduce/distcp/verify.h"
#include "mapreduce/distcp/work.h"

namespace tusk::mr::distcp {

class FileCopy {
 public:
  FileCopy(Store& from, Store& to, const CopyOptions& options, Meter meter)
      : from_(from), to_(to), options_(options), meter_(std::move(meter)) {}

  // `may_be_done` says that an earlier attempt may have copied the item.
  Result<WorkResult> Run(const WorkItem& item, bool may_be_done);

  // Makes the file out of all of its chunks, in order. `digest` covers them all.
  Status JoinChunks(std::span<const WorkItem> chunks, const Digest& digest);

  // Whether the last failure was one of reading the source.
  bool source_failed() const { return source_failed_; }

 private:
  Result<WorkResult> Copy(const WorkItem& item);
  Result<WorkResult> Upload(const WorkItem& item);
  Result<WorkResult> CopyIfDifferent(const WorkItem& item);
  Result<WorkResult> CopyChunk(const WorkItem& item);
  Result<WorkResult> Append(const WorkItem& item);
  Result<WorkResult> Keep(const WorkItem& item);

  // Writes the item's range to a new file, and verifies that file.
  Result<Digest> WriteNewFile(const WorkItem& item, const std::string& path);
  Status Transfer(const WorkItem& item, const Sink& sink);
  Status VerifySource(const FileStatus& source, const Digest& digest);
  Status Publish(const WorkItem& item, const std::string& temporary);
  // Calls `write` with a temporary path, and deletes that file if the call fails.
  Status WithTemporary(const std::string& target, const std::function<Status(const std::string&)>& write);
  Status OfSource(Status status);

  Store& from_;
  Store& to_;
  const CopyOptions& options_;
  const Meter meter_;
  bool source_failed_ = false;
};

}  // namespace tusk::mr::distcp
