#include "ingest/databases/capture/postgres/replication_stream.h"

#include <algorithm>
#include <utility>

#include "common/base/clock.h"
#include "common/base/try.h"

namespace tusk::databases::capture {
namespace {

constexpr std::chrono::seconds kReportInterval{1};
constexpr std::chrono::milliseconds kLongestWait{200};
// The server sends each message by itself. After this pause, one system call reads many.
constexpr std::chrono::milliseconds kGatheringPause{2};

}  // namespace

ReplicationStream::ReplicationStream(std::unique_ptr<PostgresSession> session, pgoutput::Lsn confirmed)
    : session_(std::move(session)), received_(confirmed), confirmed_(confirmed) {
  reporter_ = std::thread([this] {
    std::unique_lock lock(mutex_);
    bool can_send = true;
    // The replies show that the server lives. The reader finds a broken connection by itself.
    while (!stop_signal_.wait_for(lock, kReportInterval, [this] { return is_stopped_; })) {
      ++unanswered_reports_;
      if (can_send) can_send = SendStatus(true).ok();
    }
  });
}

ReplicationStream::~ReplicationStream() {
  {
    const std::lock_guard lock(mutex_);
    is_stopped_ = true;
  }
  stop_signal_.notify_all();
  reporter_.join();
}

Status ReplicationStream::SendStatus(bool wants_reply) {
  PGconn* const handle = session_->connection().handle();
  const std::string body = pgoutput::EncodeStatusUpdate(received_, confirmed_, Clock::System().WallMillis() * 1000, wants_reply);
  const bool is_sent = PQputCopyData(handle, body.data(), static_cast<int>(body.size())) == 1 && PQflush(handle) == 0;
  return is_sent ? OkStatus() : session_->connection().Failure();
}

Status ReplicationStream::Confirm(pgoutput::Lsn lsn) {
  const std::lock_guard lock(mutex_);
  confirmed_ = lsn;
  received_ = std::max(received_, lsn);
  return SendStatus(false);
}

Status ReplicationStream::AskForPosition() {
  const std::lock_guard lock(mutex_);
  return SendStatus(true);
}

Status ReplicationStream::EndOfStream() {
  is_stopped_ = true;
  const Status ended = session_->EndCopy();
  // A publication must have existed when the changes were made, and the log's files must still be there.
  if (session_->sqlstate() == "42704" || session_->sqlstate() == "58P01") return NotFound(ended.message());
  // A value that the server cannot convert, filter or send stays in its log.
  if (session_->sqlstate().starts_with("22") || session_->sqlstate().starts_with("54")) return NotFound(ended.message());
  return ended.ok() ? Unavailable("PostgreSQL has ended the replication, as it does when it shuts down") : ended;
}

Result<const pgoutput::Message*> ReplicationStream::Next(std::chrono::steady_clock::time_point deadline) {
  std::unique_lock lock(mutex_);
  PGconn* const handle = session_->connection().handle();
  char* bytes = nullptr;
  int size = 0;
  while ((size = PQgetCopyData(handle, &bytes, 1)) == 0) {
    const bool is_overdue = unanswered_reports_ * kReportInterval > kMaxSilence;
    lock.unlock();
    if (!session_->AwaitBytes({})) {
      const auto began = std::chrono::steady_clock::now();
      std::this_thread::sleep_for(kGatheringPause);
      const auto wait = std::chrono::ceil<std::chrono::milliseconds>(deadline - began);
      if (!session_->AwaitBytes(std::clamp(wait, kGatheringPause, kLongestWait))) {
        if (is_overdue) return session_->Silence();
        return static_cast<const pgoutput::Message*>(nullptr);
      }
    }
    lock.lock();
    unanswered_reports_ = 0;
    if (PQconsumeInput(handle) != 1) return session_->connection().Failure();
  }
  if (size == -1) return EndOfStream();
  if (size < 0) return session_->connection().Failure();
  bytes_.reset(bytes);
  TUSK_TRY(pgoutput::Decode({bytes, static_cast<size_t>(size)}, &message_));
  if (message_.kind == pgoutput::Message::Kind::kKeepalive) received_ = std::max(received_, message_.lsn);
  return static_cast<const pgoutput::Message*>(&message_);
}

}  // namespace tusk::databases::capture
