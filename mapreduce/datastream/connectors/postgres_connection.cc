#include "mapreduce/datastream/connectors/postgres_connection.h"

#include <dlfcn.h>

#include <algorithm>

#include "common/base/try.h"
#include "common/text/ascii.h"

namespace tusk::stream {
namespace {

// The part of libpq's stable interface that the sink uses. Declaring it here keeps libpq's headers out of the build.
struct Libpq {
  static constexpr int kConnectionOk = 0, kCommandOk = 1, kTuplesOk = 2;
  static constexpr int kSqlState = 'C', kMessage = 'M', kDetail = 'D', kRoutine = 'R';

  void* (*conninfo_parse)(const char* connection, char** error) = nullptr;
  void (*conninfo_free)(void* options) = nullptr;
  void* (*connect)(const char* const* keywords, const char* const* values, int expand_dbname) = nullptr;
  int (*status)(const void* connection) = nullptr;
  char* (*error_message)(const void* connection) = nullptr;
  void (*finish)(void* connection) = nullptr;
  void* (*exec)(void* connection, const char* sql) = nullptr;
  void* (*exec_params)(void* connection, const char* sql, int count, const unsigned* types, const char* const* values,
                       const int* lengths, const int* formats, int result_format) = nullptr;
  int (*result_status)(const void* result) = nullptr;
  char* (*error_field)(const void* result, int field) = nullptr;
  int (*rows)(const void* result) = nullptr;
  int (*fields)(const void* result) = nullptr;
  char* (*value)(const void* result, int row, int field) = nullptr;
  void (*clear)(void* result) = nullptr;
};

std::optional<Libpq> LoadLibpq() {
  void* const library = ::dlopen("libpq.so.5", RTLD_NOW | RTLD_LOCAL);
  if (library == nullptr) return std::nullopt;
  const auto find = [library]<class Function>(const char* name, Function* function) {
    *function = reinterpret_cast<Function>(::dlsym(library, name));
    return *function != nullptr;
  };
  Libpq pq;
  const bool has_all = find("PQconninfoParse", &pq.conninfo_parse) && find("PQconninfoFree", &pq.conninfo_free) &&
                       find("PQconnectdbParams", &pq.connect) && find("PQstatus", &pq.status) &&
                       find("PQerrorMessage", &pq.error_message) && find("PQfinish", &pq.finish) && find("PQexec", &pq.exec) &&
                       find("PQexecParams", &pq.exec_params) && find("PQresultStatus", &pq.result_status) &&
                       find("PQresultErrorField", &pq.error_field) && find("PQntuples", &pq.rows) &&
                       find("PQnfields", &pq.fields) && find("PQgetvalue", &pq.value) && find("PQclear", &pq.clear);
  return has_all ? std::optional(pq) : std::nullopt;
}

const std::optional<Libpq>& LoadedLibpq() {
  static const std::optional<Libpq> pq = LoadLibpq();
  return pq;
}

std::string LibpqMessage(const void* connection) {
  std::string message(text::Trim(LoadedLibpq()->error_message(connection)));
  std::erase(message, '\t');
  std::ranges::replace(message, '\n', ' ');
  return message;
}

}  // namespace

Result<std::unique_ptr<PostgresConnection>> PostgresConnection::Open(const std::string& connection) {
  if (!LoadedLibpq())
    return Status(Code::kUnimplemented, "PostgreSQL's client library libpq.so.5 cannot be loaded; install the package libpq5");
  const Libpq& pq = *LoadedLibpq();
  // libpq's own message would quote the string, and with it a password.
  void* const options = pq.conninfo_parse(connection.c_str(), nullptr);
  if (options == nullptr) {
    return InvalidArgument(
        "the connection string is malformed or has an unknown keyword; write \"host=HOST dbname=NAME user=USER\" or "
        "\"postgresql://USER@HOST/NAME\"");
  }
  pq.conninfo_free(options);
  // The string overrides what stands before dbname. The timeouts end a wait for a machine that has vanished.
  const char* const keywords[] = {"fallback_application_name",
                                  "connect_timeout",
                                  "keepalives_idle",
                                  "keepalives_interval",
                                  "keepalives_count",
                                  "tcp_user_timeout",
                                  "dbname",
                                  "client_encoding",
                                  nullptr};
  const char* const values[] = {"tusk stream", "10", "10", "5", "4", "30000", connection.c_str(), "UTF8", nullptr};
  std::unique_ptr<PostgresConnection> opened(new PostgresConnection(pq.connect(keywords, values, /*expand_dbname=*/1)));
  if (pq.status(opened->handle_) != Libpq::kConnectionOk) return IoError(LibpqMessage(opened->handle_));
  return opened;
}

PostgresConnection::~PostgresConnection() { LoadedLibpq()->finish(handle_); }

Result<std::vector<std::string>> PostgresConnection::Run(const std::string& sql, const std::vector<PostgresValue>& parameters) {
  const Libpq& pq = *LoadedLibpq();
  std::vector<const char*> values;
  for (const PostgresValue& parameter : parameters) values.push_back(parameter ? parameter->c_str() : nullptr);
  const std::unique_ptr<void, void (*)(void*)> result(
      values.empty()
          ? pq.exec(handle_, sql.c_str())
          : pq.exec_params(handle_, sql.c_str(), static_cast<int>(values.size()), nullptr, values.data(), nullptr, nullptr, 0),
      pq.clear);
  const int status = pq.result_status(result.get());
  if (status == Libpq::kCommandOk || status == Libpq::kTuplesOk) {
    std::vector<std::string> row;
    for (int field = 0; pq.rows(result.get()) > 0 && field < pq.fields(result.get()); ++field)
      row.emplace_back(pq.value(result.get(), 0, field));
    return row;
  }
  const auto part = [&](int field) {
    const char* const value = pq.error_field(result.get(), field);
    return std::string(value == nullptr ? "" : value);
  };
  sqlstate_ = part(Libpq::kSqlState);
  routine_ = part(Libpq::kRoutine);
  if (sqlstate_.empty()) return IoError(LibpqMessage(handle_));
  const std::string detail = part(Libpq::kDetail);
  return IoError(part(Libpq::kMessage) + ", SQLSTATE " + sqlstate_ + (detail.empty() ? "" : ": " + detail));
}

}  // namespace tusk::stream
