// A pool of SQL engines, which threads borrow to flush rows, to evaluate CHECK constraints and to write Delta checkpoints.
// Thread: any.
#pragma once

#include <memory>
#include <mutex>
#include <string>
#include <vector>

#include "ingest/write_api/rows/pack_rows.h"
#include "sqlgateway/storage/tables/table_log.h"

namespace tusk::sql::warehouse {
class Warehouse;
}  // namespace tusk::sql::warehouse

namespace tusk::sql::ingest {

class EnginePool {
 public:
  explicit EnginePool(std::string warehouse_path);
  ~EnginePool();

  // With the rights of these files' user. It comes back by itself, and must not outlive this.
  Result<std::shared_ptr<warehouse::Warehouse>> Borrow(std::shared_ptr<dfs::FileSystem> files);
  tables::CheckpointFormat Checkpoints(const std::shared_ptr<dfs::FileSystem>& files);
  // SchemaOf, with the table's defaults tried.
  Result<SchemaPtr> Describe(const tables::Metadata& table, const std::shared_ptr<dfs::FileSystem>& files);
  // For PackOptions::check; nothing where the schema needs no engine.
  std::function<Result<RowErrors>(std::string_view)> Check(const SchemaPtr& schema,
                                                           const std::shared_ptr<dfs::FileSystem>& files);

 private:
  const std::string warehouse_path_;
  std::mutex mutex_;
  std::vector<std::unique_ptr<warehouse::Warehouse>> idle_;
};

}  // namespace tusk::sql::ingest
