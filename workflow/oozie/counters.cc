#include "workflow/oozie/counters.h"

#include <algorithm>
#include <utility>

#include "common/base/try.h"

namespace tusk::flow::oozie {
namespace {

constexpr std::string_view kTaskCounterGroup = "org.apache.hadoop.mapreduce.TaskCounter";

// Their names in expressions, and in the report's group "Map-Reduce Framework". Source: Hadoop's TaskCounter.properties.
constexpr std::pair<std::string_view, std::string_view> kRecordCounters[] = {
    {"MAP_INPUT_RECORDS", "Map input records"},         {"MAP_OUTPUT_RECORDS", "Map output records"},
    {"COMBINE_INPUT_RECORDS", "Combine input records"}, {"COMBINE_OUTPUT_RECORDS", "Combine output records"},
    {"REDUCE_INPUT_GROUPS", "Reduce input groups"},     {"REDUCE_INPUT_RECORDS", "Reduce input records"},
    {"REDUCE_OUTPUT_RECORDS", "Reduce output records"}};

}  // namespace

Result<Counters> ParseCounters(std::string_view report) {
  Counters counters{.values = std::map<std::string, int64_t>()};
  std::string group;
  for (size_t begin = 0, end = 0; begin < report.size(); begin = end + 1) {
    end = std::min(report.find('\n', begin), report.size());
    const std::string_view line = report.substr(begin, end - begin);
    const size_t equals = line.rfind('=');
    if (!line.starts_with("\t\t")) {
      group = line.substr(std::min<size_t>(1, line.size()));
    } else if (equals == line.npos) {
      return InvalidArgument("the counter \"" + std::string(line.substr(2)) + "\" has no value");
    } else {
      TUSK_ASSIGN(const int64_t count, ToInteger(std::string(line.substr(equals + 1))));
      (*counters.values)[group + "." + std::string(line.substr(2, equals - 2))] = count;
    }
  }
  return counters;
}

Result<Value> SelectCounters(Counters counters, const std::string& key) {
  if (!counters.group) {
    const bool is_of_tasks = key == kRecordsGroup || key == kTaskCounterGroup;
    if (!is_of_tasks && (key.starts_with("org.apache.hadoop.") || key == "FileSystemCounters"))
      return InvalidArgument("the counters of " + key + " are not supported; use RECORDS or the job's own groups");
    counters.group = is_of_tasks ? kRecordsGroup : key;
    return Value(std::move(counters));
  }
  std::string name = *counters.group + "." + key;
  if (*counters.group == kRecordsGroup) {
    const auto* const known = std::ranges::find(kRecordCounters, key, &std::pair<std::string_view, std::string_view>::first);
    if (known == std::end(kRecordCounters))
      return InvalidArgument("the counter " + key + " is not supported; RECORDS has only the numbers of records and groups");
    name = "Map-Reduce Framework." + std::string(known->second);
  }
  if (!counters.values) return Value(std::string(kUnknown));
  const auto found = counters.values->find(name);
  return found == counters.values->end() ? Value() : Value(found->second);
}

}  // namespace tusk::flow::oozie
