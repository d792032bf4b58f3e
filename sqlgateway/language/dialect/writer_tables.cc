#include "common/text/sql_quoting.h"
#include "sqlgateway/language/dialect/file_names.h"
#include "sqlgateway/language/dialect/writer.h"

namespace tusk::sql::dialect {

void Writer::From(Nodes items) {
  ListOf(items, [this](const Node& item) { FromItem(item); });
}

void Writer::FromItem(const Node& item) {
  switch (item.node_case) {
    case PG_QUERY__NODE__NODE_RANGE_VAR: return Table(*item.range_var);
    case PG_QUERY__NODE__NODE_JOIN_EXPR: return Join(*item.join_expr);
    case PG_QUERY__NODE__NODE_RANGE_FUNCTION: return FunctionTable(*item.range_function);
    case PG_QUERY__NODE__NODE_RANGE_TABLE_SAMPLE: return Sample(*item.range_table_sample);
    case PG_QUERY__NODE__NODE_RANGE_SUBSELECT:
      *this << (item.range_subselect->lateral ? "LATERAL (" : "(");
      Query(*item.range_subselect->subquery);
      *this << ")";
      return Alias(item.range_subselect->alias);
    default: context_->RefuseFeature("XMLTABLE is not supported; read the document outside of the database");
  }
}

void Writer::Table(const PgQuery__RangeVar& table) {
  if (!table.inh) *this << "ONLY ";
  if (const std::string_view file = FileOfPlaceholder(context_->files, table.relname); !file.empty()) {
    *this << text::QuoteSqlString(file);
  } else {
    if (table.catalogname[0] != '\0') *this << Identifier(table.catalogname) << ".";
    if (table.schemaname[0] != '\0') *this << Identifier(table.schemaname) << ".";
    *this << Identifier(table.relname);
  }
  Alias(table.alias);
}

void Writer::Alias(const PgQuery__Alias* alias) {
  if (alias == nullptr) return;
  *this << " AS " << Identifier(alias->aliasname);
  if (alias->n_colnames == 0) return;
  *this << "(";
  ListOf(List(alias->n_colnames, alias->colnames), [this](const Node& name) { *this << Identifier(StringOf(&name)); });
  *this << ")";
}

void Writer::Join(const PgQuery__JoinExpr& join) {
  const auto side = [this](const Node& item) {
    const bool join_itself = item.node_case == PG_QUERY__NODE__NODE_JOIN_EXPR && item.join_expr->alias == nullptr;
    if (join_itself) *this << "(";
    FromItem(item);
    if (join_itself) *this << ")";
  };
  if (join.alias != nullptr) *this << "(";
  // The left side needs no parentheses: joins are read from the left.
  FromItem(*join.larg);
  if (join.is_natural) *this << " NATURAL";
  switch (join.jointype) {
    case PG_QUERY__JOIN_TYPE__JOIN_LEFT: *this << " LEFT JOIN "; break;
    case PG_QUERY__JOIN_TYPE__JOIN_RIGHT: *this << " RIGHT JOIN "; break;
    case PG_QUERY__JOIN_TYPE__JOIN_FULL: *this << " FULL JOIN "; break;
    default: *this << (join.is_natural || join.quals != nullptr || join.n_using_clause > 0 ? " JOIN " : " CROSS JOIN ");
  }
  side(*join.rarg);
  if (join.n_using_clause > 0) {
    *this << " USING (";
    ListOf(List(join.n_using_clause, join.using_clause), [this](const Node& name) { *this << Identifier(StringOf(&name)); });
    *this << ")";
    if (join.join_using_alias != nullptr) {
      *this << " AS " << Identifier(join.join_using_alias->aliasname);
    }
  }
  if (join.quals != nullptr) {
    *this << " ON ";
    Expression(*join.quals);
  }
  if (join.alias != nullptr) {
    *this << ")";
    Alias(join.alias);
  }
}

void Writer::FunctionTable(const PgQuery__RangeFunction& range) {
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

void Writer::Sample(const PgQuery__RangeTableSample& sample) {
  FromItem(*sample.relation);
  const std::string_view method = SystemNameOf(List(sample.n_method, sample.method)).name;
  *this << " TABLESAMPLE " << Identifier(method) << "(";
  Expressions(List(sample.n_args, sample.args));
  *this << ")";
  if (sample.repeatable != nullptr) {
    *this << " REPEATABLE (";
    Expression(*sample.repeatable);
    *this << ")";
  }
}

}  // namespace tusk::sql::dialect
