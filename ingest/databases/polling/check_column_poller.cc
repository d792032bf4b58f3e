// Polls by a timestamp or version. Each poll reads the overlap again, and passes on the rows that the poll before did not see.
//
// A timestamp without a zone may be a local time west of UTC. A wrong value some hours ahead then passes for the past, and later
// changes get values below it. So do those after the clocks have gone back. A sweep of the hours below the watermark finds them.
#include <algorithm>
#include <utility>

#include "common/base/try.h"
#include "common/text/sql_template.h"
#include "ingest/databases/polling/table_poller.h"
#include "ingest/databases/polling/watermark.h"

namespace tusk::databases::polling {
namespace {

// Rows beyond this number are passed on by every poll that reads them, which only costs time.
constexpr size_t kMaxRememberedRows = 4'000'000;
// A timestamp may have only whole seconds, so rows can still get the greatest one for this long after it was seen.
constexpr std::chrono::seconds kTimestampTick{1};
// Local times are up to 12 hours behind UTC. The further hour allows for what the watermark has advanced since the last sweep.
constexpr std::chrono::hours kSweptTime{13};
constexpr std::chrono::milliseconds kMaxSweepInterval = std::chrono::minutes(30);

class CheckColumnPoller final : public TablePoller {
 public:
  CheckColumnPoller(const PollingOptions& options, std::string position)
      : overlap_(options.overlap), watermark_(std::move(position), options.overlap) {}

  Status BeforeCopy(Connection& connection, const PolledTable& table) override {
    seen_.clear();
    swept_.clear();
    TUSK_ASSIGN(const std::string greatest, GreatestValue(connection, table, ""));
    // A version does not tell its age, so all rows are read until one overlap has passed.
    watermark_ = Watermark(IsTimestamp(table) ? EarlierTimestamp(greatest, overlap_ + kTimestampTick) : "", overlap_);
    copy_floor_ = SweepFloor();
    return OkStatus();
  }

  void OnCopiedRow(const PolledTable& table, Row row) override {
    const auto marker =
        std::ranges::find(table.selection.columns, table.marker.name, &Column::name) - table.selection.columns.begin();
    const Field& value = row[static_cast<size_t>(marker)];
    // Timestamps sort as texts. A mistake here only makes the first poll pass the row on.
    if (seen_.size() < kMaxRememberedRows && (!value || *value >= watermark_.settled())) seen_.push_back(HashOfRow(row));
    if (IsLocalTime(table) && value && *value >= copy_floor_) RememberForSweep(HashOfRow(row));
  }

  Result<bool> Poll(Connection& connection, const PolledTable& table, PolledChanges& changes) override {
    const auto began = std::chrono::steady_clock::now();
    const Sql column = connection.NameArgument(table.marker.name);
    const std::string& settled = watermark_.settled();
    if (IsLocalTime(table) && !settled.empty() && began >= next_sweep_) {
      TUSK_TRY(Sweep(connection, table, changes));
      next_sweep_ = std::chrono::steady_clock::now() + std::min(overlap_, kMaxSweepInterval);
    }
    const std::string is_above =
        settled.empty() ? "" : FormatSql("{} > {}", column, RawSql(connection.Literal(table.marker, settled)));
    TUSK_ASSIGN(std::string greatest, GreatestValue(connection, table, is_above));
    const auto sampled = std::chrono::steady_clock::now();
    Selection selection = table.selection;
    if (!is_above.empty()) selection.where = is_above + (table.marker.is_nullable ? FormatSql(" OR {} IS NULL", column) : "");
    std::ranges::sort(seen_);
    std::vector<uint64_t> seen;
    TUSK_TRY(connection.ReadRows(selection, [&](Row row) {
      const uint64_t hash = HashOfRow(row);
      if (seen.size() < kMaxRememberedRows) seen.push_back(hash);
      if (std::ranges::binary_search(seen_, hash)) return OkStatus();
      if (IsLocalTime(table)) RememberForSweep(hash);
      return changes.Upsert(table, row);
    }));
    seen_ = std::move(seen);
    watermark_.OnPolled(began, IsTimestamp(table) ? sampled + kTimestampTick : sampled, std::move(greatest));
    return false;
  }

  std::string position() const override { return watermark_.settled(); }

 private:
  static bool IsTimestamp(const PolledTable& table) { return table.marker.type.starts_with("timestamp"); }

  static bool IsLocalTime(const PolledTable& table) {
    return IsTimestamp(table) && !table.marker.type.ends_with("with time zone");
  }

  std::string SweepFloor() const { return EarlierTimestamp(watermark_.settled(), kSweptTime + overlap_); }

  void RememberForSweep(uint64_t hash) {
    if (swept_.size() < kMaxRememberedRows) swept_.push_back(hash);
  }

  Status Sweep(Connection& connection, const PolledTable& table, PolledChanges& changes) {
    const Sql column = connection.NameArgument(table.marker.name);
    Selection selection = table.selection;
    selection.where = FormatSql("{} <= {}", column, RawSql(connection.Literal(table.marker, watermark_.settled())));
    if (const std::string floor = SweepFloor(); !floor.empty())
      selection.where += FormatSql(" AND {} > {}", column, RawSql(connection.Literal(table.marker, floor)));
    std::vector<uint64_t> known = std::exchange(swept_, seen_);
    std::ranges::sort(known);
    return connection.ReadRows(selection, [&](Row row) {
      const uint64_t hash = HashOfRow(row);
      RememberForSweep(hash);
      return std::ranges::binary_search(known, hash) ? OkStatus() : changes.Upsert(table, row);
    });
  }

  // A timestamp in the future is left out, because it would hide all changes until then.
  static Result<std::string> GreatestValue(Connection& connection, const PolledTable& table, const std::string& condition) {
    const Sql column = connection.NameArgument(table.marker.name);
    const std::string from = FormatSql("(SELECT max({}) AS {} FROM {} WHERE {}{}) newest", column, column,
                                       RawSql(table.selection.from), RawSql(condition.empty() ? "1 = 1" : condition),
                                       RawSql(IsTimestamp(table) ? FormatSql(" AND {} <= CURRENT_TIMESTAMP", column) : ""));
    std::string greatest;
    TUSK_TRY(connection.ReadRows({from, {table.marker}}, [&](Row row) {
      greatest = row[0].value_or("");
      return OkStatus();
    }));
    return greatest;
  }

  const std::chrono::milliseconds overlap_;
  Watermark watermark_;
  // The hashes of the rows that the last poll or copy has read.
  std::vector<uint64_t> seen_;
  // The hashes of the rows that the last sweep has read, and of those that have been passed on since.
  std::vector<uint64_t> swept_;
  std::string copy_floor_;
  std::chrono::steady_clock::time_point next_sweep_{};
};

}  // namespace

std::unique_ptr<TablePoller> MakeCheckColumnPoller(const PollingOptions& options, std::string position) {
  return std::make_unique<CheckColumnPoller>(options, std::move(position));
}

}  // namespace tusk::databases::polling
