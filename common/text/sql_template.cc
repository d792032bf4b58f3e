#include "common/text/sql_template.h"

namespace tusk {
namespace {

void AppendSql(std::string_view sql, std::string* to) {
  // A minus sign and a negative number would begin a comment.
  if (to->ends_with('-') && sql.starts_with('-')) *to += ' ';
  *to += sql;
}

}  // namespace

Sql SqlName(std::string_view name, text::SqlDialect dialect) { return RawSql(text::QuoteSqlName(name, dialect)); }

Sql SqlName(std::string_view qualifier, std::string_view name) { return Sql("{}.{}", SqlName(qualifier), SqlName(name)); }

Sql SqlNameList(std::span<const std::string> names) {
  std::string list;
  for (const std::string& name : names) {
    if (!list.empty()) list += ", ";
    list += SqlName(name).sql();
  }
  return RawSql(list);
}

Sql SqlString(std::string_view value, text::SqlDialect dialect) { return RawSql(text::QuoteSqlString(value, dialect)); }

Sql JoinSql(std::span<const Sql> parts, text::SqlTemplate<0> separator) {
  std::string joined;
  for (const Sql& part : parts) {
    if (&part != parts.data()) joined += separator.sql;
    AppendSql(part.sql(), &joined);
  }
  return RawSql(joined);
}

Sql RawSql(std::string_view sql) {
  Sql argument;
  argument.sql_ = sql;
  return argument;
}

std::string text::FillSqlTemplate(std::string_view sql, std::initializer_list<std::string_view> arguments) {
  size_t bytes = sql.size();
  for (const std::string_view argument : arguments) bytes += argument.size();
  std::string filled;
  filled.reserve(bytes);
  for (const std::string_view argument : arguments) {
    const size_t hole = sql.find("{}");
    filled += sql.substr(0, hole);
    AppendSql(argument, &filled);
    sql.remove_prefix(hole + 2);
  }
  filled += sql;
  return filled;
}

}  // namespace tusk
