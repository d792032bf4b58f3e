#include "mapreduce/tasktracker/resource_policy.h"

#include <gtest/gtest.h>

namespace tusk::mr::tasktracker {
namespace {

TEST(TaskDirectories, AreAbsoluteAndApart) {
  EXPECT_EQ(ParseTaskDirectories("/a/tusk/, /ab//tusk,").value(), std::vector<std::string>({"/a/tusk", "/ab/tusk"}));
  for (const char* wrong : {"", ",", "/a,b", "/a,/a/", "/a/b,/a", "[SSD]/a"}) {
    EXPECT_EQ(ParseTaskDirectories(wrong).status().code(), Code::kInvalidArgument) << wrong;
  }
}

TEST(DiskRotation, FollowsFreeSpaceAndSkipsFullDisks) {
  DiskRotation rotation;
  std::string order;
  for (int i = 0; i < 7; ++i) order += static_cast<char>('a' + rotation.Next(std::vector<uint64_t>{501, 101, 100, 0}).value());
  // This is nginx's own example for the weights 5, 1 and 1.
  EXPECT_EQ(order, "aabacaa");
  EXPECT_EQ(rotation.Next(std::vector<uint64_t>{0, 0, 0, 0}), std::nullopt);
}

TEST(GrowthMeter, FindsTheAttemptThatGrewAndNotTheLargest) {
  const AttemptId steady{{"job_1_0001"}}, leaking{{"job_1_0002"}};
  GrowthMeter meter;
  TimePoint now{};
  for (int second = 0; second < 600; ++second) meter.Sample(now += std::chrono::seconds(1), {{steady, 10'000}});
  EXPECT_FALSE(meter.FindGrower(100).has_value());
  for (uint64_t bytes = 0; bytes <= 3000; bytes += 100) {
    meter.Sample(now += std::chrono::seconds(1), {{steady, 10'000}, {leaking, bytes}});
  }
  EXPECT_EQ(meter.FindGrower(100).value().attempt, leaking);
  EXPECT_EQ(meter.FindGrower(100).value().bytes, 3000u);
  meter.Sample(now, {{steady, 10'000}});
  EXPECT_FALSE(meter.FindGrower(100).has_value());
}

}  // namespace
}  // namespace tusk::mr::tasktracker
