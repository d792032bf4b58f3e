#include "sqlgateway/storage/rowlog/record.h"

#include <cinttypes>
#include <cstdio>
#include <optional>

namespace tusk::sql::rowlog {
namespace {

// Numbers of records are their places in the variant.
enum class RecordKind : uint8_t { kShape, kStream, kAppended, kFinalized, kReleased };

void Put(ByteWriter* out, std::initializer_list<int64_t> numbers) {
  for (const int64_t number : numbers) out->Number(static_cast<uint64_t>(number));
}

void Put(ByteWriter* out, const std::vector<Extent>& extents) {
  out->Number(extents.size());
  for (const Extent& extent : extents) Put(out, {extent.first, extent.last - extent.first, extent.offset});
}

void PutBody(const Shape& shape, ByteWriter* out) { out->Text(shape.line); }

void PutBody(const Stream& stream, ByteWriter* out) {
  out->Number(stream.id.value());
  Put(out, {static_cast<int64_t>(stream.type), stream.created_ms, stream.used_ms, stream.committed_ms, stream.end, stream.visible,
            stream.finalized});
  Put(out, stream.extents);
}

void PutBody(const Appended& appended, ByteWriter* out) {
  out->Number(appended.stream.value());
  Put(out, {appended.time_ms, appended.offset, appended.count, appended.visible, appended.has_dead});
  out->Number(appended.entries.size());
}

void PutBody(const Finalized& finalized, ByteWriter* out) {
  out->Number(finalized.stream.value());
  Put(out, {finalized.time_ms});
}

void PutBody(const Released& released, ByteWriter* out) {
  Put(out, {released.time_ms});
  out->Number(released.parts.size());
  for (const Released::Part& part : released.parts) {
    out->Number(part.stream.value());
    Put(out, {part.from, part.to});
    Put(out, part.extents);
  }
}

class RecordReader {
 public:
  explicit RecordReader(std::string_view frame) : in_(frame) {}
  bool ok() const { return in_.ok() && sane_; }
  bool AtEnd() const { return in_.left() == 0; }

  Record Next() {
    switch (static_cast<RecordKind>(Number(UINT8_MAX))) {
      case RecordKind::kShape: return Shape{in_.Text()};
      case RecordKind::kStream: return Stream{Id(), Type(), Number(), Number(), Number(), Number(), Number(), Flag(), Extents()};
      case RecordKind::kAppended: return Appended{Id(), Number(), Number(), Number(), Flag(), Flag(), in_.Text()};
      case RecordKind::kFinalized: return Finalized{Id(), Number()};
      case RecordKind::kReleased: return Released{Number(), Parts()};
    }
    sane_ = false;
    return {};
  }

 private:
  // Two of them can be added.
  int64_t Number(uint64_t most = INT64_MAX / 2) {
    const uint64_t number = in_.Number();
    sane_ = sane_ && number <= most;
    return sane_ ? static_cast<int64_t>(number) : 0;
  }
  bool Flag() { return Number(1) != 0; }
  StreamId Id() { return StreamId(in_.Number()); }
  StreamType Type() {
    const int64_t type = Number(static_cast<uint64_t>(StreamType::kBuffered));
    sane_ = sane_ && type != 0;
    return static_cast<StreamType>(type);
  }
  std::vector<Extent> Extents() {
    std::vector<Extent> extents;
    for (int64_t left = Number(); left > 0 && ok(); --left) {
      const Position first = Number();
      extents.push_back({first, first + Number(), Number()});
    }
    return extents;
  }
  std::vector<Released::Part> Parts() {
    std::vector<Released::Part> parts;
    for (int64_t left = Number(); left > 0 && ok(); --left) parts.push_back({Id(), Number(), Number(), Extents()});
    return parts;
  }

  ByteReader in_;
  bool sane_ = true;
};

}  // namespace

std::string StreamName(StreamId id) {
  if (id == kDefaultStream) return "_default";
  char text[17];
  std::snprintf(text, sizeof text, "%016" PRIx64, id.value());
  return text;
}

void EncodeHead(const Record& record, ByteWriter* out) {
  out->Number(record.index());
  std::visit([out](const auto& body) { PutBody(body, out); }, record);
}

Result<std::vector<Record>> DecodeFrame(std::string_view frame) {
  std::vector<Record> records;
  for (RecordReader reader(frame); !reader.AtEnd();) {
    records.push_back(reader.Next());
    if (!reader.ok())
      return Corruption("record " + std::to_string(records.size()) + " is damaged, or of a newer version of Tusk");
  }
  return records;
}

}  // namespace tusk::sql::rowlog
