// Streams on a local cluster of real processes, whose tasks are killed.
#include <signal.h>

#include <filesystem>
#include <fstream>
#include <thread>

#include "tests/harness/temporary_folder.h"
#include "tests/integration/datastream/stream_cluster.h"

namespace tusk::stream {
namespace {

// A generator with a rate ends by the clock. These would last a minute, and give their rest without a rate.
constexpr int kMany = 240'000;

TEST_F(Streams, GiveEachRecordOnceThoughTheirTasksAreKilled) {
  Run("stream_numbers", {std::to_string(kMany), "/out", "--rate", "4000", "--parallelism", "2"});
  const auto goes_on = [&] {
    const size_t before = Lines("/out/ids").size();
    return testing::Eventually([&] { return Lines("/out/ids").size() > before; });
  };
  for (const int task : {1, 0, 1, 0}) {
    ASSERT_TRUE(goes_on()) << "the stream stands still before task " << task << " is killed";
    const int process = ProcessOf(task);
    ASSERT_GT(process, 0) << "task " << task << " does not run";
    ::kill(process, SIGKILL);
  }
  ASSERT_TRUE(goes_on());
  Run("tusk", {"stream", "stop", "stream_numbers"});
  Run("stream_numbers", {std::to_string(kMany), "/out", "--parallelism", "2", "--wait"});
  EXPECT_EQ(Lines("/out/ids"), Numbers(kMany));
  std::vector<std::string> counts;
  for (int key = 0; key < 17; ++key)
    counts.push_back(std::to_string(key) + "\t" + std::to_string(kMany / 17 + (key < kMany % 17 ? 1 : 0)));
  std::sort(counts.begin(), counts.end());
  EXPECT_EQ(Lines("/out/counts"), counts);
}

TEST_F(Streams, GoOnWhereTheyWereStopped) {
  const std::vector<std::string> words = {std::to_string(kMany), "/out", "--rate", "4000", "--name", "numbers"};
  Run("stream_numbers", words);
  ASSERT_TRUE(testing::Eventually([&] { return !Lines("/out/ids").empty(); }));
  const auto second = cluster_->Run("stream_numbers", words);
  EXPECT_THAT(second.output, ::testing::HasSubstr("the stream numbers runs already"));
  EXPECT_THAT(Run("tusk", {"stream", "list"}), ::testing::HasSubstr("RUNNING"));
  Run("tusk", {"stream", "stop", "numbers"});
  EXPECT_LT(Lines("/out/ids").size(), size_t{kMany});
  Run("stream_numbers", {std::to_string(kMany), "/out", "--name", "numbers", "--parallelism", "3", "--wait"});
  EXPECT_EQ(Lines("/out/ids"), Numbers(kMany));
}

// A folder with a program that answers "number 17" to 17. It ends now and then, and is started again.
std::string MakeAnswering(const testing::TemporaryFolder& folder) {
  const std::string data = folder.path() + "/data";
  std::filesystem::create_directory(data);
  std::ofstream(data + "/name") << "number\n";
  std::ofstream(data + "/answer.sh") << "read -r name < data/name\n"
                                        "for i in $(seq 300); do read -r number && echo \"$name $number\"; done\n";
  return data;
}
std::vector<std::string> Answers(const std::vector<std::string>& numbers) {
  std::vector<std::string> answers;
  for (const std::string& number : numbers) answers.push_back("number " + number);
  return answers;
}

TEST_F(Streams, BringProgramsAlong) {
  constexpr int kCount = 4'000;
  const testing::TemporaryFolder folder;
  const std::string data = MakeAnswering(folder);
  for (const std::string way : {"wait", "local"}) {
    Run("stream_numbers",
        {std::to_string(kCount), "/" + way, "--" + way, "--name", way, "--program", "sh data/answer.sh", "--file", data});
    EXPECT_EQ(Lines("/" + way + "/answers"), Answers(Numbers(kCount)));
  }
}

TEST_F(Streams, AreRestartedAndReplayedFromMachinesWithoutTheFilesOfTheirPrograms) {
  constexpr int kCount = 8'000;
  const auto submit = [&](std::vector<std::string> words) {
    const testing::TemporaryFolder folder;
    words.insert(words.end(), {std::to_string(kCount), "/out", "--name", "numbers", "--program", "sh data/answer.sh", "--file",
                               MakeAnswering(folder)});
    Run("stream_numbers", words);
  };
  submit({"--rate", "100"});
  ASSERT_TRUE(testing::Eventually([&] { return !Lines("/out/answers").empty(); }));
  Run("tusk", {"stream", "restart", "numbers"});
  const size_t before = Lines("/out/answers").size();
  ASSERT_TRUE(testing::Eventually([&] { return Lines("/out/answers").size() > before; }));
  Run("tusk", {"stream", "stop", "numbers"});
  EXPECT_THAT(Run("tusk", {"stream", "replay", "numbers", "1"}), ::testing::HasSubstr("output and state are the same"));
  submit({"--wait"});
  EXPECT_EQ(Lines("/out/answers"), Answers(Numbers(kCount)));
}

TEST_F(Streams, AlertAndCountWhatUsersDo) {
  constexpr int kEvents = 5'000;
  const std::string events = Run("log_events", {std::to_string(kEvents)});
  // One from a clock that is centuries ahead comes first, and must not make the others late; one of long ago comes last.
  const std::string ahead = R"({"user_id": "ahead", "action": "click", "timestamp": "2400-01-01T00:00:00Z"})",
                    behind = R"({"user_id": "behind", "action": "click", "timestamp": "2001-09-09T01:46:40Z"})";
  ASSERT_TRUE(dfs::WriteWholeFile(*files_, "/logs/events", ahead + "\n" + events + behind + "\n", {}).ok());
  Run("log_alerts", {"/logs", "/alerts", "--once", "--wait"});
  const auto rejected = Lines("/alerts/rejected"), counts = Lines("/alerts/counts"), alerts = Lines("/alerts/alerts");
  uint64_t counted = 0;
  for (const std::string& line : counts) counted += std::stoull(line.substr(line.find("\"count\":") + 8));
  std::istringstream lines(events);
  size_t cut_off = 0;
  for (std::string line; std::getline(lines, line);) cut_off += line.back() == '}' ? 0 : 1;
  EXPECT_EQ(rejected.size(), cut_off);
  EXPECT_EQ(counted + rejected.size(), size_t{kEvents} + 1);
  const std::string late = R"(","user_id":"behind","session_id":"","action":"click","timestamp":1000000000000})";
  EXPECT_THAT(Lines("/alerts/late"),
              ::testing::UnorderedElementsAre(R"({"missing_in":"counts)" + late, R"({"missing_in":"minutes)" + late));
  EXPECT_FALSE(alerts.empty());
  EXPECT_THAT(alerts, ::testing::Each(::testing::HasSubstr("5 failed logins within 5 minutes")));
}

}  // namespace
}  // namespace tusk::stream
