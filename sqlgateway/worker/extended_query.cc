// The extended protocol: Parse, Bind, Describe, Execute, Close.
#include <algorithm>
#include <cstdlib>
#include <utility>

#include "common/base/byte_codec.h"
#include "common/base/try.h"
#include "sqlgateway/warehouse/field_properties.h"
#include "sqlgateway/worker/row_changes.h"
#include "sqlgateway/worker/session.h"
#include "sqlgateway/worker/wire.h"

namespace tusk::sql::worker {
namespace {

int16_t Short(ByteReader* in) {
  const std::string_view bytes = in->Rest().substr(0, 2);
  if (!in->Skip(2)) return 0;
  return static_cast<int16_t>(static_cast<uint8_t>(bytes[0]) << 8 | static_cast<uint8_t>(bytes[1]));
}
int32_t Long(ByteReader* in) {
  const std::string_view bytes = in->Rest().substr(0, 4);
  return in->Skip(4) ? static_cast<int32_t>(BigEndian32(bytes)) : 0;
}
std::string Text(ByteReader* in) {
  const size_t end = in->Rest().find('\0');
  const std::string text(in->Rest().substr(0, end));
  in->Skip(end == std::string_view::npos ? in->left() + 1 : end + 1);
  return text;
}
Status Malformed() { return Refuse(sqlstate::kProtocol, "invalid message format"); }

// The expressions of the first row of VALUES (a, b), (...).
std::vector<std::string> FirstValues(const std::string& sql) {
  std::vector<std::string> values;
  size_t at = sql.find('(');
  if (!sql.starts_with("VALUES") || at == sql.npos) return values;
  std::string value;
  int depth = 1;
  for (char quote = 0; ++at < sql.size();) {
    const char c = sql[at];
    if (quote != 0) {
      if (c == quote) quote = 0;
    } else if (c == '\'' || c == '"') {
      quote = c;
    } else if (c == '(' || c == '[') {
      ++depth;
    } else if ((c == ')' || c == ']') && --depth == 0) {
      break;
    } else if (c == ',' && depth == 1) {
      values.push_back(std::exchange(value, {}));
      while (at + 1 < sql.size() && sql[at + 1] == ' ') ++at;
      continue;
    }
    value += c;
  }
  values.push_back(std::move(value));
  return values;
}

}  // namespace

Status Session::ParseMessage(std::string_view body) {
  ByteReader in(body);
  const std::string name = Text(&in);
  PreparedStatement statement{Text(&in), {}};
  for (int left = Short(&in); left > 0 && in.ok(); --left) statement.parameter_types.push_back(static_cast<uint32_t>(Long(&in)));
  if (!in.AtEnd()) return Malformed();
  if (!name.empty() && state_.statements.contains(name))
    return Refuse(sqlstate::kDuplicateStatement, "prepared statement \"" + name + "\" already exists");
  text_ = statement.sql;
  TUSK_ASSIGN(const auto parsed, Parse(statement.sql));
  if (parsed.size() > 1) return Refuse(sqlstate::kSyntaxError, "cannot insert multiple commands into a prepared statement");
  state_.statements[name] = std::move(statement);
  channel_.Send('1', "");
  return OkStatus();
}

Status Session::BindMessage(std::string_view body) {
  ByteReader in(body);
  const std::string name = Text(&in), from = Text(&in);
  const auto found = state_.statements.find(from);
  if (found == state_.statements.end())
    return Refuse(sqlstate::kUndefinedStatement, "prepared statement \"" + from + "\" does not exist");
  std::vector<int16_t> formats;
  for (int left = Short(&in); left > 0 && in.ok(); --left) formats.push_back(Short(&in));
  Portal portal;
  const int count = static_cast<uint16_t>(Short(&in));
  for (int i = 0; i < count && in.ok(); ++i) {
    engine::Parameter parameter;
    const size_t at = static_cast<size_t>(i);
    parameter.binary = formats.size() == 1 ? formats[0] == 1 : at < formats.size() && formats[at] == 1;
    if (at < found->second.parameter_types.size()) parameter.type = found->second.parameter_types[at];
    if (parameter.type == 705) parameter.type = 0;
    if (const int32_t length = Long(&in); length >= 0) {
      parameter.value = in.Rest().substr(0, static_cast<size_t>(length));
      if (!in.Skip(static_cast<size_t>(length))) return Malformed();
    }
    portal.parameters.push_back(std::move(parameter));
  }
  for (int left = Short(&in); left > 0 && in.ok(); --left) portal.formats.push_back(Short(&in));
  if (!in.AtEnd()) return Malformed();
  TUSK_ASSIGN(const auto parsed, Parse(found->second.sql));
  if (!parsed.empty()) portal.statement = parsed[0];
  if (portal.statement && portal.statement->parameters != count) {
    return Refuse(sqlstate::kProtocol, "bind message supplies " + std::to_string(count) +
                                           " parameters, but prepared statement \"" + from + "\" requires " +
                                           std::to_string(portal.statement->parameters));
  }
  if (!name.empty() && portals_.contains(name))
    return Refuse(sqlstate::kDuplicateCursor, "cursor \"" + name + "\" already exists");
  // A binary value without a type means the type that the server would have told.
  const bool asks = std::any_of(portal.parameters.begin(), portal.parameters.end(),
                                [](const auto& parameter) { return parameter.type == 0 && parameter.value; });
  if (asks && portal.statement) {
    std::vector<engine::Type> types;
    TUSK_TRY(use_user_(state_.user));
    if (ColumnsOf(*portal.statement, &types).ok()) {
      for (size_t i = 0; i < std::min(types.size(), portal.parameters.size()); ++i) {
        if (portal.parameters[i].type == 0 && (portal.parameters[i].binary || types[i].oid != 25))
          portal.parameters[i].type = types[i].oid;
      }
    }
  }
  portals_[name] = std::move(portal);
  channel_.Send('2', "");
  return OkStatus();
}

Result<std::vector<engine::Column>> Session::ColumnsOf(const dialect::Statement& statement,
                                                       std::vector<engine::Type>* parameters) {
  if (const auto* steps = std::get_if<dialect::Steps>(&statement.body)) return ColumnsOfSteps(statement, *steps, parameters);
  std::string sql;
  const auto returning = [&](const dialect::Name& table, const std::string& alias,
                             const std::string& list) -> Result<std::string> {
    if (list.empty()) return std::string();
    Work work = NewWork("", {});
    TUSK_ASSIGN(const warehouse::Target target, warehouse::OpenTarget(work, table));
    return "SELECT " + list + " FROM (SELECT * EXCLUDE (tusk_file, file_row_number) FROM " + warehouse::RowSource(work, target) +
           ") AS " + engine::QuoteName(alias.empty() ? table.name : alias);
  };
  std::vector<engine::Column> columns;
  if (const auto* query = std::get_if<dialect::Query>(&statement.body)) {
    sql = query->sql;
  } else if (const auto* insert = std::get_if<dialect::Insert>(&statement.body)) {
    TUSK_ASSIGN(sql, returning(insert->table, insert->alias, insert->returning));
  } else if (const auto* update = std::get_if<dialect::Update>(&statement.body)) {
    TUSK_ASSIGN(sql, returning(update->table, update->alias, update->returning));
  } else if (const auto* erase = std::get_if<dialect::Delete>(&statement.body)) {
    TUSK_ASSIGN(sql, returning(erase->table, erase->alias, erase->returning));
  } else if (const auto* show = std::get_if<dialect::Show>(&statement.body)) {
    TUSK_ASSIGN(const Outcome outcome, Show(*show));
    columns = outcome.rows->columns();
  } else if (std::holds_alternative<std::shared_ptr<const dialect::Explain>>(statement.body)) {
    columns.push_back({"QUERY PLAN", {}, "VARCHAR"});
  } else if (const auto* fetch = std::get_if<dialect::Fetch>(&statement.body)) {
    if (const auto cursor = cursors_.find(fetch->name); cursor != cursors_.end() && !fetch->move)
      columns = cursor->second.rows->columns();
  } else if (const auto* execute = std::get_if<dialect::Execute>(&statement.body)) {
    if (const auto prepared = state_.statements.find(execute->name); prepared != state_.statements.end()) {
      TUSK_ASSIGN(const auto inner, Parse(prepared->second.sql));
      if (!inner.empty()) return ColumnsOf(*inner[0], nullptr);
    }
  }
  std::vector<engine::Type> found;
  if (!sql.empty()) {
    auto description = engine_.Describe(sql);
    names_.ForgetMarks();
    TUSK_TRY(description.status());
    columns = std::move(description->columns);
    found = std::move(description->parameters);
  }
  if (parameters != nullptr) TUSK_TRY(WrittenTypes(statement, &found));
  if (parameters != nullptr) {
    parameters->assign(static_cast<size_t>(statement.parameters), engine::Type());
    for (size_t i = 0; i < parameters->size(); ++i) {
      if (i < found.size() && found[i].oid != 0) {
        (*parameters)[i] = found[i];
      } else if (i < statement.parameter_types.size() && !statement.parameter_types[i].empty()) {
        const auto facts = engine_.Facts(statement.parameter_types[i]);
        if (facts.ok()) (*parameters)[i] = facts->client;
      }
    }
  }
  return columns;
}

// Each step is described with empty tables in the place of what those before it give.
Result<std::vector<engine::Column>> Session::ColumnsOfSteps(const dialect::Statement& statement, const dialect::Steps& steps,
                                                            std::vector<engine::Type>* parameters) {
  if (parameters != nullptr) parameters->assign(static_cast<size_t>(statement.parameters), engine::Type());
  Result<std::vector<engine::Column>> columns = std::vector<engine::Column>();
  for (const dialect::Step& step : steps.steps) {
    dialect::Statement alone;
    alone.parameters = statement.parameters;
    alone.parameter_types = statement.parameter_types;
    alone.body = std::visit([](const auto& body) { return dialect::Body(body); }, step.body);
    std::vector<engine::Type> types;
    columns = ColumnsOf(alone, parameters == nullptr ? nullptr : &types);
    if (!columns.ok()) break;
    for (size_t i = 0; i < types.size(); ++i) {
      if ((*parameters)[i] == engine::Type()) (*parameters)[i] = types[i];  // text is what nobody knows
    }
    std::string list;
    for (size_t i = 0; i < columns->size(); ++i) {
      const std::string& name = i < step.columns.size() ? step.columns[i] : (*columns)[i].name;
      list += (i == 0 ? "" : ", ") + ("CAST(NULL AS " + (*columns)[i].engine_type) + ") AS " + engine::QuoteName(name);
    }
    if (step.rows.empty() || list.empty()) continue;
    const Status made = engine_.Execute("CREATE OR REPLACE TEMP TABLE " + step.rows + " AS SELECT " + list + " LIMIT 0");
    if (!made.ok()) {
      columns = made;
      break;
    }
  }
  ForgetChanges(engine_, steps.steps.size());
  return columns;
}

// A parameter that is written as it is has its column's type; what it is compared with, the engine tells.
Status Session::WrittenTypes(const dialect::Statement& statement, std::vector<engine::Type>* types) {
  types->resize(static_cast<size_t>(statement.parameters), engine::Type{0, -1, -1});
  const auto merge = [&](const std::string& sql) {
    const auto description = engine_.Describe(sql);
    for (size_t i = 0; description.ok() && i < std::min(types->size(), description->parameters.size()); ++i) {
      if ((*types)[i].oid == 0) (*types)[i] = description->parameters[i];
    }
  };
  const auto note = [&](const std::string& value, const tables::Field& field) {
    if (value.size() < 2 || value[0] != '$' || value.find_first_not_of("0123456789", 1) != value.npos) return;
    const size_t number = std::strtoull(value.c_str() + 1, nullptr, 10);
    if (number >= 1 && number <= types->size()) (*types)[number - 1] = warehouse::ClientType(field, engine_);
  };
  if (const auto* insert = std::get_if<dialect::Insert>(&statement.body); insert != nullptr && !insert->sql.empty()) {
    Work work = NewWork("", {});
    TUSK_ASSIGN(const warehouse::Target target, warehouse::OpenTarget(work, insert->table));
    TUSK_ASSIGN(const std::vector<size_t> places, warehouse::PlacesOf(target, insert->columns));
    const std::vector<std::string> values = FirstValues(insert->sql);
    for (size_t i = 0; i < std::min(values.size(), places.size()); ++i)
      note(values[i], target.snapshot->metadata.fields[places[i]]);
    merge(insert->sql);
  }
  if (const auto* update = std::get_if<dialect::Update>(&statement.body)) {
    Work work = NewWork("", {});
    TUSK_ASSIGN(const warehouse::Target target, warehouse::OpenTarget(work, update->table));
    for (const dialect::Assignment& assignment : update->assignments) {
      for (const tables::Field& field : target.snapshot->metadata.fields) {
        if (field.name == assignment.column) note(assignment.sql, field);
      }
    }
    const std::string alias = engine::QuoteName(update->alias.empty() ? update->table.name : update->alias);
    if (!update->where.empty())
      merge("SELECT 1 FROM " + warehouse::RowSource(work, target) + " AS " + alias +
            (update->from.empty() ? "" : ", " + update->from) + " WHERE " + update->where);
  }
  if (const auto* erase = std::get_if<dialect::Delete>(&statement.body); erase != nullptr && !erase->where.empty()) {
    Work work = NewWork("", {});
    TUSK_ASSIGN(const warehouse::Target target, warehouse::OpenTarget(work, erase->table));
    const std::string alias = engine::QuoteName(erase->alias.empty() ? erase->table.name : erase->alias);
    merge("SELECT 1 FROM " + warehouse::RowSource(work, target) + " AS " + alias +
          (erase->using_tables.empty() ? "" : ", " + erase->using_tables) + " WHERE " + erase->where);
  }
  names_.ForgetMarks();
  return OkStatus();
}

Status Session::DescribeMessage(std::string_view body) {
  if (body.empty()) return Malformed();
  ByteReader in(body.substr(1));
  const std::string name = Text(&in);
  TUSK_TRY(use_user_(state_.user));
  if (body[0] == 'S') {
    const auto found = state_.statements.find(name);
    if (found == state_.statements.end())
      return Refuse(sqlstate::kUndefinedStatement, "prepared statement \"" + name + "\" does not exist");
    text_ = found->second.sql;
    TUSK_ASSIGN(const auto parsed, Parse(found->second.sql));
    std::vector<engine::Type> parameters;
    std::vector<engine::Column> columns;
    if (!parsed.empty()) {
      TUSK_ASSIGN(columns, ColumnsOf(*parsed[0], &parameters));
    }
    std::string types;
    PutShort(static_cast<int>(parameters.size()), &types);
    for (size_t i = 0; i < parameters.size(); ++i) {
      const uint32_t given = i < found->second.parameter_types.size() ? found->second.parameter_types[i] : 0;
      AppendBigEndian32(given != 0 && given != 705 ? given : parameters[i].oid, &types);
    }
    channel_.Send('t', types);
    columns.empty() ? channel_.Send('n', "") : SendColumns(columns, {}, PlacesInResult(*parsed[0]));
    return OkStatus();
  }
  const auto found = portals_.find(name);
  if (found == portals_.end()) {
    const auto cursor = cursors_.find(name);
    if (cursor == cursors_.end()) return Refuse(sqlstate::kUndefinedCursor, "portal \"" + name + "\" does not exist");
    return SendColumns(cursor->second.rows->columns(), {}, cursor->second.places), OkStatus();
  }
  Portal& portal = found->second;
  if (!portal.statement) return channel_.Send('n', ""), OkStatus();
  // A query begins now: its columns are known with it, and Execute follows.
  if (std::holds_alternative<dialect::Query>(portal.statement->body) && !std::get<dialect::Query>(portal.statement->body).into &&
      !portal.outcome) {
    const bool takes_all = channel_.IsNext('E', name + std::string(5, '\0'));
    TUSK_ASSIGN(portal.outcome, Execute(portal.statement, portal.parameters, true, !takes_all));
    SendColumns(portal.outcome->rows->columns(), portal.formats, PlacesInResult(*portal.statement));
    return OkStatus();
  }
  TUSK_ASSIGN(const auto columns, ColumnsOf(*portal.statement, nullptr));
  columns.empty() ? channel_.Send('n', "") : SendColumns(columns, portal.formats, PlacesInResult(*portal.statement));
  return OkStatus();
}

Status Session::ExecuteMessage(std::string_view body) {
  ByteReader in(body);
  const std::string name = Text(&in);
  const int32_t most = Long(&in);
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
    ByteReader in(body.substr(1));
    const std::string name = Text(&in);
    body[0] == 'S' ? state_.statements.erase(name) : portals_.erase(name);
  }
  channel_.Send('3', "");
}

}  // namespace tusk::sql::worker
