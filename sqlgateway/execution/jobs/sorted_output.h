// A large sort writes one file for each range of keys, unless its destination (Fragment::files) begins with this hint. Scripts for
// Hive and Pig expect all rows of a sort in 000000_0 or part-r-00000, and would not notice further files.
//
// Thread: any.
#pragma once

namespace tusk::sql::jobs {

inline constexpr char kSortIntoOneFile[] = " /* sort into one file */";

// A destination with this option sorts the rows of each partition. DuckDB sorts only as many rows as it has buffered, and gives
// them files of their own, so it must be told to buffer all. It then spills them.
inline constexpr char kOrderByOption[] = ", ORDER_BY ";
inline constexpr char kBufferAllRows[] = "SET partitioned_write_flush_threshold = 1000000000000000";
inline constexpr char kBufferSomeRows[] = "RESET partitioned_write_flush_threshold";

}  // namespace tusk::sql::jobs
