#include "ingest/write_api/streams.h"

#include <glog/logging.h>

#include <algorithm>
#include <set>

#include "common/base/units.h"

namespace tusk::sql::ingest {
namespace {

using Reason = Refusal::Reason;
using rowlog::Stream;

// An extent may have frames of others in it, which are read in vain, and so stay few.
constexpr rowlog::Position kWidestGap = 4 * kMiB;
constexpr size_t kMaxExtents = 128;

bool IsActive(const Stream& stream) { return stream.type == StreamType::kPending ? stream.committed_ms == 0 : !stream.finalized; }

Streams::Decision Refused(Refusal refusal) { return {{.refusal = std::move(refusal)}}; }
Refusal Unknown(StreamId id) { return NoSuchStream(rowlog::StreamName(id)); }
Refusal WrongType(const std::string& message) { return {Refusal::Kind::kInvalidArgument, message, Reason::kStreamType}; }
Refusal Ended(const std::string& what) {
  return {Refusal::Kind::kInvalidArgument, "Stream has been finalized and cannot be " + what + "; create a new one.",
          Reason::kFinalized};
}

void NoteFrame(rowlog::Position frame, Stream* stream) {
  auto& extents = stream->extents;
  // One that a flush has reached into grows no more, or each flush would read it from its beginning.
  const bool goes_on = !extents.empty() && frame - extents.back().last <= kWidestGap && extents.back().offset >= stream->visible;
  if (goes_on || extents.size() >= kMaxExtents) {
    extents.back().last = frame;
  } else {
    extents.push_back({frame, frame, stream->end});
  }
}

void Reveal(int64_t to, Stream* stream) {
  stream->visible = to;
  auto& extents = stream->extents;
  const auto behind = std::ranges::upper_bound(extents, to, {}, &rowlog::Extent::offset);
  extents.erase(extents.begin(), to >= stream->end || behind == extents.begin() ? behind : behind - 1);
}

rowlog::Released::Part PartUpTo(int64_t to, const Stream& stream) {
  const auto behind = std::ranges::lower_bound(stream.extents, to, {}, &rowlog::Extent::offset);
  return {stream.id, stream.visible, to, {stream.extents.begin(), behind}};
}

}  // namespace

Refusal NoSuchStream(const std::string& name) {
  return {
      Refusal::Kind::kNotFound,
      "The table has no stream " + name + ": it was never created, has expired, or had rows for columns that were changed since.",
      Reason::kStreamNotFound};
}

const Stream* Streams::Find(StreamId id) const {
  const auto found = streams_.find(id);
  return found == streams_.end() ? nullptr : &found->second;
}

Streams::Decision Streams::Decide(const Request& request, int64_t now_ms) const {
  return std::visit([&](const auto& kind) { return On(kind, now_ms); }, request);
}

Streams::Decision Streams::On(const Create& create, int64_t now_ms) const {
  if (active_ >= max_active_) {
    return Refused({Refusal::Kind::kFailedPrecondition,
                    "The table has " + std::to_string(active_) +
                        " active streams, as many as ingest.max_streams allows; commit PENDING ones, finalize others."});
  }
  const Stream stream{.id = create.stream, .type = create.type, .created_ms = now_ms, .used_ms = now_ms};
  return {{.stream = stream}, stream};
}

Streams::Decision Streams::On(const Get& get, int64_t) const {
  if (get.stream == rowlog::kDefaultStream) return {};
  const Stream* const stream = Find(get.stream);
  return stream == nullptr ? Refused(Unknown(get.stream)) : Decision{{.stream = *stream}};
}

Streams::Decision Streams::On(const Append& append, int64_t now_ms) const {
  rowlog::Appended record{append.stream, now_ms, 0, append.rows.count, true, append.rows.dead_letters > 0, append.rows.entries};
  if (append.stream == rowlog::kDefaultStream) {
    if (!append.offset) return {{}, record};
    return Refused(
        {Refusal::Kind::kInvalidArgument, "The default stream has no offsets; leave the offset out, or create a stream."});
  }
  const Stream* const stream = Find(append.stream);
  if (stream == nullptr) return Refused(Unknown(append.stream));
  if (stream->finalized) return Refused(Ended("appended"));
  if (const int64_t offset = append.offset.value_or(stream->end); offset != stream->end) {
    // Java's client takes the numbers out of these words.
    const std::string numbers =
        " stream, expected offset " + std::to_string(stream->end) + ", received " + std::to_string(offset);
    if (offset < 0) return Refused({Refusal::Kind::kInvalidArgument, "The offset is before the" + numbers});
    return Refused(offset < stream->end
                       ? Refusal{Refusal::Kind::kAlreadyExists, "The offset is within" + numbers, Reason::kOffsetExists}
                       : Refusal{Refusal::Kind::kOutOfRange, "The offset is beyond" + numbers, Reason::kOffsetBeyond});
  }
  record.offset = stream->end;
  record.visible = stream->type == StreamType::kCommitted;
  return {{.number = stream->end}, record};
}

Streams::Decision Streams::On(const Finalize& finalize, int64_t now_ms) const {
  if (finalize.stream == rowlog::kDefaultStream) return Refused(WrongType("The default stream cannot be finalized."));
  const Stream* const stream = Find(finalize.stream);
  if (stream == nullptr) return Refused(Unknown(finalize.stream));
  if (stream->finalized) return {{.number = stream->end}};
  return {{.number = stream->end}, rowlog::Finalized{finalize.stream, now_ms}};
}

Streams::Decision Streams::On(const Flush& flush, int64_t now_ms) const {
  const Stream* const stream = Find(flush.stream);
  if (stream == nullptr && flush.stream != rowlog::kDefaultStream) return Refused(Unknown(flush.stream));
  if (stream == nullptr || stream->type != StreamType::kBuffered)
    return Refused(WrongType("Only BUFFERED streams can be flushed."));
  if (stream->finalized) return Refused(Ended("flushed"));
  const std::string offset = "Offset " + std::to_string(flush.offset);
  if (flush.offset < 0) return Refused({Refusal::Kind::kInvalidArgument, offset + " is before the beginning of the stream."});
  if (flush.offset >= stream->end) {
    return Refused({Refusal::Kind::kOutOfRange,
                    offset + " is beyond the end of the stream, which has " + std::to_string(stream->end) + " rows."});
  }
  if (flush.offset < stream->visible) return {};
  return {{}, rowlog::Released{now_ms, {PartUpTo(flush.offset + 1, *stream)}}};
}

Streams::Decision Streams::On(const Commit& commit, int64_t now_ms) const {
  Answer answer{.number = now_ms};
  rowlog::Released record{now_ms};
  for (const StreamId id : std::set(commit.streams.begin(), commit.streams.end())) {
    const Stream* const stream = Find(id);
    if (stream == nullptr && id != rowlog::kDefaultStream) {
      answer.stream_errors[id] = Unknown(id);
    } else if (stream == nullptr || stream->type != StreamType::kPending) {
      answer.stream_errors[id] = WrongType("Only PENDING streams can be committed.");
    } else if (stream->committed_ms != 0) {
      answer.stream_errors[id] = {.message = "The stream is committed already.", .reason = Reason::kAlreadyCommitted};
    } else if (!stream->finalized) {
      answer.stream_errors[id] = {.message = "The stream is not finalized; do that before the commit.",
                                  .reason = Reason::kStreamState};
    } else {
      record.parts.push_back(PartUpTo(stream->end, *stream));
    }
  }
  if (!answer.stream_errors.empty()) return {std::move(answer)};
  return {std::move(answer), std::move(record)};
}

template <class Change>
void Streams::Update(StreamId id, int64_t time_ms, const Change& change) {
  const auto found = streams_.find(id);
  if (found == streams_.end()) return;
  Stream& stream = found->second;
  CHECK(!IsActive(stream) || active_ > 0) << "every active stream is counted";
  active_ -= IsActive(stream);
  stream.used_ms = time_ms;
  change(stream);
  active_ += IsActive(stream);
}

void Streams::Apply(const rowlog::Record& record, rowlog::Position frame) {
  if (const auto* created = std::get_if<Stream>(&record)) {
    if (streams_.emplace(created->id, *created).second) active_ += IsActive(*created);
  } else if (const auto* appended = std::get_if<rowlog::Appended>(&record)) {
    Update(appended->stream, appended->time_ms, [&](Stream& stream) {
      if (!appended->visible) NoteFrame(frame, &stream);
      stream.end = appended->offset + appended->count;
      if (appended->visible) stream.visible = stream.end;
    });
  } else if (const auto* finalized = std::get_if<rowlog::Finalized>(&record)) {
    Update(finalized->stream, finalized->time_ms, [](Stream& stream) {
      stream.finalized = true;
      if (stream.type == StreamType::kBuffered) stream.extents.clear();  // what is not flushed never will be
    });
  } else if (const auto* released = std::get_if<rowlog::Released>(&record)) {
    for (const rowlog::Released::Part& part : released->parts) {
      Update(part.stream, released->time_ms, [&](Stream& stream) {
        Reveal(part.to, &stream);
        if (stream.type == StreamType::kPending) stream.committed_ms = std::max<int64_t>(released->time_ms, 1);
      });
    }
  }
}

template <class Condition>
void Streams::ForgetIf(const Condition& condition) {
  std::erase_if(streams_, [&](const auto& entry) { return condition(entry.second); });
  active_ = static_cast<size_t>(std::ranges::count_if(streams_, [](const auto& entry) { return IsActive(entry.second); }));
}

void Streams::ForgetUnusedSince(int64_t time_ms) {
  std::vector<int64_t> ended_ms;
  for (const auto& [id, stream] : streams_) {
    if (!IsActive(stream)) ended_ms.push_back(stream.used_ms);
  }
  std::ranges::sort(ended_ms, std::greater());
  const int64_t too_old_ms = ended_ms.size() > kMaxEnded ? ended_ms[kMaxEnded] : INT64_MIN;
  ForgetIf([&](const Stream& stream) { return stream.used_ms < time_ms || (!IsActive(stream) && stream.used_ms <= too_old_ms); });
}

void Streams::ForgetHiddenRows() {
  ForgetIf([](const Stream& stream) { return !stream.extents.empty(); });
}

std::vector<rowlog::Record> Streams::All() const {
  std::vector<rowlog::Record> records;
  for (const auto& [id, stream] : streams_) records.emplace_back(stream);
  return records;
}

std::vector<rowlog::Extent> Streams::HiddenRows() const {
  std::vector<rowlog::Extent> extents;
  for (const auto& [id, stream] : streams_) extents.insert(extents.end(), stream.extents.begin(), stream.extents.end());
  return extents;
}

}  // namespace tusk::sql::ingest
