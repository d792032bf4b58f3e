// A sum of floating-point numbers that does not depend on their order, nor on how they are divided among threads and tasks.
//
// All doubles are whole multiples of 2^-1074. Such a multiple is cut into digits of 64 bits, and the digits at each place are added as integers, without
// carry. Only the three highest places that any number has reached are kept: whatever came first, these hold all that belongs there. So the sum is exact
// down to at least 64 bits below the last one of the largest number, and is rounded once.
// Source: Demmel, Nguyen, "Parallel Reproducible Summation", 2015, for the idea of fixed places. Thread: values.
#pragma once

#include <cstdint>

#include <duckdb/common/hugeint.hpp>

namespace tusk::sql::engine {

// All bytes 0: of no numbers. Its fields travel between tasks as the state of an aggregate.
struct FloatSum {
  uint64_t count;
  double beyond;  // the sum of infinities and NaNs
  int64_t place;  // of `high`
  duckdb::hugeint_t high, middle, low;

  void Add(double number);
  void Add(const FloatSum& other);
  double Total() const;  // infinite also where finite numbers exceed the range

 private:
  void RaiseTo(int64_t new_place);
  duckdb::hugeint_t* DigitsAt(int64_t at);
};

}  // namespace tusk::sql::engine
