#include "ingest/write_api/maintenance.h"

#include <algorithm>

#include "common/base/try.h"
#include "sqlgateway/execution/warehouse/warehouse.h"

namespace tusk::sql::ingest {

Status FlushAndTrim(warehouse::Warehouse& warehouse, const FlushPlan& plan) {
  const auto before = warehouse.catalog().Snapshot(plan.folder);
  if (before.status().code() == Code::kNotFound) return OkStatus();  // dropped or renamed, with its log
  TUSK_TRY(before.status());
  if ((*before)->metadata.id != plan.table_id) return OkStatus();
  TUSK_ASSIGN(const tables::SnapshotPtr table, warehouse.FlushRowLog(plan.folder, plan.end));
  return TrimRowLog(warehouse.catalog().files(), plan, *table);
}

Status TrimRowLog(dfs::FileSystem& files, const FlushPlan& plan, const tables::Snapshot& table) {
  const auto marks = rowlog::MarksOf(table);
  if (!marks || table.metadata.id != plan.table_id) return OkStatus();
  TUSK_ASSIGN(const auto segments, files.List(rowlog::LogFolder(plan.folder, plan.table_id)));
  for (const dfs::FileStatus& file : segments) {
    const int64_t segment = std::atoll(file.path.c_str() + file.path.rfind('/') + 1);
    if (!file.path.ends_with(rowlog::SegmentPath("", segment))) continue;  // not a segment
    const auto lies_in_it = [segment](const rowlog::Extent& extent) {
      return rowlog::SegmentOf(extent.first) <= segment && segment <= rowlog::SegmentOf(extent.last);
    };
    if (segment > 0 && segment < rowlog::SegmentOf(std::min(plan.end, marks->moved)) &&
        std::ranges::none_of(plan.kept, lies_in_it))
      TUSK_TRY(files.Delete(file.path, false, dfs::Trash::kSkip).status());
  }
  return OkStatus();
}

}  // namespace tusk::sql::ingest
