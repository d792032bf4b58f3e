// The two ways in which servers compress the binary log: MariaDB single events and values, and MySQL whole transactions.
//
// Errors: kCorruption. Nothing becomes larger than the gigabyte that servers allow for an event.
// Thread: pure functions.
#pragma once

#include <functional>
#include <string>
#include <string_view>

#include "common/base/result.h"

namespace tusk::databases::binlog {

// Reads the statement or the rows of an event that was written with log_bin_compress.
Result<std::string> InflateEventPart(std::string_view bytes);

// Reads a value of a COMPRESSED column.
Result<std::string> InflateColumnValue(std::string_view bytes);

// Calls `take` with each event of a Transaction_payload event. These have no checksums, and only one is in memory at a time.
Status ForEachPayloadEvent(std::string_view body, const std::function<Status(std::string_view)>& take);

}  // namespace tusk::databases::binlog
