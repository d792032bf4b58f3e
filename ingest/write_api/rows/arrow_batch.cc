#include "ingest/write_api/rows/arrow_batch.h"

#include <algorithm>
#include <utility>

#include "common/base/json_text.h"
#include "common/base/try.h"
#include "common/compress/decoder.h"
#include "ingest/write_api/rows/flat_table.h"
#include "ingest/write_api/rows/json_value.h"
#include "ingest/write_api/rows/pack_rows.h"

namespace tusk::sql::ingest {
namespace {

using ArrowType = ArrowField::Type;

constexpr uint8_t kSchemaMessage = 1, kBatchMessage = 3;
constexpr size_t kMaxArrowFields = 100'000, kLongestArrowName = 1024;

Status NoArrow(const std::string& what) {
  return InvalidArgument(what + "; send what Arrow's serialize() makes of a schema and of one of its record batches.");
}

struct ArrowMessage {
  FlatBytes head;
  std::string_view body;
};

ArrowMessage SplitMessage(std::string_view message) {
  FlatBytes all{message};
  const uint64_t begin = all.At<int32_t>(0) == -1 ? 8 : 4;  // writers before 0.15 have no mark before the length
  const std::string_view head = all.Part(begin, all.At<uint32_t>(begin - 4));
  return {{head, all.damaged}, all.damaged ? "" : message.substr(begin + head.size())};
}

// False: it is none that is taken.
bool ReadType(const FlatTable& type, ArrowField* field) {
  const auto one_of = [&](std::initializer_list<int64_t> sizes) { return std::ranges::count(sizes, field->bytes) > 0; };
  const auto unit = [&](int16_t otherwise) {
    return field->scale = 3 * type.Number<int16_t>(0, otherwise), field->scale >= 0 && field->scale <= 9;
  };
  const auto counted = [&](ArrowType plain, int64_t offset_bytes) {
    return field->type = plain, field->offset_bytes = offset_bytes, true;
  };
  switch (field->type) {
    case ArrowType::kNull:
    case ArrowType::kBool:
    case ArrowType::kStruct: return true;
    case ArrowType::kInt:
      field->bytes = type.Number<int32_t>(0) / 8;
      field->is_signed = type.Number<uint8_t>(1) != 0;
      return one_of({1, 2, 4, 8});
    case ArrowType::kReal: return field->bytes = 4 * type.Number<int16_t>(0), one_of({4, 8});
    case ArrowType::kDecimal:
      field->scale = type.Number<int32_t>(1);
      field->bytes = type.Number<int32_t>(2, 128) / 8;
      return one_of({4, 8, 16, 32}) && field->scale >= 0 && field->scale <= 76;
    case ArrowType::kDate: return field->bytes = 4 + 4 * type.Number<int16_t>(0, 1), one_of({4, 8});  // days; milliseconds
    case ArrowType::kTime: return field->bytes = type.Number<int32_t>(1, 32) / 8, one_of({4, 8}) && unit(1);
    case ArrowType::kTimestamp: return field->bytes = 8, unit(0);
    case ArrowType::kDuration: return field->bytes = 8, unit(1);
    case ArrowType::kInterval: return field->bytes = 4 << (type.Number<int16_t>(0) & 3), one_of({4, 8, 16});
    case ArrowType::kFixedBinary: return field->type = ArrowType::kBinary, (field->bytes = type.Number<int32_t>(0)) > 0;
    case ArrowType::kFixedList: return field->type = ArrowType::kList, (field->elements = type.Number<int32_t>(0)) >= 0;
    case ArrowType::kBinary:
    case ArrowType::kUtf8:
    case ArrowType::kList: return counted(field->type, 4);
    case ArrowType::kMap: return counted(ArrowType::kList, 4);
    case ArrowType::kLargeBinary: return counted(ArrowType::kBinary, 8);
    case ArrowType::kLargeUtf8: return counted(ArrowType::kUtf8, 8);
    case ArrowType::kLargeList: return counted(ArrowType::kList, 8);
  }
  return false;
}

// `left`: fields may be shared in the message, and so be more than it has bytes.
Status ReadChildren(const FlatTable& owner, int children, size_t depth, size_t* left, ArrowField* parent) {
  for (size_t i = 0, count = owner.Count(children); i < count; ++i) {
    const FlatTable table = owner.Table(children, i);
    if (depth > kMaxRowDepth || (*left)-- == 0 || table.Elements(0).size() > kLongestArrowName)
      return NoArrow("The Arrow schema has too many fields, too deep ones or too long names");
    ArrowField& field = parent->children.emplace_back(
        ArrowField{std::string(table.Elements(0)), static_cast<ArrowType>(table.Number<uint8_t>(2))});
    const bool known = !table.Has(4) && ReadType(table.Table(3), &field);
    TUSK_TRY(ReadChildren(table, 5, depth + 1, left, &field));
    if (!known || (field.type != ArrowType::kStruct && field.children.size() != (field.type == ArrowType::kList ? 1 : 0))) {
      return InvalidArgument("The Arrow field " + QuoteJson(field.name) +
                             " is a dictionary, a union, a view or of another type that is not taken; cast it to a plain one.");
    }
  }
  return OkStatus();
}

// Takes the lengths and buffers of a batch in the order of its fields.
class ArrowBatchReader {
 public:
  ArrowBatchReader(const FlatTable& table, std::string_view body, ArrowBatch* batch)
      : nodes_{table.Elements(1, 16)}, buffers_{table.Elements(2, 16)}, body_{body}, batch_(batch) {
    if (table.Has(3))
      decoder_ = table.Table(3).Number<uint8_t>(0) == 0 ? compress::MakeLz4FrameDecoder : compress::MakeZstdDecoder;
  }

  // Of `array`, each with at least so many values.
  bool ReadChildren(const ArrowField& field, int64_t length, ArrowArray* array) {
    return std::ranges::all_of(field.children, [&](const ArrowField& child) {
      return Read(child, &array->children.emplace_back()) && array->children.back().length >= length;
    });
  }
  bool AtEnd() const { return !nodes_.damaged && !buffers_.damaged && !body_.damaged && 16 * node_ == nodes_.bytes.size(); }

 private:
  bool Read(const ArrowField& field, ArrowArray* array) {
    const int64_t length = array->length = nodes_.At<int64_t>(16 * node_), nulls = nodes_.At<int64_t>(16 * node_ + 8);
    ++node_;
    // Each value takes a byte of the row log, also one of a type without buffers.
    if (length < 0 || length > values_left_) return false;
    values_left_ -= length;
    if (field.type == ArrowType::kNull) return true;
    if (const std::string_view valid = Buffer(); nulls != 0 && std::ssize(array->valid = valid) * 8 < length) return false;
    int64_t end = length * (field.type == ArrowType::kList ? field.elements : field.type == ArrowType::kStruct ? 1 : field.bytes);
    if (field.offset_bytes > 0) {
      array->offsets = Buffer();
      if (length > 0 && std::ssize(array->offsets) < (length + 1) * field.offset_bytes) return false;
      for (int64_t i = 0; length > 0 && i <= length; ++i) {
        if (const int64_t before = std::exchange(end, ArrowArray::Integer(array->offsets, field.offset_bytes, i)); end < before)
          return false;
      }
    }
    if (field.type == ArrowType::kList || field.type == ArrowType::kStruct) return ReadChildren(field, end, array);
    return std::ssize(array->values = Buffer()) >= (field.type == ArrowType::kBool ? (length + 7) / 8 : end);
  }

  std::string_view Buffer() {
    FlatBytes buffer{body_.Part(buffers_.At<uint64_t>(16 * buffer_), buffers_.At<uint64_t>(16 * buffer_ + 8))};
    ++buffer_;
    if (decoder_ == nullptr || buffer.bytes.size() < 8) return decoder_ == nullptr ? buffer.bytes : "";
    if (buffer.At<int64_t>(0) == -1) return buffer.bytes.substr(8);  // it had not become smaller
    auto inflated = compress::DecodeWhole(*decoder_(), buffer.bytes.substr(8), inflated_left_);
    body_.damaged |= !inflated.ok();
    if (!inflated.ok()) return {};
    inflated_left_ -= inflated->size();
    return batch_->inflated.emplace_back(std::move(*inflated));
  }

  FlatBytes nodes_, buffers_, body_;
  ArrowBatch* const batch_;
  std::unique_ptr<compress::Decoder> (*decoder_)() = nullptr;
  uint64_t node_ = 0, buffer_ = 0;
  int64_t values_left_ = kMaxPackedBytes;
  size_t inflated_left_ = kMaxPackedBytes;
};

}  // namespace

Result<ArrowField> ReadArrowSchema(std::string_view bytes) {
  ArrowMessage message = SplitMessage(bytes);
  const FlatTable head(message.head), schema = head.Table(2);
  ArrowField root;
  size_t left = kMaxArrowFields;
  const bool is_schema = head.Number<uint8_t>(1) == kSchemaMessage && schema.Number<int16_t>(0) == 0;
  const Status read = is_schema ? ReadChildren(schema, 1, 0, &left, &root) : OkStatus();
  if (!is_schema || message.head.damaged) return NoArrow("serialized_schema is no Arrow schema of a little-endian machine");
  TUSK_TRY(read);
  return root;
}

Result<ArrowBatch> ReadArrowBatch(const ArrowField& schema, std::string_view bytes) {
  ArrowMessage message = SplitMessage(bytes);
  const FlatTable head(message.head), table = head.Table(2);
  ArrowBatch batch{{.length = table.Number<int64_t>(0)}};
  ArrowBatchReader reader(table, message.body, &batch);
  if (head.Number<uint8_t>(1) != kBatchMessage || batch.rows.length < 0 ||
      !reader.ReadChildren(schema, batch.rows.length, &batch.rows) || !reader.AtEnd() || message.head.damaged)
    return NoArrow("serialized_record_batch is no Arrow record batch of the writer's schema with up to 64 MB of values");
  return batch;
}

}  // namespace tusk::sql::ingest
