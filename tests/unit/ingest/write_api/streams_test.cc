#include "ingest/write_api/streams.h"

#include <gtest/gtest.h>

namespace tusk::sql::ingest {
namespace {

constexpr StreamId kDefault{0}, kCommitted{1}, kPending{2}, kBuffered{3}, kUnknown{9};

// Each has three rows.
class StateTable : public ::testing::Test {
 protected:
  StateTable() {
    for (const StreamId id : {kCommitted, kPending, kBuffered}) {
      Do(Create{id, static_cast<StreamType>(id.value())});
      Do(Rows(id, 0));
    }
  }
  static Append Rows(StreamId id, std::optional<int64_t> offset) { return {id, offset, {.entries = "", .count = 3}}; }

  // "CODE/REASON" of a refusal, also of one stream of a commit; else the answer's number, with "!" where something is written.
  std::string Do(const Request& request) {
    const Streams::Decision decision = streams_.Decide(request, now_ms_);
    if (decision.record) streams_.Apply(*decision.record, frame_ += 100);
    const auto& errors = decision.answer.stream_errors;
    const auto refusal = errors.empty() ? decision.answer.refusal : errors.begin()->second;
    EXPECT_FALSE(refusal && decision.record);
    if (refusal) return std::to_string(static_cast<int>(refusal->kind)) + "/" + std::to_string(static_cast<int>(refusal->reason));
    return std::to_string(decision.answer.number) + (decision.record ? "!" : "");
  }
  rowlog::Stream Of(StreamId id) const { return streams_.Decide(Get{id}, now_ms_).answer.stream; }

  Streams streams_{4};
  int64_t now_ms_ = 1000;
  rowlog::Position frame_ = 0;
};

TEST_F(StateTable, ACreatedStreamTakesRowsAtItsEndAlone) {
  for (const StreamId id : {kCommitted, kPending, kBuffered}) {
    EXPECT_EQ(Do(Rows(id, 2)), "6/8");
    EXPECT_EQ(Do(Rows(id, 4)), "11/9");
    EXPECT_EQ(Do(Rows(id, -1)), "3/0");
    EXPECT_EQ(Do(Rows(id, 3)), "3!");
    EXPECT_EQ(Do(Rows(id, {})), "6!");
    EXPECT_EQ(Of(id).visible, id == kCommitted ? 9 : 0);
    EXPECT_EQ(Do(Finalize{id}), "9!");
    EXPECT_EQ(Do(Finalize{id}), "9");
    EXPECT_EQ(Do(Rows(id, 9)), "3/6");
  }
}

TEST_F(StateTable, TheDefaultStreamHasNoOffsetsAndNoEnd) {
  EXPECT_EQ(Do(Rows(kDefault, {})), "0!");
  EXPECT_EQ(Do(Rows(kDefault, 0)), "3/0");
  EXPECT_EQ(Do(Finalize{kDefault}), "3/4");
}

TEST_F(StateTable, AFlushShowsTheRowsOfABufferedStreamUpToAndWithItsOffset) {
  for (const StreamId id : {kDefault, kCommitted, kPending}) EXPECT_EQ(Do(Flush{id, 0}), "3/4");
  EXPECT_EQ(Do(Flush{kBuffered, 3}), "11/0");
  EXPECT_EQ(Do(Flush{kBuffered, 1}), "0!");
  EXPECT_EQ(Of(kBuffered).visible, 2);
  EXPECT_EQ(Do(Flush{kBuffered, 1}), "0");
  Do(Finalize{kBuffered});
  EXPECT_EQ(Do(Flush{kBuffered, 2}), "3/6");
  EXPECT_TRUE(Of(kBuffered).extents.empty());
}

TEST_F(StateTable, ACommitIsOfFinalizedPendingStreamsAllOrNoneAndOnce) {
  EXPECT_EQ(Do(Commit{{kPending}}), "3/5");
  Do(Finalize{kPending});
  for (const StreamId id : {kDefault, kCommitted, kBuffered}) EXPECT_EQ(Do(Commit{{kPending, id}}), "3/4");
  EXPECT_EQ(Do(Commit{{kPending, kUnknown}}), "5/3");
  EXPECT_EQ(Of(kPending).visible, 0);
  EXPECT_EQ(Do(Commit{{kPending, kPending}}), "1000!");
  EXPECT_EQ(Of(kPending).visible, 3);
  EXPECT_EQ(Do(Commit{{kPending}}), "3/2");
}

TEST_F(StateTable, AnUnknownStreamIsNotFound) {
  for (const Request& request : std::vector<Request>{Get{kUnknown}, Rows(kUnknown, 0), Finalize{kUnknown}, Flush{kUnknown, 0}})
    EXPECT_EQ(Do(request), "5/3");
}

TEST_F(StateTable, StreamsThatHaveEndedOrExpiredMakeRoomForNewOnes) {
  now_ms_ = 2000;
  EXPECT_EQ(Do(Create{StreamId(4)}), "0!");
  EXPECT_EQ(Do(Create{StreamId(5)}), "9/0");
  Do(Finalize{kCommitted});
  EXPECT_EQ(Do(Create{StreamId(5)}), "0!");
  streams_.ForgetUnusedSince(1500);
  EXPECT_EQ(std::pair(streams_.size(), streams_.active()), std::pair(size_t{3}, size_t{2}));
}

TEST_F(StateTable, FlushesThatLagBehindDoNotReadTheWholeStreamEachTime) {
  for (int64_t end = 3; end < 3000; end += 3) {
    Do(Rows(kBuffered, end));
    Do(Flush{kBuffered, end - 2});
  }
  EXPECT_LT(frame_ - Of(kBuffered).extents.front().first, 1000);
}

}  // namespace
}  // namespace tusk::sql::ingest
