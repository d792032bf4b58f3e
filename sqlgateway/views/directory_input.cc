// The files of an external table as the input of a view. A file counts once it is closed. If a file that has been read changes or
// disappears, its old rows are unknown, and the view is recomputed.
#include <utility>

#include "common/base/try.h"
#include "sqlgateway/execution/warehouse/files/file_tables.h"
#include "sqlgateway/views/view_input.h"

namespace tusk::sql::views {
namespace {

// The other keys of a position are absolute paths.
constexpr const char* kDefinitionKey = "definition";

class DirectoryInput final : public ViewInput {
 public:
  DirectoryInput(catalog::Relation table, bool is_joined)
      : table_(std::move(table)), is_joined_(is_joined), query_(warehouse::FileQueryOf(*table_.definition, "dfs://")) {}

  Result<InputPosition> Poll(warehouse::Context& context, const InputPosition& committed) override {
    TUSK_ASSIGN(const catalog::Relation now, context.names.Get({table_.schema, table_.name}));
    if (!now.definition || *now.definition != *table_.definition) return Aborted("the table " + table_.name + " has changed");
    TUSK_ASSIGN(query_.path, warehouse::PathOfLocation(context.catalog.files(), table_.definition->location));
    TUSK_ASSIGN(std::vector<files::ListedFile> listed, files::ListDataFiles(context.catalog.files(), query_.path));
    position_ = {{kDefinitionKey, catalog::ToJson(*table_.definition)}};
    files_.clear();
    for (files::ListedFile& file : listed) {
      const dfs::FileStatus& status = file.status;
      if (status.under_construction && committed.contains(status.path))
        return Unavailable("the view waits until " + status.path + ", which it has read before, is closed again");
      if (status.under_construction) continue;
      position_[status.path] =
          std::to_string(status.inode.value()) + " " + std::to_string(status.length) + " " + std::to_string(status.modified_ms);
      files_.push_back(std::move(file));
    }
    return position_;
  }

  Result<InputRows> Read(ViewQueries& queries, const InputPosition& committed, bool only_after) override {
    InputRows rows{.needs_recomputation = only_after || committed.empty()};
    for (const auto& [key, value] : committed) {
      const auto now = position_.find(key);
      rows.needs_recomputation |= now == position_.end() || now->second != value;
    }
    for (const files::ListedFile& file : files_) {
      rows.after.bytes += file.status.length;
      if (!committed.contains(file.status.path)) rows.changed_bytes += file.status.length;
    }
    if (rows.needs_recomputation) {
      TUSK_ASSIGN(rows.after.rows, RowsOfFiles(queries.context(), files_));
      return rows;
    }
    std::vector<files::ListedFile> known, fresh;
    for (const files::ListedFile& file : files_) (committed.contains(file.status.path) ? known : fresh).push_back(file);
    if (!fresh.empty()) {
      TUSK_ASSIGN(rows.added, RowsOfFiles(queries.context(), std::move(fresh)));
    }
    // Planning a scan opens files, and only a join reads the old ones.
    if (!is_joined_) return rows;
    TUSK_ASSIGN(rows.before.rows, RowsOfFiles(queries.context(), std::move(known)));
    rows.after.rows = UnionOf(rows.before.rows, rows.added);
    return rows;
  }

 private:
  Result<std::string> RowsOfFiles(warehouse::Context& context, std::vector<files::ListedFile> listed) const {
    if (listed.empty()) return NoRowsOf(*table_.definition);
    warehouse::FileQuery query = query_;
    query.listed = std::move(listed);
    return RowsOfFileQuery(context, query);
  }

  const catalog::Relation table_;
  const bool is_joined_;
  // Poll sets the path.
  warehouse::FileQuery query_;
  std::vector<files::ListedFile> files_;
  InputPosition position_;
};

}  // namespace

Result<std::string> RowsOfFileQuery(warehouse::Context& context, const warehouse::FileQuery& query) {
  const warehouse::MarkTable mark = [&context](engine::TableData data) { return context.names.Mark(std::move(data)); };
  TUSK_ASSIGN(const warehouse::PlannedFileQuery planned,
              warehouse::PlanFileQuery(context.engine, context.catalog.files(), query, mark));
  return "(" + planned.sql + ")";
}

std::unique_ptr<ViewInput> OpenDirectoryInput(const PlannedInput& input, bool is_joined) {
  return std::make_unique<DirectoryInput>(input.stored, is_joined);
}

}  // namespace tusk::sql::views
