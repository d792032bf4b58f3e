// Many clients at a time, whose statements end their workers, are cancelled, or lose their client: each hears what it would hear alone.
#include <gtest/gtest.h>

#include <filesystem>
#include <iostream>
#include <thread>

#include "common/base/random.h"
#include "sqlgateway/server/gateway/gateway.h"
#include "sqlgateway/values/protocol/settings.h"
#include "tests/integration/sqlgateway/pg_client.h"

namespace tusk::sql::gateway {
namespace {

using testing::PgClient;

class RestlessClient {
 public:
  RestlessClient(const net::Endpoint& gateway, uint64_t seed) : gateway_(gateway), random_(seed) { Connect(); }

  void Live(int steps) {
    for (int i = 0; i < steps && !::testing::Test::HasFailure(); ++i) Step();
  }

 private:
  void Connect() {
    client_ = std::make_unique<PgClient>(gateway_, random_.OneIn(2) ? "ann" : "bob");
    value_.clear();
    EXPECT_EQ(client_->greeting.transaction, 'I') << client_->greeting.error;
  }
  PgClient::Answer Ask(const std::string& text) { return random_.OneIn(2) ? client_->Ask(text) : client_->AskExtended(text); }
  void Say(const std::string& text) { client_->Say(EncodeMessage('Q', text + '\0')); }

  void Step() {
    switch (random_.Below(8)) {
      case 0: {
        value_ = std::to_string(random_.Below(1000));
        EXPECT_EQ(Ask("set v " + value_).error, "");
        return;
      }
      case 1: {
        const size_t count = random_.Below(3000), bytes = 1 + random_.Below(300);
        EXPECT_EQ(Ask("rows " + std::to_string(count) + " " + std::to_string(bytes)).bytes, count * (bytes + 6));
        return;
      }
      case 2: {
        const auto died = Ask("die");
        EXPECT_EQ(died.error, "57P02");
        EXPECT_EQ(died.transaction, 'I');
        return;
      }
      case 3: {
        EXPECT_EQ(Ask("begin").transaction, 'T');
        EXPECT_EQ(Ask("set v gone").transaction, 'T');
        EXPECT_EQ(Ask("die").transaction, 'E');
        EXPECT_EQ(Ask("rollback").transaction, 'I');
        return;
      }
      case 4: {
        Say("sleep 19000");
        client_->Cancel(gateway_);
        EXPECT_EQ(client_->Hear().error, "57014");
        return;
      }
      case 5: {  // the client leaves
        const bool hears_some = random_.OneIn(2);
        Say(hears_some || random_.OneIn(3) ? "rows 100000 500" : random_.OneIn(2) ? "begin" : "sleep 19000");
        if (hears_some) client_->Hear('D');
        return Connect();
      }
      case 6: {
        Say("copy");
        EXPECT_EQ(client_->Hear('G').types, "G");
        const size_t pieces = random_.Below(20);
        for (size_t i = 0; i < pieces; ++i) client_->Say(EncodeMessage('d', std::string(random_.Below(100'000), 'x')));
        EXPECT_EQ(client_->Hear(EncodeMessage('c', {})).types, "CZ");
        return;
      }
      default: EXPECT_EQ(Ask("show v").rows, std::vector{value_});
    }
  }

  const net::Endpoint gateway_;
  Random random_;
  std::unique_ptr<PgClient> client_;
  std::string value_;
};

TEST(SqlGatewayInUnrest, TellsEachClientWhatItWouldHearAlone) {
  constexpr int kClients = 8, kSteps = 40;
  const char* const given = std::getenv("TUSK_SEED");
  const uint64_t seed = given != nullptr ? std::strtoull(given, nullptr, 10) : SecureRandom64() >> 16;
  std::cout << "TUSK_SEED=" << seed << "\n";
  auto config = config::Config::Defaults({kSqlSettings});
  for (const auto& [name, value] : std::map<std::string, std::string>{
           {"sql.address", "127.0.0.1:0"}, {"sql.http_address", "127.0.0.1:0"}, {"sql.workers", "3"}}) {
    ASSERT_EQ(config.Set(name, value), OkStatus());
  }
  const auto gateway = Gateway::Start(config, std::filesystem::read_symlink("/proc/self/exe").replace_filename("fake_sqlworker"));
  ASSERT_TRUE(gateway.ok()) << gateway.status();
  std::vector<std::thread> threads;
  for (int i = 0; i < kClients; ++i) {
    threads.emplace_back([&, i] { RestlessClient((*gateway)->endpoint(), seed + static_cast<uint64_t>(i)).Live(kSteps); });
  }
  for (std::thread& thread : threads) thread.join();
  EXPECT_EQ(PgClient((*gateway)->endpoint()).Ask("one").rows, std::vector<std::string>{"1"});
}

}  // namespace
}  // namespace tusk::sql::gateway
