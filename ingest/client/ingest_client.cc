#include "ingest/client/ingest_client.h"

#include "common/base/json_text.h"
#include "common/base/try.h"
#include "common/base/utf8.h"
#include "common/text/qualified_name.h"
#include "ingest/client/stream_writer.h"

namespace tusk::sql {
namespace {

Status CallUntil(std::chrono::milliseconds timeout, client::IngestService& service,
                 const std::function<client::Outcome()>& call) {
  client::Backoff backoff(timeout, SecureRandom64());
  return client::RetryWithBackoff(backoff, service, call);
}

}  // namespace

Result<std::string> PathOfTable(std::string_view table) {
  const auto [qualifier, name] = text::SplitQualifiedName(table, text::UnquotedName::kAsWritten);
  const std::string schema = qualifier.value_or("public");
  if (schema.empty() || name.empty() || table.find('/') != table.npos || !IsUtf8(table))
    return InvalidArgument(QuoteJson(table) + " is not the name of a table; write SCHEMA.TABLE, or TABLE for one in public");
  return "projects/tusk/datasets/" + schema + "/tables/" + name;
}

Result<WriteStream> IngestClient::CreateStream(std::string_view table, WriteStream::Type type) const {
  TUSK_ASSIGN(const std::string path, PathOfTable(table));
  WriteStream stream;
  TUSK_TRY(CallUntil(timeout_, *service_, [&] { return service_->Create(path, type, &stream); }));
  return stream;
}

Result<WriteStream> IngestClient::GetStream(const std::string& name) const {
  WriteStream stream;
  TUSK_TRY(CallUntil(timeout_, *service_, [&] { return service_->Get(name, &stream); }));
  return stream;
}

Result<WriteStream> IngestClient::GetTable(std::string_view table) const {
  TUSK_ASSIGN(const std::string path, PathOfTable(table));
  return GetStream(path + "/streams/_default");
}

Result<std::unique_ptr<RowWriter>> IngestClient::Write(const std::string& stream, std::vector<RowField> fields,
                                                       WriterOptions options) const {
  TUSK_ASSIGN(const WriteStream known, GetStream(stream));
  return std::unique_ptr<RowWriter>(std::make_unique<client::StreamWriter>(service_, known, std::move(fields), std::move(options),
                                                                           client::Backoff(timeout_, SecureRandom64())));
}

Result<int64_t> IngestClient::Finalize(const std::string& stream) const {
  int64_t rows = 0;
  TUSK_TRY(CallUntil(timeout_, *service_, [&] { return service_->Finalize(stream, &rows); }));
  return rows;
}

Status IngestClient::Commit(const std::vector<std::string>& streams) const {
  if (streams.empty()) return OkStatus();
  const std::string table_path = streams[0].substr(0, streams[0].rfind("/streams/"));
  return CallUntil(timeout_, *service_, [&] { return service_->Commit(table_path, streams); });
}

}  // namespace tusk::sql
