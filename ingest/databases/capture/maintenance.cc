#include "ingest/databases/capture/maintenance.h"

#include <algorithm>

#include "common/base/clock.h"
#include "common/base/random.h"
#include "common/base/try.h"
#include "dfs/client/expiry_time.h"
#include "ingest/databases/capture/change_files.h"
#include "sqlgateway/execution/warehouse/files/compaction.h"
#include "sqlgateway/execution/warehouse/transactions/commit.h"
#include "sqlgateway/storage/tables/log_names.h"
#include "sqlgateway/storage/tables/row_count.h"
#include "sqlgateway/storage/tables/vacuum.h"

namespace tusk::databases::capture {
namespace {

constexpr uint64_t kMaxRowsOfSmallFile = 100'000;

Status CompactTable(warehouse::Context& context, const std::string& folder, std::set<std::string>& too_wide) {
  TUSK_ASSIGN(const tables::SnapshotPtr table, context.catalog.Snapshot(folder));
  tables::Snapshot small = *table;
  std::erase_if(too_wide, [&](const std::string& path) {
    return !std::ranges::binary_search(table->files, path, {}, &tables::DataFile::path);
  });
  std::erase_if(small.files, [&](const tables::DataFile& file) {
    return tables::RowsOf(file) > kMaxRowsOfSmallFile || too_wide.contains(file.path);
  });
  const warehouse::Target target{{"", table->metadata.name, 1, context.user, 0755, folder}, table};
  for (const auto& files : warehouse::CompactionCandidates(small)) {
    Status compacted = warehouse::CompactFiles(context, target, files, "OPTIMIZE");
    if (compacted.ok()) continue;
    if (sql::FromStatus(compacted).code != sql::sqlstate::kOutOfMemory) return compacted;
    for (const tables::DataFile& file : files) too_wide.insert(file.path);
  }
  return OkStatus();
}

Status VacuumTable(sql::catalog::Catalog& catalog, const std::string& folder) {
  TUSK_ASSIGN(const tables::SnapshotPtr table, catalog.Snapshot(folder));
  TUSK_ASSIGN(const int64_t now_ms, dfs::ExpiryTime(catalog.files(), tables::LogFolder(folder), Clock::System().WallMillis()));
  TUSK_TRY(DeleteExpiredChangeFiles(catalog.files(), folder, table->metadata, now_ms));
  return tables::Vacuum(catalog.files(), folder, catalog.format(), {}).status();
}

}  // namespace

Status CompactSmallFiles(warehouse::Warehouse& warehouse, const std::vector<std::string>& folders, FilesByTable& too_wide) {
  warehouse::Context context = warehouse.NewContext(std::to_string(SecureRandom64()));
  Status compacted;
  for (const std::string& folder : folders) {
    if (compacted.ok()) compacted = CompactTable(context, folder, too_wide[folder]);
  }
  if (compacted.ok()) compacted = warehouse::Commit(context);
  context.transaction.Clear();
  return compacted;
}

Status VacuumTables(const std::shared_ptr<dfs::FileSystem>& files, const std::string& warehouse_path,
                    const std::set<std::string>& folders) {
  TUSK_ASSIGN(const auto own, warehouse::Warehouse::Open(files, warehouse_path, ""));
  Status failure;
  for (const std::string& folder : folders) {
    const Status vacuumed = VacuumTable(own->catalog(), folder);
    if (!vacuumed.ok() && vacuumed.code() != Code::kNotFound) failure = vacuumed;
  }
  return failure;
}

}  // namespace tusk::databases::capture
