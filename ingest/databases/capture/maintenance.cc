#include "ingest/databases/capture/maintenance.h"

#include "common/base/random.h"
#include "common/base/try.h"
#include "sqlgateway/tables/row_count.h"
#include "sqlgateway/tables/vacuum.h"
#include "sqlgateway/warehouse/commit.h"
#include "sqlgateway/warehouse/compaction.h"

namespace tusk::databases::capture {
namespace {

constexpr uint64_t kMaxRowsOfSmallFile = 100'000;

Status CompactTable(warehouse::Context& context, const std::string& folder) {
  TUSK_ASSIGN(const tables::SnapshotPtr table, context.catalog.Snapshot(folder));
  tables::Snapshot small = *table;
  std::erase_if(small.files, [](const tables::DataFile& file) { return tables::RowsOf(file) > kMaxRowsOfSmallFile; });
  const warehouse::Target target{{"", table->metadata.name, 1, context.user, 0755, folder}, table};
  for (const auto& files : warehouse::CompactionCandidates(small))
    TUSK_TRY(warehouse::CompactFiles(context, target, files, "OPTIMIZE"));
  return OkStatus();
}

}  // namespace

Status CompactSmallFiles(warehouse::Warehouse& warehouse, const std::vector<std::string>& folders) {
  warehouse::Context context = warehouse.NewContext(std::to_string(SecureRandom64()));
  Status compacted;
  for (const std::string& folder : folders) {
    if (compacted.ok()) compacted = CompactTable(context, folder);
  }
  if (compacted.ok()) compacted = warehouse::Commit(context);
  context.transaction.Clear();
  return compacted;
}

Status VacuumTables(warehouse::Warehouse& warehouse, const std::set<std::string>& folders) {
  Status failure;
  for (const std::string& folder : folders) {
    const Status vacuumed = tables::Vacuum(warehouse.catalog().files(), folder, warehouse.catalog().format(), {}).status();
    if (!vacuumed.ok() && vacuumed.code() != Code::kNotFound) failure = vacuumed;
  }
  return failure;
}

}  // namespace tusk::databases::capture
