#include "workflow/command/restore.h"

#include <utility>

#include "common/base/try.h"
#include "coordination/log/log.h"
#include "workflow/protocol/directory.h"

namespace tusk::flow {

Result<std::vector<std::string>> PauseAllFlows(ExportedFlows* flows) {
  State state;
  TUSK_TRY(state.Apply(flows->state));
  std::vector<std::string> names;
  for (auto& [name, record] : state.flows) {
    if (!record.paused) names.push_back(name);
    record.paused = true;
  }
  flows->state = state.Snapshot();
  return names;
}

Status RestoreScheduler(const ExportedFlows& flows, const std::string& directory) {
  constexpr coordination::Term kFirstTerm = 1;
  State state;
  TUSK_TRY(state.Apply(flows.state));
  storage::Disk& disk = storage::Disk::Posix();
  TUSK_TRY(metadata::BeginRestore(disk, directory));
  coordination::Log::Options options;
  options.directory = storage::JoinPath(directory, kFlowLogDirectory);
  options.group = kSchedulerRole.name;
  // The directories of the runs have this id in their names.
  options.cluster_id = flows.cluster_id;
  options.spare_segments = 0;
  TUSK_ASSIGN(auto log, coordination::Log::Open(disk, std::move(options)));
  // An entry for each flow keeps them small enough to be replicated.
  do {
    State part{.last_id = state.last_id};
    if (!state.flows.empty()) part.flows.insert(state.flows.extract(state.flows.begin()));
    const std::string changes = part.Snapshot();
    TUSK_TRY(log->Append(kFirstTerm, coordination::EntryType::kData, std::as_bytes(std::span(changes)), {}));
  } while (!state.flows.empty());
  TUSK_TRY(log->Flush());
  TUSK_TRY(log->SetHardState({.term = kFirstTerm}));
  log.reset();
  return metadata::EndRestore(disk, directory);
}

}  // namespace tusk::flow
