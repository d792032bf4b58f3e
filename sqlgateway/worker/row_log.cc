#include "sqlgateway/worker/row_log.h"

#include <chrono>
#include <stdexcept>
#include <thread>

#include "common/base/random.h"
#include "common/base/try.h"
#include "common/base/units.h"
#include "sqlgateway/rowlog/dead_letters.h"
#include "sqlgateway/rowlog/visible_rows.h"
#include "sqlgateway/tables/conflict.h"
#include "sqlgateway/worker/field_notes.h"
#include "sqlgateway/worker/table_parts.h"

namespace tusk::sql::worker {
namespace {

using rowlog::Position;

constexpr std::string_view kObjectInUse = "55006";
constexpr uint64_t kMostMovedBytes = 256 * kMiB;  // by one commit
constexpr Position kLeastSkippedBytes = kMiB;     // a commit that only spares others the look at frames without visible rows
constexpr int kMostLostRaces = 100;
constexpr std::chrono::milliseconds kMovePause{20};
constexpr int kMostMovePauses = 1500;

// The files of one attempt to move rows.
class Move {
 public:
  Move(Work& work, const std::string& folder, tables::SnapshotPtr table)
      : work_(work),
        files_(work.catalog.files()),
        folder_(folder),
        table_(std::move(table)),
        from_(rowlog::MarksOf(*table_)->moved) {}
  ~Move() {
    for (const tables::Change& change : changes_) {
      for (const tables::DataFile& file : change.added)
        (void)files_.Delete(change.folder + "/" + file.path, false, dfs::Trash::kSkip);
    }
  }
  Move(const Move&) = delete;

  // True: it has come to the end.
  Result<bool> Run(Position end) {
    TUSK_TRY(WriteLiveRows(end));
    if (has_dead_) TUSK_TRY(WriteDeadLetters());
    if (bytes_ == 0 && reached_ - from_ < kLeastSkippedBytes) return true;
    changes_.front().transactions = {{rowlog::kMovedMark, reached_}};
    const Status committed = tables::Commit(files_, changes_, work_.id, work_.state.user, work_.catalog.format()).status();
    if (committed.code() != Code::kAborted) changes_.clear();  // the files are the table's, or may be
    TUSK_TRY(committed);
    return bytes_ < kMostMovedBytes;
  }

 private:
  Status WriteLiveRows(Position end) {
    rowlog::VisibleRows rows(files_, folder_, table_->metadata, from_, end);
    TUSK_TRY(Write(folder_, table_, [&]() -> Result<std::string_view> {
      TUSK_ASSIGN(const auto next, rows.Next());
      if (!next) return std::string_view();
      has_dead_ |= next->has_dead;
      if ((bytes_ += next->entries.size()) >= kMostMovedBytes) rows.EndSoon();
      return next->entries;
    }));
    reached_ = rows.position();
    return OkStatus();
  }

  Status WriteDeadLetters() {
    TUSK_ASSIGN(const auto letters, rowlog::OpenDeadLetters(files_, folder_, work_.state.user, work_.catalog.format()));
    rowlog::VisibleRows rows(files_, folder_, table_->metadata, from_, reached_);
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

  Status Write(const std::string& folder, const tables::SnapshotPtr& table,
               const std::function<Result<std::string_view>()>& next) {
    TUSK_ASSIGN(Written written, WritePackedRows(work_, folder, table, next));
    changes_.push_back(
        {.folder = folder, .base = table, .added = std::move(written.files), .removed = {}, .operation = "STREAMING UPDATE"});
    return OkStatus();
  }

  Work& work_;
  dfs::FileSystem& files_;
  const std::string folder_;
  const tables::SnapshotPtr table_;
  const Position from_;
  Position reached_ = 0;
  uint64_t bytes_ = 0;
  bool has_dead_ = false;
  std::vector<tables::Change> changes_;
};

// Nothing: the log has no rows that the table lacks.
Result<std::optional<Position>> EndOfUnmoved(dfs::FileSystem& files, const std::string& folder, const tables::Snapshot& table) {
  const auto marks = rowlog::MarksOf(table);
  if (!marks) return std::optional<Position>();
  TUSK_ASSIGN(const std::optional<Position> end, rowlog::EndOf(files, folder, *marks));
  if (!end) return end;
  TUSK_ASSIGN(const auto first, rowlog::VisibleRows(files, folder, table.metadata, marks->moved, *end).Next());
  return first ? end : std::nullopt;
}

}  // namespace

Status CheckExpressions(engine::Engine& engine, const tables::Metadata& table) {
  std::vector<std::string> expressions;
  for (const tables::Constraint& constraint : tables::Constraints(table)) expressions.push_back(constraint.sql);
  for (const tables::Field& field : table.fields) {
    if (const std::string value = NoteOf(field, note::kDefault); !value.empty()) expressions.push_back(value);
    if (const std::string type = ShownType(field); !type.empty()) TUSK_TRY(Answer(engine.Facts(type)).status());
  }
  for (const std::string& expression : expressions) {
    if (!engine.IsPlainExpression(expression))
      return FailedPrecondition("cannot ingest rows into a table with the default or check " + expression +
                                ", which has a query; drop it");
  }
  return OkStatus();
}

Result<Written> WritePackedRows(Work& work, const std::string& folder, const tables::SnapshotPtr& table,
                                const std::function<Result<std::string_view>()>& next) {
  TUSK_ASSIGN(std::string_view first, next());
  if (first.empty()) return Written();
  TUSK_TRY(CheckExpressions(work.engine, table->metadata));
  const size_t slash = folder.rfind('/'), schema = folder.rfind('/', slash - 1) + 1;
  Target target{{folder.substr(schema, slash - schema), folder.substr(slash + 1), 1, work.state.user, 0755, folder}, table};
  if (work.catalog.FolderOf(target.relation.schema, target.relation.name) == folder) target = WithSequences(std::move(target));

  // What has been acknowledged stays, even if a check that asks the clock thinks otherwise by now.
  auto unchecked = std::make_shared<tables::Snapshot>(
      tables::Snapshot{.protocol = table->protocol, .metadata = target.snapshot->metadata, .files = {}, .transactions = {}});
  std::erase_if(unchecked->metadata.configuration, [](const auto& setting) { return setting.first.starts_with(kCheckPrefix); });
  target.snapshot = unchecked;

  engine::PackedRows rows;
  std::vector<std::string> values;
  for (const tables::Field& field : unchecked->metadata.fields) {
    values.push_back(PackedValue(field, values.size()));
    rows.types.push_back(field.type);
  }
  Status read;
  rows.next = [&] {
    if (!first.empty()) return std::exchange(first, {});
    const Result<std::string_view> more = next();
    if (read = more.status(); !read.ok()) throw std::runtime_error(read.message());
    return *more;
  };
  work.engine.UseRows(std::move(rows));
  auto written =
      WriteRows(work, target, "SELECT " + FittedColumns(target, values) + " FROM tusk_packed_rows()", Reach::kHere, kLoadOptions);
  work.engine.UseRows({});
  TUSK_TRY(read);
  return written;
}

std::string PackedValue(const tables::Field& field, size_t column) {
  const std::string value = "v" + std::to_string(column), given = NoteOf(field, note::kDefault);
  if (given.empty()) return value;
  const std::string shown = ShownType(field), type = engine::EngineType(field.type);
  return "CASE WHEN d" + std::to_string(column) + " THEN CAST(CAST((" + given + ") AS " + (shown.empty() ? type : shown) +
         ") AS " + type + ") ELSE " + value + " END";
}

Result<tables::SnapshotPtr> MoveRowLog(Work& work, const std::string& folder, Position end) {
  bool done = false;
  Status failed;
  int64_t version = -1;
  for (int lost_races = 0, pauses = 0;;) {
    TUSK_ASSIGN(const tables::SnapshotPtr table, work.catalog.Snapshot(folder));
    const auto marks = rowlog::MarksOf(*table);
    if (done || !marks || marks->moved >= end || marks->segment < rowlog::SegmentOf(end)) return table;
    const bool is_news = std::exchange(version, table->version) != table->version;
    if (FromStatus(failed).code == sqlstate::kNoPermission && !is_news && ++pauses < kMostMovePauses) {
      std::this_thread::sleep_for(kMovePause);
      continue;
    }
    // Who was first may have deleted segments, too.
    if (!failed.ok() && (!is_news || ++lost_races > kMostLostRaces))
      return failed.WithContext("cannot add ingested rows to " + folder);
    work.id = std::to_string(SecureRandom64());
    const Result<bool> moved = Move(work, folder, table).Run(end);
    failed = moved.status();
    done = moved.ok() && *moved;
  }
}

Result<bool> CatchUp(catalog::Catalog& catalog, const std::string& folder, tables::SnapshotPtr table, const MoveRows& move) {
  if (const auto source = rowlog::TableOfDeadLetters(folder, table->metadata)) {
    // One that is dropped, or that this user may not read, is left to others.
    const auto other = catalog.Snapshot(*source);
    return other.ok() ? CatchUp(catalog, *source, *other, move) : Result<bool>(false);
  }
  for (bool changed = false;; changed = true) {
    const auto end = EndOfUnmoved(catalog.files(), folder, *table);
    if (end.ok() && !*end) return changed;
    if (end.ok()) {
      TUSK_TRY(move(folder, **end));
      return true;
    }
    // Segments that were moved since the table was read are deleted.
    const int64_t version = table->version;
    TUSK_ASSIGN(table, catalog.Snapshot(folder));
    if (table->version == version) return end.status().WithContext("cannot read the ingested rows of " + folder);
  }
}

Status StopOldRows(dfs::FileSystem& files, const tables::Change& change) {
  if (!change.base || !change.metadata || !rowlog::MarksOf(*change.base)) return OkStatus();
  const tables::Metadata &before = change.base->metadata, &after = *change.metadata;
  if (tables::TakesRowsOf(before, after) && rowlog::ReadsRowsOf(before, after)) return OkStatus();
  // The first look spares writers the loss of their segment.
  for (const bool fence : {false, true}) {
    const Status fenced = fence ? rowlog::Fence(files, change.folder, rowlog::MarksOf(*change.base)->segment) : OkStatus();
    if (fenced.code() != Code::kNotFound) TUSK_TRY(fenced);
    const auto end = EndOfUnmoved(files, change.folder, *change.base);
    if (end.status().code() != Code::kNotFound) TUSK_TRY(end.status());
    if (!end.ok() || *end) {
      return Refuse(kObjectInUse, "cannot alter " + change.folder + " so while `tusk ingest` adds rows that need not fit then",
                    "Let its writers pause, and run the statement again.");
    }
  }
  return OkStatus();
}

}  // namespace tusk::sql::worker
