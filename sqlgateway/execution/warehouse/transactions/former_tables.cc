#include "sqlgateway/execution/warehouse/transactions/former_tables.h"

#include <algorithm>
#include <limits>
#include <span>
#include <sstream>
#include <utility>

#include "common/base/try.h"
#include "common/storage/crc32c.h"
#include "dfs/client/atomic_change.h"
#include "sqlgateway/execution/warehouse/names/name_resolver.h"
#include "sqlgateway/execution/warehouse/transactions/catalog_conflicts.h"
#include "sqlgateway/storage/catalog/catalog_versions.h"
#include "sqlgateway/storage/tables/log_names.h"
#include "sqlgateway/storage/tables/log_reader.h"

namespace tusk::sql::warehouse {
namespace {

// Its value is "PLACE INODE TIME", with a checksum of the path as PLACE.
constexpr char kPredecessorAttribute[] = "user.tusk.predecessor";
constexpr int kMaxPredecessors = 100;

uint32_t ChecksumOfPlace(const std::string& place) { return storage::Crc32c(std::as_bytes(std::span(place))); }

struct Succession {
  dfs::InodeId predecessor;
  int64_t time_ms = 0;
};

// Returns how the table that is stored in `folder` came to `place`, if it has replaced another one there.
Result<std::optional<Succession>> ReadSuccession(dfs::FileSystem& files, const std::string& folder, const std::string& place) {
  TUSK_ASSIGN(const std::vector<dfs::Xattr> attributes, files.GetXattrs(folder, {}));
  const auto record = std::ranges::find(attributes, kPredecessorAttribute, &dfs::Xattr::name);
  std::istringstream fields(record == attributes.end() ? "" : record->value);
  uint32_t checksum = 0;
  uint64_t inode = 0;
  int64_t time_ms = 0;
  fields >> checksum >> inode >> time_ms;
  if (!fields || checksum != ChecksumOfPlace(place)) return std::optional<Succession>();
  return std::optional(Succession{dfs::InodeId(inode), time_ms});
}

// A failed read stays what it is. Any other reason why an old table cannot be found is a conflict.
Status AsConflict(const Status& status, const std::string& place) {
  if (status.ok() || IsReadFailure(status)) return status;
  return ConcurrentUpdate("Somebody has dropped or replaced " + place + ", and its former rows cannot be read any more.");
}

// A table that has lost its name is often dropped next, which moves it again while it is looked for.
template <class Search>
auto RepeatWhileTablesMove(const Search& search) {
  constexpr int kMaxMoves = 5;
  auto found = search();
  for (int moves = 0; moves < kMaxMoves && found.status().code() == Code::kNotFound; ++moves) found = search();
  return found;
}

// Goes back through the successions that have led to the table at `place` as long as they are wanted, and returns the earliest.
Result<std::optional<Succession>> FindSuccession(dfs::FileSystem& records, const std::string& place,
                                                 const std::function<bool(const Succession&)>& is_wanted) {
  std::optional<Succession> earliest;
  std::string folder = place;
  for (int i = 0; i < kMaxPredecessors; ++i) {
    TUSK_ASSIGN(const std::optional<Succession> succession, ReadSuccession(records, folder, place));
    if (!succession || !is_wanted(*succession)) return earliest;
    earliest = succession;
    TUSK_ASSIGN(folder, dfs::LocateInode(records, succession->predecessor));
  }
  return NotFound(place + " has been replaced too often");
}

// Returns the time of the first commit after `version` that has altered or truncated the table.
Result<int64_t> TimeOfNextGeneration(dfs::FileSystem& files, const std::string& folder, int64_t version) {
  TUSK_ASSIGN(const auto log, tables::ListLog(files, folder, tables::VersionPrefix(version + 1)));
  for (const tables::LogFile& file : log) {
    if (file.log.kind != tables::LogName::Kind::kCommit) continue;
    if (file.log.version != ++version) break;
    TUSK_ASSIGN(const tables::CommitEntry entry, tables::ReadCommitFile(files, folder, file.name));
    if (MayChangeGeneration(entry)) return file.modified_ms;
  }
  return NotFound(folder + " has changed beyond what its log keeps");
}

uint64_t ShapeOfDefinition(const catalog::Relation& relation) {
  return relation.Is(catalog::Definition::Kind::kView) ? std::hash<std::string>()(relation.definition->text) | 1 : 0;
}

}  // namespace

Status Overtaken(const std::string& folder) {
  return ConcurrentUpdate("Somebody has altered or truncated " + folder + ", which this transaction has used.");
}

std::optional<Status> ExplainByMovedTable(NameResolver& names, const Status& failure) {
  if (failure.ok() || FromStatus(failure).code != sqlstate::kUndefinedFile) return std::nullopt;
  for (const auto& [folder, read] : names.seen()) {
    // A table that the transaction is creating has no log yet.
    if (read->log_inode == 0) continue;
    const Result<tables::SnapshotPtr> now = names.catalog().Snapshot(folder);
    if (now.ok() ? (*now)->metadata.id != read->metadata.id : now.status().code() == Code::kNotFound)
      return ConcurrentUpdate("Somebody has dropped, renamed or replaced " + folder + " while the statement read it.");
  }
  return std::nullopt;
}

bool MayChangeGeneration(const tables::CommitEntry& entry) {
  return entry.metadata || std::ranges::count(entry.transactions, kReplacedRowsMark, &tables::Transaction::application) > 0;
}

dfs::AttributeChange RecordPredecessor(const std::string& successor, const std::string& place, dfs::InodeId predecessor) {
  const std::string value = std::to_string(ChecksumOfPlace(place)) + " " + std::to_string(predecessor.value()) + " ";
  return {.kind = dfs::AttributeChange::Kind::kStampXattr, .path = successor, .xattr = {kPredecessorAttribute, value}};
}

Result<std::optional<catalog::Relation>> NameResolver::Bind(const dialect::Name& name, std::optional<catalog::Relation> found) {
  if (name.schema == catalog::kTemporary) return found;
  auto& bindings = transaction_.reads().bindings;
  const auto bound = bindings.find(name);
  const std::string place = catalog_.FolderOf(name.schema, name.name);
  const int64_t snapshot_ms = transaction_.state().snapshot_ms;
  if (bound != bindings.end() && found && found->inode == bound->second.inode) return found;
  if (bound != bindings.end() && bound->second.is_directory) {
    if (snapshot_ms != 0) return FormerTable(name, bound->second);
    // The first binding stays, so that FreezeIfOvertaken finds when it has ended.
    if (transaction_.uses().contains(place)) return found;
  }
  if (!found) return found;
  if (const uint64_t type_shape = ShapeOfType(*found); type_shape != 0) {
    // The rows that the transaction has written were checked against the type as it was.
    if (bound == bindings.end() || !transaction_.HasLastingChanges()) bindings[name] = {found->inode, false, type_shape};
    return found;
  }
  NameBinding binding{found->inode, found->definition == nullptr, ShapeOfDefinition(*found)};
  if (snapshot_ms != 0 && bound != bindings.end() && bound->second.shape != binding.shape && binding.shape != 0)
    return ConcurrentUpdate("Somebody has replaced the view " + place + ", which this transaction has used.");
  if (snapshot_ms != 0 && binding.is_directory) {
    const auto is_later = [snapshot_ms](const Succession& one) { return one.time_ms > snapshot_ms; };
    const auto succession = RepeatWhileTablesMove([&] { return FindSuccession(catalog_.files(), place, is_later); });
    // Whoever cannot read the table gets that error later.
    const bool is_closed = succession.status().code() == Code::kPermissionDenied && !catalog_.files().GetXattrs(place, {}).ok();
    if (!is_closed) TUSK_TRY(AsConflict(succession.status(), place));
    if (!is_closed && *succession) binding = {.inode = (*succession)->predecessor, .is_directory = true, .is_hearsay = true};
  }
  bindings[name] = binding;
  return binding.is_hearsay ? FormerTable(name, binding) : std::move(found);
}

Result<std::optional<catalog::Relation>> NameResolver::FormerTable(const dialect::Name& name, const NameBinding& binding) {
  const std::string place = catalog_.FolderOf(name.schema, name.name);
  transaction_.uses()[place].is_overtaken = true;
  const auto locate = [&]() -> Result<std::optional<catalog::Relation>> {
    // The user may lack the right to enter the trash that has the table, but has been able to reach the table before.
    const auto files = binding.is_hearsay ? catalog_.shared_files() : FilesToSearchWith();
    TUSK_ASSIGN(const std::string folder, dfs::LocateInode(*files, binding.inode));
    TUSK_ASSIGN(const dfs::FileStatus status, files->StatLink(folder));
    if (!status.is_directory || status.inode != binding.inode) return NotFound(folder + " has moved again");
    TUSK_ASSIGN(catalog::Relation table, catalog_.FromStatus(name.schema, status));
    table.name = name.name;
    table.is_former = !binding.is_hearsay;
    return std::optional(std::move(table));
  };
  Result<std::optional<catalog::Relation>> table = RepeatWhileTablesMove(locate);
  TUSK_TRY(AsConflict(table.status(), place));
  return table;
}

Status NameResolver::CompareUsedTables() {
  const auto is_from_earlier_statement = [this](const auto& use) {
    return use.second.generation != 0 && (!seen_.contains(use.first) && !together_.contains({use.first, reader()}));
  };
  if (std::ranges::none_of(transaction_.uses(), is_from_earlier_statement)) return OkStatus();
  TUSK_ASSIGN(const auto versions, catalog::CatalogVersions::Read(catalog_.files(), catalog_.warehouse()));
  if (versions.IsStill(catalog::CatalogPart::kShapes, transaction_.state().shapes_version)) return OkStatus();
  for (const auto& [folder, use] : transaction_.uses()) {
    if (use.generation == 0) continue;
    const auto newest = catalog_.Snapshot(folder);
    if (IsReadFailure(newest.status())) return newest.status();
    if (newest.ok()) transaction_.NoteGeneration(folder, **newest);
  }
  transaction_.state().shapes_version = versions.Of(catalog::CatalogPart::kShapes);
  return OkStatus();
}

Result<int64_t> NameResolver::TimeOfOvertaking(const std::string& folder, const TableUse& use) {
  TUSK_ASSIGN(const tables::SnapshotPtr newest, catalog_.Snapshot(folder));
  if (newest->metadata.id == use.table_id)
    return TimeOfNextGeneration(*catalog_.FilesOfTable(folder), folder, use.generation_version);
  const auto& bindings = transaction_.reads().bindings;
  const auto bound = std::ranges::find(
      bindings, folder, [this](const auto& binding) { return catalog_.FolderOf(binding.first.schema, binding.first.name); });
  if (bound == bindings.end()) return NotFound(folder + " is another table");
  const dfs::InodeId first = bound->second.inode;
  bool has_reached_first = false;
  const auto files = FilesToSearchWith();
  TUSK_ASSIGN(const std::optional<Succession> succession, FindSuccession(*files, folder, [&](const Succession& one) {
                return !std::exchange(has_reached_first, has_reached_first || one.predecessor == first);
              }));
  if (!succession || succession->predecessor != first) return NotFound(folder + " is another table");
  // It may have been altered before it lost its name.
  TUSK_ASSIGN(const std::string former_folder, dfs::LocateInode(*files, first));
  const Result<int64_t> altered_ms = TimeOfNextGeneration(*files, former_folder, use.generation_version);
  if (IsReadFailure(altered_ms.status())) return altered_ms;
  TUSK_ASSIGN(const dfs::FileStatus former, files->StatLink(former_folder));
  if (former.inode != first) return NotFound(former_folder + " has moved again");
  return altered_ms.ok() ? std::min(*altered_ms, succession->time_ms) : succession->time_ms;
}

Status NameResolver::FreezeIfOvertaken() {
  TransactionState& state = transaction_.state();
  if (!state.has_queried || transaction_.HasLastingChanges()) return OkStatus();
  TUSK_TRY(CompareUsedTables());
  int64_t earliest_ms = std::numeric_limits<int64_t>::max();
  std::string overtaken;
  for (const auto& used : transaction_.uses()) {
    const auto& [folder, use] = used;
    if (!use.is_overtaken) continue;
    const Result<int64_t> time_ms = RepeatWhileTablesMove([&] { return TimeOfOvertaking(used.first, used.second); });
    TUSK_TRY(AsConflict(time_ms.status(), folder));
    if (*time_ms < earliest_ms) overtaken = folder;
    earliest_ms = std::min(earliest_ms, *time_ms);
  }
  if (overtaken.empty()) return OkStatus();
  state.snapshot_ms = earliest_ms - 1;
  state.frozen_by = overtaken;
  moved_ = true;
  return Overtaken(overtaken);
}

}  // namespace tusk::sql::warehouse
