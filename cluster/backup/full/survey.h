// Lists a snapshot of the root, for the index of a backup. Snapshots have no quotas, so those are the current ones.
//
// Thread: one; calls block.
#pragma once

#include <string>
#include <vector>

#include "cluster/backup/full/context.h"

namespace tusk::cluster::backup {

// Returns an index without files.
Result<Index> SurveyCluster(const Context& context);

// It goes down first, so the directories that wait are few however many there are.
class SnapshotSurvey {
 public:
  SnapshotSurvey(const Context& context, std::string snapshot) : context_(context), snapshot_(std::move(snapshot)) {}

  // Returns an empty one at the end. The blocks have no extents yet.
  Result<Segment> NextSegment();

 private:
  struct Cursor {
    std::string directory{}, last_name{};
    uint64_t unlisted = 0;
    uint8_t storage_policy = 0;
  };

  Status Begin(Segment* segment);
  // Returns the number of files and blocks that it has added.
  Result<size_t> ListSomePages(Segment* segment);

  const Context& context_;
  const std::string snapshot_;
  bool has_begun_ = false;
  std::string own_program_;
  std::vector<Cursor> waiting_;
};

}  // namespace tusk::cluster::backup
