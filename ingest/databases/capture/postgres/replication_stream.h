// The messages of a logical replication slot. A thread of its own tells the server each second how far they are confirmed, so that
// the server keeps the connection while its reader is busy.
//
// Errors: those of the session; kNotFound if the log cannot be decoded from this position. Thread: one.
#pragma once

#include <chrono>
#include <condition_variable>
#include <memory>
#include <mutex>
#include <thread>

#include "ingest/databases/capture/postgres/pgoutput.h"
#include "ingest/databases/capture/postgres/session.h"

namespace tusk::databases::capture {

class ReplicationStream {
 public:
  // The session has run START_REPLICATION from `confirmed`.
  ReplicationStream(std::unique_ptr<PostgresSession> session, pgoutput::Lsn confirmed);
  ~ReplicationStream();
  ReplicationStream(const ReplicationStream&) = delete;

  // Returns the next message, which is valid until the next call, or null if none has come for a moment.
  Result<const pgoutput::Message*> Next(std::chrono::steady_clock::time_point deadline);
  Status Confirm(pgoutput::Lsn lsn);
  // Asks for a keepalive, which tells how far the log has been sent.
  Status AskForPosition();

 private:
  // These need the mutex.
  Status SendStatus(bool wants_reply);
  Status EndOfStream();

  const std::unique_ptr<PostgresSession> session_;
  std::unique_ptr<char, decltype(&PQfreemem)> bytes_{nullptr, PQfreemem};
  pgoutput::Message message_;

  // It guards libpq's connection, too.
  std::mutex mutex_;
  std::condition_variable stop_signal_;
  bool is_stopped_ = false;
  // The requests for a reply since the last bytes came. Unlike a clock, they do not count a pause of this process.
  int unanswered_reports_ = 0;
  pgoutput::Lsn received_, confirmed_;
  std::thread reporter_;
};

}  // namespace tusk::databases::capture
