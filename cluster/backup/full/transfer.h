// Moves batches between the DFS and a repository. A batch may be done twice, also at the same time: each writing of a
// pack gives it a name of its own.
//
// Thread: any; the call blocks.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "cluster/backup/full/objects.h"
#include "cluster/backup/full/plan.h"

namespace tusk::cluster::backup {

enum class Direction : uint8_t { kBackUp, kVerify, kRestore };

// `progress` is told of finished bytes on any thread, and its error ends the work.
Result<std::vector<BatchResult>> TransferBatches(Direction direction, std::span<const Batch> batches, dfs::FileSystem& files,
                                                 Objects& objects, const Key& key,
                                                 const std::function<Status(uint64_t)>& progress);

}  // namespace tusk::cluster::backup
