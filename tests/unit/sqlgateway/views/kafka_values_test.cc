#include "sqlgateway/views/kafka_values.h"

#include <gmock/gmock.h>

#include "sqlgateway/execution/warehouse/files/kafka_tables.h"

namespace tusk::sql::views {
namespace {

using ::testing::HasSubstr;

Result<warehouse::KafkaTable> TopicTable(const std::string& format, const files::OptionList& options) {
  catalog::Definition definition{.kind = catalog::Definition::Kind::kFiles, .format = format};
  definition.location = "kafka://server:9092/topic";
  definition.columns.resize(2);
  definition.options.assign(options.begin(), options.end());
  return warehouse::KafkaTableOf(definition);
}

KafkaValues ValuesOfTopic(const std::string& format, const files::OptionList& options = {}) {
  const warehouse::KafkaTable table = TopicTable(format, options).value();
  return KafkaValues::Make(files::ParseFileOptions(files::FormatNamed(format), table.values.options).value(), 2,
                           table.avro_schema_id)
      .value();
}

TEST(KafkaValues, TakeExactlyOneJsonObjectEach) {
  KafkaValues values = ValuesOfTopic("json");
  for (const char* bad : {"", " ", "null", R"([{"a":1}])", R"({"a":)", R"({"a":1}{"a":2})", "{\"a\":\"x\ny\"}"})
    EXPECT_FALSE(values.Add(bad).ok()) << bad;
  EXPECT_TRUE(values.Add("\xEF\xBB\xBF{\n\"a\":1}\r\n").ok());
  EXPECT_EQ(values.File(), "{ \"a\":1}\n");
}

TEST(KafkaValues, TakeExactlyOneCsvRowEach) {
  KafkaValues values = ValuesOfTopic("csv");
  for (const char* bad : {"", "1", "1,2,3", "1,\"open", "1,2\n3,4", "1,2\r3,4", "1,2\n\n", R"(1,"a\"b")"})
    EXPECT_FALSE(values.Add(bad).ok()) << bad;
  for (const char* good : {"1,2\r\n", "3,\"two\nlines\"", ","}) EXPECT_TRUE(values.Add(good).ok()) << good;
  EXPECT_EQ(values.File(), "1,2\n3,\"two\nlines\"\n,\n");
}

TEST(KafkaValues, FollowTheStatedCsvDialect) {
  for (const char* name : {"delimiter", "delim", "sep"}) EXPECT_TRUE(ValuesOfTopic("csv", {{name, ";"}}).Add("1;2").ok()) << name;
  EXPECT_TRUE(ValuesOfTopic("csv", {{"escape", "\\"}}).Add(R"(1,"a\"b")").ok());
  EXPECT_TRUE(ValuesOfTopic("csv", {{"null_padding", "true"}}).Add("1").ok());
}

TEST(KafkaValues, TakeExactlyOneAvroDatumEach) {
  // The specification encodes the string "foo" as 06 66 6f 6f.
  KafkaValues plain = ValuesOfTopic("avro", {{"avro_schema", R"("string")"}});
  const std::string foo = "\006foo", registered = std::string("\0\0\0\0\7", 5) + foo;
  EXPECT_TRUE(plain.Add(foo).ok());
  EXPECT_THAT(plain.Add("\006fo").message(), HasSubstr("does not fit"));
  EXPECT_THAT(plain.Add(registered).message(), HasSubstr("avro_schema_id"));
  KafkaValues with_id = ValuesOfTopic("avro", {{"avro_schema", R"("string")"}, {"avro_schema_id", "7"}});
  EXPECT_TRUE(with_id.Add(registered).ok());
  EXPECT_FALSE(with_id.Add(foo).ok());
}

TEST(KafkaTables, RefuseOptionsUnderWhichARecordIsNotOneRow) {
  EXPECT_THAT(TopicTable("csv", {{"comment", "#"}}).status().message(), HasSubstr("comment"));
  EXPECT_THAT(TopicTable("json", {{"encoding", "utf-16"}}).status().message(), HasSubstr("utf-16"));
  EXPECT_TRUE(TopicTable("json", {{"encoding", "latin-1"}}).ok());
}

}  // namespace
}  // namespace tusk::sql::views
