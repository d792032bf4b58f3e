// A table as the input of a view. Its changes are read from its log: from the change data feed if it has one, and otherwise as
// the difference between the files that were added and those that were removed.
#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <map>
#include <utility>

#include "common/base/try.h"
#include "sqlgateway/execution/warehouse/files/data_files.h"
#include "sqlgateway/execution/warehouse/files/deletion_vectors.h"
#include "sqlgateway/execution/warehouse/properties/model_property.h"
#include "sqlgateway/execution/warehouse/properties/numeric_scales.h"
#include "sqlgateway/execution/warehouse/properties/table_properties.h"
#include "sqlgateway/execution/warehouse/rows/change_feed.h"
#include "sqlgateway/storage/tables/file_addresses.h"
#include "sqlgateway/storage/tables/file_stats.h"
#include "sqlgateway/storage/tables/log_names.h"
#include "sqlgateway/storage/tables/log_reader.h"
#include "sqlgateway/views/row_difference.h"
#include "sqlgateway/views/view_input.h"

namespace tusk::sql::views {
namespace {

using DataFiles = std::vector<tables::DataFile>;

// If a file loses more rows than this at once, its two versions are compared instead.
constexpr uint64_t kMaxListedRows = 1'000'000;

// Earlier releases read numerics without their scales, and their positions lack this entry. Such a view goes on reading them so
// until it is refreshed, because it could not find the rows that it has computed otherwise.
constexpr const char* kScalesEntry = "scales";

struct ChangedFiles {
  DataFiles added{}, removed{}, of_feed{};
};

// A view of a model's predictions is planned and computed again when the model is replaced.
bool HaveSameLayout(const tables::Metadata& a, const tables::Metadata& b) {
  return a.id == b.id && a.fields == b.fields && a.partition_columns == b.partition_columns &&
         warehouse::ModelTextOf(a) == warehouse::ModelTextOf(b);
}

// Drops the files that were both added and removed with the same rows.
void CancelEqualFiles(ChangedFiles* files) {
  const auto identity = [](const tables::DataFile& file) {
    return std::pair(file.path, file.deletion_vector.empty() ? "" : tables::DeletionVectorId(file.deletion_vector));
  };
  std::map<std::pair<std::string, std::string>, int> balance;
  for (const tables::DataFile& file : files->added) ++balance[identity(file)];
  for (const tables::DataFile& file : files->removed) --balance[identity(file)];
  for (DataFiles* side : {&files->added, &files->removed})
    std::erase_if(*side, [&](const tables::DataFile& file) { return balance[identity(file)] == 0; });
}

// Of a file that has only got another deletion vector, the share of the newly hidden rows counts.
Result<uint64_t> BytesOfChange(const ChangedFiles& files) {
  std::map<std::string, double> balance;
  for (const auto& [side, sign] : {std::pair(&files.added, 1.), std::pair(&files.removed, -1.)}) {
    for (const tables::DataFile& file : *side) {
      TUSK_ASSIGN(const uint64_t hidden, warehouse::HiddenRowsOf(file));
      const uint64_t rows = hidden == 0 ? 0 : tables::ReadStats(file, {}).rows.value_or(0);
      const double share = rows <= hidden ? 1 : static_cast<double>(rows - hidden) / static_cast<double>(rows);
      balance[file.path] += sign * share * static_cast<double>(file.size);
    }
  }
  uint64_t bytes = BytesOfFiles(files.of_feed);
  for (const auto& [path, size] : balance) bytes += static_cast<uint64_t>(std::ceil(std::abs(size)));
  return bytes;
}

// Returns the rows that are in `after` and not in `before`.
std::vector<uint64_t> NewlyHiddenRows(const tables::RowRanges& before, const tables::RowRanges& after) {
  std::vector<uint64_t> rows;
  auto old = before.begin();
  for (const tables::RowRange& range : after) {
    for (uint64_t row = range.begin; row < range.end;) {
      while (old != before.end() && old->end <= row) ++old;
      if (old != before.end() && old->begin <= row) {
        row = old->end;
      } else {
        rows.push_back(row++);
      }
    }
  }
  return rows;
}

class TableInput final : public ViewInput {
 public:
  TableInput(catalog::Relation table, tables::SnapshotPtr planned, RowLookup& lookup)
      : table_(std::move(table)), lookup_(lookup), after_(std::move(planned)) {}

  Result<InputPosition> Poll(warehouse::Context& context, const InputPosition& committed) override {
    reads_scales_ = committed.empty() || committed.contains(kScalesEntry);
    TUSK_ASSIGN(tables::SnapshotPtr newest, context.catalog.CaughtUp(table_.folder));
    return MoveTo(std::move(newest));
  }

  Result<std::optional<InputPosition>> Recheck(warehouse::Context& context) override {
    TUSK_ASSIGN(tables::SnapshotPtr newest, context.catalog.Snapshot(table_.folder));
    if (newest->version == after_->version) return std::optional<InputPosition>();
    TUSK_ASSIGN(InputPosition position, MoveTo(std::move(newest)));
    return std::optional(std::move(position));
  }

  Result<InputRows> Read(ViewQueries& queries, const InputPosition& committed, bool only_after) override {
    warehouse::Context& context = queries.context();
    InputRows rows{.after = VersionOf(context, AsRead(after_)), .needs_recomputation = true};
    if (only_after || !committed.contains("id") || !committed.contains("version") || committed.at("id") != after_->metadata.id)
      return rows;
    auto changed = FindChangedFiles(context, std::strtoll(committed.at("version").c_str(), nullptr, 10));
    // The log no longer reaches back so far.
    if (changed.status().code() == Code::kNotFound) return rows;
    if (!changed.ok()) return changed.status();
    if (!*changed) return rows;
    rows.needs_recomputation = false;
    rows.before = VersionOf(context, AsRead(before_));
    ChangedFiles& files = **changed;
    CancelEqualFiles(&files);
    TUSK_ASSIGN(rows.changed_bytes, BytesOfChange(files));
    queries.ExpectBytes(rows.changed_bytes);
    TUSK_ASSIGN(const std::string hidden, queries.runner() ? std::string() : TakeHiddenRows(queries, &files));
    std::string added = StoredRowsOf(context, files.added, files.of_feed, false);
    std::string removed = UnionOf(StoredRowsOf(context, files.removed, files.of_feed, true), hidden);
    if (!added.empty() && !removed.empty()) {
      // Most rows of a rewritten file are in both.
      TUSK_ASSIGN(const NetChange change, NetChangeOf(queries, after_->metadata, added, removed));
      added = change.added;
      removed = change.removed;
      rows.changed_bytes = change.bytes;
    }
    if (!added.empty()) rows.added = ShownRows(after_->metadata, added);
    if (!removed.empty()) rows.removed = ShownRows(after_->metadata, removed);
    return rows;
  }

  void OnCommitted() override { before_ = after_; }

 private:
  warehouse::Target AsRead(const tables::SnapshotPtr& version) const {
    return {table_, reads_scales_ ? version : warehouse::WithoutScales(version)};
  }

  Result<InputPosition> MoveTo(tables::SnapshotPtr newest) {
    if (!HaveSameLayout(newest->metadata, after_->metadata)) return Aborted("the columns of " + table_.name + " have changed");
    TUSK_TRY(warehouse::CheckHasOwnRows(newest->metadata, table_.name));
    after_ = std::move(newest);
    InputPosition position{{"id", after_->metadata.id}, {"version", std::to_string(after_->version)}};
    if (reads_scales_) position[kScalesEntry] = "true";
    return position;
  }

  // Returns nothing if the rows of the versions cannot be compared.
  Result<std::optional<ChangedFiles>> FindChangedFiles(warehouse::Context& context, int64_t version) {
    if (version > after_->version) return std::optional<ChangedFiles>();
    if (version == after_->version) before_ = after_;
    if (!before_ || before_->version != version) {
      TUSK_ASSIGN(before_, tables::AtVersion(context.catalog.files(), table_.folder, context.catalog.format(), version));
    }
    if (!HaveSameLayout(before_->metadata, after_->metadata)) return std::optional<ChangedFiles>();
    ChangedFiles files;
    while (++version <= after_->version) {
      TUSK_ASSIGN(const tables::CommitEntry commit,
                  tables::ReadCommitFile(context.catalog.files(), table_.folder, tables::CommitName(version)));
      if (commit.metadata && !HaveSameLayout(*commit.metadata, after_->metadata)) return std::optional<ChangedFiles>();
      for (warehouse::ChangedFile& changed : warehouse::ChangeFeedOf(commit)) {
        // Other writers may leave the size and the partition out of a removal.
        if (changed.file.size == 0) return std::optional<ChangedFiles>();
        if (!tables::CheckAddresses(context.catalog.files(), changed.file).ok()) return std::optional<ChangedFiles>();
        if (changed.is_change_file && changed.removes) continue;
        (changed.is_change_file ? files.of_feed
         : changed.removes      ? files.removed
                                : files.added)
            .push_back(std::move(changed.file));
      }
    }
    return std::optional(std::move(files));
  }

  // Returns an empty text if there are no files.
  std::string StoredRowsOf(warehouse::Context& context, const DataFiles& whole, const DataFiles& of_feed, bool removes) const {
    const auto select = [&](const DataFiles& files, bool is_feed) {
      auto part = std::make_shared<tables::Snapshot>();
      part->metadata = after_->metadata;
      part->files = files;
      std::ranges::sort(part->files, {}, &tables::DataFile::path);
      if (is_feed) part->metadata.fields.push_back({warehouse::kChangeTypeColumn, "string"});
      return "SELECT " + warehouse::ColumnList(after_->metadata) + " FROM " +
             context.names.Mark({AsRead(part).snapshot, table_.folder}) +
             (is_feed ? " WHERE " + warehouse::ChangeFileCondition(removes) : "");
    };
    std::string query = whole.empty() ? "" : select(whole, false);
    if (!of_feed.empty()) query += (query.empty() ? "" : " UNION ALL ") + select(of_feed, true);
    return query.empty() ? "" : "(" + query + ")";
  }

  // Takes out the files whose deletion vectors have grown a little. Returns the rows that they have lost, or an empty text.
  Result<std::string> TakeHiddenRows(ViewQueries& queries, ChangedFiles* files) const {
    const warehouse::Target table = AsRead(after_);
    std::vector<std::string> parts;
    for (size_t i = files->added.size(); i-- > 0 && warehouse::ColumnHidingRowPlaces(after_->metadata) == nullptr;) {
      tables::DataFile file = files->added[i];
      const auto old = std::ranges::find(files->removed, file.path, &tables::DataFile::path);
      if (old == files->removed.end() || std::ranges::count(files->added, file.path, &tables::DataFile::path) > 1) continue;
      TUSK_ASSIGN(const tables::RowRanges before, warehouse::ReadHiddenRows(queries.context().catalog.files(), table, *old));
      TUSK_ASSIGN(const tables::RowRanges after, warehouse::ReadHiddenRows(queries.context().catalog.files(), table, file));
      const uint64_t growth = tables::CountRows(after) - tables::CountRows(before);
      if (growth == 0 || growth > kMaxListedRows) continue;
      const std::vector<uint64_t> lost = NewlyHiddenRows(before, after);
      if (lost.size() != growth) continue;
      std::string list;
      for (const uint64_t row : lost) list += (list.empty() ? "" : ",") + std::to_string(row);
      const Probes probes{
          {{"file_row_number", ""}}, "(SELECT CAST(unnest(string_split('" + list + "', ',')) AS BIGINT) AS p0)", growth, {false}};
      file.deletion_vector.clear();
      TUSK_ASSIGN(const std::string candidates, lookup_.Candidates(queries, table, {file}, probes));
      TUSK_ASSIGN(parts.emplace_back(),
                  queries.Keep("SELECT " + warehouse::ColumnList(after_->metadata) + " FROM " + probes.Filter(candidates)));
      files->removed.erase(old);
      files->added.erase(files->added.begin() + static_cast<std::ptrdiff_t>(i));
    }
    std::string rows;
    for (const std::string& part : parts) rows += (rows.empty() ? "(SELECT * FROM " : " UNION ALL SELECT * FROM ") + part;
    return rows.empty() ? rows : rows + ")";
  }

  const catalog::Relation table_;
  RowLookup& lookup_;
  tables::SnapshotPtr before_, after_;
  bool reads_scales_ = true;
};

}  // namespace

Result<std::unique_ptr<ViewInput>> OpenTableInput(warehouse::Context& context, const PlannedInput& input, RowLookup& lookup) {
  TUSK_ASSIGN(tables::SnapshotPtr snapshot, context.catalog.Snapshot(input.stored.folder));
  if (!std::ranges::equal(snapshot->metadata.fields, input.relation.columns, {}, &tables::Field::name,
                          &analyzer::RelationColumn::name) ||
      warehouse::ModelTextOf(snapshot->metadata) != input.relation.model)
    return Aborted("the columns of " + input.stored.name + " have changed");
  return std::unique_ptr<ViewInput>(std::make_unique<TableInput>(input.stored, std::move(snapshot), lookup));
}

}  // namespace tusk::sql::views
