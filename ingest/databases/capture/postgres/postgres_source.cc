#include "ingest/databases/capture/postgres/postgres_source.h"

#include <algorithm>
#include <cstdlib>
#include <sstream>
#include <thread>
#include <utility>

#include "common/base/try.h"
#include "common/text/sql_template.h"
#include "ingest/databases/capture/postgres/logged_tables.h"
#include "ingest/databases/capture/postgres/postgres_snapshot.h"
#include "ingest/databases/capture/postgres/replication_stream.h"
#include "ingest/databases/capture/subscription_options.h"

namespace tusk::databases::capture {
namespace {

using pgoutput::Lsn;
using pgoutput::Message;

constexpr int kOldestVersion = 130000;
constexpr size_t kMaxSlotNameBytes = 63;
// The server takes a moment to notice that the slot's last reader is gone.
constexpr int kAttemptsAtBusySlot = 200;
constexpr std::chrono::milliseconds kPauseAtBusySlot{50};
constexpr std::string_view kObjectInUse = "55006";

// The start of a transaction's commit record, and its time.
struct CommitRecord {
  Lsn lsn = 0;
  int64_t time_us = 0;
  bool operator==(const CommitRecord&) const = default;
};

// The log has nothing for the subscription between `last` and `lsn`. After a first copy, `last` is its place, without a time.
struct LogPosition {
  Lsn lsn = 0;
  CommitRecord last{};

  std::string Text() const {
    return pgoutput::LsnText(lsn) + kPositionDetails + pgoutput::LsnText(last.lsn) + " " + std::to_string(last.time_us);
  }
};

// A snapshot's position is only an LSN.
Result<LogPosition> ParseLogPosition(const std::string& text) {
  std::istringstream in(text);
  std::string first, second;
  int64_t time_us = 0;
  in >> first >> second >> time_us;
  const std::optional<Lsn> lsn = pgoutput::ParseLsn(first), last = second.empty() ? lsn : pgoutput::ParseLsn(second);
  if (lsn && last) return LogPosition{*lsn, {*last, time_us}};
  return NotFound("\"" + text + "\" is not a position in PostgreSQL's log");
}

Result<PostgresSession::Rows> QueryWhenSlotIsFree(PostgresSession& session, const std::string& sql) {
  for (int attempt = 1;; ++attempt) {
    Result<PostgresSession::Rows> rows = session.Query(sql);
    if (rows.ok() || session.sqlstate() != kObjectInUse || attempt == kAttemptsAtBusySlot) return rows;
    std::this_thread::sleep_for(kPauseAtBusySlot);
  }
}

class PostgresSource final : public ChangeSource {
 public:
  Status Open(const SourceOptions& options) {
    slot_ = options.unique_name;
    publications_ = options.publications;
    for (const auto& [name, value] : options.options) {
      if (name == "slot_name") {
        slot_ = value;
      } else if (name == "create_slot") {
        TUSK_ASSIGN(creates_slot_, ParseBooleanOption(name, value));
      } else if (name == "failover") {
        TUSK_ASSIGN(survives_failover_, ParseBooleanOption(name, value));
      } else {
        return InvalidArgument("unrecognized or unsupported subscription parameter: \"" + name + "\"");
      }
    }
    if (slot_ == "none") return InvalidArgument("a subscription with slot_name = NONE can only be dropped");
    if (slot_.empty() || slot_.size() > kMaxSlotNameBytes ||
        slot_.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789_") != slot_.npos)
      return InvalidArgument("invalid value for slot_name: " + slot_ +
                             "; write up to 63 lower case letters, digits and underscores");
    TUSK_ASSIGN(Address address, ParseAddress(options.connection));
    TUSK_ASSIGN(address_, RestrictAddress(std::move(address), options.allowed_hosts));
    TUSK_ASSIGN(session_, PostgresSession::Open(address_, PostgresSession::Use::kQueries));
    tables_ = std::make_unique<LoggedTables>(*session_, publications_);
    const int version = PQserverVersion(session_->connection().handle());
    if (version < kPostgres17 && survives_failover_ == true)
      return FailedPrecondition("failover = true needs PostgreSQL 17 at the source");
    if (version < kPostgres17) survives_failover_.reset();
    if (version >= kOldestVersion) return OkStatus();
    return FailedPrecondition(DisplayName(address_) + " is older than PostgreSQL 13; use source = 'polling'");
  }

  Status Prepare() override {
    // This also shows whether the user may replicate.
    TUSK_ASSIGN(const auto session, PostgresSession::Open(address_, PostgresSession::Use::kReplication));
    if (!creates_slot_) return CheckSlot(std::nullopt).status();
    return session
        ->Query(FormatSql("CREATE_REPLICATION_SLOT {} LOGICAL pgoutput {}", SqlName(slot_),
                          RawSql(survives_failover_ == true ? "(SNAPSHOT 'nothing', FAILOVER)" : "NOEXPORT_SNAPSHOT")),
                PostgresSession::Wait::kPatiently)
        .status();
  }

  Status Drop() override {
    stream_.reset();
    creates_slot_ = true;
    return QueryWhenSlotIsFree(*session_, "SELECT pg_drop_replication_slot(slot_name)" + FromSlot()).status();
  }

  Result<std::optional<std::vector<ListedTable>>> ListTables() override {
    TUSK_ASSIGN(std::vector<ListedTable> listed, tables_->List());
    return std::optional(std::move(listed));
  }

  Result<std::unique_ptr<SourceSnapshot>> TakeSnapshot(const std::vector<TableName>& tables) override {
    return TakePostgresSnapshot(address_, publications_, tables);
  }

  Result<bool> CanTakeSnapshotAtOnce() override { return HaveWritersEnded(*session_, &awaited_writers_); }
  Result<bool> IsLarge(const TableName& table) override { return IsLargePostgresTable(*session_, table); }

  Status Start(const std::string& position) override {
    TUSK_ASSIGN(position_, ParseLogPosition(position));
    TUSK_TRY(CheckSlot(position_.lsn).status());
    std::string names;
    for (const std::string& name : publications_) names += (names.empty() ? "" : ",") + text::QuoteSqlName(name);
    TUSK_ASSIGN(auto session, PostgresSession::Open(address_, PostgresSession::Use::kReplication));
    if (survives_failover_) {
      const Sql value = RawSql(*survives_failover_ ? "true" : "false");
      TUSK_TRY(
          QueryWhenSlotIsFree(*session, FormatSql("ALTER_REPLICATION_SLOT {} (FAILOVER {})", SqlName(slot_), value)).status());
    }
    TUSK_TRY(
        QueryWhenSlotIsFree(*session, FormatSql("START_REPLICATION SLOT {} LOGICAL {} (proto_version '1', publication_names {})",
                                                SqlName(slot_), RawSql(pgoutput::LsnText(position_.last.lsn)), SqlString(names)))
            .status());
    // Nobody else can move the slot from now on. The server begins at the slot's position if that is the later one.
    TUSK_ASSIGN(const Lsn confirmed, CheckSlot(position_.lsn));
    stream_ = std::make_unique<ReplicationStream>(std::move(session), confirmed);
    return CheckReplayedLog(confirmed);
  }

  Result<bool> Read(ChangeSink& sink, const ReadLimit& limit) override {
    Lsn end = ~Lsn{0};
    if (!limit.position.empty()) {
      TUSK_ASSIGN(const LogPosition last, ParseLogPosition(limit.position));
      end = last.lsn;
    }
    const auto advance = [&](Lsn lsn) {
      if (std::min(lsn, end) <= position_.lsn) return;
      position_.lsn = std::min(lsn, end);
      sink.Commit(position_.Text());
    };
    for (bool is_in_transaction = false; position_.lsn < end;) {
      // A snapshot has the transactions whose commit records start before its position.
      if (begun_ && begun_->lsn >= end) return advance(end), true;
      if (begun_) {
        position_.last = *std::exchange(begun_, std::nullopt);
        sink.Begin(position_.last.time_us);
        is_in_transaction = true;
      }
      TUSK_ASSIGN(const Message* const message,
                  stream_->Next(is_in_transaction ? std::chrono::steady_clock::time_point::max() : limit.deadline));
      if (message == nullptr) {
        if (!limit.position.empty()) TUSK_TRY(stream_->AskForPosition());
      } else if (message->kind == Message::Kind::kBegin) {
        begun_ = CommitRecord{message->lsn, message->commit_time_us};
      } else if (message->kind == Message::Kind::kCommit || message->kind == Message::Kind::kKeepalive) {
        is_in_transaction &= message->kind != Message::Kind::kCommit;
        if (!is_in_transaction) advance(message->lsn);
      } else {
        TUSK_TRY(tables_->Deliver(*message, sink));
      }
      if (!is_in_transaction && !begun_ && std::chrono::steady_clock::now() >= limit.deadline) break;
    }
    return position_.lsn >= end;
  }

  Status Confirm(const std::string& position) override {
    TUSK_ASSIGN(const LogPosition committed, ParseLogPosition(position));
    return stream_->Confirm(committed.lsn);
  }

  Result<std::optional<int64_t>> RetainedLogBytes() override {
    TUSK_ASSIGN(const auto rows,
                session_->Query("SELECT " + std::string(kEndOfLog) + " - restart_lsn, " + kEndOfLog + FromSlot()));
    if (rows.empty() || rows[0][0].empty()) return std::optional<int64_t>();
    if (!BehindSince()) {
      awaited_ = pgoutput::ParseLsn(rows[0][1]).value_or(0);
      awaited_since_ = std::chrono::steady_clock::now();
    }
    return std::optional<int64_t>(std::strtoll(rows[0][0].c_str(), nullptr, 10));
  }

  std::optional<std::chrono::steady_clock::time_point> BehindSince() const override {
    return position_.lsn < awaited_ ? std::optional(awaited_since_) : std::nullopt;
  }

 private:
  static constexpr const char* kEndOfLog =
      "CASE WHEN pg_is_in_recovery() THEN pg_last_wal_replay_lsn() ELSE pg_current_wal_flush_lsn() END";

  std::string FromSlot() const {
    return FormatSql(" FROM pg_replication_slots WHERE slot_name = {} AND database = current_database()", SqlString(slot_));
  }

  // Returns the slot's confirmed position. PostgreSQL would silently start later than it is asked to.
  Result<Lsn> CheckSlot(std::optional<Lsn> position) {
    TUSK_ASSIGN(
        const auto rows,
        session_->Query("SELECT plugin, wal_status = 'lost' OR to_jsonb(pg_replication_slots) ->> 'invalidation_reason' <> '', "
                        "confirmed_flush_lsn, " +
                        std::string(kEndOfLog) + FromSlot()));
    const std::string slot = "the replication slot \"" + slot_ + "\" of " + DisplayName(address_);
    if (rows.empty()) return NotFound(slot + " does not exist");
    if (rows[0][0] != "pgoutput") return FailedPrecondition(slot + " does not use the plugin pgoutput");
    if (rows[0][1] == "t") return NotFound(slot + " is lost, because the server has removed the log that it needs");
    const Lsn confirmed = pgoutput::ParseLsn(rows[0][2]).value_or(~Lsn{0});
    if (!position) return confirmed;
    const std::string wanted = "the subscription's position " + pgoutput::LsnText(*position);
    if (confirmed > *position)
      return NotFound(slot + " has been created again or read by another client: it is at " + rows[0][2] + ", after " + wanted);
    if (pgoutput::ParseLsn(rows[0][3]).value_or(0) < *position)
      return NotFound("the log of " + DisplayName(address_) + " ends at " + rows[0][3] + ", before " + wanted);
    return confirmed;
  }

  // A slot is behind the position after a crash, but also after a restore from a backup, when the log has since been written anew.
  // So the log up to the position must still have the last transaction, and no other after it.
  Status CheckReplayedLog(Lsn confirmed) {
    bool expects_last = position_.last.time_us != 0 && confirmed <= position_.last.lsn, is_same = true;
    bool is_in_transaction = false;
    for (Lsn reached = std::max(confirmed, position_.last.lsn); is_same && reached < position_.lsn;) {
      TUSK_ASSIGN(const Message* const message, stream_->Next(std::chrono::steady_clock::time_point::max()));
      if (message == nullptr) {
        TUSK_TRY(stream_->AskForPosition());
      } else if (message->kind == Message::Kind::kBegin) {
        const CommitRecord commit{message->lsn, message->commit_time_us};
        if (commit.lsn >= position_.lsn) {
          begun_ = commit;
          break;
        }
        is_same = std::exchange(expects_last, false) && commit == position_.last;
        is_in_transaction = true;
      } else if (message->kind == Message::Kind::kCommit || message->kind == Message::Kind::kKeepalive) {
        is_in_transaction &= message->kind != Message::Kind::kCommit;
        if (!is_in_transaction) reached = message->lsn;
      } else if (message->kind == Message::Kind::kRelation) {
        tables_->TakeRelation(*message);
      }
    }
    if (is_same && !expects_last) return OkStatus();
    return NotFound("the log of " + DisplayName(address_) + " before " + pgoutput::LsnText(position_.lsn) +
                    " has other transactions than the subscription has applied, as after a restore from a backup");
  }

  Address address_;
  std::string slot_;
  std::vector<std::string> publications_;
  bool creates_slot_ = true;
  // Without the option, the slot stays as it is.
  std::optional<bool> survives_failover_;
  std::unique_ptr<PostgresSession> session_;
  std::unique_ptr<ReplicationStream> stream_;
  std::unique_ptr<LoggedTables> tables_;
  std::string awaited_writers_;
  // An end of the log, and when it was measured.
  Lsn awaited_ = 0;
  std::chrono::steady_clock::time_point awaited_since_;
  // All transactions up to here have been delivered.
  LogPosition position_;
  // A transaction whose Begin has been received, but not delivered.
  std::optional<CommitRecord> begun_;
};

}  // namespace

Result<std::unique_ptr<ChangeSource>> OpenPostgresSource(const SourceOptions& options) {
  auto source = std::make_unique<PostgresSource>();
  TUSK_TRY(source->Open(options));
  return std::unique_ptr<ChangeSource>(std::move(source));
}

}  // namespace tusk::databases::capture
