#include "sqlgateway/storage/tables/protocol_rules.h"

#include <gtest/gtest.h>

#include "sqlgateway/storage/tables/column_mapping.h"
#include "tests/unit/sqlgateway/storage/tables/example_table.h"

namespace tusk::sql::tables {
namespace {

Metadata With(const std::string& key, const std::string& value) {
  Metadata metadata = TwoColumns();
  metadata.configuration[key] = value;
  return metadata;
}

TEST(ProtocolRules, AskForNoMoreThanTheTableNeeds) {
  EXPECT_EQ(NeededProtocol(TwoColumns(), {}), (Protocol{1, 2}));
  EXPECT_EQ(NeededProtocol(With("delta.constraints.c", "a > 0"), {}), (Protocol{1, 3}));
  EXPECT_EQ(NeededProtocol(With("delta.columnMapping.mode", "name"), {}), (Protocol{2, 5}));
  EXPECT_EQ(NeededProtocol(With("delta.columnMapping.mode", "none"), {}), (Protocol{1, 2}));
  EXPECT_EQ(NeededProtocol(With("delta.enableInCommitTimestamps", "true"), {}),
            (Protocol{1, 7, {}, {"appendOnly", "invariants", "inCommitTimestamp"}}));
  Metadata local_times = TwoColumns();
  local_times.fields.push_back({.name = "t", .type = "timestamp_ntz"});
  EXPECT_EQ(NeededProtocol(local_times, {}), (Protocol{3, 7, {"timestampNtz"}, {"appendOnly", "invariants", "timestampNtz"}}));
  EXPECT_EQ(NeededProtocol(local_times, {2, 5}), (Protocol{3,
                                                           7,
                                                           {"columnMapping", "timestampNtz"},
                                                           {"appendOnly", "invariants", "checkConstraints", "changeDataFeed",
                                                            "generatedColumns", "columnMapping", "timestampNtz"}}));
  const Protocol enough{3, 7, {"timestampNtz"}, {"timestampNtz"}};
  EXPECT_EQ(NeededProtocol(local_times, enough), enough);
}

TEST(ProtocolRules, RefuseWhatIsNotKnownByName) {
  const auto expect_refused = [](const Status& status, std::string_view word) {
    EXPECT_EQ(status.code(), Code::kUnimplemented) << word;
    EXPECT_NE(status.message().find(word), std::string::npos) << status;
  };
  EXPECT_TRUE(CheckReadable({2, 5}, With("delta.columnMapping.mode", "name")).ok());
  EXPECT_TRUE(CheckReadable({3, 7, {"deletionVectors", "v2Checkpoint"}, {"rowTracking"}}, TwoColumns()).ok());
  expect_refused(CheckReadable({4, 7}, TwoColumns()), "version 4");
  expect_refused(CheckReadable({3, 7, {"catalogManaged"}, {}}, TwoColumns()), "catalogManaged");
  Metadata variant = TwoColumns();
  EXPECT_TRUE(CheckReadable({3, 7, {"variantType"}, {}}, variant).ok());
  for (const char* const type : {"variant", R"({"type":"array","elementType":"variant","containsNull":true})"}) {
    variant.fields[1].type = type;
    expect_refused(CheckReadable({3, 7, {"variantType"}, {}}, variant), "variantType");
  }

  const ChangeKind update{.adds = true, .removes = true};
  EXPECT_TRUE(CheckWritable({1, 6}, TwoColumns(), update).ok());
  expect_refused(CheckWritable({1, 8}, TwoColumns(), update), "version 8");
  expect_refused(CheckWritable({1, 7, {}, {"rowTracking"}}, TwoColumns(), update), "rowTracking");
  Metadata generated = TwoColumns();
  generated.fields[0].metadata["delta.generationExpression"] = "\"b + 1\"";
  expect_refused(CheckWritable({1, 4}, generated, {.adds = true}), "generatedColumns");
  const Protocol with_defaults{1, 7, {}, {"allowColumnDefaults"}};
  EXPECT_TRUE(CheckWritable(with_defaults, TwoColumns(), update).ok());
  Metadata defaults = TwoColumns();
  defaults.fields[0].metadata["CURRENT_DEFAULT"] = "\"1\"";
  expect_refused(CheckWritable(with_defaults, defaults, update), "allowColumnDefaults");
}

TEST(ProtocolRules, WantAnIdForEachMappedColumn) {
  Metadata metadata = With("delta.columnMapping.mode", "name");
  EXPECT_EQ(CheckWritable({2, 5}, metadata, {}).code(), Code::kUnimplemented);
  MapNewColumns(NewPhysicalNames::kAsShown, &metadata);
  EXPECT_TRUE(CheckWritable({2, 5}, metadata, {.adds = true}).ok());
  metadata.fields[1] = {"b", R"({"type":"struct","fields":[{"name":"x","type":"long","nullable":true,"metadata":{}}]})"};
  EXPECT_EQ(CheckWritable({2, 5}, metadata, {}).code(), Code::kUnimplemented);
  MapNewColumns(NewPhysicalNames::kRandom, &metadata);
  const MappedColumn kept = MappedColumnOf(metadata.fields[0]), added = MappedColumnOf(metadata.fields[1]);
  EXPECT_EQ(kept.physical_name, "a");
  EXPECT_NE(added.physical_name, "b") << "that is the name of the dropped column";
  EXPECT_EQ((std::vector{kept.id, added.id, added.children.at(0).id}), (std::vector<std::optional<int32_t>>{1, 3, 4}));
  EXPECT_EQ(metadata.configuration["delta.columnMapping.maxColumnId"], "4");
}

TEST(ProtocolRules, ReadOnlyTheTypeChangesOfTheProtocol) {
  const auto is_read = [](const std::string& from, const std::string& to) {
    Metadata metadata = TwoColumns();
    metadata.fields[0].metadata["delta.typeChanges"] = R"([{"fromType":")" + from + R"(","toType":")" + to + R"("}])";
    return CheckReadable({3, 7, {"typeWidening"}, {"typeWidening"}}, metadata).ok();
  };
  EXPECT_TRUE(is_read("byte", "long") && is_read("integer", "double") && is_read("long", "decimal(22,2)"));
  EXPECT_TRUE(is_read("decimal(5,2)", "decimal(7,4)") && is_read("date", "timestamp_ntz"));
  EXPECT_FALSE(is_read("long", "double") || is_read("long", "decimal(21,2)") || is_read("decimal(5,2)", "decimal(6,4)"));
  EXPECT_FALSE(is_read("date", "timestamp") || is_read("integer", "string"));
}

TEST(ProtocolRules, RefuseRowsWhoseInnerColumnsHaveInvariants) {
  Metadata metadata = TwoColumns();
  metadata.fields[0].type =
      R"({"type":"struct","fields":[{"name":"x","type":"long","nullable":true,"metadata":{"delta.invariants":"{}"}}]})";
  EXPECT_EQ(CheckWritable({1, 2}, metadata, {.adds = true}).code(), Code::kUnimplemented);
  EXPECT_TRUE(CheckWritable({1, 2}, metadata, {.removes = true}).ok());
}

TEST(ProtocolRules, KeepRowsOfATableThatOnlyGrows) {
  const Metadata grows = With("delta.appendOnly", "true");
  EXPECT_TRUE(CheckWritable({1, 2}, grows, {.adds = true}).ok());
  EXPECT_EQ(CheckWritable({1, 2}, grows, {.adds = true, .removes = true}).code(), Code::kFailedPrecondition);
  EXPECT_TRUE(CheckWritable({1, 2}, grows, {.adds = true, .removes = true, .rearranges = true}).ok());
  EXPECT_TRUE(CheckWritable({1, 7}, grows, {.removes = true}).ok());  // without the feature it means nothing
}

TEST(ProtocolRules, CountAMappingModeOnlyWithTheFeature) {
  const Metadata mapped = With("delta.columnMapping.mode", "id");
  Metadata metadata = mapped;
  ASSERT_TRUE(IgnoreStrayMapping({2, 5}, &metadata).ok());
  ASSERT_TRUE(IgnoreStrayMapping({3, 7, {"columnMapping"}, {"columnMapping"}}, &metadata).ok());
  EXPECT_EQ(metadata.configuration, mapped.configuration);
  ASSERT_TRUE(IgnoreStrayMapping({1, 2}, &metadata).ok());
  EXPECT_EQ(metadata.configuration, TwoColumns().configuration);
  metadata = mapped;
  metadata.fields[0].metadata["delta.columnMapping.physicalName"] = R"("col-1")";
  EXPECT_EQ(IgnoreStrayMapping({1, 2}, &metadata).code(), Code::kUnimplemented);
}

TEST(ProtocolRules, FindConstraintsAndInvariants) {
  Metadata metadata = With("delta.constraints.positive", "a > 0");
  metadata.fields[1].metadata["delta.invariants"] = R"("{\"expression\":{\"expression\":\"b <> ''\"}}")";
  EXPECT_EQ(Constraints(metadata), (std::vector<Constraint>{{"positive", R"("a" > 0)", true}, {"b", R"("b" <> '')", true}}));
}

}  // namespace
}  // namespace tusk::sql::tables
