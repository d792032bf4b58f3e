// Writes SQL from a template with typed holes:
//
//   const Sql filter("city = {}", SqlString(city));
//   const Sql query("SELECT {} FROM {} WHERE {} LIMIT {}", SqlNameList(columns), SqlName(schema, table), filter, 10);
//
// These do not compile: a plain string in a hole, a template that is not a constant, a wrong number of arguments, a hole between
// quotes, and a quote that is not closed. Only {} is a hole; other braces are text.
//
// Thread: pure functions.
#pragma once

#include <concepts>
#include <initializer_list>
#include <span>
#include <string>
#include <string_view>
#include <type_traits>

#include "common/text/sql_quoting.h"

namespace tusk {
namespace text {

// This is not constexpr and has no definition, so the compiler reports a call together with its reason.
void RejectSqlTemplate(const char* reason);

template <size_t kHoles>
struct SqlTemplate {
  consteval SqlTemplate(const char* literal) : sql(literal) {  // NOLINT(google-explicit-constructor)
    size_t holes = 0;
    char quote = 0;
    for (const char* at = literal; *at != 0; ++at) {
      if (at[0] == '{' && at[1] == '}') {
        if (quote != 0) RejectSqlTemplate("a hole stands between quotes");
        ++holes;
      } else if (*at == quote) {
        quote = 0;
      } else if (quote == 0 && (*at == '\'' || *at == '"' || *at == '`')) {
        quote = *at;
      }
    }
    if (quote != 0) RejectSqlTemplate("a quote is not closed");
    if (holes != kHoles) RejectSqlTemplate("the numbers of holes and arguments differ");
  }

  const char* const sql;
};

// Only Sql calls this, with one argument for each hole.
std::string FillSqlTemplate(std::string_view sql, std::initializer_list<std::string_view> arguments);

}  // namespace text

// SQL text, which fills a hole. It is a filled template, an integer, or the result of one of the functions below.
class Sql {
 public:
  template <class... Arguments>
  explicit Sql(std::type_identity_t<text::SqlTemplate<sizeof...(Arguments)>> format, const Arguments&... arguments)
    requires(std::convertible_to<Arguments, Sql> && ...)
      : sql_(text::FillSqlTemplate(format.sql, {std::string_view(static_cast<const Sql&>(arguments).sql())...})) {}
  // The size excludes bool and char.
  template <std::integral Integer>
    requires(sizeof(Integer) > 1)
  Sql(Integer number) : sql_(std::to_string(number)) {}  // NOLINT(google-explicit-constructor)

  const std::string& sql() const { return sql_; }

 private:
  friend Sql RawSql(std::string_view sql);
  Sql() = default;

  std::string sql_;
};

Sql SqlName(std::string_view name, text::SqlDialect dialect = text::SqlDialect::kStandard);
Sql SqlName(std::string_view qualifier, std::string_view name);
// Separates the names with commas.
Sql SqlNameList(std::span<const std::string> names);
Sql SqlString(std::string_view value, text::SqlDialect dialect = text::SqlDialect::kStandard);
Sql JoinSql(std::span<const Sql> parts, text::SqlTemplate<0> separator);
// Takes a string that is SQL already, such as a stored definition, and never a name or a value.
Sql RawSql(std::string_view sql);

// The text of a template, for a function that takes a string.
template <std::convertible_to<Sql>... Arguments>
std::string FormatSql(text::SqlTemplate<sizeof...(Arguments)> format, const Arguments&... arguments) {
  return text::FillSqlTemplate(format.sql, {std::string_view(static_cast<const Sql&>(arguments).sql())...});
}

}  // namespace tusk
