#include <algorithm>

#include "common/base/try.h"
#include "sqlgateway/execution/warehouse/properties/field_properties.h"
#include "sqlgateway/server/worker/authorize.h"
#include "sqlgateway/server/worker/hive/dumped_labels.h"
#include "sqlgateway/server/worker/operations/constraints.h"
#include "sqlgateway/server/worker/operations/drop.h"
#include "sqlgateway/server/worker/operations/operations.h"

namespace tusk::sql::worker {
namespace {

Status CommentOnDefinition(Work& work, const catalog::Relation& relation, const std::string& column, const std::string& text) {
  catalog::Definition definition = *relation.definition;
  const auto found = std::ranges::find(definition.columns, column, &catalog::DefinedColumn::name);
  if (!column.empty() && found == definition.columns.end())
    return Refuse(sqlstate::kUndefinedColumn, "column \"" + column + "\" of relation \"" + relation.name + "\" does not exist");
  (column.empty() ? definition.comment : found->comment) = text;
  ReplaceDefinition(work, relation, definition);
  return OkStatus();
}

}  // namespace

Result<Outcome> Run(Work& work, const dialect::Comment& comment) {
  using dialect::ObjectKind;
  if (comment.is_label) return RestoreLabel(work, comment);
  const std::string text = comment.text.value_or("");
  if (comment.kind == ObjectKind::kSchema) {
    TUSK_TRY(RequireSchemaOwner(work, comment.name.name));
    TUSK_TRY(work.catalog.CommentOnSchema(comment.name.name, text));
    return Outcome{"COMMENT"};
  }
  TUSK_ASSIGN(const auto relation, work.names.Get(comment.name));
  TUSK_TRY(RequireOwner(work, relation));
  // The releases have taken COMMENT ON TABLE and ON VIEW for any relation.
  if (comment.kind == ObjectKind::kSequence || comment.kind == ObjectKind::kMaterializedView)
    TUSK_TRY(RequireKind(work, relation, comment.kind));
  if (!relation.is_table() && comment.kind != ObjectKind::kConstraint) {
    TUSK_TRY(CommentOnDefinition(work, relation, comment.column, text));
    return Outcome{"COMMENT"};
  }
  TUSK_TRY(EditTable(work, comment.name, "COMMENT", [&](tables::Metadata* metadata) -> Status {
    if (comment.kind == ObjectKind::kConstraint)
      return ChangeConstraint(relation.name, comment.column, {.comment = text}, metadata);
    if (comment.column.empty()) return metadata->description = text, OkStatus();
    TUSK_ASSIGN(const size_t column, warehouse::ColumnNumber(*metadata, relation.name, comment.column));
    warehouse::SetFieldProperty(warehouse::field_property::kComment, text, &metadata->fields[column]);
    return OkStatus();
  }));
  return Outcome{"COMMENT"};
}

}  // namespace tusk::sql::worker
