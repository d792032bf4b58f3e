#include "sqlgateway/storage/tables/read_plan.h"

#include <algorithm>
#include <map>

namespace tusk::sql::tables {

namespace {

// The newest whole checkpoint up to a version, if there is one.
void ChooseCheckpoint(const std::vector<LogFile>& files, int64_t after, int64_t wanted, ReadPlan* plan) {
  std::map<std::pair<int64_t, uint32_t>, std::vector<std::string>> parts;  // of each version and number of parts
  const auto choose = [&](int64_t version, std::vector<std::string> names) {
    if (version <= plan->checkpoint) return;
    plan->checkpoint = version;
    plan->checkpoint_files = std::move(names);
  };
  for (const LogFile& file : files) {
    const LogName& log = file.log;
    if (log.version > wanted || log.version <= after) continue;
    if (log.kind == LogName::Kind::kCheckpoint || log.kind == LogName::Kind::kJsonCheckpoint) choose(log.version, {file.name});
    if (log.kind == LogName::Kind::kCheckpointPart) {
      auto& names = parts[{log.version, log.parts}];
      names.push_back(file.name);
      if (names.size() == log.parts) choose(log.version, names);
    }
  }
}

}  // namespace

Result<ReadPlan> PlanRead(const std::string& folder, const std::vector<LogFile>& files, int64_t from, int64_t wanted) {
  ReadPlan plan;
  if (from < 0) ChooseCheckpoint(files, from, wanted, &plan);
  plan.version = std::max(from, plan.checkpoint);
  int64_t newest = plan.version;
  for (const LogFile& file : files) {
    if (file.log.kind != LogName::Kind::kCommit) continue;
    newest = std::max(newest, file.log.version);
    if (file.log.version <= plan.version || file.log.version > wanted) continue;
    if (file.log.version != plan.version + 1) {
      const std::string missing = CommitName(plan.version + 1);
      if (plan.version < 0 && wanted != kNewest) {
        return NotFound(folder + " is not known at version " + std::to_string(wanted) +
                        " any more; its log begins with version " + std::to_string(file.log.version));
      }
      return Corruption("the log of " + folder + " lacks " + missing + ", but has " + file.name + "; restore it from a copy");
    }
    plan.commits.push_back(file);
    plan.version = file.log.version;
  }
  if (newest < 0) return NotFound(folder + " is no table: its folder _delta_log has no version");
  if (wanted != kNewest && plan.version != wanted) {
    return NotFound(folder + " has no version " + std::to_string(wanted) + "; the newest is " + std::to_string(newest));
  }
  return plan;
}

std::vector<VersionTime> CommitTimes(const std::vector<LogFile>& files) {
  std::vector<VersionTime> times;
  for (const LogFile& file : files) {
    if (file.log.kind != LogName::Kind::kCommit) continue;
    const int64_t earliest = times.empty() ? INT64_MIN : times.back().time_ms + 1;
    times.push_back({file.log.version, std::max(file.modified_ms, earliest)});
  }
  return times;
}

}  // namespace tusk::sql::tables
