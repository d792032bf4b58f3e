#include "sqlgateway/storage/tables/row_count.h"

#include <cstdlib>
#include <string_view>

namespace tusk::sql::tables {

uint64_t RowsOf(const DataFile& file) {
  constexpr std::string_view kKey = "\"numRecords\":";
  constexpr uint64_t kRowBytes = 32;
  const size_t at = file.stats.find(kKey);
  const uint64_t told = at == file.stats.npos ? 0 : std::strtoull(file.stats.c_str() + at + kKey.size(), nullptr, 10);
  return told > 0 ? told : file.size / kRowBytes;
}

}  // namespace tusk::sql::tables
