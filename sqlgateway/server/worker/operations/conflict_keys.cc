#include "sqlgateway/server/worker/operations/conflict_keys.h"

#include <algorithm>
#include <optional>
#include <utility>

#include <set>
#include "common/base/try.h"
#include "common/text/delimited.h"
#include "common/text/sql_template.h"
#include "sqlgateway/execution/warehouse/engine_calls.h"
#include "sqlgateway/execution/warehouse/names/analysis.h"
#include "sqlgateway/execution/warehouse/rows/unique_keys.h"
#include "sqlgateway/server/worker/row_changes.h"

namespace tusk::sql::worker {
namespace {

// Expressions are compared in their analyzed form, which has no trace of their spelling.
Result<std::set<std::string>> AnalyzedKey(Work& work, const tables::Metadata& metadata, std::vector<std::string> expressions,
                                          const std::vector<std::string>& columns = {}) {
  for (const std::string& column : columns) expressions.push_back(SqlName(column).sql());
  std::set<std::string> analyzed;
  for (const std::string& text : expressions) {
    TUSK_ASSIGN(std::string sql, ExpressionOfIndex(work, metadata, text));
    analyzed.insert(std::move(sql));
  }
  return analyzed;
}

Result<bool> HasListedKey(Work& work, const tables::Metadata& metadata, const tables::Index& index,
                          const dialect::Conflict& conflict) {
  std::vector<std::string> columns, expressions;
  for (const tables::IndexElement& element : index.elements) {
    if (element.column.empty()) {
      expressions.push_back(element.text);
    } else {
      columns.push_back(element.column);
    }
  }
  if (conflict.expressions.empty()) return expressions.empty() && std::ranges::is_permutation(columns, conflict.columns);
  TUSK_ASSIGN(const auto listed, AnalyzedKey(work, metadata, conflict.expressions, conflict.columns));
  TUSK_ASSIGN(const auto indexed, AnalyzedKey(work, metadata, expressions, columns));
  return listed == indexed;
}

Result<bool> IsArbiter(Work& work, const tables::Metadata& metadata, const tables::Index& index,
                       const dialect::Conflict& conflict) {
  if (!index.IsUnique()) return false;
  if (!conflict.constraint.empty()) return index.IsOnColumns() && index.name == conflict.constraint;
  if (!conflict.ListsKey()) return true;
  TUSK_ASSIGN(const bool has_key, HasListedKey(work, metadata, index, conflict));
  if (!has_key || conflict.predicate.empty()) return has_key && index.predicate_text.empty();
  TUSK_ASSIGN(const std::string given, ExpressionOfIndex(work, metadata, conflict.predicate));
  if (index.predicate_text.empty()) return true;
  TUSK_ASSIGN(const std::string required, ExpressionOfIndex(work, metadata, index.predicate_text));
  return given == required;
}

Result<ConflictKey> KeyOfIndex(Work& work, const tables::Metadata& metadata, const tables::Index& index,
                               const std::string& alias = {}) {
  ConflictKey key{.index = index, .applies = "true"};
  std::string predicate;
  if (!index.predicate_text.empty()) {
    TUSK_ASSIGN(predicate, ExpressionOfIndex(work, metadata, index.predicate_text, alias));
    key.applies = predicate + " IS TRUE";
  }
  for (const tables::IndexElement& element : index.elements) {
    const std::string column = alias.empty() ? "" : SqlName(alias, element.column).sql();
    TUSK_ASSIGN(std::string value, element.column.empty()
                                       ? ExpressionOfIndex(work, metadata, element.text, alias)
                                       : Result<std::string>(warehouse::ComparedColumn(metadata, element.column, column)));
    // The expression may fail for rows outside the index.
    if (!predicate.empty()) value = FormatSql("(CASE WHEN {} THEN {} END)", RawSql(predicate), RawSql(value));
    if (!index.nulls_not_distinct) key.applies += FormatSql(" AND {} IS NOT NULL", RawSql(value));
    key.values.push_back(std::move(value));
  }
  return key;
}

const char* EqualityOfKey(const ConflictKey& key) { return key.index.nulls_not_distinct ? " IS NOT DISTINCT FROM " : " = "; }

// Deletes the undecided proposed rows that have a key in common with one of `rows`.
Status DropRowsWithKeysOf(Work& work, const ConflictKeys& keys, const std::string& rows) {
  const Sql proposed = RawSql(kExcluded);
  for (const ConflictKey& key : keys) {
    std::vector<std::string> items, matches;
    for (const std::string& value : key.values) {
      const Sql name = SqlName("tusk_key_" + std::to_string(items.size()));
      items.push_back(FormatSql("{} AS {}", RawSql(value), name));
      matches.push_back(FormatSql("a.{}{}b.{}", name, RawSql(EqualityOfKey(key)), name));
    }
    const Sql list = RawSql(text::Join(items)), applies = RawSql(key.applies);
    const std::string removal = FormatSql(
        "DELETE FROM {} WHERE tusk_stays IS NULL AND tusk_position IN (SELECT tusk_position FROM (SELECT tusk_position, {} FROM "
        "{} WHERE {}) AS a "
        "SEMI JOIN (SELECT {} FROM {} WHERE {}) AS b ON {})",
        proposed, list, proposed, applies, list, RawSql(rows), applies, RawSql(text::Join(matches, " AND ")));
    TUSK_TRY(warehouse::ReadAllRows(work, removal).status());
  }
  return OkStatus();
}

}  // namespace

Result<std::string> ExpressionOfIndex(Work& work, const tables::Metadata& metadata, const std::string& text,
                                      const std::string& alias) {
  TUSK_ASSIGN(const std::vector<types::Field> columns, warehouse::ColumnsOf(work, metadata));
  TUSK_ASSIGN(analyzer::Expression expression, warehouse::AnalyzeExpression(work, text, columns, std::nullopt, alias));
  return std::move(expression.sql);
}

Result<ConflictKeys> ConflictKeysOf(Work& work, const warehouse::Target& target, const dialect::Conflict& conflict) {
  ConflictKeys keys;
  for (const tables::Index& index : tables::IndexesOf(target.snapshot->metadata)) {
    TUSK_ASSIGN(const bool is_arbiter, IsArbiter(work, target.snapshot->metadata, index, conflict));
    if (!is_arbiter) continue;
    TUSK_ASSIGN(ConflictKey key, KeyOfIndex(work, target.snapshot->metadata, index));
    keys.push_back(std::move(key));
  }
  if (!keys.empty() || (!conflict.ListsKey() && conflict.constraint.empty())) return keys;
  if (!conflict.constraint.empty()) {
    return Refuse(sqlstate::kUndefinedObject,
                  "constraint \"" + conflict.constraint + "\" for table \"" + target.relation.name + "\" does not exist");
  }
  return Refuse("42P10", "there is no unique or exclusion constraint matching the ON CONFLICT specification",
                conflict.predicate.empty() ? "" : "Write the condition as the index has it.");
}

Result<std::string> HaveAKeyInCommon(Work& work, const tables::Metadata& metadata, const ConflictKeys& keys,
                                     const std::string& alias) {
  std::vector<std::string> any;
  for (const ConflictKey& key : keys) {
    TUSK_ASSIGN(const ConflictKey stored, KeyOfIndex(work, metadata, key.index, alias));
    TUSK_ASSIGN(const ConflictKey proposed, KeyOfIndex(work, metadata, key.index, "excluded"));
    std::vector<std::string> all;
    if (!key.index.predicate_text.empty()) all = {stored.applies, proposed.applies};
    for (size_t i = 0; i < key.values.size(); ++i) all.push_back(stored.values[i] + EqualityOfKey(key) + proposed.values[i]);
    any.push_back("(" + text::Join(all, " AND ") + ")");
  }
  return any.empty() ? "false" : text::Join(any, " OR ");
}

Result<bool> HasRepeatedKey(Work& work, const ConflictKeys& keys) {
  for (const ConflictKey& key : keys) {
    const std::string query = FormatSql("SELECT 1 FROM {} WHERE {} GROUP BY {} HAVING count(*) > 1 LIMIT 1", RawSql(kExcluded),
                                        RawSql(key.applies), RawSql(text::Join(key.values)));
    TUSK_ASSIGN(const auto twice, warehouse::ReadAllRows(work, query));
    if (!twice.empty()) return true;
  }
  return false;
}

Status DropRowsAfterRepeatedKey(Work& work, const ConflictKeys& keys) {
  for (const ConflictKey& key : keys) {
    const std::string removal = FormatSql(
        "DELETE FROM {} WHERE tusk_position > ANY (SELECT tusk_position FROM {} WHERE {} "
        "QUALIFY row_number() OVER (PARTITION BY {} ORDER BY tusk_position) = 2)",
        RawSql(kExcluded), RawSql(kExcluded), RawSql(key.applies), RawSql(text::Join(key.values)));
    TUSK_TRY(warehouse::ReadAllRows(work, removal).status());
  }
  return OkStatus();
}

// In each round, the rows stay that are the first with each of their keys, and the rows go that have one of these keys.
Status DropConflictingRows(Work& work, const warehouse::Target& target, const ConflictKeys& keys) {
  if (keys.empty()) return OkStatus();
  const Sql proposed = RawSql(kExcluded);
  std::vector<std::string> is_first;
  for (const ConflictKey& key : keys) {
    is_first.push_back(FormatSql("(NOT ({}) OR row_number() OVER (PARTITION BY {}, {} ORDER BY tusk_position) = 1)",
                                 RawSql(key.applies), RawSql("(" + key.applies + ")"), RawSql(text::Join(key.values))));
  }
  const std::string undecided = FormatSql("SELECT tusk_position FROM {} WHERE tusk_stays IS NULL", proposed);
  const std::string keep_first = FormatSql("UPDATE {} SET tusk_stays = true WHERE tusk_position IN ({} QUALIFY {})", proposed,
                                           RawSql(undecided), RawSql(text::Join(is_first, " AND ")));
  TUSK_TRY(warehouse::ReadAllRows(work, FormatSql("ALTER TABLE {} ADD COLUMN tusk_stays BOOLEAN", proposed)).status());
  TUSK_TRY(DropRowsWithKeysOf(work, keys, warehouse::RowSource(work, target)));
  while (true) {
    TUSK_TRY(warehouse::ReadAllRows(work, keep_first).status());
    TUSK_ASSIGN(const auto open, warehouse::ReadAllRows(work, undecided + " LIMIT 1"));
    if (open.empty()) break;
    TUSK_TRY(DropRowsWithKeysOf(work, keys, FormatSql("(SELECT * FROM {} WHERE tusk_stays)", proposed)));
  }
  return warehouse::ReadAllRows(work, FormatSql("ALTER TABLE {} DROP COLUMN tusk_stays", proposed)).status();
}

}  // namespace tusk::sql::worker
