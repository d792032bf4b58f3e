#include "common/avro/resolution.h"

#include <gmock/gmock.h>

#include "common/avro/datum_json.h"
#include "common/avro/evolution.h"

namespace tusk::avro {
namespace {

using namespace std::string_literals;

// Returns the datum as JSON in the reader's schema, or the error.
std::string Resolved(const Schema& writer, const std::string& datum, const Schema& reader) {
  const auto resolver = Resolver::Make(writer, reader);
  if (!resolver.ok()) return resolver.status().message();
  Decoder in(datum);
  std::string resolved, json;
  resolver->Resolve(in, &resolved);
  if (!in.ok()) return in.status().message();
  Decoder again(resolved);
  AppendJson(reader.root(), again, UnionStyle::kNamed, &json);
  EXPECT_TRUE(again.ok() && again.left() == 0 && in.left() == 0);
  return json;
}

std::string Resolved(const std::string& writer, const std::string& datum, const std::string& reader) {
  return Resolved(Schema::Parse(writer).value(), datum, Schema::Parse(reader).value());
}

std::string RecordOf(const std::string& fields, const std::string& name = "R") {
  return R"({"type":"record","name":")" + name + R"(","fields":[)" + fields + "]}";
}

TEST(AvroResolution, PromotesButNeverNarrows) {
  EXPECT_EQ(Resolved(R"("int")", "\x36", R"("long")"), "27");
  EXPECT_EQ(Resolved(R"("long")", "\x36", R"("float")"), "27.0");
  EXPECT_EQ(Resolved(R"("float")", "\0\0\xc0\x3f"s, R"("double")"), "1.5");
  EXPECT_EQ(Resolved(R"("string")", "\x04\xc3\xa4", R"("bytes")"), "\"\xc3\x83\xc2\xa4\"");
  EXPECT_THAT(Resolved(R"("long")", "\x36", R"("int")"), ::testing::HasSubstr("long, which cannot be read as int"));
}

TEST(AvroResolution, MatchesFieldsByNameOrAliasAndFillsInDefaults) {
  const std::string writer =
      RecordOf(R"({"name":"a","type":"int"},{"name":"gone","type":"string"},{"name":"b","type":"string"})");
  const std::string datum = "\x02\x02x\x02y";
  EXPECT_EQ(
      Resolved(writer, datum, RecordOf(R"({"name":"c","aliases":["b"],"type":"string"},{"name":"n","type":"int","default":7},
                                                {"name":"a","type":["null","long"]})")),
      R"({"c":"y","n":7,"a":{"long":1}})");
  EXPECT_EQ(Resolved(writer, datum, RecordOf(R"({"name":"a","type":"int"},{"name":"u","type":["null","bytes"],"default":"\u00ff"},
      {"name":"m","type":{"type":"map","values":{"type":"array","items":"double"}},"default":{"k":[1,2.5]}})")),
            "{\"a\":1,\"u\":{\"bytes\":\"\xc3\xbf\"},\"m\":{\"k\":[1.0,2.5]}}");
  for (const char* field : {R"({"name":"n","type":"int"})", R"({"name":"n","type":"int","default":null})"})
    EXPECT_THAT(Resolved(writer, datum, RecordOf(field)), ::testing::HasSubstr("field n: the file does not have it"));
}

TEST(AvroResolution, FailsOnlyForTheBranchesAndSymbolsThatOccur) {
  EXPECT_EQ(Resolved(R"(["null","int"])", "\x02\x36", R"("long")"), "27");
  EXPECT_EQ(Resolved(R"(["null","int"])", "\0"s, R"("long")"), "the file has null, which cannot be read as long");
  EXPECT_EQ(Resolved(R"("int")", "\x36", R"(["double","int"])"), R"({"int":27})");
  const std::string field = R"({"name":"a","type":"int"})",
                    either = "[" + RecordOf(field, "A") + "," + RecordOf(field, "B") + "]";
  EXPECT_EQ(Resolved(either, "\x02\x36", "[" + RecordOf(field, "B") + "]"), R"({"B":{"a":27}})");
  EXPECT_THAT(Resolved(either, "\0\x36"s, "[" + RecordOf(field, "B") + "]"), ::testing::HasSubstr("fits no branch"));
  const std::string colors = R"({"type":"enum","name":"E","symbols":["RED","BLUE"]})";
  EXPECT_EQ(Resolved(colors, "\x02", R"({"type":"enum","name":"E","symbols":["BLUE"]})"), R"("BLUE")");
  EXPECT_THAT(Resolved(colors, "\0"s, R"({"type":"enum","name":"E","symbols":["BLUE"]})"),
              ::testing::HasSubstr("lacks the symbol RED"));
  EXPECT_EQ(Resolved(colors, "\0"s, R"({"type":"enum","name":"E","symbols":["BLUE","OTHER"],"default":"OTHER"})"), R"("OTHER")");
}

TEST(AvroResolution, KeepsTheMeaningOfLogicalTypes) {
  const std::string millis = R"({"type":"long","logicalType":"timestamp-millis"})",
                    micros = R"({"type":"long","logicalType":"timestamp-micros"})";
  EXPECT_EQ(Resolved(millis, "\x36", micros), "27000");
  EXPECT_EQ(Resolved(micros, "\x01", millis), "-1");
  EXPECT_THAT(Resolved(R"({"type":"int","logicalType":"date"})", "\x36", millis),
              ::testing::HasSubstr("date, which cannot be read as timestamp"));
  const std::string cents = R"({"type":"bytes","logicalType":"decimal","precision":4,"scale":2})";
  EXPECT_EQ(Resolved(cents, "\x04\0\x96"s, R"("string")"), R"("1.50")");
  EXPECT_THAT(Resolved(cents, "\x04\0\x96"s, R"({"type":"bytes","logicalType":"decimal","precision":4,"scale":1})"),
              ::testing::HasSubstr("decimal(4,2), which cannot be read as decimal(4,1)"));
  EXPECT_FALSE(Resolver::Make(*Schema::Parse(R"("long")"), *Schema::Parse(micros), AddedLogicalTypes::kRefuse).ok());
}

TEST(AvroEvolution, AddsDefaultsAndNewNamesAndLosesNothing) {
  const std::string next = R"({"name":"next","type":["null","R"]})";
  const Schema writer = *Schema::Parse(RecordOf(R"({"name":"old","type":"int"},{"name":"gone","type":"int"},)" + next));
  const Schema latest =
      *Schema::Parse(RecordOf(R"({"name":"new","aliases":["old"],"type":"long"},{"name":"n","type":"int","default":7},
                                                   {"name":"required","type":"int"},)" +
                              next));
  EXPECT_EQ(Resolved(writer, "\x02\x04\x02\x06\x08\0"s, ExtendSchema(writer, latest).value()),
            R"({"new":1,"gone":2,"next":{"R":{"new":3,"gone":4,"next":null,"n":7}},"n":7})");
  EXPECT_FALSE(ExtendSchema(latest, latest).has_value());
}

}  // namespace
}  // namespace tusk::avro
