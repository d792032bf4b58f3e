// A server's write-ahead log: a directory of segments in the DFS, shared by all its tablets. All writes that wait are made
// durable by one sync.
//
// Durability: Append returns success only when the entry is on disk at every replica.
// Recovery:   another server takes the leases of all segments (log_recovery.h), which stops this one's writes. The DFS can
//             neither fence nor always recover a block that its DataNodes have not seen yet. So a segment is one block, it gets
//             its name only after its first sync, and its entries count only if this server is still alive after that. The other
//             server's listing therefore has every segment with an acknowledged entry.
// Errors:     after a failure, the entries are written to a new segment. If that fails too, all that are not durable are abandoned.
//             The failed segment may have some of them, so appends are refused until Resume has replaced them with empty entries.
//             An abandoned entry therefore takes effect only in a takeover, and only if nothing was acknowledged after it.
// Thread:     any.
#pragma once

#include <array>
#include <condition_variable>
#include <deque>
#include <functional>
#include <memory>
#include <mutex>
#include <span>
#include <string>

#include "dfs/client/file_system.h"

namespace tusk::tablets {

class WriteAheadLog {
 public:
  // `confirm_alive` asks the catalog whether this server still counts as alive. Sequence numbers begin at 1.
  WriteAheadLog(std::shared_ptr<dfs::FileSystem> dfs, std::string directory, uint64_t segment_bytes,
                std::function<Status()> confirm_alive);

  struct Entry {
    std::string_view tablet, batch;
  };
  Status Append(std::span<const Entry> entries);
  Status Append(std::string_view tablet, std::string_view batch) { return Append(std::array{Entry{tablet, batch}}); }
  // Makes appends fail. Those that are waiting may or may not be in the log.
  void Stop();
  // If appends are refused after a failure, this tries to end that.
  void Resume();

  uint64_t next_sequence() const;
  // Tablets with unflushed entries before this one should be flushed, so that at most two segments need replaying, and none
  // that has failed.
  uint64_t flush_horizon() const;
  // Returns the first sequence number that stays if the segments that end before `sequence` are deleted, unless there are none.
  std::optional<uint64_t> TruncationPoint(uint64_t sequence) const;
  // Deletes the segments that begin before a truncation point. One thread at a time.
  Status Truncate(uint64_t point);
  // The reason why appends are refused, if they are.
  Status problem() const;

 private:
  struct Segment {
    uint64_t first_sequence;
    std::string path;
  };

  // What Append returns for all entries that are written together.
  using Outcome = std::optional<Status>;

  void WriteWaitingEntries(std::unique_lock<std::mutex>& lock);
  Status WriteUnlocked(uint64_t first_sequence, std::string_view entries, std::unique_lock<std::mutex>& lock);
  // Returns false if the log was stopped first.
  bool ConfirmSegment(std::unique_lock<std::mutex>& lock);
  void AbandonEntries(const Status& cause);
  Status Write(uint64_t first_sequence, std::string_view entries);
  Status BeginSegment(uint64_t first_sequence, std::string_view entries);

  const std::shared_ptr<dfs::FileSystem> dfs_;
  const std::string directory_;
  const uint64_t segment_bytes_;
  const std::function<Status()> confirm_alive_;

  mutable std::mutex mutex_;
  std::condition_variable changed_;
  uint64_t next_sequence_ = 1, durable_sequence_ = 0;
  std::string waiting_;
  std::shared_ptr<Outcome> waiting_outcome_ = std::make_shared<Outcome>();
  bool is_writing_ = false, is_stopped_ = false;
  Status problem_;
  std::deque<Segment> segments_;
  // Segments with entries before this one may have been left in a state that the DFS is slow to recover.
  uint64_t first_after_failure_ = 0;

  // These belong to the thread that is writing, if there is one.
  std::unique_ptr<dfs::OutputStream> out_;
  uint64_t segments_begun_ = 0;
  bool is_segment_confirmed_ = false, may_have_unnamed_segment_ = false;
};

}  // namespace tusk::tablets
