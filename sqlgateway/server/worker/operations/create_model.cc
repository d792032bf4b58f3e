#include "sqlgateway/server/worker/operations/create_model.h"

#include <cstdlib>
#include <utility>

#include "common/base/try.h"
#include "sqlgateway/execution/models/model_table.h"
#include "sqlgateway/execution/models/model_warnings.h"
#include "sqlgateway/execution/models/train.h"
#include "sqlgateway/execution/warehouse/names/analysis.h"
#include "sqlgateway/execution/warehouse/properties/model_property.h"
#include "sqlgateway/server/worker/authorize.h"
#include "sqlgateway/server/worker/operations/operations.h"
#include "sqlgateway/server/worker/run_query.h"
#include "sqlgateway/server/worker/settings.h"
#include "sqlgateway/server/worker/stages.h"

namespace tusk::sql::worker {
namespace {

uint32_t RequestedTrainingTasks(const Work& work) {
  return static_cast<uint32_t>(std::strtoul(SettingOf(work.state, "tusk.training_tasks").value_or("0").c_str(), nullptr, 10));
}

// The engine must have met the names of the query.
models::TrainingHost TrainingHostOf(Work& work) {
  const char* const memory = std::getenv("TUSK_SQL_MEMORY");
  models::TrainingHost host{.memory_bytes = memory != nullptr ? std::strtoull(memory, nullptr, 10) : uint64_t{1} << 30};
  host.report = [&work](double progress) {
    work.stages->control().SetProgress(progress);
    return work.stages->control().stop() == Stop::kNone ? OkStatus() : Cancelled("training was cancelled");
  };
  const bool may_use_cluster = SettingOf(work.state, "tusk.mode") != "interactive";
  host.prefers_jobs =
      may_use_cluster && (ChooseExecutionMode(work) == ExecutionMode::kStages || RequestedTrainingTasks(work) > 0);
  host.run_query = ClusterRunner(work);
  host.count_tasks = [&work, may_use_cluster](uint64_t bytes) -> uint32_t {
    if (!may_use_cluster) return 0;
    const Result<uint32_t> tasks = work.stages->CountScanTasks(work, bytes);
    if (tasks.ok()) return RequestedTrainingTasks(work) > 0 ? RequestedTrainingTasks(work) : *tasks;
    work.Notice("the model is trained in one worker: " + FromStatus(tasks.status()).message);
    return 0;
  };
  host.run_plan = [&work](jobs::BatchPlan plan) { return work.stages->RunPlan(work, std::move(plan)); };
  return host;
}

// Returns nothing if the statement is to be skipped.
Result<std::optional<warehouse::Target>> OpenModelTable(Work& work, const dialect::CreateTable& create, bool replaces) {
  TUSK_TRY(catalog::CheckName(create.name.name));
  TUSK_ASSIGN(const std::string schema, work.names.SchemaForNew(create.name));
  const dialect::Name name{schema, create.name.name};
  TUSK_ASSIGN(const std::optional<catalog::Relation> existing, work.names.Find(name));
  if (!existing) {
    TUSK_TRY(Run(work, dialect::CreateTable{.name = name, .columns = models::ModelTableColumns()}).status());
  } else if (!replaces) {
    if (!create.if_not_exists) return Refuse(sqlstate::kDuplicateTable, "relation \"" + name.name + "\" already exists");
    work.Notice("relation \"" + name.name + "\" already exists, skipping");
    return std::optional<warehouse::Target>();
  }
  const Status is_other = Refuse(sqlstate::kWrongObjectType, "\"" + name.name + "\" is not a model");
  if (existing && !existing->is_table()) return is_other;
  TUSK_ASSIGN(warehouse::Target table, existing ? OpenAsOwner(work, name) : warehouse::OpenTarget(work, name));
  if (existing && !warehouse::IsModel(table.snapshot->metadata)) return is_other;
  if (!existing) work.names.HideFromSearchPath({table.relation.schema, table.relation.name});
  return std::optional(std::move(table));
}

Status TrainAndStore(Work& work, const dialect::CreateTable& create) {
  TUSK_ASSIGN(const dialect::CreateModelClauses clauses, dialect::ReadCreateModel(work.text));
  if (!create.source || !create.with_data) return Refuse(sqlstate::kSyntaxError, "a model cannot be created WITH NO DATA");
  TUSK_ASSIGN(const learning::Options options, models::ParseModelOptions(clauses));
  const std::unique_ptr<analyzer::Catalog> names = warehouse::MakeAnalyzerCatalog(work.names);
  TUSK_ASSIGN(const analyzer::TrainingQuery query,
              analyzer::AnalyzeTrainingQuery(*names, *create.source, clauses.transform, models::RolesOf(options)));
  TUSK_ASSIGN(const std::optional<warehouse::Target> table, OpenModelTable(work, create, clauses.replaces));
  if (!table) return OkStatus();
  TUSK_ASSIGN(auto sources, models::SourcesOf(work, query.sql));
  const models::TrainingHost host = TrainingHostOf(work);
  TUSK_ASSIGN(models::TrainedModel model, models::Train(work, query, options, host));
  model.definition.query = clauses.query_text;
  model.definition.options = clauses.options_text;
  model.definition.transform = clauses.transform_text;
  model.definition.sources = std::move(sources);
  TUSK_TRY(models::CheckViewsKeepColumns(work, *table, model.definition));
  TUSK_ASSIGN(warehouse::Written row, models::WriteModelRow(work, *table, model.definition, std::move(model.parameters)));
  TUSK_TRY(models::Evaluate(query, table->relation.folder + "/" + row.files.at(0).path, &model));
  if (const auto warning = models::WarningOfBetterConstant(model.definition)) work.notices.push_back(*warning);
  TUSK_TRY(host.report(1));
  return models::ReplaceModel(work, *table, std::move(row), model.definition);
}

}  // namespace

Result<Outcome> CreateModel(Work& work, const dialect::CreateTable& create, size_t position) {
  work.command = "CREATE MODEL " + create.name.name;
  const Status created = TrainAndStore(work, create);
  work.stages->control().SetProgress(std::nullopt);
  if (created.ok()) return Outcome{"CREATE MODEL"};
  SqlError error = FromStatus(created);
  if (error.position == 0) return created;
  error.position += position;
  return ToStatus(error);
}

}  // namespace tusk::sql::worker
