#include "sqlgateway/views/staged_rows.h"

#include <algorithm>
#include <array>
#include <memory>
#include <vector>

#include "common/base/try.h"
#include "common/text/delimited.h"
#include "common/text/sql_template.h"
#include "sqlgateway/execution/warehouse/files/data_files.h"

namespace tusk::sql::views {
namespace {

constexpr auto kTypesStagedAsText = std::to_array<std::string_view>({"HUGEINT", "INTERVAL", "JSON", "TIME", "UUID"});

struct StagedColumn {
  std::string delta_type{}, written{}, read{};
};

std::optional<StagedColumn> StagedColumnOf(const std::string& name, const engine::TypeFacts& type) {
  if (!type.delta.empty() && engine::EngineType(type.delta) == type.name) return StagedColumn{type.delta, name, name};
  if (type.name == "TUSK_NUMERIC")
    return StagedColumn{"string", "tusk_marked_text(" + name + ")", "tusk_marked_numeric(" + name + ")"};
  if (type.name == "TUSK_NUMERIC[]") {
    const auto each = [&name](const std::string& call) { return "list_transform(" + name + ", lambda e: " + call + "(e))"; };
    return StagedColumn{R"({"type":"array","elementType":"string","containsNull":true})", each("tusk_marked_text"),
                        each("tusk_marked_numeric")};
  }
  if (std::ranges::count(kTypesStagedAsText, type.name) == 0) return std::nullopt;
  return StagedColumn{"string", "CAST(" + name + " AS VARCHAR)", "CAST(" + name + " AS " + type.name + ")"};
}

}  // namespace

StagedRows::~StagedRows() {
  // If this fails, the view's job deletes the directory later.
  if (has_directory_) (void)context_.catalog.files().Delete(directory_, true, dfs::Trash::kSkip).ok();
}

Result<std::optional<KeptRows>> StagedRows::Write(const std::string& select, const warehouse::WriteRunner& runner) {
  TUSK_ASSIGN(const engine::Description described, context_.engine.Describe(select));
  // The files form a table without a log.
  auto table = std::make_shared<tables::Snapshot>();
  std::vector<std::string> written, read;
  for (const engine::Column& column : described.columns) {
    const std::string name = "staged_" + std::to_string(written.size());
    TUSK_ASSIGN(const engine::TypeFacts type, context_.engine.Facts(column.engine_type));
    const std::optional<StagedColumn> staged = StagedColumnOf(name, type);
    if (!staged) return std::optional<KeptRows>();
    table->metadata.fields.push_back({name, staged->delta_type});
    written.push_back(staged->written + " AS " + name);
    read.push_back(FormatSql("{} AS {}", RawSql(staged->read), SqlName(column.name)));
  }
  if (!has_directory_) TUSK_TRY(context_.catalog.files().Mkdirs(directory_, false));
  has_directory_ = true;
  const std::string query =
      "SELECT " + text::Join(written) + " FROM (" + select + ") AS staged(" + warehouse::ColumnList(table->metadata) + ")";
  TUSK_ASSIGN(warehouse::Written files, warehouse::WriteDataFiles(context_, {{"", "", 1, "", 0700, directory_}, table}, query,
                                                                  warehouse::kLoadOptions, runner));
  table->files = std::move(files.files);
  std::ranges::sort(table->files, {}, &tables::DataFile::path);
  KeptRows rows{"(SELECT " + text::Join(read) + " FROM " + context_.names.Mark({table, directory_}) + ")"};
  for (const tables::DataFile& file : table->files) rows.bytes += file.size;
  return std::optional(std::move(rows));
}

}  // namespace tusk::sql::views
