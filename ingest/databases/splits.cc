#include "ingest/databases/splits.h"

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

std::vector<std::string> SplitConditions(const std::string& column, const std::vector<std::string>& bounds) {
  if (bounds.empty()) return {"true"};
  // A ctid is never NULL, and the test for it would keep PostgreSQL from reading only the pages of the range.
  std::vector<std::string> conditions{column + " < " + bounds[0] + (column == "ctid" ? "" : " OR " + column + " IS NULL")};
  for (size_t i = 0; i < bounds.size(); ++i)
    conditions.push_back(column + " >= " + bounds[i] + (i + 1 < bounds.size() ? " AND " + column + " < " + bounds[i + 1] : ""));
  return conditions;
}

}  // namespace tusk::databases
