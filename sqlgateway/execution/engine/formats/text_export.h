// The format tusk_text of the engine's COPY, which writes CSV or JSON lines with the codecs of the columns' types:
//
//   COPY (...) TO 'dfs:///a.csv' (FORMAT tusk_text, TUSK_OPTIONS ('format', 'csv', ...), TUSK_TYPES ('int4', 'text'))
//
// TUSK_OPTIONS has the names and values of files/export_options.h in turn, and TUSK_TYPES a type text for each column in the file.
// Dates and times are written in ISO form and in UTC, whatever the session's settings are.
//
// Thread: any.
#pragma once

namespace duckdb {
class DatabaseInstance;
}

namespace tusk::sql::engine {

void AddTextExport(duckdb::DatabaseInstance& database);

}  // namespace tusk::sql::engine
