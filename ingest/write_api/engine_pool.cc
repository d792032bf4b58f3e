#include "ingest/write_api/engine_pool.h"

#include <algorithm>

#include "common/base/try.h"
#include "ingest/write_api/check_rows.h"
#include "sqlgateway/execution/warehouse/warehouse.h"

namespace tusk::sql::ingest {
namespace {

constexpr size_t kMaxIdleEngines = 4;

}  // namespace

EnginePool::EnginePool(std::string warehouse_path) : warehouse_path_(std::move(warehouse_path)) {}
EnginePool::~EnginePool() = default;

Result<std::shared_ptr<warehouse::Warehouse>> EnginePool::Borrow(std::shared_ptr<dfs::FileSystem> files) {
  std::unique_ptr<warehouse::Warehouse> warehouse;
  if (const std::lock_guard lock(mutex_); !idle_.empty()) {
    warehouse = std::move(idle_.back());
    idle_.pop_back();
  }
  if (!warehouse) {
    TUSK_ASSIGN(warehouse, warehouse::Warehouse::Open(files, warehouse_path_, ""));
  }
  warehouse->UseFiles(std::move(files));
  return std::shared_ptr<warehouse::Warehouse>(warehouse.release(), [this](warehouse::Warehouse* used) {
    std::unique_ptr<warehouse::Warehouse> back(used);
    const std::lock_guard lock(mutex_);
    if (idle_.size() < kMaxIdleEngines && !back->engine().IsInvalidated()) idle_.push_back(std::move(back));
  });
}

tables::CheckpointFormat EnginePool::Checkpoints(const std::shared_ptr<dfs::FileSystem>& files) {
  return {.read = [this, files](const std::vector<std::string>& paths) -> Result<std::string> {
            TUSK_ASSIGN(const auto warehouse, Borrow(files));
            return warehouse->catalog().format().read(paths);
          },
          .write = [this, files](const std::string& path, const std::string& lines) -> Status {
            TUSK_ASSIGN(const auto warehouse, Borrow(files));
            return warehouse->catalog().format().write(path, lines);
          }};
}

Result<SchemaPtr> EnginePool::Describe(const tables::Metadata& table, const std::shared_ptr<dfs::FileSystem>& files) {
  TUSK_ASSIGN(const SchemaPtr plain, SchemaOf(table));
  if (std::ranges::all_of(plain->row.children, [](const Column& column) { return column.default_sql.empty(); })) return plain;
  TUSK_ASSIGN(const auto warehouse, Borrow(files));
  Schema tried = *plain;
  TUSK_TRY(TryDefaults(warehouse->engine(), &tried));
  return std::make_shared<const Schema>(std::move(tried));
}

std::function<Result<RowErrors>(std::string_view)> EnginePool::Check(const SchemaPtr& schema,
                                                                     const std::shared_ptr<dfs::FileSystem>& files) {
  if (!schema->needs_engine) return nullptr;
  return [this, schema, files](std::string_view entries) -> Result<RowErrors> {
    TUSK_ASSIGN(const auto warehouse, Borrow(files));
    return CheckRows(warehouse->engine(), schema->metadata, entries);
  };
}

}  // namespace tusk::sql::ingest
