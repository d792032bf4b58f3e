// The first request of a command, to a single NameNode that runs but does not serve yet.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <atomic>

#include "common/rpc/leader_method.h"
#include "common/rpc/server.h"
#include "dfs/client/file_system.h"
#include "dfs/protocol/methods.h"

namespace tusk::dfs {
namespace {

using std::chrono::milliseconds;
using ::testing::HasSubstr;

constexpr char kStartingAnswer[] = "the NameNode is starting or stopping";

class FirstRequest : public ::testing::Test {
 protected:
  // The NameNode answers its first `refusals` requests with `refusal`.
  void StartNameNode(int refusals, const Status& refusal) {
    server_.Handle(kMkdirs, [this, refusals, refusal](const rpc::CallContext&, auto, auto) -> Task<Status> {
      if (++requests_ <= refusals) co_return refusal;
      co_return OkStatus();
    });
    server_.Handle(rpc::kFindLeader, [](const rpc::CallContext&, auto, auto) -> Task<Status> { co_return OkStatus(); });
    ASSERT_EQ(server_.Start({"127.0.0.1", 0}), OkStatus());
    options_.namenode = {"127.0.0.1", server_.port()};
  }

  Status MakeDirectory(milliseconds first_contact, milliseconds timeout) {
    options_.wait_out_safe_mode = false;
    options_.first_contact = first_contact;
    options_.timeout = timeout;
    const auto fs = FileSystem::Connect(options_);
    return fs.ok() ? (*fs)->Mkdirs("/directory", true) : fs.status();
  }

  std::atomic<int> requests_ = 0;
  ClientOptions options_;
  LoopThread loop_{"namenode"};
  rpc::Server server_{loop_, {}};
};

TEST_F(FirstRequest, IsRepeatedUntilTheNameNodeServes) {
  StartNameNode(12, AskAgain(kStartingAnswer));
  EXPECT_EQ(MakeDirectory(milliseconds(60'000), milliseconds(60'000)), OkStatus());
  EXPECT_EQ(requests_, 13);
}

TEST_F(FirstRequest, OutlastsTheShortDeadlineBecauseTheNameNodeAnswers) {
  StartNameNode(32, AskAgain(kStartingAnswer));
  EXPECT_EQ(MakeDirectory(milliseconds(500), milliseconds(60'000)), OkStatus());
}

TEST_F(FirstRequest, EndsWithTheNameNodesReasonAfterTheTimeout) {
  StartNameNode(1'000'000, AskAgain(kStartingAnswer));
  EXPECT_THAT(MakeDirectory(milliseconds(500), milliseconds(1500)).message(), HasSubstr("is starting"));
}

TEST_F(FirstRequest, IsNotHeldUpByAnObstacleThatLasts) {
  StartNameNode(12, Unavailable("no DataNode is alive"));
  EXPECT_THAT(MakeDirectory(milliseconds(60'000), milliseconds(60'000)).message(), HasSubstr("no DataNode is alive"));
}

TEST_F(FirstRequest, WaitsForTheBlockReportsOfAStart) {
  StartNameNode(2, Status(Code::kSafeMode, Reason::kAwaitingBlockReports, "0 of 4 blocks are reported"));
  EXPECT_EQ(MakeDirectory(milliseconds(60'000), milliseconds(60'000)), OkStatus());
}

TEST_F(FirstRequest, IsRefusedAtOnceInAnOperatorsSafeMode) {
  StartNameNode(1, Status(Code::kSafeMode, "an operator turned safe mode on"));
  EXPECT_EQ(MakeDirectory(milliseconds(60'000), milliseconds(60'000)).code(), Code::kSafeMode);
}

TEST_F(FirstRequest, FailsWithoutWaitingIfNoNameNodeRuns) {
  StartNameNode(0, OkStatus());
  server_.Stop();
  EXPECT_THAT(MakeDirectory(milliseconds(3'000'000), milliseconds(3'600'000)).message(), HasSubstr("cannot be reached"));
}

}  // namespace
}  // namespace tusk::dfs
