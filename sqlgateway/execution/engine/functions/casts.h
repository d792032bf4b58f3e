// Replaces some of the engine's own casts from and to text by PostgreSQL's forms. Tables store intervals with these casts, and they
// serve the defaults, checks and views that are stored in the engine's dialect. Analyzed statements use codecs instead.
//
// Thread: any, before the first query.
#pragma once

#include <duckdb.hpp>

namespace tusk::sql::engine {

void AddCasts(duckdb::DatabaseInstance& database);

}  // namespace tusk::sql::engine
