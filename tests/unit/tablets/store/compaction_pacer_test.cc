#include "tablets/store/compaction_pacer.h"

#include <gtest/gtest.h>

namespace tusk::tablets {
namespace {

using namespace std::chrono_literals;

TEST(CompactionPacer, PausesOnlyAfterASliceThatWasPreempted) {
  CompactionPacer pacer;
  EXPECT_EQ(pacer.PauseAfter({50ms, 7}), 0ms);
  EXPECT_EQ(pacer.PauseAfter({51ms, 7}), 0ms);
  EXPECT_EQ(pacer.PauseAfter({52ms, 9}), 3ms);
  EXPECT_EQ(pacer.PauseAfter({53ms, 9}), 0ms);
}

TEST(CompactionPacer, ASliceThatDropsMuchGarbageCausesNoLongPause) {
  CompactionPacer pacer;
  EXPECT_EQ(pacer.PauseAfter({0ms, 0}), 0ms);
  EXPECT_EQ(pacer.PauseAfter({5s, 100}), 20ms);
}

}  // namespace
}  // namespace tusk::tablets
