#include "common/avro/defaults.h"

#include <algorithm>
#include <cstdlib>

#include "common/avro/datum.h"

namespace tusk::avro {
namespace {

// In JSON, each byte is the character with that code point.
std::optional<std::string> BytesOfCodePoints(std::string_view utf8) {
  std::string bytes;
  for (size_t i = 0; i < utf8.size(); ++i) {
    const auto first = static_cast<uint8_t>(utf8[i]);
    if (first > 0xC3) return std::nullopt;
    bytes.push_back(static_cast<char>(first < 0x80 ? first : (first & 3) << 6 | (utf8[++i] & 0x3F)));
  }
  return bytes;
}

std::optional<double> FloatOfJson(const boost::json::value& json) {
  if (json.is_number()) return json.to_number<double>();
  if (json == "NaN" || json == "Infinity" || json == "-Infinity") return std::strtod(json.get_string().c_str(), nullptr);
  return std::nullopt;
}

class DefaultEncoder {
 public:
  bool is_exhausted() const { return work_ > kMaxSchemaBytes; }

  // Returns false if the value does not have the type.
  bool Encode(const Node& node, const boost::json::value& json, std::string* out) {
    work_ += 1 + (json.is_string() ? json.get_string().size() : 0);
    if (is_exhausted()) return false;
    switch (node.kind) {
      case Kind::kNull: return json.is_null();
      case Kind::kBoolean: return json.is_bool() && (out->push_back(json.get_bool() ? 1 : 0), true);
      case Kind::kInt:
      case Kind::kLong:
        if (!json.is_int64() || (node.kind == Kind::kInt && !std::in_range<int32_t>(json.get_int64()))) return false;
        return AppendLong(json.get_int64(), out), true;
      case Kind::kFloat:
      case Kind::kDouble: {
        const auto number = FloatOfJson(json);
        if (number) node.kind == Kind::kFloat ? AppendFloat(static_cast<float>(*number), out) : AppendFloat(*number, out);
        return number.has_value();
      }
      case Kind::kString: return json.is_string() && (AppendBytes(json.get_string(), out), true);
      case Kind::kBytes:
      case Kind::kFixed: {
        const auto bytes = json.is_string() ? BytesOfCodePoints(json.get_string()) : std::nullopt;
        if (!bytes || (node.kind == Kind::kFixed && bytes->size() != node.size)) return false;
        return node.kind == Kind::kBytes ? AppendBytes(*bytes, out) : void(out->append(*bytes)), true;
      }
      case Kind::kEnum: {
        work_ += node.symbols.size();
        const auto found = std::ranges::find_if(
            node.symbols, [&](const std::string& symbol) { return json.is_string() && json.get_string() == symbol; });
        return found != node.symbols.end() && (AppendLong(found - node.symbols.begin(), out), true);
      }
      case Kind::kArray: return json.is_array() && EncodeArray(node, json.get_array(), out);
      case Kind::kMap: return json.is_object() && EncodeMap(node, json.get_object(), out);
      case Kind::kRecord: return json.is_object() && EncodeRecord(node, json.get_object(), out);
      case Kind::kUnion: return EncodeUnion(node, json, out);
    }
    return false;
  }

 private:
  bool EncodeArray(const Node& node, const boost::json::array& items, std::string* out) {
    if (!items.empty()) AppendLong(static_cast<int64_t>(items.size()), out);
    return std::ranges::all_of(items, [&](const auto& item) { return Encode(*node.items, item, out); }) &&
           (AppendLong(0, out), true);
  }

  bool EncodeMap(const Node& node, const boost::json::object& entries, std::string* out) {
    if (!entries.empty()) AppendLong(static_cast<int64_t>(entries.size()), out);
    for (const auto& entry : entries) {
      work_ += entry.key().size();
      AppendBytes(entry.key(), out);
      if (!Encode(*node.items, entry.value(), out)) return false;
    }
    return AppendLong(0, out), true;
  }

  bool EncodeRecord(const Node& node, const boost::json::object& members, std::string* out) {
    for (const Field& field : node.fields) {
      if (const boost::json::value* const member = members.if_contains(field.name)) {
        if (!Encode(*field.type, *member, out)) return false;
        continue;
      }
      if (!field.default_datum) return false;
      work_ += 1 + field.default_datum->size();
      if (is_exhausted()) return false;
      out->append(*field.default_datum);
    }
    return true;
  }

  // The default belongs to the first branch that it fits.
  bool EncodeUnion(const Node& node, const boost::json::value& json, std::string* out) {
    const size_t start = out->size();
    for (size_t i = 0; i < node.branches.size(); ++i, out->resize(start)) {
      AppendLong(static_cast<int64_t>(i), out);
      if (Encode(*node.branches[i], json, out)) return true;
    }
    return false;
  }

  size_t work_ = 0;
};

}  // namespace

Status EncodeDefaults(std::span<const PendingDefault> defaults) {
  DefaultEncoder encoder;
  for (const auto& [field, value] : defaults) {
    if (std::string datum; encoder.Encode(*field->type, *value, &datum)) field->default_datum = std::move(datum);
    if (encoder.is_exhausted()) return InvalidArgument("the defaults of the Avro schema are too large");
  }
  return OkStatus();
}

}  // namespace tusk::avro
