// What the connectors for Kafka decide, without a broker.
#include <gmock/gmock.h>

#include "mapreduce/datastream/checkpoint/operator_names.h"
#include "mapreduce/datastream/connectors/kafka_message.h"
#include "mapreduce/datastream/connectors/kafka_positions.h"

namespace tusk::stream {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

const KafkaPartition kPartition{"web-events", 3};

TEST(KafkaPositions, ComeBackAsTheyWereWritten) {
  for (const KafkaPosition& position : {KafkaPosition{0, {}}, KafkaPosition{17, 17}, KafkaPosition{INT64_MAX, 0}}) {
    const auto read = ParseKafkaPosition(ToText(position));
    ASSERT_TRUE(read.ok()) << read.status();
    EXPECT_EQ(*read, position);
  }
  EXPECT_EQ(*ParseKafkaPartition("web-events-3"), kPartition);
}

TEST(KafkaPositions, RefuseWhatIsNone) {
  for (const char* text : {"", " ", "-1", "1 ", "1 x", "1 2 3", "99999999999999999999"})
    EXPECT_EQ(ParseKafkaPosition(text).status().code(), Code::kCorruption) << '"' << text << '"';
  for (const char* text : {"", "events", "-3", "events-", "events-x", "events--1x"})
    EXPECT_EQ(ParseKafkaPartition(text).status().code(), Code::kInvalidArgument) << '"' << text << '"';
}

TEST(KafkaPositions, AreGoodWhereThePartitionHasRecordsOrEnds) {
  for (const int64_t next : {10, 15, 20}) EXPECT_TRUE(CheckPosition(kPartition, next, {10, 20}).ok()) << next;
  EXPECT_THAT(CheckPosition(kPartition, 9, {10, 20}).message(),
              HasSubstr("web-events-3 has no records before offset 10 any more, and the stream was to go on at 9"));
  EXPECT_THAT(CheckPosition(kPartition, 21, {10, 20}).message(),
              HasSubstr("web-events-3 ends at offset 20, and the stream was to go on at 21"));
}

TEST(KafkaPositions, BeginWhereTheProgramSays) {
  const KafkaExtent extent{10, 20};
  EXPECT_EQ(*BeginOf(Earliest{}, kPartition, extent, -1), 10);
  EXPECT_EQ(*BeginOf(Latest{}, kPartition, extent, -1), 20);
  EXPECT_EQ(*BeginOf(SinceTimestamp{5}, kPartition, extent, 13), 13);
  EXPECT_EQ(*BeginOf(SinceTimestamp{5}, kPartition, extent, -1), 20) << "all records are older";
  EXPECT_EQ(*BeginOf(SpecificOffsets{{{"web-events-3", 12}}}, kPartition, extent, -1), 12);
  EXPECT_EQ(*BeginOf(SpecificOffsets{{{"web-events-4", 12}}}, kPartition, extent, -1), 10) << "another partition is named";
  EXPECT_EQ(BeginOf(SpecificOffsets{{{"web-events-3", 2}}}, kPartition, extent, -1).status().code(), Code::kCorruption);
}

TEST(KafkaPositions, SpreadSeveralTopicsOverTasks) {
  std::vector<int> partitions(4);
  for (const char* topic : {"a", "b", "c"})
    for (int32_t number = 0; number < 8; ++number) ++partitions[TaskOfGroup(GroupOf({topic, number}), 4)];
  EXPECT_THAT(partitions, ElementsAre(6, 6, 6, 6));
}

TEST(KafkaMessages, KeepTheDifferenceBetweenNothingAndEmpty) {
  std::string bytes;
  StoredKafkaMessage read;
  AppendMessage(KafkaMessage{.key = "", .value = "v", .headers = {{"trace", "1"}, {"empty", ""}}, .timestamp = -5}, &bytes);
  ASSERT_TRUE(Decode(bytes, &read));
  EXPECT_TRUE(read.has_key);
  EXPECT_FALSE(read.tombstone);
  EXPECT_EQ(read.value, "v");
  EXPECT_EQ(read.timestamp, -5);
  EXPECT_THAT(read.headers, ElementsAre(testing::Pair("trace", "1"), testing::Pair("empty", "")));
  bytes.clear();
  AppendMessage(KafkaMessage{.key = "k", .tombstone = true}, &bytes);
  ASSERT_TRUE(Decode(bytes, &read));
  EXPECT_EQ(read.key, "k");
  EXPECT_TRUE(read.tombstone);
  EXPECT_FALSE(Decode(std::string_view(bytes).substr(1), &read));
}

TEST(KafkaMessages, HaveTheTextOfOtherRecordsAsTheirValue) {
  std::string bytes;
  KafkaTopicOutput::FormOf(AsText())(std::pair(std::string("a"), 7), &bytes);
  StoredKafkaMessage read;
  ASSERT_TRUE(Decode(bytes, &read));
  EXPECT_FALSE(read.has_key);
  EXPECT_EQ(read.value, "a\t7");
}

TEST(KafkaOutputs, DoNotShowTheirPasswords) {
  const std::map<std::string, std::string> options = {{std::string(kKafkaServers), "kafka-1:9092"},
                                                      {std::string(kKafkaTopic), "alerts"},
                                                      {std::string(kKafkaProperty) + "sasl.password", "secret"}};
  EXPECT_EQ(TextOf({"kafka", options}), "kafka kafka-1:9092 alerts");
}

TEST(KafkaErrors, AreHandledByTheirKind) {
  EXPECT_EQ(StepAfterError(false, false, true), KafkaStep::kCallAgain);
  EXPECT_EQ(StepAfterError(false, true, false), KafkaStep::kAbort);
  EXPECT_EQ(StepAfterError(false, true, true), KafkaStep::kAbort) << "calling again would not end the transaction";
  EXPECT_EQ(StepAfterError(true, true, true), KafkaStep::kNewProducer);
  EXPECT_EQ(StepAfterError(false, false, false), KafkaStep::kNewProducer) << "one that is of no kind counts as fatal";
}

}  // namespace
}  // namespace tusk::stream
