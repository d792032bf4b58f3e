// The codecs of bool, the integers, oid, the floating-point numbers and numeric.
#include <algorithm>
#include <array>
#include <bit>
#include <charconv>

#include "common/base/try.h"
#include "sqlgateway/execution/engine/codecs/codec.h"
#include "sqlgateway/execution/engine/codecs/output_settings.h"
#include "sqlgateway/execution/engine/functions/number_functions.h"
#include "sqlgateway/execution/engine/functions/numeric_vectors.h"
#include "sqlgateway/values/types/number_text.h"
#include "sqlgateway/values/types/type.h"

namespace tusk::sql::engine {
namespace {

using duckdb::LogicalType;
using duckdb::LogicalTypeId;
using types::Numeric;

// A type whose binary form is its bytes in network order.
template <class Value, Result<Value> (*kParse)(std::string_view)>
class FixedWidthCodec final : public Codec {
 public:
  FixedWidthCodec(LogicalTypeId type, std::string_view name, int extra_float_digits = 1)
      : type_(type), name_(name), extra_float_digits_(extra_float_digits) {}

  LogicalType EngineType() const override { return type_; }

  Status Input(std::string_view text, const ValueOut& out) override {
    TUSK_ASSIGN(const Value value, kParse(text));
    out.Set(value);
    return OkStatus();
  }

  Status Receive(std::string_view bytes, const ValueOut& out) override {
    if (bytes.size() != sizeof(Value)) return InvalidBinary(name_);
    if constexpr (std::is_same_v<Value, bool>) {
      out.Set(bytes[0] != 0);
    } else {
      std::array<char, sizeof(Value)> reversed{};
      std::ranges::reverse_copy(bytes, reversed.begin());
      out.Set(std::bit_cast<Value>(reversed));
    }
    return OkStatus();
  }

  void Output(const ValueIn& value, std::string* out) override {
    if constexpr (std::is_same_v<Value, bool>) {
      *out += value.Get<bool>() ? 't' : 'f';
    } else if constexpr (std::is_floating_point_v<Value>) {
      types::AppendFloatText(value.Get<Value>(), extra_float_digits_, out);
    } else {
      char digits[24];
      out->append(digits, std::to_chars(digits, digits + sizeof digits, value.Get<Value>()).ptr);
    }
  }

  void Send(const ValueIn& value, std::string* out) override {
    auto bytes = std::bit_cast<std::array<char, sizeof(Value)>>(value.Get<Value>());
    std::ranges::reverse(bytes);
    out->append(bytes.data(), bytes.size());
  }

 private:
  static_assert(std::endian::native == std::endian::little);

  const LogicalTypeId type_;
  const std::string_view name_;
  const int extra_float_digits_;
};

class NumericCodec final : public Codec {
 public:
  explicit NumericCodec(int32_t modifier)
      : precision_(modifier < 0 ? 0 : types::NumericPrecision(modifier)),
        scale_(modifier < 0 ? 0 : types::NumericScale(modifier)),
        type_(precision_ == 0 ? UnboundedNumeric() : NumericTypeFor(precision_ - scale_, scale_)),
        writer_(type_) {}

  LogicalType EngineType() const override { return type_; }
  bool Reads(const LogicalType& type) const override { return NumericReader::Reads(type); }

  Status Input(std::string_view text, const ValueOut& out) override { return Write(types::ParseNumeric(text), out); }
  Status Receive(std::string_view bytes, const ValueOut& out) override { return Write(types::ReceiveNumeric(bytes), out); }
  void Output(const ValueIn& value, std::string* out) override { types::AppendNumericText(Read(value), out); }
  void Send(const ValueIn& value, std::string* out) override { types::SendNumeric(Read(value), out); }

  bool NeedsFit(const LogicalType& type) const override {
    if (precision_ == 0) return false;
    if (!IsFixedNumeric(type) || !IsFixedNumeric(type_)) return true;
    const int scale = duckdb::DecimalType::GetScale(type);
    return scale > scale_ || duckdb::DecimalType::GetWidth(type) - scale > precision_ - scale_;
  }
  Status Fit(const ValueIn& value, bool /*is_explicit*/, const ValueOut& out) override { return Write(Read(value), out); }

  duckdb::Value Constant(duckdb::Value value) const override {
    return precision_ != 0 || value.IsNull() ? std::move(value) : NarrowestValue(NumericOfValue(value));
  }

 private:
  Numeric Read(const ValueIn& value) const {
    Numeric number = NumericReader(value.type()).Read(value.data, value.row);
    // A column that is declared as numeric(38,17) has the stored form too.
    return scale_ == kStoredNumericScale && IsStoredNumeric(value.type()) ? types::Rescale(number, scale_) : number;
  }

  Status Write(Result<Numeric> value, const ValueOut& out) const {
    // The writer of a DECIMAL applies the modifier itself.
    if (value.ok() && precision_ != 0 && type_.id() != LogicalTypeId::DECIMAL)
      value = types::FitNumeric(*value, precision_, scale_);
    return value.ok() ? writer_.Write(*value, out) : value.status();
  }

  const int precision_, scale_;  // the precision is 0 without a modifier
  const LogicalType type_;
  const NumericWriter writer_;
};

template <class Integer>
using IntegerCodec = FixedWidthCodec<Integer, types::ParseInteger<Integer>>;
template <class Float>
using FloatCodec = FixedWidthCodec<Float, types::ParseFloat<Float>>;

}  // namespace

std::unique_ptr<Codec> MakeNumberCodec(uint32_t oid, int32_t modifier, const CodecContext& context) {
  const auto extra_digits = [&context] { return OutputSettingsOf(context.client()).extra_float_digits; };
  switch (oid) {
    case types::oid::kBool: return std::make_unique<FixedWidthCodec<bool, types::ParseBool>>(LogicalTypeId::BOOLEAN, "boolean");
    case types::oid::kInt8: return std::make_unique<IntegerCodec<int64_t>>(LogicalTypeId::BIGINT, "bigint");
    case types::oid::kInt2: return std::make_unique<IntegerCodec<int16_t>>(LogicalTypeId::SMALLINT, "smallint");
    case types::oid::kInt4: return std::make_unique<IntegerCodec<int32_t>>(LogicalTypeId::INTEGER, "integer");
    case types::oid::kOid: return std::make_unique<FixedWidthCodec<uint32_t, types::ParseOid>>(LogicalTypeId::UINTEGER, "oid");
    case types::oid::kFloat4: return std::make_unique<FloatCodec<float>>(LogicalTypeId::FLOAT, "real", extra_digits());
    case types::oid::kFloat8:
      return std::make_unique<FloatCodec<double>>(LogicalTypeId::DOUBLE, "double precision", extra_digits());
    case types::oid::kNumeric: return std::make_unique<NumericCodec>(modifier);
    default: return nullptr;
  }
}

void AddNumberFunctions(duckdb::DatabaseInstance& database) {
  AddNumericType(database);
  AddNumericOperators(database);
  AddNumericFunctions(database);
  AddNumericAggregates(database);
  AddFloatFunctions(database);
  AddFloatStatistics(database);
  AddPercentiles(database);
}

}  // namespace tusk::sql::engine
