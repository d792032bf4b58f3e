// The client of the scheduler of workflows. It follows the active scheduler of a group.
//
// Errors:     kUnavailable if no scheduler answers; kPermissionDenied for another user's flow on a secured cluster; otherwise those
//             of core/scheduler.h. After kUnavailable, a change may or may not have been made.
// Durability: a change returns when a majority of the schedulers has it on disk.
// Thread:     any; calls block.
#pragma once

#include <array>
#include <cstdint>
#include <memory>
#include <optional>
#include <ostream>
#include <string>
#include <vector>

#include "common/base/result.h"
#include "common/config/config.h"
#include "workflow/core/scheduler.h"

namespace tusk::flow {

inline constexpr TimeSpan kAllTimes{-kEndOfTime, kEndOfTime};

// What every user may know about a flow.
struct FlowSummary {
  std::string name{}, owner{}, format{};
  std::string title{};     // Flow::name
  std::string schedule{};  // FlowOptions::schedule
  ZonePtr zone = Zone::Utc();
  // If this is false, `zone` is UTC, and must not be used to read times.
  bool is_zone_known = true;
  bool paused = false, schedule_killed = false, temporary = false;
  bool is_readable = true;  // If this is false, the scheduler cannot read the flow's source; Why says more.
  int64_t added_ms = 0;
  std::optional<int64_t> next_run_s{};
  std::array<uint64_t, kRunStates> runs{};  // By state, with the forgotten ones.
  // The run with the latest nominal time, with only its time, number, state and times of the clock.
  std::optional<Run> last_run{};
};

struct FlowStatus {
  FlowSummary summary{};
  FlowRecord record{};      // It has the runs that were asked for, and sources only on request.
  std::string directory{};  // In the DFS, with the logs of the runs.
};

struct ExportedFlows {
  uint64_t cluster_id = 0, last_id = 0;
  std::string state{};  // State::Snapshot

  static void Fields(auto& self, auto visit) { visit(self.cluster_id, self.last_id, self.state); }
};

class Client {
 public:
  // `config` has the sections dfs and scheduler. No request is sent yet.
  static Result<std::unique_ptr<Client>> Connect(const config::Config& config);
  ~Client();

  const std::string& user() const;

  // Returns the flow's name. The owner is user(), and `options.attachments` are not used. With `run_at_s`, the same change
  // makes a run of that time, unless there is one.
  Result<std::string> Add(const FlowSource& source, const AddOptions& options, std::optional<int64_t> run_at_s = {});
  Status Remove(const std::string& flow);
  Status Pause(const std::string& flow, bool paused);
  // This needs an administrator, who must also give the files of the old owner's staging directory to the new one.
  Status Give(const std::string& flow, const std::string& owner);
  Status StartRun(const RunKey& key, const Properties& properties);
  Result<std::vector<int64_t>> Backfill(const std::string& flow, TimeSpan span, bool again, const Properties& properties);
  Status Rerun(const RunKey& key, const RerunOptions& options);
  Result<std::vector<int64_t>> Kill(const std::string& flow, TimeSpan span);
  Status KillSchedule(const std::string& flow);

  Result<std::vector<FlowSummary>> List();
  // Returns the flow with its runs in `span`, of which an empty one selects none.
  Result<FlowStatus> GetStatus(const std::string& flow, TimeSpan span = kAllTimes, bool with_sources = false);
  Result<std::string> Why(const std::string& flow, std::optional<int64_t> time_s);
  // Returns the inputs of an ended run that have changed since, as the flow's owner sees them.
  Result<std::vector<Input>> ChangedInputs(const RunKey& key);

  // This is for backups, and needs an administrator.
  Result<ExportedFlows> Export(bool with_state);

  // Writes what the attempt has printed so far, which it reads from the DFS with the caller's rights.
  Status WriteLog(const FlowStatus& flow, const Run& run, const Attempt& attempt, std::ostream& out);

 private:
  struct Impl;
  explicit Client(std::unique_ptr<Impl> impl);
  const std::unique_ptr<Impl> impl_;
};

}  // namespace tusk::flow
