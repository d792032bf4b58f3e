// Aggregates and window functions.
#include <algorithm>
#include <utility>

#include "common/text/delimited.h"
#include "common/text/sql_template.h"
#include "sqlgateway/language/hive/translator.h"

namespace tusk::sql::hive {
namespace {

// These take and return doubles. The second name is the engine's.
constexpr std::pair<std::string_view, std::string_view> kStatistics[] = {
    {"stddev", "stddev_pop"},   {"std", "stddev_pop"},       {"stddev_pop", "stddev_pop"}, {"stddev_samp", "stddev_samp"},
    {"variance", "var_pop"},    {"var_pop", "var_pop"},      {"var_samp", "var_samp"},     {"corr", "corr"},
    {"covar_pop", "covar_pop"}, {"covar_samp", "covar_samp"}};

bool IsRanking(const std::string& name) {
  return name.ends_with("rank") || name == "row_number" || name == "cume_dist" || name == "ntile";
}

// Within a struct or an array, NULL is the smallest value in Hive, and the largest in the engine.
std::string WithNullsSmallest(const std::string& sql, const Type& type, int depth = 0) {
  std::vector<std::string> parts{sql + " IS NOT NULL"};
  if (type.Is(kStruct)) {
    for (size_t i = 0; i < type.children.size(); ++i) {
      const std::string field =
          FormatSql("struct_extract({}, {})", RawSql(sql), SqlString(type.names[i], text::SqlDialect::kDuckDb));
      parts.push_back(WithNullsSmallest(field, type.children[i], depth));
    }
  } else if (type.Is(kArray)) {
    const std::string element = "k_sorted" + std::to_string(depth);
    parts.push_back(FormatSql("list_transform({}, lambda {}: {})", RawSql(sql), RawSql(element),
                              RawSql(WithNullsSmallest(element, type.children[0], depth + 1))));
  } else {
    parts.push_back(sql);
  }
  for (size_t i = 0; i < parts.size(); ++i) parts[i] = FormatSql("{} := {}", SqlName("p" + std::to_string(i)), RawSql(parts[i]));
  return FormatSql("struct_pack({})", RawSql(text::Join(parts)));
}

}  // namespace

std::vector<std::string> Translator::AggregateNames() {
  std::vector<std::string> names{"count",        "sum",        "avg",
                                 "min",          "max",        "collect_list",
                                 "collect_set",  "percentile", "percentile_approx",
                                 "row_number",   "rank",       "dense_rank",
                                 "percent_rank", "cume_dist",  "ntile",
                                 "lag",          "lead",       "first_value",
                                 "last_value"};
  for (const auto& statistic : kStatistics) names.emplace_back(statistic.first);
  return names;
}

Value Translator::Aggregate(const Expression& call, const Scope& scope) {
  Scope inner = scope;
  inner.prefers_outputs = scope.prefers_outputs && call.window;
  const bool counts_rows =
      call.text == "count" && call.arguments.size() == 1 && call.arguments[0].kind == Expression::Kind::kStar;
  Values arguments = counts_rows ? Values{{"*", {kInt}}} : Arguments(call, inner);
  for (Value& argument : arguments) {
    if (argument.type.Is(kNull)) argument = Cast(argument, {kString});
  }
  const std::string over = call.window ? Over(call, inner) : "";
  if (!call.window) ++aggregates_;
  if (error_) return {"NULL"};
  std::optional<Value> value;
  if (call.window && !call.distinct) value = WindowFunction(call, arguments, over);
  if (!value && !call.ignore_nulls && !arguments.empty()) value = GroupFunction(call, arguments, over, scope);
  return value ? *value : NoSuchFunction(call.text + (call.window ? "" : " without OVER"), arguments);
}

std::string Translator::Over(const Expression& call, const Scope& scope) {
  Window window = *call.window;
  for (size_t steps = 0; !window.base.empty(); ++steps) {
    if (scope.select == nullptr || !scope.select->windows.contains(window.base) || steps > scope.select->windows.size())
      return Fail(sqlstate::kUndefinedObject, "window \"" + window.base + "\" does not exist").sql;
    const Window& base = scope.select->windows.at(window.base);
    window = {base.base, window.partition.empty() ? base.partition : window.partition,
              window.order.empty() ? base.order : window.order, window.frame.empty() ? base.frame : window.frame};
  }
  // A definition in the WINDOW clause must not lead back to that clause.
  Scope keys_scope = scope;
  keys_scope.select = nullptr;
  const auto key_text = [&](const Expression& key) {
    const Value value = TranslateExpression(key, keys_scope);
    return value.constant ? CastText(value.sql, value.type) : value.sql;
  };
  std::vector<std::string> partition;
  for (const Expression& key : window.partition) partition.push_back(key_text(key));
  std::vector<OrderKey> order;
  for (const SortKey& key : window.order) order.push_back({key_text(key.expression), Direction(key)});
  if (order.empty() && call.text == "row_number" && scope.group.empty()) order = scope.order;
  return " OVER (" + (partition.empty() ? "" : "PARTITION BY " + text::Join(partition)) + OrderText(order) + " " + window.frame +
         ")";
}

std::optional<Value> Translator::WindowFunction(const Expression& call, const Values& arguments, const std::string& over) {
  const std::string& name = call.text;
  const size_t count = arguments.size();
  if (IsRanking(name) && count == (name == "ntile" ? 1 : 0)) {
    const Type type{name == "percent_rank" || name == "cume_dist" ? kDouble : kInt};
    return Value{CastText(name + "(" + (count == 1 ? Cast(arguments[0], {kBigint}).sql : "") + ")" + over, type), type};
  }
  if (count == 0) return std::nullopt;
  std::string sql = name + "(" + arguments[0].sql;
  bool ignore_nulls = call.ignore_nulls;
  if ((name == "lag" || name == "lead") && count <= 3) {
    if (count >= 2) sql += ", " + Cast(arguments[1], {kBigint}).sql;
    if (count == 3)
      sql += ", " + Cast(call.arguments[2].kind == Expression::Kind::kNull ? Value() : arguments[2], arguments[0].type).sql;
  } else if (name.ends_with("_value") && (count == 1 || (count == 2 && arguments[1].type.Is(kBoolean)))) {
    ignore_nulls = ignore_nulls || (count == 2 && Constant(arguments[1], name) == "true");
  } else {
    return std::nullopt;
  }
  return Value{"(" + sql + (ignore_nulls ? " IGNORE NULLS)" : ")") + over + ")", arguments[0].type};
}

std::optional<Value> Translator::GroupFunction(const Expression& call, Values arguments, const std::string& over,
                                               const Scope& scope) {
  const std::string& name = call.text;
  const auto apply = [&](std::string_view function, const std::string& inside, const std::string& filter = {}) {
    return std::string(function) + (call.distinct ? "(DISTINCT " : "(") + inside + ")" + filter + over;
  };
  const std::string all_known = " FILTER (WHERE " + text::Join(SqlOf(arguments), " IS NOT NULL AND ") + " IS NOT NULL)";
  const Value first = arguments[0];
  if (name == "count" && arguments.size() == 1) return Value{CastText(apply(name, first.sql), {kBigint}), {kBigint}};
  if (name == "count" && call.distinct)
    return Value{CastText(apply(name, Constructor("struct", arguments)->sql, all_known), {kBigint}), {kBigint}};
  if (const auto* const statistic = std::ranges::find(kStatistics, name, &std::pair<std::string_view, std::string_view>::first);
      statistic != std::end(kStatistics) && arguments.size() == (name.starts_with("co") ? 2u : 1u)) {
    for (Value& argument : arguments) argument = Cast(AsNumber(argument, name), {kDouble});
    return Value{CastText(apply(statistic->second, text::Join(SqlOf(arguments))), {kDouble}), {kDouble}};
  }
  if (name.starts_with("percentile") && (arguments.size() == 2 || (name == "percentile_approx" && arguments.size() == 3))) {
    if (name == "percentile" && !first.type.IsInteger()) return std::nullopt;
    const Type type = arguments[1].type.Is(kArray) ? ArrayOf({kDouble}) : Type{kDouble};
    return Value{
        CastText(apply("quantile_cont", Cast(AsNumber(first, name), {kDouble}).sql + ", " + CastText(arguments[1].sql, type)),
                 type),
        type};
  }
  if (arguments.size() != 1) return std::nullopt;
  if ((name == "min" || name == "max") && (first.type.Is(kStruct) || first.type.Is(kArray)))
    return Value{"(" + apply("arg_" + name, first.sql + ", " + WithNullsSmallest(first.sql, first.type)) + ")", first.type};
  if (name == "min" || name == "max") return Value{"(" + apply(name, first.sql) + ")", first.type};
  if (name.starts_with("collect_")) {
    const bool keeps_order = over.empty() && !call.distinct && !scope.order.empty();
    // Without an order to keep, the engine drops the duplicates while it aggregates.
    const bool is_unordered_set = name == "collect_set" && !keeps_order && over.empty();
    const Type type = ArrayOf(first.type);
    std::string sql = apply(
        "list", (is_unordered_set && !call.distinct ? "DISTINCT " : "") + first.sql + (keeps_order ? OrderText(scope.order) : ""),
        all_known);
    if (name == "collect_set") sql = (is_unordered_set ? "list_sort(" : "hive_distinct(") + sql + ")";
    return Value{"coalesce(" + sql + ", " + CastText("[]", type) + ")", type};
  }
  if (name != "sum" && name != "avg") return std::nullopt;
  const Value number = AsNumber(first, name);
  if (number.type.IsInteger() && name == "sum") return Value{CastText(apply(name, number.sql), {kBigint}), {kBigint}};
  if (!number.type.Is(kDecimal)) return Value{CastText(apply(name, Cast(number, {kDouble}).sql), {kDouble}), {kDouble}};
  const Type total{kDecimal, std::min(kMaxPrecision, number.type.precision + 10), number.type.scale};
  const Value sum{"TRY_CAST(" + apply("sum", number.sql) + " AS " + EngineName(total) + ")", total};
  if (name == "sum") return sum;
  const int whole = number.type.precision - number.type.scale, scale = std::min(number.type.scale + 4, kMaxPrecision - whole);
  return DecimalArithmetic('/', sum, {apply("count", number.sql), {kBigint}}, {kDecimal, whole + scale, scale});
}

}  // namespace tusk::sql::hive
