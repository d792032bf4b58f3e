#include "sqlgateway/execution/warehouse/rows/row_log.h"

#include <glog/logging.h>

#include <algorithm>
#include <chrono>
#include <thread>

#include "common/base/random.h"
#include "common/base/try.h"
#include "common/base/units.h"
#include "sqlgateway/execution/warehouse/files/packed_files.h"
#include "sqlgateway/execution/warehouse/rows/unflushed_rows.h"
#include "sqlgateway/execution/warehouse/transactions/commit.h"
#include "sqlgateway/storage/rowlog/dead_letters.h"
#include "sqlgateway/storage/rowlog/packed_row.h"
#include "sqlgateway/storage/rowlog/visible_rows.h"
#include "sqlgateway/storage/tables/conflict.h"
#include "sqlgateway/storage/tables/keys.h"

namespace tusk::sql::warehouse {
namespace {

using rowlog::Position;

constexpr std::string_view kObjectInUse = "55006";
constexpr uint64_t kMaxFlushBytes = 256 * kMiB;  // by one commit
constexpr Position kMinSkippedBytes = kMiB;      // a commit that only spares others the look at frames without visible rows
constexpr int kMaxLostRaces = 100;
constexpr std::chrono::milliseconds kFlushPause{20};
constexpr int kMaxFlushPauses = 1500;

// The files of one attempt to flush rows.
class Flush {
 public:
  Flush(Context& context, const std::string& folder, tables::SnapshotPtr table)
      : context_(context),
        files_(context.catalog.files()),
        folder_(folder),
        table_(std::move(table)),
        log_(rowlog::LogFolder(folder, table_->metadata.id)),
        from_(rowlog::MarksOf(*table_)->moved) {}
  ~Flush() {
    for (const tables::Change& change : changes_) {
      for (const tables::DataFile& file : change.added)
        (void)files_.Delete(change.folder + "/" + file.path, false, dfs::Trash::kSkip);
    }
  }
  Flush(const Flush&) = delete;

  // True: it has come to the end.
  Result<bool> Run(Position end) {
    TUSK_TRY(WriteLiveRows(end));
    if (has_dead_) TUSK_TRY(WriteDeadLetters());
    if (bytes_ == 0 && reached_ - from_ < kMinSkippedBytes) return true;
    CHECK_EQ(changes_.front().folder, folder_) << "the flush position must be committed with the rows of its own table";
    changes_.front().transactions = {{rowlog::kFlushedMark, reached_}};
    if (bytes_ > 0) {
      changes_.front().transactions.push_back({rowlog::kEarliestFlushedMark, earliest_ms_});
      changes_.front().transactions.push_back({rowlog::kLatestFlushedMark, latest_ms_});
    }
    const Status committed = tables::Commit(files_, changes_, context_.id, context_.user, context_.catalog.format()).status();
    // Unless the commit was refused for certain, the files are the table's, or may be.
    if (committed.code() != Code::kAborted && !IsOutOfSpace(committed)) changes_.clear();
    TUSK_TRY(committed);
    return bytes_ < kMaxFlushBytes;
  }

 private:
  Status WriteLiveRows(Position end) {
    const bool has_key = !tables::UpsertKeyOf(table_->metadata).empty();
    TUSK_ASSIGN(const bool upserts, has_key ? HasUpserts(end) : false);
    rowlog::VisibleRows rows(files_, log_, table_->metadata, from_, end);
    const NextPackedRows next_rows = [&]() -> Result<std::string_view> {
      TUSK_ASSIGN(const auto next, rows.Next());
      if (!next) return std::string_view();
      if (!upserts && rowlog::HasUpsertsOrDeletes(next->entries))
        return FailedPrecondition("the row log has upserts, but another program has removed the table's primary key");
      has_dead_ |= next->has_dead;
      earliest_ms_ = std::min(earliest_ms_, rows.visible_ms());
      latest_ms_ = std::max(latest_ms_, rows.visible_ms());
      if ((bytes_ += next->entries.size()) >= kMaxFlushBytes) rows.EndSoon();
      return next->entries;
    };
    TUSK_TRY(upserts ? Upsert(next_rows) : Write(folder_, table_, next_rows));
    reached_ = rows.position();
    return OkStatus();
  }

  // It looks at the rows that one commit takes.
  Result<bool> HasUpserts(Position end) const {
    rowlog::VisibleRows rows(files_, log_, table_->metadata, from_, end);
    for (uint64_t bytes = 0;;) {
      TUSK_ASSIGN(const auto next, rows.Next());
      if (!next || rowlog::HasUpsertsOrDeletes(next->entries)) return next.has_value();
      if ((bytes += next->entries.size()) >= kMaxFlushBytes) rows.EndSoon();
    }
  }

  // The caller's transaction may have changes of its own, which this commit must not take.
  Status Upsert(const NextPackedRows& next) {
    Transaction transaction;
    Context own{context_.engine, context_.catalog, context_.names, transaction, context_.user, context_.id};
    own.lookup = context_.lookup;
    TUSK_TRY(UpsertPackedRows(own, folder_, table_, next));
    TUSK_ASSIGN(changes_, ChangesWithMark(own, {{"", "", 1, "", 0755, folder_}, table_}, {}));
    // Ingested tables have no enforced keys, so nothing needs the context that ends here.
    changes_.front().check_concurrent_rows = nullptr;
    // A delete that has found no row must still come after the rows that others add meanwhile.
    changes_.front().depends_on_all_rows = true;
    return OkStatus();
  }

  Status WriteDeadLetters() {
    TUSK_ASSIGN(const auto letters,
                rowlog::OpenDeadLetters(files_, folder_, table_->metadata.id, context_.user, context_.catalog.format()));
    rowlog::VisibleRows rows(files_, log_, table_->metadata, from_, reached_);
    rowlog::Packer packed;
    return Write(rowlog::DeadLetterFolder(folder_), letters, [&]() -> Result<std::string_view> {
      for (packed = rowlog::Packer(); packed.size() == 0;) {
        TUSK_ASSIGN(auto next, rows.Next());
        if (!next) break;
        for (int64_t offset = next->offset; const auto entry = rowlog::TakeEntry(&next->entries); ++offset) {
          if (entry->dead) rowlog::PackDeadLetter(*next, offset, entry->row, &packed);
        }
      }
      return packed.view();
    });
  }

  Status Write(const std::string& folder, const tables::SnapshotPtr& table, const NextPackedRows& next) {
    TUSK_ASSIGN(Written written, WritePackedRows(context_, folder, table, next));
    changes_.push_back(
        {.folder = folder, .base = table, .added = std::move(written.files), .removed = {}, .operation = "STREAMING UPDATE"});
    return OkStatus();
  }

  Context& context_;
  dfs::FileSystem& files_;
  const std::string folder_;
  const tables::SnapshotPtr table_;
  const std::string log_;
  const Position from_;
  Position reached_ = 0;
  uint64_t bytes_ = 0;
  int64_t earliest_ms_ = INT64_MAX, latest_ms_ = 0;
  bool has_dead_ = false;
  std::vector<tables::Change> changes_;
};

// Nothing: the log has no rows that the table lacks.
Result<std::optional<Position>> EndOfUnflushed(dfs::FileSystem& files, const std::string& folder, const tables::Snapshot& table) {
  const auto marks = rowlog::MarksOf(table);
  if (!marks) return std::optional<Position>();
  const std::string log = rowlog::LogFolder(folder, table.metadata.id);
  TUSK_ASSIGN(const std::optional<Position> end, rowlog::EndOf(files, log, *marks));
  if (!end) return end;
  TUSK_ASSIGN(const auto first, rowlog::VisibleRows(files, log, table.metadata, marks->moved, *end).Next());
  return first ? end : std::nullopt;
}

}  // namespace

Result<tables::SnapshotPtr> FlushRowLog(Context& context, const std::string& folder, Position end) {
  bool done = false;
  Status failed;
  int64_t version = -1;
  for (int lost_races = 0, pauses = 0;;) {
    TUSK_ASSIGN(const tables::SnapshotPtr table, context.catalog.Snapshot(folder));
    const auto marks = rowlog::MarksOf(*table);
    if (done || !marks || marks->moved >= end || marks->segment < rowlog::SegmentOf(end)) return table;
    const bool is_news = std::exchange(version, table->version) != table->version;
    if (FromStatus(failed).code == sqlstate::kNoPermission && !is_news && ++pauses < kMaxFlushPauses) {
      std::this_thread::sleep_for(kFlushPause);
      continue;
    }
    // Who was first may have deleted segments, too.
    if (!failed.ok() && (!is_news || ++lost_races > kMaxLostRaces))
      return failed.WithContext("cannot add ingested rows to " + folder);
    context.id = std::to_string(SecureRandom64());
    const Result<bool> moved = Flush(context, folder, table).Run(end);
    failed = moved.status();
    done = moved.ok() && *moved;
  }
}

Result<bool> CatchUp(catalog::Catalog& catalog, const std::string& folder, tables::SnapshotPtr table,
                     const FlushFunction& flush) {
  const auto source = rowlog::TableOfDeadLetters(folder, table->metadata);
  if (source) {
    // One that is dropped, or that this user may not read, is left to others.
    const auto other = catalog.Snapshot(*source);
    if (IsReadFailure(other.status())) return other.status();
    if (other.ok()) TUSK_TRY(CatchUp(catalog, *source, *other, flush).status());
  }
  // Letters may have been flushed by somebody else since their table was read.
  for (bool changed = source.has_value();; changed = true) {
    const auto end = EndOfUnflushed(*catalog.FilesOfTable(folder), folder, *table);
    if (end.ok() && !*end) return changed;
    if (end.ok()) {
      TUSK_TRY(flush(folder, **end));
      return true;
    }
    // Segments that were flushed since the table was read are deleted.
    const int64_t version = table->version;
    TUSK_ASSIGN(table, catalog.Snapshot(folder));
    if (table->version == version) return end.status().WithContext("cannot read the ingested rows of " + folder);
  }
}

std::optional<catalog::Relation> DeadLettersOf(Context& context, const catalog::Relation& table) {
  if (!table.is_table() || table.definition) return std::nullopt;
  const auto letters = context.names.Find({table.schema, table.name + std::string(rowlog::kDeadLetterSuffix)});
  if (!letters.ok() || !*letters || !(*letters)->is_table()) return std::nullopt;
  const auto theirs = context.names.Snapshot(**letters), own = context.names.Snapshot(table);
  return theirs.ok() && own.ok() && rowlog::HasDeadLettersOf((*theirs)->metadata, (*own)->metadata.id) ? *letters : std::nullopt;
}

Result<bool> FenceFlushedRowLog(dfs::FileSystem& files, const std::string& folder, const tables::Snapshot& table) {
  const auto marks = rowlog::MarksOf(table);
  if (!marks) return true;
  // The first look spares writers the loss of their segment.
  for (const bool fence : {false, true}) {
    const Status fenced = fence ? rowlog::Fence(files, rowlog::LogFolder(folder, table.metadata.id), marks->segment) : OkStatus();
    if (fenced.code() != Code::kNotFound) TUSK_TRY(fenced);
    const auto end = EndOfUnflushed(files, folder, table);
    if (end.status().code() != Code::kNotFound) TUSK_TRY(end.status());
    if (!end.ok() || *end) return false;
  }
  return true;
}

Status FenceRowLogForAlter(dfs::FileSystem& files, const tables::Change& change) {
  if (!change.base || !change.metadata || !rowlog::MarksOf(*change.base)) return OkStatus();
  const tables::Metadata &before = change.base->metadata, &after = *change.metadata;
  if (tables::TakesRowsOf(before, after) && tables::ReadsRowsOf(before, after)) return OkStatus();
  TUSK_ASSIGN(const bool is_fenced, FenceFlushedRowLog(files, change.folder, *change.base));
  if (is_fenced) return OkStatus();
  return Refuse(kObjectInUse, "cannot alter " + change.folder + " so while `tusk ingest` adds rows that need not fit then",
                "Let its writers pause, and run the statement again.");
}

}  // namespace tusk::sql::warehouse
