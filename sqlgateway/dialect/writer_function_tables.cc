#include "sqlgateway/dialect/expression_kinds.h"
#include "sqlgateway/dialect/functions.h"
#include "sqlgateway/dialect/system_names.h"
#include "sqlgateway/dialect/writer.h"

namespace tusk::sql::dialect {
namespace {

const Node& FunctionOf(const PgQuery__RangeFunction& range) { return *range.functions[0]->list->items[0]; }

// One function in FROM, and what its name says of it.
struct FunctionInFrom {
  const Node& function;
  SystemName name{};
  Nodes arguments{};
  const FunctionRewrite* form = nullptr;

  explicit FunctionInFrom(const Node& node) : function(node) {
    if (node.node_case != PG_QUERY__NODE__NODE_FUNC_CALL) return;
    name = SystemNameOf(List(node.func_call->n_funcname, node.func_call->funcname));
    arguments = List(node.func_call->n_args, node.func_call->args);
    if (name.MayBeBuiltIn()) form = FindFunctionRewrite(name.name, arguments.size());
  }
  bool IsJson(std::string_view ending) const {
    return name.name.starts_with("json") && name.name.ends_with(ending) && arguments.size() == 1;
  }
  bool GivesList() const { return form != nullptr && !form->column.empty(); }
};

}  // namespace

void Writer::FunctionTable(const PgQuery__RangeFunction& range) {
  if (duck()) return DuckFunctionTable(range);
  const auto columns = [this](Nodes definitions) {
    *this << "(";
    ListOf(definitions, [this](const Node& node) {
      *this << Identifier(node.column_def->colname) << " " << PostgresType(*node.column_def->type_name);
    });
    *this << ")";
  };
  *this << (range.lateral ? "LATERAL " : "") << (range.is_rowsfrom ? "ROWS FROM (" : "");
  ListOf(List(range.n_functions, range.functions), [&](const Node& node) {
    Expression(*node.list->items[0]);
    if (node.list->n_items < 2 || node.list->items[1]->node_case != PG_QUERY__NODE__NODE_LIST) return;
    *this << " AS ";
    columns(List(node.list->items[1]->list->n_items, node.list->items[1]->list->items));
  });
  *this << (range.is_rowsfrom ? ")" : "") << (range.ordinality ? " WITH ORDINALITY" : "");
  if (range.n_coldeflist == 0) return Alias(range.alias);
  *this << " AS ";
  if (range.alias != nullptr) *this << Identifier(range.alias->aliasname);
  columns(List(range.n_coldeflist, range.coldeflist));
}

// DuckDB has fewer functions that are tables, and other names for their columns.
void Writer::DuckFunctionTable(const PgQuery__RangeFunction& range) {
  if (range.n_functions > 1)
    return context_->RefuseFeature("ROWS FROM with several functions is not supported; join them on their ordinality");
  const FunctionInFrom from(FunctionOf(range));
  const std::string_view name = from.name.name;
  const std::string alias = range.alias != nullptr ? range.alias->aliasname : name.empty() ? "value" : std::string(name);
  const auto named = [&](std::vector<std::string> columns) {
    if (range.ordinality) columns.emplace_back("ordinality");
    if (range.alias != nullptr && range.alias->n_colnames > 0)
      columns = StringsOf(List(range.alias->n_colnames, range.alias->colnames));
    *this << (range.ordinality ? " WITH ORDINALITY AS " : " AS ") << Identifier(alias);
    for (size_t i = 0; i < columns.size(); ++i) *this << (i == 0 ? "(" : ", ") << Identifier(columns[i]);
    if (!columns.empty()) *this << ")";
  };
  const auto subquery = [&](const std::function<void()>& targets, std::vector<std::string> columns) {
    if (range.ordinality) context_->RefuseFeature("WITH ORDINALITY is not supported behind this function; use row_number()");
    *this << "(SELECT ";
    targets();
    *this << ")";
    named(std::move(columns));
  };
  if (range.n_coldeflist > 0) {
    if (!from.IsJson("_to_record") && !from.IsJson("_to_recordset")) {
      return context_->RefuseFeature(
          "a list of column definitions is supported behind json_to_record() and json_to_recordset() only");
    }
    return subquery([&] { RecordColumns(List(range.n_coldeflist, range.coldeflist), *from.arguments[0], name.ends_with("set")); },
                    {});
  }
  if (from.IsJson("_each")) return subquery([&] { Pattern("key, value FROM json_each($1)", {from.arguments[0]}); }, {});
  if (from.IsJson("_each_text"))
    return subquery([&] { Pattern("key, value ->> '$$' AS value FROM json_each($1)", {from.arguments[0]}); }, {});
  if (name == "unnest" && from.arguments.size() > 1) {
    return subquery([&] { ListOf(from.arguments, [this](const Node& list) { Pattern("unnest($1)", {&list}); }); }, {});
  }
  if (name == "_pg_expandarray" && from.arguments.size() == 1) {
    return subquery(
        [&] { Pattern("unnest(information_schema_tusk._pg_expandarray($1), recursive := true)", {from.arguments[0]}); }, {});
  }
  const bool scalar =
      !from.GivesList() && from.name.MayBeBuiltIn() && !IsTableFunction(name) && SystemFunction(from.name.schema, name).empty();
  if (name.empty() || scalar || IsScalarSystemFunction(from.name.schema, name)) {
    return subquery([&] { Expression(from.function); }, {alias});
  }
  if (name == "generate_series" && !range.ordinality && AreIntegers(from.arguments)) {
    return subquery(
        [&] {
          *this << "CAST(k_number AS INTEGER) FROM generate_series(";
          Expressions(from.arguments);
          *this << ") AS k_series(k_number)";
        },
        {alias});
  }
  if (from.GivesList()) *this << "unnest(";
  function_is_table_ = true;
  Expression(from.function);
  function_is_table_ = false;
  if (from.GivesList()) *this << ")";
  if (from.GivesList() || name == "unnest" || name == "generate_series")
    return named({!from.GivesList() || from.form->column == "*" ? alias : std::string(from.form->column)});
  *this << (range.ordinality ? " WITH ORDINALITY" : "");
  Alias(range.alias);
}

// json_to_recordset(x) AS t(a int, b text)
void Writer::RecordColumns(Nodes definitions, const Node& document, bool several) {
  ListOf(definitions, [this](const Node& node) {
    const PgQuery__ColumnDef& column = *node.column_def;
    const bool json = SystemNameOf(List(column.type_name->n_names, column.type_name->names)).name.starts_with("json");
    *this << "CAST(k_record " << (json ? "-> " : "->> ") << Quoted(column.colname) << " AS "
          << DuckType(*column.type_name, context_) << ") AS " << Identifier(column.colname);
  });
  Pattern(
      several ? " FROM (SELECT unnest(json_extract($1, '$$[*]')) AS k_record)" : " FROM (SELECT CAST($1 AS JSON) AS k_record)",
      {&document});
}

void Writer::NoteValueAliases(Nodes from) {
  for (const Node* item : from) {
    if (item->node_case == PG_QUERY__NODE__NODE_JOIN_EXPR) {
      const Node* const sides[] = {item->join_expr->larg, item->join_expr->rarg};
      NoteValueAliases(sides);
    }
    if (item->node_case != PG_QUERY__NODE__NODE_RANGE_FUNCTION) continue;
    const PgQuery__RangeFunction& range = *item->range_function;
    const FunctionInFrom function(FunctionOf(range));
    if (range.alias == nullptr || range.alias->n_colnames > 0 || !function.GivesList() || function.form->column == "*") continue;
    value_aliases_[range.alias->aliasname] = function.form->column;
  }
}

}  // namespace tusk::sql::dialect
