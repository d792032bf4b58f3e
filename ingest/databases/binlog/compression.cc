#include "ingest/databases/binlog/compression.h"

#include <zlib.h>

#include <span>

#include "common/base/try.h"
#include "common/compress/decoder.h"
#include "ingest/databases/binlog/cursor.h"
#include "ingest/databases/binlog/event.h"

namespace tusk::databases::binlog {
namespace {

constexpr size_t kMaxEventBytes = size_t{1} << 30;
// Deflate cannot compress better than this.
constexpr size_t kMaxDeflateRatio = 1032;

Status DamagedCompression() { return Corruption("compressed data in the binary log is damaged"); }

// The first byte has the method in its upper half, and in its lowest three bits the size of the length that follows.
Result<std::string> Inflate(std::string_view bytes, bool has_zlib_header) {
  Cursor in(bytes);
  const uint8_t header = in.Byte();
  const uint64_t size = in.Big(header & 7);
  if (!in.ok() || header >> 4 != 8 || size > kMaxEventBytes || size > kMaxDeflateRatio * bytes.size())
    return DamagedCompression();
  std::string out(size, '\0');
  z_stream stream{};
  stream.next_in = reinterpret_cast<Bytef*>(const_cast<char*>(in.rest().data()));
  stream.avail_in = static_cast<uInt>(in.rest().size());
  stream.next_out = reinterpret_cast<Bytef*>(out.data());
  stream.avail_out = static_cast<uInt>(size);
  if (inflateInit2(&stream, has_zlib_header ? MAX_WBITS : -MAX_WBITS) != Z_OK) return ResourceExhausted("zlib has no memory");
  const bool is_whole = inflate(&stream, Z_FINISH) == Z_STREAM_END && stream.avail_out == 0;
  inflateEnd(&stream);
  if (!is_whole) return DamagedCompression();
  return out;
}

// Passes on the whole events at the front of `bytes`, and returns their size.
Result<size_t> TakeWholeEvents(std::string_view bytes, const std::function<Status(std::string_view)>& take) {
  size_t taken = 0;
  while (bytes.size() - taken >= kEventHeaderBytes) {
    const size_t size = EventSize(bytes.substr(taken));
    if (size < kEventHeaderBytes || size > kMaxEventBytes) return DamagedCompression();
    if (size > bytes.size() - taken) break;
    TUSK_TRY(take(bytes.substr(taken, size)));
    taken += size;
  }
  return taken;
}

}  // namespace

Result<std::string> InflateEventPart(std::string_view bytes) { return Inflate(bytes, true); }

Result<std::string> InflateColumnValue(std::string_view bytes) {
  if (bytes.empty()) return std::string();
  if (bytes[0] == 0) return std::string(bytes.substr(1));
  return Inflate(bytes, (bytes[0] & 8) == 0);
}

Status ForEachPayloadEvent(std::string_view body, const std::function<Status(std::string_view)>& take) {
  constexpr uint64_t kEndOfHeader = 0, kCompressionField = 2, kZstd = 0, kUncompressed = 255;
  constexpr size_t kStepBytes = 64 << 10;
  Cursor in(body);
  uint64_t compression = kUncompressed;
  for (uint64_t field = in.Packed(); field != kEndOfHeader; field = in.Packed()) {
    Cursor value(in.PackedBytes());
    if (field == kCompressionField) compression = value.Packed();
  }
  if (!in.ok() || (compression != kZstd && compression != kUncompressed)) return DamagedCompression();
  if (compression == kUncompressed) {
    TUSK_ASSIGN(const size_t taken, TakeWholeEvents(in.rest(), take));
    return taken == in.rest().size() ? OkStatus() : DamagedCompression();
  }
  const auto decoder = compress::MakeZstdDecoder();
  std::string events;
  while (true) {
    const size_t kept = events.size();
    events.resize(kept + kStepBytes);
    TUSK_ASSIGN(const auto step,
                decoder->Run(std::as_bytes(std::span(in.rest())), std::as_writable_bytes(std::span(events)).subspan(kept)));
    events.resize(kept + step.made);
    if (step.taken == 0 && step.made == 0) return events.empty() ? decoder->Finish() : DamagedCompression();
    in.Bytes(step.taken);
    TUSK_ASSIGN(const size_t taken, TakeWholeEvents(events, take));
    events.erase(0, taken);
  }
}

}  // namespace tusk::databases::binlog
