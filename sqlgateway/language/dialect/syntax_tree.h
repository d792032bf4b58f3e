// What PostgreSQL's parser makes of a text: protobuf-c structures in one arena.
//
// Errors: PostgreSQL's own syntax errors, with their position.
// Thread: parsing is safe in several threads; a tree belongs to one. pg_query_exit() is never called: with threads it frees twice.
#pragma once

#include <pg_query/pg_query.pb-c.h>

#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"
#include "sqlgateway/language/dialect/statement.h"
#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::sql::dialect {

using Node = PgQuery__Node;
using Nodes = std::span<const Node* const>;

inline Nodes List(size_t count, Node* const* items) { return {items, count}; }

class SyntaxTree {
 public:
  static Result<SyntaxTree> Parse(const std::string& text);
  ~SyntaxTree();
  SyntaxTree(SyntaxTree&&) noexcept;
  SyntaxTree& operator=(SyntaxTree&&) = delete;

  std::span<PgQuery__RawStmt* const> statements() const { return {result_->stmts, result_->n_stmts}; }

 private:
  class Arena;
  SyntaxTree();
  std::unique_ptr<Arena> arena_;
  PgQuery__ParseResult* result_ = nullptr;
};

// The text of a String, or of a constant that is one; empty for other nodes.
std::string_view StringOf(const Node* node);
std::vector<std::string> StringsOf(Nodes list);
// a, b.a or catalogue.b.a as a list of strings.
Name NameOf(Nodes list);
Name NameOf(const PgQuery__RangeVar& relation);
// The last of a function's or type's names, and whether those before it allow PostgreSQL's own: nothing or pg_catalog.
struct SystemName {
  std::string_view schema, name;
  bool MayBeBuiltIn() const { return schema.empty() || schema == "pg_catalog"; }
};
SystemName SystemNameOf(Nodes list);
// Returns the WITH clause of a query or of a change of rows, or null.
const PgQuery__WithClause* WithClauseOf(const Node& statement);

}  // namespace tusk::sql::dialect
