#include "ingest/load/load_once.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "common/base/try.h"
#include "common/storage/memory_disk.h"
#include "ingest/load/load_state.h"
#include "tests/harness/fake_ingest_service.h"

namespace tusk::sql::load {
namespace {

struct Loading {
  explicit Loading(uint64_t seed = 1) : server(std::make_shared<testing::FakeIngestService>(seed)), disk(seed) {
    steps.add_rows = [this](RowWriter& writer) {
      for (size_t i = 0; i < rows.size(); ++i) {
        if (i == ends_at) return Cancelled("killed");
        TUSK_TRY(writer.Add(rows[i]));
        TUSK_TRY(writer.Flush());
      }
      return OkStatus();
    };
  }
  // Without patience any failure ends a run, as a kill would.
  Result<LoadResult> Run() { return LoadOnce(IngestClient(server, std::chrono::milliseconds(-1)), disk, steps); }
  void RunAndEndAt(size_t row) {
    ends_at = row;
    ASSERT_EQ(Run().status().code(), Code::kCancelled);
    ends_at = SIZE_MAX;
  }

  const std::shared_ptr<testing::FakeIngestService> server;
  storage::ForgetfulDisk disk;
  std::vector<std::string> rows{"a", "b", "c", "d"};
  size_t ends_at = SIZE_MAX;
  LoadSteps steps{"t", "same", "/state", true, false, {}, [](const auto&) { return InvalidArgument("refused"); }};
};

TEST(LoadOnce, ShowsAllRowsOrNoneAndEachOnceWhereverItsRunsEnd) {
  for (uint64_t seed = 1; seed <= 300; ++seed) {
    SCOPED_TRACE("seed " + std::to_string(seed));
    Random random(seed);
    Loading loading(seed);
    loading.steps.can_repeat = seed % 2 == 0;
    loading.server->fails_one_in = 5;
    for (int run = 0; run < 15; ++run) {
      loading.disk.FailNextSyncs(random.OneIn(5));
      const bool is_done = loading.Run().ok();
      if (is_done || !loading.server->Rows().empty()) {
        ASSERT_EQ(loading.server->Rows(), loading.rows);
      }
      loading.disk.PowerCut();
    }
    loading.disk.FailNextSyncs(0);
    loading.server->fails_one_in = 0;
    ASSERT_EQ(loading.Run().value().rows, 4);
    ASSERT_EQ(loading.server->Rows(), loading.rows);
  }
}

TEST(LoadOnce, SendsOnlyWhatHasNotArrived) {
  Loading loading;
  loading.RunAndEndAt(3);
  EXPECT_EQ(loading.Run()->rows_before, 3);
  EXPECT_EQ(loading.server->rows_sent, 4u);
}

TEST(LoadOnce, BeginsAnewIfItsRowsMayBeOthersOrItsStreamHasExpired) {
  for (const auto change : std::initializer_list<void (*)(Loading&)>{
           [](Loading& one) { one.steps.identity = "other"; }, [](Loading& one) { one.steps.can_repeat = false; },
           [](Loading& one) { one.server->streams[0].expired = true; }}) {
    Loading loading;
    loading.RunAndEndAt(2);
    loading.rows[0] = "new";
    change(loading);
    ASSERT_TRUE(loading.Run().ok());
    EXPECT_EQ(loading.server->Rows(), loading.rows);
  }
}

TEST(LoadOnce, LoadsTheSameAgainOnlyIfItIsTold) {
  Loading loading;
  EXPECT_FALSE(loading.Run()->was_done);
  loading.server->streams[0].expired = true;
  EXPECT_TRUE(loading.Run()->was_done);
  loading.steps.again = true;
  EXPECT_FALSE(loading.Run()->was_done);
  EXPECT_EQ(loading.server->Rows().size(), 8u);
}

TEST(LoadOnce, DoesNotGuessWhetherAForgottenStreamWasCommitted) {
  Loading loading;
  loading.server->streams.push_back({.expired = true});
  const LoadState state{"same", "t/streams/0", LoadState::Phase::kCommitting};
  ASSERT_TRUE(storage::WriteFileAtomically(loading.disk, "/state", EncodeLoadState(state)).ok());
  EXPECT_THAT(loading.Run().status().message(), ::testing::HasSubstr("say --again"));
  loading.steps.again = true;
  EXPECT_EQ(loading.Run()->rows, 4);
}

TEST(LoadOnce, CompletesItsCommitAlsoIfItWasToLoadAgain) {
  Loading loading;
  loading.steps.again = true;
  ASSERT_TRUE(loading.Run().ok());
  const LoadState state{"same", "t/streams/0", LoadState::Phase::kCommitting};
  ASSERT_TRUE(storage::WriteFileAtomically(loading.disk, "/state", EncodeLoadState(state)).ok());
  ASSERT_TRUE(loading.Run().ok());
  EXPECT_EQ(loading.server->Rows(), loading.rows);
}

TEST(LoadOnce, DoesNotOverwriteAFileThatIsNoState) {
  Loading loading;
  ASSERT_TRUE(storage::WriteFileAtomically(loading.disk, "/state", "id,name\n").ok());
  EXPECT_EQ(loading.Run().status().code(), Code::kCorruption);
}

}  // namespace
}  // namespace tusk::sql::load
