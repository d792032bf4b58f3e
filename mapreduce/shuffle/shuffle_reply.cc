#include "mapreduce/shuffle/shuffle_reply.h"

#include <capnp/message.h>
#include <capnp/serialize.h>

#include <algorithm>
#include <cstring>

#include "common/base/try.h"
#include "mapreduce/protocol/ids.h"

namespace tusk::mr {
namespace {

constexpr uint32_t kMaxMapsPerRequest = 1024;
// Beyond these limits, small segments are sent like large ones.
constexpr uint64_t kMaxSmallBytesOfReply = 4 << 20, kMaxSmallBytesOfServer = 64 << 20;
constexpr uint64_t kShuffleTurnBytes = 2 << 20;
constexpr uint64_t kEncryptedPieceBytes = 64 << 10;

// The framing is that of common/net/message_stream.h.
void PrependMessage(capnp::MessageBuilder& message, std::vector<char>* to) {
  const kj::Array<capnp::word> words = capnp::messageToFlatArray(message);
  const auto bytes = static_cast<uint32_t>(words.size() * sizeof(capnp::word));
  to->insert(to->begin(), sizeof(bytes) + bytes, '\0');
  std::memcpy(to->data(), &bytes, sizeof(bytes));
  std::memcpy(to->data() + sizeof(bytes), words.asBytes().begin(), bytes);
}

Result<TaskFileOpener::Opened> OpenTrusted(const std::string& path) {
  TUSK_ASSIGN(auto file, storage::Disk::Posix().Open(path, storage::OpenMode::kRead));
  TUSK_ASSIGN(const uint64_t bytes, file->Size());
  return TaskFileOpener::Opened{std::move(file), bytes};
}

}  // namespace

Status ShuffleReply::Prepare(wire::ShuffleRequest::Reader request) {
  const auto maps = request.getMaps();
  const std::string job(request.getJob().cStr(), request.getJob().size());
  if (maps.size() > kMaxMapsPerRequest || !IsJobId(job))
    return InvalidArgument("a shuffle request names no job or too many maps");
  const KeyRange range = KeyRangeFromWire(request);
  ++context_.requests;
  const Status allowed = CheckJobOwner(job);

  capnp::MallocMessageBuilder message;
  auto segments = message.initRoot<wire::ShuffleReply>().initSegments(maps.size());
  const auto add = [&](uint32_t i) -> Status {
    TUSK_TRY(allowed);
    TUSK_ASSIGN(const SegmentInfo info, FindSegment(job, range, maps[i]));
    return AddSegment(info, std::min(maps[i].getHave(), info.bytes), request.getSmall(), segments[i]);
  };
  for (uint32_t i = 0; i < maps.size(); ++i) {
    segments[i].setMap(maps[i].getMap());
    segments[i].setAttempt(maps[i].getAttempt());
    const Status added = add(i);
    if (added.ok()) continue;
    ++context_.failed;
    segments[i].setCode(static_cast<uint16_t>(added.code()));
    segments[i].setMessage(added.message());
  }
  PrependMessage(message, &buffer_);
  context_.sent_bytes += small_bytes_;
  return OkStatus();
}

Status ShuffleReply::CheckJobOwner(const std::string& job) const {
  if (!socket_.is_secured()) return OkStatus();
  const net::Identity& peer = socket_.peer().value();
  if (peer.daemon()) return OkStatus();
  const std::string owner = context_.options.owner_of ? context_.options.owner_of(job) : "";
  if (owner.empty()) return NotFound("this TaskTracker has no map output of " + job);
  if (owner == peer.user) return OkStatus();
  return {Code::kPermissionDenied, peer.user + " may not fetch the map output of " + job + ", which is another user's job"};
}

Status ShuffleReply::OpenFile(const std::string& path) {
  if (file_ != nullptr && file_->path() == path) return OkStatus();
  TUSK_ASSIGN(TaskFileOpener::Opened opened, context_.options.directories.empty() ? OpenTrusted(path) : opener_.Open(path));
  file_ = std::move(opened.file);
  file_bytes_ = opened.bytes;
  return OkStatus();
}

Result<SegmentInfo> ShuffleReply::FindSegment(const std::string& job, const KeyRange& range,
                                              wire::ShuffleRequest::Map::Reader map) {
  TUSK_ASSIGN(const OutputPlace place, context_.locate(job, map.getMap(), map.getAttempt()));
  TUSK_TRY(OpenFile(place.file));
  TUSK_ASSIGN(SegmentInfo whole, context_.indexes.FindSegment(*file_, place.begin, range.partition));
  if (whole.bytes > file_bytes_ || whole.offset > file_bytes_ - whole.bytes) {
    return Corruption(place.file + " has " + std::to_string(file_bytes_) + " bytes, its index wants more");
  }
  if (range.cuts.empty() || whole.records == 0) return whole;
  return context_.indexes.FindPart(*file_, whole, range);
}

Status ShuffleReply::AddSegment(const SegmentInfo& info, uint64_t have, uint32_t small_limit,
                                wire::ShuffleReply::Segment::Builder to) {
  const bool has_room = small_bytes_ + info.bytes <= kMaxSmallBytesOfReply && context_.held_small_bytes < kMaxSmallBytesOfServer;
  // A local reducer gets the whole file, whatever it has.
  const uint64_t skipped = socket_.is_local() ? 0 : have;
  if (have == 0 && info.bytes > 0 && info.bytes <= small_limit && has_room) {
    TUSK_TRY(AppendToBuffer(info.offset, info.bytes));
    small_bytes_ += info.bytes;
    context_.held_small_bytes += info.bytes;
    to.setSmall(true);
  } else if (info.bytes > skipped) {
    ranges_.push_back({file_->path(), info.offset + skipped, info.bytes - skipped});
  }
  to.setBytes(info.bytes);
  to.setRecords(info.records);
  to.setDigest(info.digest);
  to.setSkip(info.skip);
  to.setDrop(info.drop);
  if (socket_.is_local()) to.setOffset(info.offset);
  ++context_.sent_segments;
  return OkStatus();
}

Status ShuffleReply::AppendToBuffer(uint64_t offset, size_t bytes) {
  const size_t before = buffer_.size();
  buffer_.resize(before + bytes);
  Status read = storage::ReadExactly(*file_, offset, std::as_writable_bytes(std::span(buffer_).subspan(before)));
  if (!read.ok()) buffer_.resize(before);
  return read;
}

Result<bool> ShuffleReply::SendSome() {
  socket_.SetCorked(true);
  for (uint64_t total = 0; total < kShuffleTurnBytes && !is_sent();) {
    TUSK_ASSIGN(const size_t moved, buffer_.empty() ? SendFromFile() : SendFromBuffer());
    if (moved == 0) break;
    total += moved;
  }
  socket_.SetCorked(false);
  file_.reset();
  opener_.Close();
  return is_sent();
}

Result<size_t> ShuffleReply::SendFromBuffer() {
  TUSK_ASSIGN(size_t sent, socket_.Write(std::span(buffer_).subspan(buffer_sent_)));
  buffer_sent_ += sent;
  if (buffer_sent_ == buffer_.size()) {
    buffer_.clear();
    buffer_sent_ = 0;
  }
  return sent;
}

Result<size_t> ShuffleReply::SendFromFile() {
  FileRange& range = ranges_.front();
  TUSK_TRY(OpenFile(range.path));
  size_t moved = 0;
  if (socket_.is_local()) {
    TUSK_ASSIGN(const bool is_passed, socket_.SendDescriptor(file_->fd()));
    if (is_passed) moved = range.bytes;
  } else if (socket_.is_secured()) {
    moved = std::min(range.bytes, kEncryptedPieceBytes);
    TUSK_TRY(AppendToBuffer(range.offset, moved));
  } else {
    TUSK_ASSIGN(moved, socket_.SendFile(file_->fd(), range.offset, std::min(range.bytes, kShuffleTurnBytes)));
  }
  context_.sent_bytes += moved;
  range.offset += moved;
  range.bytes -= moved;
  if (range.bytes == 0) ranges_.pop_front();
  return moved;
}

}  // namespace tusk::mr
