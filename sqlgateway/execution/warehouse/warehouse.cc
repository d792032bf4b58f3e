#include "sqlgateway/execution/warehouse/warehouse.h"

#include <utility>

#include "common/base/random.h"
#include "common/base/try.h"
#include "sqlgateway/execution/warehouse/files/checkpoint_format.h"
#include "sqlgateway/execution/warehouse/files/compaction.h"
#include "sqlgateway/execution/warehouse/names/search_path.h"
#include "sqlgateway/execution/warehouse/properties/table_properties.h"
#include "sqlgateway/execution/warehouse/rows/copy_rows.h"
#include "sqlgateway/execution/warehouse/rows/row_log.h"
#include "sqlgateway/execution/warehouse/rows/row_lookup.h"
#include "sqlgateway/execution/warehouse/rows/unique_keys.h"
#include "sqlgateway/execution/warehouse/transactions/commit.h"
#include "sqlgateway/language/dialect/system_names.h"

namespace tusk::sql::warehouse {
namespace {

Status CheckTakesRowsOutsideSql(const tables::Metadata& table) {
  const std::string why = WhyOnlySqlWrites(table);
  return why.empty() ? OkStatus() : FailedPrecondition("the table " + why + ", so only SQL statements can add rows to it");
}

}  // namespace

Warehouse::Warehouse(std::unique_ptr<engine::Engine> engine, std::shared_ptr<dfs::FileSystem> files, const std::string& path)
    : engine_(std::move(engine)),
      catalog_(path, MakeCheckpointFormat(*engine_)),
      names_(*engine_, catalog_, {user_, temporary_directory_, [] { return std::string(kDefaultSearchPath); }}, transaction_,
             [](const std::string& other) -> Result<std::shared_ptr<dfs::FileSystem>> {
               return Status(Code::kPermissionDenied, "a job has its own user's rights, not those of " + other);
             }),
      sequences_(*engine_, names_, {last_values_, last_sequence_}) {
  UseFiles(std::move(files));
  engine_->UseTables([this](const std::string& schema, const std::string& name) { return names_.ForEngine(schema, name); });
  catalog_.UseRowLogs([this](const std::string& folder, tables::SnapshotPtr table) {
    return CatchUp(catalog_, folder, std::move(table),
                   [this](const std::string& source, rowlog::Position end) { return FlushRowLog(source, end).status(); });
  });
}

Result<std::unique_ptr<Warehouse>> Warehouse::Open(std::shared_ptr<dfs::FileSystem> files, const std::string& path,
                                                   const std::string& spill_folder) {
  // With one thread rows keep their order, so that another attempt writes the same files.
  TUSK_ASSIGN(auto engine, engine::Engine::Open({.memory_bytes = 512ull << 20, .threads = 1, .spill_folder = spill_folder}));
  std::unique_ptr<Warehouse> opened(new Warehouse(std::move(engine), std::move(files), path));
  // The defaults and checks of tables call these functions.
  TUSK_TRY(ToPlainStatus(opened->engine().Define(std::string(dialect::FunctionsSql()))));
  return opened;
}

void Warehouse::UseFiles(std::shared_ptr<dfs::FileSystem> files) {
  const std::string home = files->HomeDirectory();
  user_ = home.substr(home.rfind('/') + 1);
  engine_->UseFiles(files);
  catalog_.UseFiles(std::move(files));
}

Context Warehouse::NewContext(std::string id) {
  if (!lookup_) lookup_ = std::make_shared<RowLookup>(IndexPolicy{.is_for_writers = true});
  Context context{*engine_, catalog_, names_, transaction_, user_, std::move(id)};
  context.lookup = lookup_.get();
  return context;
}

Result<catalog::Relation> Warehouse::Resolve(const dialect::Name& name) { return names_.GetTable(name); }

Result<Target> Warehouse::OpenTable(const TableName& name) {
  auto relation = Resolve(name.name);
  if (!relation.ok()) return ToPlainStatus(relation.status());
  auto snapshot = name.version < 0 ? names_.ConsistentSnapshot(*relation)
                                   : tables::AtVersion(catalog_.files(), relation->folder, catalog_.format(), name.version);
  if (!snapshot.ok()) return ToPlainStatus(snapshot.status());
  TUSK_TRY(ToPlainStatus(CheckHasOwnRows((*snapshot)->metadata, name.name.name)));
  return Target{std::move(*relation), std::move(*snapshot)};
}

Result<std::unique_ptr<engine::Rows>> Warehouse::Scan(const std::string& folder, tables::SnapshotPtr snapshot,
                                                      std::string_view select_list) {
  return engine_->Run("SELECT " + std::string(select_list) + " FROM " + names_.Mark({std::move(snapshot), folder}));
}

Result<Written> Warehouse::WriteCsv(const dialect::Name& name, const std::vector<std::string>& columns, std::string id,
                                    std::function<std::string()> next) {
  Context context = NewContext(std::move(id));
  // As in COPY, a missing schema is reported as such.
  TUSK_TRY(names_.Get(name).status());
  TUSK_ASSIGN(const Target target, OpenForWrite(context, name, catalog::privilege::kInsert));
  TUSK_TRY(CheckTakesRowsOutsideSql(target.snapshot->metadata));
  TUSK_ASSIGN(const std::vector<size_t> places, PlacesOf(target, columns));
  TUSK_ASSIGN(CopyFormat format, CopyFormatFor(target, places, {{"format", "csv"}}));
  auto written =
      WriteCopyRows(context, target, places, std::move(format), std::move(next), PlanLoad(context, target, places, kCopyRows));
  sequences_.GiveBack();
  return written;
}

Result<Written> Warehouse::WritePacked(const std::string& folder, const tables::SnapshotPtr& snapshot, std::string id,
                                       const NextPackedRows& next) {
  Context context = NewContext(std::move(id));
  TUSK_TRY(CheckTakesRowsOutsideSql(snapshot->metadata));
  auto written = WritePackedRows(context, folder, snapshot, next);
  sequences_.GiveBack();
  return written;
}

Result<std::vector<int64_t>> Warehouse::Commit(const std::vector<tables::Change>& changes, const std::string& id) {
  Context context = NewContext(id);
  std::vector<tables::Change> guarded = changes;
  for (tables::Change& change : guarded) {
    TUSK_TRY(ToPlainStatus(VerifyKeysOf(context, change)));
    GuardKeys(context, &change);
  }
  auto versions = tables::Commit(catalog_.files(), guarded, id, user_, catalog_.format());
  names_.ForgetMarks();
  return versions.ok() ? std::move(versions) : ToPlainStatus(versions.status());
}

Result<tables::SnapshotPtr> Warehouse::FlushRowLog(const std::string& folder, rowlog::Position end) {
  Context context = NewContext("");
  auto table = warehouse::FlushRowLog(context, folder, end);
  sequences_.GiveBack();
  return table;
}

Status Warehouse::Compact(const std::string& folder) {
  TUSK_ASSIGN(const tables::SnapshotPtr table, catalog_.Snapshot(folder));
  const auto groups = CompactionCandidates(*table);
  if (groups.empty()) return OkStatus();
  TUSK_TRY(CheckExpressions(*engine_, table->metadata));
  Context context = NewContext(std::to_string(SecureRandom64()));
  const Target target{{"", folder.substr(folder.rfind('/') + 1), 1, user_, 0755, folder}, table};
  Status compacted;
  for (const auto& files : groups) {
    if (compacted.ok()) compacted = CompactFiles(context, target, files, "OPTIMIZE");
  }
  if (compacted.ok()) compacted = warehouse::Commit(context);
  transaction_.Clear();
  names_.ForgetMarks();
  return compacted;
}

}  // namespace tusk::sql::warehouse
