// Queries see ingested rows before any version has them. So a table at some time is the version of that time, the later flushes
// whose rows were all visible by then, and a part of the next flush, which only the row log can tell from the rest.
#include <algorithm>
#include <memory>
#include <optional>
#include <utility>

#include "common/base/random.h"
#include "common/base/try.h"
#include "sqlgateway/execution/warehouse/files/packed_files.h"
#include "sqlgateway/server/worker/operations/undo.h"
#include "sqlgateway/storage/rowlog/packed_row.h"
#include "sqlgateway/storage/rowlog/visible_rows.h"
#include "sqlgateway/storage/tables/keys.h"
#include "sqlgateway/storage/tables/log_reader.h"
#include "sqlgateway/storage/tables/path_text.h"

namespace tusk::sql::worker {
namespace {

std::optional<int64_t> MarkInCommit(const tables::CommitEntry& entry, std::string_view mark) {
  for (const tables::Transaction& transaction : entry.transactions) {
    if (transaction.application == mark) return transaction.version;
  }
  return std::nullopt;
}

// Returns false, and changes nothing, if the flush has changed files that `table` lacks.
bool ApplyFlush(const tables::CommitEntry& flush, tables::Snapshot* table) {
  std::vector<tables::DataFile> files = table->files;
  for (const tables::Removal& removal : flush.removed) {
    const std::string vector = tables::DeletionVectorId(removal.file.deletion_vector);
    const auto is_removed = [&](const tables::DataFile& file) {
      return file.path == removal.file.path && tables::DeletionVectorId(file.deletion_vector) == vector;
    };
    if (std::erase_if(files, is_removed) == 0) return false;
  }
  for (const tables::Addition& addition : flush.added) files.push_back(addition.file);
  std::ranges::sort(files, {}, &tables::DataFile::path);
  table->files = std::move(files);
  return true;
}

class IngestedRows {
 public:
  IngestedRows(Work& work, const warehouse::Target& today, int64_t time_ms, std::vector<std::string>* scratch)
      : work_(work), today_(today), folder_(today.relation.folder), time_ms_(time_ms), scratch_(scratch) {}

  Result<tables::SnapshotPtr> AddTo(const tables::SnapshotPtr& version) {
    const auto marks = rowlog::MarksOf(*version);
    const auto last = today_.snapshot->transactions.find(rowlog::kFlushedMark);
    if (!marks || last == today_.snapshot->transactions.end()) return version;
    const auto table = std::make_shared<tables::Snapshot>(*version);
    rowlog::Position flushed = marks->moved;
    // A segment gets rows only after a version has named it. Opening the table has flushed all rows.
    const auto has_more = [&] { return flushed != last->second && rowlog::SegmentOf(flushed) <= marks->segment; };
    for (int64_t next = version->version + 1; next <= today_.snapshot->version && has_more(); ++next) {
      TUSK_ASSIGN(const tables::CommitEntry entry,
                  tables::ReadCommitFile(work_.catalog.files(), folder_, tables::CommitName(next)));
      const auto end = MarkInCommit(entry, rowlog::kFlushedMark);
      if (!end) continue;
      // An earlier release has recorded no times, and neither does a TRUNCATE that discards rows for want of space.
      if (MarkInCommit(entry, rowlog::kEarliestFlushedMark).value_or(0) > time_ms_) break;
      const bool is_empty = entry.added.empty() && entry.removed.empty() && entry.info.operation != "TRUNCATE";
      const bool is_early = MarkInCommit(entry, rowlog::kLatestFlushedMark).value_or(INT64_MAX) <= time_ms_;
      if (!is_empty && !(is_early && ApplyFlush(entry, table.get()))) return AddFromRowLog(table, flushed, last->second, next);
      flushed = *end;
    }
    return tables::SnapshotPtr(table);
  }

 private:
  // Returns the next entries that were visible at the time, and none at the end.
  Result<std::string_view> Next(rowlog::VisibleRows& rows) const {
    TUSK_ASSIGN(const auto next, rows.Next());
    return next && rows.visible_ms() <= time_ms_ ? next->entries : std::string_view();
  }

  // `flush` is the version that has the first of the rows from `from` on.
  Result<tables::SnapshotPtr> AddFromRowLog(const tables::SnapshotPtr& table, rowlog::Position from, rowlog::Position end,
                                            int64_t flush) {
    const std::string log = rowlog::LogFolder(folder_, table->metadata.id);
    bool has_upserts = false;
    for (rowlog::VisibleRows rows(work_.catalog.files(), log, table->metadata, from, end);;) {
      const Result<std::string_view> entries = Next(rows);
      if (entries.status().code() == Code::kNotFound) return NoLongerKnown(table->version, flush);
      TUSK_TRY(entries.status());
      if (entries->empty()) break;
      has_upserts |= rowlog::HasUpsertsOrDeletes(*entries);
    }
    if (has_upserts && tables::UpsertKeyOf(table->metadata).empty()) return NoLongerKnown(table->version, flush);
    rowlog::VisibleRows rows(work_.catalog.files(), log, table->metadata, from, end);
    const warehouse::NextPackedRows next = [&] { return Next(rows); };
    // This transaction is never committed. The caller writes the rows again, with today's checks.
    warehouse::Transaction transaction;
    warehouse::Context own{work_.engine, work_.catalog, work_.names, transaction, work_.user, std::to_string(SecureRandom64())};
    warehouse::TableChange& change = transaction.Change(today_.relation.schema, today_.relation.name, folder_, table);
    if (has_upserts) {
      TUSK_TRY(warehouse::UpsertPackedRows(own, folder_, table, next));
    } else {
      TUSK_ASSIGN(warehouse::Written written, warehouse::WritePackedRows(own, folder_, table, next));
      change.added = std::move(written.files);
    }
    for (const tables::DataFile& file : change.added) scratch_->push_back(tables::AbsolutePath(folder_, file.path));
    return transaction.See(folder_, table);
  }

  Status NoLongerKnown(int64_t before, int64_t flush) const {
    const std::string after = std::to_string(flush);
    return Refuse(
        "22023",
        "cannot restore " + today_.relation.name + " to that time, because it is no longer known which of the ingested " +
            "rows of version " + after + " had arrived by then",
        "Restore TO VERSION AS OF " + std::to_string(before) + ", which has none of them, or " + after + ", which has all.");
  }

  Work& work_;
  const warehouse::Target& today_;
  const std::string folder_;
  const int64_t time_ms_;
  std::vector<std::string>* const scratch_;
};

}  // namespace

Result<tables::SnapshotPtr> WithRowsIngestedUntil(Work& work, const warehouse::Target& today, const tables::SnapshotPtr& version,
                                                  int64_t time_ms, std::vector<std::string>* scratch) {
  return IngestedRows(work, today, time_ms, scratch).AddTo(version);
}

}  // namespace tusk::sql::worker
