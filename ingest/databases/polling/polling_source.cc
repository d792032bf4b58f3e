#include "ingest/databases/polling/polling_source.h"

#include <algorithm>
#include <boost/json.hpp>
#include <thread>

#include "common/base/try.h"
#include "ingest/databases/drivers/mysql_connection.h"
#include "ingest/databases/polling/table_poller.h"

namespace tusk::databases::polling {
namespace {

struct FollowedTable {
  std::unique_ptr<TablePoller> poller;
  // As of the last poll or snapshot.
  Result<PolledTable> description = PolledTable();
};
using FollowedTables = std::map<capture::TableName, FollowedTable>;

struct PollingPosition {
  int64_t polls = 0;
  // By the table's name and the way of polling it, so that a changed option never finds the value of another column.
  boost::json::object tables;
};

Result<PollingPosition> ParsePollingPosition(const std::string& text) {
  try {
    const boost::json::value state = boost::json::parse(text);
    return PollingPosition{state.at("polls").as_int64(), state.at("tables").as_object()};
  } catch (const std::exception&) {
    return NotFound("the stored position is not one of polling");
  }
}

// A table is copied again when its columns, its key or its storage change.
std::string RevisionOf(const Result<PolledTable>& table) {
  if (!table.ok()) return "unfit";
  std::string revision = table->storage + "," + table->marker.name;
  for (const capture::SourceColumn& column : table->copy.columns) revision += "," + column.name + " " + column.type;
  for (const size_t column : table->copy.key) revision += "," + std::to_string(column);
  return revision;
}

// MySQL computes a virtual column in the reader's time zone, which must then be the server's, as it is for an import.
Status UseClockOfVirtualColumns(Connection& connection, const capture::TableName& table) {
  auto* const mysql = dynamic_cast<MysqlConnection*>(&connection);
  if (mysql == nullptr) return OkStatus();
  TUSK_ASSIGN(const bool has_virtual_columns, mysql->HasVirtualColumns({table.schema, table.name}));
  return has_virtual_columns ? mysql->UseServerClock() : OkStatus();
}

// Each table is read by one query, at its own time. Polls read again whatever changes after the position.
class PolledSnapshot final : public capture::SourceSnapshot {
 public:
  PolledSnapshot(std::string position, const Address& address, FollowedTables& tables)
      : position_(std::move(position)), address_(address), tables_(tables) {}

  std::string position() const override { return position_; }
  Result<Table> Describe(const capture::TableName& name) override {
    const auto table = tables_.find(name);
    if (table == tables_.end()) return NotFound("the table is not in the subscription's list");
    TUSK_TRY(table->second.description.status());
    return Table{table->second.description->copy, RevisionOf(table->second.description)};
  }
  Status Copy(const capture::SourceTable& copy, const std::function<Status(capture::Row)>& take) override {
    const FollowedTable& table = tables_.at(copy.name);
    // A connection is of no use after an error, which stops only this table.
    TUSK_ASSIGN(const auto reader, Connect(address_));
    TUSK_TRY(UseClockOfVirtualColumns(*reader, copy.name));
    return reader->ReadRows(table.description->selection, [&](Row row) {
      table.poller->OnCopiedRow(*table.description, row);
      return take(ValuesOfRow(row));
    });
  }

 private:
  const std::string position_;
  const Address& address_;
  FollowedTables& tables_;
};

class PollingSource final : public capture::ChangeSource {
 public:
  PollingSource(Address address, PollingOptions options, capture::SourceOptions subscription)
      : address_(std::move(address)), options_(std::move(options)), subscription_(std::move(subscription)) {}

  // A mistake in the statement is reported at once. Later, a table that becomes unfit stops alone.
  Status Prepare() override {
    TUSK_TRY(ConnectOnce());
    for (auto& [name, table] : tables_) {
      TUSK_TRY(DescribeAgain(name, table));
      TUSK_TRY(table.description.status().WithContext("cannot poll " + name.Text()));
    }
    return OkStatus();
  }
  Status Drop() override { return OkStatus(); }

  Result<std::optional<std::vector<capture::ListedTable>>> ListTables() override {
    TUSK_TRY(ConnectOnce());
    std::vector<capture::ListedTable> listed;
    for (auto& [name, table] : tables_) {
      if (!is_described_) TUSK_TRY(DescribeAgain(name, table));
      listed.push_back({name, RevisionOf(table.description)});
    }
    is_described_ = true;
    return std::optional(std::move(listed));
  }

  Result<std::unique_ptr<capture::SourceSnapshot>> TakeSnapshot(const std::vector<capture::TableName>& names) override {
    TUSK_TRY(ConnectOnce());
    for (auto& [name, table] : tables_) {
      if (std::ranges::count(names, name) == 0) continue;
      TUSK_TRY(DescribeAgain(name, table));
      TUSK_TRY(UseClockOfVirtualColumns(*connection_, name));
      if (table.description.ok()) TUSK_TRY(table.poller->BeforeCopy(*connection_, *table.description));
    }
    delivered_position_ = Position();
    return std::unique_ptr<capture::SourceSnapshot>(std::make_unique<PolledSnapshot>(delivered_position_, address_, tables_));
  }

  Status Start(const std::string& position) override {
    // After the first copy, the pollers are at this position already, and know the copied rows.
    if (position == delivered_position_) return OkStatus();
    TUSK_TRY(ConnectOnce());
    TUSK_ASSIGN(PollingPosition stored, ParsePollingPosition(position));
    polls_ = stored.polls;
    for (auto& [name, table] : tables_) {
      const boost::json::string* const value = stored.tables[PositionKey(name)].if_string();
      table.poller = MakePoller(value == nullptr ? "" : std::string(*value));
    }
    delivered_position_ = position;
    return OkStatus();
  }

  Result<bool> Read(capture::ChangeSink& sink, const capture::ReadLimit& limit) override {
    if (!limit.position.empty()) return true;
    const bool waits = std::ranges::any_of(tables_, [](const auto& table) { return table.second.poller->NeedsConfirmation(); });
    if (waits || next_poll_ > limit.deadline) {
      std::this_thread::sleep_until(limit.deadline);
      return false;
    }
    std::this_thread::sleep_until(next_poll_);
    next_poll_ = std::chrono::steady_clock::now() + options_.interval;
    PolledChanges changes(sink);
    for (auto& [name, table] : tables_) {
      TUSK_TRY(DescribeAgain(name, table));
      // Its revision has changed, so the subscription tries to copy it, and learns the reason then.
      if (!table.description.ok()) continue;
      const auto has_more = table.poller->Poll(*connection_, *table.description, changes);
      TUSK_TRY(has_more.status().WithContext("cannot poll " + name.Text()));
      if (*has_more) next_poll_ = {};
    }
    polls_ += changes.has_begun() ? 1 : 0;
    if (std::string position = Position(); position != delivered_position_)
      sink.Commit(delivered_position_ = std::move(position));
    return false;
  }

  Status Confirm(const std::string& position) override {
    TUSK_ASSIGN(const PollingPosition committed, ParsePollingPosition(position));
    if (committed.polls < polls_) return OkStatus();
    for (auto& [name, table] : tables_) {
      if (!table.poller->NeedsConfirmation()) continue;
      TUSK_TRY(table.description.status());
      TUSK_TRY(table.poller->Confirm(*connection_, *table.description)
                   .WithContext("cannot mark the changes of " + name.Text() + " as read"));
    }
    return OkStatus();
  }

  Result<std::optional<int64_t>> RetainedLogBytes() override { return std::optional<int64_t>(); }

 private:
  Status ConnectOnce() {
    if (connection_ != nullptr) return OkStatus();
    TUSK_ASSIGN(auto connection, Connect(address_));
    std::string default_schema = address_.driver == Driver::kMysql ? address_.database : "";
    if (address_.driver == Driver::kPostgres) {
      TUSK_ASSIGN(default_schema, connection->Value("SELECT current_schema()"));
      // A policy that would hide rows then causes an error.
      TUSK_TRY(connection->Execute("SET row_security = off"));
    } else if (address_.driver == Driver::kMysql) {
      // Otherwise the statements of Confirm would also lock the gaps between rows, and the rows that they only scan.
      TUSK_TRY(connection->Execute("SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED"));
    }
    for (const std::string& name : subscription_.publications) {
      const size_t point = name.find('.');
      tables_[{point == name.npos ? default_schema : name.substr(0, point), name.substr(point + 1)}].poller = MakePoller("");
    }
    for (const auto& [name, table] : tables_) TUSK_TRY(UseClockOfVirtualColumns(*connection, name));
    connection_ = std::move(connection);
    return OkStatus();
  }

  std::unique_ptr<TablePoller> MakePoller(std::string position) const {
    if (!options_.check_column.empty()) return MakeCheckColumnPoller(options_, std::move(position));
    return options_.status_column.empty() ? MakeChangeTablePoller(options_) : MakeStatusColumnPoller(options_);
  }

  // Returns only errors of the connection.
  Status DescribeAgain(const capture::TableName& name, FollowedTable& table) {
    table.description = DescribePolledTable(*connection_, name, options_, subscription_.text_columns(name));
    if (table.description.status().code() == Code::kNotFound)
      table.description = FailedPrecondition(table.description.status().message());
    return table.description.status().code() == Code::kFailedPrecondition ? OkStatus() : table.description.status();
  }

  std::string PositionKey(const capture::TableName& name) const { return name.Text() + "." + options_.check_column; }

  std::string Position() const {
    boost::json::object tables;
    for (const auto& [name, table] : tables_) {
      if (const std::string position = table.poller->position(); !position.empty()) tables[PositionKey(name)] = position;
    }
    return boost::json::serialize(boost::json::object{{"polls", polls_}, {"tables", tables}});
  }

  const Address address_;
  const PollingOptions options_;
  const capture::SourceOptions subscription_;
  std::unique_ptr<Connection> connection_;
  FollowedTables tables_;
  bool is_described_ = false;
  int64_t polls_ = 0;
  std::string delivered_position_;
  std::chrono::steady_clock::time_point next_poll_{};
};

}  // namespace

Result<std::unique_ptr<capture::ChangeSource>> OpenPollingSource(const capture::SourceOptions& options) {
  TUSK_ASSIGN(PollingOptions polling, ParsePollingOptions(options.options));
  TUSK_ASSIGN(Address address, ParseAddress(options.connection));
  TUSK_ASSIGN(address, RestrictAddress(std::move(address), options.allowed_hosts));
  return std::unique_ptr<capture::ChangeSource>(std::make_unique<PollingSource>(std::move(address), std::move(polling), options));
}

}  // namespace tusk::databases::polling
