#include "ingest/write_api/rows/proto_rows.h"

#include <algorithm>
#include <cstring>

#include "ingest/write_api/rows/json_rows.h"

namespace tusk::sql::ingest {
namespace {

using WireField = google::protobuf::FieldDescriptorProto;

enum class Encoding { kVarint = 0, kEightBytes = 1, kCounted = 2, kFourBytes = 5 };

Encoding EncodingOf(FieldPlan::WireType type) {
  switch (type) {
    case WireField::TYPE_DOUBLE:
    case WireField::TYPE_FIXED64:
    case WireField::TYPE_SFIXED64: return Encoding::kEightBytes;
    case WireField::TYPE_FLOAT:
    case WireField::TYPE_FIXED32:
    case WireField::TYPE_SFIXED32: return Encoding::kFourBytes;
    case WireField::TYPE_STRING:
    case WireField::TYPE_BYTES:
    case WireField::TYPE_MESSAGE: return Encoding::kCounted;
    default: return Encoding::kVarint;
  }
}

void SkipValue(Encoding encoding, ByteReader& wire) {
  switch (encoding) {
    case Encoding::kVarint: wire.Number(); break;
    case Encoding::kCounted: wire.Text(); break;
    default: wire.Skip(encoding == Encoding::kEightBytes ? 8 : 4);
  }
}

template <class T>
T FixedValue(ByteReader& wire) {  // which is there
  T value;
  std::memcpy(&value, wire.Rest().data(), sizeof value);
  wire.Skip(sizeof value);
  return value;
}

Scalar ScalarOf(const FieldPlan& field, ByteReader& wire) {
  Scalar value{.type = ScalarTypeOf(field.type)};
  switch (field.type) {
    case WireField::TYPE_DOUBLE: value.real = FixedValue<double>(wire); break;
    case WireField::TYPE_FLOAT: value.real = FixedValue<float>(wire); break;
    case WireField::TYPE_FIXED64:
    case WireField::TYPE_SFIXED64: value.integer = FixedValue<int64_t>(wire); break;
    case WireField::TYPE_FIXED32: value.integer = FixedValue<uint32_t>(wire); break;
    case WireField::TYPE_SFIXED32: value.integer = FixedValue<int32_t>(wire); break;
    case WireField::TYPE_SINT32:
    case WireField::TYPE_SINT64: value.integer = wire.Signed(); break;
    case WireField::TYPE_INT32: value.integer = static_cast<int32_t>(wire.Number()); break;
    case WireField::TYPE_UINT32: value.integer = static_cast<uint32_t>(wire.Number()); break;
    case WireField::TYPE_STRING:
    case WireField::TYPE_BYTES: value.text = wire.Text(); break;
    case WireField::TYPE_ENUM:
      value.integer = static_cast<int32_t>(wire.Number());
      if (const auto name = field.enum_names.find(static_cast<int32_t>(value.integer)); name != field.enum_names.end())
        value.text = name->second;
      break;
    default: value.integer = static_cast<int64_t>(wire.Number());
  }
  return value;
}

// Nothing: the descriptor has no such field.
std::optional<uint32_t> PlaceOfField(const MessagePlan& plan, uint64_t number) {
  // Most are numbered from 1 without a gap.
  if (number - 1 < plan.places.size() && plan.places[number - 1].first == number) return plan.places[number - 1].second;
  const auto found = std::ranges::lower_bound(plan.places, number, {}, [](const auto& place) { return uint64_t{place.first}; });
  return found != plan.places.end() && found->first == number ? std::optional(found->second) : std::nullopt;
}

}  // namespace

void ProtoRows::Read(size_t row, RowSink& sink) {
  sink_ = &sink;
  pieces_.resize(1);
  slots_.clear();
  EmitFields(plan_, schema_.row, Raw(row));
}

bool ProtoRows::Sort(const MessagePlan& plan, std::string_view message) {
  const size_t first = slots_.size();
  slots_.resize(first + plan.fields.size());
  for (ByteReader wire(message); wire.left() > 0;) {
    const uint64_t tag = wire.Number();
    const auto fail = [&](const char* what) {
      sink_->Fail("The row does not go by the proto descriptor: its field number " + std::to_string(tag >> 3) + what);
      return false;
    };
    const auto place = PlaceOfField(plan, tag >> 3);
    if (!place) return fail(" is not in it; send the descriptor that the row was made by.");
    const FieldPlan& field = plan.fields[*place];
    const Encoding encoding = EncodingOf(field.type), sent = static_cast<Encoding>(tag & 7);
    Slot& slot = slots_[first + *place];
    std::string_view values = wire.Rest();
    if (sent == encoding) {
      SkipValue(encoding, wire);
      values.remove_suffix(wire.left());
      ++slot.values;
    } else if (sent == Encoding::kCounted && field.repeated) {
      ByteReader packed(values = wire.Text());
      for (; packed.ok() && packed.left() > 0; ++slot.values) SkipValue(encoding, packed);
      if (!packed.ok()) return fail(" is cut off.");
    } else {
      return fail(" has another type.");
    }
    if (!wire.ok()) return fail(" is cut off.");
    const auto piece = static_cast<uint32_t>(pieces_.size());
    pieces_.push_back({values});
    (slot.first == 0 ? slot.first : pieces_[slot.last].next) = piece;
    slot.last = piece;
  }
  return true;
}

void ProtoRows::EmitFields(const MessagePlan& plan, const Column& owner, std::string_view message) {
  const size_t first_slot = slots_.size(), first_piece = pieces_.size();
  if (Sort(plan, message)) {
    for (size_t i = 0; i < plan.fields.size(); ++i)
      EmitField(plan.fields[i], owner.children[i], slots_[first_slot + i], &plan == &plan_ && defaults_[i]);
  }
  slots_.resize(first_slot);
  pieces_.resize(first_piece);
}

void ProtoRows::EmitField(const FieldPlan& field, const Column& column, Slot slot, bool missing_means_default) {
  if (field.form == FieldPlan::Form::kUnsent || (slot.values == 0 && missing_means_default && !column.default_sql.empty())) {
    sink_->Default(column);
  } else if (field.repeated) {
    sink_->BeginList(column, slot.values);
    for (uint32_t piece = slot.first; piece != 0; piece = pieces_[piece].next) {
      for (ByteReader wire(pieces_[piece].wire); wire.left() > 0;) EmitValue(field, column.children.front(), wire);
    }
    sink_->End(column);
  } else if (slot.values > 1 && field.type == WireField::TYPE_MESSAGE) {
    std::string merged;  // a message that comes in pieces is all of them
    for (uint32_t piece = slot.first; piece != 0; piece = pieces_[piece].next) merged += ByteReader(pieces_[piece].wire).Text();
    ByteWriter counted;
    counted.Text(merged);
    ByteReader wire(counted.view());
    EmitValue(field, column, wire);
  } else if (slot.values > 0 || field.default_value) {
    ByteReader wire(slot.values > 0 ? pieces_[slot.last].wire : *field.default_value);
    EmitValue(field, column, wire);
  } else {
    sink_->Null(column);
  }
}

void ProtoRows::EmitValue(const FieldPlan& field, const Column& column, ByteReader& wire) {
  if (field.form == FieldPlan::Form::kPlain)
    return column.is_nested() ? ReadJsonText(column, wire.Text(), *sink_) : sink_->Value(column, ScalarOf(field, wire));
  if (field.form != FieldPlan::Form::kStruct) return EmitPlainMessage(field, column, wire.Text());
  sink_->BeginStruct(column);
  EmitFields(field.message.front(), column, wire.Text());
  sink_->End(column);
}

void ProtoRows::EmitPlainMessage(const FieldPlan& field, const Column& column, std::string_view message) {
  const MessagePlan& plan = field.message.front();
  const size_t first_slot = slots_.size(), first_piece = pieces_.size();
  const auto part = [&](size_t i) {
    const Slot& slot = slots_[first_slot + i];
    ByteReader wire(slot.values > 0 ? pieces_[slot.last].wire : *plan.fields[i].default_value);
    return ScalarOf(plan.fields[i], wire);
  };
  if (Sort(plan, message)) {
    Scalar value = part(0);
    if (field.form != FieldPlan::Form::kWrapped) {
      const __int128 micros = __int128{value.integer} * 1'000'000 + part(1).integer / 1000;
      value = {.type = field.form == FieldPlan::Form::kInstant ? Scalar::Type::kInstant : Scalar::Type::kDuration,
               .integer = static_cast<int64_t>(std::clamp<__int128>(micros, INT64_MIN, INT64_MAX))};
    }
    sink_->Value(column, value);
  }
  slots_.resize(first_slot);
  pieces_.resize(first_piece);
}

}  // namespace tusk::sql::ingest
