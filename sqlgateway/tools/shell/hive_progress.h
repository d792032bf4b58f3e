// Lets a Hive script that is a step of a workflow go on after the last statement that an earlier attempt has committed.
//
// Statements other than SET and USE are numbered. The marker of each (dfs/client/commit_markers.h) is named after its number and a
// checksum of the script up to there. All statements up to the last marked one are skipped, also those that had no effect, because
// a DROP TABLE IF EXISTS would have one now.
// Thread: main.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "common/base/result.h"
#include "dfs/client/commit_markers.h"
#include "sqlgateway/tools/shell/flags.h"

namespace tusk::sql::shell {

class HiveProgress {
 public:
  // Returns null unless this process is such a step.
  static Result<std::unique_ptr<HiveProgress>> FromEnvironment(const SqlFlags& flags);
  HiveProgress(std::shared_ptr<dfs::FileSystem> files, dfs::CommitMarkers markers,
               const std::set<std::string, std::less<>>& effects);

  // Counts a statement, as it is written. Returns the path of its marker, or nullopt if it is to be skipped.
  // Errors: kFailedPrecondition if the script cannot be continued.
  Result<std::optional<std::string>> Next(std::string_view statement);
  // Counts and runs a command of the client, whose effect is unknown until it has ended.
  Status RunCommand(std::string_view statement, const std::function<Status()>& run);
  // Fails if the script has ended before the last marked statement.
  Status CheckComplete() const;

 private:
  std::string Effect() const;

  const std::shared_ptr<dfs::FileSystem> files_;
  const dfs::CommitMarkers markers_;
  uint64_t number_ = 0, last_marked_ = 0;
  uint32_t checksum_ = 0;
  std::string last_effect_;
};

}  // namespace tusk::sql::shell
