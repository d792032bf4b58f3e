// The types that casts and column definitions name.
#include <algorithm>
#include <array>
#include <charconv>
#include <utility>

#include "sqlgateway/language/analyzer/casts.h"

namespace tusk::sql::analyzer {
namespace {

// Other names of PostgreSQL's types, and the engine's types that files can have, as type texts.
constexpr auto kTypeSynonyms = std::to_array<std::pair<std::string_view, std::string_view>>({
    {"smallserial", "int2"},
    {"serial2", "int2"},
    {"serial", "int4"},
    {"serial4", "int4"},
    {"bigserial", "int8"},
    {"serial8", "int8"},
    {"double", "float8"},
    {"string", "text"},
    {"blob", "bytea"},
    {"datetime", "timestamp"},
    {"tinyint", "engine(TINYINT)"},
    {"utinyint", "engine(UTINYINT)"},
    {"usmallint", "engine(USMALLINT)"},
    {"ubigint", "engine(UBIGINT)"},
    {"hugeint", "engine(HUGEINT)"},
});

// Types of PostgreSQL and its usual extensions that Tusk lacks. Each name has a space before and after it.
constexpr std::string_view kMissingTypeNames =
    " bit varbit inet cidr macaddr macaddr8 money xml tsvector tsquery point line lseg box path polygon circle int4range "
    "int8range"
    " numrange tsrange tstzrange daterange int4multirange int8multirange nummultirange tsmultirange tstzmultirange datemultirange"
    " hstore citext pg_lsn txid_snapshot pg_snapshot jsonpath tid refcursor cstring regconfig regdictionary"
    " anyelement anyarray anynonarray anyenum anyrange anycompatible anycompatiblearray anycompatiblenonarray ";

std::optional<int> ModifierNumber(const Node& node) {
  if (!Is(&node, PG_QUERY__NODE__NODE_A_CONST)) return std::nullopt;
  if (node.a_const->val_case == PG_QUERY__A__CONST__VAL_IVAL) return node.a_const->ival->ival;
  const std::string_view text = dialect::StringOf(&node);
  int number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  return error == std::errc() && end == text.data() + text.size() ? std::optional(number) : std::nullopt;
}

Result<int32_t> ModifierOf(Scope& scope, const types::Type& type, const PgQuery__TypeName& name) {
  constexpr int kMaxLength = 10'485'760, kMaxPrecision = 1000, kMaxSecondDigits = 6, kAllSecondDigits = 0xFFFF;
  const auto invalid = [&](std::string message) {
    return Fail(scope, sqlstate::kInvalidParameter, std::move(message), name.location);
  };
  std::vector<int> numbers;
  for (const Node* node : List(name.n_typmods, name.typmods)) {
    const std::optional<int> number = ModifierNumber(*node);
    if (!number) return Fail(scope, sqlstate::kSyntaxError, "type modifiers must be integers", name.location);
    numbers.push_back(*number);
  }
  const bool takes_two = type.oid == types::oid::kNumeric || type.oid == types::oid::kInterval;
  if (numbers.size() > (takes_two ? 2U : 1U)) return invalid("invalid type modifier");
  switch (type.user ? 0 : type.oid) {
    case types::oid::kVarchar:
    case types::oid::kBpchar:
      if (numbers[0] >= 1 && numbers[0] <= kMaxLength) return types::LengthModifier(numbers[0]);
      return invalid("length for type " + types::DisplayName(type) + " must be between 1 and 10485760");
    case types::oid::kNumeric:
      numbers.resize(2);
      if (numbers[0] < 1 || numbers[0] > kMaxPrecision)
        return invalid("NUMERIC precision " + std::to_string(numbers[0]) + " must be between 1 and 1000");
      if (numbers[1] < -kMaxPrecision || numbers[1] > kMaxPrecision)
        return invalid("NUMERIC scale " + std::to_string(numbers[1]) + " must be between -1000 and 1000");
      return types::NumericModifier(numbers[0], numbers[1]);
    case types::oid::kInterval:
      if (numbers.back() < 0) return invalid("the precision of an interval must not be negative");
      return types::IntervalModifier(numbers[0], numbers.size() == 2 ? std::min(numbers[1], kMaxSecondDigits) : kAllSecondDigits);
    case types::oid::kTime:
    case types::oid::kTimeTz:
    case types::oid::kTimestamp:
    case types::oid::kTimestampTz:
      if (numbers[0] < 0) return invalid("the precision of a time must not be negative");
      return std::min(numbers[0], kMaxSecondDigits);
    default:
      return Fail(scope, sqlstate::kSyntaxError, "type modifier is not allowed for type \"" + types::DisplayName(type) + "\"",
                  name.location);
  }
}

Result<types::Type> ElementTypeOfName(Scope& scope, const PgQuery__TypeName& type) {
  const dialect::SystemName name = dialect::SystemNameOf(List(type.n_names, type.names));
  if (name.schema == "information_schema") {
    const bool is_number = name.name == "cardinal_number";
    return types::Type{is_number ? types::oid::kInt4 : name.name == "sql_identifier" ? types::oid::kName : types::oid::kVarchar};
  }
  const bool is_standard = types::FindBuiltInType(name.name) != nullptr;
  if (name.MayBeBuiltIn() && is_standard) return *BuiltInTypeNamed(name.name);
  if (name.schema != "pg_catalog" && !name.name.starts_with("serial") && name.name != "bigserial") {
    TUSK_ASSIGN(auto user, scope.analysis.catalog.FindType({std::string(name.schema), std::string(name.name)}));
    if (user) return types::TypeOf(std::move(user));
  }
  if (const std::optional<types::Type> known = name.MayBeBuiltIn() ? BuiltInTypeNamed(name.name) : std::nullopt) return *known;
  const std::string shown(name.name);
  if (name.MayBeBuiltIn() && kMissingTypeNames.find(" " + shown + " ") != std::string_view::npos)
    return Unsupported(scope, "the type " + shown + " is not supported", type.location, "Use text, a number or json.");
  if (scope.analysis.catalog.FindTarget({std::string(name.schema), shown}).ok())
    return Unsupported(scope, "the row type of the table " + shown + " is supported only in a cast of NULL or a row",
                       type.location, "Use its columns, or jsonb.");
  return Fail(scope, sqlstate::kUndefinedObject,
              "type \"" + (name.schema.empty() ? shown : std::string(name.schema) + "." + shown) + "\" does not exist",
              type.location);
}

}  // namespace

std::optional<types::Type> BuiltInTypeNamed(std::string_view name) {
  if (const types::BuiltInType* const known = types::FindBuiltInType(name)) return types::Type{known->oid};
  if (const types::BuiltInType* const element = name.starts_with('_') ? types::FindBuiltInType(name.substr(1)) : nullptr)
    return types::ArrayOf({element->oid});
  if (name == "uinteger") return types::Type{.oid = types::oid::kInt8, .engine_type = "UINTEGER"};
  if (name.starts_with("engine(")) return types::ParseTypeText(name);
  const auto synonym = std::ranges::find(kTypeSynonyms, name, &std::pair<std::string_view, std::string_view>::first);
  return synonym == kTypeSynonyms.end() ? std::nullopt : types::ParseTypeText(synonym->second);
}

Result<types::Type> TypeOfName(Scope& scope, const PgQuery__TypeName& name) {
  if (name.pct_type) return Unsupported(scope, "%TYPE is not supported", name.location, "Write the column's type.");
  TUSK_ASSIGN(types::Type type, ElementTypeOfName(scope, name));
  if (name.n_typmods > 0) {
    TUSK_ASSIGN(type.modifier, ModifierOf(scope, type, name));
  }
  constexpr size_t kMaxDimensions = 6;
  if (name.n_array_bounds > kMaxDimensions) return Fail(scope, "54000", "an array can have at most 6 dimensions", name.location);
  if (name.n_array_bounds > 0 && type.user && type.is_array())
    return Unsupported(scope, "arrays of a domain over an array are not supported", name.location);
  type.dimensions += static_cast<int>(name.n_array_bounds);
  return type;
}

}  // namespace tusk::sql::analyzer
