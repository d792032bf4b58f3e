// DuckDB's errors in PostgreSQL's codes and words. Thread: any.
#pragma once

#include <exception>

#include <duckdb/common/error_data.hpp>
#include "common/base/result.h"
#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::sql::engine {

SqlError ToSqlError(const duckdb::ErrorData& error);
// Ends what DuckDB does at the moment; ToSqlError gives the same error back.
[[noreturn]] void Raise(const Status& error);

// Runs `work`, which may throw; an error of DuckDB's comes back as one of PostgreSQL's.
template <class T, class Work>
Result<T> Try(const Work& work) {
  try {
    return work();
  } catch (const std::exception& error) {
    return ToStatus(ToSqlError(duckdb::ErrorData(error)));
  }
}

}  // namespace tusk::sql::engine
