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
  // The engine finds the rows of system tables by conditions on plain oids.
  if (value.is_constant || value.is_unknown() || value.type.Is(types::oid::kOid)) return value;
  std::string cases;
  for (const std::string& condition : scope.skip_conditions) {
    // A later condition may fail for the rows that this one takes.
    if (condition.empty()) break;
    cases += FormatSql(" WHEN {} THEN NULL", RawSql(condition));
  }
  if (cases.empty()) return value;
  return Renamed(value, FormatSql("(CASE{} ELSE {} END)", RawSql(cases), RawSql(value.sql)));
}

Value GuardedReference(const Scope& user, const Scope& owner, Value value) {
  if (&user == &owner) return value;
  // The body of a function is the level below its arguments.
  for (const Scope* level = user.parent; owner.arguments != nullptr && level != &owner; level = level->parent) {
    if (level->parent == &owner) return Guarded(*level, std::move(value));
  }
  return Guarded(owner, std::move(value));
}

}  // namespace tusk::sql::analyzer
