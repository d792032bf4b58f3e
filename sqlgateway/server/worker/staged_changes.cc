#include "sqlgateway/server/worker/staged_changes.h"

#include <memory>
#include <utility>

#include "common/base/try.h"
#include "common/text/sql_template.h"
#include "sqlgateway/execution/warehouse/files/data_files.h"
#include "sqlgateway/execution/warehouse/properties/field_properties.h"
#include "sqlgateway/execution/warehouse/properties/numeric_scales.h"
#include "sqlgateway/server/worker/row_changes.h"
#include "sqlgateway/server/worker/run_query.h"
#include "sqlgateway/storage/tables/column_mapping.h"

namespace tusk::sql::worker {

StagedChanges::StagedChanges(Work& work) : work_(work), directory_(warehouse::NewHiddenPath(work.catalog.warehouse())) {}

StagedChanges::~StagedChanges() { (void)work_.catalog.files().Delete(directory_, true, dfs::Trash::kSkip).ok(); }

Result<std::string> StagedChanges::Stage(const warehouse::Target& target, const std::string& select) {
  // The files form a table without a log, whose columns have the stored types of the target's.
  auto staged = std::make_shared<tables::Snapshot>();
  const warehouse::ChangeColumns change = warehouse::ChangeColumnsOf(target);
  staged->metadata.fields = {{change.file, "string"}, {change.row, "long"}, {change.kind, "string"}};
  std::string stored = warehouse::ColumnList(staged->metadata), shown = stored;
  for (const tables::Field& field : target.snapshot->metadata.fields) {
    const Sql column = SqlName(field.name);
    staged->metadata.fields.push_back({field.name, field.type});
    if (warehouse::KeepsScale(field)) warehouse::DeclareTypeName(warehouse::TypeName(field), &staged->metadata.fields.back());
    stored += FormatSql(", CAST({} AS {}) AS {}", column, RawSql(warehouse::LosslessType(field)), column);
    shown += ", " + AsColumn(field, column.sql());
  }
  // The fields of structs keep the names that users see, too.
  tables::ForgetColumnMapping(&staged->metadata);
  TUSK_TRY(work_.catalog.files().Mkdirs(directory_, false, dfs::NewMode{0700, 0700}));
  const std::string query = "SELECT " + stored + " FROM (" + select + ") AS changes WHERE " + change.kind + " <> 'n'";
  TUSK_ASSIGN(warehouse::Written written, warehouse::WriteDataFiles(work_, {{"", "", 1, "", 0700, directory_}, staged}, query,
                                                                    warehouse::kLoadOptions, ClusterRunner(work_)));
  staged->files = std::move(written.files);
  return "(SELECT " + shown + " FROM " + work_.names.Mark({std::move(staged), directory_}) + ")";
}

}  // namespace tusk::sql::worker
