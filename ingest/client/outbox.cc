#include "ingest/client/outbox.h"

#include <algorithm>

namespace tusk::sql::client {
namespace {

constexpr size_t kRowOverheadBytes = 5;  // in a request
// The server reads no more from a client that has 32 MiB without answers, and a writer that sends reads none.
constexpr size_t kMaxBytesInFlight = kMaxRowBytes;

int64_t CountOf(const RowBatch& batch) { return static_cast<int64_t>(batch.rows.size()); }

}  // namespace

Outbox::Outbox(const WriterOptions& options, int64_t end)
    : request_bytes_(std::clamp<size_t>(options.request_bytes, 1, kMaxRowBytes)),
      widest_window_(
          std::clamp<size_t>(options.requests_in_flight, 1, std::min<size_t>(kMaxBytesInFlight / request_bytes_, 500))),
      repeats_(options.from.has_value()),
      next_(options.from.value_or(end)),
      front_(std::max(next_, end)),
      sent_end_(end),
      window_(widest_window_) {}

bool Outbox::Add(std::string_view row, uint64_t tag, bool ignores_unknown_fields) {
  if (next_++ < front_) return false;
  const size_t bytes = open_.bytes.size() + row.size() + (open_.rows.size() + 1) * kRowOverheadBytes;
  const bool closes = !open_.rows.empty() && (bytes > request_bytes_ || ignores_unknown_fields != open_.ignores_unknown_fields);
  if (closes) CloseBatch();
  open_.ignores_unknown_fields = ignores_unknown_fields;
  open_.rows.push_back({open_.bytes.size(), row.size(), tag});
  open_.bytes += row;
  return closes;
}

void Outbox::CloseBatch() {
  if (!open_.rows.empty()) batches_.push_back(std::exchange(open_, {}));
}

std::optional<Outbox::Request> Outbox::Next() {
  if (!has_unsent() || in_flight_ >= window_) return std::nullopt;
  int64_t offset = front_;
  for (size_t i = 0; i < in_flight_; ++i) offset += CountOf(batches_[i]);
  const RowBatch& batch = batches_[in_flight_++];
  sent_end_ = std::max(sent_end_, offset + CountOf(batch));
  return Request{batch, offset};
}

void Outbox::Acknowledge() {
  front_ += CountOf(batches_.front());
  batches_.pop_front();
  --in_flight_;
  window_ = std::min(window_ + 1, widest_window_);
}

Result<bool> Outbox::Rewind(int64_t end) {
  if (end < front_ || (end > sent_end_ && !repeats_)) {
    return FailedPrecondition("the stream has " + std::to_string(end) + " rows, and this writer is at row " +
                              std::to_string(front_) + "; give each writer a stream of its own");
  }
  in_flight_ = 0;
  window_ = 1;  // what follows a request that fails is sent in vain, and counts against quotas
  if (end == front_) return false;
  CloseBatch();
  for (int64_t arrived = end - front_; arrived > 0 && !batches_.empty();) {
    auto& rows = batches_.front().rows;
    const int64_t count = std::min(arrived, CountOf(batches_.front()));
    rows.erase(rows.begin(), rows.begin() + count);
    if (rows.empty()) batches_.pop_front();
    arrived -= count;
  }
  front_ = end;
  return true;
}

std::vector<RowError> Outbox::Describe(const RefusedRows& refused) const {
  const RowBatch& batch = batches_.front();
  std::vector<RowError> errors;
  for (const auto& [row, why] : refused) {
    if (row < batch.rows.size()) errors.push_back({batch.rows[row].tag, why, std::string(batch[row])});
  }
  return errors;
}

void Outbox::LeaveOut(const RefusedRows& refused) {
  std::vector<RowBatch::Row>& rows = batches_.front().rows;
  size_t kept = 0;
  for (size_t row = 0; row < rows.size(); ++row) {
    if (!refused.contains(row)) rows[kept++] = rows[row];
  }
  next_ -= static_cast<int64_t>(rows.size() - kept);
  rows.resize(kept);
  if (rows.empty()) batches_.pop_front();
}

}  // namespace tusk::sql::client
