#include "sqlgateway/tools/pig/compiler/frame.h"

#include "common/text/delimited.h"

namespace tusk::sql::pig {
namespace {

std::string ScalarColumn(const Relation& scalar) { return "s" + std::to_string(scalar.id); }

const Relation& AddAggregation(const Frame& frame, const Position& at) {
  const Grouping& grouping = *frame.grouping;
  Relation& groups = frame.session->Add(at, {frame.input});
  std::vector<std::string> select = grouping.select;
  for (const auto& [call, column] : frame.aggregates) select.push_back(call + " AS " + column);
  groups.select = select.empty() ? "count(*) AS n" : text::Join(select);
  groups.from += grouping.group_by.empty() ? " HAVING count(*) > 0" : " GROUP BY " + text::Join(grouping.group_by);
  groups.blocks = groups.reduced = true;
  groups.ordering = Ordering::kKeys;
  AddOrder(groups, grouping.order, frame.session->names);
  return groups;
}

}  // namespace

Frame::Frame(Session& owner, const Relation& rows)
    : session(&owner), writer(owner.names), input(&rows), row(RowOfColumns(rows.schema, ColumnNames(rows.schema))) {
  writer.hides_types = rows.hides_types;
}

Frame Frame::OverGroups(Session& owner, const Relation& rows) { return rows.groups ? *rows.groups : Frame(owner, rows); }

std::string Frame::Aggregate(const std::string& call) {
  std::string& column = aggregates[call];
  if (column.empty()) column = session->names.Next("a");
  return column;
}

std::string Frame::Stage(const std::string& sql) {
  std::string column = session->names.Next("v");
  stages.push_back(sql + " AS " + column);
  return column;
}

std::string Frame::Scalar(const Relation& relation, const std::string& column, const Position& at) {
  const Relation*& scalar = scalars[{relation.id, column}];
  if (scalar == nullptr) {
    const std::string failure = FailureSql(at, "the relation " + relation.alias +
                                                   " is used as a scalar, but has more than one row; after a JOIN, write " +
                                                   relation.alias + "::field for one of its fields");
    Relation& added = session->Add(at, {&relation});
    added.select = "CASE WHEN count(*) > 1 THEN " + failure + " ELSE any_value(" + column + ") END AS " + ScalarColumn(added);
    added.blocks = true;
    scalar = &added;
  }
  writer.hides_types |= relation.hides_types;
  return ScalarColumn(*scalar);
}

Relation& Frame::Select(const Position& at, std::string select) const {
  std::vector<std::string> selects;
  for (const std::string& stage : stages) selects.push_back("*, " + stage);
  selects.push_back(std::move(select));

  std::vector<const Relation*> inputs = {grouping ? &AddAggregation(*this, at) : input};
  for (const auto& entry : scalars) inputs.push_back(entry.second);
  Relation* last = &session->AddInOrder(at, inputs, selects[0]);
  for (size_t i = 1; i < inputs.size(); ++i) last->from += ", " + inputs[i]->name();
  if (!conditions.empty()) last->from += " WHERE " + text::Join(conditions, " AND ");
  for (size_t i = 1; i < selects.size(); ++i) last = &session->AddInOrder(at, {last}, selects[i]);
  last->hides_types |= writer.hides_types;
  return *last;
}

Relation& Frame::SelectRow(const Position& at, const Row& fields) const {
  Relation& relation = Select(at, SelectList(ColumnsOf(fields), ColumnNames(fields.schema)));
  relation.schema = fields.schema;
  return relation;
}

}  // namespace tusk::sql::pig
