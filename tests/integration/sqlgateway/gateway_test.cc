// The gateway with workers that know no SQL, but every way to fail (fake_worker.cc).
#include "sqlgateway/server/gateway/gateway.h"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <iterator>

#include "sqlgateway/server/gateway/pages.h"
#include "sqlgateway/values/protocol/settings.h"
#include "tests/harness/eventually.h"
#include "tests/harness/temporary_folder.h"
#include "tests/integration/sqlgateway/pg_client.h"

namespace tusk::sql::gateway {
namespace {

using testing::Eventually;
using testing::PgClient;

class SqlGateway : public ::testing::Test {
 protected:
  void Start(std::vector<std::pair<std::string, std::string>> settings = {}) {
    auto config = config::Config::Defaults({kSqlSettings});
    settings.insert(settings.begin(), {{"sql.address", "127.0.0.1:0"}, {"sql.http_address", "127.0.0.1:0"}});
    for (const auto& [name, value] : settings) ASSERT_EQ(config.Set(name, value), OkStatus());
    auto gateway = Gateway::Start(config, std::filesystem::read_symlink("/proc/self/exe").replace_filename("fake_sqlworker"));
    ASSERT_TRUE(gateway.ok()) << gateway.status();
    gateway_ = std::move(*gateway);
  }
  PgClient Connect(const std::string& user = "ann") { return PgClient(gateway_->endpoint(), user); }

  std::unique_ptr<Gateway> gateway_;
};

TEST_F(SqlGateway, GreetsLikePostgresAndAnswersStatements) {
  Start();
  PgClient client = Connect();
  EXPECT_EQ(client.greeting.types, "RSKZ");
  EXPECT_EQ(client.Ask("one").rows, std::vector<std::string>{"1"});
  const auto extended = client.AskExtended("one");
  EXPECT_EQ(extended.types, "12DCZ");
  EXPECT_EQ(client.Ask("what").error, "42601");
}

TEST_F(SqlGateway, AnswersWithoutASyncWhenAskedTo) {
  Start();
  PgClient client = Connect();
  client.Say(PgClient::Extended("one") + PgClient::Extended("one") + EncodeMessage('H', {}));
  EXPECT_EQ(client.Hear('C').types, "12DC");
  EXPECT_EQ(client.Hear('C').types, "12DC");
  EXPECT_EQ(client.Hear(EncodeMessage('S', {})).types, "Z");
}

TEST_F(SqlGateway, KeepsTheStateOfASessionWhateverWorkerServesIt) {
  Start({{"sql.workers", "2"}});
  PgClient one = Connect(), other = Connect();
  EXPECT_EQ(one.Ask("set color red").error, "");
  EXPECT_EQ(other.Ask("set color blue").error, "");
  EXPECT_EQ(one.Ask("begin").transaction, 'T');
  EXPECT_EQ(other.Ask("show color").rows, std::vector<std::string>{"blue"});
  EXPECT_EQ(other.Ask("begin").transaction, 'T') << "on another worker";
  EXPECT_EQ(one.Ask("show color").rows, std::vector<std::string>{"red"});
}

TEST_F(SqlGateway, LetsAStatementWaitForAFreeWorker) {
  Start({{"sql.workers", "1"}});
  PgClient holder = Connect(), waiting = Connect();
  EXPECT_EQ(holder.Ask("begin").transaction, 'T');
  waiting.Say(EncodeMessage('Q', std::string("one\0", 4)));
  EXPECT_EQ(holder.Ask("commit").transaction, 'I');
  EXPECT_EQ(waiting.Hear().rows, std::vector<std::string>{"1"});
}

TEST_F(SqlGateway, ServesAnotherUserWhileOneHoldsAllWorkersAndConnections) {
  Start({{"sql.workers", "1"}, {"sql.max_connections", "2"}});
  PgClient holder = Connect(), waiting = Connect();
  EXPECT_EQ(holder.Ask("begin").transaction, 'T');
  const std::string first_worker = holder.Ask("pid").rows.at(0);
  waiting.Say(EncodeMessage('Q', std::string("pid\0", 4)));
  EXPECT_EQ(Connect().greeting.error, "53300");
  PgClient other = Connect("bob");
  for (int i = 0; i < 3; ++i) EXPECT_NE(other.Ask("pid").rows.at(0), first_worker);
  EXPECT_EQ(holder.Ask("commit").transaction, 'I');
  EXPECT_EQ(waiting.Hear().rows, std::vector{first_worker}) << "the reserve was not for this user";
}

TEST_F(SqlGateway, EndsAStatementThatIsCancelled) {
  Start({{"sql.workers", "1"}});
  PgClient client = Connect(), waiting = Connect();
  client.Say(EncodeMessage('Q', std::string("sleep 15000\0", 12)));
  waiting.Say(PgClient::Extended("one") + EncodeMessage('S', {}));
  ASSERT_TRUE(Eventually([&] {
    waiting.Cancel(gateway_->endpoint());
    client.Cancel(gateway_->endpoint());
    return true;
  }));
  EXPECT_EQ(client.Hear().error, "57014");
  const auto waited = waiting.Hear();
  EXPECT_TRUE(waited.error == "57014" || waited.types == "12DCZ") << waited.types << " " << waited.error;
  EXPECT_EQ(client.Ask("one").rows, std::vector<std::string>{"1"});
  EXPECT_EQ(waiting.Ask("one").rows, std::vector<std::string>{"1"});
}

TEST_F(SqlGateway, HasAnotherWorkerRunAStatementWhoseWorkerDied) {
  Start();
  const testing::TemporaryFolder folder;
  PgClient client = Connect();
  EXPECT_EQ(client.Ask("die once " + folder.path() + "/a").rows, std::vector<std::string>{"alive"});
  EXPECT_EQ(client.AskExtended("die once " + folder.path() + "/b").rows, std::vector<std::string>{"alive"});
}

TEST_F(SqlGateway, RunsNothingAgainThatMayHaveCommitted) {
  Start();
  const testing::TemporaryFolder folder;
  PgClient client = Connect();
  EXPECT_EQ(client.Ask("die late " + folder.path() + "/a").error, "57P02");
  EXPECT_EQ(client.Ask("die late " + folder.path() + "/a").rows, std::vector<std::string>{"alive"});
}

TEST_F(SqlGateway, KeepsWhatWasAnsweredBeforeTheStatementWhoseWorkerDied) {
  Start();
  PgClient client = Connect();
  EXPECT_EQ(client.Hear(EncodeMessage('Q', std::string("set v 7\0", 8)) + EncodeMessage('Q', std::string("die\0", 4))).error, "");
  EXPECT_EQ(client.Hear().error, "57P02");
  EXPECT_EQ(client.Ask("show v").rows, std::vector<std::string>{"7"});
}

TEST_F(SqlGateway, TellsWhoseStatementEndsEveryWorkerAndGoesOn) {
  Start();
  PgClient client = Connect();
  const auto simple = client.Ask("die");
  EXPECT_EQ(simple.types, "EZ");
  EXPECT_EQ(simple.error, "57P02");
  const auto extended = client.Hear(PgClient::Extended("die") + PgClient::Extended("one") + EncodeMessage('S', {}));
  EXPECT_EQ(extended.types, "EZ") << "all up to the Sync is skipped";
  client.Say(PgClient::Extended("die"));
  EXPECT_EQ(client.Hear('E').error, "57P02");
  EXPECT_EQ(client.Hear(PgClient::Extended("one") + EncodeMessage('S', {})).types, "Z");
  EXPECT_EQ(client.Ask("one").rows, std::vector<std::string>{"1"});
}

TEST_F(SqlGateway, LetsATransactionFailWithItsWorker) {
  Start();
  PgClient client = Connect();
  EXPECT_EQ(client.Ask("begin").transaction, 'T');
  const auto died = client.Ask("die");
  EXPECT_EQ(died.error, "57P02");
  EXPECT_EQ(died.transaction, 'E');
  EXPECT_EQ(client.Ask("rollback").transaction, 'I');
}

TEST_F(SqlGateway, FreesTheWorkerOfAClientThatHasGone) {
  Start({{"sql.workers", "1"}});
  PgClient in_transaction = Connect(), asleep = Connect(), client = Connect();
  EXPECT_EQ(in_transaction.Ask("begin").transaction, 'T');
  const std::string worker = in_transaction.Ask("pid").rows.at(0);
  in_transaction.Leave();
  EXPECT_EQ(client.Ask("pid").rows, std::vector{worker}) << "it need not be replaced";
  asleep.Say(EncodeMessage('Q', std::string("sleep 15000\0", 12)));
  asleep.Leave();
  EXPECT_EQ(client.Ask("pid").rows, std::vector{worker});
}

TEST_F(SqlGateway, TakesTheWorkerFromAClientThatReadsNothingWhenAnotherWaits) {
  Start({{"sql.workers", "1"}, {"sql.unread_timeout", "100ms"}});
  PgClient deaf = Connect(), client = Connect();
  deaf.Say(EncodeMessage('Q', std::string("rows 2000000 300\0", 17)));
  ASSERT_EQ(deaf.Hear('D').error, "") << "it has the worker";
  EXPECT_EQ(client.Ask("one").rows, std::vector<std::string>{"1"});
  const auto rest = deaf.Hear();
  EXPECT_EQ(rest.error, "57014");
  EXPECT_NE(rest.types.find('N'), std::string::npos) << "a warning tells why: " << rest.types;
  EXPECT_EQ(deaf.Ask("one").rows, std::vector<std::string>{"1"});
}

TEST_F(SqlGateway, RunsWhatAClientAsksBeforeItsGoodbye) {
  Start({{"sql.workers", "1"}});
  const testing::TemporaryFolder folder;
  const std::string goodbye = EncodeMessage('X', {});
  PgClient holder = Connect(), waiting = Connect(), client = Connect();
  const auto asks_for = [&](const std::string& name) {
    return EncodeMessage('Q', "die once " + folder.path() + "/" + name + '\0');
  };
  PgClient leaving = Connect();
  leaving.Say(EncodeMessage('Q', std::string("sleep 1500\0", 11)) + asks_for("a") + goodbye);
  leaving.Leave();
  EXPECT_TRUE(Eventually([&] { return std::filesystem::exists(folder.path() + "/a"); }));

  EXPECT_EQ(holder.Ask("begin").transaction, 'T');
  waiting.Say(asks_for("b") + goodbye);
  waiting.Leave();
  EXPECT_EQ(holder.Ask("sleep 1500").error, "");
  EXPECT_EQ(holder.Ask("commit").transaction, 'I');
  EXPECT_TRUE(Eventually([&] { return std::filesystem::exists(folder.path() + "/b"); }));
  EXPECT_EQ(client.Ask("one").rows, std::vector<std::string>{"1"});
}

TEST_F(SqlGateway, FreesTheWorkerOfAClientThatSaysGoodbyeWithItsQuery) {
  Start({{"sql.workers", "1"}});
  PgClient client = Connect();
  for (const std::string text : {"one", "rows 100000 500", "begin", "copy"}) {
    PgClient leaving = Connect();
    leaving.Say(EncodeMessage('Q', text + '\0') + EncodeMessage('X', {}));
    EXPECT_EQ(leaving.Hear('?').transaction, 0);
  }
  EXPECT_EQ(client.Ask("one").rows, std::vector<std::string>{"1"});
}

TEST_F(SqlGateway, OutlivesAClientThatGoesWhenItsTurnComes) {
  Start({{"sql.workers", "1"}});
  PgClient holder = Connect(), waiting = Connect();
  EXPECT_EQ(holder.Ask("begin").transaction, 'T');
  // So much that no more is read from it before it has a worker.
  const std::string goodbye = EncodeMessage('X', {}), empty = EncodeMessage('P', std::string(4, '\0'));
  const std::string text(kWholeBytes - empty.size() - goodbye.size(), 'x');
  waiting.Say(EncodeMessage('P', '\0' + text + std::string(3, '\0')) + goodbye);
  ASSERT_TRUE(Eventually([&] { return holder.Ask("activity").rows.at(0).find("xxx") != std::string::npos; }));
  EXPECT_EQ(holder.Ask("commit").transaction, 'I');
  EXPECT_EQ(holder.Ask("one").rows, std::vector<std::string>{"1"});
}

TEST_F(SqlGateway, CarriesLargeResultsAndCopies) {
  Start();
  PgClient client = Connect();
  const auto rows = client.Ask("rows 200000 300");
  EXPECT_EQ(rows.bytes, 200'000u * 306);
  const auto wide = client.Ask("rows 20 3000000");
  EXPECT_EQ(wide.bytes, 20u * 3'000'006);

  client.Say(EncodeMessage('Q', std::string("copy\0", 5)));
  EXPECT_EQ(client.Hear('G').types, "G");
  const std::string piece = EncodeMessage('d', std::string(100'000, 'x'));
  for (int i = 0; i < 500; ++i) client.Say(piece);
  EXPECT_EQ(client.Hear(EncodeMessage('c', {})).types, "CZ");
}

TEST_F(SqlGateway, IgnoresTheDataOfACopyThatHasFailed) {
  Start();
  const testing::TemporaryFolder folder;
  PgClient client = Connect();
  const auto answer = client.Hear(EncodeMessage('d', "x") + EncodeMessage('c', {}) + EncodeMessage('Q', std::string("one\0", 4)));
  EXPECT_EQ(answer.types, "TDCZ");
}

TEST_F(SqlGateway, TellsWhatRunsAndEndsItWhenAskedBySql) {
  Start();
  PgClient client = Connect(), other = Connect(), stranger = Connect("eve");
  other.Say(EncodeMessage('Q', std::string("sleep 15000\0", 12)));
  ASSERT_TRUE(Eventually([&] { return client.Ask("activity").rows.at(0).find("sleep 15000") != std::string::npos; }));
  const std::string process = std::to_string(other.process());
  const std::string seen = stranger.Ask("activity").rows.at(0);
  EXPECT_EQ(seen.find("sleep 15000"), std::string::npos) << seen;
  EXPECT_NE(seen.find("<insufficient privilege>"), std::string::npos) << seen;
  EXPECT_EQ(stranger.Ask("cancel " + process).rows, std::vector<std::string>{"f"}) << "only one's own";
  EXPECT_EQ(client.Ask("cancel " + process).rows, std::vector<std::string>{"t"});
  EXPECT_EQ(other.Hear().error, "57014");
  EXPECT_EQ(client.Ask("cancel " + process).rows, std::vector<std::string>{"f"}) << "nothing runs";
  EXPECT_EQ(client.Ask("terminate " + process).rows, std::vector<std::string>{"t"});
  const auto ended = other.Hear();
  EXPECT_EQ(ended.error, "57P01");
  EXPECT_EQ(ended.transaction, 0);
}

TEST_F(SqlGateway, RefusesMoreClientsThanItMayHave) {
  Start({{"sql.max_connections", "2"}});
  PgClient one = Connect();
  {
    PgClient two = Connect();
    EXPECT_EQ(Connect().greeting.error, "53300");
    EXPECT_EQ(two.Ask("one").error, "");
  }
  EXPECT_TRUE(Eventually([&] { return Connect().greeting.transaction == 'I'; })) << "one has left";
}

TEST_F(SqlGateway, ReplacesAWorkerThatHasGrown) {
  Start({{"sql.worker_memory", "128m"}, {"sql.workers", "1"}});
  PgClient client = Connect();
  const std::string before = client.Ask("pid").rows.at(0);
  EXPECT_EQ(client.Ask("grow 200000000").error, "");
  EXPECT_TRUE(Eventually([&] { return client.Ask("pid").rows.at(0) != before; }));
}

TEST_F(SqlGateway, CompactsSmallFilesAsTheirOwnerAndYieldsToSessions) {
  const testing::TemporaryFolder folder;
  const std::string file = folder.path() + "/table";
  const auto told = [&file] {
    std::ifstream in(file);
    return std::string(std::istreambuf_iterator<char>(in), {});
  };
  Start({{"sql.workers", "2"}});
  PgClient client = Connect();
  EXPECT_EQ(client.Ask("crowd " + file).error, "");
  ASSERT_TRUE(Eventually([&] { return told() == "owner"; })) << told();
  EXPECT_EQ(client.Ask("begin").transaction, 'T');
  EXPECT_TRUE(Eventually([&] { return told() == "owner cancelled"; })) << told();
  EXPECT_EQ(client.Ask("commit").transaction, 'I');
}

TEST(SqlGatewayPages, KeepTheTextsOfStatementsWhereUsersHavePasswords) {
  Activity running;
  running.state = "active";
  running.query = "SELECT 'secret'";
  StatementHistory past;
  past.Add(running);
  LoopThread loop("test");
  SharedReadBuffer buffer;
  const Workers workers(loop, buffer, {}, {}, {});
  StatusFacts facts{.address = "", .sessions = {running}, .workers = &workers, .past = &past};
  EXPECT_NE(StatusJson(facts).find("secret"), std::string::npos);
  facts.shows_texts = false;
  EXPECT_EQ(StatusJson(facts).find("secret"), std::string::npos);
  EXPECT_NE(StatusJson(facts).find(kHiddenQuery), std::string::npos);
  loop.Stop();
}

TEST_F(SqlGateway, SaysGoodbyeWhenItStops) {
  Start();
  PgClient idle = Connect(), busy = Connect();
  busy.Say(EncodeMessage('Q', std::string("sleep 300\0", 10)));
  ASSERT_TRUE(Eventually([&] { return idle.Ask("activity").rows.at(0).find("sleep 300") != std::string::npos; }));
  gateway_->Stop();
  EXPECT_EQ(idle.Hear().error, "57P01");
  const auto last = busy.Hear();
  EXPECT_EQ(last.types, "CZ") << "it had the time to end";
  EXPECT_EQ(busy.Hear().error, "57P01");
}

TEST_F(SqlGateway, SaysWhyNoWorkerCanStart) {
  auto config = config::Config::Defaults({kSqlSettings});
  ASSERT_EQ(config.Set("sql.address", "127.0.0.1:0"), OkStatus());
  ASSERT_EQ(config.Set("sql.http_address", "127.0.0.1:0"), OkStatus());
  auto gateway = Gateway::Start(config, "/nowhere/tusk_sqlworker");
  ASSERT_TRUE(gateway.ok()) << gateway.status();
  PgClient client((*gateway)->endpoint());
  const auto answer = client.Ask("one");
  EXPECT_EQ(answer.error, "57P03");
  EXPECT_NE(answer.message.find("/nowhere/tusk_sqlworker"), std::string::npos) << answer.message;
  EXPECT_EQ(answer.transaction, 'I');
}

}  // namespace
}  // namespace tusk::sql::gateway
