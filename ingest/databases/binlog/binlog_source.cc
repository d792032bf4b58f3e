#include "ingest/databases/binlog/binlog_source.h"

#include <zlib.h>

#include <charconv>

#include "common/base/try.h"
#include "ingest/databases/binlog/log_reader.h"
#include "ingest/databases/binlog/log_snapshot.h"
#include "ingest/databases/binlog/log_stream.h"
#include "ingest/databases/binlog/server.h"
#include "ingest/databases/capture/subscription_options.h"

namespace tusk::databases::binlog {
namespace {

constexpr const char* kByteaColumns = "bytea_columns";

std::string RevisionOfChoices(const ColumnChoices& choices, const capture::TableName& table) {
  std::string revision;
  for (const std::string& column : choices.as_bytea(table)) revision += "\nbytea " + column;
  return revision;
}

class BinlogSnapshot final : public capture::SourceSnapshot {
 public:
  BinlogSnapshot(LogSnapshot snapshot, Schema schema, const ColumnChoices& choices, TableChanges& changes)
      : snapshot_(std::move(snapshot)),
        schema_(std::move(schema)),
        revisions_(CascadeRevisions(schema_)),
        choices_(choices),
        changes_(changes) {}

  std::string position() const override { return snapshot_.position(); }

  Result<Table> Describe(const capture::TableName& table) override {
    if (!schema_.Has(table)) return NotFound(table.Text() + " does not exist any more");
    if (const std::string& why_unfit = schema_.tables.at(table.name); !why_unfit.empty()) return FailedPrecondition(why_unfit);
    TUSK_ASSIGN(const TableDescription description, DescribeTable(snapshot_.reader(), table, choices_));
    columns_[table] = description.columns;
    return Table{.table = ToSourceTable(table, description), .revision = revisions_[table] + RevisionOfChoices(choices_, table)};
  }

  Status Copy(const capture::SourceTable& table, const std::function<Status(capture::Row)>& take) override {
    const TableName name{table.name.schema, table.name.name};
    std::vector<capture::Value> values(table.columns.size());
    const uint64_t zero_dates_before = snapshot_.reader().zero_dates();
    Status taken;
    TUSK_TRY(
        snapshot_.reader().ReadRows({.from = snapshot_.reader().Table(name), .columns = columns_.at(table.name)}, [&](Row row) {
          if (!taken.ok()) return OkStatus();
          for (size_t i = 0; i < values.size(); ++i)
            values[i] = row[i] ? capture::Value{.kind = capture::Value::Kind::kText, .text = *row[i]} : capture::Value{};
          taken = CheckKey(table, values);
          if (taken.ok()) taken = CheckHasNoZeroByte(table, values);
          if (taken.ok()) taken = take(values);
          // If only this table may stop, the rest of its rows are read, because the others need the connection's snapshot.
          return taken.code() == Code::kCancelled || IsRetryable(taken.code()) ? taken : OkStatus();
        }));
    changes_.SetZeroDates(table.name, snapshot_.reader().zero_dates() - zero_dates_before);
    TUSK_TRY(snapshot_.Release(name));
    return taken;
  }

 private:
  LogSnapshot snapshot_;
  Schema schema_;
  std::map<capture::TableName, std::string> revisions_;
  const ColumnChoices& choices_;
  TableChanges& changes_;
  std::map<capture::TableName, std::vector<Column>> columns_;
};

class BinlogSource final : public capture::ChangeSource {
 public:
  BinlogSource(Address address, std::string database, uint32_t server_id, ColumnChoices choices)
      : address_(std::move(address)), database_(std::move(database)), server_id_(server_id), choices_(std::move(choices)) {}

  Status Prepare() override {
    TUSK_TRY(ConnectAndCheck());
    TUSK_ASSIGN(const GtidSet logged, ReadLoggedGtids(server_->session()));
    // Only asking for the log shows whether the user may read it.
    TUSK_ASSIGN(LogStream stream, LogStream::Open(address_, logged, server_id_));
    return stream.Next().status();
  }
  Status Drop() override { return OkStatus(); }

  Result<std::optional<std::vector<capture::ListedTable>>> ListTables() override {
    if (server_ == nullptr) TUSK_TRY(ConnectAndCheck());
    TUSK_ASSIGN(auto tables, changes_->ListTables());
    for (capture::ListedTable& table : tables) table.revision += RevisionOfChoices(choices_, table.name);
    return std::optional(std::move(tables));
  }

  Result<std::unique_ptr<capture::SourceSnapshot>> TakeSnapshot(const std::vector<capture::TableName>& tables) override {
    TUSK_TRY(ConnectAndCheck());
    std::vector<TableName> names;
    names.reserve(tables.size());
    for (const capture::TableName& table : tables) names.push_back({table.schema, table.name});
    TUSK_ASSIGN(LogSnapshot snapshot,
                LogSnapshot::Open(address_, names, reader_ ? std::optional(reader_->position().delivered) : std::nullopt));
    if (reader_ && flavor_ == Flavor::kMySql) TUSK_TRY(server_->CheckNothingIsPurged(reader_->position().delivered));
    changes_->InvalidateSchema();
    TUSK_ASSIGN(const Schema* schema, changes_->CurrentSchema());
    return std::unique_ptr<capture::SourceSnapshot>(
        std::make_unique<BinlogSnapshot>(std::move(snapshot), *schema, choices_, *changes_));
  }

  // A cascade cannot be repeated in a table that is being copied.
  Result<bool> IsLarge(const capture::TableName& table) override {
    TUSK_ASSIGN(const Schema* schema, changes_->CurrentSchema());
    if (!schema->Has(table) || DescribeCascades(*schema).contains(table)) return false;
    return server_->IsLarge(table);
  }

  Status Start(const std::string& text) override {
    TUSK_TRY(ConnectAndCheck());
    auto position = LogPosition::Parse(flavor_, text);
    if (!position.ok())
      return NotFound("the server is not of the kind that the tables were copied from: " + position.status().message());
    TUSK_ASSIGN(stream_, LogStream::Open(address_, position->start(), server_id_));
    reader_.emplace(std::move(*position), *changes_);
    changes_->InvalidateSchema();
    return OkStatus();
  }

  Result<bool> Read(capture::ChangeSink& sink, const capture::ReadLimit& limit) override {
    if (!reader_) return Internal("the binary log is read before it was started");
    std::optional<LogPosition> end;
    if (!limit.position.empty()) {
      TUSK_ASSIGN(end, LogPosition::Parse(flavor_, limit.position));
    }
    for (bool has_read = false;; has_read = true) {
      if (!reader_->in_transaction()) {
        if (end && reader_->position().delivered.Contains(end->delivered)) return true;
        // A batch that ended before the check would use up a REFRESH that is meant to repair a reset.
        if (has_read && reader_->has_checked_start() && std::chrono::steady_clock::now() >= limit.deadline) return false;
      }
      TUSK_ASSIGN(const std::string_view event, stream_->Next());
      TUSK_TRY(reader_->Take(event, sink));
    }
  }

  // The server purges its log by age and size, whatever its readers still need.
  Status Confirm(const std::string&) override { return OkStatus(); }
  Result<std::optional<int64_t>> RetainedLogBytes() override { return std::optional<int64_t>(); }

 private:
  // The source connects only when it must, so that a subscription can be dropped after its server is gone.
  Status ConnectAndCheck() {
    if (server_ == nullptr) {
      TUSK_ASSIGN(server_, Server::Open(address_, database_, choices_));
      flavor_ = FlavorOf(server_->session());
      changes_.emplace(flavor_, *server_);
    }
    return server_->CheckLog();
  }

  Address address_;
  std::string database_;
  uint32_t server_id_;
  ColumnChoices choices_;
  std::unique_ptr<Server> server_;
  Flavor flavor_ = Flavor::kMariaDb;
  std::optional<TableChanges> changes_;
  std::optional<LogStream> stream_;
  std::optional<LogReader> reader_;
};

// Each reader of a server's log needs a number of its own. The default is far above those that operators choose.
Result<uint32_t> ChooseServerId(const capture::SourceOptions& options) {
  const std::string& name = options.unique_name;
  auto id = static_cast<uint32_t>(crc32_z(0, reinterpret_cast<const Bytef*>(name.data()), name.size())) >> 2 | 1U << 30;
  for (const auto& [option, value] : options.options) {
    if (option == kByteaColumns) continue;
    if (option != "server_id") return InvalidArgument("a subscription to MySQL has no option " + option);
    const auto [end, error] = std::from_chars(value.data(), value.data() + value.size(), id);
    if (error != std::errc() || end != value.data() + value.size() || id == 0)
      return InvalidArgument("server_id must be a number from 1 to 4294967295");
  }
  return id;
}

}  // namespace

Result<std::unique_ptr<capture::ChangeSource>> OpenBinlogSource(const capture::SourceOptions& options) {
  TUSK_ASSIGN(const uint32_t server_id, ChooseServerId(options));
  if (options.publications.size() != 1)
    return InvalidArgument("the publication of a subscription to MySQL is one database; create a subscription for each");
  const auto list = options.options.find(kByteaColumns);
  TUSK_ASSIGN(const auto listed, capture::ParseColumnList(kByteaColumns, list == options.options.end() ? "" : list->second));
  const auto as_bytea = [listed](const capture::TableName& table) { return capture::ListedColumnsOf(listed, table); };
  TUSK_ASSIGN(Address address, ParseAddress(options.connection));
  TUSK_ASSIGN(address, RestrictAddress(std::move(address), options.allowed_hosts));
  return std::unique_ptr<capture::ChangeSource>(std::make_unique<BinlogSource>(
      std::move(address), options.publications[0], server_id, ColumnChoices{options.text_columns, as_bytea}));
}

}  // namespace tusk::databases::binlog
