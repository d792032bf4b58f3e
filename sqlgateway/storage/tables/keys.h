// The keys, indexes and foreign keys of a table. They are stored as JSON in its properties, which other Delta readers ignore.
// docs/developing/formats/tables.md describes the format.
//
// A property that is not valid is left out of the lists.
// Thread: pure functions.
#pragma once

#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

#include "sqlgateway/storage/tables/snapshot.h"

namespace tusk::sql::tables {

// The table option that decides whether keys which are added later are enforced. Without it, the session's setting tusk.enforce_keys decides.
inline constexpr const char* kEnforceKeysOption = "enforce_keys";

struct IndexElement {
  // Either a column, or an expression in PostgreSQL's dialect.
  std::string column{}, text{};
  // Such as "DESC NULLS LAST".
  std::string ordering{};
  bool operator==(const IndexElement&) const = default;
};

// No index has data. A primary key or a unique constraint is also an index of the same name, as in PostgreSQL.
struct Index {
  enum class Kind { kPrimaryKey, kUniqueConstraint, kUniqueIndex, kPlainIndex };
  std::string name{};
  Kind kind = Kind::kPlainIndex;
  std::vector<IndexElement> elements{};
  std::vector<std::string> included{};
  std::string method = "btree";
  // The WHERE clause of a partial index, in PostgreSQL's dialect.
  std::string predicate_text{};
  bool nulls_not_distinct = false;
  // Keys that earlier releases have stored are not enforced.
  bool enforced = false;
  std::string comment{};
  bool operator==(const Index&) const = default;

  bool IsConstraint() const { return kind == Kind::kPrimaryKey || kind == Kind::kUniqueConstraint; }
  bool IsUnique() const { return kind != Kind::kPlainIndex; }
  // Whether it lists only columns, and covers all rows. Only such a key can be enforced.
  bool IsOnColumns() const {
    return predicate_text.empty() && std::ranges::count(elements, std::string(), &IndexElement::column) == 0;
  }
};

std::vector<Index> IndexesOf(const Metadata& metadata);
std::vector<Index> EnforcedKeysOf(const Metadata& metadata);
// Returns the columns of the primary key, by which ingested rows replace others. A table that only grows has none.
std::vector<std::string> UpsertKeyOf(const Metadata& metadata);
// Adds the index, or replaces the one of the same name.
void PutIndex(const Index& index, Metadata* metadata);
// Returns whether there was one.
bool EraseIndex(const std::string& name, Metadata* metadata);

// New rows are not checked against a foreign key, but its actions are carried out.
struct ForeignKey {
  std::string name{};
  std::vector<std::string> columns{};
  std::string referenced_schema{}, referenced_table{};
  std::vector<std::string> referenced_columns{};
  // As in pg_constraint: 'a' NO ACTION, 'r' RESTRICT, 'c' CASCADE, 'n' SET NULL, 'd' SET DEFAULT.
  char on_update = 'a', on_delete = 'a';
  bool match_full = false, deferrable = false, initially_deferred = false;
  std::string comment{};
  bool operator==(const ForeignKey&) const = default;
};

std::vector<ForeignKey> ForeignKeysOf(const Metadata& metadata);
void PutForeignKey(const ForeignKey& key, Metadata* metadata);
bool EraseForeignKey(const std::string& name, Metadata* metadata);

}  // namespace tusk::sql::tables
