#include "sqlgateway/language/analyzer/repeated_aggregates.h"

#include <algorithm>
#include <string_view>

namespace tusk::sql::analyzer {
namespace {

constexpr std::string_view kFilterStart = " FILTER (WHERE ";
// The number of the repetition and " AND " follow.
constexpr std::string_view kRepetitionMark = "-1 - random() < ";
constexpr std::string_view kMarkEnd = " AND ";
constexpr std::string_view kFilterOfAllRows = " FILTER (WHERE true)";

std::string WithoutRepetitionMarks(std::string sql) {
  for (size_t at = 0; (at = sql.find(kRepetitionMark, at)) != sql.npos;) {
    const size_t end = sql.find(kMarkEnd, at);
    if (end == sql.npos) break;
    sql.erase(at, end + kMarkEnd.size() - at);
  }
  for (size_t at = 0; (at = sql.find(kFilterOfAllRows, at)) != sql.npos;) sql.erase(at, kFilterOfAllRows.size());
  return sql;
}

}  // namespace

void SeparateIfRepeated(Analysis& analysis, Call* call) {
  std::string& tail = call->clauses.tail;
  if (!std::ranges::any_of(call->arguments, IsVolatile) && !IsVolatile({call->clauses.order + tail})) return;
  // A call may be analyzed more than once.
  std::vector<const PgQuery__FuncCall*>& calls = analysis.volatile_aggregates;
  if (std::ranges::count(calls, &call->syntax) == 0) calls.push_back(&call->syntax);
  const auto repetition = std::ranges::find(calls, &call->syntax) - calls.begin();
  if (repetition == 0) return;
  if (tail.empty()) tail = kFilterOfAllRows;
  tail.insert(kFilterStart.size(), std::string(kRepetitionMark) + std::to_string(repetition) + std::string(kMarkEnd));
}

bool AreSameExpression(const std::string& a, const std::string& b) {
  if (a == b) return true;
  const bool has_mark = a.find(kRepetitionMark) != a.npos || b.find(kRepetitionMark) != b.npos;
  return has_mark && WithoutRepetitionMarks(a) == WithoutRepetitionMarks(b);
}

}  // namespace tusk::sql::analyzer
