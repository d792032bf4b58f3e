// A record that a sink refuses for good stops the stream by name, or becomes a dead letter exactly once.
#include <gmock/gmock.h>

#include "mapreduce/datastream/connectors/http_sink.h"
#include "mapreduce/datastream/connectors/kafka_positions.h"
#include "tests/unit/mapreduce/datastream/driven_stream.h"

namespace tusk::stream {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;

// Refuses the records that begin with "bad".
struct PickySink final : ExternalSink {
  explicit PickySink(std::set<std::string>* all) : taken(*all) {}
  std::set<std::string>& taken;
  Status Take(uint64_t batch, const OutputPart& part) override {
    ValueReader records(part.bytes);
    std::string_view record;
    for (uint64_t index = 0; !records.AtEnd() && records.Read(&record); ++index) {
      if (record.starts_with("bad")) {
        TUSK_TRY(reject(batch, index, record, "HTTP status 400"));
      } else {
        taken.emplace(record);
      }
    }
    return OkStatus();
  }
};

TEST(RefusedRecords, StopTheStreamUntilTheyMayBeSetAside) {
  DrivenStream stream;
  std::set<std::string> taken;
  stream.options.make_receiver = [&](const OutputSpec&, uint64_t) {
    return Result<std::unique_ptr<ExternalSink>>(std::make_unique<PickySink>(&taken));
  };
  const Define define = [](Environment& env) { env.From(LinesOf(env, "/in")).To({"picky", {}, true}); };
  stream.fs->Put("/in/1", "one\nbad 2\nthree\nbad 4\nfive\n");
  const Status first = stream.Run(define);
  EXPECT_EQ(first.code(), Code::kInvalidArgument);
  EXPECT_THAT(first.message(), HasSubstr(R"(refuses record 1 of batch 1 (HTTP status 400): "bad 2\n")"));
  stream.options.skip_bad_records = 1;
  for (int run = 0; run < 2; ++run) EXPECT_THAT(stream.Run(define).message(), HasSubstr("--skip-bad-records 2 or more"));
  stream.options.skip_bad_records = 2;
  for (int run = 0; run < 2; ++run) ASSERT_TRUE(stream.Run(define).ok());
  EXPECT_THAT(taken, ElementsAre("five\n", "one\n", "three\n"));
  EXPECT_EQ(stream.last.bad_records, 2u);
  EXPECT_THAT(
      stream.LinesIn("/stream/bad-records"),
      ElementsAre(R"({"batch":1,"sink":"picky","index":1,"reason":"HTTP status 400","record":"bad 2\n"})", HasSubstr("bad 4")));
}

TEST(HttpSink, SetsNoRecordAsideForAStatusThatAllRecordsWouldGet) {
  for (const int status : {400, 413, 415, 422}) EXPECT_TRUE(RefusesRecord(status)) << status;
  for (const int status : {200, 301, 401, 403, 404, 408, 429, 500, 503}) EXPECT_FALSE(RefusesRecord(status)) << status;
}

TEST(HttpSink, RefusesOptionsThatItCannotObeyAndShowsNoHeaders) {
  const auto error = [](const std::string& url, const HttpOptions& options) {
    return MakeHttpSink(HttpPost(url, options), "s").status().message();
  };
  EXPECT_THAT(error("ftp://example/", {}), HasSubstr("is not an http:// address"));
  EXPECT_THAT(error("http://example/", {.headers = {{"content-length", "1"}}}),
              HasSubstr("sets the header content-length itself"));
  EXPECT_THAT(error("http://example/", {.headers = {{"A", "b\r\nC: d"}}}), HasSubstr("line break"));
  EXPECT_THAT(error("http://example/", {.ca_file = "ca.pem"}), HasSubstr("https://"));
  EXPECT_THAT(error("https://example/", {.ca_file = "missing.pem"}), HasSubstr("missing.pem"));
  EXPECT_EQ(TextOf(HttpPost("https://example/", {.headers = {{"Authorization", "secret"}}})), "http https://example/");
}

TEST(KafkaFingerprints, TellATopicFromItsSuccessor) {
  const KafkaPosition at{12, std::nullopt, FingerprintOf(10, 5000, "key", "value")};
  EXPECT_EQ(*ParseKafkaPosition(ToText(at)), at);
  for (const char* text : {"5 after", "5 after 4", "5 after 5:1", "5 after 4:-1"})
    EXPECT_FALSE(ParseKafkaPosition(text).ok()) << text;
  const auto is_same = [&](const KafkaFingerprint& found) { return CheckSameTopic({"events", 0}, at, found).ok(); };
  EXPECT_TRUE(is_same(*at.last));
  EXPECT_TRUE(is_same(FingerprintOf(12, 1, "", "compaction has removed the record")));
  EXPECT_FALSE(is_same(FingerprintOf(10, 5001, "key", "value")));
  EXPECT_FALSE(is_same(FingerprintOf(11, 5000, "", "the stream saw only a marker here")));
}

}  // namespace
}  // namespace tusk::stream
