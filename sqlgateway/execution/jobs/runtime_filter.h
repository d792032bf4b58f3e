// The runtime filter of a join, written as SQL. It is a Bloom filter over the key hashes of one input, which drops non-matching
// rows of the other input before the shuffle.
//
// It is rows of two columns, the number of a word and its bits; words without bits are left out, so few keys make few rows, and many keys no more than
// kFilterWords. Each key sets bits of one word only. Source: Putze, Sanders, Singler, "Cache-, Hash- and Space-Efficient Bloom Filters", 2007.
// Thread: pure functions.
#pragma once

#include <cstdint>
#include <string>

namespace tusk::sql::jobs {

inline constexpr uint64_t kFilterWords = 1 << 20;
inline constexpr uint64_t kMaxFilteredKeys = 16 * kFilterWords;  // of more, over a sixth of all strangers would pass

// `rows`: what stands behind FROM; `hash`: of their keys.
std::string FilterOfRows(const std::string& rows, const std::string& hash);
// One filter of those that several tasks have sent as the table `filters`.
std::string FiltersAsOne(const std::string& filters);
// What stands behind FROM for those of the rows whose keys may be in the table `filter`.
std::string RowsInFilter(const std::string& rows, const std::string& hash, const std::string& filter);

}  // namespace tusk::sql::jobs
