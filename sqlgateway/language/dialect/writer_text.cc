#include <algorithm>
#include <array>

#include "common/text/sql_template.h"
#include "sqlgateway/language/dialect/writer.h"

namespace tusk::sql::dialect {
namespace {

// What PostgreSQL 15 (pg_get_keywords, all but the unreserved) or DuckDB 2.0 (duckdb_keywords, likewise) does not take as a name everywhere.
constexpr auto kReservedWords = std::to_array<std::string_view>({"all",
                                                                 "analyse",
                                                                 "analyze",
                                                                 "and",
                                                                 "anti",
                                                                 "any",
                                                                 "array",
                                                                 "as",
                                                                 "asc",
                                                                 "asof",
                                                                 "asymmetric",
                                                                 "at",
                                                                 "authorization",
                                                                 "between",
                                                                 "bigint",
                                                                 "binary",
                                                                 "bit",
                                                                 "boolean",
                                                                 "both",
                                                                 "by",
                                                                 "case",
                                                                 "cast",
                                                                 "char",
                                                                 "character",
                                                                 "check",
                                                                 "coalesce",
                                                                 "collate",
                                                                 "collation",
                                                                 "column",
                                                                 "columns",
                                                                 "concurrently",
                                                                 "constraint",
                                                                 "create",
                                                                 "cross",
                                                                 "current_catalog",
                                                                 "current_date",
                                                                 "current_role",
                                                                 "current_schema",
                                                                 "current_time",
                                                                 "current_timestamp",
                                                                 "current_user",
                                                                 "dec",
                                                                 "decimal",
                                                                 "default",
                                                                 "deferrable",
                                                                 "desc",
                                                                 "describe",
                                                                 "distinct",
                                                                 "do",
                                                                 "else",
                                                                 "end",
                                                                 "except",
                                                                 "exists",
                                                                 "extract",
                                                                 "false",
                                                                 "fetch",
                                                                 "float",
                                                                 "for",
                                                                 "foreign",
                                                                 "freeze",
                                                                 "from",
                                                                 "full",
                                                                 "generated",
                                                                 "glob",
                                                                 "grant",
                                                                 "greatest",
                                                                 "group",
                                                                 "grouping",
                                                                 "grouping_id",
                                                                 "having",
                                                                 "ilike",
                                                                 "in",
                                                                 "initially",
                                                                 "inner",
                                                                 "inout",
                                                                 "int",
                                                                 "integer",
                                                                 "intersect",
                                                                 "interval",
                                                                 "into",
                                                                 "is",
                                                                 "isnull",
                                                                 "join",
                                                                 "lambda",
                                                                 "lateral",
                                                                 "leading",
                                                                 "least",
                                                                 "left",
                                                                 "like",
                                                                 "limit",
                                                                 "localtime",
                                                                 "localtimestamp",
                                                                 "map",
                                                                 "national",
                                                                 "natural",
                                                                 "nchar",
                                                                 "none",
                                                                 "normalize",
                                                                 "not",
                                                                 "notnull",
                                                                 "null",
                                                                 "nullif",
                                                                 "numeric",
                                                                 "offset",
                                                                 "on",
                                                                 "only",
                                                                 "or",
                                                                 "order",
                                                                 "out",
                                                                 "outer",
                                                                 "overlaps",
                                                                 "overlay",
                                                                 "pivot",
                                                                 "pivot_longer",
                                                                 "pivot_wider",
                                                                 "placing",
                                                                 "position",
                                                                 "positional",
                                                                 "precision",
                                                                 "primary",
                                                                 "qualify",
                                                                 "real",
                                                                 "references",
                                                                 "returning",
                                                                 "right",
                                                                 "row",
                                                                 "select",
                                                                 "semi",
                                                                 "session_user",
                                                                 "setof",
                                                                 "show",
                                                                 "similar",
                                                                 "smallint",
                                                                 "some",
                                                                 "struct",
                                                                 "substring",
                                                                 "summarize",
                                                                 "symmetric",
                                                                 "table",
                                                                 "tablesample",
                                                                 "then",
                                                                 "time",
                                                                 "timestamp",
                                                                 "to",
                                                                 "trailing",
                                                                 "treat",
                                                                 "trim",
                                                                 "true",
                                                                 "try_cast",
                                                                 "tuple",
                                                                 "union",
                                                                 "unique",
                                                                 "unpack",
                                                                 "unpivot",
                                                                 "user",
                                                                 "using",
                                                                 "values",
                                                                 "varchar",
                                                                 "variadic",
                                                                 "verbose",
                                                                 "when",
                                                                 "where",
                                                                 "window",
                                                                 "with",
                                                                 "xmlattributes",
                                                                 "xmlconcat",
                                                                 "xmlelement",
                                                                 "xmlexists",
                                                                 "xmlforest",
                                                                 "xmlnamespaces",
                                                                 "xmlparse",
                                                                 "xmlpi",
                                                                 "xmlroot",
                                                                 "xmlserialize",
                                                                 "xmltable"});

}  // namespace

size_t PositionOf(std::string_view source, int location) {
  if (location < 0) return 0;
  const std::string_view before = source.substr(0, static_cast<size_t>(location));
  return 1 + static_cast<size_t>(std::count_if(before.begin(), before.end(), [](char c) { return (c & 0xC0) != 0x80; }));
}

void TranslationContext::Refuse(std::string_view code, std::string message, int location, std::string hint) {
  if (error) return;
  error = SqlError{std::string(code), std::move(message), {}, std::move(hint), PositionOf(source, location)};
}

std::string Identifier(std::string_view name) {
  const bool is_bare = text::IsPlainSqlName(name) && !std::binary_search(kReservedWords.begin(), kReservedWords.end(), name);
  return is_bare ? std::string(name) : text::QuoteSqlName(name);
}

Sql ShortSqlName(std::string_view name) { return RawSql(Identifier(name)); }

void Writer::ListOf(Nodes list, const std::function<void(const Node&)>& write) {
  for (size_t i = 0; i < list.size(); ++i) {
    if (i > 0) out_ += ", ";
    write(*list[i]);
  }
}

void Writer::Expressions(Nodes list) {
  ListOf(list, [this](const Node& node) { Expression(node); });
}

void Writer::Pattern(std::string_view pattern, std::initializer_list<const Node*> arguments) {
  for (size_t i = 0; i < pattern.size(); ++i) {
    if (pattern[i] != '$' || i + 1 == pattern.size()) {
      out_ += pattern[i];
      continue;
    }
    const char which = pattern[++i];
    if (which == '$') {
      out_ += '$';
    } else if (which == '*') {
      Expressions({arguments.begin(), arguments.size()});
    } else if (const size_t number = static_cast<size_t>(which - '1'); number < arguments.size()) {
      Operand(*arguments.begin()[number]);
    }
  }
}

}  // namespace tusk::sql::dialect
