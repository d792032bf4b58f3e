// Settings for scans that all of Tusk's engines share.
//
// Thread: any.
#pragma once

#include <duckdb/main/config.hpp>

namespace tusk::sql::engine {

// By default, a scan that waits for a row group gives its thread to another scan, which then fetches row groups too. All scans of
// a UNION ALL end up holding theirs at once. If the thread waits instead, no more scans are open than there are threads.
inline void LimitOpenScans(duckdb::DBConfig& config) {
  config.SetOptionByName("debug_physical_table_scan_execution_strategy", duckdb::Value("SYNCHRONOUS"));
}

}  // namespace tusk::sql::engine
