#include "sqlgateway/tools/pig/compiler/bags.h"

#include <algorithm>
#include <charconv>
#include <utility>

#include "common/base/try.h"
#include "common/text/delimited.h"
#include "common/text/sql_template.h"

namespace tusk::sql::pig {
namespace {

// Each aggregate repeats the expressions of a GroupBag, so a bag with longer ones is built instead.
constexpr size_t kMaxGroupBagBytes = 8000;
// The engine reserves room for the whole limit in each group.
constexpr int64_t kMaxHeapTuples = 10000;

std::string SortKeySql(const std::vector<SortColumn>& order) {
  std::vector<std::string> arguments;
  for (const SortColumn& column : order)
    arguments.push_back(FormatSql("{}, {}", RawSql(column.sql), SqlString(column.direction, text::SqlDialect::kDuckDb)));
  return "create_sort_key(" + text::Join(arguments) + ")";
}

// `key` reads one element as `variable`.
std::string SortList(ValueWriter& writer, const std::string& list, const std::string& variable, const std::string& key) {
  return writer.Let(list, [&](const std::string& whole) {
    return "list_select(" + whole + ", list_grade_up(list_transform(" + whole + ", lambda " + variable + ": " + key + ")))";
  });
}

// Pig's DISTINCT sorts the tuples.
std::string SortTuples(ValueWriter& writer, const Field& type, const std::string& list) {
  const std::string variable = writer.names().Next("x");
  std::vector<SortColumn> order;
  if (!writer.AddSortColumns({TupleOf(InnerFields(type)), variable}, kAscending, order)) return list;
  return SortList(writer, list, variable, SortKeySql(order));
}

// Returns what `compile` makes of a row of the group, or nothing if it needs values that exist only after the aggregation.
template <class T>
Result<std::optional<T>> CompileOverMembers(const Scope& scope, const Value& bag,
                                            const std::function<Result<T>(const Scope&)>& compile) {
  const Row row = RowOfColumns(InnerFields(bag.type), bag.group->columns);
  const Scope tuple{scope.frame, row, nullptr, &scope};
  TUSK_ASSIGN(T result, compile(tuple));
  return tuple.reads_outside ? std::optional<T>() : std::optional(std::move(result));
}

// Returns what `compile` makes of an element of a list, which has the name `variable`.
template <class T>
Result<T> CompileOverElements(const Scope& scope, const Value& bag, const std::string& variable,
                              const std::function<Result<T>(const Scope&)>& compile) {
  const Row row = RowOfTuple(InnerFields(bag.type), variable);
  return compile({scope.frame, row, nullptr, &scope});
}

// The engine computes an aggregate's arguments also for the rows that its FILTER drops, for which a function may fail.
std::string Guarded(const GroupBag& bag, const std::string& sql) {
  if (bag.filter.empty() || sql.find('(') == std::string::npos) return sql;
  return "(CASE WHEN " + bag.filter + " THEN " + sql + " END)";
}

bool IsRepeatable(const std::string& sql) { return sql.size() <= kMaxGroupBagBytes && !IsVolatile(sql); }

}  // namespace

std::string FilterClause(const GroupBag& bag) { return bag.filter.empty() ? "" : " FILTER (WHERE " + bag.filter + ")"; }

std::string DistinctList(const std::string& list) { return "list_distinct(" + list + ")"; }

Value BuildBag(Frame& frame, const Value& value) {
  if (!value.group) return value;
  const GroupBag& bag = *value.group;
  const std::string tuple = TupleSql(InnerFields(value.type), bag.columns);
  std::string call;
  if (bag.limit) {
    call =
        "arg_min(" + tuple + ", " + (bag.order.empty() ? "0" : SortKeySql(bag.order)) + ", " + std::to_string(*bag.limit) + ")";
  } else {
    call = "list(" + std::string(bag.distinct ? "DISTINCT " : "") + tuple + (bag.order.empty() ? "" : " " + OrderSql(bag.order)) +
           ")";
  }
  std::string list = frame.Aggregate(call + FilterClause(bag));
  if (!bag.filter.empty()) list = "coalesce(" + list + ", [])";
  return {value.type, bag.distinct ? SortTuples(frame.writer, value.type, list) : list};
}

Row BuildBags(Frame& frame, Row row) {
  for (Value& field : row.fields) field = BuildBag(frame, field);
  return row;
}

Result<Value> TransformBag(const Scope& scope, const Value& bag, const std::function<Result<Row>(const Scope&)>& fields) {
  if (bag.group) {
    TUSK_ASSIGN(const std::optional<Row> row, CompileOverMembers(scope, bag, fields));
    std::vector<std::string> columns = row ? ColumnsOf(*row) : std::vector<std::string>();
    const bool keeps_tuples = columns == bag.group->columns;
    for (std::string& column : columns) column = Guarded(*bag.group, column);
    if (row && IsRepeatable(text::Join(columns)) && (!bag.group->distinct || keeps_tuples)) {
      Value result{BagOf(row->schema), "", false, bag.group};
      result.group->columns = columns;
      return result;
    }
  }
  const std::string variable = scope.frame.session->names.Next("x");
  TUSK_ASSIGN(const Row row, CompileOverElements(scope, bag, variable, fields));
  return Value{BagOf(row.schema), "list_transform(" + BuildBag(scope.frame, bag).sql + ", lambda " + variable + ": " +
                                      TupleSql(row.schema, ColumnsOf(row)) + ")"};
}

Result<Value> FilterBag(const Scope& scope, const Value& bag, const Expression& condition) {
  const auto compile = [&](const Scope& tuple) { return CompileCondition(tuple, condition); };
  if (bag.group && !bag.group->limit) {
    TUSK_ASSIGN(const std::optional<std::string> test, CompileOverMembers<std::string>(scope, bag, compile));
    if (test && IsRepeatable(bag.group->filter + *test)) {
      Value result = bag;
      result.group->filter = Guarded(*bag.group, "(" + *test + ")");
      return result;
    }
  }
  const std::string variable = scope.frame.session->names.Next("x");
  TUSK_ASSIGN(const std::string test, CompileOverElements<std::string>(scope, bag, variable, compile));
  return Value{bag.type, "list_filter(" + BuildBag(scope.frame, bag).sql + ", lambda " + variable + ": " + test + ")"};
}

Result<Value> OrderBag(const Scope& scope, const Value& bag,
                       const std::function<Result<std::vector<SortColumn>>(const Scope&)>& order) {
  if (bag.group && !bag.group->limit && !bag.group->distinct) {
    TUSK_ASSIGN(std::optional<std::vector<SortColumn>> columns, CompileOverMembers(scope, bag, order));
    if (columns) {
      Value result = bag;
      result.group->order = *std::move(columns);
      return result;
    }
  }
  const std::string variable = scope.frame.session->names.Next("x");
  TUSK_ASSIGN(const std::vector<SortColumn> columns, CompileOverElements(scope, bag, variable, order));
  return Value{bag.type, SortList(scope.frame.writer, BuildBag(scope.frame, bag).sql, variable, SortKeySql(columns))};
}

Value DistinctBag(Frame& frame, const Value& bag) {
  if (!bag.group || bag.group->limit)
    return {bag.type, SortTuples(frame.writer, bag.type, DistinctList(BuildBag(frame, bag).sql))};
  Value result = bag;
  result.group->distinct = true;
  result.group->order.clear();
  return result;
}

Value LimitBag(Frame& frame, const Value& bag, const Value& count) {
  int64_t limit = 0;
  const bool is_constant = std::from_chars(count.sql.data(), count.sql.data() + count.sql.size(), limit).ec == std::errc();
  if (bag.group && !bag.group->distinct && is_constant && limit > 0 && limit <= kMaxHeapTuples) {
    Value result = bag;
    result.group->limit = std::min(limit, bag.group->limit.value_or(limit));
    return result;
  }
  return {bag.type, "list_slice(" + BuildBag(frame, bag).sql + ", 1, greatest(" + count.sql + ", 0))"};
}

Field FirstField(const Value& bag) {
  const Schema& fields = InnerFields(bag.type);
  return fields.empty() ? Atom(TypeKind::kBytearray) : fields[0];
}

std::string AggregateBag(Frame& frame, const Value& bag, const std::string& aggregate, const ValueWriter::Body& argument) {
  const Schema& fields = InnerFields(bag.type);
  const auto first = [&](const Row& row) { return argument(row.fields[0].sql + (fields.empty() ? "[1]" : "")); };
  if (bag.group && !bag.group->limit) {
    const GroupBag& group = *bag.group;
    const std::string value = first(RowOfColumns(fields, group.columns));
    if (!group.distinct) return frame.Aggregate(aggregate + "(" + value + ")" + FilterClause(group));
    if (fields.size() == 1 && value == group.columns[0])
      return frame.Aggregate(aggregate + "(DISTINCT " + value + ")" + FilterClause(group));
    if (aggregate == "count") {
      const std::string tuple = "CASE WHEN " + value + " IS NOT NULL THEN " + TupleSql(fields, group.columns) + " END";
      return frame.Aggregate("count(DISTINCT " + tuple + ")" + FilterClause(group));
    }
  }
  const auto element = [&](const std::string& tuple) { return first(RowOfTuple(fields, tuple)); };
  return "list_aggregate(" + frame.writer.Transform(BuildBag(frame, bag).sql, element) + ", '" + aggregate + "')";
}

std::string BagSize(Frame& frame, const Value& bag) {
  if (!bag.group) return "len(" + bag.sql + ")";
  const GroupBag& group = *bag.group;
  const std::string counted = group.distinct ? "DISTINCT " + TupleSql(InnerFields(bag.type), group.columns) : "*";
  const std::string size = frame.Aggregate("count(" + counted + ")" + FilterClause(group));
  return group.limit ? "least(" + size + ", " + std::to_string(*group.limit) + ")" : size;
}

}  // namespace tusk::sql::pig
