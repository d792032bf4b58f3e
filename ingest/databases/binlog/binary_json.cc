#include "ingest/databases/binlog/binary_json.h"

#include <bit>
#include <charconv>
#include <cmath>

#include "common/text/base64.h"
#include "common/text/hex.h"
#include "ingest/databases/binlog/scalars.h"
#include "ingest/databases/binlog/table_map.h"

namespace tusk::databases::binlog {
namespace {

enum class JsonType : uint8_t {
  kSmallObject,
  kLargeObject,
  kSmallArray,
  kLargeArray,
  kLiteral,
  kInt16,
  kUint16,
  kInt32,
  kUint32,
  kInt64,
  kUint64,
  kDouble,
  kString,
  kOpaque = 15,
};

// MySQL refuses deeper documents.
constexpr int kMaxJsonDepth = 100;

void AppendJsonString(std::string_view text, std::string* out) {
  constexpr std::string_view kEscaped = "\"\\\b\f\n\r\t";
  *out += '"';
  for (const char c : text) {
    if (c != '"' && c != '\\' && static_cast<uint8_t>(c) >= 0x20) {
      *out += c;
    } else if (const size_t index = kEscaped.find(c); index != kEscaped.npos) {
      *out += {'\\', "\"\\bfnrt"[index]};
    } else {
      text::AppendHexEscape("\\u00", c, out);
    }
  }
  *out += '"';
}

// MySQL writes the shortest digits, with an exponent below 1e-15, and from 1e15 on unless digits follow the point.
bool AppendJsonDouble(double value, std::string* out) {
  if (!std::isfinite(value)) return false;
  char buffer[48];
  const std::string_view scientific(buffer, std::to_chars(buffer, std::end(buffer), value, std::chars_format::scientific).ptr);
  const std::string_view mantissa = scientific.substr(0, scientific.find('e'));
  const int exponent = std::stoi(std::string(scientific.substr(mantissa.size() + 1)));
  const size_t point = mantissa.find('.');
  const int decimals = point == mantissa.npos ? 0 : static_cast<int>(mantissa.size() - point - 1);
  if (exponent < -15 || (exponent >= 15 && decimals <= exponent)) {
    out->append(mantissa).append("e").append(std::to_string(exponent));
    return true;
  }
  out->append(buffer, std::to_chars(buffer, std::end(buffer), value, std::chars_format::fixed).ptr);
  if (decimals <= exponent) *out += ".0";
  return true;
}

// MySQL begins a new line after 76 characters, even inside a JSON string. The escape keeps the document valid.
void AppendJsonBase64(std::string_view bytes, std::string* out) {
  for (size_t i = 0; i < bytes.size(); i += text::kBase64LineBytes) {
    if (i > 0) *out += "\\n";
    text::AppendBase64(bytes.substr(i, text::kBase64LineBytes), out);
  }
}

// An opaque value is one of an SQL type that JSON lacks.
bool AppendJsonOpaque(FieldType type, Cursor in, std::string* out) {
  using enum FieldType;
  if (type == kDecimal) {
    const unsigned precision = in.Byte(), scale = in.Byte();
    return AppendDecimal(in, precision, scale, out);
  }
  bool valid = true;
  *out += '"';
  if (type == kDate) {
    AppendPackedDate(in.Signed(8), out);
  } else if (type == kOldTime) {
    valid = AppendPackedTime(in.Signed(8), 6, out);
  } else if (type == kOldDatetime || type == kOldTimestamp) {
    valid = AppendPackedDatetime(in.Signed(8), 6, out);
  } else {
    *out += "base64:type" + std::to_string(static_cast<int>(type)) + ":";
    AppendJsonBase64(in.rest(), out);
  }
  *out += '"';
  return valid && in.ok();
}

// The length has seven bits in each byte, the lowest first.
std::string_view ReadJsonBytes(Cursor& in) {
  uint64_t length = 0;
  for (int shift = 0; shift < 35; shift += 7) {
    const uint8_t byte = in.Byte();
    length |= uint64_t{byte & 0x7FU} << shift;
    if (byte < 0x80) break;
  }
  return in.Bytes(length);
}

class JsonPrinter {
 public:
  // No byte becomes more than six characters, unless offsets lead to the same value many times.
  JsonPrinter(size_t bytes, std::string* out) : out_(out), max_size_(out->size() + 6 * bytes + 16) {}

  bool AppendValue(JsonType type, Cursor in, int depth) {
    using enum JsonType;
    bool valid = true;
    switch (type) {
      case kSmallObject:
      case kLargeObject:
      case kSmallArray:
      case kLargeArray:
        valid = depth <= kMaxJsonDepth &&
                AppendContainer(type <= kLargeObject, type == kSmallObject || type == kSmallArray ? 2 : 4, in.rest(), depth);
        break;
      case kLiteral: {
        const uint8_t literal = in.Byte();
        *out_ += literal == 0 ? "null" : literal == 1 ? "true" : "false";
        valid = literal <= 2;
        break;
      }
      case kInt16: *out_ += std::to_string(in.Signed(2)); break;
      case kUint16: *out_ += std::to_string(in.Little(2)); break;
      case kInt32: *out_ += std::to_string(in.Signed(4)); break;
      case kUint32: *out_ += std::to_string(in.Little(4)); break;
      case kInt64: *out_ += std::to_string(in.Signed(8)); break;
      case kUint64: *out_ += std::to_string(in.Little(8)); break;
      case kDouble: valid = AppendJsonDouble(std::bit_cast<double>(in.Little(8)), out_); break;
      case kString: AppendJsonString(ReadJsonBytes(in), out_); break;
      case kOpaque: {
        const auto field_type = static_cast<FieldType>(in.Byte());
        valid = AppendJsonOpaque(field_type, Cursor(ReadJsonBytes(in)), out_);
        break;
      }
      default: return false;
    }
    return valid && in.ok() && out_->size() <= max_size_;
  }

 private:
  // The count and the size are followed by an entry for each key and then one for each value. Offsets have `width` bytes.
  bool AppendContainer(bool is_object, size_t width, std::string_view bytes, int depth) {
    Cursor values(bytes);
    const uint64_t count = values.Little(width), size = values.Little(width);
    Cursor keys(values.Bytes(is_object ? count * (width + 2) : 0));
    if (!values.ok() || size > bytes.size()) return false;
    bytes = bytes.substr(0, size);
    *out_ += is_object ? '{' : '[';
    for (uint64_t i = 0; i < count; ++i) {
      if (i > 0) *out_ += ", ";
      if (is_object) {
        const uint64_t offset = keys.Little(width), length = keys.Little(2);
        if (offset + length > size) return false;
        AppendJsonString(bytes.substr(offset, length), out_);
        *out_ += ": ";
      }
      const auto type = static_cast<JsonType>(values.Byte());
      Cursor value(values.Bytes(width));
      // A value that fits into its entry is stored there.
      if (type < JsonType::kLiteral || type > (width == 2 ? JsonType::kUint16 : JsonType::kUint32)) {
        const uint64_t offset = value.Little(width);
        if (offset >= size) return false;
        value = Cursor(bytes.substr(offset));
      }
      if (!values.ok() || !AppendValue(type, value, depth + 1)) return false;
    }
    *out_ += is_object ? '}' : ']';
    return true;
  }

  std::string* out_;
  size_t max_size_;
};

}  // namespace

bool AppendBinaryJson(std::string_view bytes, std::string* out) {
  // A column that is NOT NULL and got no value is empty, and reads as JSON's null.
  if (bytes.empty()) {
    *out += "null";
    return true;
  }
  return JsonPrinter(bytes.size(), out).AppendValue(static_cast<JsonType>(bytes[0]), Cursor(bytes.substr(1)), 0);
}

}  // namespace tusk::databases::binlog
