// The reply to one shuffle request, sent in turns as the reducer takes it.
//
// A reducer stops reading while it merges, and thousands may do so at once. So between its turns a reply has no open file, and all
// replies share a limit for the small segments that they hold in memory.
// Thread: one at a time for each reply.
#pragma once

#include <atomic>
#include <deque>
#include <memory>
#include <string>
#include <vector>

#include "mapreduce/protocol/shuffle.capnp.h"
#include "mapreduce/shuffle/index_cache.h"
#include "mapreduce/shuffle/nonblocking_socket.h"
#include "mapreduce/shuffle/shuffle_server.h"
#include "mapreduce/shuffle/task_file.h"

namespace tusk::mr {

// What all replies of a server share.
struct ShuffleContext {
  static constexpr size_t kIndexCacheBytes = 64 << 20;

  const ShuffleServer::Options options;
  const ShuffleServer::Locate locate;
  IndexCache indexes{kIndexCacheBytes};
  std::atomic<uint64_t> requests{0}, sent_segments{0}, sent_bytes{0}, failed{0};
  std::atomic<uint64_t> held_small_bytes{0};
};

class ShuffleReply {
 public:
  ShuffleReply(ShuffleContext& context, NonblockingSocket& socket) : context_(context), socket_(socket) {}
  ~ShuffleReply() { context_.held_small_bytes -= small_bytes_; }

  // Cap'n Proto throws if the request is malformed.
  Status Prepare(wire::ShuffleRequest::Reader request);
  // Returns true when all is sent, and false when the socket is full or the turn is over.
  Result<bool> SendSome();

 private:
  struct FileRange {
    std::string path;
    uint64_t offset = 0, bytes = 0;
  };

  Status CheckJobOwner(const std::string& job) const;
  Status OpenFile(const std::string& path);
  // Leaves the segment's file open.
  Result<SegmentInfo> FindSegment(const std::string& job, const KeyRange& range, wire::ShuffleRequest::Map::Reader map);
  // Adds a segment of the open file. The reducer has `have` bytes of it, and takes up to `small_limit` as a small segment.
  Status AddSegment(const SegmentInfo& info, uint64_t have, uint32_t small_limit, wire::ShuffleReply::Segment::Builder to);
  Status AppendToBuffer(uint64_t offset, size_t bytes);
  // These two return the bytes that they have moved, or 0 if the socket is full.
  Result<size_t> SendFromBuffer();
  Result<size_t> SendFromFile();
  bool is_sent() const { return buffer_.empty() && ranges_.empty(); }

  ShuffleContext& context_;
  NonblockingSocket& socket_;
  TaskFileOpener opener_{context_.options.directories};
  // It goes out before the ranges. First it has the message and the small segments, and later pieces of files for encryption.
  std::vector<char> buffer_;
  size_t buffer_sent_ = 0;
  uint64_t small_bytes_ = 0;
  std::deque<FileRange> ranges_;
  // Small outputs are stored side by side in one file, so it is often the next one's too.
  std::unique_ptr<storage::File> file_;
  uint64_t file_bytes_ = 0;
};

}  // namespace tusk::mr
