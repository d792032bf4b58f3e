// Which small files of a table to join. Thread: pure functions.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "sqlgateway/storage/tables/snapshot.h"

namespace tusk::sql::tables {

// The name of a file that ZORDER BY has written has this in it. Compaction leaves it alone, because it would mix distant rows.
inline constexpr std::string_view kClusteredFileMark = "-zorder";

// Groups of files, by path, each to become one of at most `target_bytes`. Files of a group have the same partition. A byte is written again only if its file
// at least doubles, so that a table fed by many small inserts writes each about log2(target / insert) times.
std::vector<std::vector<std::string>> ChooseCompaction(const std::vector<DataFile>& files, uint64_t target_bytes);

}  // namespace tusk::sql::tables
