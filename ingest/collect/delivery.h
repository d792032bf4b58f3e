// Copies the segments of a spool into the DFS, the oldest first, each byte once; those for a table it passes on.
//
// Errors:     of the DFS and the disk; any step may be tried again.
// Thread:     one.
// Durability: what a step has sent is synced at every replica, and can be read.
// Recovery:   the file is taken from whoever wrote it before, who then can add nothing, and is continued if it has the
//             first bytes of the segment.
#pragma once

#include <memory>
#include <vector>

#include "dfs/client/file_system.h"
#include "ingest/collect/spool.h"
#include "ingest/collect/table_delivery.h"

namespace tusk::collect {

class Delivery {
 public:
  // `table`: null if the flow has none.
  Delivery(Spool& spool, dfs::FileSystem& files, TableDelivery* table = nullptr, WarningHandler warn = {})
      : spool_(spool), files_(files), table_(table), warn_(std::move(warn)) {}

  // Sends what the oldest segment has. False: there is nothing to do now. kLeaseConflict: its file is being recovered.
  Result<bool> Step();
  uint64_t sent_bytes() const { return sent_bytes_ + (table_ != nullptr ? table_->sent_bytes() : 0); }

 private:
  Result<bool> Send(const Segment& segment);
  Status WarnOfRestore(const Segment& segment);
  Status TakeOver(const Segment& segment);
  Status CheckSentBytes(const Segment& segment, uint64_t length);
  Status Copy(const Segment& segment);

  Spool& spool_;
  dfs::FileSystem& files_;
  TableDelivery* const table_;
  const WarningHandler warn_;
  std::unique_ptr<dfs::OutputStream> out_;  // of the oldest segment
  std::vector<std::byte> buffer_ = std::vector<std::byte>(256 << 10);
  uint64_t sent_bytes_ = 0;
};

}  // namespace tusk::collect
