// Keys and columns of what an operator makes, as SQL over the columns c0, c1 ... that its fragment exports.
//
// Thread: pure functions.
#pragma once

#include <string>
#include <vector>

#include <duckdb/planner/expression.hpp>
#include <duckdb/planner/logical_operator.hpp>

namespace tusk::sql::jobs {

using Keys = std::vector<std::string>;
using Expressions = std::vector<const duckdb::Expression*>;

Expressions PointersTo(const duckdb::vector<duckdb::unique_ptr<duckdb::Expression>>& expressions);

// Returns the key as SQL over the columns of `child`, or an empty text if it has no such form.
std::string KeyOf(const duckdb::Expression& key, duckdb::LogicalOperator& child);
// Returns all keys, or none if one of them has no SQL.
Keys KeysOf(const Expressions& expressions, duckdb::LogicalOperator& child);

Keys AllColumns(size_t count);
// Equal keys have equal hashes, even if their bytes differ, as those of the numbers 1.0 and 1.00 do.
std::string HashOf(const Keys& keys);
std::string ColumnList(size_t count);  // the same for all; never empty, as a relation without columns has one that nobody reads
Keys Concatenated(Keys first, const Keys& second);

// Returns null unless the expression is a constant other than NULL.
const duckdb::Value* ConstantOf(const duckdb::Expression& expression);

// Adds tusk_key(value), which HashOf calls. It returns the form in which the engine compares the value.
void AddKeyFunction(duckdb::DatabaseInstance& database);

}  // namespace tusk::sql::jobs
