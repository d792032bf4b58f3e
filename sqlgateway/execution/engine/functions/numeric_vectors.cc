#include "sqlgateway/execution/engine/functions/numeric_vectors.h"

#include <algorithm>
#include <array>
#include <optional>
#include <vector>

#include "common/base/try.h"
#include "sqlgateway/execution/engine/functions/scalar_functions.h"
#include "sqlgateway/execution/engine/rounded_values.h"
#include "sqlgateway/values/types/number_text.h"
#include "sqlgateway/values/types/numeric_bytes.h"

namespace tusk::sql::engine {
namespace {

using duckdb::DecimalType;
using duckdb::LogicalType;
using duckdb::LogicalTypeId;
using duckdb::PhysicalType;
using types::Numeric;

constexpr const char* kUnboundedNumericName = "TUSK_NUMERIC";

template <class T>
Status SetIfOk(const Result<T>& value, const ValueOut& out) {
  if (!value.ok()) return value.status();
  out.Set(*value);
  return OkStatus();
}

Status CannotStoreNumeric(const Numeric& value) {
  constexpr size_t kLongestShown = 60;
  std::string shown = types::NumericToText(value);
  if (shown.size() > kLongestShown) shown = shown.substr(0, kLongestShown) + "...";
  if (!value.is_finite()) {
    return Refuse(sqlstate::kNotSupported, "cannot convert " + shown + " to a numeric with at most 38 digits",
                  "Use double precision, or numeric with a precision above 38.");
  }
  const int scale = types::TrimScale(value).scale();
  const int precision = std::max(std::max(value.Exponent(), 0) + scale, kMaxDecimalWidth);
  return ToStatus(
      {std::string(sqlstate::kNumberOutOfRange), "value " + shown + " does not fit a column of type numeric",
       "Without a precision, a numeric column stores 21 digits before the decimal point and 17 after it.",
       "Declare the column as numeric(" + std::to_string(precision) + "," + std::to_string(scale) + "), or round the value."});
}

Result<Numeric> FitStoredNumeric(const Numeric& value) {
  Result<Numeric> fitted = types::FitNumeric(value, kMaxDecimalWidth, kStoredNumericScale);
  if (!fitted.ok()) return CannotStoreNumeric(value);
  if (value.scale() <= kStoredNumericScale || types::Compare(*fitted, value) == 0) return fitted;
  if (!value.is_approximate()) return CannotStoreNumeric(value);
  rounded_value_count.fetch_add(1, std::memory_order_relaxed);
  return fitted;
}

}  // namespace

const LogicalType& UnboundedNumeric() {
  static const LogicalType kType = LogicalType(LogicalTypeId::BLOB).WithAlias(kUnboundedNumericName);
  return kType;
}

bool IsUnboundedNumeric(const LogicalType& type) {
  return type.id() == LogicalTypeId::BLOB && type.HasAlias() && type.GetAlias() == kUnboundedNumericName;
}

LogicalType StoredNumeric() { return LogicalType::DECIMAL(kMaxDecimalWidth, kStoredNumericScale); }

bool IsStoredNumeric(const LogicalType& type) {
  return type.id() == LogicalTypeId::DECIMAL && DecimalType::GetWidth(type) == kMaxDecimalWidth &&
         DecimalType::GetScale(type) == kStoredNumericScale;
}

bool IsFixedNumeric(const LogicalType& type) { return type.id() == LogicalTypeId::DECIMAL && !IsStoredNumeric(type); }

LogicalType NumericTypeFor(int whole_digits, int scale) {
  const int width = std::max(whole_digits + scale, 1);
  if (whole_digits < 0 || scale < 0 || width > kMaxDecimalWidth || (width == kMaxDecimalWidth && scale == kStoredNumericScale))
    return UnboundedNumeric();
  return LogicalType::DECIMAL(static_cast<uint8_t>(width), static_cast<uint8_t>(scale));
}

NumericReader::NumericReader(const LogicalType& type) : physical_(type.InternalType()), is_stored_(IsStoredNumeric(type)) {
  if (!Reads(type)) Raise(sqlstate::kDatatypeMismatch, "cannot read a value of type " + type.ToString() + " as numeric");
  if (type.id() == LogicalTypeId::DECIMAL) scale_ = DecimalType::GetScale(type);
}

bool NumericReader::Reads(const LogicalType& type) {
  switch (type.id()) {
    case LogicalTypeId::DECIMAL:
    case LogicalTypeId::SMALLINT:
    case LogicalTypeId::INTEGER:
    case LogicalTypeId::BIGINT: return true;
    default: return IsUnboundedNumeric(type);
  }
}

Numeric NumericReader::Read(duckdb::const_data_ptr_t data, size_t index) const {
  switch (physical_) {
    case PhysicalType::INT16: return Numeric(reinterpret_cast<const int16_t*>(data)[index], scale_);
    case PhysicalType::INT32: return Numeric(reinterpret_cast<const int32_t*>(data)[index], scale_);
    case PhysicalType::INT64: return Numeric(reinterpret_cast<const int64_t*>(data)[index], scale_);
    case PhysicalType::INT128: {
      const types::Int128 digits = ToInt128(reinterpret_cast<const duckdb::hugeint_t*>(data)[index]);
      return is_stored_ ? types::TrimScale(Numeric(digits, scale_)) : Numeric(digits, scale_);
    }
    default: return UnpackOrRaise(reinterpret_cast<const duckdb::string_t*>(data)[index]);
  }
}

NumericWriter::NumericWriter(const LogicalType& type) : id_(type.id()), physical_(type.InternalType()) {
  if (id_ != LogicalTypeId::DECIMAL) return;
  width_ = DecimalType::GetWidth(type);
  scale_ = DecimalType::GetScale(type);
}

Status NumericWriter::Write(const Numeric& value, const ValueOut& out) const {
  switch (id_) {
    case LogicalTypeId::BLOB:
      if (char bytes[types::kShortNumericBytes]; types::PackShortNumeric(value, bytes)) {
        out.Set(duckdb::string_t(bytes, sizeof bytes));
        return OkStatus();
      }
      TUSK_TRY(types::CheckRange(value));
      out.SetBytes(types::PackNumeric(value));
      return OkStatus();
    case LogicalTypeId::DECIMAL: return WriteDecimal(value, out);
    case LogicalTypeId::SMALLINT: return SetIfOk(types::NumericToInteger<int16_t>(value), out);
    case LogicalTypeId::INTEGER: return SetIfOk(types::NumericToInteger<int32_t>(value), out);
    case LogicalTypeId::BIGINT: return SetIfOk(types::NumericToInteger<int64_t>(value), out);
    case LogicalTypeId::FLOAT: return SetIfOk(types::NumericToFloat<float>(value), out);
    case LogicalTypeId::DOUBLE: return SetIfOk(types::NumericToFloat<double>(value), out);
    case LogicalTypeId::VARCHAR: out.SetBytes(types::NumericToText(value)); return OkStatus();
    default: return Refuse(sqlstate::kCannotCoerce, "cannot cast type numeric to " + out.type().ToString());
  }
}

Status NumericWriter::WriteDecimal(const Numeric& value, const ValueOut& out) const {
  const bool is_stored = width_ == kMaxDecimalWidth && scale_ == kStoredNumericScale;
  TUSK_ASSIGN(const Numeric fitted, is_stored ? FitStoredNumeric(value) : types::FitNumeric(value, width_, scale_));
  if (!fitted.is_finite()) return CannotStoreNumeric(fitted);
  switch (physical_) {
    case PhysicalType::INT16: out.Set(static_cast<int16_t>(fitted.unscaled())); break;
    case PhysicalType::INT32: out.Set(static_cast<int32_t>(fitted.unscaled())); break;
    case PhysicalType::INT64: out.Set(static_cast<int64_t>(fitted.unscaled())); break;
    default: out.Set(ToHugeint(fitted.unscaled())); break;
  }
  return OkStatus();
}

Result<Numeric> KeepNumeric(const Numeric& value) {
  if (!value.is_finite()) return CannotStoreNumeric(value);
  if (value.scale() <= kStoredNumericScale && value.Exponent() <= kMaxDecimalWidth - kStoredNumericScale) return value;
  TUSK_ASSIGN(const Numeric fitted, FitStoredNumeric(value));
  return types::Compare(fitted, value) == 0 ? value : Numeric(fitted).MarkApproximate();
}

Numeric UnpackOrRaise(const duckdb::string_t& bytes) {
  std::optional<Numeric> value = types::UnpackNumeric({bytes.GetData(), bytes.GetSize()});
  if (!value) Raise(InvalidBinary("numeric"));
  return std::move(*value);
}

Numeric NumericOfValue(const duckdb::Value& value) {
  const duckdb::Vector vector(value, duckdb::count_t(1));
  return NumericReader(value.type()).Read(duckdb::FlatVector::GetDataUnsafe(vector), 0);
}

duckdb::Value NarrowestValue(const Numeric& value) {
  // A DECIMAL would forget that the value is approximate.
  const bool is_plain = value.is_small() && !value.is_approximate();
  // Without a digit before the point, DuckDB's own cast to text would write .5 for 0.5.
  const LogicalType type = is_plain ? NumericTypeFor(std::max(value.Exponent(), 1), value.scale()) : UnboundedNumeric();
  duckdb::Vector vector(type, 1);
  duckdb::FlatVector::SetSize(vector, 1);
  RaiseIfError(NumericWriter(type).Write(value, ValueOut(vector)));
  return vector.GetValue(0);
}

void MapNumerics(duckdb::DataChunk& in, duckdb::Vector& out, NumericCall call) {
  constexpr size_t kMaxArguments = 4;
  const size_t columns = in.ColumnCount(), count = in.size();
  std::array<duckdb::UnifiedVectorFormat, kMaxArguments> formats;
  std::array<Numeric, kMaxArguments> arguments;
  std::vector<NumericReader> readers;
  for (size_t i = 0; i < columns; ++i) {
    in.data[i].ToUnifiedFormat(formats.at(i));
    readers.emplace_back(in.data[i].GetType());
  }
  out.SetVectorType(duckdb::VectorType::FLAT_VECTOR);
  duckdb::FlatVector::SetSize(out, count);
  const NumericWriter writer(out.GetType());
  for (ValueOut result(out); result.row < count; ++result.row) {
    size_t read = 0;
    for (; read < columns; ++read) {
      const size_t index = formats[read].sel->get_index(result.row);
      if (!formats[read].validity.RowIsValid(index)) break;
      arguments[read] = readers[read].Read(formats[read].data, index);
    }
    if (read < columns) {
      duckdb::FlatVector::SetNull(out, result.row, true);
      continue;
    }
    const Result<Numeric> value = call({arguments.data(), columns});
    RaiseIfError(value.ok() ? writer.Write(*value, result) : value.status());
  }
}

}  // namespace tusk::sql::engine
