// The native API as programs use it, while coordinators come and go.
#include <atomic>
#include <filesystem>
#include <mutex>
#include <thread>

#include "common/rpc/client.h"
#include "coordination/client/lock.h"
#include "coordination/protocol/native_methods.h"
#include "tests/integration/coordination/coordinators_fixture.h"

namespace tusk::coordination {
namespace {

using testing::Eventually;
using namespace std::chrono_literals;

class NativeApiTest : public CoordinatorsFixture {
 protected:
  // A client that dies: its session is not ended, nothing is heard of it any more.
  struct Mortal {
    explicit Mortal(const std::string& address) : loop("mortal"), calls(loop, {}), home(*net::ParseEndpoint(address)) {}
    Result<std::string> Hold(const std::string& path, int64_t delay_ms) {
      const auto opened =
          calls.CallBlocking(home, kNativeOpen, [](wire::OpenRequest::Builder request) { request.setTimeoutMs(300); });
      if (!opened.ok()) return opened.status();
      Operation operation = ToCreate(path, "mortal", CreateMode::kEphemeralSequential);
      operation.ttl = delay_ms;
      ByteWriter bytes;
      Encode(std::span(&operation, 1), &bytes);
      const std::string change = bytes.Take();
      const auto reply = calls.CallBlocking(home, kNativeChange, [&](wire::ChangeRequest::Builder request) {
        request.setSession((*opened)->getSession());
        request.setPassword((*opened)->getPassword());
        request.setFirst(1);
        request.initChanges(1).set(0, kj::arrayPtr(reinterpret_cast<const kj::byte*>(change.data()), change.size()));
      });
      if (!reply.ok()) return reply.status();
      const auto data = (*reply)->getOutcomes()[0];
      ByteReader in({reinterpret_cast<const char*>(data.begin()), data.size()});
      Outcome outcome;
      if (!Decode(&in, &outcome) || outcome.error != ZError::kOk) return Internal("not created");
      return outcome.results[0].path;
    }
    LoopThread loop;
    rpc::Client calls;
    const net::Endpoint home;
  };
};

TEST_F(NativeApiTest, ChangesHappenOnceEachAndInOrderWhileCoordinatorsFail) {
  ASSERT_NO_FATAL_FAILURE(StartAll(3));
  const auto client = Connect(Leader());
  ASSERT_NE(client, nullptr);
  ASSERT_EQ(client->Change(ToCreate("/q", "")).status(), OkStatus());
  constexpr int kChanges = 3000;
  std::atomic<int> answered = 0, out_of_order = 0;
  std::mutex mutex;
  std::vector<std::string> failures;
  const auto change = [&](int number) {
    const std::string data = std::to_string(number);
    const Operation operation = ToCreate("/q/n-", data, CreateMode::kSequential);
    client->Change(std::span(&operation, 1), [&, number](const Result<Changed>& changed) {
      std::array<char, 32> expected{};
      std::snprintf(expected.data(), expected.size(), "/q/n-%010d", number);
      if (!changed.ok()) {
        const std::lock_guard lock(mutex);
        failures.push_back(changed.status().ToString());
      } else if (changed->results[0].path != expected.data()) {
        ++out_of_order;
      }
      ++answered;
    });
  };
  for (int number = 0; number < kChanges; ++number) {
    ASSERT_TRUE(Eventually([&] { return number - answered < 300; })) << "stands still after " << answered;
    if (number == kChanges / 3 || number == 2 * kChanges / 3) {
      const size_t leader = Leader();
      members_[leader].reset();
      ASSERT_NO_FATAL_FAILURE(Start(leader));
    }
    change(number);
  }
  ASSERT_TRUE(Eventually([&] { return answered == kChanges; })) << answered;
  EXPECT_TRUE(failures.empty()) << failures.size() << ", as " << failures.front();
  EXPECT_EQ(out_of_order, 0) << "a change that is made twice, or not at all, shifts the numbers of all behind it";
  const auto listing = client->Children("/q");
  ASSERT_TRUE(listing.ok()) << listing.status();
  EXPECT_EQ(listing->children.size(), static_cast<size_t>(kChanges));
}

TEST_F(NativeApiTest, AReadAtAnyCoordinatorShowsWhatWasAnsweredBefore) {
  ASSERT_NO_FATAL_FAILURE(StartAll(3));
  const auto writer = Connect(0), reader = Connect(1), other = Connect(2);
  ASSERT_EQ(writer->Change(ToCreate("/n", "0")).status(), OkStatus());
  for (int i = 1; i <= 200; ++i) {
    ASSERT_EQ(writer->Change(ToSet("/n", std::to_string(i))).status(), OkStatus());
    for (NativeClient* const one : {reader.get(), other.get()}) {
      const auto node = one->Get("/n");
      ASSERT_TRUE(node.ok()) << node.status();
      ASSERT_EQ(node->data, std::to_string(i));
      ASSERT_EQ(node->stat.version, i);
    }
  }
  EXPECT_EQ(reader->Get("/none").status().code(), Code::kNotFound);
}

TEST_F(NativeApiTest, ALargeValueIsReadWholeWhileItChangesAndCoordinatorsFail) {
  ASSERT_NO_FATAL_FAILURE(StartAll(3));
  const size_t leader = Leader();
  const auto writer = Connect(leader), reader = Connect((leader + 1) % 3);
  const auto value = [](int i) { return std::string(static_cast<size_t>(3'000'000 + i * 500'000), static_cast<char>('a' + i)); };
  ASSERT_EQ(writer->Change(ToCreate("/large", value(0))).status(), OkStatus());
  std::atomic<bool> done = false;
  std::jthread writing([&] {
    for (int i = 1; i < 10; ++i) {
      if (i == 5) members_[leader].reset();
      EXPECT_EQ(writer->Change(ToSet("/large", value(i), i - 1)).status(), OkStatus()) << "made once, and whole";
    }
    done = true;
  });
  for (bool last = false; !last;) {
    last = done;
    const auto node = reader->Get("/large");
    ASSERT_TRUE(node.ok()) << node.status();
    ASSERT_TRUE(node->data == value(node->stat.version)) << node->data.size() << " bytes of version " << node->stat.version;
  }
  EXPECT_EQ(writer->Change(ToSet("/large", std::string(18 << 20, 'x'))).status().code(), Code::kInvalidArgument);
  const std::string paths[] = {"/large", "/"};
  const auto moment = reader->Get(paths);
  ASSERT_TRUE(moment.ok()) << moment.status();
  ASSERT_EQ(moment->nodes.size(), 1u);
  EXPECT_TRUE(moment->nodes[0]->data == value(9));
}

TEST_F(NativeApiTest, ZooKeepersClientsAreToldThatAValueIsTooLargeForThem) {
  ASSERT_NO_FATAL_FAILURE(StartAll(1));
  const auto writer = Connect();
  ASSERT_EQ(writer->Change(ToCreate("/large", std::string(3 << 20, 'x'))).status(), OkStatus());
  const auto client = Client::Connect({.servers = members_[0]->client_endpoint().ToString()});
  ASSERT_TRUE(client.ok()) << client.status();
  EXPECT_EQ((*client)->Get("/large").status().code(), Code::kResourceExhausted);
  const auto stat = (*client)->Exists("/large");
  ASSERT_TRUE(stat.ok()) << "the connection goes on: " << stat.status();
  EXPECT_EQ((*stat)->data_length, 3 << 20);
}

TEST_F(NativeApiTest, WhoFollowsChangesMissesNoneWhenItsCoordinatorFails) {
  ASSERT_NO_FATAL_FAILURE(StartAll(3));
  const size_t leader = Leader(), home = (leader + 1) % 3;
  const auto writer = Connect(leader), follower = Connect(home);
  ASSERT_EQ(writer->Change(ToCreate("/f", "")).status(), OkStatus());
  const auto begin = follower->Follow({{"/f", true}}, -1, 0ms);
  ASSERT_TRUE(begin.ok()) << begin.status();
  constexpr int kNodes = 400;
  std::jthread writing([&] {
    for (int i = 0; i < kNodes; ++i) {
      if (i == kNodes / 2) members_[home].reset();
      EXPECT_EQ(writer->Change(ToCreate("/f/" + std::to_string(i), "")).status(), OkStatus());
    }
  });
  int next = 0;
  for (int64_t since = begin->up_to; next < kNodes;) {
    const auto followed = follower->Follow({{"/f", true}}, since, 5s);
    ASSERT_TRUE(followed.ok()) << followed.status();
    ASSERT_FALSE(followed->changes.empty()) << "nothing behind entry " << since;
    for (const auto& change : followed->changes) ASSERT_EQ(change.path, "/f/" + std::to_string(next++));
    since = followed->up_to;
  }
}

TEST_F(NativeApiTest, SaysThatHistoryIsGoneInsteadOfLeavingAGap) {
  ASSERT_NO_FATAL_FAILURE(StartAll(1));
  {
    const auto client = Connect();
    const std::string data(100'000, 'x');
    ASSERT_EQ(client->Change(ToCreate("/n", data)).status(), OkStatus());
    for (int i = 0; i < 40; ++i) ASSERT_EQ(client->Change(ToSet("/n", data)).status(), OkStatus());
    EXPECT_TRUE(client->Follow({{"/n"}}, 0, 0ms).ok());
    ASSERT_TRUE(Eventually([&] { return !storage::Disk::Posix().List(FolderOf(0) + "/snapshots")->empty(); }));
  }
  members_[0].reset();
  ASSERT_NO_FATAL_FAILURE(Start(0));
  const auto client = Connect();
  EXPECT_EQ(client->Follow({{"/n"}}, 0, 0ms).status().code(), Code::kNotFound);
  EXPECT_TRUE(client->Follow({{"/n"}}, -1, 0ms).ok());
}

TEST_F(NativeApiTest, ALockGoesFromOneToTheNextAndItsFenceWithIt) {
  ASSERT_NO_FATAL_FAILURE(StartAll(1));
  const auto a = Connect(), b = Connect();
  auto first = Lock::Take(*a, "/locks/deep/one", {.who = "a"});
  ASSERT_TRUE(first.ok()) << first.status();
  EXPECT_EQ(Lock::Take(*b, "/locks/deep/one", {.patience = 50ms}).status().code(), Code::kDeadlineExceeded);
  const int64_t epoch = (*first)->epoch();
  std::atomic<bool> got = false;
  std::unique_ptr<Lock> second;
  std::jthread waiting([&] {
    auto taken = Lock::Take(*b, "/locks/deep/one", {.who = "b"});
    ASSERT_TRUE(taken.ok()) << taken.status();
    second = std::move(*taken);
    got = true;
  });
  const std::string path = (*first)->path();
  const Operation guarded[] = {IfHeld(path, epoch), ToCreate("/done-by-a", "")};
  ASSERT_EQ(a->Change(guarded).status(), OkStatus());
  EXPECT_FALSE(got);
  ASSERT_EQ((*first)->Release(), OkStatus());
  waiting.join();
  ASSERT_NE(second, nullptr);
  EXPECT_GT(second->epoch(), epoch);
  const Operation late[] = {IfHeld(path, epoch), ToCreate("/late", "")};
  EXPECT_EQ(a->Change(late).status().code(), Code::kStaleEpoch);
  EXPECT_EQ(a->Get("/late").status().code(), Code::kNotFound);
  const auto why = a->Why("/locks/deep/one");
  ASSERT_TRUE(why.ok()) << why.status();
  ASSERT_EQ(why->holders.size(), 1u);
  EXPECT_EQ(why->holders[0].data, "b");
  EXPECT_EQ(why->holders[0].address, "127.0.0.1");
  ASSERT_EQ(why->past.size(), 1u) << "who gave up waiting never had it";
  EXPECT_EQ(why->past[0].end, HoldEnd::kReleased);
}

TEST_F(NativeApiTest, ALockIsKeptWhenItsCoordinatorEnds) {
  ASSERT_NO_FATAL_FAILURE(StartAll(3));
  const size_t home = Leader();
  const auto client = Connect(home);
  const auto lock = Lock::Take(*client, "/lock", {});
  ASSERT_TRUE(lock.ok()) << lock.status();
  members_[home].reset();
  const Operation guarded[] = {(*lock)->fence(), ToCreate("/after", "")};
  EXPECT_EQ(client->Change(guarded).status(), OkStatus());
  EXPECT_EQ((*lock)->Held(), OkStatus());
  const auto why = client->Why("/lock");
  ASSERT_TRUE(why.ok()) << why.status();
  ASSERT_GE(why->leaders.size(), 2u);
  EXPECT_EQ(why->leaders[0].previous, AddressOf(home));
  EXPECT_EQ(why->leaders[0].reason, LeaderReason::kHandedOver) << "it ended in order";
  EXPECT_EQ(why->leaders[1].leader, AddressOf(home));
}

TEST_F(NativeApiTest, NobodyGetsTheLockOfADeadClientBeforeItsDelayIsOver) {
  ASSERT_NO_FATAL_FAILURE(StartAll(1));
  const auto client = Connect();
  ASSERT_EQ(client->Change(ToCreate("/lock", "", CreateMode::kContainer)).status(), OkStatus());
  Mortal mortal(AddressOf(0));
  const auto node = mortal.Hold("/lock/lock-", 700);
  ASSERT_TRUE(node.ok()) << node.status();
  const auto lock = Lock::Take(*client, "/lock", {.patience = 20s});
  ASSERT_TRUE(lock.ok()) << lock.status();
  const auto why = client->Why("/lock");
  ASSERT_TRUE(why.ok()) << why.status();
  ASSERT_EQ(why->past.size(), 1u);
  EXPECT_EQ(why->past[0].path, *node);
  EXPECT_EQ(why->past[0].end, HoldEnd::kExpired);
  EXPECT_EQ(why->past[0].silent_ms, 300);
  EXPECT_GE(why->past[0].free_ms - why->past[0].ended_ms, 700);
  EXPECT_EQ(why->holders[0].since_ms, why->past[0].free_ms);
}

TEST_F(NativeApiTest, WhoKnowsASessionsIdCannotSpeakForIt) {
  ASSERT_NO_FATAL_FAILURE(StartAll(1));
  const auto client = Connect();
  Mortal stranger(AddressOf(0));
  const auto close = [&](const std::string& password) {
    return stranger.calls
        .CallBlocking(stranger.home, kNativeChange,
                      [&](wire::ChangeRequest::Builder request) {
                        request.setSession(client->session());
                        request.setPassword(kj::arrayPtr(reinterpret_cast<const kj::byte*>(password.data()), password.size()));
                        request.setClose(true);
                      })
        .status();
  };
  EXPECT_EQ(close("").code(), Code::kPermissionDenied);
  EXPECT_EQ(close(std::string(16, '\0')).code(), Code::kPermissionDenied);
  EXPECT_EQ(client->Change(ToCreate("/still-here", "")).status(), OkStatus());
}

TEST_F(NativeApiTest, WhatIsUnderWayWhenTheSessionEndsHearsOfIt) {
  ASSERT_NO_FATAL_FAILURE(StartAll(1));
  const auto client = Connect();
  ASSERT_EQ(client->Change(ToCreate("/n", "")).status(), OkStatus());
  std::atomic<int> good = 0, ended = 0, other = 0;
  const Operation operation = ToSet("/n", "x");
  std::jthread ending([&] {
    ASSERT_TRUE(Eventually([&] { return good > 100; }));
    members_[0].reset();
    std::filesystem::remove_all(FolderOf(0));
    ASSERT_NO_FATAL_FAILURE(Start(0));  // knows of no session
  });
  int asked = 0;
  const auto ask = [&] {
    for (int i = 0; i < 50; ++i, ++asked) {
      client->Change(std::span(&operation, 1), [&](const Result<Changed>& changed) {
        ++(changed.ok() ? good : changed.status().code() == Code::kFailedPrecondition ? ended : other);
      });
    }
    return ended > 0;
  };
  EXPECT_TRUE(Eventually(ask)) << "the session has not ended";
  ask();
  EXPECT_TRUE(Eventually([&] { return good + ended + other == asked; }));
  EXPECT_EQ(other, 0);
}

TEST_F(NativeApiTest, AClientWhoseSessionHasEndedSaysSo) {
  ASSERT_NO_FATAL_FAILURE(StartAll(1));
  const auto client = Connect(0, 2s);
  EXPECT_TRUE(Eventually([&] { return client->Alive().ok(); }));
  members_[0].reset();
  EXPECT_TRUE(Eventually([&] { return !client->Alive().ok(); })) << "nobody confirms it";
}

}  // namespace
}  // namespace tusk::coordination
