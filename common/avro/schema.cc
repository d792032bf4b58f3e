#include "common/avro/schema.h"

#include <algorithm>
#include <deque>
#include <map>
#include <set>

#include <boost/json/parse.hpp>
#include "common/avro/defaults.h"
#include "common/base/try.h"
#include "common/text/json_fields.h"

namespace tusk::avro {
namespace {

// They are in the order of Kind.
constexpr std::string_view kKindNames[] = {"null",   "boolean", "int",  "long",  "float", "double", "bytes",
                                           "string", "record",  "enum", "array", "map",   "fixed",  "union"};
constexpr int64_t kMaxPrecision = 1000;

struct LogicalName {
  std::string_view name;
  Kind kind;
  Logical logical;
  int64_t units_per_second = 0;
};
constexpr LogicalName kLogicalNames[] = {{"decimal", Kind::kBytes, Logical::kDecimal},
                                         {"decimal", Kind::kFixed, Logical::kDecimal},
                                         {"uuid", Kind::kString, Logical::kUuid},
                                         {"uuid", Kind::kFixed, Logical::kUuid},
                                         {"date", Kind::kInt, Logical::kDate},
                                         {"time-millis", Kind::kInt, Logical::kTime, 1'000},
                                         {"time-micros", Kind::kLong, Logical::kTime, 1'000'000},
                                         {"timestamp-millis", Kind::kLong, Logical::kTimestamp, 1'000},
                                         {"timestamp-micros", Kind::kLong, Logical::kTimestamp, 1'000'000},
                                         {"timestamp-nanos", Kind::kLong, Logical::kTimestamp, 1'000'000'000},
                                         {"local-timestamp-millis", Kind::kLong, Logical::kLocalTimestamp, 1'000},
                                         {"local-timestamp-micros", Kind::kLong, Logical::kLocalTimestamp, 1'000'000},
                                         {"local-timestamp-nanos", Kind::kLong, Logical::kLocalTimestamp, 1'000'000'000},
                                         {"duration", Kind::kFixed, Logical::kDuration}};

Status InvalidSchema(const std::string& why) { return InvalidArgument("the Avro schema is invalid: " + why); }

std::optional<int64_t> IntegerMember(const boost::json::object& object, std::string_view key) {
  const boost::json::value* const value = object.if_contains(key);
  return value != nullptr && value->is_int64() ? std::optional(value->get_int64()) : std::nullopt;
}

Result<std::vector<std::string>> StringsMember(const boost::json::object& object, std::string_view key) {
  std::vector<std::string> strings;
  const boost::json::value* const value = object.if_contains(key);
  if (value == nullptr) return strings;
  if (!value->is_array() || !std::ranges::all_of(value->get_array(), &boost::json::value::is_string))
    return InvalidSchema("\"" + std::string(key) + "\" is not an array of strings");
  for (const boost::json::value& item : value->get_array()) strings.emplace_back(item.get_string());
  return strings;
}

std::string FullName(const std::string& name, const std::string& space) {
  if (name.starts_with('.')) return name.substr(1);
  return space.empty() || name.find('.') != std::string::npos ? name : space + "." + name;
}

void SetLogicalType(const boost::json::object& object, Node* node) {
  const auto name = text::OptionalTextOf(object, "logicalType");
  const auto* const found = std::ranges::find_if(
      kLogicalNames, [&](const LogicalName& known) { return known.name == name && known.kind == node->kind; });
  if (found == std::end(kLogicalNames)) return;
  if (found->logical == Logical::kDecimal) {
    const int64_t precision = IntegerMember(object, "precision").value_or(0);
    const int64_t scale = object.contains("scale") ? IntegerMember(object, "scale").value_or(-1) : 0;
    if (precision < 1 || precision > kMaxPrecision || scale < 0 || scale > precision) return;
    node->precision = static_cast<int>(precision);
    node->scale = static_cast<int>(scale);
  } else if (node->kind == Kind::kFixed && node->size != (found->logical == Logical::kUuid ? 16u : 12u)) {
    return;
  }
  node->logical = found->logical;
  node->units_per_second = found->units_per_second;
}

// The JSON parser has limited the depth of the recursion.
class SchemaParser {
 public:
  Result<Schema> ParseRoot(const boost::json::value& json) {
    TUSK_ASSIGN(const Node* const root, Parse(json, ""));
    TUSK_TRY(EncodeDefaults(defaults_));
    return Schema(nodes_, root);
  }

 private:
  Result<Node*> Add(Kind kind) {
    if (nodes_->size() == kMaxSchemaNodes) return InvalidSchema("it has more than " + std::to_string(kMaxSchemaNodes) + " types");
    return &nodes_->emplace_back(Node{.kind = kind});
  }

  Result<const Node*> Parse(const boost::json::value& json, const std::string& space) {
    if (json.is_array()) return ParseUnion(json.get_array(), space);
    if (json.is_string()) return ParseNamed(std::string(json.get_string()), {}, space);
    const boost::json::value* const type = json.is_object() ? json.get_object().if_contains("type") : nullptr;
    if (type == nullptr) return InvalidSchema("a type is neither a name, nor an array, nor an object with \"type\"");
    return type->is_string() ? ParseNamed(std::string(type->get_string()), json.get_object(), space) : Parse(*type, space);
  }

  Result<const Node*> ParseUnion(const boost::json::array& branches, const std::string& space) {
    TUSK_ASSIGN(Node* const node, Add(Kind::kUnion));
    std::set<std::pair<Kind, std::string_view>> seen;
    for (const boost::json::value& json : branches) {
      TUSK_ASSIGN(const Node* const branch, Parse(json, space));
      if (branch->kind == Kind::kUnion) return InvalidSchema("a union directly contains another union");
      if (!seen.emplace(branch->kind, branch->name).second)
        return InvalidSchema("a union contains " + std::string(TypeName(*branch)) + " twice");
      node->branches.push_back(branch);
    }
    return node;
  }

  Result<const Node*> ParseNamed(const std::string& type, const boost::json::object& object, const std::string& space) {
    const auto kind = static_cast<Kind>(std::ranges::find(kKindNames, type == "error" ? "record" : type) - kKindNames);
    if (kind >= Kind::kUnion || (kind >= Kind::kRecord && object.empty())) {
      for (const std::string& name : {FullName(type, space), type}) {
        if (const auto found = named_.find(name); found != named_.end()) return found->second;
      }
      return InvalidSchema("the type \"" + type + "\" is not defined");
    }
    TUSK_ASSIGN(Node* const node, Add(kind));
    if (kind == Kind::kArray || kind == Kind::kMap) {
      const boost::json::value* const items = object.if_contains(kind == Kind::kArray ? "items" : "values");
      if (items == nullptr) return InvalidSchema(kind == Kind::kArray ? "an array has no \"items\"" : "a map has no \"values\"");
      TUSK_ASSIGN(node->items, Parse(*items, space));
    } else if (kind >= Kind::kRecord) {
      TUSK_ASSIGN(const std::string own_space, Define(object, space, node));
      TUSK_TRY(kind == Kind::kRecord ? ParseFields(object, own_space, node)
               : kind == Kind::kEnum ? ParseSymbols(object, node)
                                     : ParseSize(object, node));
    }
    SetLogicalType(object, node);
    return node;
  }

  // Returns the namespace of the type.
  Result<std::string> Define(const boost::json::object& object, const std::string& space, Node* node) {
    const auto name = text::OptionalTextOf(object, "name");
    if (!name) return InvalidSchema("a record, enum or fixed has no name");
    node->name = FullName(*name, text::OptionalTextOf(object, "namespace").value_or(space));
    if (node->name.size() > 1024) return InvalidSchema("the name of a type has more than 1024 bytes");
    if (!named_.emplace(node->name, node).second) return InvalidSchema("the type \"" + node->name + "\" is defined twice");
    TUSK_ASSIGN(node->aliases, StringsMember(object, "aliases"));
    const size_t dot = node->name.rfind('.');
    return node->name.substr(0, dot == std::string::npos ? 0 : dot);
  }

  Status ParseFields(const boost::json::object& object, const std::string& space, Node* node) {
    const boost::json::value* const fields = object.if_contains("fields");
    if (fields == nullptr || !fields->is_array()) return InvalidSchema("the record " + node->name + " has no array \"fields\"");
    // The pending defaults point to the fields.
    node->fields.reserve(fields->get_array().size());
    std::set<std::string> names;
    for (const boost::json::value& json : fields->get_array()) {
      const auto name = json.is_object() ? text::OptionalTextOf(json.get_object(), "name") : std::nullopt;
      if (!name || !json.get_object().contains("type"))
        return InvalidSchema("a field of " + node->name + " lacks its name or its type");
      if (!names.insert(*name).second)
        return InvalidSchema("the record " + node->name + " has the field \"" + *name + "\" twice");
      Field& field = node->fields.emplace_back(Field{*name});
      TUSK_ASSIGN(field.type, Parse(json.get_object().at("type"), space));
      TUSK_ASSIGN(field.aliases, StringsMember(json.get_object(), "aliases"));
      if (const boost::json::value* const value = json.get_object().if_contains("default")) defaults_.push_back({&field, value});
    }
    return OkStatus();
  }

  static Status ParseSymbols(const boost::json::object& object, Node* node) {
    TUSK_ASSIGN(node->symbols, StringsMember(object, "symbols"));
    const auto found = std::ranges::find(node->symbols, text::OptionalTextOf(object, "default").value_or(""));
    if (found != node->symbols.end()) node->default_symbol = static_cast<size_t>(found - node->symbols.begin());
    return OkStatus();
  }

  static Status ParseSize(const boost::json::object& object, Node* node) {
    const int64_t size = IntegerMember(object, "size").value_or(-1);
    if (size < 0) return InvalidSchema("the fixed " + node->name + " has no valid size");
    node->size = static_cast<size_t>(size);
    return OkStatus();
  }

  const std::shared_ptr<std::deque<Node>> nodes_ = std::make_shared<std::deque<Node>>();
  std::map<std::string, const Node*> named_;
  std::vector<PendingDefault> defaults_;
};

}  // namespace

Result<Schema> Schema::Parse(std::string_view json) {
  if (json.size() > kMaxSchemaBytes) return InvalidSchema("it is longer than 16 MiB");
  boost::json::parse_options options;
  options.max_depth = kMaxDepth;
  options.allow_comments = true;
  boost::json::error_code error;
  const boost::json::value parsed = boost::json::parse(json, error, {}, options);
  if (error) return InvalidSchema("it is not JSON (" + error.message() + ")");
  return SchemaParser().ParseRoot(parsed);
}

std::string_view TypeName(const Node& node) { return node.name.empty() ? kKindNames[static_cast<size_t>(node.kind)] : node.name; }

std::string_view WithoutNamespace(std::string_view full_name) { return full_name.substr(full_name.rfind('.') + 1); }

bool IsValidName(std::string_view name) {
  const auto is_letter = [](char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_'; };
  return !name.empty() && is_letter(name[0]) &&
         std::ranges::all_of(name, [&](char c) { return is_letter(c) || (c >= '0' && c <= '9'); });
}

}  // namespace tusk::avro
