#include <algorithm>
#include <array>

#include "sqlgateway/dialect/array_literal.h"
#include "sqlgateway/dialect/expression_kinds.h"
#include "sqlgateway/dialect/literals.h"
#include "sqlgateway/dialect/writer.h"

namespace tusk::sql::dialect {
namespace {

struct KnownType {
  std::string_view name, duck, postgres;
};
constexpr auto kKnownTypes = std::to_array<KnownType>({
    {"bool", "BOOLEAN", "boolean"},
    {"int2", "SMALLINT", "smallint"},
    {"int4", "INTEGER", "integer"},
    {"int8", "BIGINT", "bigint"},
    {"float4", "FLOAT", "real"},
    {"float8", "DOUBLE", "double precision"},
    {"numeric", "DECIMAL", "numeric"},
    {"text", "VARCHAR", "text"},
    {"varchar", "VARCHAR", "character varying"},
    {"bpchar", "VARCHAR", "character"},
    {"name", "VARCHAR", "name"},
    {"char", "VARCHAR", "\"char\""},
    {"unknown", "VARCHAR", "unknown"},
    {"citext", "VARCHAR", "citext"},
    {"bytea", "BLOB", "bytea"},
    {"date", "DATE", "date"},
    {"time", "TIME", "time without time zone"},
    {"timetz", "TIME WITH TIME ZONE", "time with time zone"},
    {"timestamp", "TIMESTAMP", "timestamp without time zone"},
    {"timestamptz", "TIMESTAMP WITH TIME ZONE", "timestamp with time zone"},
    {"interval", "INTERVAL", "interval"},
    {"uuid", "UUID", "uuid"},
    {"json", "JSON", "json"},
    {"jsonb", "JSON", "jsonb"},
    {"oid", "UINTEGER", "oid"},
    {"xid", "UINTEGER", "xid"},
    {"xid8", "UBIGINT", "xid8"},
    {"cid", "UINTEGER", "cid"},
    {"regclass", "UINTEGER", "regclass"},
    {"regtype", "UINTEGER", "regtype"},
    {"regproc", "UINTEGER", "regproc"},
    {"regprocedure", "UINTEGER", "regprocedure"},
    {"regnamespace", "UINTEGER", "regnamespace"},
    {"regrole", "UINTEGER", "regrole"},
    {"regoper", "UINTEGER", "regoper"},
    {"regoperator", "UINTEGER", "regoperator"},
    {"regcollation", "UINTEGER", "regcollation"},
    {"int2vector", "SMALLINT[]", "int2vector"},
    {"oidvector", "UINTEGER[]", "oidvector"},
    {"aclitem", "VARCHAR", "aclitem"},
    {"pg_node_tree", "VARCHAR", "pg_node_tree"},
    {"smallserial", "SMALLINT", "smallint"},
    {"serial2", "SMALLINT", "smallint"},
    {"serial", "INTEGER", "integer"},
    {"serial4", "INTEGER", "integer"},
    {"bigserial", "BIGINT", "bigint"},
    {"serial8", "BIGINT", "bigint"},
    // DuckDB's own, for tables whose files have them.
    {"tinyint", "TINYINT", "tinyint"},
    {"utinyint", "UTINYINT", "utinyint"},
    {"usmallint", "USMALLINT", "usmallint"},
    {"uinteger", "UINTEGER", "uinteger"},
    {"ubigint", "UBIGINT", "ubigint"},
    {"hugeint", "HUGEINT", "hugeint"},
    {"double", "DOUBLE", "double precision"},
    {"string", "VARCHAR", "text"},
    {"blob", "BLOB", "bytea"},
    {"datetime", "TIMESTAMP", "timestamp without time zone"},
});

// Of PostgreSQL, and without anything like them here.
constexpr auto kMissingTypes = std::to_array<std::string_view>({"bit",
                                                                "varbit",
                                                                "inet",
                                                                "cidr",
                                                                "macaddr",
                                                                "macaddr8",
                                                                "money",
                                                                "xml",
                                                                "tsvector",
                                                                "tsquery",
                                                                "point",
                                                                "line",
                                                                "lseg",
                                                                "box",
                                                                "path",
                                                                "polygon",
                                                                "circle",
                                                                "int4range",
                                                                "int8range",
                                                                "numrange",
                                                                "tsrange",
                                                                "tstzrange",
                                                                "daterange",
                                                                "int4multirange",
                                                                "int8multirange",
                                                                "nummultirange",
                                                                "tsmultirange",
                                                                "tstzmultirange",
                                                                "datemultirange",
                                                                "hstore",
                                                                "record",
                                                                "pg_lsn",
                                                                "txid_snapshot",
                                                                "jsonpath"});

const KnownType* FindType(const SystemName& name) {
  if (!name.MayBeBuiltIn()) return nullptr;
  const auto found =
      std::find_if(kKnownTypes.begin(), kKnownTypes.end(), [&](const KnownType& type) { return type.name == name.name; });
  return found == kKnownTypes.end() ? nullptr : &*found;
}

SystemName TypeNameOf(const PgQuery__TypeName& type) { return SystemNameOf(List(type.n_names, type.names)); }

bool IsObjectType(std::string_view name) {
  return name == "regclass" || name == "regtype" || name == "regproc" || name == "regprocedure" || name == "regnamespace" ||
         name == "regrole";
}

bool IsTextType(std::string_view name) { return name == "text" || name == "varchar" || name == "name" || name == "bpchar"; }

// A value that names an object, where anything else is its oid.
bool NamesObject(const Node& node) {
  switch (node.node_case) {
    case PG_QUERY__NODE__NODE_A_CONST: return node.a_const->val_case == PG_QUERY__A__CONST__VAL_SVAL;
    case PG_QUERY__NODE__NODE_PARAM_REF: return true;
    case PG_QUERY__NODE__NODE_TYPE_CAST: return IsTextType(TypeNameOf(*node.type_cast->type_name).name);
    case PG_QUERY__NODE__NODE_FUNC_CALL: {
      const std::string_view name = SystemNameOf(List(node.func_call->n_funcname, node.func_call->funcname)).name;
      return name == "format" || name == "quote_ident" || name == "pg_get_serial_sequence" || name == "concat" ||
             name == "concat_ws";
    }
    case PG_QUERY__NODE__NODE_A_EXPR: return SystemNameOf(List(node.a_expr->n_name, node.a_expr->name)).name == "||";
    default: return false;
  }
}

}  // namespace

int TypeModifier(const PgQuery__TypeName& type, size_t index) {
  if (index >= type.n_typmods) return -1;
  const Node& node = *type.typmods[index];
  return node.node_case == PG_QUERY__NODE__NODE_A_CONST && node.a_const->val_case == PG_QUERY__A__CONST__VAL_IVAL
             ? node.a_const->ival->ival
             : -1;
}

std::string DuckType(const PgQuery__TypeName& type, TranslationContext* context) {
  const SystemName name = TypeNameOf(type);
  const KnownType* const known = type.pct_type ? nullptr : FindType(name);
  if (known == nullptr) {
    const bool missing = std::find(kMissingTypes.begin(), kMissingTypes.end(), name.name) != kMissingTypes.end();
    const std::string shown(name.name);
    if (type.pct_type) {
      context->RefuseFeature("%TYPE is not supported; write the column's type", type.location);
    } else if (missing && name.MayBeBuiltIn()) {
      context->RefuseFeature("the type " + shown + " is not supported; use text, a number or json", type.location);
    } else {
      context->Refuse(sqlstate::kUndefinedObject, "type \"" + shown + "\" does not exist", type.location);
    }
    return "VARCHAR";
  }
  std::string duck(known->duck);
  if (known->name == "numeric") {
    // PostgreSQL's numeric without a size holds any number; DuckDB's has 38 digits.
    constexpr int kMaxDigits = 38;
    const int precision = TypeModifier(type), scale = std::max(TypeModifier(type, 1), 0);
    if (precision > kMaxDigits || scale > precision) {
      if (precision > 0)
        context->RefuseFeature("numeric has at most 38 digits here; make it smaller or use double precision", type.location);
    }
    duck += precision < 0 ? "(38,17)" : "(" + std::to_string(precision) + "," + std::to_string(scale) + ")";
  }
  for (size_t i = 0; i < type.n_array_bounds; ++i) duck += "[]";
  return duck;
}

std::string PostgresType(const PgQuery__TypeName& type) {
  const SystemName name = TypeNameOf(type);
  const KnownType* const known = FindType(name);
  std::string shown = known != nullptr ? std::string(known->postgres) : Identifier(name.name);
  if (known == nullptr && !name.schema.empty() && name.schema != "pg_catalog") shown = Identifier(name.schema) + "." + shown;
  if (known != nullptr && (known->name.find("serial") != std::string_view::npos || known->name == "double")) shown = known->name;
  // "character" alone is read as character(1).
  if (name.name == "bpchar" && type.n_typmods == 0) shown = "bpchar";
  if (type.pct_type) shown += "%TYPE";
  if (name.name == "interval") {
    if (const int fields = TypeModifier(type); fields >= 0) shown += IntervalFields(fields, TypeModifier(type, 1));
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
  if (duck()) return DuckCast(cast);
  if (constant) {
    Operand(*cast.arg);
    *this << "::" << PostgresType(*cast.type_name);
    return;
  }
  *this << "CAST(";
  Expression(*cast.arg);
  *this << " AS " << PostgresType(*cast.type_name) << ")";
}

bool Writer::ObjectCast(const PgQuery__TypeCast& cast, bool shown) {
  const std::string_view type = TypeNameOf(*cast.type_name).name;
  if (!IsObjectType(type) || cast.type_name->n_array_bounds > 0) return false;
  const bool by_name = NamesObject(*cast.arg);
  if (shown) *this << "pgc." << type << "_text(";
  if (by_name) {
    // 'orders'::regclass is how programs ask whether a table is there. Of PostgreSQL's own, not all are here: those are NULL.
    const std::string_view name = StringOf(cast.arg);
    const bool asks = type == "regclass" && !name.empty() && !name.starts_with("pg_") && !name.starts_with("information_schema.");
    *this << (asks ? "coalesce(" : "") << "pgc.to_" << type << "(";
    if (cast.arg->node_case == PG_QUERY__NODE__NODE_PARAM_REF) {
      Parameter(*cast.arg->param_ref, "VARCHAR");
    } else {
      Expression(*cast.arg);
    }
    *this << ")";
    if (asks) *this << ", error(" << Quoted("relation \"" + std::string(name) + "\" does not exist") << "))";
  } else {
    *this << "CAST(";
    Expression(*cast.arg);
    *this << " AS UINTEGER)";
  }
  if (shown) *this << ")";
  return true;
}

void Writer::DuckCast(const PgQuery__TypeCast& cast) {
  const PgQuery__TypeName& type = *cast.type_name;
  const std::string_view name = TypeNameOf(type).name;
  const Node& value = *cast.arg;
  const std::string duck_type = DuckType(type, context_);
  const bool scalar = type.n_array_bounds == 0;
  if (ObjectCast(cast, false)) return;
  if (scalar && IsTextType(name) && value.node_case == PG_QUERY__NODE__NODE_TYPE_CAST && ObjectCast(*value.type_cast, true))
    return;
  if (value.node_case == PG_QUERY__NODE__NODE_A_CONST && value.a_const->val_case == PG_QUERY__A__CONST__VAL_SVAL &&
      CastText(StringOf(&value), type)) {
    return;
  }
  // A written number has its digits already.
  if (scalar && name == "numeric" && type.n_typmods == 0 && value.node_case == PG_QUERY__NODE__NODE_A_CONST &&
      value.a_const->val_case == PG_QUERY__A__CONST__VAL_FVAL) {
    return Expression(value);
  }
  // now()::timestamp(0) is rounded.
  if (const int digits = scalar && name.starts_with("timestamp") ? TypeModifier(type) : -1; digits == 0 || digits == 3) {
    *this << "CAST(date_trunc(" << (digits == 0 ? "'second'" : "'millisecond'") << ", CAST(";
    Expression(value);
    *this << " AS " << duck_type << ") + INTERVAL '" << (digits == 0 ? "500000" : "500") << " microseconds') AS " << duck_type
          << ")";
    return;
  }
  if (scalar && IsTextType(name) && IsArray(value)) return Pattern("pgc.array_text($1)", {cast.arg});
  if (scalar && IsTextType(name) && IsInterval(value)) return Pattern("pgc.interval_text($1)", {cast.arg});
  // What has no precision keeps the decimals that it has.
  const bool is_null = value.node_case == PG_QUERY__NODE__NODE_A_CONST && value.a_const->isnull;
  if (scalar && name == "numeric" && type.n_typmods == 0 && value.node_case != PG_QUERY__NODE__NODE_PARAM_REF && !is_null)
    return Pattern("tusk_numeric($1)", {cast.arg});
  // Too long a text is cut by a cast, and refused when it is stored.
  const int length = scalar && (name == "varchar" || name == "bpchar") ? TypeModifier(type) : -1;
  if (length >= 0) *this << "left(";
  *this << "CAST(";
  if (value.node_case == PG_QUERY__NODE__NODE_PARAM_REF) {
    Parameter(*value.param_ref, duck_type);
  } else {
    Expression(value);
  }
  *this << " AS " << duck_type << ")";
  if (length >= 0) *this << ", " << std::to_string(length) << ")";
}

bool Writer::CastText(std::string_view text, const PgQuery__TypeName& type) {
  const std::string_view name = TypeNameOf(type).name;
  if (type.n_array_bounds > 0) {
    const std::optional<ArrayText> array = ParseArrayText(text);
    if (!array) {
      context_->Refuse(sqlstate::kInvalidText, "malformed array literal: \"" + std::string(text) + "\"", type.location);
      return true;
    }
    *this << "CAST(" << ArrayForDuck(*array) << " AS " << DuckType(type, context_) << ")";
    return true;
  }
  const std::optional<std::string> literal = LiteralForDuck(name, text, TypeModifier(type));
  if (!literal) return false;
  *this << *literal;
  return true;
}

}  // namespace tusk::sql::dialect
