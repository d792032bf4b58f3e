#include "sqlgateway/tools/pig/compiler/relation.h"

#include <utility>

#include "common/base/nearest.h"
#include "common/text/delimited.h"

namespace tusk::sql::pig {

Relation& Session::Add(const Position& at, std::vector<const Relation*> inputs) {
  Relation& relation = *relations.emplace_back(std::make_unique<Relation>());
  relation.id = names.NextNumber();
  relation.at = at;
  relation.inputs = std::move(inputs);
  for (const Relation* input : relation.inputs) relation.hides_types |= input->hides_types;
  if (!relation.inputs.empty()) {
    relation.reduced = relation.inputs[0]->reduced;
    relation.from = relation.inputs[0]->name();
  }
  return relation;
}

Relation& Session::AddInOrder(const Position& at, std::vector<const Relation*> inputs, std::string select) {
  Relation& relation = Add(at, std::move(inputs));
  relation.select = std::move(select);
  relation.ordering = relation.inputs[0]->ordering;
  relation.order = relation.inputs[0]->order;
  relation.passes_order = true;
  if (!relation.select.starts_with('*')) {
    for (const SortColumn& column : relation.order) relation.select_order += ", " + column.sql;
  }
  return relation;
}

Result<const Relation*> Session::Find(const syntax::Input& input) const {
  if (const auto found = aliases.find(input.alias); found != aliases.end()) return found->second;
  std::vector<std::string> known;
  for (const auto& entry : aliases) known.push_back(entry.first);
  const std::optional<std::string> nearest = Nearest(input.alias, known);
  return ErrorAt(input.at, "the alias " + input.alias + " is not defined" + (nearest ? "; did you mean " + *nearest + "?" : ""));
}

syntax::Function Session::Resolve(const syntax::Function& function) const {
  const auto found = functions.find(function.name);
  return found == functions.end() ? function : found->second;
}

void AddOrder(Relation& relation, const std::vector<SortColumn>& columns, SqlNames& names) {
  for (const SortColumn& column : columns) {
    relation.order.push_back({names.Next("o"), column.direction});
    relation.select_order += ", " + column.sql + " AS " + relation.order.back().sql;
  }
}

std::vector<std::string> ColumnNames(const Schema& schema) {
  if (schema.empty()) return {"r"};
  std::vector<std::string> names;
  for (size_t i = 0; i < schema.size(); ++i) names.push_back("c" + std::to_string(i));
  return names;
}

std::string SelectList(const std::vector<std::string>& expressions, const std::vector<std::string>& names) {
  std::vector<std::string> items;
  for (size_t i = 0; i < names.size(); ++i)
    items.push_back(expressions[i] == names[i] ? names[i] : expressions[i] + " AS " + names[i]);
  return text::Join(items);
}

}  // namespace tusk::sql::pig
