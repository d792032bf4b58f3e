// The table behind pg_continuous_views.
#include <algorithm>

#include "common/base/clock.h"
#include "common/base/utf8.h"
#include "sqlgateway/execution/warehouse/engine_calls.h"
#include "sqlgateway/execution/warehouse/names/user_objects.h"
#include "sqlgateway/server/worker/system/catalog_registry.h"
#include "sqlgateway/views/view_leases.h"
#include "sqlgateway/views/view_options.h"
#include "sqlgateway/views/view_status.h"

namespace tusk::sql::worker {
namespace {

// An error may quote input that is not UTF-8, which the engine would refuse.
std::string AsciiUnlessUtf8(std::string error) {
  if (IsUtf8(error)) return error;
  std::ranges::replace_if(
      error, [](char c) { return (c & 0x80) != 0; }, '?');
  return error;
}

std::vector<warehouse::DependentTable> ScannedDependents(warehouse::NameResolver& names, const engine::VirtualScan& scan) {
  const engine::VirtualScan::Values* const wanted = scan.ValuesOf("name");
  if (wanted == nullptr) return warehouse::DependentTables(names);
  std::vector<warehouse::DependentTable> tables;
  for (const catalog::Schema& schema : names.Schemas()) {
    if (!scan.Wants("schema_name", schema.name)) continue;
    for (const std::string& name : *wanted) {
      const auto table = names.FindEvenUnreadable({schema.name, name});
      names.NoteIfReadFailure(table.status());
      if (!table.ok() || !*table || !(*table)->is_table()) continue;
      const auto snapshot = names.SnapshotEvenUnreadable(**table);
      names.NoteIfReadFailure(snapshot.status());
      if (snapshot.ok()) tables.push_back({**table, *snapshot});
    }
  }
  return tables;
}

CatalogRows ContinuousViewRows(SystemCatalog& catalog, const engine::VirtualScan& scan) {
  CatalogRows rows;
  views::ViewStatusReader statuses(catalog.catalog().warehouse());
  for (const warehouse::DependentTable& table : ScannedDependents(catalog.names(), scan)) {
    if (const auto options = views::ViewOptionsOf(table.snapshot->metadata); options.ok() && !*options) continue;
    const catalog::Relation& view = table.relation;
    Cells& row = rows.emplace_back(MakeRow(view.schema, view.name, view.owner));
    // Only the owner and the superuser can read the status, because an error may show rows of the inputs.
    const int64_t now_ms = Clock::System().WallMillis();
    const auto stored = statuses.Read(catalog.catalog().files(), view.folder, now_ms);
    if (stored.status().code() != Code::kPermissionDenied && stored.status().code() != Code::kNotFound)
      warehouse::OrThrow(stored);
    if (stored.ok()) {
      views::ViewStatus status = stored->value_or(views::ViewStatus());
      if (*stored && status.IsExpired(now_ms)) status.state = "stopped";
      if (status.state == "stopped" && status.error.empty())
        status.error =
            "no gateway reports on the view; if that lasts, check that its owner has USAGE on its schema, and see the gateway's "
            "log";
      const Cells cells =
          MakeRow(status.state, UnlessEmpty(AsciiUnlessUtf8(status.error)), UnlessEmpty(status.gateway), status.batches,
                  status.recomputations, status.late_rows, status.committed_ms, status.watermark_us);
      row.insert(row.end(), cells.begin(), cells.end());
    }
    constexpr size_t kContinuousViewColumns = 11;
    row.resize(kContinuousViewColumns);
  }
  return rows;
}

}  // namespace

void AddContinuousViewTable(CatalogRegistry& registry) {
  registry.AddTable("tusk_continuous_views",
                    "schema_name VARCHAR, name VARCHAR, owner VARCHAR, state VARCHAR, error VARCHAR, gateway VARCHAR, "
                    "batches BIGINT, recomputations BIGINT, late_rows BIGINT, committed_ms BIGINT, watermark_us BIGINT",
                    {"schema_name", "name"}, ContinuousViewRows);
}

}  // namespace tusk::sql::worker
