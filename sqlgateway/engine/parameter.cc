// Values as clients send them, as text and as binary.
#include <algorithm>
#include <bit>
#include <cstring>
#include <string>

#include <duckdb/common/exception.hpp>
#include <duckdb/common/types/date.hpp>
#include <duckdb/common/types/decimal.hpp>
#include <duckdb/common/types/interval.hpp>
#include <duckdb/common/types/timestamp.hpp>
#include <duckdb/common/types/uuid.hpp>
#include "common/base/byte_codec.h"
#include "sqlgateway/engine/errors.h"
#include "sqlgateway/engine/text_input.h"
#include "sqlgateway/engine/types.h"

namespace tusk::sql::engine {
namespace {

using duckdb::LogicalType;
using duckdb::LogicalTypeId;
using duckdb::Value;

constexpr int32_t kDaysTo2000 = 10'957;
constexpr int64_t kMicrosTo2000 = 946'684'800'000'000;

[[noreturn]] void RaiseBadBinary() { Raise(ToStatus({"22P03", "incorrect binary data format in a bind parameter"})); }

template <class T>
T ParameterOrRaise(Result<T> read) {
  if (!read.ok()) Raise(read.status());
  return std::move(*read);
}

void Need(std::string_view bytes, size_t size) {
  if (bytes.size() != size) RaiseBadBinary();
}

// PostgreSQL's numeric: digits to the base 10,000.
std::string NumericText(std::string_view in) {
  if (in.size() < 8) RaiseBadBinary();
  const auto at = [&](size_t i) {
    return static_cast<uint16_t>(static_cast<uint8_t>(in[i]) << 8 | static_cast<uint8_t>(in[i + 1]));
  };
  const int digits = at(0), weight = static_cast<int16_t>(at(2)), sign = at(4), scale = at(6);
  if (sign == 0xC000) return "NaN";
  if (in.size() != 8 + 2 * static_cast<size_t>(digits) || scale > 16'383 || std::abs(weight) > 33'000) RaiseBadBinary();
  const auto group = [&](int i) { return i >= 0 && i < digits ? at(8 + 2 * static_cast<size_t>(i)) : 0; };
  std::string text = sign == 0x4000 ? "-" : "";
  if (weight < 0) text += "0";
  for (int i = 0; i <= weight; ++i) {
    std::string part = std::to_string(group(i));
    text += i == 0 ? part : std::string(4 - std::min<size_t>(4, part.size()), '0') + part;
  }
  if (scale > 0) {
    std::string fraction;
    for (int i = weight + 1; static_cast<int>(fraction.size()) < scale; ++i) {
      const std::string part = std::to_string(group(i));
      fraction += std::string(4 - std::min<size_t>(4, part.size()), '0') + part;
    }
    text += "." + fraction.substr(0, static_cast<size_t>(scale));
  }
  return text;
}

// With as many digits as the text has: a parameter of type numeric has no scale of its own.
Value FittingDecimal(const std::string& text) {
  size_t digits = 0, scale = 0;
  bool fraction = false;
  for (const char c : text) {
    if (c == '.') fraction = true;
    if (c == 'e' || c == 'E' || std::isalpha(static_cast<unsigned char>(c)))
      return Value(text).DefaultCastAs(LogicalType::DOUBLE);
    if (c < '0' || c > '9') continue;
    ++digits;
    scale += fraction;
  }
  digits = std::max<size_t>({digits, scale + 1, 1});
  if (digits > 38) return Value(text).DefaultCastAs(LogicalType::DOUBLE);
  return Value(text).DefaultCastAs(LogicalType::DECIMAL(static_cast<uint8_t>(digits), static_cast<uint8_t>(scale)));
}

Value FromBinary(std::string_view in, const LogicalType& type);

Value ArrayFromBinary(std::string_view in, const LogicalType& type) {
  const LogicalType& element = duckdb::ListType::GetChildType(type);
  if (in.size() < 12) RaiseBadBinary();
  const uint32_t dimensions = BigEndian32(in);
  if (dimensions == 0) return Value::LIST(element, duckdb::vector<Value>());
  if (dimensions != 1)
    Raise(Refuse(sqlstate::kNotSupported, "arrays of several dimensions cannot be sent as binary parameters; send text"));
  if (in.size() < 20) RaiseBadBinary();
  const uint32_t count = BigEndian32(in.substr(12));
  in.remove_prefix(20);
  if (count > in.size() / 4) RaiseBadBinary();
  duckdb::vector<Value> values;
  for (uint32_t i = 0; i < count; ++i) {
    if (in.size() < 4) RaiseBadBinary();
    const auto length = static_cast<int32_t>(BigEndian32(in));
    in.remove_prefix(4);
    if (length < 0) {
      values.emplace_back(element);
      continue;
    }
    if (static_cast<size_t>(length) > in.size()) RaiseBadBinary();
    values.push_back(FromBinary(in.substr(0, static_cast<size_t>(length)), element));
    in.remove_prefix(static_cast<size_t>(length));
  }
  return Value::LIST(element, std::move(values));
}

Value FromBinary(std::string_view in, const LogicalType& type) {
  const auto number64 = [&] { return Need(in, 8), static_cast<int64_t>(BigEndian(in)); };
  const auto number32 = [&] { return Need(in, 4), static_cast<int32_t>(BigEndian32(in)); };
  switch (type.id()) {
    case LogicalTypeId::BOOLEAN: return Need(in, 1), Value::BOOLEAN(in[0] != 0);
    case LogicalTypeId::SMALLINT:
      return Need(in, 2), Value::SMALLINT(static_cast<int16_t>(static_cast<uint8_t>(in[0]) << 8 | static_cast<uint8_t>(in[1])));
    case LogicalTypeId::INTEGER: return Value::INTEGER(number32());
    case LogicalTypeId::UINTEGER: return Value::UINTEGER(static_cast<uint32_t>(number32()));
    case LogicalTypeId::BIGINT: return Value::BIGINT(number64());
    case LogicalTypeId::FLOAT: return Value::FLOAT(std::bit_cast<float>(number32()));
    case LogicalTypeId::DOUBLE: return Value::DOUBLE(std::bit_cast<double>(number64()));
    case LogicalTypeId::DATE: return Value::DATE(duckdb::date_t(number32() + kDaysTo2000));
    case LogicalTypeId::TIME: return Value::TIME(duckdb::dtime_t(number64()));
    case LogicalTypeId::TIMESTAMP: return Value::TIMESTAMP(duckdb::timestamp_t(number64() + kMicrosTo2000));
    case LogicalTypeId::TIMESTAMP_TZ: return Value::TIMESTAMPTZ(duckdb::timestamp_tz_t(number64() + kMicrosTo2000));
    case LogicalTypeId::INTERVAL: {
      Need(in, 16);
      return Value::INTERVAL(static_cast<int32_t>(BigEndian32(in.substr(12))), static_cast<int32_t>(BigEndian32(in.substr(8))),
                             static_cast<int64_t>(BigEndian(in)));
    }
    case LogicalTypeId::UUID: {
      Need(in, 16);
      return Value::UUID(duckdb::BaseUUID::FromBlob(reinterpret_cast<duckdb::const_data_ptr_t>(in.data())));
    }
    case LogicalTypeId::DECIMAL: return FittingDecimal(NumericText(in));
    case LogicalTypeId::BLOB: return Value::BLOB(reinterpret_cast<duckdb::const_data_ptr_t>(in.data()), in.size());
    case LogicalTypeId::LIST: return ArrayFromBinary(in, type);
    default: break;
  }
  // jsonb has a version in front.
  return Value(std::string(type.IsJSONType() && in.starts_with('\1') ? in.substr(1) : in));
}

// {1,NULL,"a b"} in DuckDB's [1, NULL, 'a b'], element by element.
Value ArrayFromText(std::string_view in, const LogicalType& type) {
  const LogicalType& element = duckdb::ListType::GetChildType(type);
  const auto bad = [&] {
    Raise(Refuse(sqlstate::kInvalidText, "malformed array literal: \"" + std::string(in.substr(0, 100)) + "\""));
  };
  size_t at = in.find_first_not_of(" \t\n");
  if (at == in.npos || in[at] != '{') bad();
  ++at;
  duckdb::vector<Value> values;
  const auto skip = [&] {
    while (at < in.size() && std::isspace(static_cast<unsigned char>(in[at]))) ++at;
    if (at >= in.size()) bad();
  };
  skip();
  if (in[at] == '}') return Value::LIST(element, std::move(values));
  while (true) {
    skip();
    Parameter one{std::string(), 0, false};
    if (in[at] == '{') {  // of several dimensions
      const size_t begin = at;
      int depth = 0;
      for (bool quoted = false;; ++at) {
        if (at >= in.size()) bad();
        if (in[at] == '\\') {
          ++at;
        } else if (in[at] == '"') {
          quoted = !quoted;
        } else if (!quoted && in[at] == '{') {
          ++depth;
        } else if (!quoted && in[at] == '}' && --depth == 0) {
          break;
        }
      }
      one.value = in.substr(begin, ++at - begin);
    } else if (in[at] == '"') {
      for (++at; at < in.size() && in[at] != '"'; ++at) {
        if (in[at] == '\\' && ++at >= in.size()) bad();
        *one.value += in[at];
      }
      if (at++ >= in.size()) bad();
    } else {
      for (; at < in.size() && in[at] != ',' && in[at] != '}'; ++at) {
        if (in[at] == '\\' && ++at >= in.size()) bad();
        *one.value += in[at];
      }
      while (!one.value->empty() && std::isspace(static_cast<unsigned char>(one.value->back()))) one.value->pop_back();
      if (duckdb::StringUtil::CIEquals(*one.value, "null")) one.value.reset();
    }
    values.push_back(FromClient(one, element));
    skip();
    if (in[at] == '}') break;
    if (in[at++] != ',') bad();
  }
  return Value::LIST(element, std::move(values));
}

}  // namespace

Value FromClient(const Parameter& parameter, const LogicalType& type) {
  if (!parameter.value) return Value(type);
  const std::string& text = *parameter.value;
  if (parameter.binary) {
    Value value = FromBinary(text, type);
    return value.type() == type || type.id() == LogicalTypeId::DECIMAL ? value : value.DefaultCastAs(type);
  }
  if (type.id() == LogicalTypeId::DECIMAL) return FittingDecimal(text);
  if (type.id() == LogicalTypeId::LIST) return ArrayFromText(text, type);
  if (type.id() == LogicalTypeId::BLOB) return Value::BLOB_RAW(ParameterOrRaise(ByteaFromText(text)));
  if (type.id() == LogicalTypeId::INTERVAL) return Value::INTERVAL(ParameterOrRaise(IntervalFromText(text)));
  if (type.id() == LogicalTypeId::VARCHAR && !type.IsJSONType()) return Value(text);
  return Value(text).DefaultCastAs(type);
}

}  // namespace tusk::sql::engine
