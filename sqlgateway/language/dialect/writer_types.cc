#include "common/text/sql_template.h"
#include "sqlgateway/language/dialect/writer.h"
#include "sqlgateway/values/types/type.h"

namespace tusk::sql::dialect {
namespace {

SystemName TypeNameOf(const PgQuery__TypeName& type) { return SystemNameOf(List(type.n_names, type.names)); }

}  // namespace

int TypeModifier(const PgQuery__TypeName& type, size_t index) {
  if (index >= type.n_typmods) return -1;
  const Node& node = *type.typmods[index];
  return node.node_case == PG_QUERY__NODE__NODE_A_CONST && node.a_const->val_case == PG_QUERY__A__CONST__VAL_IVAL
             ? node.a_const->ival->ival
             : -1;
}

std::string PostgresType(const PgQuery__TypeName& type) {
  const SystemName name = TypeNameOf(type);
  const types::BuiltInType* const known = name.MayBeBuiltIn() ? types::FindBuiltInType(name.name) : nullptr;
  std::string shown = known != nullptr ? std::string(known->display_name) : Identifier(name.name);
  if (known == nullptr && !name.schema.empty() && name.schema != "pg_catalog")
    shown = FormatSql("{}.{}", ShortSqlName(name.schema), RawSql(shown));
  // "character" alone is read as character(1).
  if (name.name == "bpchar" && type.n_typmods == 0) shown = "bpchar";
  if (type.pct_type) shown += "%TYPE";
  if (name.name == "interval") {
    const int32_t modifier = type.n_typmods == 0 ? -1 : types::IntervalModifier(TypeModifier(type), TypeModifier(type, 1));
    shown = types::DisplayName({types::oid::kInterval, modifier}, true);
  } else if (type.n_typmods > 0) {
    std::string modifiers = "(";
    for (size_t i = 0; i < type.n_typmods; ++i) modifiers += (i > 0 ? "," : "") + std::to_string(TypeModifier(type, i));
    modifiers += ")";
    // timestamp(3) with time zone
    const size_t zone = shown.find(" with");
    shown.insert(zone == std::string::npos ? shown.size() : zone, modifiers);
  }
  for (size_t i = 0; i < type.n_array_bounds; ++i) shown += "[]";
  return (type.setof ? "SETOF " : "") + shown;
}

void Writer::Cast(const PgQuery__TypeCast& cast) {
  const bool constant = cast.arg->node_case == PG_QUERY__NODE__NODE_A_CONST;
  // true and false are casts for the parser.
  if (constant && cast.arg->a_const->val_case == PG_QUERY__A__CONST__VAL_BOOLVAL && TypeNameOf(*cast.type_name).name == "bool") {
    return Constant(*cast.arg->a_const);
  }
  if (constant) {
    Operand(*cast.arg);
    *this << "::" << PostgresType(*cast.type_name);
    return;
  }
  *this << "CAST(";
  Expression(*cast.arg);
  *this << " AS " << PostgresType(*cast.type_name) << ")";
}

}  // namespace tusk::sql::dialect
