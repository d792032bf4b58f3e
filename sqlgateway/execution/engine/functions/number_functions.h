// The parts of AddNumberFunctions (codec.h). They register the functions that functions/numbers.sig calls.
//
// Thread: any, before the first query.
#pragma once

namespace duckdb {
class DatabaseInstance;
}  // namespace duckdb

namespace tusk::sql::engine {

// The unbounded form of numeric, with its casts and its collation.
void AddNumericType(duckdb::DatabaseInstance& database);
// The operators of numeric that keep DECIMAL where they can, and the conversions between its forms.
void AddNumericOperators(duckdb::DatabaseInstance& database);
void AddNumericFunctions(duckdb::DatabaseInstance& database);
void AddNumericAggregates(duckdb::DatabaseInstance& database);
// The operators and functions of floating-point numbers and of integers.
void AddFloatFunctions(duckdb::DatabaseInstance& database);
void AddFloatStatistics(duckdb::DatabaseInstance& database);
// The functions behind percentile_cont, percentile_disc and mode.
void AddPercentiles(duckdb::DatabaseInstance& database);

}  // namespace tusk::sql::engine
