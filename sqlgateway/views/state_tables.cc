#include "sqlgateway/views/state_tables.h"

#include <utility>

#include "common/base/try.h"
#include "sqlgateway/execution/warehouse/properties/field_properties.h"
#include "sqlgateway/execution/warehouse/properties/numeric_scales.h"
#include "sqlgateway/execution/warehouse/properties/table_properties.h"
#include "sqlgateway/views/latest_offsets.h"
#include "sqlgateway/views/query_text.h"

namespace tusk::sql::views {
namespace {

Status CreateStateTable(warehouse::Context& context, const std::string& folder, std::vector<tables::Field> fields) {
  if (const Status found = context.catalog.Snapshot(folder).status(); found.code() != Code::kNotFound) return found;
  tables::Change change{.folder = folder, .base = nullptr, .added = {}, .removed = {}, .operation = "CREATE TABLE"};
  change.metadata.emplace().fields = std::move(fields);
  SetStreamingProperties("interval 5 minutes", &*change.metadata);
  return tables::Commit(context.catalog.files(), {change}, context.id, context.user, context.catalog.format()).status();
}

}  // namespace

Result<tables::Field> FieldOfState(engine::Engine& engine, const std::string& name, const std::string& engine_type) {
  TUSK_ASSIGN(const engine::TypeFacts facts, engine.Facts(engine_type));
  if (facts.delta.empty()) return CannotMaintain("its state would have the type " + engine_type + ", which tables cannot keep");
  tables::Field field{name, facts.delta};
  if (engine::EngineType(facts.delta) != facts.name)
    warehouse::SetFieldProperty(warehouse::field_property::kType, facts.name, &field);
  return field;
}

Result<std::vector<tables::Field>> FieldsOfState(engine::Engine& engine, const std::vector<analyzer::RelationColumn>& columns) {
  std::vector<tables::Field> fields;
  for (const analyzer::RelationColumn& column : columns) {
    const types::Type type = IsStoredAsText(column.type) ? types::Type{types::oid::kText} : column.type;
    TUSK_ASSIGN(const dialect::ColumnDefinition definition, analyzer::ColumnDefinitionOf(column.name, type));
    TUSK_ASSIGN(tables::Field field, FieldOfState(engine, column.name, definition.type));
    warehouse::DeclareTypeName(definition.type_name, &field);
    fields.push_back(std::move(field));
  }
  return fields;
}

Relation EmptyStateRelation(const std::vector<tables::Field>& fields, const std::vector<analyzer::RelationColumn>& columns) {
  Relation relation;
  catalog::Definition stored;
  for (size_t i = 0; i < fields.size(); ++i) {
    relation.columns.push_back({fields[i].name, warehouse::ColumnType(fields[i])});
    if (!IsStoredAsText(columns[i].type)) relation.columns.back().type.user = columns[i].type.user;
    stored.columns.push_back({fields[i].name, types::EngineTypeOf(relation.columns.back().type)});
  }
  relation.sql = NoRowsOf(stored);
  return relation;
}

std::string PlanDirectoryName(const ViewPlan& plan, int64_t batch) {
  const std::string fingerprint = plan.Fingerprint();
  return fingerprint.empty() ? "" : std::string(kPlanPrefix) + std::to_string(batch) + "-" + fingerprint;
}

std::string KeyedStateFolder(const std::string& directory, const ViewPlan& plan, size_t step) {
  return directory + "/keyed" + (step + 1 == plan.steps.size() ? "" : "-" + std::to_string(step));
}

std::string StepOutputFolder(const std::string& directory, size_t step) { return directory + "/output-" + std::to_string(step); }

Status CreateStepTables(warehouse::Context& context, const ViewPlan& plan, const std::string& directory) {
  for (size_t i = 0; i < plan.steps.size(); ++i) {
    const StepPlan& step = plan.steps[i];
    if (!step.output_fields.empty()) TUSK_TRY(CreateStateTable(context, StepOutputFolder(directory, i), step.output_fields));
    if (!step.keyed) continue;
    TUSK_ASSIGN(std::vector<tables::Field> fields, FieldsOfState(context.engine, step.keyed->columns));
    TUSK_TRY(CreateStateTable(context, KeyedStateFolder(directory, plan, i), std::move(fields)));
  }
  return OkStatus();
}

std::string TopicRecordsFolder(const std::string& generation, size_t input) {
  return generation + "/topic-" + std::to_string(input);
}

Status CreateGeneration(warehouse::Context& context, const ViewPlan& plan, const std::string& view_folder, int64_t generation) {
  dfs::FileSystem& files = context.catalog.files();
  const Status made = files.Mkdirs(StateDirectory(view_folder), false, dfs::NewMode{0700, 0700});
  if (made.code() != Code::kAlreadyExists) TUSK_TRY(made);
  const std::string directory = GenerationDirectory(view_folder, generation);
  TUSK_TRY(files.Mkdirs(directory, false));
  TUSK_TRY(StoreLatestOffsets(context.names, plan, directory));
  const std::string steps = PlanDirectoryName(plan, 0);
  TUSK_TRY(CreateStepTables(context, plan, steps.empty() ? directory : directory + "/" + steps));
  for (size_t i = 0; i < plan.inputs.size() && plan.RereadsInputs(); ++i) {
    if (plan.inputs[i].kind != PlannedInput::Kind::kKafka) continue;
    std::vector<tables::Field> fields;
    for (const catalog::DefinedColumn& column : plan.inputs[i].stored.definition->columns) {
      TUSK_ASSIGN(fields.emplace_back(), FieldOfState(context.engine, column.name, column.type));
    }
    TUSK_TRY(CreateStateTable(context, TopicRecordsFolder(directory, i), std::move(fields)));
  }
  return OkStatus();
}

Result<warehouse::Target> OpenStateTable(warehouse::Context& context, const std::string& folder) {
  TUSK_ASSIGN(tables::SnapshotPtr snapshot, context.catalog.Snapshot(folder));
  return warehouse::Target{{"", "state of the view", 1, context.user, 0700, folder}, std::move(snapshot)};
}

}  // namespace tusk::sql::views
