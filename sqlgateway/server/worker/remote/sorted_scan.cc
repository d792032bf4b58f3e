#include "sqlgateway/server/worker/remote/sorted_scan.h"

#include <mutex>
#include <utility>

#include "common/base/clock.h"
#include "common/base/try.h"
#include "sqlgateway/execution/warehouse/engine_calls.h"
#include "sqlgateway/storage/remote/sorted_table.h"

namespace tusk::sql::worker {

class SortedScans::Connector {
 public:
  explicit Connector(const RemoteContext& context) : is_stopped_(context.StopCheck()), arguments_{context.names.user()} {}
  Connector(const Connector&) = delete;

  // If the connector is killed before it has released the snapshot, the lease ends it.
  ~Connector() {
    constexpr std::chrono::seconds kReleasePatience{2};
    is_stopped_ = [deadline = Clock::System().Now() + kReleasePatience] { return Clock::System().Now() >= deadline; };
    if (!link_ || !link_->Send(remote::ConnectorMessage::kDone, "").ok()) return;
    while (link_->Receive().ok()) {
    }
  }

  Status Expect(const std::string& table) {
    const std::lock_guard lock(mutex_);
    if (std::find(arguments_.begin() + 1, arguments_.end(), table) != arguments_.end()) return OkStatus();
    if (link_) {
      return Refuse(sqlstate::kNotSupported, "the statement first reads sorted table " + table + " after its snapshot was taken",
                    "Read the table in a statement of its own.");
    }
    arguments_.push_back(table);
    return OkStatus();
  }

  // A scan that is new has the number 0. Returns an empty text at the end.
  Result<std::string> Next(remote::SortedScan* scan) {
    const std::lock_guard lock(mutex_);
    TUSK_TRY(failure_);
    if (scan->number == 0) scan->number = ++scans_;
    Result<std::string> text = Ask(std::exchange(*scan, {.number = scan->number}));
    failure_ = text.status();
    return text;
  }

 private:
  Result<std::string> Ask(const remote::SortedScan& request) {
    if (!link_) {
      TUSK_ASSIGN(link_, remote::ConnectorLink::Start(remote::kTabletsProgram, arguments_, [this] { return is_stopped_(); }));
    }
    TUSK_TRY(link_->Send(remote::ConnectorMessage::kRequest, remote::EncodeSortedScan(request)));
    TUSK_ASSIGN(remote::ConnectorMessage answer, link_->Receive());
    return std::move(answer.body);
  }

  std::mutex mutex_;
  std::function<bool()> is_stopped_;
  std::vector<std::string> arguments_;
  std::unique_ptr<remote::ConnectorLink> link_;
  uint64_t scans_ = 0;
  // After an error an answer may be under way, so all scans fail.
  Status failure_;
};

Result<engine::ForeignRows> SortedScans::RowsOf(const catalog::Relation& table, const OpenedForeignTable& opened) {
  TUSK_ASSIGN(const remote::SortedLayout layout, remote::LayoutOf(table.definition->options));
  engine::ForeignRows rows{.types = opened.types};
  for (size_t i = 0; i < opened.types.size(); ++i) {
    const auto& [name, type] = opened.request.columns[i];
    TUSK_ASSIGN(const remote::SortedColumn column, remote::ParseSortedColumn(layout, name, type));
    // Other types have another order than their bytes, or several spellings of one value.
    const bool sorts_as_bytes = opened.types[i].Is(types::oid::kText) || opened.types[i].Is(types::oid::kBytea);
    if (column.source == remote::SortedColumn::Source::kKey && sorts_as_bytes) rows.key_columns.push_back(i);
  }
  if (!connector_) connector_ = std::make_shared<Connector>(context_);
  TUSK_TRY(connector_->Expect(opened.request.table.name));
  rows.open = [connector = connector_, opened, table, layout](const std::vector<size_t>& columns,
                                                              const engine::WantedRows& wanted) -> Result<engine::CopySource> {
    engine::CopySource source = SourceOfColumns(table, opened, columns);
    remote::SortedScan scan{.table = opened.request.table.name, .layout = layout, .ranges = wanted.keys};
    for (const size_t column : columns) scan.columns.push_back(opened.request.columns.at(column));
    source.next = [connector, scan]() mutable { return warehouse::OrThrow(connector->Next(&scan)); };
    return source;
  };
  return rows;
}

}  // namespace tusk::sql::worker
