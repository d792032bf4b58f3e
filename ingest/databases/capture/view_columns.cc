#include "ingest/databases/capture/view_columns.h"

#include <algorithm>
#include <utility>

#include "common/base/try.h"
#include "sqlgateway/execution/warehouse/names/renamed_references.h"

namespace tusk::databases::capture {

namespace warehouse = sql::warehouse;

namespace {

constexpr const char* kDroppedPrefix = "dropped ";

Status StoreQuery(warehouse::Context& context, const warehouse::Dependent& dependent, const std::string& text) {
  size_t index = 0;
  const auto replace = [&](warehouse::StoredText* stored) {
    if (index == dependent.index) stored->text = text;
    ++index;
  };
  const sql::dialect::Name name{dependent.holder.schema, dependent.holder.name};
  TUSK_ASSIGN(const sql::catalog::Relation holder, context.names.Get(name));
  if (holder.is_table()) {
    TUSK_ASSIGN(const sql::tables::SnapshotPtr snapshot, context.names.Snapshot(holder));
    sql::tables::Metadata metadata = snapshot->metadata;
    warehouse::EditTexts(&metadata, replace);
    warehouse::ChangeMetadata(context, {holder, snapshot}, std::move(metadata), "ALTER TABLE");
    return OkStatus();
  }
  // Writing it anew would vouch for a text that CREATE VIEW has not written.
  if (!context.names.IsChangedHere(name) && !context.catalog.IsSigned(holder)) return OkStatus();
  sql::catalog::Definition definition = *holder.definition;
  warehouse::EditTexts(&definition, replace);
  context.transaction.Add(warehouse::Redefinition(holder, definition, {}));
  return OkStatus();
}

}  // namespace

ColumnNames::ColumnNames(const sql::tables::Metadata& committed) {
  for (const sql::tables::Field& field : committed.fields) committed_.push_back(field.name);
  current_ = committed_;
}

void ColumnNames::Rename(const std::map<std::string, std::string>& new_names) {
  for (std::string& name : current_) {
    // A later column with the name of a dropped one is another column.
    name = new_names.contains(name) ? new_names.at(name) : name.starts_with(kDroppedPrefix) ? name : kDroppedPrefix + name;
  }
}

Status ColumnNames::RewriteViews(warehouse::Context& context, const warehouse::Target& table) const {
  const std::vector<sql::tables::Field>& fields = table.snapshot->metadata.fields;
  std::vector<std::string> after = current_;
  for (const sql::tables::Field& field : fields) {
    if (std::ranges::count(current_, field.name) == 0) after.push_back(field.name);
  }
  const bool have_moved = !std::ranges::equal(after, fields, {}, {}, &sql::tables::Field::name);
  if (after == committed_ && !have_moved) return OkStatus();
  std::vector<std::string> dropped;
  for (size_t i = 0; i < current_.size(); ++i) {
    if (std::ranges::count(fields, current_[i], &sql::tables::Field::name) == 0) dropped.push_back(committed_[i]);
  }
  const warehouse::ObjectId id{warehouse::ObjectId::Kind::kRelation, {table.relation.schema, table.relation.name}};
  for (const warehouse::Dependent& dependent : warehouse::DependentsOf(context.names, id)) {
    using Role = warehouse::StoredText::Role;
    if (dependent.text.role != Role::kQuery && dependent.text.role != Role::kFunctionBody) continue;
    bool differs = false;
    const std::string text = warehouse::WithReplacements(dependent, [&](const sql::dialect::Reference& reference) {
      const auto is_read = [&reference](const std::string& column) { return warehouse::ReadsColumn(reference, column); };
      const bool sees_move = (have_moved && reference.all_columns) || std::ranges::any_of(dropped, is_read);
      auto subquery = warehouse::FormerColumns(reference, committed_, after, sees_move);
      differs |= subquery.has_value();
      return subquery;
    });
    if (differs) TUSK_TRY(StoreQuery(context, dependent, text));
  }
  return OkStatus();
}

}  // namespace tusk::databases::capture
