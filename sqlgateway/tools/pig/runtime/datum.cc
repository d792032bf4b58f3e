#include "sqlgateway/tools/pig/runtime/datum.h"

#include <algorithm>
#include <optional>
#include <unordered_map>
#include <utility>

#include "sqlgateway/tools/pig/functions/datetime.h"

namespace tusk::sql::pig {
namespace {

bool HasParts(const Field& type) {
  return type.type == TypeKind::kTuple || type.type == TypeKind::kBag || type.type == TypeKind::kMap;
}

Datum TextDatum(std::string_view content) { return {.is_null = false, .text = std::string(content)}; }

Datum LostDatum(Losses* losses) {
  ++losses->values;
  return {};
}

template <class Number>
Datum NumberDatum(const std::optional<Number>& number, Losses* losses) {
  if (!number) return LostDatum(losses);
  if constexpr (std::is_floating_point_v<Number>) {
    return {.is_null = false, .real = *number};
  } else {
    return {.is_null = false, .integer = *number};
  }
}

// Of two entries with one key, the later value counts.
void DropRepeatedKeys(Datum* map) {
  std::unordered_map<std::string, size_t> places;
  std::vector<Datum> kept;
  for (size_t i = 0; i < map->items.size(); i += 2) {
    const auto [place, is_new] = places.emplace(map->items[i].text, kept.size());
    if (is_new) kept.resize(kept.size() + 2);
    kept[place->second] = std::move(map->items[i]);
    kept[place->second + 1] = std::move(map->items[i + 1]);
  }
  map->items = std::move(kept);
}

// Reads tuples, bags and maps. Like Pig, it skips whatever stands before an opening bracket, and knows no quotes.
class NestedTextReader {
 public:
  NestedTextReader(std::string_view input, Losses* losses) : rest_(input), losses_(losses) {}

  // Returns nothing if the text is malformed.
  std::optional<Datum> Read(const Field& type) {
    return type.type == TypeKind::kTuple ? ReadTuple(type) : type.type == TypeKind::kBag ? ReadBag(type) : ReadMap(type);
  }

 private:
  // Returns the text before the first of these characters, which it consumes too and leaves in `stop_`.
  std::optional<std::string_view> Until(std::string_view stops) { return Take(rest_.find_first_of(stops)); }

  // The same for a comma or `close` outside of brackets.
  std::optional<std::string_view> UntilItemEnds(char close) {
    constexpr std::string_view kOpening = "([{", kClosing = ")]}";
    std::string expected;
    for (size_t i = 0; i < rest_.size(); ++i) {
      const char c = rest_[i];
      if (expected.empty() && (c == ',' || c == close)) return Take(i);
      if (const size_t kind = kOpening.find(c); kind != kOpening.npos) {
        expected += kClosing[kind];
      } else if (kClosing.find(c) != kClosing.npos) {
        if (!expected.empty() && expected.back() == c) {
          expected.pop_back();
        } else if (expected.empty() || close == ')') {
          return std::nullopt;
        }
      }
    }
    return std::nullopt;
  }

  std::optional<std::string_view> Take(size_t length) {
    if (length == rest_.npos) return std::nullopt;
    const std::string_view taken = rest_.substr(0, length);
    stop_ = rest_[length];
    rest_.remove_prefix(length + 1);
    return taken;
  }

  std::optional<Datum> ReadTuple(const Field& type) {
    const size_t begin = rest_.find_first_of("(}");
    if (begin == rest_.npos) return std::nullopt;
    const bool is_absent = rest_[begin] == '}';
    if (is_absent && begin > 0) ++losses_->values;
    rest_.remove_prefix(begin + (is_absent ? 0 : 1));
    if (is_absent) return Datum{};
    Datum tuple{.is_null = false};
    for (stop_ = ','; type.children.empty() && stop_ == ',';) {
      const auto field = UntilItemEnds(')');
      if (!field) return std::nullopt;
      tuple.items.push_back(TextDatum(*field));
    }
    for (const Field& child : type.children) {
      std::optional<Datum> nested;
      if (HasParts(child) && !(nested = Read(child))) return std::nullopt;
      const auto field = Until(&child == &type.children.back() ? ")" : ",");
      if (!field) return std::nullopt;
      tuple.items.push_back(nested ? std::move(*nested) : ParseDatum(*field, child, CastFrom::kBytearray, losses_));
    }
    return tuple;
  }

  std::optional<Datum> ReadBag(const Field& type) {
    if (!Until("{")) return std::nullopt;
    Datum bag{.is_null = false};
    do {
      auto tuple = ReadTuple(ElementOf(type));
      if (!tuple || !Until("},")) return std::nullopt;
      if (!tuple->is_null) bag.items.push_back(std::move(*tuple));
    } while (stop_ == ',');
    return bag;
  }

  std::optional<Datum> ReadMap(const Field& type) {
    if (!Until("[")) return std::nullopt;
    Datum map{.is_null = false};
    if (rest_.starts_with(']')) return Take(0), map;
    do {
      const auto key = Until("#");
      const auto value = key && !key->empty() ? UntilItemEnds(']') : std::nullopt;
      if (!value) return std::nullopt;
      map.items.push_back(TextDatum(*key));
      map.items.push_back(value->empty() ? Datum{} : ParseDatum(*value, ElementOf(type), CastFrom::kBytearray, losses_));
    } while (stop_ == ',');
    DropRepeatedKeys(&map);
    return map;
  }

  std::string_view rest_;
  Losses* const losses_;
  char stop_ = 0;
};

Datum TupleOfJson(const std::vector<text::JsonMember>& members, const Field& type, Losses* losses) {
  const Schema& fields = type.children;
  Datum tuple{.is_null = false, .items = std::vector<Datum>(fields.empty() ? members.size() : fields.size())};
  std::string buffer;
  for (size_t i = 0; i < std::min(members.size(), tuple.items.size()); ++i) {
    tuple.items[i] = DatumOfJson(members[i].value, fields.empty() ? ElementOf(type) : fields[i], losses);
    if (fields.empty() || members[i].key.kind != text::JsonKind::kString) continue;
    const auto key = text::JsonContent(members[i].key, &buffer);
    if (key.ok() && *key != fields[i].name && std::ranges::count(fields, *key, &Field::name) > 0)
      losses->has_misplaced_member = true;
  }
  return tuple;
}

}  // namespace

const Field& ElementOf(const Field& type) {
  static const Field kUntyped{.type = TypeKind::kBytearray}, kUntypedTuple{.type = TypeKind::kTuple};
  if (type.type != TypeKind::kTuple && !type.children.empty()) return type.children[0];
  return type.type == TypeKind::kBag ? kUntypedTuple : kUntyped;
}

std::string TypeWord(const Field& type) {
  constexpr const char* kWords[] = {"bytearray",  "bytearray",  "boolean",  "int",       "long",  "float", "double",
                                    "biginteger", "bigdecimal", "datetime", "chararray", "tuple", "bag",   "map"};
  static_assert(std::size(kWords) == static_cast<size_t>(TypeKind::kMap) + 1);
  return kWords[static_cast<size_t>(type.type)];
}

Datum ParseDatum(std::string_view input, const Field& type, CastFrom from, Losses* losses) {
  if (type.type == TypeKind::kChararray || type.type == TypeKind::kBytearray) return TextDatum(input);
  if (input.empty()) return {};
  switch (type.type) {
    case TypeKind::kBoolean: return NumberDatum(ParseBoolean(input), losses);
    case TypeKind::kInt: return NumberDatum(ParseInt(input, from), losses);
    case TypeKind::kLong: return NumberDatum(ParseLong(input, from), losses);
    case TypeKind::kFloat: return NumberDatum(ParseFloat(input), losses);
    case TypeKind::kDouble: return NumberDatum(ParseDouble(input), losses);
    case TypeKind::kDatetime: {
      const auto time = ParseDatetime(input);
      return time.ok() ? Datum{.is_null = false, .integer = time->millis, .text = time->zone} : LostDatum(losses);
    }
    default: {
      auto nested = NestedTextReader(input, losses).Read(type);
      return nested ? std::move(*nested) : LostDatum(losses);
    }
  }
}

Datum DatumOfJson(const text::JsonText& json, const Field& type, Losses* losses) {
  using text::JsonKind;
  if (json.kind == JsonKind::kNull) return {};
  std::string buffer;
  if (!HasParts(type)) {
    const auto content = text::JsonContent(json, &buffer);
    return content.ok() ? ParseDatum(*content, type, CastFrom::kBytearray, losses) : LostDatum(losses);
  }
  const bool fits =
      json.kind == JsonKind::kObject ? type.type != TypeKind::kBag : json.kind == JsonKind::kArray && type.type != TypeKind::kMap;
  std::vector<text::JsonMember> members;
  if (!fits || !text::ParseJsonValue(json.text, &members).ok()) return LostDatum(losses);
  if (type.type == TypeKind::kTuple) return TupleOfJson(members, type, losses);
  Datum collection{.is_null = false};
  for (const text::JsonMember& member : members) {
    if (type.type == TypeKind::kMap) {
      const auto key = text::JsonContent(member.key, &buffer);
      if (!key.ok()) return LostDatum(losses);
      collection.items.push_back(TextDatum(*key));
    }
    const bool is_bare =
        type.type == TypeKind::kBag && member.value.kind != JsonKind::kObject && member.value.kind != JsonKind::kArray;
    collection.items.push_back(is_bare ? TupleOfJson({member}, ElementOf(type), losses)
                                       : DatumOfJson(member.value, ElementOf(type), losses));
  }
  if (type.type == TypeKind::kMap) DropRepeatedKeys(&collection);
  return collection;
}

}  // namespace tusk::sql::pig
