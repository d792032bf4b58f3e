#include "common/avro/datum_json.h"

#include <charconv>
#include <cmath>

#include "common/base/json_text.h"
#include "common/base/utf8.h"

namespace tusk::avro {
namespace {

// The names of fields are repeated for each record, so the text can be far longer than the datum.
constexpr size_t kMaxJsonBytes = 1 << 30;

template <class T>
void AppendJsonFloat(T value, std::string* out) {
  if (!std::isfinite(value))
    return void(out->append(std::isnan(value) ? "\"NaN\"" : value > 0 ? "\"Infinity\"" : "\"-Infinity\""));
  char buffer[32];
  const std::string_view text(buffer, std::to_chars(buffer, std::end(buffer), value).ptr);
  out->append(text).append(text.find_first_of(".e") == std::string_view::npos ? ".0" : "");
}

// Each byte becomes the character with that code point.
void AppendJsonBytes(std::string_view bytes, std::string* out) {
  std::string utf8;
  for (const char c : bytes) {
    const auto byte = static_cast<uint8_t>(c);
    if (byte >= 0x80) utf8.push_back(static_cast<char>(0xC0 | byte >> 6));
    utf8.push_back(static_cast<char>(byte >= 0x80 ? byte & 0xBF : byte));
  }
  AppendQuotedJson(utf8, out);
}

void AppendJsonString(Decoder& in, std::string* out) {
  const std::string_view text = in.Bytes();
  IsUtf8(text) ? AppendQuotedJson(text, out) : in.Damaged("a string is not valid UTF-8");
}

void AppendJsonItems(const Node& node, Decoder& in, UnionStyle style, std::string* out, int depth) {
  const bool is_map = node.kind == Kind::kMap;
  out->push_back(is_map ? '{' : '[');
  const size_t start = out->size();
  for (size_t count = 0; in.Enter(depth) && (count > 0 || (count = in.ItemCount()) > 0); --count) {
    if (out->size() > start) out->push_back(',');
    if (is_map) AppendJsonString(in, out), out->push_back(':');
    AppendJson(*node.items, in, style, out, depth + 1);
  }
  out->push_back(is_map ? '}' : ']');
}

}  // namespace

void AppendJson(const Node& node, Decoder& in, UnionStyle style, std::string* out, int depth) {
  if (out->size() > kMaxJsonBytes) return in.Fail(ResourceExhausted("an Avro value is longer than 1 GiB as JSON"));
  switch (node.kind) {
    case Kind::kNull: return void(out->append("null"));
    case Kind::kBoolean: return void(out->append(in.Boolean() ? "true" : "false"));
    case Kind::kInt: return void(out->append(std::to_string(in.Int())));
    case Kind::kLong: return void(out->append(std::to_string(in.Long())));
    case Kind::kFloat: return AppendJsonFloat(in.Raw<float>(), out);
    case Kind::kDouble: return AppendJsonFloat(in.Raw<double>(), out);
    case Kind::kBytes: return AppendJsonBytes(in.Bytes(), out);
    case Kind::kFixed: return AppendJsonBytes(in.Fixed(node.size), out);
    case Kind::kString: return AppendJsonString(in, out);
    case Kind::kEnum:
      if (const size_t symbol = in.Index(node.symbols.size()); in.ok()) AppendQuotedJson(node.symbols[symbol], out);
      return;
    case Kind::kArray:
    case Kind::kMap: return AppendJsonItems(node, in, style, out, depth);
    case Kind::kRecord:
      if (!in.BeginRecord(node, depth)) return;
      out->push_back('{');
      for (const Field& field : node.fields) {
        if (&field != node.fields.data()) out->push_back(',');
        AppendQuotedJson(field.name, out);
        out->push_back(':');
        AppendJson(*field.type, in, style, out, depth + 1);
      }
      return out->push_back('}');
    case Kind::kUnion: {
      const size_t index = in.Index(node.branches.size());
      if (!in.ok()) return;
      const Node& branch = *node.branches[index];
      if (style == UnionStyle::kBare || branch.kind == Kind::kNull) return AppendJson(branch, in, style, out, depth);
      out->append("{").append(QuoteJson(TypeName(branch))).append(":");
      AppendJson(branch, in, style, out, depth);
      return out->push_back('}');
    }
  }
}

}  // namespace tusk::avro
