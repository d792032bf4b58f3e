#include "sqlgateway/execution/jobs/key_ranges.h"

#include <algorithm>
#include <numeric>
#include <span>

namespace tusk::sql::jobs {
namespace {

uint64_t RowsOf(const KeyExtents& extents) {
  return std::accumulate(extents.begin(), extents.end(), uint64_t{0},
                         [](uint64_t sum, const KeyExtent& p) { return sum + p.rows; });
}

// The key that has this share of the piece below it, if its keys are spread evenly.
int64_t KeyInside(const KeyExtent& extent, double share) {
  const uint64_t width = static_cast<uint64_t>(extent.high) - static_cast<uint64_t>(extent.low);
  const double step = share * static_cast<double>(width);
  if (step >= static_cast<double>(width)) return extent.high;
  return static_cast<int64_t>(static_cast<uint64_t>(extent.low) + static_cast<uint64_t>(step));
}

std::string TaskOfKey(const std::string& key, std::span<const int64_t> bounds, size_t first) {
  if (bounds.empty()) return std::to_string(first);
  const size_t middle = bounds.size() / 2;
  return "CASE WHEN " + key + " >= " + std::to_string(bounds[middle]) + " THEN " +
         TaskOfKey(key, bounds.subspan(middle + 1), first + middle + 1) + " ELSE " + TaskOfKey(key, bounds.first(middle), first) +
         " END";
}

}  // namespace

std::vector<int64_t> DivideKeys(KeyExtents extents, uint32_t tasks) {
  std::sort(extents.begin(), extents.end(), [](const KeyExtent& a, const KeyExtent& b) { return a.low < b.low; });
  const double each = static_cast<double>(RowsOf(extents)) / tasks;
  std::vector<int64_t> bounds;
  double before = 0;
  for (const KeyExtent& extent : extents) {
    const auto rows = static_cast<double>(extent.rows);
    while (bounds.size() + 1 < tasks && before + rows > each * static_cast<double>(bounds.size() + 1)) {
      const int64_t bound = KeyInside(extent, (each * static_cast<double>(bounds.size() + 1) - before) / rows);
      if (!bounds.empty() && bound <= bounds.back()) return {};
      bounds.push_back(bound);
    }
    before += rows;
  }
  return bounds.size() + 1 == tasks ? bounds : std::vector<int64_t>();
}

double MaxReadAmplification(const std::vector<const KeyExtents*>& tables, const std::vector<int64_t>& bounds) {
  std::vector<uint64_t> rows(bounds.size() + 1, 0);
  uint64_t all = 0;
  const auto task_of = [&](int64_t key) { return std::upper_bound(bounds.begin(), bounds.end(), key) - bounds.begin(); };
  for (const KeyExtents* extents : tables) {
    all += RowsOf(*extents);
    for (const KeyExtent& extent : *extents) {
      for (auto task = task_of(extent.low); task <= task_of(extent.high); ++task) rows[static_cast<size_t>(task)] += extent.rows;
    }
  }
  if (all == 0) return 1;
  return static_cast<double>(*std::max_element(rows.begin(), rows.end())) * static_cast<double>(rows.size()) /
         static_cast<double>(all);
}

std::string TaskOfKey(const std::string& key, const std::vector<int64_t>& bounds) { return TaskOfKey(key, std::span(bounds), 0); }

std::string IsOfTask(const std::string& key, const std::vector<int64_t>& bounds, uint32_t task) {
  const std::string from = task == 0 ? "" : key + " >= " + std::to_string(bounds[task - 1]);
  const std::string to = task == bounds.size() ? "" : key + " < " + std::to_string(bounds[task]);
  if (task == 0) return to.empty() ? "true" : "(" + to + " OR " + key + " IS NULL)";
  return from + (to.empty() ? "" : " AND " + to);
}

}  // namespace tusk::sql::jobs
