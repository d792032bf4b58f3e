#include "sqlgateway/views/view_state.h"

#include <algorithm>
#include <cstdlib>
#include <utility>

#include "common/base/try.h"
#include "common/text/delimited.h"
#include "sqlgateway/execution/warehouse/field_properties.h"
#include "sqlgateway/execution/warehouse/table_properties.h"
#include "sqlgateway/language/dialect/result_columns.h"
#include "sqlgateway/views/query_shape.h"

namespace tusk::sql::views {
namespace {

// A table would round such a value to 17 decimals, and the errors of a sum would add up.
bool IsStoredAsText(const types::Type& type) { return type.Is(types::oid::kNumeric) && type.modifier < 0; }

std::string ConvertedState(const KeyedPlan& plan, const std::string& type_of_numerics, const std::string& more_columns = "") {
  std::vector<std::string> columns;
  for (const analyzer::RelationColumn& column : plan.columns) {
    const std::string& name = column.name;
    columns.push_back(IsStoredAsText(column.type) ? "CAST(" + name + " AS " + type_of_numerics + ") AS " + name : name);
  }
  return "SELECT " + text::Join(columns) + more_columns + " FROM " + kStateName;
}

Result<tables::Field> FieldOfState(engine::Engine& engine, const std::string& name, const std::string& engine_type) {
  TUSK_ASSIGN(const engine::TypeFacts facts, engine.Facts(engine_type));
  if (facts.delta.empty()) return CannotMaintain("its state would have the type " + engine_type + ", which tables cannot keep");
  tables::Field field{name, facts.delta};
  if (engine::EngineType(facts.delta) != facts.name)
    warehouse::SetFieldProperty(warehouse::field_property::kType, facts.name, &field);
  return field;
}

Result<std::vector<tables::Field>> FieldsOfKeyedState(engine::Engine& engine, const KeyedPlan& plan) {
  std::vector<tables::Field> fields;
  for (const analyzer::RelationColumn& column : plan.columns) {
    const types::Type type = IsStoredAsText(column.type) ? types::Type{types::oid::kText} : column.type;
    TUSK_ASSIGN(const dialect::ColumnDefinition definition, analyzer::ColumnDefinitionOf(column.name, type));
    TUSK_ASSIGN(tables::Field field, FieldOfState(engine, column.name, definition.type));
    warehouse::SetFieldProperty(warehouse::field_property::kTypeName, definition.type_name, &field);
    fields.push_back(std::move(field));
  }
  return fields;
}

Status CreateStateTable(warehouse::Context& context, const std::string& folder, std::vector<tables::Field> fields) {
  tables::Change change{.folder = folder, .base = nullptr, .added = {}, .removed = {}, .operation = "CREATE TABLE"};
  change.metadata.emplace().fields = std::move(fields);
  SetStreamingProperties("interval 5 minutes", &*change.metadata);
  return tables::Commit(context.catalog.files(), {change}, context.id, context.user, context.catalog.format()).status();
}

}  // namespace

std::string KeyedStateFolder(const std::string& generation) { return generation + "/keyed"; }

std::string TopicRecordsFolder(const std::string& generation, size_t input) {
  return generation + "/topic-" + std::to_string(input);
}

Status CreateGeneration(warehouse::Context& context, const ViewPlan& plan, const std::string& view_folder, int64_t generation) {
  dfs::FileSystem& files = context.catalog.files();
  const Status made = files.Mkdirs(StateDirectory(view_folder), false, dfs::NewMode{0700, 0700});
  if (made.code() != Code::kAlreadyExists) TUSK_TRY(made);
  const std::string directory = GenerationDirectory(view_folder, generation);
  TUSK_TRY(files.Mkdirs(directory, false));
  if (plan.keyed) {
    TUSK_ASSIGN(std::vector<tables::Field> fields, FieldsOfKeyedState(context.engine, *plan.keyed));
    TUSK_TRY(CreateStateTable(context, KeyedStateFolder(directory), std::move(fields)));
  }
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

Result<Relation> ReadState(ViewQueries& queries, const KeyedPlan& plan, const warehouse::Target& table,
                           const std::string& stored) {
  const tables::Metadata& metadata = table.snapshot->metadata;
  TUSK_ASSIGN(const std::vector<tables::Field> fields, FieldsOfKeyedState(queries.context().engine, plan));
  const auto is_same = [](const tables::Field& a, const tables::Field& b) {
    return a.name == b.name && types::TypeText(warehouse::ColumnType(a)) == types::TypeText(warehouse::ColumnType(b));
  };
  if (!std::ranges::equal(fields, metadata.fields, is_same))
    return Refuse(sqlstate::kDatatypeMismatch, "the stored state of the view does not fit its query",
                  "Run REFRESH MATERIALIZED VIEW.");
  const std::string places = ", tusk_file, file_row_number";
  Relation state{.sql = ShownRows(metadata, stored, places)};
  for (size_t i = 0; i < fields.size(); ++i) {
    state.columns.push_back({fields[i].name, warehouse::ColumnType(fields[i])});
    if (!IsStoredAsText(plan.columns[i].type)) state.columns.back().type.user = plan.columns[i].type.user;
  }
  state.columns.push_back({"tusk_file", {types::oid::kText}});
  state.columns.push_back({"file_row_number", {types::oid::kInt8}});
  return queries.Apply(ConvertedState(plan, "numeric", places), kStateName, std::move(state));
}

Result<Relation> WithoutPlaces(ViewQueries& queries, const KeyedPlan& plan, Relation state) {
  std::vector<std::string> names;
  for (const analyzer::RelationColumn& column : plan.columns) names.push_back(column.name);
  return queries.Apply("SELECT " + text::Join(names) + " FROM " + kStateName, kStateName, std::move(state));
}

Result<std::string> StoredState(ViewQueries& queries, const KeyedPlan& plan, Relation state, const warehouse::Target& table) {
  TUSK_ASSIGN(Relation converted, queries.Apply(ConvertedState(plan, "text"), kStateName, std::move(state)));
  return queries.StoredForm(std::move(converted), table);
}

Result<Relation> StateOfRows(ViewQueries& queries, const KeyedPlan& plan, Relation rows) {
  TUSK_ASSIGN(Relation states, queries.Apply(plan.partial, kRowsName, std::move(rows)));
  return queries.Apply(plan.merge, kStatesName, std::move(states));
}

Result<Watermark> AdvanceWatermark(ViewQueries& queries, const ViewPlan& plan, Watermark before) {
  if (!plan.watermark) return before;
  TUSK_ASSIGN(const std::vector<engine::Cell> latest, queries.FirstRow(plan.watermark->latest_time));
  if (!latest.front()) return before;
  const int64_t reached = std::strtoll(latest.front()->c_str(), nullptr, 10) - plan.watermark->delay_us;
  return Watermark(std::max(reached, before.value_or(reached)));
}

std::string ClosedWindows(const ViewPlan& plan, Watermark watermark) {
  if (!watermark) return "false";
  // A timestamp without time zone ignores the +00.
  return plan.keyed->window_end + " <= CAST('1970-01-01 00:00:00+00' AS " + plan.watermark->type + ") + " +
         dialect::IntervalText(*watermark);
}

Result<Relation> ResultOfState(ViewQueries& queries, const ViewPlan& plan, Relation state, Watermark watermark) {
  if (plan.watermark) {
    const std::string closed = std::string("SELECT * FROM ") + kStateName + " WHERE " + ClosedWindows(plan, watermark);
    TUSK_ASSIGN(state, queries.Apply(closed, kStateName, state));
  }
  return queries.Apply(plan.keyed->result, kStateName, std::move(state));
}

Result<dialect::Query> QueryOfAllRows(ViewQueries& queries, const ViewPlan& plan) {
  TUSK_ASSIGN(Relation rows, queries.Analyze(plan.rows));
  if (!plan.keyed) return queries.QueryForTable(std::move(rows));
  TUSK_ASSIGN(Relation state, StateOfRows(queries, *plan.keyed, std::move(rows)));
  TUSK_ASSIGN(const Watermark watermark, AdvanceWatermark(queries, plan, std::nullopt));
  TUSK_ASSIGN(Relation result, ResultOfState(queries, plan, std::move(state), watermark));
  return queries.QueryForTable(std::move(result));
}

Result<warehouse::Target> WithResultTypes(engine::Engine& engine, const warehouse::Target& view, const dialect::Query& query) {
  namespace property = warehouse::field_property;
  auto retyped = std::make_shared<tables::Snapshot>(*view.snapshot);
  std::vector<tables::Field>& fields = retyped->metadata.fields;
  if (!query.columns || query.columns->columns.size() != fields.size()) return view;
  for (size_t i = 0; i < fields.size(); ++i) {
    const types::Type &type = query.columns->columns[i].type, stored = warehouse::ColumnType(fields[i]);
    if (type.user || warehouse::UserTypeOf(fields[i]) || stored.Is(types::oid::kText)) continue;
    TUSK_ASSIGN(const dialect::ColumnDefinition definition, analyzer::ColumnDefinitionOf(fields[i].name, type));
    TUSK_ASSIGN(tables::Field wanted, FieldOfState(engine, fields[i].name, definition.type));
    warehouse::SetFieldProperty(property::kTypeName, definition.type_name, &wanted);
    if (types::TypeText(warehouse::ColumnType(wanted)) == types::TypeText(stored)) continue;
    fields[i].type = wanted.type;
    for (const auto name : {property::kType, property::kTypeName, property::kKeepsScale})
      warehouse::SetFieldProperty(name, warehouse::FieldProperty(wanted, name), &fields[i]);
  }
  return warehouse::Target{view.relation, std::move(retyped)};
}

}  // namespace tusk::sql::views
