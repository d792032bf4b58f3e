#include "ingest/databases/capture/enum_types.h"

#include <gtest/gtest.h>

namespace tusk::databases::capture {
namespace {

TEST(EnumLabels, HaveTheOrderOfTheSourceAndKeepFormerOnesInTheirPlaces) {
  using Labels = std::vector<std::string>;
  EXPECT_EQ(MergeLabels({"low", "high"}, {"low", "mid", "high"}), (Labels{"low", "mid", "high"}));
  EXPECT_EQ(MergeLabels({"low", "mid", "high"}, {"low", "medium", "high"}), (Labels{"low", "mid", "medium", "high"}));
  EXPECT_EQ(MergeLabels({"none", "a", "b"}, {"b", "a"}), (Labels{"none", "b", "a"}));
}

}  // namespace
}  // namespace tusk::databases::capture
