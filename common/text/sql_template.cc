#include "common/text/sql_template.h"

namespace tusk {

SqlArgument SqlName(std::string_view name, text::SqlDialect dialect) { return RawSql(text::QuoteSqlName(name, dialect)); }

SqlArgument SqlName(std::string_view qualifier, std::string_view name) {
  return RawSql(FormatSql("{}.{}", SqlName(qualifier), SqlName(name)));
}

SqlArgument SqlNameList(std::span<const std::string> names) {
  std::string list;
  for (const std::string& name : names) {
    if (!list.empty()) list += ", ";
    list += SqlName(name).sql();
  }
  return RawSql(list);
}

SqlArgument SqlString(std::string_view value, text::SqlDialect dialect) { return RawSql(text::QuoteSqlString(value, dialect)); }

SqlArgument RawSql(std::string_view sql) {
  SqlArgument argument;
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
    // A minus sign and a negative number would begin a comment.
    if (filled.ends_with('-') && argument.starts_with('-')) filled += ' ';
    filled += argument;
    sql.remove_prefix(hole + 2);
  }
  filled += sql;
  return filled;
}

}  // namespace tusk
