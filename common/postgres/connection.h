// Connections and results of libpq, for PostgreSQL and for Tusk's SQL gateway.
//
// libpq is loaded when it is first needed, so a program that uses only this header starts without it. A program that links the shared
// libpq gets that same copy, and may pass the handles to all functions of <libpq-fe.h>.
//
// Errors: kUnimplemented: libpq is not installed. Callers turn a server's errors into their own codes and messages.
// Thread: one at a time for each connection; blocks.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "common/base/result.h"

// These are libpq's PGconn and PGresult.
struct pg_conn;
struct pg_result;

namespace tusk::pq {

struct Deleter {
  void operator()(pg_conn* connection) const;
  void operator()(pg_result* result) const;
};
using ConnectionPointer = std::unique_ptr<pg_conn, Deleter>;
using ResultPointer = std::unique_ptr<pg_result, Deleter>;

// libpq's keywords with their values. For each keyword, the last value that is not empty counts.
using Parameters = std::vector<std::pair<std::string, std::string>>;

// The arrays that libpq takes. They point into the parameters.
struct ParameterArrays {
  explicit ParameterArrays(const Parameters& parameters);
  std::vector<const char*> keywords, values;
};

// Keeps libpq from logging in with the password, certificate or Kerberos ticket of the account that runs this process.
// A daemon needs this when it connects on behalf of a user.
void IgnoreAccountCredentials(Parameters* parameters);

// Returns kInvalidArgument unless the text is a connection string or URI. The message never quotes it, as it may have a password.
Status CheckConnectionString(const std::string& text);

enum class Dbname { kNameOnly, kMayBeConnectionString };
// Also returns a connection that has failed, so that the caller can ask why. Check it with IsConnected.
Result<ConnectionPointer> Connect(const Parameters& parameters, Dbname dbname);
bool IsConnected(const pg_conn* connection);

// A value in its text form, or NULL.
using Value = std::optional<std::string>;
// Without parameters, `sql` may have several statements, and the last result is returned. A parameter must not contain a NUL.
// The result is null if nothing could be sent, which the functions below treat as a failure.
ResultPointer Execute(pg_conn* connection, const std::string& sql, const std::vector<Value>& parameters = {});
// Runs COPY ... FROM STDIN. `next` returns the next bytes, and none at the end. Its error aborts the COPY, and is returned.
Result<ResultPointer> CopyIn(pg_conn* connection, const std::string& sql, const std::function<Result<std::string>()>& next);
bool HasFailed(const pg_result* result);
std::vector<std::vector<Value>> RowsOf(const pg_result* result);

// These return libpq's whole message, without the line end that follows it.
std::string ErrorMessage(const pg_conn* connection);
std::string ErrorMessage(const pg_result* result);

// The fields of an error or a notice. All are empty if the error is libpq's own, such as a lost connection.
struct Diagnostics {
  std::string sqlstate, message, detail, hint, position, routine;
};
Diagnostics DiagnosticsOf(const pg_result* result);

}  // namespace tusk::pq
