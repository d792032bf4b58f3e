#include "ingest/databases/capture/postgres/postgres_source.h"

#include <algorithm>
#include <cstdlib>
#include <map>
#include <thread>
#include <utility>

#include "common/base/try.h"
#include "ingest/databases/capture/postgres/postgres_snapshot.h"
#include "ingest/databases/capture/postgres/publication.h"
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

Result<Lsn> LsnOf(const std::string& position) {
  if (const std::optional<Lsn> lsn = pgoutput::ParseLsn(position)) return *lsn;
  return NotFound("\"" + position + "\" is not a position in PostgreSQL's log");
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
    if (PQserverVersion(session_->connection().handle()) >= kOldestVersion) return OkStatus();
    return FailedPrecondition(DisplayName(address_) + " is older than PostgreSQL 13; use source = 'polling'");
  }

  Status Prepare() override {
    // This also shows whether the user may replicate.
    TUSK_ASSIGN(const auto session, PostgresSession::Open(address_, PostgresSession::Use::kReplication));
    if (!creates_slot_) return CheckSlot(std::nullopt);
    return session
        ->Query("CREATE_REPLICATION_SLOT " + QuoteName(slot_) + " LOGICAL pgoutput NOEXPORT_SNAPSHOT",
                PostgresSession::Wait::kPatiently)
        .status();
  }

  Status Drop() override {
    stream_.reset();
    creates_slot_ = true;
    return QueryWhenSlotIsFree(*session_, "SELECT pg_drop_replication_slot(slot_name)" + FromSlot()).status();
  }

  Result<std::optional<std::vector<ListedTable>>> ListTables() override {
    TUSK_ASSIGN(tables_, ReadPublishedTables(*session_, publications_));
    std::vector<ListedTable> listed;
    for (const auto& [oid, table] : tables_) listed.push_back({table.table.name, table.revision, table.warning});
    for (auto& [oid, relation] : relations_) relation.is_checked = false;
    return std::optional(std::move(listed));
  }

  Result<std::unique_ptr<SourceSnapshot>> TakeSnapshot(const std::vector<TableName>& tables) override {
    return TakePostgresSnapshot(address_, publications_, tables);
  }

  Status Start(const std::string& position) override {
    TUSK_ASSIGN(position_, LsnOf(position));
    TUSK_TRY(CheckSlot(position_));
    TUSK_TRY(ListTables().status());
    std::string names;
    for (const std::string& name : publications_) names += (names.empty() ? "" : ",") + QuoteName(name);
    TUSK_ASSIGN(auto session, PostgresSession::Open(address_, PostgresSession::Use::kReplication));
    TUSK_TRY(QueryWhenSlotIsFree(*session, "START_REPLICATION SLOT " + QuoteName(slot_) + " LOGICAL " + position +
                                               " (proto_version '1', publication_names " + QuoteText(names) + ")")
                 .status());
    // Nobody else can move the slot from now on.
    TUSK_TRY(CheckSlot(position_));
    stream_ = std::make_unique<ReplicationStream>(std::move(session), position_);
    return OkStatus();
  }

  Result<bool> Read(ChangeSink& sink, const ReadLimit& limit) override {
    TUSK_ASSIGN(const Lsn end, limit.position.empty() ? Result<Lsn>(~Lsn{0}) : LsnOf(limit.position));
    const auto advance = [&](Lsn lsn) {
      if (std::min(lsn, end) > position_) sink.Commit(pgoutput::LsnText(position_ = std::min(lsn, end)));
    };
    for (bool is_in_transaction = false; position_ < end;) {
      // A snapshot has the transactions whose commit records start before its position.
      if (begun_ && begun_->lsn >= end) return advance(end), true;
      if (begun_) sink.Begin(begun_->commit_time_us), begun_.reset(), is_in_transaction = true;
      TUSK_ASSIGN(const Message* const message,
                  stream_->Next(is_in_transaction ? std::chrono::steady_clock::time_point::max() : limit.deadline));
      if (message == nullptr) {
        if (!limit.position.empty()) TUSK_TRY(stream_->AskForPosition());
      } else if (message->kind == Message::Kind::kBegin) {
        begun_ = Begun{message->lsn, message->commit_time_us};
      } else if (message->kind == Message::Kind::kCommit || message->kind == Message::Kind::kKeepalive) {
        is_in_transaction &= message->kind != Message::Kind::kCommit;
        if (!is_in_transaction) advance(message->lsn);
      } else {
        TUSK_TRY(Deliver(*message, sink));
      }
      if (!is_in_transaction && !begun_ && std::chrono::steady_clock::now() >= limit.deadline) break;
    }
    return position_ >= end;
  }

  Status Confirm(const std::string& position) override {
    TUSK_ASSIGN(const Lsn lsn, LsnOf(position));
    return stream_->Confirm(lsn);
  }

  Result<std::optional<int64_t>> RetainedLogBytes() override {
    TUSK_ASSIGN(const auto rows, session_->Query("SELECT " + std::string(kEndOfLog) + " - restart_lsn" + FromSlot()));
    if (rows.empty() || rows[0][0].empty()) return std::optional<int64_t>();
    return std::optional<int64_t>(std::strtoll(rows[0][0].c_str(), nullptr, 10));
  }

 private:
  static constexpr const char* kEndOfLog =
      "CASE WHEN pg_is_in_recovery() THEN pg_last_wal_replay_lsn() ELSE pg_current_wal_flush_lsn() END";

  struct Begun {
    Lsn lsn = 0;
    int64_t commit_time_us = 0;
  };
  struct Relation {
    std::vector<pgoutput::RelationColumn> columns{};
    // Whether the columns have been found equal to those in `tables_`.
    bool is_checked = false;
  };

  std::string FromSlot() const {
    return " FROM pg_replication_slots WHERE slot_name = " + QuoteText(slot_) + " AND database = current_database()";
  }

  // PostgreSQL would silently start later than it is asked to.
  Status CheckSlot(std::optional<Lsn> position) {
    TUSK_ASSIGN(
        const auto rows,
        session_->Query("SELECT plugin, wal_status = 'lost' OR to_jsonb(pg_replication_slots) ->> 'invalidation_reason' <> '', "
                        "confirmed_flush_lsn, " +
                        std::string(kEndOfLog) + FromSlot()));
    const std::string slot = "the replication slot \"" + slot_ + "\" of " + DisplayName(address_);
    if (rows.empty()) return NotFound(slot + " does not exist");
    if (rows[0][0] != "pgoutput") return FailedPrecondition(slot + " does not use the plugin pgoutput");
    if (rows[0][1] == "t") return NotFound(slot + " is lost, because the server has removed the log that it needs");
    if (!position) return OkStatus();
    const std::string wanted = "the subscription's position " + pgoutput::LsnText(*position);
    if (pgoutput::ParseLsn(rows[0][2]).value_or(~Lsn{0}) > *position)
      return NotFound(slot + " has been created again or read by another client: it is at " + rows[0][2] + ", after " + wanted);
    if (pgoutput::ParseLsn(rows[0][3]).value_or(0) < *position)
      return NotFound("the log of " + DisplayName(address_) + " ends at " + rows[0][3] + ", before " + wanted);
    return OkStatus();
  }

  // A table that is missing from `tables_` is new or gone, and the next ListTables tells which.
  Status Deliver(const Message& message, ChangeSink& sink) {
    if (message.kind == Message::Kind::kOther) return OkStatus();
    if (message.kind == Message::Kind::kRelation) return relations_[message.relation] = {message.columns}, OkStatus();
    for (const uint32_t oid : message.truncated) {
      if (tables_.contains(oid)) TUSK_TRY(sink.Truncate(tables_.at(oid).table.name));
    }
    const auto published = tables_.find(message.relation);
    if (message.kind == Message::Kind::kTruncate || published == tables_.end()) return OkStatus();
    const SourceTable& table = published->second.table;
    Relation& relation = relations_[message.relation];
    if (!relation.is_checked && relation.columns != published->second.logged_columns)
      return sink.CopyAgain(table.name), OkStatus();
    relation.is_checked = true;
    if (message.kind == Message::Kind::kInsert) return sink.Insert(table, message.row);
    if (table.key.empty() && !message.is_old_row_whole) {
      sink.Fail(table.name,
                "the table has no key, and PostgreSQL has not sent the whole old row of a change; give it and its "
                "partitions REPLICA IDENTITY FULL, and run ALTER SUBSCRIPTION ... REFRESH PUBLICATION");
      return OkStatus();
    }
    return message.kind == Message::Kind::kUpdate ? sink.Update(table, message.old_row, message.row)
                                                  : sink.Delete(table, message.old_row);
  }

  Address address_;
  std::string slot_;
  std::vector<std::string> publications_;
  bool creates_slot_ = true;
  std::unique_ptr<PostgresSession> session_;
  std::unique_ptr<ReplicationStream> stream_;
  PublishedTables tables_;
  std::map<uint32_t, Relation> relations_;
  // All transactions up to here have been delivered.
  Lsn position_ = 0;
  // A transaction whose Begin has been received, but not delivered.
  std::optional<Begun> begun_;
};

}  // namespace

Result<std::unique_ptr<ChangeSource>> OpenPostgresSource(const SourceOptions& options) {
  auto source = std::make_unique<PostgresSource>();
  TUSK_TRY(source->Open(options));
  return std::unique_ptr<ChangeSource>(std::move(source));
}

}  // namespace tusk::databases::capture
