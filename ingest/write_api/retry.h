// `tusk ingest retry`: the dead letters of a table whose `data` fits by now become its rows, and the others get their present reason, all in one commit.
//
// Errors: kNotFound: the table has none; kAborted: others have changed them meanwhile. Thread: any.
#pragma once

#include <functional>
#include <string>

#include "ingest/write_api/engine_pool.h"

namespace tusk::sql::ingest {

struct Retried {
  uint64_t rows = 0, left = 0;
};

// With the rights of these files' user. `table`: SCHEMA.TABLE, or TABLE alone.
Result<Retried> RetryDeadLetters(EnginePool& engines, const std::shared_ptr<dfs::FileSystem>& files, const std::string& table);

}  // namespace tusk::sql::ingest
