#include "tests/faults/simulation/tables/stored_tables.h"

#include <glog/logging.h>

#include <algorithm>
#include <cstdlib>
#include <sstream>

#include "common/base/try.h"
#include "sqlgateway/storage/rowlog/packed_row.h"
#include "sqlgateway/storage/rowlog/visible_rows.h"
#include "sqlgateway/storage/tables/vacuum.h"
#include "tests/faults/simulation/kernel/simulated_time.h"
#include "tests/unit/sqlgateway/storage/tables/example_table.h"

namespace tusk::sim {
namespace {

constexpr char kVersionCount[] = "user.versions";

namespace rowlog = sql::rowlog;
namespace tables = sql::tables;

template <class Value>
Value DrawOneOf(Random& random, const std::vector<Value>& values) {
  return values[random.Below(values.size())];
}

std::string IntervalText(Nanos time) { return "interval " + std::to_string(time / kSecond) + " seconds"; }

Result<Rows> ReadVisibleRows(rowlog::VisibleRows& log) {
  for (Rows rows;;) {
    TUSK_ASSIGN(auto appended, log.Next());
    if (!appended) return rows;
    while (const auto entry = rowlog::TakeEntry(&appended->entries)) rows.push_back(ByteReader(entry->row.substr(1)).Signed());
  }
}

}  // namespace

TableRun::TableRun(uint64_t seed)
    : random(seed),
      file_retention(DrawOneOf<Nanos>(random, {0, 2 * kSecond, 7 * kDay})),
      log_retention(DrawOneOf<Nanos>(random, {0, 2 * kSecond, 30 * kDay, 30 * kDay})),
      checkpoint_interval(DrawOneOf<uint64_t>(random, {2, 3, 10})),
      segment_bytes(DrawOneOf<uint64_t>(random, {1, 600, 1 << 20, 1 << 20})) {}

StoredTables::StoredTables(dfs::FileSystem& fs, TableRun& run) : fs_(fs), run_(run), format_(tables::TextCheckpoints(fs)) {}

Status StoredTables::CreateMissing() {
  for (const std::string table : kAllTables) {
    const Status found = Latest(table).status();
    if (found.code() != Code::kNotFound) {
      TUSK_TRY(found);
      continue;
    }
    tables::Change creation = tables::Creation(FolderOf(table));
    creation.metadata->configuration = {{"delta.deletedFileRetentionDuration", IntervalText(run_.file_retention)},
                                        {"delta.logRetentionDuration", IntervalText(run_.log_retention)},
                                        {"delta.checkpointInterval", std::to_string(run_.checkpoint_interval)}};
    if (const Status made = Commit({creation}, "create " + table); made.code() != Code::kAlreadyExists) TUSK_TRY(made);
  }
  return fs_.AllowSnapshots(kWarehouse, true);
}

Result<tables::SnapshotPtr> StoredTables::Latest(const std::string& table) {
  TUSK_ASSIGN(known_[table], tables::Latest(fs_, FolderOf(table), format_, known_[table]));
  return known_[table];
}

Result<tables::SnapshotPtr> StoredTables::CaughtUp(const std::string& table) {
  TUSK_ASSIGN(const tables::SnapshotPtr base, Latest(table));
  const auto marks = rowlog::MarksOf(*base);
  if (!marks) return base;
  const std::string log = rowlog::LogFolder(FolderOf(table), base->metadata.id);
  const auto found = rowlog::EndOf(fs_, log, *marks);
  if (!found.ok()) {
    // As for warehouse::CatchUp, the error counts only if the table has not moved on, because flushed segments are deleted.
    TUSK_ASSIGN(const tables::SnapshotPtr newest, Latest(table));
    return newest->version == base->version ? found.status() : CaughtUp(table);
  }
  const std::optional<rowlog::Position> end = *found;
  if (!end) return Corruption(log + " is gone");
  rowlog::VisibleRows visible(fs_, log, base->metadata, marks->moved, *end);
  TUSK_ASSIGN(const Rows rows, ReadVisibleRows(visible));
  if (rows.empty()) return base;
  LOG(INFO) << "simulation: flushes " << rows.size() << " rows from " << marks->moved << " to " << visible.position();
  TUSK_ASSIGN(const tables::DataFile file, WriteFile(table, rows));
  tables::Change flush{.folder = FolderOf(table), .base = base, .added = {file}, .removed = {}};
  flush.transactions = {{rowlog::kFlushedMark, visible.position()}};
  TUSK_TRY(Commit({flush}, file.path));
  return Latest(table);
}

Result<RowsByTable> StoredTables::ReadCopy(const std::string& warehouse) {
  RowsByTable view;
  for (const std::string table : kAllTables) {
    const std::string folder = warehouse + "/" + table;
    TUSK_ASSIGN(const tables::SnapshotPtr snapshot, tables::Latest(fs_, folder, format_));
    TUSK_ASSIGN(view[table], ReadFiles(folder, snapshot->files));
    const auto marks = rowlog::MarksOf(*snapshot);
    if (!marks) continue;
    const std::string log = rowlog::LogFolder(folder, snapshot->metadata.id);
    TUSK_ASSIGN(const std::optional<rowlog::Position> end, rowlog::EndOf(fs_, log, *marks));
    if (!end) return Corruption(log + " is gone");
    rowlog::VisibleRows visible(fs_, log, snapshot->metadata, marks->moved, *end);
    TUSK_ASSIGN(const Rows rows, ReadVisibleRows(visible));
    view[table].insert(view[table].end(), rows.begin(), rows.end());
  }
  return view;
}

Result<tables::DataFile> StoredTables::WriteFile(const std::string& table, const Rows& rows) {
  std::string text;
  for (const int64_t row : rows) text += std::to_string(row) + "\n";
  const std::string name = "part-" + std::to_string(SecureRandom64()) + "-1-0.parquet";
  TUSK_TRY(dfs::WriteWholeFile(fs_, FolderOf(table) + "/" + name, text, {.create_parents = false}));
  return tables::DataFile{.path = name, .partition = {}, .size = text.size()};
}

Result<Rows> StoredTables::ReadFiles(const std::string& folder, const std::vector<tables::DataFile>& files) {
  Rows rows;
  for (const tables::DataFile& file : files) {
    const std::string path = folder + "/" + file.path;
    const auto text = dfs::ReadWholeFile(fs_, path, file.size);
    // The clocks that VACUUM compares count whole milliseconds.
    const auto removed = run_.removed_since.find(file.path);
    const bool has_expired =
        removed != run_.removed_since.end() && Scheduler::Get().now() + kMilli >= removed->second + run_.file_retention;
    if (text.status().code() == Code::kNotFound && !has_expired) run_.history.Break("the live file " + path + " was deleted");
    TUSK_TRY(text.status());
    std::istringstream lines(*text);
    for (int64_t row = 0; lines >> row;) rows.push_back(row);
  }
  return rows;
}

Result<dfs::AtomicChange> StoredTables::CountVersions(const std::vector<tables::Change>& changes) {
  const auto is_counted = [](const tables::Change& change) { return change.base && change.folder != FolderOf(kIngestedTable); };
  const int64_t added = std::ranges::count_if(changes, is_counted);
  if (added == 0) return dfs::AtomicChange();
  const auto read_count = [this]() -> Result<dfs::Xattr> {
    TUSK_ASSIGN(const std::vector<dfs::Xattr> attributes, fs_.GetXattrs(kWarehouse, {}));
    const auto count = std::ranges::find(attributes, kVersionCount, &dfs::Xattr::name);
    return count == attributes.end() ? dfs::Xattr{kVersionCount, ""} : *count;
  };
  TUSK_ASSIGN(const dfs::Xattr before, read_count());
  TUSK_ASSIGN(const tables::SnapshotPtr left, Latest(kLeftTable));
  TUSK_ASSIGN(const tables::SnapshotPtr right, Latest(kRightTable));
  TUSK_ASSIGN(const dfs::Xattr after, read_count());
  const int64_t count = std::strtoll(before.value.c_str(), nullptr, 10);
  CHECK(before != after || count == left->version + right->version)
      << "the warehouse has counted " << count << " versions, but its tables have " << left->version << " and " << right->version;
  const dfs::Xattr next{kVersionCount, std::to_string(count + added)};
  return dfs::AtomicChange{.conditions = {{.path = kWarehouse, .xattr = before}},
                           .attributes = {{.kind = dfs::AttributeChange::Kind::kWriteXattr, .path = kWarehouse, .xattr = next}}};
}

Status StoredTables::Commit(const std::vector<tables::Change>& changes, const std::string& id) {
  for (const tables::Change& change : changes) {
    for (const std::string& name : change.removed) run_.removed_since.emplace(name, Scheduler::Get().now());
  }
  const auto committed = tables::CommitWith(fs_, changes, id, "simulation", format_, [&] { return CountVersions(changes); });
  const auto versions = committed.ok() ? Result<std::vector<int64_t>>(committed->versions) : committed.status();
  LOG(INFO) << "simulation: the commit " << id << " to " << changes.front().folder << " ends with "
            << (versions.ok() ? "version " + std::to_string(versions->front()) : versions.status().ToString());
  if (versions.status().code() != Code::kAborted) return versions.status();
  for (const tables::Change& change : changes) {
    for (const tables::DataFile& file : change.added)
      static_cast<void>(fs_.Delete(change.folder + "/" + file.path, false, dfs::Trash::kSkip));
  }
  return versions.status();
}

Status StoredTables::Vacuum(const std::string& table) {
  TUSK_ASSIGN(const tables::Vacuumed vacuumed, tables::Vacuum(fs_, FolderOf(table), format_, {}));
  for (const std::string& path : vacuumed.paths) LOG(INFO) << "simulation: the vacuum has deleted " << path;
  return OkStatus();
}

}  // namespace tusk::sim
