#include "sqlgateway/execution/jobs/table_keys.h"

#include <algorithm>

#include <duckdb/planner/bound_expression_sql_exporter.hpp>
#include <duckdb/planner/expression/bound_cast_expression.hpp>
#include <duckdb/planner/expression/bound_columnref_expression.hpp>
#include <duckdb/planner/expression/bound_function_expression.hpp>
#include <duckdb/planner/expression_iterator.hpp>
#include <duckdb/planner/operator/logical_aggregate.hpp>
#include <duckdb/planner/operator/logical_any_join.hpp>
#include <duckdb/planner/operator/logical_comparison_join.hpp>
#include <duckdb/planner/operator/logical_projection.hpp>
#include "common/text/sql_template.h"
#include "sqlgateway/execution/engine/formats/text_table.h"
#include "sqlgateway/execution/engine/scans/file_index.h"
#include "sqlgateway/execution/jobs/hot_keys.h"
#include "sqlgateway/execution/jobs/join_sides.h"
#include "sqlgateway/execution/jobs/table_split.h"
#include "sqlgateway/storage/tables/path_text.h"
#include "sqlgateway/storage/tables/row_count.h"
#include "sqlgateway/storage/tables/schema_text.h"

namespace tusk::sql::jobs {
namespace {

using duckdb::Expression;
using duckdb::LogicalOperator;
using duckdb::LogicalOperatorType;

constexpr size_t kMaxFooters = 16;       // of more files the log knows enough
constexpr size_t kMaxCachedTables = 64;  // tables whose files' ends, or samples, are kept in memory
// The log of a converted directory has no bounds. Each task then opens all files, and skips their row groups.
constexpr size_t kMaxFootersWithoutBounds = 256;
constexpr int kMaxInlinedColumns = 64;

struct TableColumn {
  const duckdb::LogicalGet* get;
  std::string name;
};

bool IsInteger(const std::string& delta_type) {
  return delta_type == "long" || delta_type == "integer" || delta_type == "short" || delta_type == "byte";
}

bool IsWideningCast(const Expression& expression) {
  if (!duckdb::BoundCastExpression::IsCast(expression)) return false;
  const auto& from = duckdb::BoundCastExpression::Child(expression.Cast<duckdb::BoundFunctionExpression>()).GetReturnType();
  const auto& to = expression.GetReturnType();
  return from.IsIntegral() && to.IsIntegral() && !to.IsUnsigned() &&
         duckdb::GetTypeIdSize(from.InternalType()) < duckdb::GetTypeIdSize(to.InternalType());
}

duckdb::JoinType JoinTypeOf(const LogicalOperator& op) {
  if (op.type == LogicalOperatorType::LOGICAL_CROSS_PRODUCT) return duckdb::JoinType::INNER;
  if (op.type == LogicalOperatorType::LOGICAL_ANY_JOIN) return op.Cast<duckdb::LogicalAnyJoin>().join_type;
  return op.Cast<duckdb::LogicalComparisonJoin>().join_type;
}

// The column of a table that the expression over what `op` makes is, for every row: not where a join fills up with NULL.
std::optional<TableColumn> ColumnOf(const Expression& key, const LogicalOperator& op) {
  if (IsWideningCast(key)) return ColumnOf(duckdb::BoundCastExpression::Child(key.Cast<duckdb::BoundFunctionExpression>()), op);
  if (key.GetExpressionClass() != duckdb::ExpressionClass::BOUND_COLUMN_REF) return std::nullopt;
  const duckdb::ColumnBinding& binding = key.Cast<duckdb::BoundColumnRefExpression>().Binding();
  const duckdb::idx_t column = binding.column_index.GetIndex();
  switch (op.type) {
    case LogicalOperatorType::LOGICAL_GET: {
      const auto& get = op.Cast<duckdb::LogicalGet>();
      if (get.table_index != binding.table_index || column >= get.GetColumnIds().size()) return std::nullopt;
      const duckdb::ColumnIndex& index = get.GetColumnIds()[column];
      if (index.IsVirtualColumn() || index.HasChildren()) return std::nullopt;
      return TableColumn{&get, get.GetColumnName(index).GetIdentifierName()};
    }
    case LogicalOperatorType::LOGICAL_PROJECTION: {
      const auto& projection = op.Cast<duckdb::LogicalProjection>();
      if (projection.table_index != binding.table_index) return std::nullopt;
      return ColumnOf(*projection.expressions.at(column), *op.children[0]);
    }
    case LogicalOperatorType::LOGICAL_AGGREGATE_AND_GROUP_BY: {
      const auto& aggregate = op.Cast<duckdb::LogicalAggregate>();
      if (aggregate.group_index != binding.table_index || aggregate.grouping_sets.size() > 1) return std::nullopt;
      return ColumnOf(*aggregate.groups.at(column), *op.children[0]);
    }
    case LogicalOperatorType::LOGICAL_FILTER:
    case LogicalOperatorType::LOGICAL_DISTINCT:
    case LogicalOperatorType::LOGICAL_WINDOW:
    case LogicalOperatorType::LOGICAL_UNNEST: return ColumnOf(key, *op.children[0]);
    case LogicalOperatorType::LOGICAL_COMPARISON_JOIN:
    case LogicalOperatorType::LOGICAL_DELIM_JOIN:
    case LogicalOperatorType::LOGICAL_ANY_JOIN:
    case LogicalOperatorType::LOGICAL_CROSS_PRODUCT: {
      const duckdb::JoinType type = JoinTypeOf(op);
      std::optional<TableColumn> found;
      if (KeepsLeft(type)) found = ColumnOf(key, *op.children[0]);
      return found || !KeepsRight(type) ? found : ColumnOf(key, *op.children[1]);
    }
    default: return std::nullopt;
  }
}

std::string QuotedUrl(const engine::TableData& table, const tables::DataFile& file) {
  return text::QuoteSqlString(table.source + tables::AbsolutePath(table.folder, file.path));
}

// Null: its files have no such column.
const tables::Field* StoredField(const engine::TableData& table, const std::string& name) {
  const tables::Metadata& metadata = table.snapshot->metadata;
  // Only Parquet files have statistics, and can be sampled.
  if (engine::IsTextTable(metadata)) return nullptr;
  const auto field = std::find_if(metadata.fields.begin(), metadata.fields.end(), [&](const auto& f) { return f.name == name; });
  return field == metadata.fields.end() || engine::IsPartitionColumn(metadata, name) ? nullptr : &*field;
}

using PiecesByColumn = std::map<std::string, KeyExtents>;  // of those that tell of each piece

// Of each group of rows, from the ends of the files. They are read for one column as fast as for all, and never change.
PiecesByColumn ExtentsInFiles(duckdb::ClientContext& context, const engine::TableData& table) {
  std::string paths;
  for (const tables::DataFile& file : table.snapshot->files) paths += (paths.empty() ? "" : ", ") + QuotedUrl(table, file);
  static thread_local std::map<std::string, PiecesByColumn> known;
  if (const auto found = known.find(paths); found != known.end()) return found->second;
  duckdb::Connection connection(*context.db);
  const auto groups = connection.Query(
      "SELECT path_in_schema, TRY_CAST(stats_min_value AS BIGINT) AS low, TRY_CAST(stats_max_value AS BIGINT) AS high, "
      "row_group_num_rows FROM parquet_metadata([" +
      paths + "]) QUALIFY count(*) FILTER (WHERE low IS NULL OR high IS NULL) OVER (PARTITION BY path_in_schema) = 0");
  PiecesByColumn extents;
  if (groups->HasError()) return extents;
  for (const auto& group : *groups) {
    extents[group.GetValue<std::string>(0)].push_back(
        {group.GetValue<int64_t>(1), group.GetValue<int64_t>(2), group.GetValue<uint64_t>(3)});
  }
  if (known.size() >= kMaxCachedTables) known.clear();
  return known[paths] = std::move(extents);
}

KeyExtents ExtentsInLog(const engine::TableData& table, const std::string& key) {
  KeyExtents extents;
  for (size_t file = 0; file < table.snapshot->files.size(); ++file) {
    const FileKeys keys = KeysOfFile(table, file, key);
    if (!keys.low || !keys.high) return {};
    extents.push_back({*keys.low, *keys.high, tables::RowsOf(table.snapshot->files[file])});
  }
  return extents;
}

// `hash`: SQL over the columns of the files. Nothing: one of them cannot be read so.
KeySample SampleOf(duckdb::ClientContext& context, const engine::TableData& table, const std::string& hash) {
  std::string sql;
  size_t places = 0;
  for (const auto& [file, begins] : PlacesToSample(table.snapshot->files)) {
    std::string place, wanted;
    for (const uint64_t begin : begins) {
      const std::string rows =
          "file_row_number BETWEEN " + std::to_string(begin) + " AND " + std::to_string(begin + kSampleRows - 1);
      place += " WHEN " + rows + " THEN " + std::to_string(places++);
      wanted += (wanted.empty() ? "" : " OR ") + rows;
    }
    sql += (sql.empty() ? "" : " UNION ALL ") + ("SELECT CASE" + place + " END, " + hash) + " FROM read_parquet(" +
           QuotedUrl(table, table.snapshot->files[file]) + ") WHERE " + wanted;
  }
  if (sql.empty()) return {};
  static thread_local std::map<std::string, KeySample> known;
  if (const auto found = known.find(sql); found != known.end()) return found->second;
  duckdb::Connection connection(*context.db);
  const auto rows = connection.Query(sql);
  if (rows->HasError()) return {};
  KeySample sample(places);
  for (const auto& row : *rows) sample[row.GetValue<uint64_t>(0)].push_back(row.GetValue<uint64_t>(1));
  if (known.size() >= kMaxCachedTables) known.clear();
  return known[sql] = std::move(sample);
}

// Returns the projection or scan that has this column, or null.
const LogicalOperator* SourceOfColumn(const duckdb::ColumnBinding& column, const LogicalOperator& op) {
  using enum LogicalOperatorType;
  if (op.type == LOGICAL_PROJECTION && op.Cast<duckdb::LogicalProjection>().table_index == column.table_index) return &op;
  if (op.type == LOGICAL_GET && op.Cast<duckdb::LogicalGet>().table_index == column.table_index) return &op;
  for (const auto& child : op.children) {
    if (const LogicalOperator* source = SourceOfColumn(column, *child)) return source;
  }
  return nullptr;
}

// Replaces the columns of projections below `op` by their expressions, at most `budget` times.
void InlineProjections(duckdb::unique_ptr<Expression>& key, const LogicalOperator& op, int& budget) {
  while (key->GetExpressionClass() == duckdb::ExpressionClass::BOUND_COLUMN_REF && budget > 0) {
    const duckdb::ColumnBinding column = key->Cast<duckdb::BoundColumnRefExpression>().Binding();
    const LogicalOperator* source = SourceOfColumn(column, op);
    if (source == nullptr || source->type != LogicalOperatorType::LOGICAL_PROJECTION) return;
    key = source->expressions[column.column_index.GetIndex()]->Copy();
    --budget;
  }
  duckdb::ExpressionIterator::EnumerateChildren(
      *key, [&](duckdb::unique_ptr<Expression>& child) { InlineProjections(child, op, budget); });
}

}  // namespace

std::vector<uint64_t> TableKeys::Hot(const Expressions& keys, LogicalOperator& op) const {
  if (sizes_.EstimatedBytes(op) < static_cast<double>(options_.large_bytes)) return {};
  const engine::TableData* table = nullptr;
  std::vector<std::pair<duckdb::ColumnBinding, duckdb::ResolvedSQLColumnReference>> columns;
  const auto resolve = [&](const duckdb::BoundColumnRefExpression& reference) {
    const LogicalOperator* source = SourceOfColumn(reference.Binding(), op);
    const auto column = source == nullptr ? std::nullopt : ColumnOf(reference, *source);
    uint64_t number = 0;
    const engine::TableData* its_table = column ? sizes_.TableOf(*column->get, &number) : nullptr;
    if (its_table == nullptr || (table != nullptr && its_table != table)) return;
    table = its_table;
    if (const tables::Field* field = StoredField(*table, column->name))
      columns.push_back({reference.Binding(), {{duckdb::Identifier(tables::PhysicalName(*field))}, reference.GetReturnType()}});
  };
  duckdb::BoundExpressionSQLExportContext scope;
  scope.client_context = &context_;
  scope.discard_optimizer_metadata = true;
  scope.resolve_binding = [&](const duckdb::ColumnBinding& binding) -> duckdb::optional<duckdb::ResolvedSQLColumnReference> {
    for (const auto& [known, column] : columns) {
      if (known == binding) return column;
    }
    return {};
  };
  Keys stored;
  for (const Expression* key : keys) {
    auto inlined = key->Copy();
    int budget = kMaxInlinedColumns;
    InlineProjections(inlined, op, budget);
    duckdb::ExpressionIterator::VisitExpression<duckdb::BoundColumnRefExpression>(*inlined, resolve);
    const auto exported = duckdb::BoundExpressionSQLExporter::Export(*inlined, scope);
    if (!exported.IsSuccess()) return {};
    stored.push_back(
        FormatSql("CAST({} AS {})", RawSql(exported.GetValue()->ToString()), RawSql(key->GetReturnType().ToString())));
  }
  if (table == nullptr) return {};
  return HotHashes(SampleOf(context_, *table, HashOf(stored)), options_.partitions);
}

std::optional<TablePartitioning> TableKeys::WithKey(const TablePartitioning& partitioning, const Expression& key,
                                                    LogicalOperator& op) const {
  const auto column = ColumnOf(key, op);
  uint64_t number = 0;
  if (!column || !partitioning.scans.contains(column->get) || sizes_.TableOf(*column->get, &number) == nullptr)
    return std::nullopt;
  const auto divided = partitioning.tables.find(number);
  if (divided == partitioning.tables.end() || (!partitioning.bounds.empty() && divided->second != column->name))
    return std::nullopt;
  TablePartitioning by_key = partitioning;
  by_key.tables[number] = column->name;
  return by_key;
}

const KeyExtents* TableKeys::ExtentsOf(uint64_t table, const std::string& key) {
  const engine::TableData& data = tables_.at(table);
  const auto [known, is_new] = extents_.try_emplace({table, key});
  if (is_new) {
    if (const tables::Field* field = StoredField(data, key); field != nullptr && IsInteger(field->type)) {
      const size_t files = data.snapshot->files.size();
      if (files > kMaxFooters) known->second = ExtentsInLog(data, key);
      if (known->second.empty() && files <= kMaxFootersWithoutBounds)
        known->second = ExtentsInFiles(context_, data)[tables::PhysicalName(*field)];
    }
  }
  return known->second.empty() ? nullptr : &known->second;
}

std::optional<TablePartitioning> TableKeys::Settled(TablePartitioning partitioning) {
  std::vector<const KeyExtents*> tables;
  const auto rows = [](const KeyExtents* extents) {
    uint64_t sum = 0;
    for (const KeyExtent& extent : *extents) sum += extent.rows;
    return sum;
  };
  for (const auto& [table, key] : partitioning.tables) {
    tables.push_back(ExtentsOf(table, key));
    if (tables.back() == nullptr) return std::nullopt;
  }
  if (!partitioning.is_settled) {
    const auto largest =
        std::max_element(tables.begin(), tables.end(), [&](const auto* a, const auto* b) { return rows(a) < rows(b); });
    partitioning.bounds = DivideKeys(**largest, options_.partitions);
  }
  if (partitioning.bounds.empty() || MaxReadAmplification(tables, partitioning.bounds) > options_.max_read_amplification)
    return std::nullopt;
  return partitioning;
}

std::optional<TablePartitioning> TableKeys::ByKey(const TablePartitioning& partitioning, const Expression& key,
                                                  LogicalOperator& op) {
  auto by_key = WithKey(partitioning, key, op);
  return !by_key || !by_key->bounds.empty() ? by_key : Settled(std::move(*by_key));
}

std::optional<TablePartitioning> TableKeys::Colocate(const Side& left, const Side& right) {
  auto both = WithKey(left.partitioning, left.key, left.op);
  auto other = WithKey(right.partitioning, right.key, right.op);
  if (!both || !other || (both->is_settled && other->is_settled && both->bounds != other->bounds)) return std::nullopt;
  if (other->is_settled) std::swap(*both, *other);
  for (auto& [table, key] : other->tables) {
    if (!both->tables.emplace(table, key).second) return std::nullopt;
  }
  both->scans.merge(other->scans);
  return Settled(std::move(*both));
}

}  // namespace tusk::sql::jobs
