#include "sqlgateway/execution/warehouse/rows/changed_rows.h"

#include <algorithm>
#include <cstdlib>
#include <map>
#include <set>
#include <utility>
#include <vector>

#include "common/base/try.h"
#include "common/text/sql_template.h"
#include "sqlgateway/execution/warehouse/files/data_files.h"
#include "sqlgateway/execution/warehouse/files/deletion_vectors.h"
#include "sqlgateway/execution/warehouse/properties/numeric_scales.h"
#include "sqlgateway/execution/warehouse/properties/table_properties.h"
#include "sqlgateway/storage/tables/added_columns.h"
#include "sqlgateway/storage/tables/commit_text.h"
#include "sqlgateway/storage/tables/file_stats.h"
#include "sqlgateway/storage/tables/protocol_rules.h"
#include "sqlgateway/storage/tables/schema_text.h"

namespace tusk::sql::warehouse {
namespace {

// A scan keeps a file's deleted rows in memory.
constexpr uint64_t kMaxHiddenRows = 16u << 20;

uint64_t CountIn(const engine::Cell& cell) { return std::strtoull(cell.value_or("0").c_str(), nullptr, 10); }

class ChangeWriter {
 public:
  ChangeWriter(Context& context, const Target& target, const ChangedRows& changes)
      : context_(context), target_(target), table_(*target.snapshot), changes_(changes), columns_(ColumnList(table_.metadata)) {}

  Result<uint64_t> Store() {
    TUSK_ASSIGN(const uint64_t count, FindChangedFiles());
    if (count == 0) return 0;
    TUSK_TRY(tables::CheckWritable(table_.protocol, table_.metadata, {.adds = has_new_rows_, .removes = !touched_.empty()}));
    TUSK_ASSIGN(Written written, WriteNewAndRemainingRows());
    TUSK_ASSIGN(written.readded, HideRows(context_, target_, kept_, changes_.rows));
    if (NeedsChangeFiles()) {
      TUSK_ASSIGN(written.change_files, WriteFeed());
    }
    std::vector<std::string> removed;
    for (const tables::DataFile& file : touched_) removed.push_back(file.path);
    AddChange(context_, target_, std::move(written), std::move(removed), changes_.operation, changes_.depends_on_all_rows);
    return count;
  }

 private:
  Result<uint64_t> FindChangedFiles() {
    TUSK_ASSIGN(const auto files, ReadAllRows(context_, "SELECT " + file_ + ", count(*), count(*) FILTER (WHERE " + kind_ +
                                                            " <> 'd') FROM " + changes_.rows + " GROUP BY 1"));
    uint64_t count = 0;
    std::map<std::string, uint64_t> lost_rows;
    for (const auto& cells : files) {
      count += CountIn(cells[1]);
      has_new_rows_ |= CountIn(cells[2]) > 0;
      if (cells[0]) lost_rows[*cells[0]] = CountIn(cells[1]);
    }
    std::set<std::string> uncommitted;
    if (const TableChange* change = context_.transaction.Find(target_.relation.folder)) {
      for (const tables::DataFile& file : change->added) uncommitted.insert(file.path);
    }
    const bool has_vectors = tables::WritesDeletionVectors(table_.protocol, table_.metadata);
    const std::string source = context_.names.borrowed().SourceOf(target_.relation.folder);
    for (const tables::DataFile& file : table_.files) {
      const auto lost = lost_rows.find(UrlOfFile(target_, file, source));
      if (lost == lost_rows.end()) continue;
      TUSK_TRY(PlanFile(file, lost->second, has_vectors && !uncommitted.contains(file.path)));
    }
    if (touched_.size() != lost_rows.size()) return Internal("a changed row is in no file of " + target_.relation.folder);
    return count;
  }

  // A file is rewritten once half of its rows are gone, so that scans never read more than twice what they return.
  Status PlanFile(const tables::DataFile& file, uint64_t lost_rows, bool may_stay) {
    touched_.push_back(file);
    TUSK_ASSIGN(const uint64_t hidden_before, HiddenRowsOf(file));
    const uint64_t hidden = hidden_before + lost_rows;
    const std::optional<uint64_t> rows = tables::ReadStats(file, {}).rows;
    if (rows == hidden) return OkStatus();
    (may_stay && rows && (hidden * 2 < *rows || changes_.expects_more) && hidden <= kMaxHiddenRows ? kept_ : rewritten_)
        .push_back(file);
    return OkStatus();
  }

  std::string JoinWithChanges(const std::vector<tables::DataFile>& files, const std::string& join) const {
    return StoredRows(context_, target_, files) + " AS old " + join + " (SELECT " + file_ + ", " + row_ + ", " + kind_ +
           " FROM " + changes_.rows + " WHERE " + file_ + " IS NOT NULL) AS new ON " + IsChangeOfOldRow(target_);
  }

  // `more_columns` begins with a comma.
  std::string NewRows(const std::string& more_columns = "") const {
    std::vector<std::string> values;
    for (const tables::Field& field : table_.metadata.fields) values.push_back(FormatSql("r.{}", SqlName(field.name)));
    return "SELECT " + FittedColumns(target_, values) + more_columns + " FROM (SELECT * FROM " + changes_.rows + " WHERE " +
           kind_ + " <> 'd') AS r";
  }

  // One query makes fewer files, but a job would shuffle all rows for the union.
  std::vector<std::string> AsQueries(std::vector<std::string> parts) const {
    if (parts.size() == 2 && !changes_.runner) return {"(" + parts[0] + ") UNION ALL (" + parts[1] + ")"};
    return parts;
  }

  Result<Written> WriteNewAndRemainingRows() {
    // The new rows go to the partitions, and such a table has no old ones.
    if (HasAttachedPartitions(table_.metadata) && touched_.empty())
      return WriteRows(context_, target_, NewRows(), "", changes_.runner);
    std::vector<std::string> parts;
    if (has_new_rows_) {
      TUSK_ASSIGN(parts.emplace_back(), CheckedRows(context_, target_, NewRows()));
    }
    if (!rewritten_.empty()) parts.push_back("SELECT " + columns_ + " FROM " + JoinWithChanges(rewritten_, "ANTI JOIN"));
    Written all;
    for (const std::string& query : AsQueries(std::move(parts))) {
      TUSK_ASSIGN(Written written, WriteDataFiles(context_, target_, query, "", changes_.runner));
      std::ranges::move(written.files, std::back_inserter(all.files));
    }
    return all;
  }

  // If the transaction has changed the table before, its commit finds the overall difference.
  bool NeedsChangeFiles() const {
    const TableChange* change = context_.transaction.Find(target_.relation.folder);
    return !touched_.empty() && tables::HasChangeDataFeed(table_.protocol, table_.metadata) &&
           (change == nullptr || (change->added.empty() && change->removed.empty()));
  }

  Result<std::vector<tables::DataFile>> WriteFeed() {
    const auto change_type = [this](const char* of_update, const char* otherwise) {
      return ", CASE " + kind_ + " WHEN 'u' THEN '" + of_update + "' ELSE '" + otherwise + "' END AS " + kChangeTypeColumn;
    };
    std::vector<std::string> parts{"SELECT " + columns_ + change_type("update_preimage", "delete") + " FROM " +
                                   JoinWithChanges(touched_, "JOIN")};
    if (has_new_rows_) parts.push_back(NewRows(change_type("update_postimage", "insert")));
    std::vector<tables::DataFile> all;
    for (const std::string& query : AsQueries(std::move(parts))) {
      TUSK_ASSIGN(std::vector<tables::DataFile> files, WriteChangeFiles(context_, target_, query, changes_.runner));
      std::ranges::move(files, std::back_inserter(all));
    }
    return all;
  }

  Context& context_;
  const Target& target_;
  const tables::Snapshot& table_;
  const ChangedRows& changes_;
  const std::string columns_, file_ = ChangeColumnsOf(target_).file, row_ = ChangeColumnsOf(target_).row,
                              kind_ = ChangeColumnsOf(target_).kind;
  bool has_new_rows_ = false;
  // All files that lose rows; those whose remaining rows are written again; and those that get a deletion vector.
  std::vector<tables::DataFile> touched_, rewritten_, kept_;
};

bool HaveSameStoredColumns(const tables::Metadata& before, const tables::Metadata& after) {
  return std::ranges::equal(before.fields, after.fields, [](const tables::Field& a, const tables::Field& b) {
    return tables::PhysicalName(a) == tables::PhysicalName(b) && a.type == b.type;
  });
}

}  // namespace

ChangeColumns ChangeColumnsOf(const Target& target) {
  const std::string suffix = tables::UnusedSuffix(target.snapshot->metadata, {kOldFileColumn, kOldRowColumn, kKindColumn});
  return {std::string(kOldFileColumn) + suffix, std::string(kOldRowColumn) + suffix, std::string(kKindColumn) + suffix};
}

std::string IsChangeOfOldRow(const Target& target) {
  const tables::PlaceColumns place = tables::PlaceColumnsOf(target.snapshot->metadata);
  const ChangeColumns change = ChangeColumnsOf(target);
  return FormatSql("old.{} = new.{} AND old.{} = new.{}", SqlName(place.file), SqlName(change.file), SqlName(place.row),
                   SqlName(change.row));
}

Result<uint64_t> StoreChangedRows(Context& context, const Target& target, const ChangedRows& changes) {
  return ChangeWriter(context, target, changes).Store();
}

Status CompleteChangeFeed(Context& context, tables::Change* change) {
  if (!change->base || change->rearranges) return OkStatus();
  const tables::Metadata& metadata = change->metadata ? *change->metadata : change->base->metadata;
  const tables::Protocol protocol = tables::ProtocolAfter(*change);
  // Rows with other columns cannot be compared, so the feed then has all old rows as deleted and all new ones as inserted.
  if (!tables::HasChangeDataFeed(protocol, metadata) || !HaveSameStoredColumns(change->base->metadata, metadata)) {
    change->change_files.clear();
    return OkStatus();
  }
  std::vector<tables::DataFile> before, after = change->added;
  after.insert(after.end(), change->readded.begin(), change->readded.end());
  if (!change->change_files.empty() || change->removed.empty() || after.empty()) return OkStatus();
  const std::set<std::string> removed(change->removed.begin(), change->removed.end());
  std::ranges::copy_if(change->base->files, std::back_inserter(before),
                       [&](const auto& file) { return removed.contains(file.path); });
  const Target target{{"", metadata.name, 1, "", 0755, change->folder},
                      std::make_shared<tables::Snapshot>(
                          tables::Snapshot{.protocol = protocol, .metadata = metadata, .files = {}, .transactions = {}})};
  // An update that changes only the scale of a numeric is a change too.
  std::string select = "SELECT " + ColumnList(metadata);
  for (const tables::Field& field : metadata.fields) {
    if (KeepsScale(field)) select += ", " + ScaleCodeOf(field, SqlName(field.name).sql());
  }
  select += " FROM ";
  const std::string old_rows = select + StoredRows(context, target, std::move(before)),
                    new_rows = select + StoredRows(context, target, std::move(after));
  auto written =
      WriteChangeFiles(context, target,
                       "SELECT *, 'delete' AS " + std::string(kChangeTypeColumn) + " FROM (" + old_rows + " EXCEPT ALL " +
                           new_rows + ") UNION ALL SELECT *, 'insert' FROM (" + new_rows + " EXCEPT ALL " + old_rows + ")");
  // If all rows are replaced, the files themselves are a correct feed, though not the shortest one.
  const bool replaces_all = change->readded.empty() && removed.size() == change->base->files.size();
  if (!written.ok() && replaces_all && FromStatus(written.status()).code == sqlstate::kOutOfMemory) return OkStatus();
  TUSK_ASSIGN(change->change_files, std::move(written));
  change->rearranges = change->change_files.empty();
  return OkStatus();
}

}  // namespace tusk::sql::warehouse
