#include "ingest/databases/binlog/log_reader.h"

#include <algorithm>
#include <utility>

#include "common/base/try.h"
#include "ingest/databases/binlog/compression.h"

namespace tusk::databases::binlog {
namespace {

constexpr size_t kMaxPreparedBytes = 64 << 20;

Result<Statement> ReadStatement(const Event& event) {
  TUSK_ASSIGN(const QueryEvent query, ParseQueryEvent(event));
  Statement statement = ClassifyStatement(query.statement, query.database, query.has_backslash_escapes);
  if (query.has_other_dialect) statement.edits.reset();
  return statement;
}

}  // namespace

Status LogReader::Take(std::string_view bytes, capture::ChangeSink& sink) {
  TUSK_ASSIGN(const Event event, ParseEvent(bytes, has_checksum_));
  if (event.type != EventType::kTransactionPayload) return Dispatch(event, sink);
  return ForEachPayloadEvent(event.body, [&](std::string_view inner_bytes) -> Status {
    bool has_checksum = false;
    TUSK_ASSIGN(const Event inner, ParseEvent(inner_bytes, has_checksum));
    return Dispatch(inner, sink);
  });
}

Status LogReader::Dispatch(const Event& event, capture::ChangeSink& sink) {
  using enum EventType;
  has_checked_start_ |= event.type != kRotate && event.type != kFormatDescription && event.type != kStartEncryption;
  switch (event.type) {
    case kFormatDescription:
      file_header_ = Event{.time_s = event.time_s, .server_id = event.server_id, .body = {}};
      return OkStatus();
    case kPreviousGtids:
    case kGtidList: return CheckFile(event.body);
    case kGtid:
    case kTaggedGtid:
    case kMariaDbGtid: return BeginTransaction(event, sink);
    case kStop:
    case kRotate:
    case kHeartbeat:
    case kHeartbeatV2:
    case kCheckpoint:
    case kStartEncryption:
    case kViewChange:
    case kRowsQuery:
    case kAnnotateRows:
    // These belong to a statement that follows.
    case kIntVariable:
    case kRandomSeed:
    case kUserVariable:
    case kBeginLoad:
    case kAppendBlock:
    case kDeleteFile: return OkStatus();
    case kIncident: return NotFound("the server reports an incident in its binary log, by which changes were lost");
    default: break;
  }
  const bool is_query = event.type == kQuery || event.type == kCompressedQuery || event.type == kExecuteLoad;
  if (!is_query && !IsRowsEvent(event.type) && event.type != kTableMap && event.type != kXid && event.type != kXaPrepare) {
    if (event.is_ignorable()) return OkStatus();
    return NotFound("the binary log has an event of type " + std::to_string(static_cast<int>(event.type)) +
                    ", which Tusk cannot read");
  }
  if (!begin_) return NotFound("the binary log has changes without a GTID");
  if (event.type == kXid) return EndTransaction();
  if (event.type == kXaPrepare) return EndPrepare(event.body.starts_with('\1'));
  return is_query ? TakeQuery(event) : TakeChange(event);
}

Status LogReader::CheckFile(std::string_view earlier_transactions) {
  if (!file_header_) return OkStatus();
  const Event file = *std::exchange(file_header_, std::nullopt);
  TUSK_ASSIGN(const GtidSet earlier, GtidSet::Decode(read_.flavor(), earlier_transactions));
  if (earlier.Contains(position_.delivered)) {
    position_.server_id = file.server_id;
    position_.time_s = std::max(position_.time_s, file.time_s);
  } else if (file.server_id == position_.server_id && file.time_s > position_.time_s) {
    return NotFound("the binary log was reset, so that the GTIDs " + position_.delivered.ToString() +
                    " now name other transactions");
  }
  return OkStatus();
}

Status LogReader::BeginTransaction(const Event& event, capture::ChangeSink& sink) {
  if ((event.type == EventType::kMariaDbGtid) != (read_.flavor() == Flavor::kMariaDb))
    return NotFound("the binary log has GTIDs of both MySQL and MariaDB");
  if (begin_) return NotFound("the transaction after " + read_.ToString() + " has no end in the binary log");
  TUSK_ASSIGN(begin_, ParseGtidEvent(event));
  if (read_.Contains(begin_->gtid))
    return NotFound("the GTID after " + read_.ToString() +
                    " is out of order, because two servers write to one domain; give each " +
                    "its own gtid_domain_id, and set gtid_strict_mode=ON");
  is_replay_ = position_.delivered.Contains(begin_->gtid);
  if (!is_replay_) changes_.Begin(sink, *begin_);
  if (begin_->is_xa_prepare) preparing_ = PreparedTransaction{.xid = {}, .read_before = read_};
  return OkStatus();
}

Status LogReader::TakeQuery(const Event& event) {
  using enum Statement::Kind;
  TUSK_ASSIGN(Statement statement, ReadStatement(event));
  switch (statement.kind) {
    case kXaStart: preparing_ = PreparedTransaction{.xid = {}, .read_before = read_}; [[fallthrough]];
    case kBegin: begin_->is_standalone = false; return OkStatus();
    case kXaEnd:
      if (preparing_) preparing_->xid = std::move(statement.xid);
      return OkStatus();
    case kXaCommit:
    case kXaRollback: return EndPrepared(statement);
    case kCommit: return EndTransaction();
    case kHarmless: break;
    default: TUSK_TRY(TakeChange(event));
  }
  return begin_->is_standalone || statement.kind == kRollback ? EndTransaction() : OkStatus();
}

Status LogReader::TakeChange(const Event& event) {
  if (!preparing_) return is_replay_ ? OkStatus() : Deliver(event);
  if (preparing_->is_too_large) return OkStatus();
  preparing_->bytes += sizeof(KeptEvent) + event.body.size();
  if (preparing_->bytes + prepared_bytes_ <= kMaxPreparedBytes) {
    preparing_->events.push_back({.header = event, .body = std::string(event.body)});
    preparing_->events.back().header.body = {};
  } else {
    preparing_ = PreparedTransaction{.xid = {}, .read_before = preparing_->read_before, .is_too_large = true};
  }
  return OkStatus();
}

Status LogReader::Deliver(const Event& event) {
  if (event.type == EventType::kTableMap) return changes_.TakeTableMap(event.body);
  if (IsRowsEvent(event.type)) return changes_.TakeRows(event);
  TUSK_ASSIGN(const Statement statement, ReadStatement(event));
  return changes_.TakeStatement(statement, event.uses_temporary_table());
}

Status LogReader::DeliverPrepared(const PreparedTransaction& prepared) {
  if (is_replay_) return OkStatus();
  if (prepared.is_too_large) return changes_.CopyAll("the rows of prepared XA transactions exceeded 64 MiB");
  for (const KeptEvent& kept : prepared.events) {
    Event event = kept.header;
    event.body = kept.body;
    TUSK_TRY(Deliver(event));
  }
  return OkStatus();
}

Status LogReader::EndPrepare(bool is_one_phase) {
  if (!preparing_) return Corruption("the binary log has an XA PREPARE without its beginning");
  if (!is_one_phase) {
    prepared_bytes_ += preparing_->bytes;
    prepared_.push_back(*std::exchange(preparing_, std::nullopt));
  }
  return EndTransaction();
}

Status LogReader::EndPrepared(const Statement& statement) {
  const bool commits = statement.kind == Statement::Kind::kXaCommit && !is_replay_;
  const auto prepared = std::ranges::find(prepared_, statement.xid, &PreparedTransaction::xid);
  if (prepared != prepared_.end()) {
    if (commits) TUSK_TRY(DeliverPrepared(*prepared));
    prepared_bytes_ -= prepared->bytes;
    prepared_.erase(prepared);
  } else if (commits) {
    TUSK_TRY(changes_.CopyAll("an XA transaction committed that was prepared before the first copy"));
  }
  return EndTransaction();
}

Status LogReader::EndTransaction() {
  // An XA transaction that ends here has a single phase.
  if (preparing_) TUSK_TRY(DeliverPrepared(*std::exchange(preparing_, std::nullopt)));
  const Gtid gtid = std::exchange(begin_, std::nullopt)->gtid;
  read_.Add(gtid);
  if (is_replay_) return OkStatus();
  position_.delivered.Add(gtid);
  position_.replay_from = prepared_.empty() ? std::nullopt : std::optional(prepared_.front().read_before);
  changes_.Commit(position_.ToString());
  return OkStatus();
}

}  // namespace tusk::databases::binlog
