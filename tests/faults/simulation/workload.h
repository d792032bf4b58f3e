// What one client does: writes files (with hflush and hsync on the way), appends, truncates, concatenates, reads back, renames
// and deletes, makes folders and snapshots; each step checked against the model.
//
// Thread: one of the client's. Errors: an error of an operation leaves a doubt in the model; wrong bytes are a broken promise.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "dfs/client/file_system.h"
#include "tests/faults/simulation/kernel/scheduler.h"
#include "tests/faults/simulation/model.h"
#include "tests/faults/simulation/run_plan.h"
#include "tests/faults/simulation/shared_log.h"
#include "tests/faults/simulation/snapshots.h"

namespace tusk::sim {

class Workload {
 public:
  // What the clients have in common.
  struct Shared {
    Shared(const RunPlan& run_plan, Random& random);
    const RunPlan& plan;
    const Mix mix;
    Model model;
    SharedLog log{model};
    Snapshots snapshots{model};
    // It is set if a run is long enough to reach it.
    std::optional<Nanos> lease_hard_limit;
  };
  // `promised` is called whenever something was acknowledged.
  Workload(dfs::FileSystem& fs, Shared& shared, std::string folder, uint64_t seed, Nanos longest_pause,
           std::function<void()> promised)
      : fs_(fs),
        shared_(shared),
        model_(shared.model),
        folder_(std::move(folder)),
        random_(seed),
        longest_pause_(longest_pause),
        promised_(std::move(promised)),
        here_(folder_) {}
  // One operation; a sentence if a promise was broken, else empty.
  std::string Step();

 private:
  std::string Write();
  std::string Append();
  std::string Truncate();
  std::string Read();
  std::string Rename();
  std::string Delete();
  std::string Concat();
  std::string MakeFolder();
  std::string SetReplication();
  Status WriteFile(const std::string& path, FileState state);  // OK: closed, and known to the model
  std::string WriteLog();
  Status SyncRecords(const std::string& path);
  std::string ReadLog();
  Status WriteCopy(const std::string& path, FileState state);  // the same; until then nothing is at the path
  void Owe(const std::string& path, const PathState& state);
  // Whether to use an atomic change with conditions, as the S3 gateway does. One that is applied twice fails its condition.
  bool IsConditional() const { return files_ % 2 == 0; }
  std::string NewPath() { return here_ + "/f" + std::to_string(++files_); }

  dfs::FileSystem& fs_;
  Shared& shared_;
  Model& model_;
  const std::string folder_;
  Random random_;
  const Nanos longest_pause_;
  const std::function<void()> promised_;
  std::string here_;  // where the next file goes
  int files_ = 0;
  std::vector<std::unique_ptr<dfs::OutputStream>> open_logs_;
};

}  // namespace tusk::sim
