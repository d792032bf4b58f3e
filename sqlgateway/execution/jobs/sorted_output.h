// A large sort writes one file for each range of keys, unless its destination (Fragment::files) begins with this hint. Scripts for
// Hive and Pig expect all rows of a sort in 000000_0 or part-r-00000, and would not notice further files.
//
// Thread: any.
#pragma once

namespace tusk::sql::jobs {

inline constexpr char kSortIntoOneFile[] = " /* sort into one file */";

}  // namespace tusk::sql::jobs
