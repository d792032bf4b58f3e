#include "sqlgateway/server/worker/operations/materialized_views.h"

#include <algorithm>
#include <utility>

#include "common/base/clock.h"
#include "common/base/try.h"
#include "common/process/installation.h"
#include "sqlgateway/execution/warehouse/files/data_files.h"
#include "sqlgateway/execution/warehouse/names/analysis.h"
#include "sqlgateway/execution/warehouse/names/user_objects.h"
#include "sqlgateway/execution/warehouse/transactions/read_versions.h"
#include "sqlgateway/server/worker/authorize.h"
#include "sqlgateway/server/worker/operations/dependents.h"
#include "sqlgateway/server/worker/operations/time_literals.h"
#include "sqlgateway/server/worker/settings.h"
#include "sqlgateway/server/worker/table_parts.h"
#include "sqlgateway/views/view_state.h"

namespace tusk::sql::worker {

Result<warehouse::MaterializedView> DefineMaterializedView(Work& work, const dialect::CreateTable& create) {
  TUSK_ASSIGN(const std::string text,
              FreezeTimeLiteralsOfQuery(work, warehouse::QualifyNames(work.names, {.text = create.view_text}, false)));
  for (const dialect::Reference& reference : dialect::ReferencesIn(text)) {
    if (reference.kind == dialect::Reference::Kind::kRelation && reference.name.schema == catalog::kTemporary)
      return Refuse(sqlstate::kNotSupported, "materialized views must not use temporary tables or views");
  }
  return warehouse::MaterializedView{text, SettingOf(work.state, "search_path").value_or(""), create.with_data};
}

Result<std::optional<views::ViewOptions>> ContinuousOptionsOf(const dialect::CreateTable& create, const std::string& schema) {
  if (create.view_text.empty()) return std::optional<views::ViewOptions>();
  TUSK_ASSIGN(std::optional<views::ViewOptions> options, views::ParseViewOptions(create.options));
  const bool is_elsewhere = std::ranges::any_of(create.options, [](const auto& option) {
    return option.first == "location" || (option.first == "format" && option.second != "delta" && option.second != "heap");
  });
  if (options && (is_elsewhere || schema == catalog::kTemporary))
    return Refuse(sqlstate::kNotSupported, "a continuous view cannot be temporary, or have a location or a format");
  return options;
}

Result<dialect::Query> StartGeneration(Work& work, const std::string& folder, views::ViewOptions options,
                                       tables::Metadata* metadata) {
  if (const tables::Field* const column = warehouse::ColumnHidingRowPlaces(*metadata))
    return Refuse(sqlstate::kNotSupported, "a continuous view cannot have a column named \"" + column->name + "\"");
  // Only a gateway's session depends on the program beside it.
  if (work.announce_view) {
    const Result<std::string> program = process::FindTuskProgram("tusk_sqlviews");
    if (!program.ok()) return Refuse(sqlstate::kNotSupported, program.status().message());
  }
  const auto setting = [&work](const char* name) { return SettingOf(work.state, name).value_or(""); };
  options.time_zone = setting("timezone");
  options.date_style = setting("datestyle");
  options.interval_style = setting("intervalstyle");
  options.extra_float_digits = setting("extra_float_digits");
  options.bytea_output = setting("bytea_output");
  const bool is_new = options.generation == 0;
  // A REFRESH that was rolled back has left the directory of its generation behind.
  options.generation = std::max(options.generation + 1, Clock::System().WallMillis());
  for (;; ++options.generation) {
    TUSK_ASSIGN(const bool is_taken, work.catalog.files().Exists(views::GenerationDirectory(folder, options.generation)));
    if (!is_taken) break;
  }
  views::ViewQueries queries(work);
  queries.SetClock(0, Clock::System().WallMillis());
  TUSK_ASSIGN(const views::ViewPlan plan,
              views::PlanView(queries, warehouse::MaterializedViewOf(*metadata).value().text, options));
  TUSK_ASSIGN(dialect::Query query, views::QueryOfAllRows(queries, plan));
  if (is_new) TUSK_TRY(work.catalog.files().Mkdirs(folder));
  TUSK_TRY(views::CreateGeneration(work, plan, folder, options.generation));
  views::PutViewOptions(options, metadata);
  if (work.announce_view) work.announce_view();
  return query;
}

Status Refresh(Work& work, const dialect::RefreshMaterializedView& refresh) {
  const Status wrong_kind = Refuse(sqlstate::kNotSupported, "\"" + refresh.name.name + "\" is not a materialized view");
  TUSK_ASSIGN(const catalog::Relation relation, work.names.Get(refresh.name));
  if (!relation.is_table()) return wrong_kind;
  TUSK_ASSIGN(warehouse::Target target, OpenAsOwner(work, refresh.name));
  tables::Metadata metadata = target.snapshot->metadata;
  std::optional<warehouse::MaterializedView> view = warehouse::MaterializedViewOf(metadata);
  if (!view) return wrong_kind;
  // No refresh keeps readers waiting, so CONCURRENTLY needs no unique index.
  if (refresh.concurrently && !refresh.with_data)
    return Refuse(sqlstate::kSyntaxError, "CONCURRENTLY and WITH NO DATA options cannot be used together");
  if (refresh.concurrently && !view->populated)
    return Refuse(sqlstate::kNotSupported, "CONCURRENTLY cannot be used when the materialized view is not populated");
  warehouse::Written written;
  const auto write = [&](const dialect::Query& query) -> Status {
    TUSK_ASSIGN(const warehouse::Target retyped, views::WithResultTypes(work.engine, target, query));
    metadata.fields = retyped.snapshot->metadata.fields;
    TUSK_ASSIGN(written, WriteQueryResult(work, retyped, query));
    return OkStatus();
  };
  TUSK_ASSIGN(const std::optional<views::ViewOptions> continuous, views::ViewOptionsOf(metadata));
  if (refresh.with_data && continuous) {
    TUSK_ASSIGN(const dialect::Query query, StartGeneration(work, relation.folder, *continuous, &metadata));
    TUSK_TRY(write(query));
  } else if (refresh.with_data) {
    const ScopedSearchPath path(work, warehouse::PathOfStoredQuery(relation, view->search_path));
    // The values are those that CREATE TABLE AS would store.
    TUSK_ASSIGN(const analyzer::Analyzed analyzed, warehouse::AnalyzeText(work, "CREATE TABLE refreshed AS " + view->text));
    TUSK_TRY(write(std::get<dialect::CreateTable>(analyzed.statement.body).source.value()));
    warehouse::RecordReadVersions(work, relation.folder, &metadata);
  }
  if (continuous && work.transaction.Find(relation.folder) == nullptr) {
    // The view's job has gone on committing. Its rows are replaced as well, or a busy view could never be refreshed.
    TUSK_ASSIGN(tables::SnapshotPtr newest, work.catalog.Snapshot(relation.folder));
    if (newest->metadata == target.snapshot->metadata) target.snapshot = std::move(newest);
  }
  std::vector<std::string> removed;
  for (const tables::DataFile& file : target.snapshot->files) removed.push_back(file.path);
  // Two refreshes of an empty view have no file in common, and must conflict nevertheless.
  warehouse::AddChange(work, target, std::move(written), std::move(removed), "REFRESH", true);
  if (view->populated == refresh.with_data && !continuous && metadata == target.snapshot->metadata) return OkStatus();
  view->populated = refresh.with_data;
  warehouse::PutMaterializedView(*view, &metadata);
  warehouse::ChangeMetadata(work, target, std::move(metadata), "REFRESH");
  return OkStatus();
}

}  // namespace tusk::sql::worker
