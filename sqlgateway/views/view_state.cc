#include "sqlgateway/views/view_state.h"

#include <algorithm>
#include <cstdlib>
#include <utility>

#include "common/base/try.h"
#include "common/text/delimited.h"
#include "sqlgateway/execution/warehouse/properties/field_properties.h"
#include "sqlgateway/execution/warehouse/properties/numeric_scales.h"
#include "sqlgateway/execution/warehouse/properties/table_properties.h"
#include "sqlgateway/language/dialect/result_columns.h"
#include "sqlgateway/views/query_text.h"

namespace tusk::sql::views {
namespace {

std::string ConvertedState(const KeyedPlan& plan, std::string (*convert)(const std::string&),
                           const std::string& more_columns = "") {
  std::vector<std::string> columns;
  for (const analyzer::RelationColumn& column : plan.columns) {
    const std::string& name = column.name;
    columns.push_back(IsStoredAsText(column.type) ? convert(name) + " AS " + name : name);
  }
  return "SELECT " + text::Join(columns) + more_columns + " FROM " + kStateName;
}

}  // namespace

Result<Relation> ReadState(ViewQueries& queries, const KeyedPlan& plan, const warehouse::Target& table,
                           const std::string& stored) {
  const tables::Metadata& metadata = table.snapshot->metadata;
  TUSK_ASSIGN(const std::vector<tables::Field> fields, FieldsOfState(queries.context().engine, plan.columns));
  const auto is_same = [](const tables::Field& a, const tables::Field& b) {
    return a.name == b.name && types::TypeText(warehouse::ColumnType(a)) == types::TypeText(warehouse::ColumnType(b));
  };
  if (!std::ranges::equal(fields, metadata.fields, is_same))
    return Refuse(sqlstate::kDatatypeMismatch, "the stored state of the view does not fit its query",
                  "Run REFRESH MATERIALIZED VIEW.");
  const std::string places = ", tusk_file, file_row_number";
  Relation state = EmptyStateRelation(fields, plan.columns);
  state.sql = ShownRows(metadata, stored, places);
  state.columns.push_back({"tusk_file", {types::oid::kText}});
  state.columns.push_back({"file_row_number", {types::oid::kInt8}});
  return queries.Apply(ConvertedState(plan, MarkedNumeric, places), kStateName, std::move(state));
}

Result<Relation> WithoutPlaces(ViewQueries& queries, const KeyedPlan& plan, Relation state) {
  std::vector<std::string> names;
  for (const analyzer::RelationColumn& column : plan.columns) names.push_back(column.name);
  return queries.Apply("SELECT " + text::Join(names) + " FROM " + kStateName, kStateName, std::move(state));
}

Result<std::string> StoredState(ViewQueries& queries, const KeyedPlan& plan, Relation state, const warehouse::Target& table) {
  TUSK_ASSIGN(Relation converted, queries.Apply(ConvertedState(plan, MarkedText), kStateName, std::move(state)));
  return queries.StoredForm(std::move(converted), table);
}

Result<Relation> StateOfRows(ViewQueries& queries, const KeyedPlan& plan, Relation rows) {
  if (!plan.recomputation.empty()) return rows;
  TUSK_ASSIGN(Relation states, queries.Apply(plan.partial, kRowsName, std::move(rows)));
  return queries.Apply(plan.merge, kStatesName, std::move(states));
}

Result<Watermark> AdvanceWatermark(ViewQueries& queries, const StepPlan& plan, Watermark before) {
  if (!plan.watermark) return before;
  TUSK_ASSIGN(const std::vector<engine::Cell> latest, queries.FirstRow(plan.watermark->latest_time));
  if (!latest.front()) return before;
  const int64_t reached = std::strtoll(latest.front()->c_str(), nullptr, 10) - plan.watermark->delay_us;
  return Watermark(std::max(reached, before.value_or(reached)));
}

std::string ClosedWindows(const StepPlan& plan, Watermark watermark) {
  if (!watermark) return "false";
  // A timestamp without time zone ignores the +00.
  return plan.keyed->window_end + " <= CAST('1970-01-01 00:00:00+00' AS " + plan.watermark->type + ") + " +
         dialect::IntervalText(*watermark);
}

Result<Relation> ResultOfState(ViewQueries& queries, const StepPlan& plan, Relation state, Watermark watermark) {
  if (plan.watermark) {
    const std::string closed = std::string("SELECT * FROM ") + kStateName + " WHERE " + ClosedWindows(plan, watermark);
    TUSK_ASSIGN(state, queries.Apply(closed, kStateName, state));
  }
  return queries.Apply(plan.keyed->result, kStateName, std::move(state));
}

Result<dialect::Query> QueryOfAllRows(ViewQueries& queries, const ViewPlan& plan) {
  if (!plan.query.empty()) {
    TUSK_ASSIGN(Relation rows, queries.Analyze(plan.query));
    return queries.QueryForTable(std::move(rows));
  }
  std::vector<Relation> sources(plan.inputs.size());
  std::ranges::transform(plan.inputs, sources.begin(), &PlannedInput::relation);
  for (const StepPlan& step : plan.steps) {
    for (size_t i = 0; i < step.occurrences.size(); ++i) queries.Bind(OccurrenceName(i), sources[step.occurrences[i].source]);
    TUSK_ASSIGN(sources.emplace_back(), queries.Analyze(step.AllRows()));
    if (!step.keyed) continue;
    TUSK_ASSIGN(Relation state, StateOfRows(queries, *step.keyed, sources.back()));
    TUSK_ASSIGN(const Watermark watermark, AdvanceWatermark(queries, step, std::nullopt));
    TUSK_ASSIGN(sources.back(), ResultOfState(queries, step, std::move(state), watermark));
  }
  return queries.QueryForTable(std::move(sources.back()));
}

Result<warehouse::Target> WithResultTypes(engine::Engine& engine, const warehouse::Target& view, const dialect::Query& query) {
  namespace property = warehouse::field_property;
  auto retyped = std::make_shared<tables::Snapshot>(*view.snapshot);
  std::vector<tables::Field>& fields = retyped->metadata.fields;
  if (!query.columns || query.columns->columns.size() != fields.size()) return view;
  for (size_t i = 0; i < fields.size(); ++i) {
    // A column of an earlier release begins to keep scales when its rows are replaced.
    warehouse::DeclareTypeName(warehouse::FieldProperty(fields[i], property::kTypeName), &fields[i]);
    const types::Type &type = query.columns->columns[i].type, stored = warehouse::ColumnType(fields[i]);
    if (type.user || warehouse::UserTypeOf(fields[i]) || stored.Is(types::oid::kText)) continue;
    TUSK_ASSIGN(const dialect::ColumnDefinition definition, analyzer::ColumnDefinitionOf(fields[i].name, type));
    TUSK_ASSIGN(tables::Field wanted, FieldOfState(engine, fields[i].name, definition.type));
    warehouse::DeclareTypeName(definition.type_name, &wanted);
    const bool becomes_long = type.Is(types::oid::kNumeric) && wanted.type == "string" && fields[i].type != "string";
    if (types::TypeText(warehouse::ColumnType(wanted)) == types::TypeText(stored) && !becomes_long) continue;
    fields[i].type = wanted.type;
    for (const auto name : {property::kType, property::kTypeName, property::kKeepsScale})
      warehouse::SetFieldProperty(name, warehouse::FieldProperty(wanted, name), &fields[i]);
  }
  return warehouse::Target{view.relation, std::move(retyped)};
}

}  // namespace tusk::sql::views
