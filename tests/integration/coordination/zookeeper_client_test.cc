// The native interface over ZooKeeper's protocol, with coordinators as the servers: tests/system/coordination/run has a ZooKeeper.
#include "coordination/client/zookeeper_client.h"

#include <atomic>
#include <thread>

#include "coordination/client/lock.h"
#include "coordination/client/shared_log.h"
#include "tests/integration/coordination/coordinators_fixture.h"

namespace tusk::coordination {
namespace {

using namespace std::chrono_literals;

class ZooKeeperClientTest : public CoordinatorsFixture {
 protected:
  void Begin(size_t count) {
    ASSERT_NO_FATAL_FAILURE(StartAll(count));
    const auto made = Connect()->Change(ToCreate("/app", ""));
    ASSERT_TRUE(made.ok()) << made.status();
  }
  std::unique_ptr<NativeClient> ConnectAsToZooKeeper() {
    std::string servers = std::string(kZooKeeperScheme);
    for (const auto& member : members_) servers += (servers.ends_with('/') ? "" : ",") + member->client_endpoint().ToString();
    auto client = NativeClient::Connect({.members = servers + "/app", .session_timeout = 5s});
    EXPECT_TRUE(client.ok()) << client.status();
    return std::move(*client);
  }
};

TEST_F(ZooKeeperClientTest, ALockGoesFromOneToTheNextAndItsFenceWithIt) {
  ASSERT_NO_FATAL_FAILURE(Begin(1));
  const auto a = ConnectAsToZooKeeper(), b = ConnectAsToZooKeeper();
  const auto first = Lock::Take(*a, "/locks/one", {.who = "a"});
  ASSERT_TRUE(first.ok()) << first.status();
  EXPECT_EQ(Lock::Take(*b, "/locks/one", {.patience = 50ms}).status().code(), Code::kDeadlineExceeded);
  std::unique_ptr<Lock> second;
  std::jthread waiting([&] {
    auto taken = Lock::Take(*b, "/locks/one", {.who = "b"});
    ASSERT_TRUE(taken.ok()) << taken.status();
    second = std::move(*taken);
  });
  const int64_t epoch = (*first)->epoch();
  const Operation own[] = {(*first)->fence(), ToCreate("/by-a", "")}, told[] = {IfHeld("/locks/one", epoch), ToSet("/by-a", "b")};
  EXPECT_EQ(a->Change(own).status(), OkStatus());
  EXPECT_EQ(b->Change(told).status(), OkStatus()) << "whoever has been told the epoch";
  const auto log = SharedLogWriter::Open(*a, "/log", (*first)->fence());
  ASSERT_TRUE(log.ok()) << log.status();
  EXPECT_EQ((*log)->Append("0").status(), OkStatus());
  ASSERT_EQ((*first)->Release(), OkStatus());
  waiting.join();
  ASSERT_NE(second, nullptr);
  EXPECT_GT(second->epoch(), epoch);
  const Operation late[] = {IfHeld("/locks/one", epoch), ToCreate("/late", "")};
  EXPECT_EQ(a->Change(late).status().code(), Code::kStaleEpoch);
  EXPECT_EQ((*log)->Append("late").status().code(), Code::kStaleEpoch);
  EXPECT_EQ(a->Get("/late").status().code(), Code::kNotFound);
  const auto why = a->Why("/locks/one");
  ASSERT_TRUE(why.ok()) << why.status();
  ASSERT_EQ(why->holders.size(), 1u);
  EXPECT_EQ(why->holders[0].data, "b");
  const auto outside = Connect()->Get("/app/by-a");
  ASSERT_TRUE(outside.ok()) << outside.status();
  EXPECT_EQ(outside->data, "b") << "all of it was below the chroot";
}

TEST_F(ZooKeeperClientTest, ALockIsKeptWhenItsServerEnds) {
  ASSERT_NO_FATAL_FAILURE(Begin(3));
  const auto client = ConnectAsToZooKeeper();
  const auto lock = Lock::Take(*client, "/lock", {});
  ASSERT_TRUE(lock.ok()) << lock.status();
  members_[0].reset();  // the first that it was told of
  EXPECT_EQ((*lock)->Held(), OkStatus());
  const Operation guarded[] = {(*lock)->fence(), ToCreate("/after", "")};
  EXPECT_EQ(client->Change(guarded).status(), OkStatus());
}

TEST_F(ZooKeeperClientTest, SaysWhatAZooKeeperCannotDo) {
  ASSERT_NO_FATAL_FAILURE(Begin(1));
  const auto client = ConnectAsToZooKeeper();
  EXPECT_EQ(client->Follow({{"/"}}, -1, 0ms).status().code(), Code::kUnimplemented);
  EXPECT_EQ(Lock::Take(*client, "/lock", {.delay = 1s}).status().code(), Code::kUnimplemented);
  EXPECT_EQ(client->Change(ToCreate("/large", std::string(2 << 20, 'x'))).status().code(), Code::kUnimplemented);
  EXPECT_EQ(client->Change(ToCreate("/small", "x")).status(), OkStatus()) << "the connection goes on";
}

}  // namespace
}  // namespace tusk::coordination
