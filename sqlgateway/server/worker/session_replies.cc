// Sends a statement's columns, rows, notices and errors to the client.
#include <chrono>
#include <utility>

#include "common/text/ascii.h"
#include "sqlgateway/execution/engine/query_profile.h"
#include "sqlgateway/execution/warehouse/transactions/former_tables.h"
#include "sqlgateway/server/worker/session.h"
#include "sqlgateway/server/worker/settings.h"
#include "sqlgateway/server/worker/wire.h"
#include "sqlgateway/values/protocol/profile_notice.h"

namespace tusk::sql::worker {
namespace {

// Ends the recording that Execute has started.
void AppendProfileNotice(std::string* out) {
  boost::json::array queries = engine::StopProfiling();
  if (queries.empty()) return;
  // After a job that has failed, a worker may have run the query.
  const auto is_job = [&queries](const boost::json::value& query) {
    return query.get_object().contains("stages") && (!query.get_object().contains("error") || &query == &queries.back());
  };
  const bool is_batch = std::ranges::any_of(queries, is_job);
  const boost::json::object profile{{"mode", is_batch ? "batch" : "interactive"}, {"queries", std::move(queries)}};
  AppendError(Severity::kNotice, {std::string(kProfileNoticeCode), "query profile", boost::json::serialize(profile)}, out);
}

void AppendNotices(const std::vector<SqlError>& notices, const SessionState& state, std::string* out) {
  if (notices.empty()) return;
  const std::string level = text::ToLower(SettingOf(state, "client_min_messages").value_or(""));
  for (const SqlError& notice : notices) {
    if (level == "error" || (level == "warning" && notice.code == "00000")) continue;
    AppendError(notice.code == "00000" ? Severity::kNotice : Severity::kWarning, notice, out);
  }
}

}  // namespace

dialect::ResultColumns Session::ColumnsOf(const engine::Rows& rows, const dialect::ResultColumns* described) {
  return described != nullptr ? *described : ColumnsOf(rows.columns());
}

dialect::ResultColumns Session::ColumnsOf(const std::vector<engine::Column>& columns) {
  dialect::ResultColumns result;
  for (const engine::Column& column : columns) {
    result.columns.push_back({column.name, types::TypeOfOid(column.type.oid).value_or(types::Type{types::oid::kText})});
    result.columns.back().type.modifier = column.type.modifier;
  }
  return result;
}

void Session::SendColumns(const dialect::ResultColumns& result, const std::vector<int16_t>& formats) {
  if (result.columns.empty()) return channel_.Send('n', "");
  std::string body;
  PutShort(static_cast<int>(result.columns.size()), &body);
  for (size_t i = 0; i < result.columns.size(); ++i) {
    const dialect::ResultColumn& column = result.columns[i];
    body += column.name;
    body += '\0';
    AppendBigEndian32(column.table, &body);
    PutShort(column.number, &body);
    AppendBigEndian32(types::ClientOid(column.type), &body);
    PutShort(types::ClientLength(column.type), &body);
    AppendBigEndian32(static_cast<uint32_t>(column.type.modifier), &body);
    PutShort(formats.size() == 1 ? formats[0] : i < formats.size() ? formats[i] : 0, &body);
  }
  channel_.Send('T', body);
}

Result<bool> Session::SendRows(Outcome& outcome, size_t* in_chunk, size_t* at, uint64_t* sent, uint64_t most) {
  const int64_t timeout = Milliseconds(SettingOf(state_, "statement_timeout").value_or("0")).value_or(0);
  control_.Begin(attachment_, std::chrono::milliseconds(timeout));
  const auto columns = static_cast<int>(outcome.rows->columns().size());
  Result<bool> all = true;
  while (true) {
    if (*at == *in_chunk) {
      auto next = outcome.rows->Next();
      // A system table may be listed only now.
      if (const Status unread = names_.TakeReadFailure(); !unread.ok()) next = unread;
      if (!next.ok()) {
        all = warehouse::ExplainByMovedTable(names_, next.status()).value_or(next.status());
        break;
      }
      *in_chunk = *next;
      *at = 0;
      if (*in_chunk == 0) break;
    }
    if (*sent == most) {
      all = false;
      break;
    }
    std::string& out = channel_.out();
    const size_t begin = out.size();
    out.append("D\0\0\0\0", 5);
    PutShort(columns, &out);
    if (Status appended = outcome.rows->AppendRow((*at)++, &out); !appended.ok()) {
      out.resize(begin);
      all = std::move(appended);
      break;
    }
    const auto length = static_cast<uint32_t>(out.size() - begin - 1);
    for (int byte = 0; byte < 4; ++byte)
      out[begin + 1 + static_cast<size_t>(byte)] = static_cast<char>(length >> (24 - 8 * byte));
    ++*sent;
    channel_.FlushIfFull();
    if (IsStoppedAtFlush()) {
      all = Cancelled("the rows are stopped");
      break;
    }
  }
  if (const Stop stop = control_.End(); stop != Stop::kNone && !all.ok()) {
    return Refuse(sqlstate::kCancelled, stop == Stop::kTimedOut ? "canceling statement due to statement timeout"
                                                                : "canceling statement due to user request");
  }
  return all;
}

// The engine notices a cancel once for some thousand rows, which may be many megabytes.
bool Session::IsStoppedAtFlush() { return channel_.out().empty() && !has_committed_ && control_.stop() != Stop::kNone; }

void Session::Complete(const Outcome& outcome, uint64_t sent) {
  if (std::exchange(copying_out_, false)) channel_.Send('c', "");
  // Scans add these until the last row is read.
  AppendNotices(engine_.TakeNotices(), state_, &channel_.out());
  AppendProfileNotice(&channel_.out());
  std::string tag = outcome.tag;
  if (outcome.counted) tag += " " + std::to_string(outcome.count > 0 ? outcome.count : sent);
  tag += '\0';
  channel_.Send('C', tag);
}

void Session::SendNotices(Work& work) { AppendNotices(work.notices, state_, &channel_.out()); }

void Session::SendError(const Status& status) {
  copying_out_ = false;
  AppendNotices(engine_.TakeNotices(), state_, &channel_.out());
  AppendProfileNotice(&channel_.out());
  AppendError(Severity::kError, FromStatus(status), &channel_.out());
}

}  // namespace tusk::sql::worker
