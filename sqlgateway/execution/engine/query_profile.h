// Profiles of the queries that a thread runs: their plans with the rows and time of each operator, as JSON in the form that
// docs/sql/tuning.md describes.
//
// Thread: each thread records its own queries.
#pragma once

#include <boost/json.hpp>
#include <string>

namespace duckdb {
class ClientContext;
}

namespace tusk::sql::engine {

// Lets the queries of this connection be recorded. They run without the engine's profiler unless their thread is recording.
void AddProfileHook(duckdb::ClientContext& context);

// Forgets what was recorded before.
void StartProfiling();
// Returns an object for each query that has ended since StartProfiling, or nothing if the thread was not recording.
boost::json::array StopProfiling();
// Returns the list to which the next query is added. It is null if the thread is not recording, or if the list is full.
boost::json::array* OpenProfileList();

// Returns PostgreSQL's name for an operator of the engine, which its tools draw pictures for.
std::string OperatorName(std::string engine_name);

}  // namespace tusk::sql::engine
