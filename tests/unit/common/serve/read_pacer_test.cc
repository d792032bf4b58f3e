#include "common/serve/read_pacer.h"

#include <gtest/gtest.h>

namespace tusk::serve {
namespace {

constexpr size_t kPacedShare = 80'000;

// The pacer is a copy, so the reads have no lasting effect.
size_t ReadsAtOnce(ReadPacer pacer, size_t unsent_bytes = 0) {
  size_t reads = 0;
  while (reads < 1000 && pacer.TryBegin(unsent_bytes)) ++reads;
  return reads;
}

void ReadOne(ReadPacer& pacer, size_t reply_bytes) {
  ASSERT_TRUE(pacer.TryBegin(0));
  pacer.End(reply_bytes);
}

TEST(ReadPacer, AllowsMoreReadsAfterSmallReplies) {
  ReadPacer pacer(kPacedShare);
  EXPECT_EQ(ReadsAtOnce(pacer), 8U);
  for (int read = 0; read < 100; ++read) ReadOne(pacer, 10);
  EXPECT_EQ(ReadsAtOnce(pacer), ReadPacer::kMaxReads);
}

TEST(ReadPacer, AllowsOnlyAsManyLargeRepliesAsFitBesideTheUnsentOnes) {
  ReadPacer pacer(kPacedShare);
  ReadOne(pacer, 20'000);
  EXPECT_EQ(ReadsAtOnce(pacer), 4U);
  EXPECT_EQ(ReadsAtOnce(pacer, 30'000), 2U);
  EXPECT_EQ(ReadsAtOnce(pacer, 70'000), 0U);
}

TEST(ReadPacer, GoesOnAfterAReplyThatExceedsTheShare) {
  ReadPacer pacer(kPacedShare);
  ReadOne(pacer, 2 * kPacedShare);
  EXPECT_EQ(ReadsAtOnce(pacer, 1000), 1U);
}

}  // namespace
}  // namespace tusk::serve
