// The counters of a map-reduce action, which hadoop:counters returns. They are read from the report that Hadoop's client prints when
// a job ends, so they come from Tusk's streaming jobs and from a configured program alike.
//
// Thread: pure functions.
#pragma once

#include <string>
#include <string_view>

#include "workflow/oozie/value.h"

namespace tusk::flow::oozie {

// The value of the constant RECORDS.
inline constexpr const char* kRecordsGroup = "org.apache.hadoop.mapred.Task$Counter";

// `report` has the lines after "Counters: N": a group's name after one tab, and NAME=VALUE after two.
Result<Counters> ParseCounters(std::string_view report);

// Evaluates counters[key]. Hadoop's own counters that the report cannot give are refused, and a missing one is null.
Result<Value> SelectCounters(Counters counters, const std::string& key);

}  // namespace tusk::flow::oozie
