// What an operator does with a running stream, by the commands of `tusk stream`, on a local cluster.
#include <atomic>

#include <boost/json.hpp>

#include "common/http/http_server.h"
#include "mapreduce/client/http_get.h"
#include "mapreduce/protocol/settings.h"
#include "tests/integration/datastream/stream_cluster.h"

namespace tusk::stream {
namespace {

using ::testing::HasSubstr;

class OperateStreams : public Streams {
 protected:
  std::string Member(const std::vector<std::string>& words, const char* name) {
    const std::string text = Run("tusk", words);
    boost::system::error_code error;
    const auto json = boost::json::parse(text, error);
    const auto* value = error ? nullptr : json.as_object().if_contains(name);
    EXPECT_NE(value, nullptr) << text;
    return value == nullptr ? "" : value->is_string() ? value->as_string().c_str() : boost::json::serialize(*value);
  }
  std::vector<std::string> Without(int count, const std::string& bad) {
    std::vector<std::string> numbers = Numbers(count);
    std::erase(numbers, bad);
    return numbers;
  }
};

TEST_F(OperateStreams, LeaveBadRecordsOutSaveRestartAndReplay) {
  constexpr int kCount = 240'000;  // the first run, with its rate, must not come to the end
  const std::vector<std::string> words = {
      std::to_string(kCount), "/out", "--name", "numbers", "--bad", "1500", "--skip-bad-records", "1", "--restart-attempts", "2"};
  std::vector<std::string> first = words;
  first.insert(first.end(), {"--rate", "3000", "--parallelism", "2"});
  Run("stream_numbers", first);
  // It goes on behind the record that the program cannot take, which is kept.
  ASSERT_TRUE(testing::Eventually([&] { return Lines("/out/ids").size() > 3000; }));
  const std::string folder = Member({"stream", "status", "numbers", "--json"}, "folder");
  const auto bad = Lines(folder + "/bad-records");
  ASSERT_EQ(bad.size(), 1u);
  EXPECT_THAT(bad.front(), HasSubstr(R"("reason":"the program failed: I do not like 1500","record":"1500")"));

  EXPECT_EQ(Member({"stream", "why-stuck", "numbers", "--json"}, "stuck"), "false");
  const std::string job = Member({"stream", "status", "numbers", "--json"}, "job");
  const auto page = mr::HttpGet("http://" + cluster_->LoadConfig()->Get(mr::kJobTrackerHttpAddress) + "/jobs/" + job);
  ASSERT_TRUE(page.ok()) << page.status();
  EXPECT_THAT(*page, HasSubstr("<svg class=graph"));

  const std::string early = Member({"stream", "savepoint", "numbers", "/kept", "--json"}, "savepoint");
  Run("tusk", {"stream", "restart", "numbers", "--parallelism", "1"});
  const size_t before = Lines("/out/ids").size();
  ASSERT_TRUE(testing::Eventually([&] { return Lines("/out/ids").size() > before + 100; }));
  const std::string late = Member({"stream", "stop", "numbers", "--savepoint", "--json"}, "savepoint");
  EXPECT_LT(Lines("/out/ids").size(), size_t{kCount - 1});
  const std::string batch = Member({"stream", "savepoint", "numbers", "/kept/again", "--json"}, "batch");
  EXPECT_THAT(Run("tusk", {"stream", "replay", "numbers", batch}), HasSubstr("output and state are the same"));

  // Another program does not get the state, and the right one goes on there.
  const auto other = cluster_->Run("log_alerts", {"/logs", "/alerts", "--from-savepoint", late});
  EXPECT_NE(other.exit_code, 0);
  EXPECT_THAT(other.output, HasSubstr("is not of this program"));
  std::vector<std::string> again = words;
  again.insert(again.end(), {"--from-savepoint", late, "--wait"});
  std::vector<std::string> submit = {"stream", "submit", testing::BinDirectory() + "/stream_numbers"};
  submit.insert(submit.end(), again.begin(), again.end());
  Run("tusk", submit);
  EXPECT_EQ(Lines("/out/ids"), Without(kCount, "1500"));
  EXPECT_EQ(Lines("/out/counts").size(), 17u);
  EXPECT_TRUE(*files_->Exists(early + "/_metadata"));
}

TEST_F(OperateStreams, LearnWhichRecordStoppedTheStream) {
  const auto result = cluster_->Run("stream_numbers", {"2000", "/out", "--crash", "1234", "--restart-attempts", "1", "--wait"});
  EXPECT_NE(result.exit_code, 0);
  EXPECT_THAT(result.output, HasSubstr("the program fails each time over the record at position 1234"));
  EXPECT_THAT(Run("tusk", {"stream", "status", "stream_numbers"}), HasSubstr("FAILED"));
  EXPECT_THAT(Run("tusk", {"stream", "why-stuck", "stream_numbers"}), HasSubstr("position 1234"));
  // The corrected program goes on with that record.
  Run("stream_numbers", {"2000", "/out", "--wait"});
  EXPECT_EQ(Lines("/out/ids"), Numbers(2000));
}

TEST_F(OperateStreams, GoOnWithoutARecordThatEndsATaskBesideTheDriver) {
  // Numbers with the remainder 1 of 4 are the second task's.
  Run("stream_numbers",
      {"2000", "/out", "--crash", "1233", "--parallelism", "2", "--restart-attempts", "1", "--skip-bad-records", "1", "--wait"});
  EXPECT_EQ(Lines("/out/ids"), Without(2000, "1233"));
}

TEST_F(OperateStreams, LearnWhichOutputRefuses) {
  std::atomic<bool> takes{false};
  http::HttpServer receiver({.name = "receiver", .threads = 1});
  receiver.Route("POST", "/",
                 [&takes](const http::Request&) { return takes ? http::Response() : http::Response::Error(503, "it is full"); });
  ASSERT_TRUE(receiver.Start({"127.0.0.1", 0}).ok());
  const std::string url = "http://127.0.0.1:" + std::to_string(receiver.port()) + "/";
  Run("stream_numbers", {"20", "/out", "--post", url});
  ASSERT_TRUE(testing::Eventually([&] {
    return Member({"stream", "why-stuck", "stream_numbers", "--json"}, "kind") == "output";
  }));
  const std::string why = Run("tusk", {"stream", "why-stuck", "stream_numbers"});
  EXPECT_THAT(why, HasSubstr("(http " + url + ") takes nothing for "));
  EXPECT_THAT(why, HasSubstr("HTTP status 503"));
  takes = true;
  // The folders of one batch are written one after the other.
  ASSERT_TRUE(testing::Eventually([&] { return Lines("/out/counts").size() == 17 && Lines("/out/ids").size() >= 20; }));
  EXPECT_EQ(Lines("/out/ids"), Numbers(20));
  receiver.Stop();
}

}  // namespace
}  // namespace tusk::stream
