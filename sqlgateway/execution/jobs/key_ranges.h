// How tasks share out tables by the ranges of a key: the first has the lowest keys, and rows without one.
//
// Thread: values, pure functions.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace tusk::sql::jobs {

// What is read as a whole: a file, or a group of rows in it.
struct KeyExtent {
  int64_t low = 0, high = 0;  // no key lies beyond
  uint64_t rows = 0;
};
using KeyExtents = std::vector<KeyExtent>;

// The lowest key of each task but the first, so that all have about as many rows of the table. Nothing: it has too few keys.
std::vector<int64_t> DivideKeys(KeyExtents extents, uint32_t tasks);

// Rows that the busiest task reads of these tables, for each that it would have if nobody read what belongs to others.
double MaxReadAmplification(const std::vector<const KeyExtents*>& tables, const std::vector<int64_t>& bounds);

// SQL: which task has the rows with this key.
std::string TaskOfKey(const std::string& key, const std::vector<int64_t>& bounds);
// SQL: whether a row is this task's.
std::string IsOfTask(const std::string& key, const std::vector<int64_t>& bounds, uint32_t task);

}  // namespace tusk::sql::jobs
