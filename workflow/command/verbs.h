// What the verbs of `tusk flow` do. Each prints to standard output, and returns its exit code.
//
// Thread: main.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "workflow/client/client.h"

namespace tusk::flow {

struct FlowFlags {
  std::string target{};  // A file or a flow.
  std::string time{}, from{}, to{}, name{}, step{};
  Properties parameters{};
  size_t count = 0;
  bool replace = false, paused = false, detach = false, wait = false, again = false, failed = false, stale = false;
  bool dry_run = false, all = false, steps = false, json = false;
};

class FlowVerbs {
 public:
  FlowVerbs(FlowFlags flags, const config::Config& config, std::unique_ptr<Client> client)
      : flags_(std::move(flags)), config_(config), client_(std::move(client)) {}

  Result<int> Check();
  Result<int> Plan();
  Result<int> Add();
  Result<int> StartRun();
  Result<int> Remove();
  Result<int> List();
  Result<int> ShowStatus();
  Result<int> Why();
  Result<int> Logs();
  Result<int> Rerun();
  Result<int> Backfill();
  Result<int> Wait();
  Result<int> Pause();
  Result<int> Resume();
  Result<int> Kill();

 private:
  Result<FlowPtr> ReadFile() const;
  // Returns the times that TIME, --from and --to select.
  Result<TimeSpan> SelectedSpan(const FlowSummary& flow) const;
  // Returns the flow with those runs, of which there is at least one if TIME is given.
  Result<FlowStatus> SelectedRuns(bool with_sources = false);
  // Returns the time that TIME means for a run that need not exist.
  Result<int64_t> NominalTime(const Flow& flow) const;
  Result<FlowPtr> ReadAddedFlow();
  // Prints progress until the runs have ended. The exit code says whether all have succeeded or were skipped.
  Result<int> AwaitRuns(const std::string& flow, std::vector<int64_t> times);

  const FlowFlags flags_;
  const config::Config& config_;
  const std::unique_ptr<Client> client_;
};

}  // namespace tusk::flow
