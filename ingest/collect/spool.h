// What a flow has taken from its source and the DFS does not have in a closed file, or its table, yet (docs/developing/formats/spool.md).
//
// A segment is a local file with the very bytes that a file of the DFS will have. So the length of that file says how far sending has
// come, whoever was killed, and nothing about it need be noted here. For a table that is in table_progress.h.
//
// Invariants: records and the source's position behind them become true together, with the file `state`.
// Errors:     after kNoSpace all is as before the call, which may be repeated; after others the spool must be opened again.
// Thread:     Add and Seal on the thread that takes records; Oldest, OpenSegment and Drop on the one that sends; the rest on any.
// Durability: Add and Seal answer when it is on disk.
// Recovery:   bytes and files that `state` does not name go; a sealed segment without a file was sent.
#pragma once

#include <deque>
#include <memory>
#include <mutex>
#include <optional>
#include <string>

#include "common/storage/disk.h"

namespace tusk::collect {

inline constexpr std::string_view kLinesExtension = ".log", kJsonExtension = ".jsonl";

struct Segment {
  uint64_t number = 0;
  std::string target;  // its path in the DFS; without a slash in front: it is for the flow's table
  int64_t begun_ms = 0;
  uint64_t bytes = 0;
  bool sealed = false;  // it grows no more
  bool is_for_table() const { return !target.starts_with('/'); }
};

struct SpoolState {
  uint32_t id = 0;  // by chance: tells this spool's files in the DFS from those of one that was deleted
  uint64_t next_number = 1;
  std::deque<Segment> segments;  // all but the last are sealed
  std::string position;          // the source's
};
std::string EncodeSpoolState(const SpoolState& state);
Result<SpoolState> DecodeSpoolState(std::string_view bytes);  // kCorruption

// What stands around the fields of a spool's small files.
std::string WithMarkAndChecksum(std::string_view mark, std::string_view fields);
Result<std::string_view> CheckedFields(std::string_view mark, std::string_view bytes);  // kCorruption

class Spool {
 public:
  static Result<std::unique_ptr<Spool>> Open(storage::Disk& disk, const std::string& folder);
  // Says whether the directory holds a spool, without changing it.
  static bool Exists(storage::Disk& disk, const std::string& folder);

  // For a segment that begins: its target is `stem`, the spool's id, its number and `extension`.
  struct Naming {
    std::string stem, extension;
    int64_t now_ms = 0;
  };
  // `lines` may be empty.
  Status Add(std::string_view lines, const std::string& position, const Naming& naming);
  Status Seal();  // the segment that grows, if there is one

  std::optional<Segment> Oldest() const;
  Result<std::unique_ptr<storage::File>> OpenSegment(const Segment& segment) const;
  Status Drop(const Segment& oldest);

  std::optional<Segment> Growing() const;
  std::string position() const { return State().position; }
  uint64_t bytes() const;  // of all segments
  storage::Disk& disk() const { return disk_; }
  const std::string& folder() const { return folder_; }

 private:
  Spool(storage::Disk& disk, std::string folder) : disk_(disk), folder_(std::move(folder)) {}
  Status Recover();
  SpoolState State() const;
  Status Store(SpoolState next);
  std::string PathOf(const Segment& segment) const;

  storage::Disk& disk_;
  const std::string folder_;
  mutable std::mutex mutex_;  // never held while the disk works
  SpoolState state_;
  uint64_t dropped_ = 0;  // the number of the last segment that was
};

}  // namespace tusk::collect
