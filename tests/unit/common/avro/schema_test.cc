#include <gmock/gmock.h>

#include "common/avro/datum_json.h"

namespace tusk::avro {
namespace {

using namespace std::string_literals;

// These are the examples of the specification.
TEST(AvroDatum, HasTheEncodingOfTheSpecification) {
  for (const auto& [value, bytes] : {std::pair{0, "\0"s}, {-1, "\x01"s}, {1, "\x02"s}, {-64, "\x7f"s}, {64, "\x80\x01"s}}) {
    std::string written;
    AppendLong(value, &written);
    EXPECT_EQ(written, bytes);
    EXPECT_EQ(Decoder(bytes).Long(), value);
  }
  const Schema array = *Schema::Parse(R"({"type":"array","items":"long"})");
  for (const std::string& bytes : {"\x04\x06\x36\0"s, "\x01\x02\x06\x02\x36\0"s}) {
    Decoder in(bytes);
    std::string json;
    AppendJson(array.root(), in, UnionStyle::kNamed, &json);
    EXPECT_EQ(json, "[3,27]");
    EXPECT_EQ(in.left(), 0u);
  }
}

TEST(AvroDatum, HasDecimalsInTwosComplement) {
  const Node type{.precision = 40, .scale = 2};
  EXPECT_EQ(DecimalText("\xff", type), "-0.01");
  EXPECT_EQ(DecimalText("\0\x80"s, type), "1.28");
  EXPECT_EQ(DecimalText("\xff\xff\0"s, type), "-2.56");
  EXPECT_EQ(DecimalText("\x01" + std::string(16, '\0'), type), "3402823669209384634633746074317682114.56");
  EXPECT_EQ(DecimalText("\x7f" + std::string(16, '\0'), type), std::nullopt);
  EXPECT_TRUE(DecimalValue(std::string(20, '\xff')) == -1);
  EXPECT_FALSE(DecimalValue("\x01" + std::string(16, '\0')).has_value());
  std::string written;
  for (const int value : {128, -128, 0}) AppendDecimal(value, &written);
  EXPECT_EQ(written, "\x04\0\x80\x02\x80\x02\0"s);
}

TEST(AvroSchema, FindsNamesInTheirNamespaces) {
  const auto schema = Schema::Parse(R"({"type":"record","name":"R","namespace":"a","fields":[
      {"name":"x","type":{"type":"fixed","name":"F","size":1}}, {"name":"y","type":{"type":"fixed","name":"b.F","size":2}},
      {"name":"z","type":["F","b.F","R"]}]})");
  ASSERT_TRUE(schema.ok()) << schema.status();
  const Node& root = schema->root();
  EXPECT_THAT(root.fields[2].type->branches, ::testing::ElementsAre(root.fields[0].type, root.fields[1].type, &root));
  EXPECT_EQ(root.fields[0].type->name, "a.F");
}

TEST(AvroSchema, IgnoresUnknownAndInvalidLogicalTypes) {
  EXPECT_EQ(Schema::Parse(R"({"type":"int","logicalType":"date"})")->root().logical, Logical::kDate);
  for (const char* json : {R"({"type":"long","logicalType":"date"})", R"({"type":"int","logicalType":"weekday"})",
                           R"({"type":"bytes","logicalType":"decimal","precision":2,"scale":3})",
                           R"({"type":"fixed","name":"F","size":4,"logicalType":"uuid"})"})
    EXPECT_EQ(Schema::Parse(json)->root().logical, Logical::kNone) << json;
}

TEST(AvroSchema, RefusesWhatTheSpecificationForbids) {
  for (const char* json : {"", "1", R"("R")", R"("record")", R"(["int","int"])", R"([["int"]])", R"({"type":"array"})",
                           R"({"type":"fixed","name":"F","size":-1})", R"({"type":"record","name":"R"})",
                           R"({"type":"record","name":"R","fields":[{"name":"a","type":"int"},{"name":"a","type":"int"}]})"})
    EXPECT_EQ(Schema::Parse(json).status().code(), Code::kInvalidArgument) << json;
}

}  // namespace
}  // namespace tusk::avro
