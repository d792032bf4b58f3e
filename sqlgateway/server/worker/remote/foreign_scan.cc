#include "sqlgateway/server/worker/remote/foreign_scan.h"

#include <cerrno>
#include <cstdio>
#include <mutex>

#include "common/base/try.h"
#include "common/storage/temporary_files.h"
#include "common/text/sql_template.h"
#include "sqlgateway/execution/engine/scans/copy_source.h"
#include "sqlgateway/execution/warehouse/engine_calls.h"
#include "sqlgateway/server/worker/remote/foreign_tables.h"

namespace tusk::sql::worker {

class ForeignScans::Connection {
 public:
  struct Scan {
    CopyFormat::Kind format = CopyFormat::Kind::kText;
    // The rest of the data, if another scan has taken the connection. The file has no name.
    std::unique_ptr<FILE, int (*)(FILE*)> rest{nullptr, std::fclose};
  };

  explicit Connection(const RemoteContext& context) : context_(context) {}

  void Expect(const remote::ForeignTableName& table) {
    const std::lock_guard lock(mutex_);
    if (std::ranges::count(tables_, table) == 0) tables_.push_back(table);
  }

  Result<std::shared_ptr<Scan>> Begin(remote::ForeignRequest request) {
    const std::lock_guard lock(mutex_);
    auto scan = std::make_shared<Scan>();
    if (failure_.ok()) failure_ = Request(std::move(request), scan);
    TUSK_TRY(failure_);
    return scan;
  }

  // Returns an empty text at the end.
  Result<std::string> Next(const std::shared_ptr<Scan>& scan) {
    const std::lock_guard lock(mutex_);
    TUSK_TRY(failure_);
    if (scan->rest) return ReadRest(scan->rest.get());
    if (!is_sending_ || current_.lock() != scan) return std::string();
    Result<std::string> data = ReceiveData();
    failure_ = data.status();
    return data;
  }

  std::vector<std::string> TakeNotices() {
    const std::lock_guard lock(notices_mutex_);
    return std::exchange(notices_, {});
  }

 private:
  static Result<std::string> ReadRest(FILE* file) {
    std::string data(remote::kForeignMessageBytes, '\0');
    data.resize(std::fread(data.data(), 1, data.size(), file));
    if (std::ferror(file) != 0) return FromErrno(errno, "cannot read the temporary file of a foreign table");
    return data;
  }

  Result<std::string> ReceiveData() {
    TUSK_ASSIGN(remote::ConnectorMessage message, link_->Receive());
    if (message.type == remote::ConnectorMessage::kData) return std::move(message.body);
    is_sending_ = false;
    TUSK_ASSIGN(const std::vector<std::string> notices, remote::DecodeTexts(message.body));
    const std::lock_guard lock(notices_mutex_);
    notices_.insert(notices_.end(), notices.begin(), notices.end());
    return std::string();
  }

  Status SetCurrentScanAside() {
    // It is null if the query needs no more of its rows.
    const std::shared_ptr<Scan> scan = current_.lock();
    const auto failed = [] { return FromErrno(errno, "cannot write the rows of a foreign table to a temporary file"); };
    if (scan) scan->rest.reset(storage::OpenUnnamedStream());
    if (scan && !scan->rest) return failed();
    while (is_sending_) {
      TUSK_ASSIGN(const std::string data, ReceiveData());
      if (scan && std::fwrite(data.data(), 1, data.size(), scan->rest.get()) != data.size()) return failed();
    }
    return scan && std::fseek(scan->rest.get(), 0, SEEK_SET) != 0 ? failed() : OkStatus();
  }

  Status Request(remote::ForeignRequest request, const std::shared_ptr<Scan>& scan) {
    if (!link_) {
      TUSK_ASSIGN(link_, context_.StartConnector());
    }
    if (is_sending_) TUSK_TRY(SetCurrentScanAside());
    request.tables = tables_;
    TUSK_TRY(link_->Send(remote::ConnectorMessage::kRequest, remote::EncodeForeignRequest(request)));
    TUSK_ASSIGN(const std::vector<std::string> answer, link_->ReceiveAnswer());
    if (answer.at(0) == "binary") scan->format = CopyFormat::Kind::kBinary;
    current_ = scan;
    is_sending_ = true;
    return OkStatus();
  }

  const RemoteContext& context_;
  // The first is held while a scan waits for the source.
  std::mutex mutex_, notices_mutex_;
  std::vector<remote::ForeignTableName> tables_;
  std::unique_ptr<remote::ConnectorLink> link_;
  std::weak_ptr<Scan> current_;
  bool is_sending_ = false;
  // After an error the connection is in the middle of something, and all its scans fail.
  Status failure_;
  std::vector<std::string> notices_;
};

engine::ForeignRows ForeignScans::RowsOf(const catalog::Relation& table, const OpenedForeignTable& opened) {
  std::shared_ptr<Connection>& connection = connections_[{opened.server.oid, opened.request.login.user}];
  if (!connection) connection = std::make_shared<Connection>(context_);
  connection->Expect(opened.request.table);
  const auto open = [connection, opened, table](const std::vector<size_t>& columns,
                                                const engine::WantedRows& wanted) -> Result<engine::CopySource> {
    engine::CopySource source = SourceOfColumns(table, opened, columns);
    remote::ForeignRequest request{remote::ForeignRequest::Action::kRead, opened.request.login, opened.request.table};
    for (const size_t column : columns) request.columns.push_back(opened.request.columns.at(column));
    request.conditions = wanted.conditions;
    TUSK_ASSIGN(const auto scan, connection->Begin(std::move(request)));
    source.format.kind = scan->format;
    source.next = [connection, scan] { return warehouse::OrThrow(connection->Next(scan)); };
    return source;
  };
  return {opened.types, open};
}

Result<std::string> ForeignScans::QueryOf(const catalog::Relation& table, const std::string& user) {
  // A statement that is only described has no end.
  if (std::exchange(statement_, context_.names.statement_number()) != context_.names.statement_number()) EndStatement();
  TUSK_ASSIGN(const OpenedForeignTable opened, OpenForeignTable(context_, table, user));
  const bool is_sorted = opened.server.wrapper == remote::kTabletsWrapper;
  TUSK_ASSIGN(engine::ForeignRows source,
              is_sorted ? sorted_.RowsOf(table, opened) : Result<engine::ForeignRows>(RowsOf(table, opened)));
  const std::string rows = context_.names.engine().LendForeignRows(std::make_shared<engine::ForeignRows>(std::move(source)));
  if (rows.empty()) return Refuse(sqlstate::kNotSupported, "a foreign table is read by one worker");
  std::string list;
  for (size_t i = 0; i < opened.types.size(); ++i) {
    list += (i == 0 ? "" : ", ") + FormatSql("CAST(c{} AS {}) AS {}", i, RawSql(types::EngineTypeOf(opened.types[i])),
                                             SqlName(table.definition->columns[i].name));
  }
  return "SELECT " + list + " FROM " + rows;
}

std::vector<std::string> ForeignScans::EndStatement() {
  sorted_.EndStatement();
  std::vector<std::string> notices;
  for (const auto& [key, connection] : std::exchange(connections_, {})) {
    for (std::string& notice : connection->TakeNotices()) notices.push_back(std::move(notice));
  }
  return notices;
}

}  // namespace tusk::sql::worker
