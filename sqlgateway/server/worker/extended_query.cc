// The extended protocol: Parse, Bind, Describe, Execute, Close.
#include <algorithm>
#include <utility>

#include "common/base/byte_codec.h"
#include "common/base/try.h"
#include "sqlgateway/language/dialect/syntax_tree.h"
#include "sqlgateway/server/worker/client_messages.h"
#include "sqlgateway/server/worker/hive/hive.h"
#include "sqlgateway/server/worker/session.h"
#include "sqlgateway/server/worker/session_time.h"
#include "sqlgateway/server/worker/typed_statement.h"
#include "sqlgateway/server/worker/wire.h"

namespace tusk::sql::worker {
namespace {

Status Malformed() { return Refuse(sqlstate::kProtocol, "invalid message format"); }

// Saves the analysis of a change that has no RETURNING.
bool MayReturnRows(const dialect::Statement& statement) {
  if (std::holds_alternative<dialect::Insert>(statement.body)) return statement.syntax->insert_stmt->n_returning_list > 0;
  if (std::holds_alternative<dialect::Update>(statement.body)) return statement.syntax->update_stmt->n_returning_list > 0;
  return !std::holds_alternative<dialect::Delete>(statement.body) || statement.syntax->delete_stmt->n_returning_list > 0;
}

}  // namespace

Status Session::ParseMessage(std::string_view body) {
  std::optional<ParseRequest> request = DecodeParse(body);
  if (!request) return Malformed();
  auto& [name, statement] = *request;
  if (!name.empty() && state_.statements.contains(name))
    return Refuse(sqlstate::kDuplicateStatement, "prepared statement \"" + name + "\" already exists");
  TUSK_ASSIGN(const auto parsed, Parse(statement.sql));
  if (parsed.size() > 1) return Refuse(sqlstate::kSyntaxError, "cannot insert multiple commands into a prepared statement");
  state_.statements[name] = std::move(statement);
  channel_.Send('1', "");
  return OkStatus();
}

Status Session::BindMessage(std::string_view body) {
  std::optional<BindRequest> request = DecodeBind(body);
  if (!request) return Malformed();
  const std::string &name = request->portal, &from = request->statement;
  const auto found = state_.statements.find(from);
  if (found == state_.statements.end())
    return Refuse(sqlstate::kUndefinedStatement, "prepared statement \"" + from + "\" does not exist");
  Portal portal;
  const size_t count = request->values.size();
  for (size_t i = 0; i < count; ++i) {
    const uint32_t type = i < found->second.parameter_types.size() ? found->second.parameter_types[i] : 0;
    portal.parameters.push_back({std::move(request->values[i]), type == types::oid::kUnknown ? 0 : type, request->IsBinary(i)});
  }
  portal.formats = std::move(request->result_formats);
  TUSK_ASSIGN(const auto parsed, Parse(found->second.sql));
  if (!parsed.empty()) portal.statement = parsed[0];
  const size_t needed =
      portal.statement ? std::max(found->second.parameter_types.size(), static_cast<size_t>(portal.statement->parameters)) : 0;
  if (portal.statement && needed != portal.parameters.size()) {
    return Refuse(sqlstate::kProtocol, "bind message supplies " + std::to_string(count) +
                                           " parameters, but prepared statement \"" + from + "\" requires " +
                                           std::to_string(needed));
  }
  if (!name.empty() && portals_.contains(name))
    return Refuse(sqlstate::kDuplicateCursor, "cursor \"" + name + "\" already exists");
  portals_[name] = std::move(portal);
  channel_.Send('2', "");
  return OkStatus();
}

Result<dialect::ResultColumns> Session::DescribeStatement(const dialect::Statement& statement,
                                                          std::vector<engine::Parameter> parameters,
                                                          std::vector<types::Type>* parameter_types) {
  if (const auto* show = std::get_if<dialect::Show>(&statement.body)) {
    TUSK_ASSIGN(const Outcome outcome, Show(*show));
    return ColumnsOf(outcome.rows->columns());
  }
  if (const auto* fetch = std::get_if<dialect::Fetch>(&statement.body)) {
    const auto cursor = cursors_.find(fetch->name);
    return cursor == cursors_.end() || fetch->move ? dialect::ResultColumns()
                                                   : ColumnsOf(*cursor->second.rows, cursor->second.columns.get());
  }
  if (const auto* execute = std::get_if<dialect::Execute>(&statement.body)) {
    const auto prepared = state_.statements.find(execute->name);
    if (prepared == state_.statements.end()) return dialect::ResultColumns();
    TUSK_ASSIGN(const auto inner, Parse(prepared->second.sql));
    if (inner.empty() || std::holds_alternative<dialect::Execute>(inner[0]->body)) return dialect::ResultColumns();
    return DescribeStatement(*inner[0], DeclaredParameters(prepared->second, *inner[0]));
  }
  const bool is_explain = std::holds_alternative<std::shared_ptr<const dialect::Explain>>(statement.body);
  TUSK_TRY(engine_.SetTimeZone(SessionTime(state_)));
  Work work = NewWork("", {});
  if (const auto* hive = std::get_if<dialect::Hive>(&statement.body)) {
    const auto columns = DescribeHive(work, *hive, std::move(parameters), parameter_types);
    names_.ForgetMarks();
    TUSK_TRY(columns.status());
    return ColumnsOf(*columns);
  }
  const Result<analyzer::Analyzed> analyzed = AnalyzeWithParameters(work, statement, &parameters);
  names_.ForgetMarks();
  TUSK_TRY(analyzed.status());
  if (parameter_types != nullptr) *parameter_types = analyzed->parameters;
  if (is_explain) return dialect::ResultColumns{{{"QUERY PLAN", {types::oid::kText}}}};
  const auto* const query = std::get_if<dialect::Query>(&analyzed->statement.body);
  if (analyzed->columns || query == nullptr || query->into)
    return analyzed->columns ? *analyzed->columns : dialect::ResultColumns();
  // Only the engine's parser has accepted the query.
  const Result<engine::Description> described = engine_.Describe(query->sql);
  names_.ForgetMarks();
  TUSK_TRY(described.status());
  for (size_t i = 0; parameter_types != nullptr && i < std::min(parameter_types->size(), described->parameters.size()); ++i)
    (*parameter_types)[i] = types::TypeOfOid(described->parameters[i].oid).value_or(types::Type());
  return ColumnsOf(described->columns);
}

Status Session::DescribeMessage(std::string_view body) {
  if (body.empty()) return Malformed();
  const std::string name = DecodeTarget(body.substr(1)).name;
  TUSK_TRY(use_user_(state_.user));
  if (body[0] == 'S') {
    const auto found = state_.statements.find(name);
    if (found == state_.statements.end())
      return Refuse(sqlstate::kUndefinedStatement, "prepared statement \"" + name + "\" does not exist");
    TUSK_ASSIGN(const auto parsed, Parse(found->second.sql));
    const std::vector<engine::Parameter> declared =
        parsed.empty() ? std::vector<engine::Parameter>() : DeclaredParameters(found->second, *parsed[0]);
    std::vector<types::Type> resolved(declared.size());
    dialect::ResultColumns columns;
    if (!parsed.empty()) {
      TUSK_ASSIGN(columns, DescribeStatement(*parsed[0], declared, &resolved));
    }
    std::string oids;
    PutShort(static_cast<int>(declared.size()), &oids);
    for (size_t i = 0; i < declared.size(); ++i) {
      const bool is_declared = declared[i].type != 0 && declared[i].type != types::oid::kUnknown;
      AppendBigEndian32(is_declared                            ? declared[i].type
                        : resolved[i].Is(types::oid::kUnknown) ? types::oid::kText
                                                               : types::ClientOid(resolved[i]),
                        &oids);
    }
    channel_.Send('t', oids);
    SendColumns(columns, {});
    return OkStatus();
  }
  const auto found = portals_.find(name);
  if (found == portals_.end()) {
    const auto cursor = cursors_.find(name);
    if (cursor == cursors_.end()) return Refuse(sqlstate::kUndefinedCursor, "portal \"" + name + "\" does not exist");
    return SendColumns(ColumnsOf(*cursor->second.rows, cursor->second.columns.get()), {}), OkStatus();
  }
  Portal& portal = found->second;
  if (!portal.statement) return channel_.Send('n', ""), OkStatus();
  // A query begins now: its columns are known with it, and Execute follows.
  if (std::holds_alternative<dialect::Query>(portal.statement->body) && !std::get<dialect::Query>(portal.statement->body).into &&
      !portal.outcome) {
    const bool takes_all = channel_.IsNext('E', name + std::string(5, '\0'));
    TUSK_ASSIGN(portal.outcome, Execute(portal.statement, portal.parameters, true, !takes_all));
  }
  if (portal.outcome && portal.outcome->rows)
    return SendColumns(ColumnsOf(*portal.outcome->rows, portal.outcome->columns.get()), portal.formats), OkStatus();
  if (!MayReturnRows(*portal.statement)) return channel_.Send('n', ""), OkStatus();
  TUSK_ASSIGN(const dialect::ResultColumns columns, DescribeStatement(*portal.statement, portal.parameters));
  SendColumns(columns, portal.formats);
  return OkStatus();
}

Status Session::ExecuteMessage(std::string_view body) {
  const auto [name, most] = DecodeTarget(body);
  const auto found = portals_.find(name);
  if (found == portals_.end()) return Refuse(sqlstate::kUndefinedCursor, "portal \"" + name + "\" does not exist");
  Portal& portal = found->second;
  if (!portal.statement) return channel_.Send('I', ""), OkStatus();
  if (!portal.outcome) {
    // The usual case is one statement before Sync: it is committed before the client hears that it is done. Several are one transaction.
    TUSK_ASSIGN(portal.outcome, Execute(portal.statement, portal.parameters, channel_.next() == 'S', most > 0));
  }
  if (portal.outcome->rows) {
    std::vector<int16_t> formats(portal.outcome->rows->columns().size(),
                                 portal.formats.size() == 1 ? portal.formats[0] : int16_t{0});
    if (portal.formats.size() > 1)
      std::copy_n(portal.formats.begin(), std::min(formats.size(), portal.formats.size()), formats.begin());
    portal.outcome->rows->SetFormats(std::move(formats));
    TUSK_ASSIGN(const bool all, SendRows(*portal.outcome, &portal.in_chunk, &portal.at, &portal.sent,
                                         most > 0 ? portal.sent + static_cast<uint64_t>(most) : UINT64_MAX));
    if (!all) return channel_.Send('s', ""), OkStatus();
  }
  Complete(*portal.outcome, portal.sent);
  portals_.erase(found);
  return OkStatus();
}

void Session::CloseMessage(std::string_view body) {
  if (!body.empty()) {
    const std::string name = DecodeTarget(body.substr(1)).name;
    body[0] == 'S' ? state_.statements.erase(name) : portals_.erase(name);
  }
  channel_.Send('3', "");
}

}  // namespace tusk::sql::worker
