#include "workflow/daemon/old_runs.h"

#include <map>
#include <set>

#include "common/base/random.h"
#include "common/base/try.h"
#include "dfs/protocol/path.h"
#include "mapreduce/client/staging_layout.h"
#include "mapreduce/protocol/settings.h"
#include "workflow/client/run_files.h"

namespace tusk::flow {
namespace {

std::string FlowsDirectory(const MasterParts& parts, const dfs::FileSystem& files) {
  return mr::UserStagingPath(files, parts.cluster.config.Get(mr::kStagingDir)) + "/flows-" +
         std::to_string(parts.group.cluster_id());
}

Status DeleteOldRunsIn(const FlowMaster& master, dfs::FileSystem* files, const std::string& parent) {
  const MasterParts& parts = master.parts();
  const auto flows = files->List(parent);
  if (flows.status().code() == Code::kNotFound) return OkStatus();
  TUSK_TRY(flows.status());
  // Only a leader that a majority still follows knows that its state is the newest.
  const auto confirm = [&] { return parts.loop.RunBlocking(parts.group.AwaitCurrent()); };
  TUSK_TRY(confirm());
  using Known = std::map<std::string, std::pair<std::string, size_t>, std::less<>>;
  const Known known = parts.loop.CallBlocking([&] {
    Known directories;
    for (const auto& [name, flow] : master.committed().flows) {
      directories[std::string(dfs::PathName(DirectoryOf(flow)))] = {name, flow.runs.size()};
    }
    return directories;
  });
  for (const dfs::FileStatus& directory : *flows) {
    const auto flow = known.find(dfs::PathName(directory.path));
    if (flow == known.end()) {
      TUSK_TRY(files->Delete(directory.path, true, dfs::Trash::kSkip).status());
      continue;
    }
    if (directory.children <= flow->second.second) continue;
    TUSK_ASSIGN(const auto runs, files->List(directory.path));
    TUSK_TRY(confirm());
    const auto kept = parts.loop.CallBlocking([&] {
      std::set<std::string, std::less<>> names;
      const auto record = master.committed().flows.find(flow->second.first);
      if (record == master.committed().flows.end()) return names;
      for (const auto& [time_s, run] : record->second.runs) names.insert(RunDirectoryName(run));
      return names;
    });
    for (const dfs::FileStatus& run : runs) {
      if (!kept.contains(dfs::PathName(run.path))) TUSK_TRY(files->Delete(run.path, true, dfs::Trash::kSkip).status());
    }
  }
  return OkStatus();
}

}  // namespace

std::string NewFlowDirectory(const MasterParts& parts, const dfs::FileSystem& owners_files, const std::string& flow) {
  return FlowsDirectory(parts, owners_files) + "/" + flow + "." + std::to_string(SecureRandom64());
}

Status DeleteOldRuns(const FlowMaster& master, const std::string& owner) {
  TUSK_ASSIGN(const auto files, master.parts().cluster.users.Find(owner));
  // A flow that was handed over keeps its directory.
  const auto parents = master.parts().loop.CallBlocking([&] {
    std::set<std::string> paths{FlowsDirectory(master.parts(), *files)};
    for (const auto& [name, flow] : master.committed().flows) {
      if (flow.owner == owner && !DirectoryOf(flow).empty()) paths.emplace(dfs::PathParent(DirectoryOf(flow)));
    }
    return paths;
  });
  for (const std::string& parent : parents) TUSK_TRY(DeleteOldRunsIn(master, files.get(), parent));
  return OkStatus();
}

}  // namespace tusk::flow
