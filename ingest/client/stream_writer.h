// The RowWriter: carries out what its Outbox and Backoff decide.
//
// Recovery: whatever has failed, it asks the stream how many rows it has, and goes on there.
// Thread:   one.
#pragma once

#include "ingest/client/backoff.h"
#include "ingest/client/outbox.h"

namespace tusk::sql::client {

class StreamWriter final : public RowWriter {
 public:
  StreamWriter(std::shared_ptr<IngestService> service, const WriteStream& stream, std::vector<RowField> fields,
               WriterOptions options, Backoff backoff);

  Status Add(std::string_view row, uint64_t tag) override;
  void IgnoreUnknownFields(bool ignore) override { ignores_unknown_fields_ = ignore; }
  Status Flush() override;
  Result<int64_t> Finish() override;
  std::vector<RowError> TakeErrors() override { return std::exchange(errors_, {}); }
  int64_t next_offset() const override { return outbox_.next_offset(); }
  int64_t dead_letters() const override { return dead_letters_; }

 private:
  enum class Until { kSent, kAnswered };
  Status Send(Until until);
  Outcome Receive();
  Status Recover(Outcome failure);
  Status LeaveOut(const Outcome& failure);

  const std::shared_ptr<IngestService> service_;
  const std::string stream_;
  const std::vector<RowField> fields_;
  const WriterOptions options_;
  Backoff backoff_;
  Outbox outbox_;
  std::unique_ptr<AppendCall> call_;
  std::vector<RowError> errors_;
  int64_t dead_letters_ = 0;
  bool ignores_unknown_fields_ = false;
  Status failure_;
};

}  // namespace tusk::sql::client
