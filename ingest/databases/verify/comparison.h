// Compares two sets of rows, in any order and in bounded memory.
//
// The first pass adds each row's SHA-256 to one of 65,536 buckets, which its key chooses. If a bucket's sums differ, a second pass
// keeps the rows of such buckets, as many as fit, and pairs them by key. Equal rows may occur any number of times.
// Errors: those of the readers.
// Thread: the two readers of the first pass run concurrently.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "ingest/databases/drivers/rows.h"
#include "ingest/databases/verify/value_form.h"

namespace tusk::databases {

struct ComparedRows {
  // Gives the same rows whenever it is called.
  std::function<Status(const RowHandler&)> read;
  std::vector<ValueForm> forms;
};

struct ComparedColumns {
  std::vector<std::string> names;
  // Indexes of names. Without a key, the whole row is the key.
  std::vector<size_t> key;
};

struct RowDifference {
  enum class Kind { kDifferent, kMissing, kExtra };
  Kind kind = Kind::kDifferent;
  // Such as (id)=(7). Long values are shortened.
  std::string key;
  // For kDifferent, such as: price is 1.50 in the source and 1.51 in the copy.
  std::string detail;
  uint64_t rows = 1;
};

struct Comparison {
  uint64_t source_rows = 0, copy_rows = 0;
  // They are sorted by key. There is one at least, unless the rows are equal.
  std::vector<RowDifference> differences;
  // False if more rows differ than the second pass could keep.
  bool is_complete = true;
};

inline constexpr uint64_t kMaxComparedValues = 500'000;

// The second pass keeps about `max_values` values.
Result<Comparison> CompareRows(const ComparedColumns& columns, const ComparedRows& source, const ComparedRows& copy,
                               uint64_t max_values = kMaxComparedValues);

// Returns a line with the verdict, and one for each of the first `max_lines` differences.
std::string ComparisonReport(const std::string& table, const Comparison& comparison, size_t max_lines);

}  // namespace tusk::databases
