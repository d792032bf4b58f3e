// The tables that the server writes, who may, and how much. Thread: any.
#pragma once

#include <atomic>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <tuple>

#include "common/config/config.h"
#include "dfs/client/users.h"
#include "ingest/write_api/names.h"
#include "ingest/write_api/open_table.h"
#include "ingest/write_api/quotas.h"
#include "sqlgateway/execution/warehouse/names/table_lookup.h"

namespace tusk::sql::ingest {

class Tables {
 public:
  Tables(const config::Config& config, dfs::Users::Connect connect, IngestMetrics& metrics);
  ~Tables();

  // Asks the DFS. kNotFound; kPermissionDenied: the user lacks the needed privilege on it.
  Result<std::shared_ptr<OpenTable>> Find(const std::string& user, const TablePath& path,
                                          catalog::Privileges needed = catalog::privilege::kInsert);
  // Whether so many bytes may be appended now, by a table with these facts. They count as waiting until Release.
  std::optional<Refusal> Admit(const std::string& user, const std::string& folder, const OpenTable::Facts& facts, uint64_t bytes);
  void Release(uint64_t bytes) { waiting_bytes_ -= bytes; }

  void ForgetUnused();
  std::map<std::pair<std::string, std::string>, OpenTable::Facts> All();  // by folder and owner
  EnginePool& engines() { return engines_; }

 private:
  const config::Config config_;
  const uint64_t table_rate_, user_rate_, memory_bytes_, backlog_bytes_;
  dfs::Users users_;
  EnginePool engines_;
  WorkerPool flush_pool_;
  const OpenTable::Dependencies dependencies_;
  std::atomic<uint64_t> waiting_bytes_{0};

  std::mutex mutex_;
  Quotas quotas_;
  // The folder, its owner, and the directory at which the owner's files are anchored, or 0.
  using Key = std::tuple<std::string, std::string, dfs::InodeId>;
  std::map<Key, std::shared_ptr<OpenTable>> open_;
};

}  // namespace tusk::sql::ingest
