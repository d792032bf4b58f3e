#include "ingest/databases/connection.h"

#include <cstdlib>

#include "common/base/try.h"
#include "common/text/ascii.h"

namespace tusk::databases {
namespace {

// The signature, no flags and no extension (PostgreSQL 15, COPY, "Binary Format").
constexpr std::string_view kCopyHeader("PGCOPY\n\xFF\r\n\0\0\0\0\0\0\0\0\0", 19), kCopyTrailer = "\xFF\xFF";

}  // namespace

Result<Connection> Connection::Open(std::string peer, const ConnectionParameters& parameters) {
  // With these keepalives, a peer that has vanished is noticed within a minute.
  std::vector<const char*> keywords{"application_name", "client_encoding",     "connect_timeout",
                                    "keepalives_idle",  "keepalives_interval", "keepalives_count"};
  std::vector<const char*> values{"tusk sqoop", "UTF8", "30", "20", "10", "3"};
  for (const auto& [keyword, value] : parameters) {
    keywords.push_back(keyword.c_str());
    values.push_back(value.c_str());
  }
  keywords.push_back(nullptr);
  values.push_back(nullptr);
  Connection opened(std::move(peer), PQconnectdbParams(keywords.data(), values.data(), 0));
  if (PQstatus(opened.connection_.get()) != CONNECTION_OK) return opened.Failure();
  TUSK_TRY(opened.Execute("SET TIME ZONE 'UTC'; SET DateStyle = 'ISO'; SET standard_conforming_strings = on"));
  return opened;
}

Status Connection::Failure() const {
  return {PQstatus(connection_.get()) == CONNECTION_OK ? Code::kFailedPrecondition : Code::kUnavailable,
          peer_ + ": " + std::string(text::Trim(PQerrorMessage(connection_.get())))};
}

Result<Connection::Reply> Connection::Check(PGresult* result) {
  Reply reply(result, PQclear);
  const ExecStatusType status = PQresultStatus(result);
  if (status == PGRES_FATAL_ERROR || status == PGRES_BAD_RESPONSE) return Failure();
  return reply;
}

Status Connection::Execute(const std::string& sql) { return Check(PQexec(connection_.get(), sql.c_str())).status(); }

Result<std::vector<std::vector<std::string>>> Connection::Query(const std::string& sql) {
  TUSK_ASSIGN(const Reply reply, Check(PQexec(connection_.get(), sql.c_str())));
  std::vector<std::vector<std::string>> rows;
  for (int row = 0; row < PQntuples(reply.get()); ++row) {
    auto& values = rows.emplace_back();
    for (int column = 0; column < PQnfields(reply.get()); ++column) values.emplace_back(PQgetvalue(reply.get(), row, column));
  }
  return rows;
}

Result<std::string> Connection::Value(const std::string& sql) {
  TUSK_ASSIGN(const auto rows, Query(sql));
  return rows.empty() ? std::string() : rows[0].at(0);
}

Result<std::vector<Column>> Connection::Describe(const std::string& select) {
  TUSK_ASSIGN(const Reply reply, Check(PQexec(connection_.get(), (select + " LIMIT 0").c_str())));
  std::vector<Column> columns;
  for (int i = 0; i < PQnfields(reply.get()); ++i) {
    TUSK_ASSIGN(std::string type, Value("SELECT format_type(" + std::to_string(PQftype(reply.get(), i)) + ", " +
                                        std::to_string(PQfmod(reply.get(), i)) + ")"));
    columns.push_back({PQfname(reply.get(), i), std::move(type)});
  }
  return columns;
}

Status Connection::ReadTuples(const std::string& select, const std::function<Status(std::string_view)>& take) {
  TUSK_TRY(Execute("COPY (" + select + ") TO STDOUT (FORMAT binary)"));
  // The server sends one message for each row. The header is part of the first message.
  for (bool is_first = true;; is_first = false) {
    char* bytes = nullptr;
    const int size = PQgetCopyData(connection_.get(), &bytes, 0);
    if (size == -1) return EndCopy().status();
    if (size < 0) return Failure();
    const std::unique_ptr<char, decltype(&PQfreemem)> owner(bytes, PQfreemem);
    std::string_view tuple(bytes, static_cast<size_t>(size));
    if (is_first && !tuple.starts_with(kCopyHeader)) return Corruption(peer_ + " has sent an unknown header of binary COPY");
    if (is_first) tuple.remove_prefix(kCopyHeader.size());
    if (!tuple.empty() && tuple != kCopyTrailer) TUSK_TRY(take(tuple));
  }
}

Status Connection::BeginLoad(const std::string& target) {
  TUSK_TRY(Execute("COPY " + target + " FROM STDIN (FORMAT binary)"));
  return WriteTuples(kCopyHeader);
}

Status Connection::WriteTuples(std::string_view tuples) {
  constexpr size_t kMessageBytes = 1 << 19;
  for (size_t at = 0; at < tuples.size(); at += kMessageBytes) {
    const std::string_view piece = tuples.substr(at, kMessageBytes);
    if (PQputCopyData(connection_.get(), piece.data(), static_cast<int>(piece.size())) != 1) return Failure();
  }
  return OkStatus();
}

Result<uint64_t> Connection::EndLoad() {
  TUSK_TRY(WriteTuples(kCopyTrailer));
  if (PQputCopyEnd(connection_.get(), nullptr) != 1) return Failure();
  return EndCopy();
}

Result<uint64_t> Connection::EndCopy() {
  const auto reply = Check(PQgetResult(connection_.get()));
  TUSK_TRY(reply.status());
  PQclear(PQgetResult(connection_.get()));
  return uint64_t{std::strtoull(PQcmdTuples(reply->get()), nullptr, 10)};
}

}  // namespace tusk::databases
