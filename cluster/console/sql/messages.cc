#include "cluster/console/sql/messages.h"

#include <algorithm>
#include <cinttypes>
#include <cstdio>

#include "common/base/random.h"
#include "common/base/try.h"
#include "common/base/utf8.h"
#include "common/text/encoding.h"
#include "sqlgateway/tools/shell/postgres_types.h"
#include "sqlgateway/values/types/type.h"

namespace tusk::console {
namespace {

json::value CellJson(const PGresult* result, int row, int column) {
  if (PQgetisnull(result, row, column) != 0) return nullptr;
  const std::string_view value(PQgetvalue(result, row, column), static_cast<size_t>(PQgetlength(result, row, column)));
  return IsUtf8(value) ? json::string(value) : json::string(text::RepairUtf8(value));
}

int HttpStatusOf(Code code) {
  switch (code) {
    case Code::kInvalidArgument:
    case Code::kFailedPrecondition: return 400;
    case Code::kNotFound: return 404;
    case Code::kAborted: return 409;
    case Code::kQuotaExceeded: return 413;
    case Code::kResourceExhausted: return 429;
    case Code::kUnavailable: return 503;
    default: return 500;
  }
}

}  // namespace

json::array ColumnsJson(const PGresult* result) {
  json::array columns;
  for (int i = 0; i < PQnfields(result); ++i) {
    std::optional<sql::types::Type> type = sql::types::TypeOfOid(PQftype(result, i));
    if (type) type->modifier = PQfmod(result, i);
    columns.push_back(json::object{{"name", text::RepairUtf8(PQfname(result, i))},
                                   {"type", type ? sql::types::DisplayName(*type, true) : "user-defined"},
                                   {"is_number", sql::shell::IsNumber(PQftype(result, i))}});
  }
  return columns;
}

json::array RowJson(const PGresult* result, int row) {
  json::array values;
  values.reserve(static_cast<size_t>(PQnfields(result)));
  for (int i = 0; i < PQnfields(result); ++i) values.push_back(CellJson(result, row, i));
  return values;
}

json::object TableJson(const PGresult* result) {
  json::array rows;
  for (int i = 0; i < PQntuples(result); ++i) rows.push_back(RowJson(result, i));
  json::object table;
  table["columns"] = ColumnsJson(result);
  table["rows"] = std::move(rows);
  return table;
}

json::array ObjectsJson(const PGresult* result) {
  json::array objects;
  for (int row = 0; row < PQntuples(result); ++row) {
    json::object object;
    for (int i = 0; i < PQnfields(result); ++i) {
      json::value& value = object[PQfname(result, i)] = CellJson(result, row, i);
      if (PQftype(result, i) == sql::shell::kBoolOid && !value.is_null()) value = value.get_string() == "t";
    }
    objects.push_back(std::move(object));
  }
  return objects;
}

json::object ErrorJson(const sql::SqlError& error) {
  json::object object{{"message", text::RepairUtf8(error.message)}};
  if (!error.code.empty()) object["code"] = error.code;
  if (!error.detail.empty()) object["detail"] = text::RepairUtf8(error.detail);
  if (!error.hint.empty()) object["hint"] = text::RepairUtf8(error.hint);
  return object;
}

http::Response ErrorResponse(const Status& status) {
  const sql::SqlError error =
      status.code() == Code::kFailedPrecondition ? sql::FromStatus(status) : sql::SqlError{"", status.message()};
  return http::Response::Json(json::serialize(json::object{{"error", ErrorJson(error)}}), HttpStatusOf(status.code()));
}

Result<json::object> ParseRequestBody(std::string_view body) {
  if (body.empty()) return json::object();
  boost::system::error_code error;
  json::value value = json::parse(body, error, {}, {.max_depth = 8});
  if (error) return InvalidArgument("the request is not valid JSON: " + error.message());
  if (!value.is_object()) return InvalidArgument("the request must be a JSON object");
  return std::move(value.get_object());
}

Status CheckMembers(const json::object& object, std::initializer_list<std::string_view> known) {
  for (const auto& member : object) {
    if (std::ranges::count(known, std::string_view(member.key())) == 0)
      return InvalidArgument("the request has the unknown member \"" + std::string(member.key().substr(0, 100)) + "\"");
  }
  return OkStatus();
}

Status CheckSqlText(std::string_view value, std::string_view what) {
  if (IsUtf8(value) && value.find('\0') == value.npos) return OkStatus();
  return InvalidArgument("\"" + std::string(what) + "\" has a zero byte or is not valid Unicode");
}

Result<std::string> TextMember(const json::object& object, std::string_view name) {
  const json::value* const value = object.if_contains(name);
  if (value == nullptr || !value->is_string()) return InvalidArgument("the request needs a string \"" + std::string(name) + "\"");
  TUSK_TRY(CheckSqlText(value->get_string(), name));
  return std::string(value->get_string());
}

std::string NewId() {
  char id[33];
  std::snprintf(id, sizeof id, "%016" PRIx64 "%016" PRIx64, SecureRandom64(), SecureRandom64());
  return id;
}

}  // namespace tusk::console
