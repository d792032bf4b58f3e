// tusk_sqltablets: reads sorted tables for one statement of a SQL worker; see sqlgateway/storage/remote/sorted_table.h.
#include <map>
#include <optional>

#include "common/base/try.h"
#include "sqlgateway/storage/remote/connector_link.h"
#include "sqlgateway/storage/sorted_tables/row_text.h"
#include "sqlgateway/values/protocol/sql_error.h"
#include "tablets/client/snapshot.h"

namespace tusk::sql::sorted {
namespace {

using remote::ConnectorLink;
using remote::ConnectorMessage;

class StatementReader {
 public:
  StatementReader(std::string user, std::vector<std::string> tables) : user_(std::move(user)), tables_(std::move(tables)) {}

  // Returns no text at the end of the scan.
  Result<std::string> Next(const remote::SortedScan& request) {
    constexpr size_t kAnswerBytes = 512 << 10;
    if (!scans_.contains(request.number)) TUSK_TRY(Begin(request));
    const OpenScan& scan = scans_.at(request.number);
    std::string text;
    while (text.size() < kAnswerBytes) {
      TUSK_ASSIGN(const bool has_row, scan.rows->Next(&row_));
      if (!has_row) break;
      TUSK_TRY(scan.text.Append(row_, &text));
    }
    if (text.empty()) scans_.erase(request.number);
    return text;
  }

 private:
  struct OpenScan {
    RowText text;
    std::unique_ptr<tablets::Scanner> rows;
  };

  Status Begin(const remote::SortedScan& request) {
    if (snapshot_ == nullptr) {
      TUSK_ASSIGN(const tablets::ClientOptions options, tablets::ClientOptions::FromEnvironment(user_));
      TUSK_ASSIGN(client_, tablets::Client::Connect(options));
      TUSK_ASSIGN(snapshot_, tablets::Snapshot::Take(*client_, tables_));
    }
    TUSK_ASSIGN(const RowText text, RowText::For(request));
    std::vector<tablets::KeyRange> ranges;
    for (const auto& [start, end] : request.ranges) ranges.push_back({start, end});
    TUSK_ASSIGN(auto rows, tablets::ScanSnapshot(*client_, snapshot_->id(), request.table, ranges, text.Filter()));
    scans_.emplace(request.number, OpenScan{text, std::move(rows)});
    return OkStatus();
  }

  const std::string user_;
  const std::vector<std::string> tables_;
  std::optional<tablets::Client> client_;
  std::unique_ptr<tablets::Snapshot> snapshot_;
  std::map<uint64_t, OpenScan> scans_;
  tablets::Row row_;
};

// The client's errors have no SQLSTATE. The last two are connection_failure and fdw_error.
Status WithSqlState(const Status& error) {
  if (DecodeSqlError(error.message())) return error;
  return Refuse(error.code() == Code::kPermissionDenied ? sqlstate::kNoPermission
                : error.code() == Code::kUnavailable    ? "08006"
                                                        : "HV000",
                error.message());
}

Status ServeWorker(ConnectorLink& worker, StatementReader& reader) {
  for (;;) {
    TUSK_ASSIGN(const ConnectorMessage message, worker.Receive());
    if (message.type == ConnectorMessage::kDone) return OkStatus();
    TUSK_ASSIGN(const remote::SortedScan request, remote::DecodeSortedScan(message.body));
    const Result<std::string> text = reader.Next(request);
    TUSK_TRY(text.ok() ? worker.Send(ConnectorMessage::kData, *text) : worker.Answer(WithSqlState(text.status())));
  }
}

}  // namespace
}  // namespace tusk::sql::sorted

int main(int argc, char** argv) {
  if (argc < 3) return 2;
  const auto worker = tusk::sql::remote::ConnectorLink::ToWorker();
  tusk::sql::sorted::StatementReader reader(argv[1], {argv + 2, argv + argc});
  return tusk::sql::sorted::ServeWorker(*worker, reader).ok() ? 0 : 1;
}
