#include "ingest/databases/capture/postgres/session.h"

#include <poll.h>

#include <utility>

#include "common/base/try.h"

namespace tusk::databases::capture {
namespace {

constexpr const char* kConnectTimeoutSeconds = "15";
// A policy must fail a copy rather than hide rows. The search path decides how some values and types are written.
// While the server decodes changes that it does not send, it answers only after half of wal_sender_timeout.
constexpr const char* kSessionSettings =
    "SET statement_timeout = 0; SET lock_timeout = 0; SET wal_sender_timeout = '20s'; SET row_security = off; "
    "SET search_path = ''; SET jit = off; SET client_min_messages = error";

}  // namespace

PostgresSession::PostgresSession(Address address, std::unique_ptr<PostgresConnection> connection)
    : address_(std::move(address)), connection_(std::move(connection)), socket_(PQsocket(connection_->handle())) {}

Result<std::unique_ptr<PostgresSession>> PostgresSession::Open(const Address& address, Use use) {
  Address own = address;
  own.options.try_emplace("connect_timeout", kConnectTimeoutSeconds);
  if (use == Use::kReplication) own.options["replication"] = "database";
  TUSK_ASSIGN(auto connection, PostgresConnection::Open(own, DisplayName(address)));
  TUSK_TRY(connection->LiftTimeLimits());
  std::unique_ptr<PostgresSession> session(new PostgresSession(address, std::move(connection)));
  TUSK_TRY(session->Query(kSessionSettings).status());
  return session;
}

bool PostgresSession::AwaitBytes(std::chrono::milliseconds timeout) const {
  pollfd readable{.fd = socket_, .events = POLLIN, .revents = 0};
  return ::poll(&readable, 1, static_cast<int>(timeout.count())) != 0;
}

Status PostgresSession::Silence() const {
  return Unavailable(DisplayName(address_) + " has not answered for " + std::to_string(kMaxSilence.count()) + " seconds");
}

Status PostgresSession::Receive(Wait wait) {
  while (!AwaitBytes(kMaxSilence)) {
    if (wait == Wait::kBriefly) return Silence();
    Address probe = address_;
    probe.options["connect_timeout"] = kConnectTimeoutSeconds;
    TUSK_TRY(PostgresConnection::Open(probe, DisplayName(address_)).status());
  }
  return PQconsumeInput(connection_->handle()) == 1 ? OkStatus() : connection_->Failure();
}

Result<PostgresSession::Rows> PostgresSession::ReadResults(Wait wait) {
  Result<Rows> last = Rows();
  sqlstate_.clear();
  while (true) {
    while (PQisBusy(connection_->handle()) == 1) TUSK_TRY(Receive(wait));
    PGresult* const result = PQgetResult(connection_->handle());
    if (result == nullptr) break;
    const Result<PostgresConnection::Reply> reply = connection_->Check(result);
    if (!reply.ok()) {
      sqlstate_ = connection_->sqlstate();
      last = reply.status();
      continue;
    }
    if (PQresultStatus(result) == PGRES_COPY_OUT || PQresultStatus(result) == PGRES_COPY_BOTH) return Rows();
    Rows rows(static_cast<size_t>(PQntuples(result)));
    for (size_t row = 0; row < rows.size(); ++row) {
      for (int column = 0; column < PQnfields(result); ++column)
        rows[row].emplace_back(PQgetvalue(result, static_cast<int>(row), column));
    }
    last = std::move(rows);
  }
  // Conflicts, a lack of resources, an operator's intervention and system errors say nothing about the statement.
  for (const char* passing : {"08", "40", "53", "57", "58"}) {
    if (sqlstate_.starts_with(passing)) return Unavailable(last.status().message());
  }
  return last;
}

Result<PostgresSession::Rows> PostgresSession::Query(const std::string& sql, Wait wait) {
  if (PQsendQuery(connection_->handle(), sql.c_str()) != 1) return connection_->Failure();
  return ReadResults(wait);
}

Status PostgresSession::EndCopy() { return ReadResults(Wait::kBriefly).status(); }

Status PostgresSession::CopyOut(const std::string& sql, const std::function<Status(std::span<char>)>& take) {
  TUSK_TRY(Query(sql, Wait::kPatiently).status());
  while (true) {
    char* bytes = nullptr;
    const int size = PQgetCopyData(connection_->handle(), &bytes, 1);
    const std::unique_ptr<char, decltype(&PQfreemem)> owner(bytes, PQfreemem);
    if (size == -1) return EndCopy();
    if (size < 0) return connection_->Failure();
    TUSK_TRY(size == 0 ? Receive(Wait::kPatiently) : take({bytes, static_cast<size_t>(size - 1)}));
  }
}

}  // namespace tusk::databases::capture
