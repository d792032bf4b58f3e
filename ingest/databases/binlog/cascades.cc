#include "ingest/databases/binlog/cascades.h"

#include <algorithm>
#include <utility>

#include "common/base/try.h"
#include "common/text/delimited.h"

namespace tusk::databases::binlog {
namespace {

using ValueKind = capture::Value::Kind;

bool IsEqualOnlyIfIdentical(const std::string& type) {
  return IsIntegerType(type) || type == "numeric(20,0)" || type == "uuid" || type == "bytea" || type == "date";
}

// Tusk writes a stored value of these types as the log's reader does.
bool HasOneSpelling(const std::string& type) { return IsEqualOnlyIfIdentical(type) || type == "text"; }

std::vector<capture::Value> RowWithKey(const capture::SourceTable& table, const std::vector<std::string>& key, ValueKind others) {
  std::vector<capture::Value> row(table.columns.size(), {.kind = others});
  for (size_t i = 0; i < key.size(); ++i) row[table.key[i]] = {ValueKind::kText, key[i]};
  return row;
}

}  // namespace

TextByTable DescribeCascades(const Schema& schema) {
  std::map<capture::TableName, std::set<std::string>> causes;
  for (const auto& [parent, cascade] : schema.cascades) {
    for (const capture::TableName& table : schema.WithDescendants(cascade.child)) {
      if (cascade.key.on_delete) causes[table].insert("a deletion from " + parent.Text());
      if (cascade.key.on_update) causes[table].insert("a change of a key in " + parent.Text());
    }
  }
  TextByTable described;
  for (const auto& [table, list] : causes)
    for (const std::string& cause : list) described[table] += (cause == *list.begin() ? "" : ", ") + cause;
  return described;
}

TextByTable CascadeRevisions(const Schema& schema) {
  TextByTable revisions = DescribeCascades(schema);
  for (const auto& [parent, cascade] : schema.cascades) {
    const CascadingKey& key = cascade.key;
    std::string& revision = revisions[cascade.child];
    revision += "\n" + text::Join(key.child_columns) + " to " + parent.Text() + " " + text::Join(key.columns) + " ";
    for (const bool flag : {key.on_delete, key.on_update, key.deletion_sets_null, key.update_sets_null, key.has_plain_updates})
      revision += flag ? '1' : '0';
  }
  return revisions;
}

Cascades::Cells CellsOf(capture::Row row) {
  Cascades::Cells cells(row.size());
  for (size_t i = 0; i < row.size(); ++i) {
    if (row[i].kind == ValueKind::kText) cells[i] = row[i].text;
  }
  return cells;
}

std::optional<Cascades::Children> Cascades::PlanSearch(const Schema::Cascade& cascade, const ParentRows& parents) const {
  const std::optional<capture::FollowedTable> child = sink_.Followed(cascade.child);
  // The schema may be ahead of the log. Its keys are those of this moment if they are also those of the copy.
  if (!child || child->revision != revisions_.at(cascade.child) || child->table.key.empty()) return std::nullopt;
  const std::vector<capture::SourceColumn>& columns = child->table.columns;
  if (!std::ranges::all_of(child->table.key, [&columns](size_t i) { return HasOneSpelling(columns[i].type); }))
    return std::nullopt;
  Children children{.table = child->table};
  for (size_t i = 0; i < cascade.key.columns.size(); ++i) {
    const std::optional<size_t> own = FindColumn(columns, cascade.key.child_columns.at(i));
    const std::optional<size_t> other = FindColumn(parents.columns, cascade.key.columns[i]);
    if (!own || !other || columns[*own].type != parents.columns[*other].type || !IsEqualOnlyIfIdentical(columns[*own].type))
      return std::nullopt;
    children.columns.push_back(*own);
    children.parent_columns.push_back(*other);
  }
  return children;
}

Result<Cascades::Children> Cascades::FindChildren(const Schema::Cascade& cascade, const ParentRows& parents, bool updates) {
  std::optional<Children> children = PlanSearch(cascade, parents);
  std::optional<capture::Tuples> keys;
  if (children && (!updates || cascade.key.has_plain_updates)) {
    capture::Tuples wanted;
    for (const Cells& row : parents.rows) {
      if (std::ranges::any_of(children->parent_columns, [&row](size_t column) { return !row[column]; })) continue;
      std::vector<std::string>& tuple = wanted.emplace_back();
      for (const size_t column : children->parent_columns) tuple.push_back(row[column].value_or(""));
    }
    if (wanted.empty()) return Children();
    TUSK_ASSIGN(keys, sink_.FindKeys(cascade.child, children->columns, wanted));
  }
  if (!children || !keys) {
    copy_(cascade.child);
    return Children();
  }
  children->keys = std::move(*keys);
  return std::move(*children);
}

Status Cascades::FollowDeletions(const capture::TableName& parent, const ParentRows& deleted) {
  if (deleted.rows.empty()) return OkStatus();
  for (auto [entry, end] = schema_.cascades.equal_range(parent); entry != end; ++entry) {
    const CascadingKey& key = entry->second.key;
    if (!key.on_delete) continue;
    TUSK_ASSIGN(const Children children, FindChildren(entry->second, deleted, key.deletion_sets_null));
    TUSK_TRY(key.deletion_sets_null ? UpdateChildren(children, Cells(children.columns.size())) : DeleteChildren(children));
  }
  return OkStatus();
}

Status Cascades::FollowUpdate(const Schema::Cascade& cascade, const ParentRows& before, const Cells& after) {
  TUSK_ASSIGN(const Children children, FindChildren(cascade, before, true));
  Cells values;
  for (const size_t column : children.parent_columns)
    values.push_back(cascade.key.update_sets_null ? std::nullopt : after[column]);
  return UpdateChildren(children, values);
}

Status Cascades::DeleteChildren(const Children& children) {
  const capture::SourceTable& table = children.table;
  ParentRows deleted;
  for (const size_t column : table.key) deleted.columns.push_back(table.columns[column]);
  for (const std::vector<std::string>& key : children.keys) {
    TUSK_TRY(sink_.Delete(table, RowWithKey(table, key, ValueKind::kNull)));
    deleted.rows.emplace_back(key.begin(), key.end());
  }
  return FollowDeletions(table.name, deleted);
}

Status Cascades::UpdateChildren(const Children& children, const Cells& values) {
  if (children.keys.empty()) return OkStatus();
  const capture::SourceTable& table = children.table;
  for (const std::vector<std::string>& key : children.keys) {
    std::vector<capture::Value> row = RowWithKey(table, key, ValueKind::kUnchanged);
    for (size_t i = 0; i < values.size(); ++i) {
      const std::optional<std::string>& value = values[i];
      row[children.columns[i]] = value ? capture::Value{ValueKind::kText, *value} : capture::Value{};
    }
    TUSK_TRY(sink_.Update(table, RowWithKey(table, key, ValueKind::kNull), row));
  }
  const auto may_have_changed = [&](const std::string& name) {
    const std::optional<size_t> column = FindColumn(table.columns, name);
    return !column || std::ranges::count(children.columns, *column) > 0;
  };
  for (auto [entry, end] = schema_.cascades.equal_range(table.name); entry != end; ++entry) {
    const auto& [grandchild, key] = entry->second;
    if (key.on_update && std::ranges::any_of(key.columns, may_have_changed)) copy_(grandchild);
  }
  return OkStatus();
}

}  // namespace tusk::databases::binlog
