#include "workflow/oozie/repeated_hour.h"

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "workflow/oozie/properties.h"
#include "workflow/schedule/daylight_saving.h"

namespace tusk::flow::oozie {
namespace {

constexpr const char* kAllowRepeatedHourProperty = "tusk.allow.repeated.hour";

Result<Properties> PropertiesOfRunAt(const Coordinator& coordinator, RunContext context, int64_t time_s, int shift_hours) {
  Run run = *context.run;
  run.time_s = time_s;
  if (shift_hours != 0) run.properties[kRepeatedHourShiftProperty] = std::to_string(shift_hours);
  context.run = &run;
  return coordinator.WorkflowProperties(&context);
}

}  // namespace

Status CheckRepeatedHour(const Coordinator& coordinator, const RunContext& context) {
  const int64_t own_s = context.run->time_s;
  TUSK_ASSIGN(Properties suspects, coordinator.WorkflowProperties(&context));
  if (text::EqualsIgnoreCase(ValueOf(suspects, kAllowRepeatedHourProperty), "true")) return OkStatus();
  // The name of a day changes in one direction at most, even where the hour next to midnight is repeated.
  for (const int shift_hours : {-1, 1}) {
    TUSK_ASSIGN(Properties shifted, PropertiesOfRunAt(coordinator, context, own_s, shift_hours));
    std::erase_if(suspects, [&](const auto& property) { return shifted[property.first] == property.second; });
    if (suspects.empty()) return OkStatus();
  }
  const auto next = [&](int64_t after_s) { return coordinator.NextTime(after_s).value_or(own_s); };
  for (int64_t earlier_s = next(own_s - kRepeatedHourReachSeconds); earlier_s < own_s; earlier_s = next(earlier_s)) {
    TUSK_ASSIGN(Properties plain, PropertiesOfRunAt(coordinator, context, earlier_s, 0));
    TUSK_ASSIGN(Properties shifted, PropertiesOfRunAt(coordinator, context, earlier_s, 1));
    for (const auto& [name, value] : suspects) {
      // Two runs in the second pass mean the same hour.
      if (plain[name] != value || shifted[name] != value) continue;
      return InvalidArgument(
          "the property " + name + " is " + value + " as in the run at " + FormatOozieTime(earlier_s) +
          ", because the end of daylight saving repeats an hour, so this run could replace that one's output; " +
          "name the hour in UTC or set " + kAllowRepeatedHourProperty + "=true, then use -update and -rerun");
    }
  }
  return OkStatus();
}

}  // namespace tusk::flow::oozie
