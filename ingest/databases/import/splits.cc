#include "ingest/databases/import/splits.h"

namespace tusk::databases {

std::vector<int64_t> SplitPoints(int64_t low, int64_t high, int parts) {
  std::vector<int64_t> points;
  const __int128 width = static_cast<__int128>(high) - low + 1;
  for (int part = 1; part < parts; ++part) {
    const auto point = static_cast<int64_t>(low + width * part / parts);
    if (point > (points.empty() ? low : points.back())) points.push_back(point);
  }
  return points;
}

std::vector<std::string> Quantiles(const std::vector<std::string>& sample, int parts) {
  std::vector<std::string> bounds;
  for (const int64_t index : SplitPoints(0, static_cast<int64_t>(sample.size()) - 1, parts)) {
    const std::string& value = sample[static_cast<size_t>(index)];
    if (value != (bounds.empty() ? sample[0] : bounds.back())) bounds.push_back(value);
  }
  return bounds;
}

std::vector<std::string> SplitConditions(const std::string& column, const std::vector<std::string>& bounds) {
  if (bounds.empty()) return {""};
  // A ctid is never NULL, and the test for it would keep PostgreSQL from reading only the pages of the range.
  std::vector<std::string> conditions{column + " < " + bounds[0] + (column == "ctid" ? "" : " OR " + column + " IS NULL")};
  // Each range excludes all before it, because a database may compare values in another order than it sorts them, as MySQL does
  // with enums.
  std::string above;
  for (size_t i = 0; i < bounds.size(); ++i) {
    above += (i == 0 ? "" : " AND ") + column + " >= " + bounds[i];
    conditions.push_back(above + (i + 1 < bounds.size() ? " AND " + column + " < " + bounds[i + 1] : ""));
  }
  return conditions;
}

std::string AllOf(const std::vector<std::string>& conditions) {
  std::string all;
  // The user's SQL may end with a comment.
  for (const std::string& condition : conditions) {
    if (!condition.empty()) all += (all.empty() ? "(" : " AND (") + condition + "\n)";
  }
  return all;
}

}  // namespace tusk::databases
