#include "dfs/shell/in_flight.h"

#include <gtest/gtest.h>

#include <latch>

namespace tusk::dfs::shell {
namespace {

TEST(InFlight, OverlapsFilesAndReportsThemInOrder) {
  std::string reported;
  std::latch all_running(InFlight::kMaxFiles);
  InFlight files;
  for (size_t i = 0; i < InFlight::kSequentialFiles + InFlight::kMaxFiles; ++i) {
    files.Add({std::to_string(i)}, [&, i] {
      if (i >= InFlight::kSequentialFiles) all_running.arrive_and_wait();
      return [&reported, i] { reported += static_cast<char>('a' + i); };
    });
  }
  files.Drain();
  EXPECT_EQ(reported, "abcdefghijklmnopqrstuvwx");
}

TEST(InFlight, FinishesEarlierWorkOnTheSamePathFirst) {
  int reported = 0;
  InFlight files;
  for (int i = 0; i < 40; ++i) {
    files.Add({std::to_string(i), "/destination"}, [&] { return [&reported] { ++reported; }; });
    EXPECT_GE(reported, i);
  }
}

}  // namespace
}  // namespace tusk::dfs::shell
