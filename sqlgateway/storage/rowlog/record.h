// What a table's row log says: rows that `tusk ingest` has taken, and what has become of the streams that brought them. See docs/developing/formats/row-log.md.
//
// Errors: kCorruption. Thread: values.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "common/base/byte_codec.h"
#include "common/base/result.h"
#include "common/base/strong_id.h"

namespace tusk::sql::rowlog {

// Of a frame: the number of its segment above the offset in it. Later ones are higher.
using Position = int64_t;
inline constexpr Position PositionOf(int64_t segment, uint64_t offset) { return segment << 32 | static_cast<int64_t>(offset); }
inline constexpr int64_t SegmentOf(Position position) { return position >> 32; }
inline constexpr uint64_t OffsetOf(Position position) { return static_cast<uint32_t>(position); }

using StreamId = StrongId<struct StreamIdTag, uint64_t>;
inline constexpr StreamId kDefaultStream{0};
std::string StreamName(StreamId id);  // the last part of its name in the API

enum class StreamType : uint8_t { kCommitted = 1, kPending = 2, kBuffered = 3 };  // the API's numbers

// Frames among which a stream has entries.
struct Extent {
  Position first = 0, last = 0;
  int64_t offset = 0;  // of the first of these entries in their stream
  bool operator==(const Extent&) const = default;
};

struct Stream {
  StreamId id;
  StreamType type = StreamType::kCommitted;
  int64_t created_ms = 0, used_ms = 0;
  int64_t committed_ms = 0;  // 0: it is not
  int64_t end = 0;           // the next free offset
  int64_t visible = 0;       // entries before this offset are in the table
  bool finalized = false;
  std::vector<Extent> extents{};  // of those behind it
  bool operator==(const Stream&) const = default;
};

// The first frame of a segment: the table's metadata, as a line of its Delta log.
struct Shape {
  std::string_view line;
  bool operator==(const Shape&) const = default;
};
// A Stream is a record, too: a new one, or, in the second frame of a segment, each that there is.
struct Appended {
  StreamId stream;
  int64_t time_ms = 0;
  int64_t offset = 0, count = 0;
  bool visible = false;  // from now on; else by a later Released
  bool has_dead = false;
  std::string_view entries{};  // packed_row.h
  bool operator==(const Appended&) const = default;
};
struct Finalized {
  StreamId stream;
  int64_t time_ms = 0;
  bool operator==(const Finalized&) const = default;
};
// Entries become visible: the flush of a buffered stream, or the commit of pending ones.
struct Released {
  struct Part {
    StreamId stream;
    int64_t from = 0, to = 0;  // offsets, without the last
    std::vector<Extent> extents{};
    bool operator==(const Part&) const = default;
  };
  int64_t time_ms = 0;
  std::vector<Part> parts{};
  bool operator==(const Released&) const = default;
};
using Record = std::variant<Shape, Stream, Appended, Finalized, Released>;

// All but the entries of an Appended, which follow as they are.
void EncodeHead(const Record& record, ByteWriter* out);
// The records have views into `frame`.
Result<std::vector<Record>> DecodeFrame(std::string_view frame);

}  // namespace tusk::sql::rowlog
