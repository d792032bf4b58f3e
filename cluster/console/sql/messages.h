// The parts that the JSON requests and responses of docs/console/api.md have in common.
//
// Errors: kInvalidArgument. Thread: pure functions.
#pragma once

#include <libpq-fe.h>

#include <boost/json.hpp>
#include <string>
#include <string_view>

#include "common/base/result.h"
#include "common/http/http_server.h"
#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::console {

namespace json = boost::json;

inline constexpr size_t kMaxSqlRequestBytes = 1 << 20;

json::array ColumnsJson(const PGresult* result);
json::array RowJson(const PGresult* result, int row);
// Returns {"columns", "rows"}.
json::object TableJson(const PGresult* result);
// Returns an object for each row, with the names of the columns as keys. Booleans are those of JSON.
json::array ObjectsJson(const PGresult* result);

json::object ErrorJson(const sql::SqlError& error);
// An error of the gateway is a 400, and kAborted a 409.
http::Response ErrorResponse(const Status& status);

// An empty body is an empty object.
Result<json::object> ParseRequestBody(std::string_view body);
Status CheckMembers(const json::object& object, std::initializer_list<std::string_view> known);
// Refuses text that libpq or the gateway would not take whole. `what` names it in the error.
Status CheckSqlText(std::string_view value, std::string_view what);
Result<std::string> TextMember(const json::object& object, std::string_view name);

// Returns an id that nobody can guess.
std::string NewId();

}  // namespace tusk::console
