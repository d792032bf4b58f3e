// Writes the records of a source to the spool, and decides when a segment, and so a file of the DFS, is complete.
//
// Invariants: a batch that found no room is kept until it has: a pipe or socket cannot be asked again.
// Thread:     one.
#pragma once

#include <string>

#include "ingest/collect/source.h"
#include "ingest/collect/spool.h"

namespace tusk::collect {

class SpoolWriter {
 public:
  // `host`: the names of files begin with it.
  SpoolWriter(const FlowSettings& flow, std::string host, Source& source, Spool& spool, const Clock& clock)
      : flow_(flow), host_(std::move(host)), source_(source), spool_(spool), clock_(clock) {}

  enum class Next { kAtOnce, kLater, kNever };
  // One batch. kNoSpace: the spool or its disk is full, and the step may be repeated; other errors are for good.
  Result<Next> Step();
  // The last step, which reads nothing: stores the batch that waits, and seals.
  Result<Next> Finish();

  uint64_t records() const { return records_; }
  uint64_t unparsed() const { return unparsed_; }
  bool has_assumed_latin() const { return batch_.has_assumed_latin; }

 private:
  Status StoreBatch();

  const FlowSettings& flow_;
  const std::string host_;
  Source& source_;
  Spool& spool_;
  const Clock& clock_;
  Batch batch_;
  bool waits_ = false;  // the batch
  uint64_t records_ = 0, unparsed_ = 0;
};

}  // namespace tusk::collect
