// The scalar functions whose types depend on their arguments. Each group returns nothing for a call that is not its own.
#include <algorithm>
#include <cstdlib>
#include <utility>

#include "common/java/date_pattern.h"
#include "common/text/ascii.h"
#include "common/text/delimited.h"
#include "common/text/sql_template.h"
#include "sqlgateway/language/hive/time_text.h"
#include "sqlgateway/language/hive/translator.h"

namespace tusk::sql::hive {

std::string Translator::Constant(const Value& value, const std::string& function) {
  if (!value.constant) Fail(sqlstate::kNotSupported, "an argument of " + function + " must be a literal, but is an expression");
  return value.constant.value_or("");
}

std::optional<Value> Translator::ConditionalFunction(const std::string& name, Values arguments) {
  const size_t count = arguments.size();
  if (name == "if" && count == 3) return Case(std::move(arguments));
  if (name == "nullif" && count == 2) return Case({Operator("=", arguments), {"NULL"}, arguments[0]});
  if (name == "isnull" && count == 1) return Operator("is null", arguments);
  if (name == "isnotnull" && count == 1) return Operator("not", {Operator("is null", arguments)});
  if (name == "grouping" && count >= 1) return Value{"CAST(grouping(" + text::Join(SqlOf(arguments)) + ") AS BIGINT)", {kBigint}};
  if ((name == "coalesce" || name == "nvl") && count >= 1) {
    const Type type = Unify(&arguments, name);
    return Value{"coalesce(" + text::Join(SqlOf(arguments)) + ")", type};
  }
  if ((name != "greatest" && name != "least") || count < 2) return std::nullopt;
  const Type type = UnifyToCompare(&arguments);
  const std::vector<std::string> sql = SqlOf(arguments);
  return Value{
      "CASE WHEN " + text::Join(sql, " IS NOT NULL AND ") + " IS NOT NULL THEN " + name + "(" + text::Join(sql) + ") END", type};
}

Value Translator::Round(const std::string& name, const Values& arguments) {
  const Value number = AsNumber(arguments[0], name);
  if (arguments.size() == 2 && !arguments[1].type.IsInteger()) return NoSuchFunction(name, arguments);
  const int64_t written = arguments.size() == 2 ? std::strtoll(Constant(arguments[1], name).c_str(), nullptr, 10) : 0;
  const int digits = static_cast<int>(std::clamp<int64_t>(written, -400, 400));
  const std::string rest = ", " + std::to_string(digits) + ", '" + name + "')";
  Type type = number.type;
  if (type.IsInteger() && digits >= 0) return {number.sql, type};
  if (type.Is(kDouble)) return {"hive_round(" + number.sql + rest, type};
  if (type.Is(kFloat)) return {CastText("hive_round(" + Cast(Cast(number, {kString}), {kDouble}).sql + rest, type), type};
  if (type.Is(kDecimal)) {
    const int whole = std::min(kMaxPrecision, type.precision - type.scale + (digits < type.scale ? 1 : 0));
    type.scale = std::clamp(digits, 0, kMaxPrecision - whole);
    type.precision = std::max(1, whole + type.scale);
    if (name == "round" && digits >= 0) return Cast(number, type);
  }
  return {CastText("hive_round_text(" + Cast(number, {kString}).sql + rest, type), type};
}

std::optional<Value> Translator::NumberFunction(const std::string& name, const Values& arguments) {
  if (arguments.empty() || arguments.size() > 2) return std::nullopt;
  if (name == "round" || name == "bround" || (name == "trunc" && arguments[0].type.IsNumber())) return Round(name, arguments);
  if (arguments.size() == 2) {
    if (name == "mod") return Operator("%", arguments);
    if (name == "pmod") return Operator("%", {Operator("+", {Operator("%", arguments), arguments[1]}), arguments[1]});
    if ((name != "shiftleft" && name != "shiftright") || !arguments[0].type.IsInteger()) return std::nullopt;
    const Type type{std::max(arguments[0].type.kind, kInt)};
    return Value{CastText("hive_shift(" + arguments[0].sql + ", " + Cast(arguments[1], {kInt}).sql +
                              (type.Is(kInt) ? ", 32, " : ", 64, ") + (name == "shiftleft" ? "true)" : "false)"),
                          type),
                 type};
  }
  if (name == "negative" || name == "positive") return Operator(name == "negative" ? "-" : "+", arguments);
  if (name != "abs" && name != "sign" && name != "floor" && name != "ceil" && name != "ceiling") return std::nullopt;
  const Value number = AsNumber(arguments[0], name);
  const Type& type = number.type;
  if (name == "abs" || name == "sign") {
    const Type result = name == "sign" ? Type{type.Is(kDecimal) ? kInt : kDouble} : type.Is(kFloat) ? Type{kDouble} : type;
    return Value{CastText(name + "(" + number.sql + ")", result), result};
  }
  if (type.IsInteger()) return Cast(number, {kBigint});
  const Value rounded{name + "(" + number.sql + ")", type};
  if (type.IsFloating()) return Cast(rounded, {kBigint});
  const Type result{kDecimal, std::min(kMaxPrecision, type.precision - type.scale + 1), 0};
  return Value{CastText(rounded.sql, result), result};
}

std::optional<Value> Translator::TimeFunction(const std::string& name, const Values& arguments) {
  if (arguments.empty() || arguments.size() > 2) return std::nullopt;
  const Value& time = arguments[0];
  if ((name == "hour" || name == "minute" || name == "second") && arguments.size() == 1) {
    // A time of day without a date is allowed here.
    const std::string sql =
        time.type.IsText() ? "make_timestamp(hive_parse_time(" + time.sql + "))" : Cast(time, {kTimestamp}).sql;
    return Value{CastText(name + "(" + sql + ")", {kInt}), {kInt}};
  }
  if (name.ends_with("_utc_timestamp") && arguments.size() == 2) {
    // An integer counts milliseconds.
    const std::string sql = time.type.IsInteger() ? "epoch_ms(" + Cast(time, {kBigint}).sql + ")" : Cast(time, {kTimestamp}).sql;
    std::string from = "'UTC'", to = Cast(arguments[1], {kString}).sql;
    if (name.starts_with("to_")) std::swap(from, to);
    return Value{"make_timestamp(hive_move_time(epoch_us(" + sql + "), " + from + ", " + to + "))", {kTimestamp}};
  }
  const bool parses = name.ends_with("unix_timestamp");
  if (!parses && name != "from_unixtime" && (name != "date_format" || arguments.size() != 2)) return std::nullopt;
  const std::string written = arguments.size() == 2 ? Constant(arguments[1], name) : "yyyy-MM-dd HH:mm:ss";
  const bool is_simple = environment_.options.simple_date_format;
  const auto date_dialect = is_simple ? java::DateDialect::kSimpleDateFormat : java::DateDialect::kDateTimeFormatter;
  const auto pattern = java::DatePattern::Compile(written, date_dialect, parses);
  if (!pattern.ok()) return Fail(sqlstate::kNotSupported, pattern.status().message());
  const std::string rest =
      FormatSql(", {}{}", SqlString(written, text::SqlDialect::kDuckDb), RawSql(is_simple ? ", true)" : ", false)"));
  const auto instant_of = [](const std::string& local) { return "hive_move_time(" + local + ", '', 'UTC')"; };
  if (parses) {
    std::string micros;
    if (time.type.IsTime()) {
      micros = instant_of("epoch_us(" + Cast(time, {kTimestamp}).sql + ")");
    } else {
      const std::string text = Cast(time, {kString}).sql;
      micros = arguments.size() == 1 && !is_simple ? "hive_parse_datetime(" + text + ")" : "hive_parse_pattern(" + text + rest;
      if (!pattern->has_offset()) micros = instant_of(micros);
    }
    return Value{"CAST(floor(CAST(" + micros + " // 1000 AS DOUBLE) / 1000) AS BIGINT)", {kBigint}};
  }
  const std::string local = name == "date_format" ? "epoch_us(" + Cast(time, {kTimestamp}).sql + ")"
                                                  : "hive_move_time(" + Cast(time, {kBigint}).sql + " * 1000000, 'UTC', '')";
  const std::string offset = pattern->has_offset() ? local + " - " + instant_of(local) : "0";
  return Value{"hive_format_pattern(" + local + ", " + offset + rest, {kString}};
}

std::optional<Value> Translator::TextFunction(const std::string& name, const Values& arguments) {
  const size_t count = arguments.size();
  if ((name == "current_database" || name == "current_user") && count == 0) {
    if (environment_.is_for_view) return Fail(sqlstate::kNotSupported, name + " is not supported in a view");
    return Value{
        text::QuoteSqlString(name == "current_user" ? environment_.user : environment_.database, text::SqlDialect::kDuckDb),
        {kString}};
  }
  if (count == 0) return std::nullopt;
  const auto text = [&](size_t i) { return Cast(arguments[i], {kString}).sql; };
  const auto texts_from = [&](size_t first) {
    std::vector<std::string> texts;
    for (size_t i = first; i < count; ++i) {
      if (name == "printf" && arguments[i].type.Is(kBoolean)) {
        texts.push_back("lower(" + text(i) + ")");
        continue;
      }
      const bool is_array = name == "concat_ws" && arguments[i].type.Is(kArray);
      texts.push_back(is_array ? "hive_join(" + Cast(arguments[i], ArrayOf({kString})).sql + ", " + text(0) + ")" : text(i));
    }
    return texts;
  };
  if (name == "concat") return Value{"(" + text::Join(texts_from(0), " || ") + ")", {kString}};
  if (name == "hash") {
    const auto is_hashable = [](const Value& value) {
      return value.type.IsInteger() || value.type.Is(kString) || value.type.Is(kBoolean) || value.type.Is(kDouble) ||
             value.type.Is(kNull);
    };
    if (!std::ranges::all_of(arguments, is_hashable)) return std::nullopt;
    return Value{"hive_hash(" + Constructor("struct", arguments)->sql + ")", {kInt}};
  }
  if (count == 1) return std::nullopt;
  if (name == "concat_ws") return Value{"concat_ws(" + text(0) + ", " + text::Join(texts_from(1)) + ")", {kString}};
  if (name == "elt") return Subscript({"[NULL, " + text::Join(texts_from(1)) + "]", ArrayOf({kString})}, arguments[0]);
  if (name == "field") {
    Values values = arguments;
    UnifyToCompare(&values);
    std::string sql = "CASE " + values[0].sql;
    for (size_t i = 1; i < count; ++i) sql += " WHEN " + values[i].sql + " THEN " + std::to_string(i);
    return Value{sql + " ELSE 0 END", {kInt}};
  }
  if (name == "printf") return Value{"hive_printf(" + text(0) + ", [" + text::Join(texts_from(1)) + "])", {kString}};
  if (count != 2) return std::nullopt;
  if (name == "format_number" && arguments[0].type.IsNumber() && arguments[1].type.IsInteger()) {
    const std::string number = arguments[0].type.IsFloating() ? Cast(arguments[0], {kDouble}).sql : text(0);
    return Value{"hive_format_number(" + number + ", " + arguments[1].sql + ")", {kString}};
  }
  if (name != "sha2" && name != "encode" && name != "decode") return std::nullopt;
  const std::string variant = text::ToUpper(Constant(arguments[1], name));
  if (name == "sha2" && (variant == "256" || variant == "0"))
    return Value{"sha256(" + Cast(arguments[0], {kBinary}).sql + ")", {kString}};
  if (name != "sha2" && variant == "UTF-8") return Cast(arguments[0], {name == "encode" ? kBinary : kString});
  return Fail(sqlstate::kNotSupported, name + " with " + variant + " is not supported",
              name == "sha2" ? "Use 256." : "Use UTF-8.");
}

std::optional<Value> Translator::CollectionFunction(const std::string& name, Values arguments) {
  if (arguments.empty()) return std::nullopt;
  const std::string sql = arguments[0].sql;
  const Type type = arguments[0].type;
  if (arguments.size() == 1) {
    if (name == "size" && type.Is(kNull)) return Value{"CAST(-1 AS INTEGER)", {kInt}};
    if (name == "size" && (type.Is(kArray) || type.Is(kMap)))
      return Value{
          CastText((type.Is(kMap) ? "coalesce(CAST(cardinality(" : "coalesce(CAST(len(") + sql + ") AS BIGINT), -1)", {kInt}),
          {kInt}};
    if (name == "sort_array" && type.Is(kArray)) return Value{"list_sort(" + sql + ", 'ASC', 'NULLS FIRST')", type};
    if (name == "array_distinct" && type.Is(kArray)) return Value{"hive_distinct(" + sql + ")", type};
    if ((name == "map_keys" || name == "map_values") && type.Is(kMap))
      return Value{name + "(" + sql + ")", ArrayOf(type.children[name == "map_keys" ? 0 : 1])};
  }
  if (arguments.size() != 2 || !type.Is(kArray)) return std::nullopt;
  if (name == "array_join")
    return Value{"array_to_string(" + Cast(arguments[0], ArrayOf({kString})).sql + ", " + Cast(arguments[1], {kString}).sql + ")",
                 {kString}};
  const auto common = name == "array_contains" ? ComparisonType(type.children[0], arguments[1].type) : std::nullopt;
  if (!common) return std::nullopt;
  return Value{
      "coalesce(list_contains(" + Cast(arguments[0], ArrayOf(*common)).sql + ", " + Cast(arguments[1], *common).sql + "), false)",
      {kBoolean}};
}

std::optional<Value> Translator::Constructor(const std::string& name, Values arguments) {
  if (name == "array") {
    const Type type = ArrayOf(Unify(&arguments, name));
    return Value{CastText("[" + text::Join(SqlOf(arguments)) + "]", type), type};
  }
  if (name == "map" && arguments.size() % 2 == 0) {
    Values parts[2];
    for (size_t i = 0; i < arguments.size(); ++i) parts[i % 2].push_back(std::move(arguments[i]));
    const Value keys = *Constructor("array", parts[0]), values = *Constructor("array", parts[1]);
    return Value{"hive_map(" + keys.sql + ", " + values.sql + ")",
                 {kMap, 0, 0, {keys.type.children[0], values.type.children[0]}}};
  }
  const bool is_named = name == "named_struct" && arguments.size() % 2 == 0;
  if ((!is_named && name != "struct") || arguments.empty()) return std::nullopt;
  Type type{kStruct};
  std::vector<std::string> fields;
  for (size_t i = is_named ? 1 : 0; i < arguments.size(); i += is_named ? 2 : 1) {
    type.names.push_back(is_named ? text::ToLower(Constant(arguments[i - 1], name)) : "col" + std::to_string(i + 1));
    type.children.push_back(arguments[i].type);
    fields.push_back(FormatSql("{} := {}", SqlName(type.names.back()), RawSql(CastText(arguments[i].sql, arguments[i].type))));
  }
  return Value{"struct_pack(" + text::Join(fields) + ")", type};
}

}  // namespace tusk::sql::hive
