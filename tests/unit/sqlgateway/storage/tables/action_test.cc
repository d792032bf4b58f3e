#include "sqlgateway/storage/tables/action.h"

#include <gtest/gtest.h>

#include "sqlgateway/storage/tables/path_text.h"
#include "sqlgateway/storage/tables/schema_text.h"
#include "tests/unit/sqlgateway/storage/tables/example_table.h"

namespace tusk::sql::tables {
namespace {

template <class Kind>
Kind ReadAs(std::string_view line) {
  auto action = LineReader().Read(line);
  EXPECT_TRUE(action.ok()) << action.status() << " " << line;
  return action.ok() && std::holds_alternative<Kind>(*action) ? std::get<Kind>(*action) : Kind();
}

template <class Kind>
void ExpectSurvives(const Kind& kind) {
  std::string line;
  AppendLine(kind, &line);
  EXPECT_EQ(ReadAs<Kind>(line), kind) << line;
}

TEST(Action, ReadsWhatOtherProgramsWrite) {
  const auto addition = ReadAs<Addition>(
      R"({"add":{"path":"p=%25C3%25BC%2525/part-0.parquet","partitionValues":{"p":"ü%","q":"","r":null},"size":2501,)"
      R"("modificationTime":1797946130351,"dataChange":false,"stats":"{\"numRecords\":1}","tags":null,"baseRowId":null}})");
  EXPECT_EQ(addition.file.path, "p=%C3%BC%25/part-0.parquet");
  EXPECT_EQ(addition.file.partition,
            (std::map<std::string, std::optional<std::string>>{{"p", "ü%"}, {"q", std::nullopt}, {"r", std::nullopt}}));
  EXPECT_EQ(addition.file.size, 2501);
  EXPECT_EQ(addition.file.modified_ms, 1797946130351);
  EXPECT_EQ(addition.file.stats, R"({"numRecords":1})");
  EXPECT_FALSE(addition.data_change);

  const auto info = ReadAs<CommitInfo>(
      R"({"commitInfo":{"timestamp":17,"operation":"WRITE","operationParameters":{"mode":"Append"},"txnId":"0db6","userName":7}})");
  EXPECT_EQ(info, (CommitInfo{.time_ms = 17, .operation = "WRITE", .id = "0db6"}));

  const auto protocol = ReadAs<Protocol>(
      R"({"protocol":{"minReaderVersion":3,"minWriterVersion":7,"readerFeatures":["timestampNtz"],"writerFeatures":["timestampNtz"]}})");
  EXPECT_EQ(protocol, (Protocol{3, 7, {"timestampNtz"}, {"timestampNtz"}}));
}

TEST(Action, AreTheSameAfterTheyWereWritten) {
  DataFile file = File("a b/ä%20?.parquet");
  file.partition = {{"p", "x\"y"}, {"q", std::nullopt}};
  file.deletion_vector = R"({"storageType":"u","pathOrInlineDv":"ab","offset":1,"sizeInBytes":36,"cardinality":2})";
  ExpectSurvives(Addition{.file = file, .data_change = false});
  file.stats.clear();
  file.modified_ms = 0;
  ExpectSurvives(Removal{.file = file, .deleted_ms = 77, .data_change = true});
  ExpectSurvives(Protocol{.reader = 1, .writer = 2});
  ExpectSurvives(Protocol{3, 7, {"deletionVectors"}, {"deletionVectors", "appendOnly"}});
  ExpectSurvives(Transaction{.application = "stream", .version = 12});
  ExpectSurvives(CommitInfo{5, 6, "INSERT", "INSERT INTO t VALUES (1)", "ann", "id-1"});

  Metadata metadata = TwoColumns();
  metadata.name = "t";
  metadata.fields[0].nullable = false;
  metadata.fields[0].metadata = {{"comment", "\"the first\""}, {"delta.columnMapping.id", "1"}};
  metadata.fields.push_back({.name = "l", .type = R"({"type":"array","elementType":"long","containsNull":true})"});
  metadata.partition_columns = {"b"};
  metadata.configuration = {{"delta.appendOnly", "true"}};
  ExpectSurvives(metadata);
}

TEST(Action, KeepsTheSpellingOfAPath) {
  for (const std::string path : {"d=R&D/a", "d=R%26D/a", "d=%c3%bc/a", "d=%41/a"}) {
    std::string line;
    AppendLine(Removal{ReadAs<Addition>(R"({"add":{"path":")" + path + R"("}})").file}, &line);
    EXPECT_NE(line.find('"' + path + '"'), line.npos) << line;
  }
}

TEST(Action, NamesAChangeFile) { EXPECT_EQ(ReadAs<ChangeFile>(R"({"cdc":{"path":"a%20b"}})").file.path, "a b"); }

TEST(Action, OfUnknownKindsAreReadAsSuch) {
  EXPECT_TRUE(std::holds_alternative<OtherAction>(*LineReader().Read(R"({"somethingNew":{}})")));
  EXPECT_TRUE(std::holds_alternative<OtherAction>(*LineReader().Read(R"({"somethingNew":7})")));
  EXPECT_EQ(ReadAs<ChangeFile>(R"({"somethingNew":{},"cdc":{"path":"a"}})").file.path, "a");
  EXPECT_EQ(ReadAs<Transaction>(R"({"add":null,"txn":{"appId":"a","version":3},"remove":null})"), (Transaction{"a", 3}));
}

TEST(Action, ThatCannotBeIsCorruption) {
  for (const std::string_view line :
       {"", "{", "[]", "{}", "{\"add\":null}", R"({"add":[]})", R"({"add":{}})", R"({"add":{"path":3}})",
        R"({"add":{"path":"a","size":-1}})", R"({"add":{"path":"a","size":1.5}})",
        R"({"add":{"path":"a","partitionValues":{"p":1}}})", R"({"metaData":{"id":"x"}})",
        R"({"metaData":{"schemaString":"{\"fields\":[{\"name\":\"a\"}]}"}})", R"({"protocol":{"minReaderVersion":"1"}})",
        R"({"txn":{"appId":"a"}} x)"}) {
    const auto action = LineReader().Read(line);
    ASSERT_FALSE(action.ok()) << line;
    EXPECT_EQ(action.status().code(), Code::kCorruption) << line;
  }
}

TEST(Action, StatisticsOfACheckpointMayBeAnObject) {
  EXPECT_EQ(ReadAs<Addition>(R"({"add":{"path":"a","stats":null,"stats_parsed":{"numRecords":4}}})").file.stats,
            R"({"numRecords":4})");
}

TEST(PathText, EscapesWhatAUriMayNotHave) {
  EXPECT_EQ(EncodePath("p=a b/ü%.parquet"), "p=a%20b/%C3%BC%25.parquet");
  EXPECT_EQ(EncodePath("a:b"), "a%3Ab");
  EXPECT_EQ(EncodePath("hdfs://host:8020/t/a:b"), "hdfs://host:8020/t/a%3Ab");
  EXPECT_EQ(DecodePath("50%/a%2"), "50%/a%2");
  std::string every;
  for (int c = 1; c < 256; ++c) every.push_back(static_cast<char>(c));
  EXPECT_EQ(DecodePath(EncodePath(every)), every);
}

TEST(SchemaText, TellsTheNameThatAColumnHasInFiles) {
  Field field{.name = "a", .type = "long"};
  EXPECT_EQ(PhysicalName(field), "a");
  field.metadata["delta.columnMapping.physicalName"] = "\"col-7\"";
  EXPECT_EQ(PhysicalName(field), "col-7");
}

}  // namespace
}  // namespace tusk::sql::tables
