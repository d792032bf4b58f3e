#include "sqlgateway/language/analyzer/guards.h"

#include <utility>

#include "common/text/sql_template.h"

namespace tusk::sql::analyzer {

void Guard::SkipIf(const std::string& condition) {
  const bool is_repeatable = !scope_.sees_groups && !IsVolatile({condition}) && !HasSubquery({condition}) &&
                             condition.find(" OVER (") == std::string::npos && condition.find("unnest(") == std::string::npos;
  scope_.skip_conditions.push_back(is_repeatable ? condition : "");
}

Value Guarded(const Scope& scope, Value value) {
  // System tables are read by the keys that the engine finds in plain conditions.
  if (scope.sees_groups || value.sql.find(" FROM pgc.") != std::string::npos) return value;
  std::string cases;
  for (const std::string& condition : scope.skip_conditions) {
    // A later condition may fail for the rows that this one takes.
    if (condition.empty()) break;
    cases += FormatSql(" WHEN {} THEN false", RawSql(condition));
  }
  if (cases.empty()) return value;
  return Renamed(value, FormatSql("(SELECT {} WHERE CASE{} ELSE true END)", RawSql(value.sql), RawSql(cases)));
}

}  // namespace tusk::sql::analyzer
