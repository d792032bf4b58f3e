// Functions that summarize a bag: Pig's own, and the aggregators of Sawzall (Pike and others, "Interpreting the Data", 2005).

#include <charconv>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "sqlgateway/tools/pig/compiler/bags.h"
#include "sqlgateway/tools/pig/compiler/collection_functions.h"

namespace tusk::sql::pig {
namespace {

constexpr int kMaxSummaryValues = 10000;

std::string Itself(const std::string& sql) { return sql; }

// Returns an argument that must be a constant of this range.
Result<int> ConstantArgument(const Call& call, size_t index, int least, int most) {
  const std::string& sql = call.arguments[index].sql;
  int number = 0;
  if (std::from_chars(sql.data(), sql.data() + sql.size(), number).ec == std::errc() && number >= least && number <= most)
    return number;
  return ErrorAt(call.at, "argument " + std::to_string(index + 1) + " of " + call.function.name + " must be a constant from " +
                              std::to_string(least) + " to " + std::to_string(most));
}

// Returns the bag of an argument, which has one field that is not complex. A bytearray becomes `untyped`.
Result<Value> ColumnArgument(const Call& call, size_t index, TypeKind untyped) {
  TUSK_ASSIGN(const Value bag, call.Argument(index, TypeKind::kBag));
  if (InnerFields(bag.type).size() > 1 || IsComplex(FirstField(bag).type)) {
    return call.WrongArguments("a bag with one field, such as rows.price");
  }
  if (FirstField(bag).type != TypeKind::kBytearray) return bag;
  return TransformBag(call.scope, bag, [&](const Scope& tuple) -> Result<Row> {
    TUSK_ASSIGN(const Value text, SelectField(tuple.row, {.kind = ExpressionKind::kPosition}));
    TUSK_ASSIGN(const Value value, tuple.frame.writer.Convert(text, Atom(untyped, text.type.name), call.at));
    return Row{{value.type}, {value}};
  });
}

Result<Value> NumbersArgument(const Call& call, size_t index) {
  TUSK_ASSIGN(const Value bag, ColumnArgument(call, index, TypeKind::kDouble));
  if (!IsNumber(FirstField(bag).type)) return call.WrongArguments("a bag of numbers");
  return bag;
}

Result<Value> CompileCount(const Call& call) {
  TUSK_ASSIGN(const Value bag, call.Argument(0, TypeKind::kBag));
  return Value{Atom(TypeKind::kLong), AggregateBag(call.scope.frame, bag, "count", Itself)};
}

Result<Value> CompileCountStar(const Call& call) {
  TUSK_ASSIGN(const Value bag, call.Argument(0, TypeKind::kBag));
  return Value{Atom(TypeKind::kLong), BagSize(call.scope.frame, bag)};
}

Result<Value> CompileSum(const Call& call) {
  TUSK_ASSIGN(const Value bag, NumbersArgument(call, 0));
  const std::string sum = AggregateBag(call.scope.frame, bag, "sum", Itself);
  if (FirstField(bag).type >= TypeKind::kFloat) return Value{Atom(TypeKind::kDouble), sum};
  return Value{Atom(TypeKind::kLong), "pig_narrow(CAST(" + sum + " AS HUGEINT), CAST(NULL AS BIGINT))"};
}

// Lets `body` aggregate the bag more than once.
std::string LetBag(Frame& frame, const Value& bag, const std::function<std::string(const Value&)>& body) {
  if (bag.group) return body(bag);
  return frame.writer.Let(bag.sql, [&](const std::string& list) { return body({bag.type, list}); });
}

// The engine's avg divides with more precision than Pig, which can change the last digit.
Result<Value> CompileAverage(const Call& call) {
  TUSK_ASSIGN(const Value bag, NumbersArgument(call, 0));
  Frame& frame = call.scope.frame;
  const auto average = [&](const Value& numbers) {
    const std::string sum = AggregateBag(frame, numbers, "sum", Itself);
    return "(CAST(" + sum + " AS DOUBLE) / CAST(" + AggregateBag(frame, numbers, "count", Itself) + " AS DOUBLE))";
  };
  return Value{Atom(TypeKind::kDouble), LetBag(frame, bag, average)};
}

Result<Value> CompileExtreme(const Call& call) {
  TUSK_ASSIGN(const Value bag, ColumnArgument(call, 0, TypeKind::kDouble));
  if (FirstField(bag).type == TypeKind::kBoolean) return call.WrongArguments("a bag of numbers, texts or datetimes");
  Frame& frame = call.scope.frame;
  const Field type = Named(FirstField(bag), "");
  const std::string aggregate = text::ToLower(call.function.name);
  if (aggregate == "max" || (type.type != TypeKind::kFloat && type.type != TypeKind::kDouble))
    return Value{type, AggregateBag(frame, bag, aggregate, Itself)};
  // For the engine NaN is the largest number. In Java it is the minimum too.
  const auto minimum = [&](const Value& numbers) {
    const std::string largest = AggregateBag(frame, numbers, "max", Itself);
    return "(CASE WHEN isnan(" + largest + ") THEN " + CastSql("'NaN'", type) + " ELSE " +
           AggregateBag(frame, numbers, "min", Itself) + " END)";
  };
  return Value{type, LetBag(frame, bag, minimum)};
}

Result<Value> CompileSize(const Call& call) {
  const Value& value = call.arguments[0];
  const auto constant = [&](size_t size) {
    return "(CASE WHEN " + value.sql + " IS NOT NULL THEN CAST(" + std::to_string(size) + " AS BIGINT) END)";
  };
  const Field type = Atom(TypeKind::kLong);
  switch (value.type.type) {
    case TypeKind::kBag: return Value{type, BagSize(call.scope.frame, value)};
    case TypeKind::kMap: return Value{type, CastSql("cardinality(" + value.sql + ")", type)};
    case TypeKind::kTuple:
      return Value{type, value.type.children.empty() ? "len(" + value.sql + ")" : constant(value.type.children.size())};
    case TypeKind::kBytearray: return Value{type, CastSql("strlen(" + value.sql + ")", type)};
    case TypeKind::kChararray: {
      // Java counts a character outside the basic plane twice.
      const auto length = [](const std::string& text) {
        return "CASE WHEN length(" + text + ") = strlen(" + text + ") THEN strlen(" + text + ") ELSE length(regexp_replace(" +
               text + ", '[\\x{10000}-\\x{10FFFF}]', '..', 'g')) END";
      };
      return Value{type, CastSql(call.scope.frame.writer.Let(value.sql, length), type)};
    }
    default: return Value{type, constant(1)};
  }
}

Result<Value> CompileIsEmpty(const Call& call) {
  const bool is_map = call.arguments[0].type.type == TypeKind::kMap;
  TUSK_ASSIGN(const Value value, call.Argument(0, is_map ? TypeKind::kMap : TypeKind::kBag));
  const std::string size = is_map ? "cardinality(" + value.sql + ")" : BagSize(call.scope.frame, value);
  return Value{Atom(TypeKind::kBoolean), "(" + size + " = 0)"};
}

Result<Value> CompileTop(const Call& call) {
  const std::vector<std::string>& options = call.function.arguments;
  const bool ascending = options.size() == 1 && text::EqualsIgnoreCase(options[0], "ASC");
  if (!options.empty() && !ascending && (options.size() != 1 || !text::EqualsIgnoreCase(options[0], "DESC"))) {
    return ErrorAt(call.function.at, "TOP can be defined only with 'ASC' or 'DESC'");
  }
  TUSK_ASSIGN(const Value count, call.Argument(0, TypeKind::kInt));
  TUSK_ASSIGN(const int column, ConstantArgument(call, 1, 0, kMaxSummaryValues));
  TUSK_ASSIGN(const Value bag, call.Argument(2, TypeKind::kBag));
  const syntax::SortKey key{{.at = call.at, .kind = ExpressionKind::kPosition, .index = static_cast<uint32_t>(column)},
                            !ascending};
  TUSK_ASSIGN(const Value sorted, OrderBag(call.scope, bag, [&](const Scope& tuple) { return CompileOrder(tuple, {key}); }));
  return LimitBag(call.scope.frame, sorted, count);
}

// Returns the n tuples that come first by `key` of their only field, among those in which it is not NULL.
Result<Value> FirstValues(const Call& call, const Value& bag, std::string_view direction, const ValueWriter::Body& key) {
  TUSK_TRY(ConstantArgument(call, 0, 1, kMaxSummaryValues));
  const Expression first{.at = call.at, .kind = ExpressionKind::kPosition};
  TUSK_ASSIGN(const Value present,
              FilterBag(call.scope, bag, {.at = call.at, .kind = ExpressionKind::kIsNotNull, .operands = {first}}));
  const auto order = [&](const Scope& tuple) { return std::vector<SortColumn>{{key(tuple.row.fields[0].sql), direction}}; };
  TUSK_ASSIGN(const Value sorted, OrderBag(call.scope, present, order));
  Value values = LimitBag(call.scope.frame, sorted, call.arguments[0]);
  values.type.name.clear();
  return values;
}

Result<Value> CompileMaximum(const Call& call) {
  TUSK_ASSIGN(const Value bag, ColumnArgument(call, 1, TypeKind::kDouble));
  return FirstValues(call, bag, kDescending, Itself);
}

// The choice must be made once, so the result is built here.
Result<Value> CompileSampleOf(const Call& call) {
  TUSK_ASSIGN(const Value bag, ColumnArgument(call, 1, TypeKind::kChararray));
  TUSK_ASSIGN(const Value sample, FirstValues(call, bag, kAscending, [](const std::string&) { return "random()"; }));
  return BuildBag(call.scope.frame, sample);
}

// Applies an aggregate that takes a constant and returns a list.
std::string Summarize(Frame& frame, const Value& bag, const Field& element, const std::string& aggregate,
                      const std::string& constant) {
  if (bag.group && !bag.group->limit && !bag.group->distinct) {
    const std::string value = CastSql(bag.group->columns[0], element);
    return frame.Aggregate(aggregate + "(" + value + ", " + constant + ")" + FilterClause(*bag.group));
  }
  const auto value = [&](const std::string& tuple) { return CastSql(tuple + ".f0", element); };
  return "list_aggregate(" + frame.writer.Transform(BuildBag(frame, bag).sql, value) + ", '" + aggregate + "', " + constant + ")";
}

Value BagOfSummary(Frame& frame, const Field& element, const std::string& list) {
  const auto tuple = [&](const std::string& value) { return TupleSql({element}, {value}); };
  return {BagOf({element}), "coalesce(" + frame.writer.Transform(list, tuple) + ", [])"};
}

Result<Value> CompileMostFrequent(const Call& call) {
  TUSK_ASSIGN(const int count, ConstantArgument(call, 0, 1, kMaxSummaryValues));
  TUSK_ASSIGN(const Value bag, ColumnArgument(call, 1, TypeKind::kChararray));
  Frame& frame = call.scope.frame;
  return BagOfSummary(frame, FirstField(bag), Summarize(frame, bag, FirstField(bag), "approx_top_k", std::to_string(count)));
}

Result<Value> CompileQuantile(const Call& call) {
  TUSK_ASSIGN(const int count, ConstantArgument(call, 0, 2, 1001));
  TUSK_ASSIGN(const Value bag, NumbersArgument(call, 1));
  const std::string fractions = "CAST(list_transform(range(" + std::to_string(count) + "), lambda i: CAST(i AS DOUBLE) / " +
                                std::to_string(count - 1) + ") AS FLOAT[])";
  Frame& frame = call.scope.frame;
  const Field element = Atom(TypeKind::kDouble, FirstField(bag).name);
  const auto with_exact_ends = [&](const Value& numbers) {
    const auto end = [&](const char* aggregate) {
      return "[" + CastSql(AggregateBag(frame, numbers, aggregate, Itself), element) + "]";
    };
    const std::string estimates = Summarize(frame, numbers, element, "approx_quantile", fractions);
    return "(CASE WHEN " + estimates + " IS NOT NULL THEN list_concat(" + end("min") + ", list_slice(" + estimates +
           ", 2, -2), " + end("max") + ") END)";
  };
  return BagOfSummary(frame, element, LetBag(frame, bag, with_exact_ends));
}

Result<Value> CompileUnique(const Call& call) {
  TUSK_ASSIGN(const Value bag, ColumnArgument(call, 0, TypeKind::kChararray));
  return Value{Atom(TypeKind::kLong), AggregateBag(call.scope.frame, bag, "approx_count_distinct", Itself)};
}

constexpr CollectionFunction kAggregateFunctions[] = {
    {"AVG", 1, 1, CompileAverage},
    {"COUNT", 1, 1, CompileCount},
    {"COUNT_STAR", 1, 1, CompileCountStar},
    {"IsEmpty", 1, 1, CompileIsEmpty},
    {"MAX", 1, 1, CompileExtreme},
    {"MAXIMUM", 2, 2, CompileMaximum},
    {"MIN", 1, 1, CompileExtreme},
    {"MOST_FREQUENT", 2, 2, CompileMostFrequent},
    {"QUANTILE", 2, 2, CompileQuantile},
    {"SAMPLE_OF", 2, 2, CompileSampleOf},
    {"SIZE", 1, 1, CompileSize},
    {"SUM", 1, 1, CompileSum},
    {"TOP", 3, 3, CompileTop},
    {"UNIQUE", 1, 1, CompileUnique},
};

}  // namespace

std::span<const CollectionFunction> AggregateFunctions() { return kAggregateFunctions; }

}  // namespace tusk::sql::pig
