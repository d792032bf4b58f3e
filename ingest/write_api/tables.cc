#include "ingest/write_api/tables.h"

#include <absl/strings/ascii.h>

#include "common/base/json_text.h"
#include "common/base/try.h"
#include "common/base/units.h"
#include "dfs/client/anchor.h"
#include "ingest/protocol/settings.h"
#include "sqlgateway/execution/warehouse/names/table_lookup.h"
#include "sqlgateway/values/protocol/settings.h"

namespace tusk::sql::ingest {
namespace {

constexpr std::chrono::milliseconds kMemoryWait{100}, kBacklogWait{1000};

// SQL has names in lower case, unless they were quoted.
Result<catalog::Relation> FindTable(const std::shared_ptr<dfs::FileSystem>& files, const std::string& warehouse_path,
                                    const TablePath& path) {
  TUSK_ASSIGN(auto found, warehouse::LookUpRelation(files, warehouse_path, path.schema, path.name));
  if (!found) {
    TUSK_ASSIGN(found, warehouse::LookUpRelation(files, warehouse_path, absl::AsciiStrToLower(path.schema),
                                                 absl::AsciiStrToLower(path.name)));
  }
  const std::string name = QuoteJson(path.schema + "." + path.name);
  if (!found) return NotFound("There is no table " + name + "; make it with CREATE TABLE.");
  if (!found->is_table()) return InvalidArgument(name + " is a view, a sequence or a name for files; only tables take rows.");
  return std::move(*found);
}

}  // namespace

Tables::Tables(const config::Config& config, dfs::Users::Connect connect, IngestMetrics& metrics)
    : config_(config),
      table_rate_(config.Get(kIngestTableRate)),
      user_rate_(config.Get(kIngestUserRate)),
      memory_bytes_(config.Get(kIngestMemory)),
      backlog_bytes_(config.Get(kIngestBacklog)),
      users_(std::move(connect)),
      engines_(config.Get(kWarehouse)),
      flush_pool_({.name = "move", .threads = std::max(2u, std::thread::hardware_concurrency() / 2), .queue_limit = 1 << 20}),
      dependencies_{engines_, flush_pool_, metrics, config.Get(kIngestMoveInterval), config.Get(kAutovacuum)} {}

Tables::~Tables() {
  for (const auto& [key, table] : open_) table->Stop();
  for (const auto& [key, table] : open_) table->Wait();
  flush_pool_.Stop();
}

Result<std::shared_ptr<OpenTable>> Tables::Find(const std::string& user, const TablePath& path, catalog::Privileges needed) {
  TUSK_ASSIGN(const auto files, users_.Find(user));
  TUSK_ASSIGN(catalog::Relation table, FindTable(files, config_.Get(kWarehouse), path));
  if (table.definition) {
    TUSK_ASSIGN(const dfs::FileStatus folder, files->Stat(table.folder));
    table.owner = folder.owner;
    table.inode = folder.inode;
  }
  const dfs::Anchor anchor{table.folder, table.inode};
  const auto files_of = [this](const std::string& owner) { return users_.Find(owner); };
  TUSK_TRY(warehouse::CheckMayWrite(*dfs::Anchored(files, anchor), user, files_of, config_.Get(kWarehouse), table, needed)
               .WithContext(user + (needed == catalog::privilege::kInsert ? " cannot insert into " : " cannot change rows of ") +
                            table.schema + "." + table.name));
  if (table.owner != user) {
    TUSK_ASSIGN(const auto owner, warehouse::FindTableOwner(*dfs::Anchored(files, anchor), user, files_of, table.folder));
    table.owner = owner.name;
  }
  TUSK_ASSIGN(const auto unanchored, users_.Find(table.owner));
  const std::lock_guard lock(mutex_);
  // Only the owner's rows may go on into a table that replaces this one. The owner shares the writer of other users, though,
  // because two writers would keep taking the row log from each other.
  const Key anchored{table.folder, table.owner, table.inode};
  const bool is_anchored = table.owner != user || open_.contains(anchored);
  std::shared_ptr<OpenTable>& open = open_[is_anchored ? anchored : Key{table.folder, table.owner, dfs::InodeId()}];
  if (!open) {
    const auto owners = is_anchored ? dfs::Anchored(unanchored, anchor) : unanchored;
    tables::CheckpointFormat format = engines_.Checkpoints(owners);
    format.later = [this, owners](std::function<void()> work) {
      flush_pool_.Submit([owners, work = std::move(work)] { work(); });
    };
    open = std::make_shared<OpenTable>(
        LogWriter::Options{table.folder, table.owner, owners, std::move(format), static_cast<size_t>(config_.Get(kIngestStreams)),
                           config_.Get(kIngestStreamExpiry)},
        dependencies_);
  }
  return open;
}

std::optional<Refusal> Tables::Admit(const std::string& user, const std::string& folder, const OpenTable::Facts& facts,
                                     uint64_t bytes) {
  if (facts.waiting_bytes > memory_bytes_ / 2 || waiting_bytes_ > memory_bytes_)
    return QuotaExceeded("as many rows as ingest.memory allows wait for the disks", kMemoryWait);
  if (facts.backlog_bytes > backlog_bytes_) {
    return QuotaExceeded(FormatBytes(facts.backlog_bytes) +
                             " bytes of the table's rows wait to be moved into Parquet, more than ingest.backlog" +
                             (facts.problem.empty() ? "" : " (" + facts.problem + ")"),
                         kBacklogWait);
  }
  if (const uint64_t rate = facts.schema->bytes_per_second > 0 ? facts.schema->bytes_per_second : table_rate_;
      rate > 0 || user_rate_ > 0) {
    const Quota quotas[] = {{"the table " + folder, rate}, {"the user " + user, user_rate_}};
    const std::lock_guard lock(mutex_);
    if (auto refusal = quotas_.Take(quotas, bytes, Clock::System().Now())) return refusal;
  }
  waiting_bytes_ += bytes;
  return std::nullopt;
}

void Tables::ForgetUnused() {
  const std::lock_guard lock(mutex_);
  std::erase_if(open_, [](const auto& entry) { return entry.second.use_count() == 1 && !entry.second->facts().in_use; });
}

std::map<std::pair<std::string, std::string>, OpenTable::Facts> Tables::All() {
  std::map<std::pair<std::string, std::string>, OpenTable::Facts> all;
  const std::lock_guard lock(mutex_);
  for (const auto& [key, table] : open_) {
    OpenTable::Facts facts = table->facts();
    const std::pair name(std::get<0>(key), std::get<1>(key));
    if (facts.in_use || !all.contains(name)) all[name] = std::move(facts);
  }
  return all;
}

}  // namespace tusk::sql::ingest
