// What a user does to files while they are encoded, repaired and given their replicas back.
//
// Errors: the faults are shorter than the client's patience, so an operation on names must succeed. A write may fail, and its file
//         is then deleted. Any error that is returned is a finding.
// Thread: the worker's. Owner: the history.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "tests/faults/simulation/stripes/loss_budget.h"
#include "tests/faults/simulation/stripes/owed_files.h"

namespace tusk::sim {

class StripeWorkload {
 public:
  StripeWorkload(const StripePlan& plan, std::shared_ptr<dfs::FileSystem> fs, OwedFiles& owed, LossBudget& losses, uint64_t seed);

  // Writes enough blocks for a few stripes, and sets the first policy.
  Status Prepare();
  Status Step();
  // Appends to a few files, or truncates them.
  Status RewriteSome();
  Status DeleteEverything();
  Status RemoveAllPolicies();

  dfs::FileSystem& fs() { return *fs_; }

 private:
  using Taken = std::pair<std::string, OwedFile>;
  // Takes a file that is in no snapshot out of the model.
  std::optional<Taken> TakeFile();
  std::string NewPath(const std::string& directory);
  std::string AnyDirectory();
  uint64_t DrawLength();
  std::string DrawBytes(uint64_t length);

  // Writes files until there are about so many blocks outside the snapshots and the trash.
  Status WriteBlocks(uint64_t wanted);
  Status Write(const std::string& directory);
  Status SetStoragePolicy(const std::string& path);
  Status Append(Taken file);
  Status Truncate(Taken file);
  // Puts the file into the model if `written` is OK, and deletes it otherwise.
  Status Settle(const Status& written, const std::string& path, std::string bytes, uint16_t replication);
  Status Concat(Taken target);
  Status Rename(Taken file);
  Status Delete(const std::string& path, const OwedFile& file);
  Status DeleteMost();
  Status SetReplication(Taken file);
  Status TakeSnapshot();
  Status DeleteSnapshot();
  Status ChangePolicy();
  Status SetPolicy(const std::string& directory, std::optional<dfs::ErasureCode> code);

  const StripePlan& plan_;
  const std::shared_ptr<dfs::FileSystem> fs_;
  OwedFiles& owed_;
  LossBudget& losses_;
  Random random_;
  const Mix mix_;
  int names_ = 0;
  std::vector<std::string> snapshots_;
};

}  // namespace tusk::sim
