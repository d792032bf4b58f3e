// Resolves the names of columns, whole rows and stars.
#include <algorithm>
#include <utility>

#include "common/base/nearest.h"
#include "common/text/ascii.h"
#include "sqlgateway/language/analyzer/expressions.h"

namespace tusk::sql::analyzer {
namespace {

// A name that matches nothing exactly may match in another letter case, as the names in files need to.
// A hidden column, such as filename, is found without a qualifier only if nothing else has its name.
enum class NameMatch { kExact, kAnyCase, kHidden };

struct FoundRange {
  Scope* scope = nullptr;
  const Range* range = nullptr;
};

bool NamesMatch(std::string_view a, std::string_view b, NameMatch match) {
  return match == NameMatch::kAnyCase ? text::EqualsIgnoreCase(a, b) : a == b;
}

FoundRange FindRange(Scope& scope, std::string_view schema, std::string_view alias) {
  for (const NameMatch match : {NameMatch::kExact, NameMatch::kAnyCase}) {
    for (Scope* level = &scope; level != nullptr; level = level->VisibleParent()) {
      for (const Range& range : level->ranges) {
        if (NamesMatch(range.alias, alias, match) && (schema.empty() || range.schema == schema)) return {level, &range};
      }
    }
  }
  return {};
}

void AddMatches(const Range& range, std::string_view name, NameMatch match, std::vector<const Column*>* found) {
  const size_t before = found->size();
  for (const Column& column : range.columns) {
    if (column.is_hidden == (match == NameMatch::kHidden) && NamesMatch(column.name, name, match)) found->push_back(&column);
  }
  if (found->size() == before && range.ignores_case && match == NameMatch::kExact)
    AddMatches(range, name, NameMatch::kAnyCase, found);
}

Column UsedColumn(Scope& owner, const Column& column) {
  ++owner.references;
  if (owner.uses) owner.uses->columns.push_back(column.value.sql);
  return column;
}

Result<Column> OnlyMatch(Scope& scope, Scope& owner, const std::vector<const Column*>& found, int location) {
  if (found.size() == 1) return UsedColumn(owner, *found[0]);
  return Fail(scope, sqlstate::kAmbiguousColumn, "column reference \"" + found[0]->name + "\" is ambiguous", location);
}

Result<std::optional<Column>> FindUnqualified(Scope& scope, std::string_view name, NameMatch match, int location) {
  for (Scope* level = &scope; level != nullptr; level = level->VisibleParent()) {
    std::vector<const Column*> found;
    for (const Range& range : level->ranges) {
      if (range.shows_columns) AddMatches(range, name, match, &found);
    }
    if (found.empty()) continue;
    TUSK_ASSIGN(Column column, OnlyMatch(scope, *level, found, location));
    return std::optional(std::move(column));
  }
  return std::optional<Column>();
}

std::vector<Column> VisibleColumns(Scope& owner, const Range& range) {
  std::vector<Column> columns;
  for (const Column& column : range.columns) {
    if (!column.is_hidden) columns.push_back(UsedColumn(owner, column));
  }
  return columns;
}

Column WholeRow(const FoundRange& found) {
  const Range& range = *found.range;
  std::vector<Column> columns = VisibleColumns(*found.scope, range);
  if (range.is_scalar) return {range.alias, columns[0].value};
  std::vector<Value> fields;
  std::vector<std::string> names;
  for (Column& column : columns) {
    names.push_back(std::move(column.name));
    fields.push_back(std::move(column.value));
  }
  Value row = RowOf(std::move(fields), names);
  // Unlike ROW(...), it is compared as a whole.
  row = Renamed(row, row.sql);
  if (range.is_nullable) {
    found.scope->analysis.needs_row_marks = true;
    const std::string mark = UsedColumn(*found.scope, {"", {range.mark}}).value.sql;
    row.sql = "(CASE WHEN " + mark + " THEN " + row.sql + " END)";
  }
  return {range.alias, std::move(row)};
}

Status NoColumn(Scope& scope, const Range* range, const std::string& name, int location) {
  std::vector<std::string> others;
  for (const Scope* level = &scope; level != nullptr; level = level->VisibleParent()) {
    for (const Range& other : level->ranges) {
      if (range != nullptr && range != &other) continue;
      for (const Column& column : other.columns) others.push_back(column.name);
    }
  }
  const std::optional<std::string> nearest = Nearest(name, others);
  return Fail(scope, sqlstate::kUndefinedColumn,
              "column " + (range != nullptr ? range->alias + "." + name : "\"" + name + "\"") + " does not exist", location,
              nearest ? "Perhaps you meant to reference the column \"" + *nearest + "\"." : "");
}

Status NoRange(Scope& scope, const std::string& alias, int location) {
  for (const Scope* level = &scope; level != nullptr; level = level->VisibleParent()) {
    for (const Range& range : level->ranges) {
      if (!range.table || range.table->name != alias || range.alias == alias) continue;
      return Fail(scope, sqlstate::kUndefinedTable, "invalid reference to FROM-clause entry for table \"" + alias + "\"",
                  location, "Perhaps you meant to reference the table alias \"" + range.alias + "\".");
    }
  }
  return Fail(scope, sqlstate::kUndefinedTable, "missing FROM-clause entry for table \"" + alias + "\"", location);
}

Result<Column> FindByName(Scope& scope, const std::string& name, int location) {
  for (const NameMatch match : {NameMatch::kExact, NameMatch::kAnyCase}) {
    TUSK_ASSIGN(std::optional<Column> column, FindUnqualified(scope, name, match, location));
    if (column) return std::move(*column);
    if (const FoundRange found = FindRange(scope, "", name);
        found.range != nullptr && NamesMatch(found.range->alias, name, match))
      return WholeRow(found);
  }
  for (const Scope* level = &scope; level != nullptr; level = level->VisibleParent()) {
    if (level->outputs == nullptr) continue;
    const auto output = std::ranges::find(*level->outputs, name, &Column::name);
    if (output != level->outputs->end()) return *output;
  }
  TUSK_ASSIGN(std::optional<Column> hidden, FindUnqualified(scope, name, NameMatch::kHidden, location));
  if (hidden) return std::move(*hidden);
  return NoColumn(scope, nullptr, name, location);
}

Result<Column> FindInRange(Scope& scope, const FoundRange& found, const std::string& name, int location) {
  std::vector<const Column*> columns;
  AddMatches(*found.range, name, NameMatch::kExact, &columns);
  if (columns.empty()) AddMatches(*found.range, name, NameMatch::kAnyCase, &columns);
  if (columns.empty()) AddMatches(*found.range, name, NameMatch::kHidden, &columns);
  return columns.empty() ? NoColumn(scope, found.range, name, location) : OnlyMatch(scope, *found.scope, columns, location);
}

// Returns the column that the first names mean, and removes these. Any others are fields of it.
Result<Column> TakeColumn(Scope& scope, std::span<const std::string>* names, int location) {
  // The qualifiers are a table, a schema and a table, or a database and both.
  for (size_t qualifiers = std::min<size_t>(names->size() - 1, 3); qualifiers > 0; --qualifiers) {
    const FoundRange found = FindRange(scope, qualifiers > 1 ? (*names)[qualifiers - 2] : "", (*names)[qualifiers - 1]);
    if (found.range == nullptr) continue;
    const std::string& name = (*names)[qualifiers];
    *names = names->subspan(qualifiers + 1);
    return FindInRange(scope, found, name, location);
  }
  Result<Column> column = FindByName(scope, names->front(), location);
  if (names->size() > 1 && (!column.ok() || column->value.type.fields.empty()))
    return NoRange(scope, (*names)[names->size() - 2], location);
  *names = names->subspan(1);
  return column;
}

Result<Column> FindByNames(Scope& scope, std::span<const std::string> names, int location) {
  TUSK_ASSIGN(Column column, TakeColumn(scope, &names, location));
  for (const std::string& field : names) {
    TUSK_ASSIGN(Value value, SelectField(scope, column.value, field));
    column = {field, std::move(value)};
  }
  column.value.location = location;
  return column;
}

FoundRange RangeOfStar(Scope& scope, const std::vector<std::string>& names) {
  return FindRange(scope, names.size() > 1 ? names[names.size() - 2] : "", names.back());
}

Result<std::vector<Column>> FieldsOf(Scope& scope, const Value& record) {
  if (!HasFields(record.type))
    return Fail(scope, sqlstate::kWrongObjectType, "type " + types::DisplayName(record.type) + " is not composite",
                record.location);
  std::vector<Column> columns;
  for (size_t i = 0; i < record.type.fields.size(); ++i) columns.push_back({record.type.fields[i].name, FieldOf(record, i)});
  return columns;
}

}  // namespace

Result<Column> FindColumn(Scope& scope, const PgQuery__ColumnRef& reference) {
  std::vector<std::string> names = dialect::StringsOf(List(reference.n_fields, reference.fields));
  if (!Is(reference.fields[reference.n_fields - 1], PG_QUERY__NODE__NODE_A_STAR))
    return FindByNames(scope, names, reference.location);
  names.pop_back();
  if (names.empty()) return Fail(scope, sqlstate::kSyntaxError, "* is not allowed here", reference.location);
  const FoundRange found = RangeOfStar(scope, names);
  if (found.range == nullptr) return NoRange(scope, names.back(), reference.location);
  return WholeRow(found);
}

Result<Value> ColumnValue(Scope& scope, const PgQuery__ColumnRef& reference) {
  TUSK_ASSIGN(Column column, FindColumn(scope, reference));
  return std::move(column.value);
}

bool HasColumn(const Scope& scope, std::string_view name) {
  std::vector<const Column*> found;
  for (const Range& range : scope.ranges) {
    if (range.shows_columns) AddMatches(range, name, NameMatch::kExact, &found);
  }
  return !found.empty();
}

bool IsStar(const Node& node) {
  if (Is(&node, PG_QUERY__NODE__NODE_A_INDIRECTION))
    return Is(node.a_indirection->indirection[node.a_indirection->n_indirection - 1], PG_QUERY__NODE__NODE_A_STAR);
  return Is(&node, PG_QUERY__NODE__NODE_COLUMN_REF) &&
         Is(node.column_ref->fields[node.column_ref->n_fields - 1], PG_QUERY__NODE__NODE_A_STAR);
}

Result<std::vector<Column>> ExpandStar(Scope& scope, const Node& node) {
  if (Is(&node, PG_QUERY__NODE__NODE_A_INDIRECTION)) {
    const PgQuery__AIndirection& indirection = *node.a_indirection;
    TUSK_ASSIGN(Value whole, AnalyzeValue(scope, *indirection.arg));
    TUSK_ASSIGN(const Value record,
                ApplyIndirection(scope, std::move(whole), List(indirection.n_indirection - 1, indirection.indirection)));
    return FieldsOf(scope, record);
  }
  const PgQuery__ColumnRef& reference = *node.column_ref;
  const std::vector<std::string> names = dialect::StringsOf(List(reference.n_fields - 1, reference.fields));
  if (!names.empty()) {
    if (const FoundRange found = RangeOfStar(scope, names); found.range != nullptr)
      return VisibleColumns(*found.scope, *found.range);
    const Result<Column> record = FindByNames(scope, names, reference.location);
    if (!record.ok() || !HasFields(record->value.type)) return NoRange(scope, names.back(), reference.location);
    return FieldsOf(scope, record->value);
  }
  if (scope.ranges.empty())
    return Fail(scope, sqlstate::kSyntaxError, "SELECT * with no tables specified is not valid", reference.location);
  std::vector<Column> columns;
  for (const Range& range : scope.ranges) {
    if (range.shows_columns) std::ranges::move(VisibleColumns(scope, range), std::back_inserter(columns));
  }
  return columns;
}

}  // namespace tusk::sql::analyzer
