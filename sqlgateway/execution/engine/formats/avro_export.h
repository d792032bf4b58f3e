// The format `avro` of the engine's COPY, which writes container files. Its only option is COMPRESSION.
//
// Thread: any.
#pragma once

namespace duckdb {
class DatabaseInstance;
}

namespace tusk::sql::engine {

void AddAvroExport(duckdb::DatabaseInstance& database);

}  // namespace tusk::sql::engine
