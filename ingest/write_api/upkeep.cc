#include "ingest/write_api/upkeep.h"

#include <algorithm>

#include "common/base/random.h"
#include "common/base/try.h"
#include "sqlgateway/worker/operations/operations.h"
#include "sqlgateway/worker/packed_files.h"
#include "sqlgateway/worker/small_files.h"
#include "sqlgateway/worker/table_session.h"

namespace tusk::sql::ingest {

Status MoveAndTrim(TableSession& session, const MovePlan& plan) {
  const auto before = session.catalog().Snapshot(plan.folder);
  if (before.status().code() == Code::kNotFound) return OkStatus();  // dropped or renamed, with its log
  TUSK_TRY(before.status());
  if ((*before)->metadata.id != plan.table_id) return OkStatus();
  TUSK_ASSIGN(const tables::SnapshotPtr table, session.MoveRows(plan.folder, plan.end));
  const auto marks = rowlog::MarksOf(*table);
  if (!marks || table->metadata.id != plan.table_id) return OkStatus();

  dfs::FileSystem& files = session.catalog().files();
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

Status JoinCrowdedFiles(TableSession& session, const std::string& folder) {
  TUSK_ASSIGN(const tables::SnapshotPtr table, session.catalog().Snapshot(folder));
  const auto groups = worker::CrowdedFiles(*table);
  if (groups.empty()) return OkStatus();
  TUSK_TRY(worker::CheckExpressions(session.engine(), table->metadata));
  worker::Work work = session.NewWork(std::to_string(SecureRandom64()), nullptr);
  const worker::Target target{{"", folder.substr(folder.rfind('/') + 1), 1, session.user(), 0755, folder}, table};
  Status joined;
  for (const auto& files : groups) {
    if (joined.ok()) joined = worker::JoinFiles(work, target, files, "OPTIMIZE");
  }
  if (joined.ok()) joined = worker::Commit(work);
  work.transaction.Clear();
  work.names.ForgetMarks();
  return joined;
}

}  // namespace tusk::sql::ingest
