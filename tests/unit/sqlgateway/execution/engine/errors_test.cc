// DuckDB's errors in PostgreSQL's words.
#include "sqlgateway/execution/engine/errors.h"

#include <gtest/gtest.h>

namespace tusk::sql::engine {
namespace {

TEST(EngineErrors, SayWhatToDoAboutALineInAnotherEncoding) {
  const SqlError error = ToSqlError(duckdb::ErrorData(duckdb::ExceptionType::INVALID_INPUT,
                                                      "CSV Error on Line: 2\nOriginal Line: J?rg\n\nInvalid unicode (byte "
                                                      "sequence mismatch) detected. This file is not utf-8 encoded.\n"));
  EXPECT_EQ(error.code, "22021");
  EXPECT_EQ(error.detail, "Line 2.") << "the text that comes with it may be of the line before";
  EXPECT_NE(error.hint.find("encoding = 'latin-1'"), std::string::npos) << error.hint;
}

TEST(EngineErrors, CallDamagedFilesDamaged) {
  const auto told = [](const std::string& by_engine) {
    const SqlError error = ToSqlError(duckdb::ErrorData(duckdb::ExceptionType::INVALID_INPUT, by_engine));
    return error.code + " " + error.message;
  };
  EXPECT_EQ(told("No magic bytes found at end of file 'dfs:///a.parquet'"),
            "XX001 dfs:///a.parquet is no Parquet file, or is cut off: its end is missing");
  EXPECT_EQ(told("Failed to read file \"dfs:///a.parquet\": Snappy decompression failure"),
            "XX001 dfs:///a.parquet is damaged: Snappy decompression failure");
  EXPECT_EQ(told("don't know what type: \x0F"), "XX001 a Parquet file is damaged: its footer cannot be read");
}

}  // namespace
}  // namespace tusk::sql::engine
