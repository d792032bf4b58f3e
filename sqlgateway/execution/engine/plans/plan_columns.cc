#include "sqlgateway/execution/engine/plans/plan_columns.h"

#include <algorithm>
#include <charconv>

#include "common/text/delimited.h"
#include "common/text/sql_span.h"

namespace tusk::sql::engine {
namespace {

// A name is made of the names below it, and could double at each level.
constexpr size_t kMaxInsertedNameBytes = 400;

std::string WithColumnNames(std::string_view line, const PlanColumns& columns) {
  std::string named;
  for (size_t at = 0, end = 0; at < line.size(); at = end) {
    size_t position = columns.size();
    end = line[at] == '#' ? static_cast<size_t>(std::from_chars(line.begin() + at + 1, line.end(), position).ptr - line.begin())
                          : std::max(text::ScanSqlSpan(line, at, text::kPostgresSyntax).end, at + 1);
    const bool is_known =
        position < columns.size() && columns[position].size() <= kMaxInsertedNameBytes && !columns[position].starts_with('#');
    named += is_known ? std::string_view(columns[position]) : line.substr(at, end - at);
  }
  return named;
}

// Only the condition of a set operation refers to two inputs by position.
std::string NameDetailLine(std::string_view line, const std::vector<PlanColumns>& inputs) {
  // The name of an aggregate has its FILTER clause already.
  if (inputs.size() == 1) return WithColumnNames(line.substr(0, line.rfind(" Filter: #")), inputs[0]);
  const size_t middle = line.find(" IS NOT DISTINCT FROM #");
  if (inputs.size() != 2 || middle == std::string_view::npos) return std::string(line);
  return WithColumnNames(line.substr(0, middle), inputs[0]) + WithColumnNames(line.substr(middle), inputs[1]);
}

}  // namespace

PlanColumns NamePositions(std::string_view name, const std::vector<PlanColumns>& inputs, PlanDetails* details) {
  const bool is_set_operation = (*details)["Conditions"].starts_with("#0 IS NOT DISTINCT FROM #0");
  const bool keeps_input = !inputs.empty() && (is_set_operation || name == "UNION" || name == "TOP_N" ||
                                               name.ends_with("LIMIT") || name.ends_with("WINDOW"));
  PlanColumns columns = keeps_input ? inputs[0] : PlanColumns();
  for (const std::string key : {"Conditions", "Projections", "Groups", "Aggregates"}) {
    std::string named;
    for (const std::string_view line : text::SplitNonEmpty((*details)[key], "\n")) {
      const std::string expression = NameDetailLine(line, inputs);
      named.append(named.empty() ? "" : "\n").append(expression);
      if (key != "Conditions") columns.push_back(expression);
    }
    (*details)[key] = named;
  }
  return keeps_input && inputs[0].empty() ? PlanColumns() : columns;
}

}  // namespace tusk::sql::engine
