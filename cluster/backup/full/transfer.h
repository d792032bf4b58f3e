// Moves batches between the DFS and a repository. A batch may be done twice, also at the same time.
//
// Thread: any; the call blocks.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "cluster/backup/full/plan.h"

namespace tusk::cluster::backup {

enum class Direction : uint8_t { kBackUp, kVerify, kRestore };

struct BatchResult {
  // Of a backup: the checksum of each piece.
  std::vector<uint32_t> crcs{};
  // Otherwise: the paths of the pieces that the repository has lost.
  std::vector<std::string> damaged{};
  static void Fields(auto& self, auto visit) { visit(self.crcs, self.damaged); }
};

// `progress` is told of finished bytes on any thread, and its error ends the work.
Result<std::vector<BatchResult>> TransferBatches(Direction direction, const std::vector<Batch>& batches, dfs::FileSystem& files,
                                                 Objects& objects, const std::function<Status(uint64_t)>& progress);

}  // namespace tusk::cluster::backup
