// Outputs that are files of the DFS: FOLDER/part-NODE-NUMBER-STREAM, which readers see grow with each committed batch.
//
// The log says where each batch's bytes belong, so they can be given again: what is there already is compared and left out.
// Owner: the stream whose id is in the file's name. Earlier releases wrote names without an id.
// Durability: what was only flushed may be lost with all machines; the log has it until it is synced.
// Thread: the driver's.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "mapreduce/datastream/checkpoint/log_record.h"
#include "mapreduce/datastream/checkpoint/stream_files.h"

namespace tusk::stream {

// Returns the end of the names of a stream's files. It is empty for the owner 0.
std::string OwnerSuffix(uint64_t owner);
std::string PartPath(const std::string& folder, const std::string& suffix, const OutputPart& part);
// Whether a file of this length reaches the part's offset, and has only the part's bytes in their place.
Result<bool> CanCompletePart(StreamFiles* files, const std::string& path, uint64_t length, const OutputPart& part);
// Returns the error that stops a stream whose unfinished file is not as it was left.
Status UnprovenDelivery(const std::string& path, const std::string& finding);

class OutputFiles {
 public:
  // `check` fails when another driver has begun. It is called after each new file, because a replaced driver must not write again
  // what its successor has compacted.
  OutputFiles(StreamFiles* files, std::string folder, std::function<Status()> check, std::string suffix = "")
      : files_(*files), folder_(std::move(folder)), check_(std::move(check)), suffix_(std::move(suffix)) {}
  Status Take(uint64_t batch, const OutputPart& part);
  // Closes the file that an earlier driver has left, and returns the position of a new one. A file that was closed is never
  // continued, because its readers take it for complete.
  Result<OutputPosition> Place(const OutputPosition& left);
  // Whether the file at the position, which must exist, begins with these bytes. Programs written for earlier releases use it.
  Result<bool> BeginsWith(const OutputPosition& position, std::string_view head);
  Status Flush();  // readers see it
  Status Sync();   // on disk
  Status Close();
  bool HasOpenFile(uint32_t node) const { return open_.contains(node); }
  Status CloseFileOf(uint32_t node);  // nothing more comes into it
  // Small files that are closed become one when they have `full` bytes together, or are very many. Only those that no driver will write again: the output is
  // at a later file, and batches up to `settled` are never given again.
  void CompactSmallFiles(const OutputPosition& position, uint64_t full, uint64_t settled);
  // Programs written for earlier releases use this name.
  void JoinSmall(const OutputPosition& position, uint64_t full, uint64_t settled) { CompactSmallFiles(position, full, settled); }

 private:
  struct Ended {
    uint64_t number = 0, length = 0;
    uint64_t batch = 0;  // the last one in it
  };
  struct Open {
    uint64_t number = 0, length = 0, batch = 0;
    // It is null for a file that was taken over, until bytes are added.
    std::unique_ptr<GrowingFile> file{};
    bool written = false, synced = true;
  };
  std::string PathOf(const OutputPart& part) const;
  Result<Open> OpenFile(const OutputPart& part);

  StreamFiles& files_;
  const std::string folder_;
  const std::function<Status()> check_;
  const std::string suffix_;
  std::map<uint32_t, Open> open_;                 // by output
  std::map<uint32_t, std::vector<Ended>> ended_;  // and not compacted
};

}  // namespace tusk::stream
