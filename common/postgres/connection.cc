#include "common/postgres/connection.h"

#include <dlfcn.h>

#include <algorithm>

namespace tusk::pq {
namespace {

// A part of libpq's stable interface. Declaring it here keeps libpq's headers out of the build.
struct Libpq {
  static constexpr int kConnectionOk = 0, kCopyIn = 4, kBadResponse = 5, kFatalError = 7;

  void* (*conninfo_parse)(const char* connection, char** error) = nullptr;
  void (*conninfo_free)(void* options) = nullptr;
  pg_conn* (*connect)(const char* const* keywords, const char* const* values, int expand_dbname) = nullptr;
  int (*status)(const pg_conn* connection) = nullptr;
  char* (*error_message)(const pg_conn* connection) = nullptr;
  void (*finish)(pg_conn* connection) = nullptr;
  pg_result* (*exec)(pg_conn* connection, const char* sql) = nullptr;
  pg_result* (*exec_params)(pg_conn* connection, const char* sql, int count, const unsigned* types, const char* const* values,
                            const int* lengths, const int* formats, int result_format) = nullptr;
  int (*result_status)(const pg_result* result) = nullptr;
  char* (*result_message)(const pg_result* result) = nullptr;
  char* (*error_field)(const pg_result* result, int field) = nullptr;
  int (*rows)(const pg_result* result) = nullptr;
  int (*fields)(const pg_result* result) = nullptr;
  int (*is_null)(const pg_result* result, int row, int field) = nullptr;
  char* (*value)(const pg_result* result, int row, int field) = nullptr;
  void (*clear)(pg_result* result) = nullptr;
  int (*put_copy_data)(pg_conn* connection, const char* bytes, int count) = nullptr;
  int (*put_copy_end)(pg_conn* connection, const char* error) = nullptr;
  pg_result* (*get_result)(pg_conn* connection) = nullptr;
};

std::optional<Libpq> LoadLibpq() {
  void* const library = ::dlopen("libpq.so.5", RTLD_NOW | RTLD_LOCAL);
  if (library == nullptr) return std::nullopt;
  const auto find = [library]<class Function>(const char* name, Function* function) {
    *function = reinterpret_cast<Function>(::dlsym(library, name));
    return *function != nullptr;
  };
  Libpq api;
  const bool has_all = find("PQconninfoParse", &api.conninfo_parse) && find("PQconninfoFree", &api.conninfo_free) &&
                       find("PQconnectdbParams", &api.connect) && find("PQstatus", &api.status) &&
                       find("PQerrorMessage", &api.error_message) && find("PQfinish", &api.finish) && find("PQexec", &api.exec) &&
                       find("PQexecParams", &api.exec_params) && find("PQresultStatus", &api.result_status) &&
                       find("PQresultErrorMessage", &api.result_message) && find("PQresultErrorField", &api.error_field) &&
                       find("PQntuples", &api.rows) && find("PQnfields", &api.fields) && find("PQgetisnull", &api.is_null) &&
                       find("PQgetvalue", &api.value) && find("PQclear", &api.clear) &&
                       find("PQputCopyData", &api.put_copy_data) && find("PQputCopyEnd", &api.put_copy_end) &&
                       find("PQgetResult", &api.get_result);
  return has_all ? std::optional(api) : std::nullopt;
}

// A function that is given a handle need not check this, since only libpq makes handles.
const std::optional<Libpq>& LoadedLibpq() {
  static const std::optional<Libpq> api = LoadLibpq();
  return api;
}

Status LibpqIsMissing() {
  return {Code::kUnimplemented, "PostgreSQL's client library libpq.so.5 cannot be loaded; install the package libpq5"};
}

std::string WithoutLineEnd(std::string message) {
  while (message.ends_with('\n')) message.pop_back();
  return message;
}

}  // namespace

void Deleter::operator()(pg_conn* connection) const { LoadedLibpq()->finish(connection); }
void Deleter::operator()(pg_result* result) const { LoadedLibpq()->clear(result); }

ParameterArrays::ParameterArrays(const Parameters& parameters) {
  for (const auto& [keyword, value] : parameters) {
    keywords.push_back(keyword.c_str());
    values.push_back(value.c_str());
  }
  keywords.push_back(nullptr);
  values.push_back(nullptr);
}

// libpq looks for these in the environment and the home directory unless they have a value.
void IgnoreAccountCredentials(Parameters* parameters) {
  // The password comes first, so that the caller's own overrides it.
  parameters->emplace(parameters->begin(), "password", "none");
  // No file can have this path.
  parameters->emplace_back("sslcert", "/dev/null/none");
  parameters->emplace_back("gssencmode", "disable");
}

Status CheckConnectionString(const std::string& text) {
  if (!LoadedLibpq()) return LibpqIsMissing();
  void* const options = LoadedLibpq()->conninfo_parse(text.c_str(), nullptr);
  if (options == nullptr) {
    return InvalidArgument(
        "the connection string is malformed or has an unknown keyword; write \"host=HOST dbname=NAME user=USER\" or "
        "\"postgresql://USER@HOST/NAME\"");
  }
  LoadedLibpq()->conninfo_free(options);
  return OkStatus();
}

Result<ConnectionPointer> Connect(const Parameters& parameters, Dbname dbname) {
  if (!LoadedLibpq()) return LibpqIsMissing();
  const ParameterArrays arrays(parameters);
  ConnectionPointer connection(
      LoadedLibpq()->connect(arrays.keywords.data(), arrays.values.data(), dbname == Dbname::kMayBeConnectionString));
  if (connection == nullptr) return ResourceExhausted("there is no memory for a connection");
  return connection;
}

bool IsConnected(const pg_conn* connection) { return LoadedLibpq()->status(connection) == Libpq::kConnectionOk; }

ResultPointer Execute(pg_conn* connection, const std::string& sql, const std::vector<Value>& parameters) {
  const Libpq& api = *LoadedLibpq();
  if (parameters.empty()) return ResultPointer(api.exec(connection, sql.c_str()));
  std::vector<const char*> values;
  values.reserve(parameters.size());
  for (const Value& parameter : parameters) values.push_back(parameter ? parameter->c_str() : nullptr);
  return ResultPointer(
      api.exec_params(connection, sql.c_str(), static_cast<int>(values.size()), nullptr, values.data(), nullptr, nullptr, 0));
}

Result<ResultPointer> CopyIn(pg_conn* connection, const std::string& sql, const std::function<Result<std::string>()>& next) {
  constexpr size_t kMessageBytes = 1 << 20;
  const Libpq& api = *LoadedLibpq();
  ResultPointer result(api.exec(connection, sql.c_str()));
  if (api.result_status(result.get()) != Libpq::kCopyIn) return result;
  Status read;
  for (bool is_open = true; is_open;) {
    const Result<std::string> bytes = next();
    read = bytes.status();
    if (!bytes.ok() || bytes->empty()) break;
    for (size_t at = 0; is_open && at < bytes->size(); at += kMessageBytes)
      is_open =
          api.put_copy_data(connection, bytes->data() + at, static_cast<int>(std::min(kMessageBytes, bytes->size() - at))) == 1;
    if (!is_open) read = Unavailable("cannot send the data of COPY: " + ErrorMessage(connection));
  }
  api.put_copy_end(connection, read.ok() ? nullptr : "the client cannot send all data");
  result.reset(api.get_result(connection));
  // A connection that has broken would stay in the COPY for ever.
  if (api.result_status(result.get()) == Libpq::kCopyIn) return Unavailable("cannot end COPY: " + ErrorMessage(connection));
  while (const ResultPointer further{api.get_result(connection)}) continue;
  if (!read.ok()) return read;
  return result;
}

bool HasFailed(const pg_result* result) {
  const int status = LoadedLibpq()->result_status(result);
  return status == Libpq::kFatalError || status == Libpq::kBadResponse;
}

std::vector<std::vector<Value>> RowsOf(const pg_result* result) {
  const Libpq& api = *LoadedLibpq();
  const int row_count = api.rows(result), field_count = api.fields(result);
  std::vector<std::vector<Value>> rows(row_count, std::vector<Value>(field_count));
  for (int row = 0; row < row_count; ++row) {
    for (int field = 0; field < field_count; ++field) {
      if (api.is_null(result, row, field) == 0) rows[row][field] = api.value(result, row, field);
    }
  }
  return rows;
}

std::string ErrorMessage(const pg_conn* connection) { return WithoutLineEnd(LoadedLibpq()->error_message(connection)); }
std::string ErrorMessage(const pg_result* result) { return WithoutLineEnd(LoadedLibpq()->result_message(result)); }

// Source: PostgreSQL 15, "Error and Notice Message Fields".
Diagnostics DiagnosticsOf(const pg_result* result) {
  const auto field = [result](char code) {
    const char* const value = LoadedLibpq()->error_field(result, code);
    return std::string(value == nullptr ? "" : value);
  };
  return {.sqlstate = field('C'),
          .message = field('M'),
          .detail = field('D'),
          .hint = field('H'),
          .position = field('P'),
          .routine = field('R')};
}

}  // namespace tusk::pq
