#include "ingest/write_api/rows/arrow_rows.h"

#include <algorithm>
#include <bit>

#include "common/base/try.h"
#include "common/text/calendar.h"
#include "ingest/write_api/rows/civil_time.h"
#include "ingest/write_api/rows/decimal.h"
#include "ingest/write_api/rows/fit_value.h"

namespace tusk::sql::ingest {
namespace {

// A column with the array that has its values.
struct ArrowColumn {
  const Column* column = nullptr;
  const ArrowField* field = nullptr;  // null: the batch has none
  const ArrowArray* array = nullptr;
  std::vector<ArrowColumn> children{};
};

Scalar::Type ValueTypeOf(const ArrowField& field) {
  switch (field.type) {
    case ArrowField::Type::kBool: return Scalar::Type::kBool;
    case ArrowField::Type::kInt: return field.is_signed ? Scalar::Type::kSigned : Scalar::Type::kUnsigned;
    case ArrowField::Type::kReal: return field.bytes == 4 ? Scalar::Type::kFloat : Scalar::Type::kDouble;
    case ArrowField::Type::kBinary: return Scalar::Type::kBytes;
    case ArrowField::Type::kDecimal: return Scalar::Type::kNumber;
    case ArrowField::Type::kTimestamp: return Scalar::Type::kInstant;
    case ArrowField::Type::kTime:
    case ArrowField::Type::kDuration: return Scalar::Type::kDuration;
    default: return Scalar::Type::kText;
  }
}

int64_t AsMicros(__int128 count, int decimals) {
  for (; decimals < 6; decimals += 3) count *= 1000;
  if (decimals > 6) count = count / 1000 - (count % 1000 < 0 ? 1 : 0);
  return static_cast<int64_t>(std::clamp<__int128>(count, INT64_MIN, INT64_MAX));
}

Result<ArrowColumn> BindArrow(const Column& column, const ArrowField& field, const ArrowArray& array) {
  ArrowColumn bound{&column, &field, &array};
  if (field.type == ArrowField::Type::kList && column.kind == Column::Kind::kList) {
    TUSK_ASSIGN(bound.children.emplace_back(),
                BindArrow(column.children.front(), field.children.front(), array.children.front()));
  } else if (field.type == ArrowField::Type::kStruct && column.kind == Column::Kind::kStruct) {
    for (const Column& child : column.children) bound.children.push_back({&child});
    for (size_t i = 0; i < field.children.size(); ++i) {
      const std::string& name = field.children[i].name;
      const int place = column.is_entry && i < 2 ? static_cast<int>(i) : column.PlaceOf(name);  // key and value, by any names
      if (place < 0) return NotFound(column.path.empty() ? name : column.path + "." + name);
      if (bound.children[place].field != nullptr)
        return InvalidArgument("The Arrow schema has two fields for " + column.children[place].path + ".");
      TUSK_ASSIGN(bound.children[place], BindArrow(column.children[place], field.children[i], array.children[i]));
    }
  } else if (field.type != ArrowField::Type::kNull &&
             (field.type == ArrowField::Type::kList || field.type == ArrowField::Type::kStruct ||
              !Takes(column, ValueTypeOf(field)))) {
    return InvalidArgument("The field " + column.path + " is " + column.TypeName() +
                           ", and does not take the type that it has in the Arrow schema; cast it.");
  }
  return bound;
}

class ArrowRows final : public RowSource {
 public:
  ArrowRows(ArrowBatch batch, MissingMeansDefault defaults) : batch_(std::move(batch)), defaults_(std::move(defaults)) {}
  Status Bind(const Schema& table, const ArrowField& schema) {
    TUSK_ASSIGN(row_, BindArrow(table.row, schema, batch_.rows));
    return OkStatus();
  }

  size_t size() const override { return static_cast<size_t>(batch_.rows.length); }
  void Read(size_t row, RowSink& sink) override {
    for (size_t i = 0; i < row_.children.size(); ++i) Tell(row_.children[i], static_cast<int64_t>(row), defaults_[i], sink);
  }
  std::string_view Raw(size_t) const override { return {}; }

 private:
  void Tell(const ArrowColumn& bound, int64_t at, bool missing_means_default, RowSink& sink) {
    const Column& column = *bound.column;
    if (bound.field == nullptr) return sink.Default(column);
    const ArrowField& field = *bound.field;
    const ArrowArray& array = *bound.array;
    if (field.type == ArrowField::Type::kNull || (!array.valid.empty() && !ArrowArray::Bit(array.valid, at)))
      return missing_means_default ? sink.Default(column) : sink.Null(column);
    const auto offset = [&](int64_t i) {
      return field.offset_bytes > 0 ? ArrowArray::Integer(array.offsets, field.offset_bytes, i)
                                    : i * (field.bytes + field.elements);
    };
    const int64_t begin = offset(at), end = offset(at + 1);
    if (field.type == ArrowField::Type::kList) {
      sink.BeginList(column, static_cast<size_t>(end - begin));
      for (int64_t i = begin; i < end; ++i) Tell(bound.children.front(), i, false, sink);
    } else if (field.type == ArrowField::Type::kStruct) {
      sink.BeginStruct(column);
      for (const ArrowColumn& child : bound.children) Tell(child, at, false, sink);
    } else {
      return sink.Value(column, field.type == ArrowField::Type::kBool
                                    ? Scalar{Scalar::Type::kBool, ArrowArray::Bit(array.values, at)}
                                    : ScalarOf(field, array.values.substr(begin, end - begin)));
    }
    sink.End(column);
  }

  Scalar ScalarOf(const ArrowField& field, std::string_view bytes) {
    Scalar value{.type = ValueTypeOf(field)};
    const auto part = [&](int64_t size, int64_t at = 0) { return ArrowArray::Integer(bytes, size, at); };
    switch (field.type) {
      case ArrowField::Type::kInt:
        value.integer = part(field.bytes) & (field.is_signed ? UINT64_MAX : UINT64_MAX >> (64 - 8 * field.bytes));
        break;
      case ArrowField::Type::kReal:
        value.real = field.bytes == 4 ? std::bit_cast<float>(static_cast<int32_t>(part(4))) : std::bit_cast<double>(part(8));
        break;
      case ArrowField::Type::kDecimal:
        value.text = text_ = DecimalText(bytes, field.scale);
        value.scale = field.scale;
        break;
      case ArrowField::Type::kDate: {
        const int64_t day = field.bytes == 4 ? part(4) : text::DayOf(AsMicros(part(8), 3));
        value.text = text_ = day < kFirstDay || day > kLastDay ? "day " + std::to_string(day) : text::FormatDate(day);
        break;
      }
      case ArrowField::Type::kInterval: {  // months; days and milliseconds; months, days and nanoseconds
        const int64_t months = field.bytes == 8 ? 0 : part(4), days = field.bytes == 4 ? 0 : part(4, field.bytes / 16);
        const int64_t micros = field.bytes == 4 ? 0 : field.bytes == 8 ? AsMicros(part(4, 1), 3) : AsMicros(part(8, 1), 9);
        value.text = text_ =
            std::to_string(months) + " months " + std::to_string(days) + " days " + std::to_string(micros) + " microseconds";
        break;
      }
      case ArrowField::Type::kBinary:
      case ArrowField::Type::kUtf8: value.text = bytes; break;
      default: value.integer = AsMicros(part(field.bytes), field.scale);
    }
    return value;
  }

  const ArrowBatch batch_;
  const MissingMeansDefault defaults_;
  ArrowColumn row_;
  std::string text_;  // of the value at hand
};

}  // namespace

Result<std::unique_ptr<RowSource>> ArrowRowsOf(const Schema& table, const ArrowField& schema, std::string_view bytes,
                                               MissingMeansDefault defaults) {
  TUSK_ASSIGN(ArrowBatch batch, ReadArrowBatch(schema, bytes));
  auto rows = std::make_unique<ArrowRows>(std::move(batch), std::move(defaults));
  TUSK_TRY(rows->Bind(table, schema));
  return std::unique_ptr<RowSource>(std::move(rows));
}

}  // namespace tusk::sql::ingest
