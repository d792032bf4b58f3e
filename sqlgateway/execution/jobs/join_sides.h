// Which side of a join may be divided among tasks that each have all of the other one: every row of it comes out as often as it should, and is not filled up
// with NULL. Thread: pure functions.
#pragma once

#include <duckdb/common/enums/join_type.hpp>

namespace tusk::sql::jobs {

inline bool KeepsLeft(duckdb::JoinType type) {
  using enum duckdb::JoinType;
  return type == INNER || type == LEFT || type == SEMI || type == ANTI || type == MARK || type == SINGLE;
}
inline bool KeepsRight(duckdb::JoinType type) {
  using enum duckdb::JoinType;
  return type == INNER || type == RIGHT || type == RIGHT_SEMI || type == RIGHT_ANTI;
}

// Whether rows of a side, 0 for the left one, that find no partner leave no trace in the result.
inline bool DropsUnmatchedRows(duckdb::JoinType type, size_t side) {
  using enum duckdb::JoinType;
  if (type == INNER || type == SEMI || type == RIGHT_SEMI) return true;
  return side == 0 ? type == RIGHT || type == RIGHT_ANTI : type == LEFT || type == ANTI || type == SINGLE;
}

}  // namespace tusk::sql::jobs
