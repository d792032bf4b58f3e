#include "coordination/server/four_letter_words.h"

#include <gtest/gtest.h>

#include <regex>

namespace tusk::coordination {
namespace {

class FourLetters : public ::testing::Test {
 protected:
  FourLetters() {
    facts_.mode = "standalone";
    facts_.built = "2026-12-22 07:00 UTC";
    facts_.zxid = 255;
    facts_.traffic.Answer(10, 10, 16);
    facts_.traffic.Answer(10, 15, 100);
    facts_.traffic.Answer(10, 12, 50);
    facts_.clients = [] {
      ConnectionStats client{.address = "10.0.0.7:4711", .session = 0x1ab, .timeout_ms = 4000, .connected_ms = 99, .traffic = {}};
      client.traffic.received = 3;
      client.traffic.Answer(10, 15, 100);
      client.traffic.operation = OpCode::kGetData;
      client.traffic.xid = 18;
      client.traffic.zxid = 254;
      return std::vector<ConnectionStats>{client, {.address = "10.0.0.8:1", .traffic = {}}};
    };
  }
  std::string Ask(std::string_view word) { return AnswerFourLetters(word, "*", facts_).value_or("nothing"); }
  bool Has(std::string_view word, const std::string& pattern) { return std::regex_search(Ask(word), std::regex(pattern)); }

  ServerStats facts_;
};

TEST_F(FourLetters, AnswerWhatIsAllowed) {
  EXPECT_EQ(AnswerFourLetters("ruok", "srvr, ruok", facts_), "imok");
  EXPECT_EQ(AnswerFourLetters("wchs", "srvr", facts_), "wchs is not executed because it is not in the whitelist.\n");
  EXPECT_EQ(AnswerFourLetters(std::string_view("\0\0\0-", 4), "*", facts_), std::nullopt);
}

// Metricbeat reads the version up to the comma and the date behind "built on", and does not expect them to be missing.
TEST_F(FourLetters, TellOfTheServerAsZooKeeperDoes) {
  EXPECT_TRUE(Has("srvr", "^Zookeeper version: 3\\.8\\.0-\\S+, built on 2026-12-22 07:00 UTC\n")) << Ask("srvr");
  EXPECT_TRUE(Has("srvr", "\nLatency min/avg/max: 0/2\\.3333/5\nReceived: 0\nSent: 3\n")) << Ask("srvr");
  EXPECT_TRUE(Has("srvr", "\nZxid: 0xff\nMode: standalone\nNode count: 0\n$")) << Ask("srvr");
  EXPECT_TRUE(Has("stat", "\nClients:\n /10\\.0\\.0\\.7:4711\\[1\\]\\(queued=0,recved=3,sent=1\\)\n")) << Ask("stat");
}

TEST_F(FourLetters, TellOfEachClient) {
  EXPECT_EQ(Ask("cons"),
            " /10.0.0.7:4711[1](queued=0,recved=3,sent=1,sid=0x1ab,lop=GETD,est=99,to=4000,lcxid=0x12,lzxid=0xfe,lresp=15,llat=5,"
            "minlat=5,avglat=5,maxlat=5)\n"
            " /10.0.0.8:1[1](queued=0,recved=0,sent=0)\n\n");
}

TEST_F(FourLetters, TellOfALeaderWhatOnlyItKnows) {
  EXPECT_FALSE(Has("mntr", "zk_(synced_followers|quorum_size)"));
  EXPECT_TRUE(Has("mntr", "\nzk_avg_latency\t2\\.3333\nzk_min_latency\t0\nzk_max_latency\t5\n")) << Ask("mntr");
  EXPECT_TRUE(
      Has("mntr", "\nzk_last_client_response_size\t50\nzk_min_client_response_size\t16\nzk_max_client_response_size\t100\n"));
  facts_.mode = "leader";
  facts_.members = 3;
  facts_.leader = LeaderStats{.voters = 2, .observers = 1, .proposal_bytes = {}};
  EXPECT_TRUE(Has("mntr", "\nzk_quorum_size\t3\nzk_learners\t3\nzk_synced_followers\t2\n")) << Ask("mntr");
  EXPECT_TRUE(Has("srvr", "\nProposal sizes last/min/max: -1/-1/-1\n$")) << Ask("srvr");
}

// Scripts wait for "Mode:", and clients that look for a server ask isro.
TEST_F(FourLetters, SayThatNobodyIsServedWithoutAMajority) {
  facts_.mode.clear();
  for (const char* word : {"srvr", "stat", "mntr", "cons", "conf", "dump", "wchs", "wchc", "wchp"}) {
    EXPECT_EQ(Ask(word), "This ZooKeeper instance is not currently serving requests\n") << word;
  }
  EXPECT_EQ(Ask("isro"), "null");
  EXPECT_EQ(Ask("ruok"), "imok");
  EXPECT_TRUE(Has("envi", "zookeeper\\.version=3\\.8\\.0"));
}

}  // namespace
}  // namespace tusk::coordination
