#include "ingest/client/stream_writer.h"

#include "common/base/try.h"

namespace tusk::sql::client {

StreamWriter::StreamWriter(std::shared_ptr<IngestService> service, const WriteStream& stream, std::vector<RowField> fields,
                           WriterOptions options, Backoff backoff)
    : service_(std::move(service)),
      stream_(stream.name),
      fields_(std::move(fields)),
      options_(std::move(options)),
      backoff_(backoff),
      outbox_(options_, stream.rows) {}

Status StreamWriter::Add(std::string_view row, uint64_t tag) {
  if (!failure_.ok()) return failure_;
  if (row.size() > kMaxRowBytes)
    return InvalidArgument("the row has " + std::to_string(row.size()) + " bytes, and " + std::to_string(kMaxRowBytes) +
                           " are allowed");
  if (!outbox_.Add(row, tag, ignores_unknown_fields_)) return OkStatus();
  return failure_ = Send(Until::kSent);
}

Status StreamWriter::Flush() {
  if (!failure_.ok()) return failure_;
  outbox_.CloseBatch();
  return failure_ = Send(Until::kAnswered);
}

Result<int64_t> StreamWriter::Finish() {
  TUSK_TRY(Flush());
  call_.reset();
  int64_t rows = 0;
  TUSK_TRY(RetryWithBackoff(backoff_, *service_, [&] { return service_->Finalize(stream_, &rows); }));
  return rows;
}

Status StreamWriter::Send(Until until) {
  while (true) {
    while (const auto request = outbox_.Next()) {
      if (!call_) call_ = service_->Append(stream_, fields_);
      call_->Send(request->batch, request->offset);
    }
    if (!outbox_.has_unsent() && (until == Until::kSent || outbox_.in_flight() == 0)) return OkStatus();
    Outcome outcome = Receive();
    if (outcome.status.ok()) {
      outbox_.Acknowledge();
      backoff_.Succeeded();
    } else {
      TUSK_TRY(Recover(std::move(outcome)));
    }
  }
}

Outcome StreamWriter::Receive() {
  Outcome outcome = call_->Receive();
  dead_letters_ += outcome.dead_letters;
  if (outcome.ends_call) call_.reset();
  return outcome;
}

Status StreamWriter::Recover(Outcome failure) {
  // Leaving rows out changes the offsets of those behind them, so no request with the old ones may be on its way.
  for (size_t left = outbox_.in_flight() - 1; left > 0 && call_; --left) {
    if (Outcome later = Receive(); later.ends_call) failure = std::move(later);
  }
  if (failure.refused.empty()) TUSK_TRY(AwaitRetry(failure, backoff_, *service_));
  WriteStream stream;
  TUSK_TRY(RetryWithBackoff(backoff_, *service_, [&] { return service_->Get(stream_, &stream); }));
  TUSK_ASSIGN(const bool has_grown, outbox_.Rewind(stream.rows));
  if (has_grown || !failure.refused.empty()) backoff_.Succeeded();
  // The server looks at rows before it looks at offsets: a table that was altered may refuse rows that it has.
  return has_grown || failure.refused.empty() ? OkStatus() : LeaveOut(failure);
}

Status StreamWriter::LeaveOut(const Outcome& failure) {
  const std::vector<RowError> errors = outbox_.Describe(failure.refused);
  if (errors.empty()) return failure.status;
  if (options_.on_refused) {
    TUSK_TRY(options_.on_refused(errors));
  } else {
    errors_.insert(errors_.end(), errors.begin(), errors.end());
  }
  outbox_.LeaveOut(failure.refused);
  return OkStatus();
}

}  // namespace tusk::sql::client
