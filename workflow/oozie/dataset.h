// A coordinator's datasets, and which of their instances a run reads or writes.
//
// Thread: values and pure functions, apart from the calls of RunContext::files.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "workflow/oozie/application.h"
#include "workflow/oozie/expression.h"
#include "workflow/oozie/times.h"

namespace tusk::flow::oozie {

// A coordinator's expressions are evaluated twice, so a property may contain an expression.
Result<std::string> EvaluateTwice(std::string_view text, const Scope& scope);

// The hours that coord:dateTzOffset adds in the second pass of a repeated hour. CheckRepeatedHour sets it to see which values follow.
inline constexpr const char* kRepeatedHourShiftProperty = "tusk.internal.repeated.hour.shift";

// Returns the functions that a coordinator allows everywhere. Without a context, those that need a run are unknown.
Scope CoordinatorScope(const Properties& properties, const RunContext* context);

// Evaluates `frequency`, `timezone` and the attribute `first` of a <coordinator-app> or a <dataset>. If the frequency is no number,
// it is stored in `cron`, which may be null.
Result<Series> ReadSeries(const Element& element, const char* first, const Properties& properties, std::string* cron);

struct Dataset {
  Series series{};
  std::string uri_template{};
  std::string done_flag{};
};
Result<Dataset> ReadDataset(const Element& element, const Properties& properties);

// A <data-in> or a <data-out>.
struct Event {
  Element element{};
  Dataset dataset{};
};

struct Instances {
  std::vector<std::string> uris{};
  // They were chosen among those that exist, by coord:latest or coord:future.
  bool were_searched = false;
  // The search has not found enough.
  bool are_incomplete = false;
};
// `scope` is the coordinator's for this run, and `zone` is its time zone. Without RunContext::files, a search finds nothing.
Result<Instances> InstancesOf(const Event& event, const Application& application, const Scope& scope, const Zone& zone,
                              const RunContext& context);

// Returns the DFS path whose existence shows that the instance is complete.
Result<std::string> DonePath(const Dataset& dataset, const std::string& uri, const Application& application);

}  // namespace tusk::flow::oozie
