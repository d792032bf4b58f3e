// The rows of a stream that the server is not known to have: which are sent next, at what offset, and which again.
//
// Invariants: the first row here has the offset `front_`; the requests in flight are the first batches.
// Thread:     one.
#pragma once

#include <deque>

#include "ingest/client/ingest_service.h"

namespace tusk::sql::client {

class Outbox {
 public:
  // `end`: how many rows the stream has.
  Outbox(const WriterOptions& options, int64_t end);

  // True: a batch has become complete.
  bool Add(std::string_view row, uint64_t tag, bool ignores_unknown_fields);
  void CloseBatch();

  struct Request {
    const RowBatch& batch;
    int64_t offset;
  };
  std::optional<Request> Next();  // it is in flight from then on
  void Acknowledge();             // the oldest in flight

  // After a failure: nothing is in flight, and the stream has `end` rows. True: some of them are new. kFailedPrecondition: they cannot be ours.
  Result<bool> Rewind(int64_t end);
  // Of the first batch, after Rewind.
  std::vector<RowError> Describe(const RefusedRows& refused) const;
  void LeaveOut(const RefusedRows& refused);

  size_t in_flight() const { return in_flight_; }
  bool has_unsent() const { return in_flight_ < batches_.size(); }
  int64_t next_offset() const { return next_; }

 private:
  const size_t request_bytes_, widest_window_;
  const bool repeats_;  // rows of an earlier writer, whose last requests may still arrive
  std::deque<RowBatch> batches_;
  RowBatch open_;
  int64_t next_, front_;
  int64_t sent_end_;  // of all requests that there were
  size_t in_flight_ = 0, window_;
};

}  // namespace tusk::sql::client
