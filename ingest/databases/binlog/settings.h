// Decides whether a server logs all that a subscription needs.
//
// Thread: pure functions.
#pragma once

#include <map>
#include <string>

#include "ingest/databases/binlog/gtid.h"

namespace tusk::databases::binlog {

// Maps the names of global variables, and of the status Slaves_running, to their values.
using ServerSettings = std::map<std::string, std::string>;

// Returns kFailedPrecondition with each setting that is wrong, and the value that it needs.
Status CheckSettings(Flavor flavor, const ServerSettings& settings);

// The filters are the lists of --binlog-do-db and --binlog-ignore-db.
Status CheckLogFilters(const std::string& only, const std::string& ignored);

// From 9.6 on, MySQL logs the rows that a foreign key changes, unless InnoDB is told to apply the keys itself.
bool LogsCascades(const ServerSettings& settings);

// Returns whether the engine keeps its rows itself, but has no snapshots.
bool NeedsLockForCopy(std::string_view engine);

}  // namespace tusk::databases::binlog
