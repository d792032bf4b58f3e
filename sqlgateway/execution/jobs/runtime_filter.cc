#include "sqlgateway/execution/jobs/runtime_filter.h"

#include <bit>

namespace tusk::sql::jobs {
namespace {

// The highest bits of the hash choose the word, and three groups of six below them a bit each.
constexpr int kWordShift = 64 - std::countr_zero(kFilterWords);

std::string WordOfHash(const std::string& hash) { return "CAST(" + hash + " >> " + std::to_string(kWordShift) + " AS INTEGER)"; }

std::string BitsOfHash(const std::string& hash) {
  std::string bits;
  for (const int shift : {kWordShift - 6, kWordShift - 12, kWordShift - 18}) {
    bits += (bits.empty() ? "" : " | ") + ("(1::UBIGINT << ((" + hash + " >> " + std::to_string(shift) + ") & 63))");
  }
  return "(" + bits + ")";
}

}  // namespace

std::string FilterOfRows(const std::string& rows, const std::string& hash) {
  return "SELECT " + WordOfHash(hash) + ", bit_or" + BitsOfHash(hash) + " FROM " + rows + " GROUP BY 1";
}

std::string FiltersAsOne(const std::string& filters) { return "SELECT c0, bit_or(c1) FROM " + filters + " GROUP BY c0"; }

std::string RowsInFilter(const std::string& rows, const std::string& hash, const std::string& filter) {
  return rows + " SEMI JOIN " + filter + " AS bloom(word, bits) ON word = " + WordOfHash(hash) + " AND (bits | " +
         BitsOfHash(hash) + ") = bits";
}

}  // namespace tusk::sql::jobs
