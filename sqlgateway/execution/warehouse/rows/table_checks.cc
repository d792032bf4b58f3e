// The checks of table_properties.h, in terms of their stored form in tables/checks.h.
#include <optional>
#include <utility>

#include "common/text/sql_quoting.h"
#include "sqlgateway/execution/engine/engine.h"
#include "sqlgateway/execution/warehouse/properties/portable_checks.h"
#include "sqlgateway/execution/warehouse/properties/table_properties.h"
#include "sqlgateway/language/dialect/references.h"
#include "sqlgateway/storage/tables/checks.h"
#include "sqlgateway/storage/tables/spark_expression.h"

namespace tusk::sql::warehouse {
namespace {

using CheckOrigin = tables::StoredCheck::Origin;

std::string RenameInCheckText(const std::string& text, const std::string& column, const std::string& new_name) {
  const bool is_plain = tables::SparkName(new_name) == new_name;
  return dialect::ReplaceReferences(text, dialect::ReferencesInExpression(text), [&](const dialect::Reference& reference) {
    const bool is_meant = reference.kind == dialect::Reference::Kind::kColumn && reference.name.name == column;
    return is_meant ? std::optional(is_plain && !dialect::ReferencesInExpression(new_name).empty() ? new_name
                                                                                                   : text::QuoteSqlName(new_name))
                    : std::nullopt;
  });
}

}  // namespace

std::vector<Check> ChecksOf(const tables::Metadata& metadata) {
  std::vector<Check> checks;
  for (const tables::StoredCheck& stored : tables::StoredChecksOf(metadata)) {
    Check& check = checks.emplace_back(Check{stored.name, stored.sql, stored.text, stored.comment});
    if (stored.origin == CheckOrigin::kSql) continue;
    check.sql = check.foreign_condition = stored.condition;
    if (stored.origin != CheckOrigin::kOtherWriter) continue;
    if (auto sql = tables::SparkToEngineSql(stored.condition, metadata.fields); sql.ok()) check.sql = "(" + *sql + ") IS TRUE";
  }
  return checks;
}

void PutCheck(const Check& check, tables::Metadata* metadata) {
  if (!check.foreign_condition.empty())
    return tables::PutStoredCheck({.name = check.name, .condition = check.foreign_condition, .comment = check.comment}, metadata);
  const std::string condition = PortableCondition(check.text.empty() ? check.sql : check.text, metadata->fields);
  tables::PutStoredCheck({check.name, CheckOrigin::kSql, condition, check.sql, check.text, check.comment}, metadata);
}

bool EraseCheck(const std::string& name, tables::Metadata* metadata) { return tables::EraseStoredCheck(name, metadata); }

void RenameColumnInChecks(engine::Engine& engine, const std::string& column, const std::string& new_name,
                          tables::Metadata* metadata) {
  for (tables::StoredCheck& check : tables::StoredChecksOf(*metadata)) {
    std::string& expression = check.origin == CheckOrigin::kSql ? check.sql : check.condition;
    std::optional<std::string> renamed = check.origin == CheckOrigin::kOtherWriter
                                             ? tables::RenameInSparkSql(expression, column, new_name)
                                             : engine.RenameColumn(expression, column, new_name);
    if (!renamed) continue;
    if (new_name.empty()) {
      tables::EraseStoredCheck(check.name, metadata);
      continue;
    }
    expression = std::move(*renamed);
    // CompleteMetadata writes the condition of such a check anew.
    if (!check.text.empty()) check.text = RenameInCheckText(check.text, column, new_name);
    tables::PutStoredCheck(check, metadata);
  }
}

}  // namespace tusk::sql::warehouse
