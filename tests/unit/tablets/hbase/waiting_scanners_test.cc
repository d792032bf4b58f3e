#include "tablets/hbase/rpc/waiting_scanners.h"

#include <gtest/gtest.h>

namespace tusk::tablets::hbase {

// The server's own is not linked, and the table never looks into one.
struct RegionScanner {};

namespace {

WaitingScanners::Entry EntryOfAnn(uint64_t id, size_t bytes, Duration since = {}) {
  return {id, "ann", std::make_shared<RegionScanner>(), bytes, TimePoint() + since};
}

TEST(WaitingScanners, AScannerIsTakenOnceAndOnlyByItsUser) {
  WaitingScanners scanners;
  scanners.Keep(EntryOfAnn(1, 0));
  EXPECT_EQ(scanners.Take(1, "bob"), nullptr);
  EXPECT_NE(scanners.Take(1, "ann"), nullptr);
  EXPECT_EQ(scanners.Take(1, "ann"), nullptr);
}

TEST(WaitingScanners, TheOldestMakesRoomForBytes) {
  WaitingScanners scanners;
  for (const uint64_t id : {1, 2, 3}) scanners.Keep(EntryOfAnn(id, WaitingScanners::kMaxBytes / 2));
  EXPECT_EQ(scanners.Take(1, "ann"), nullptr);
  EXPECT_NE(scanners.Take(3, "ann"), nullptr);
  scanners.Keep(EntryOfAnn(3, WaitingScanners::kMaxBytes / 2));
  EXPECT_NE(scanners.Take(2, "ann"), nullptr);
}

TEST(WaitingScanners, TheOldestMakesRoomForMoreScanners) {
  WaitingScanners scanners;
  for (uint64_t id = 0; id <= WaitingScanners::kMaxScanners; ++id) scanners.Keep(EntryOfAnn(id, 0));
  EXPECT_EQ(scanners.Take(0, "ann"), nullptr);
  EXPECT_NE(scanners.Take(1, "ann"), nullptr);
}

TEST(WaitingScanners, OneThatHasWaitedTooLongIsDropped) {
  WaitingScanners scanners;
  scanners.Keep(EntryOfAnn(1, 0));
  scanners.Keep(EntryOfAnn(2, 0, std::chrono::minutes(1)));
  scanners.Keep(EntryOfAnn(3, 0, WaitingScanners::kMaxPause + std::chrono::seconds(1)));
  EXPECT_EQ(scanners.Take(1, "ann"), nullptr);
  EXPECT_NE(scanners.Take(2, "ann"), nullptr);
}

}  // namespace
}  // namespace tusk::tablets::hbase
