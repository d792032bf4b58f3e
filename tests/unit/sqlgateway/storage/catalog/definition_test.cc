#include "sqlgateway/storage/catalog/definition.h"

#include <gtest/gtest.h>

namespace tusk::sql::catalog {
namespace {

TEST(Definition, ReadsWhatItHasWritten) {
  const Definition view{.kind = Definition::Kind::kView,
                        .text = "SELECT \"a\"\n FROM t",
                        .search_path = "public",
                        .columns = {{"a", "INTEGER", "it's"}}};
  const Definition files{
      .kind = Definition::Kind::kFiles, .location = "/logs/*.csv", .format = "csv", .options = {{"delim", "\t"}}, .comment = "c"};
  for (const Definition& definition : {view, files}) {
    const auto read = ParseDefinition(ToJson(definition));
    ASSERT_TRUE(read.ok()) << read.status();
    EXPECT_EQ(*read, definition);
  }
}

TEST(Definition, IsRefusedIfANewerProgramHasWrittenIt) {
  EXPECT_EQ(ParseDefinition(R"({"kind":"stream"})").status().code(), Code::kCorruption);
  EXPECT_EQ(ParseDefinition("{").status().code(), Code::kCorruption);
  EXPECT_EQ(ParseDefinition(R"({"kind":"view","columns":[5]})").status().code(), Code::kCorruption);
}

}  // namespace
}  // namespace tusk::sql::catalog
