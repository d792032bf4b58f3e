// Looks at the inputs of runs in the DFS: whether they are there, and which version they have.
//
// Thread: any; calls block.
#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "dfs/client/file_system.h"
#include "workflow/model/flow.h"

namespace tusk::flow {

struct InputState {
  std::string version{};  // As in Input.
  // What the input lacks, in words. It is empty if a run need not wait for it.
  std::string missing{};
};

// A table is one of the warehouse. An error, such as missing rights, leaves open whether the input exists.
Result<InputState> InspectInput(dfs::FileSystem& files, const std::string& warehouse, const Input& input);

class DfsView final : public FileView {
 public:
  explicit DfsView(dfs::FileSystem& files) : files_(files) {}
  Result<std::optional<Entry>> Stat(const std::string& path) override;
  Result<std::vector<Entry>> List(const std::string& directory) override;

 private:
  dfs::FileSystem& files_;
};

}  // namespace tusk::flow
