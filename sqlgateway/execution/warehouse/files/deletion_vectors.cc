#include "sqlgateway/execution/warehouse/files/deletion_vectors.h"

#include <cstdlib>
#include <span>
#include <utility>

#include "common/base/try.h"
#include "common/base/units.h"
#include "common/text/sql_template.h"
#include "sqlgateway/execution/warehouse/properties/numeric_scales.h"
#include "sqlgateway/execution/warehouse/rows/changed_rows.h"
#include "sqlgateway/storage/tables/deletion_vector_writer.h"
#include "sqlgateway/storage/tables/file_stats.h"
#include "sqlgateway/storage/tables/path_text.h"

namespace tusk::sql::warehouse {
namespace {

constexpr size_t kVectorFileBytes = 16 * kMiB;

class RowHider {
 public:
  RowHider(dfs::FileSystem& files, const Target& target) : files_(files), target_(target) {}

  // `rows` are in ascending order, and the file's vector hides none of them yet.
  Status Hide(tables::DataFile file, const std::vector<uint64_t>& rows) {
    TUSK_ASSIGN(const tables::RowRanges before, ReadHiddenRows(files_, target_, file));
    const tables::RowRanges hidden = tables::WithRows(before, rows);
    const std::vector<tables::Field>& fields = target_.snapshot->metadata.fields;
    tables::FileStats stats = tables::ReadStats(file, fields);
    if (tables::CountRows(hidden) != tables::CountRows(before) + rows.size() || hidden.back().end > stats.rows.value_or(0))
      return Corruption("the rows of " + file.path + " in " + target_.relation.folder + " are not those that the log describes");
    stats.has_wide_bounds = true;
    file.stats = WithUsedScales(tables::StatsText(stats, fields), target_.snapshot->metadata,
                                [&file](const std::string& name) { return MayUseScales(file, name); });
    file.deletion_vector = vectors_.Add(hidden);
    done_.push_back(std::move(file));
    return vectors_.bytes().size() < kVectorFileBytes ? OkStatus() : Flush();
  }

  Result<std::vector<tables::DataFile>> Finish() {
    TUSK_TRY(Flush());
    return std::move(done_);
  }

 private:
  Status Flush() {
    if (vectors_.empty()) return OkStatus();
    const tables::DeletionVectorFile full = std::exchange(vectors_, {});
    return dfs::WriteWholeFile(files_, target_.relation.folder + "/" + full.name(), full.bytes(),
                               {.create_parents = false, .durable = true});
  }

  dfs::FileSystem& files_;
  const Target& target_;
  tables::DeletionVectorFile vectors_;
  std::vector<tables::DataFile> done_;
};

// Returns a query for the old rows in these files, in order: the index of the file, and the number of the row.
std::string QueryOfOldRows(const Target& target, const std::vector<tables::DataFile>& files, const std::string& changed_rows,
                           const std::string& source) {
  std::string values;
  for (size_t i = 0; i < files.size(); ++i)
    values += (i == 0 ? "" : ", ") + FormatSql("({}, {})", i, SqlString(UrlOfFile(target, files[i], source)));
  const ChangeColumns change = ChangeColumnsOf(target);
  return "SELECT kept.number, changes." + change.row + " FROM " + changed_rows + " AS changes JOIN (VALUES " + values +
         ") AS kept(number, url) ON kept.url = changes." + change.file + " ORDER BY 1, 2";
}

}  // namespace

std::string UrlOfFile(const Target& target, const tables::DataFile& file, const std::string& source) {
  return source + tables::AbsolutePath(target.relation.folder, file.path);
}

Result<uint64_t> HiddenRowsOf(const tables::DataFile& file) {
  if (file.deletion_vector.empty()) return 0;
  TUSK_ASSIGN(const tables::DeletionVector vector, tables::ParseDeletionVector(file.deletion_vector));
  return vector.rows;
}

Result<tables::RowRanges> ReadHiddenRows(dfs::FileSystem& files, const Target& target, const tables::DataFile& file) {
  if (file.deletion_vector.empty()) return tables::RowRanges();
  TUSK_ASSIGN(const tables::DeletionVector vector, tables::ParseDeletionVector(file.deletion_vector));
  return tables::ReadDeletedRows(vector, [&](const std::string& path, uint64_t offset, uint64_t size) -> Result<std::string> {
    TUSK_ASSIGN(const auto in, files.Open(tables::AbsolutePath(target.relation.folder, path)));
    std::string bytes(size, '\0');
    TUSK_ASSIGN(const size_t count, in->ReadAt(offset, std::as_writable_bytes(std::span(bytes))));
    bytes.resize(count);
    return bytes;
  });
}

Result<std::vector<tables::DataFile>> HideRows(Context& context, const Target& target, const std::vector<tables::DataFile>& files,
                                               const std::string& changed_rows) {
  if (files.empty()) return files;
  const std::string source = context.names.borrowed().SourceOf(target.relation.folder);
  TUSK_ASSIGN(const auto old_rows, context.engine.Run(QueryOfOldRows(target, files, changed_rows, source)));
  const std::shared_ptr<dfs::FileSystem> of_table = context.catalog.FilesOfTable(target.relation.folder);
  RowHider hider(*of_table, target);
  size_t current = 0;
  std::vector<uint64_t> rows;
  while (true) {
    TUSK_ASSIGN(const size_t count, old_rows->Next());
    if (count == 0) break;
    for (size_t i = 0; i < count; ++i) {
      const auto number = [&](size_t column) {
        return std::strtoull(old_rows->Text(i, column).value_or("").c_str(), nullptr, 10);
      };
      if (number(0) != current && !rows.empty()) TUSK_TRY(hider.Hide(files.at(current), std::exchange(rows, {})));
      current = number(0);
      rows.push_back(number(1));
    }
  }
  if (!rows.empty()) TUSK_TRY(hider.Hide(files.at(current), rows));
  TUSK_ASSIGN(std::vector<tables::DataFile> kept, hider.Finish());
  // A missing file would lose all of its rows.
  if (kept.size() != files.size()) return Internal("a file of " + target.relation.folder + " has got no deletion vector");
  return kept;
}

}  // namespace tusk::sql::warehouse
