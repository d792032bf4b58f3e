// A partition that cannot be fetched is an outage of its source, which streams, views and subscriptions show. The broker is
// librdkafka's mock, in this process.
#include <gmock/gmock.h>
#include <librdkafka/rdkafka.h>
#include <librdkafka/rdkafka_mock.h>

#include "mapreduce/datastream/connectors/kafka_client.h"
#include "mapreduce/datastream/stream_connector.h"
#include "tests/harness/eventually.h"

namespace tusk::stream {
namespace {

constexpr int16_t kFetchApiKey = 1;

class KafkaOutage : public ::testing::Test, public Receiver<KafkaRecord> {
 protected:
  void SetUp() override {
    ASSERT_EQ(rd_kafka_mock_topic_create(broker, "events", 2, 1), RD_KAFKA_RESP_ERR_NO_ERROR);
    Environment environment(&graph, &arguments, nullptr);
    source = RecordsOf(environment, {.bootstrap_servers = rd_kafka_mock_cluster_bootstraps(broker), .topics = {"events"}});
    Produce("a");
    ASSERT_EQ(source->Splits().status(), OkStatus());
    reader = source->Open("events-0", "").value();
    ASSERT_TRUE(ReadUntil([this] { return values == "a"; }));
  }
  void Take(const KafkaRecord& record, Time) override { values += record.value; }
  void Advance(Mark) override {}

  void Produce(std::string value) {
    const KafkaOwned<rd_kafka_topic_t> topic(rd_kafka_topic_new(producer.get(), "events", nullptr));
    ASSERT_EQ(rd_kafka_produce(topic.get(), 0, RD_KAFKA_MSG_F_COPY, value.data(), value.size(), nullptr, 0, nullptr), 0);
    ASSERT_EQ(rd_kafka_flush(producer.get(), 60'000), RD_KAFKA_RESP_ERR_NO_ERROR);
  }
  bool ReadUntil(const std::function<bool()>& condition) {
    return testing::Eventually([&] {
      EXPECT_EQ(source->Splits().status(), OkStatus());
      EXPECT_EQ(reader->Read(100, 0, *this).status(), OkStatus());
      return condition();
    });
  }
  bool AwaitOutage(std::string_view words) {
    return ReadUntil([&] { return source->Outage().find(words) != std::string::npos; });
  }

  const KafkaOwned<rd_kafka_t> producer = MakeKafkaClient(RD_KAFKA_PRODUCER, {{"test.mock.num.brokers", "1"}}, {}).value();
  rd_kafka_mock_cluster_t* const broker = rd_kafka_handle_mock_cluster(producer.get());
  Graph graph;
  const std::vector<std::pair<std::string, std::string>> no_arguments{};
  const mr::Context arguments{mr::Context::Task(), no_arguments};
  std::shared_ptr<Source<KafkaRecord>> source;
  std::unique_ptr<SplitReader<KafkaRecord>> reader;
  std::string values;
};

TEST_F(KafkaOutage, LastsWhileFetchesFailAndLosesNoRecord) {
  const std::vector<rd_kafka_resp_err_t> errors(10'000, RD_KAFKA_RESP_ERR_INVALID_MSG);
  rd_kafka_mock_push_request_errors_array(broker, kFetchApiKey, errors.size(), errors.data());
  ASSERT_TRUE(AwaitOutage("events-0 at offset 1: Broker: Invalid message"));
  Produce("b");
  rd_kafka_mock_clear_request_errors(broker, kFetchApiKey);
  EXPECT_TRUE(ReadUntil([this] { return values == "ab" && source->Outage().empty(); })) << values << source->Outage();
}

TEST_F(KafkaOutage, ALoginThatBreaksIsNoWrongPassword) {
  KafkaEvents events;
  events.OnError(RD_KAFKA_RESP_ERR__AUTHENTICATION, "SASL PLAIN mechanism handshake failed: Local: Broker transport failure");
  EXPECT_EQ(events.TakeLoginFailure(producer.get()), OkStatus());
  events.OnError(RD_KAFKA_RESP_ERR__AUTHENTICATION, "SASL authentication error: Invalid username or password");
  EXPECT_EQ(events.TakeLoginFailure(producer.get()).code(), Code::kPermissionDenied);
}

// This partition has no reader, because the mock of librdkafka 2.8 crashes on a fetch without a leader.
TEST_F(KafkaOutage, NamesAPartitionWithoutALeader) {
  ASSERT_EQ(rd_kafka_mock_partition_set_leader(broker, "events", 1, -1), RD_KAFKA_RESP_ERR_NO_ERROR);
  EXPECT_TRUE(AwaitOutage("events-1 has no leader"));
}

}  // namespace
}  // namespace tusk::stream
