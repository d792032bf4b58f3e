#include "sqlgateway/execution/warehouse/properties/numeric_scales.h"

#include <gtest/gtest.h>

namespace tusk::sql::warehouse {
namespace {

bool MayUseScalesOfPrice(const std::string& stats) {
  tables::DataFile file;
  file.stats = stats;
  return MayUseScales(file, "_tusk_scale_price");
}

TEST(NumericScales, AreSkippedOnlyIfTheStatisticsShowThatAFileHasNone) {
  EXPECT_FALSE(MayUseScalesOfPrice(R"({"numRecords":2})"));
  EXPECT_FALSE(MayUseScalesOfPrice(R"({"numRecords":2,"tuskScales":["_tusk_scale_prices"]})"));
  EXPECT_FALSE(MayUseScalesOfPrice(R"({"numRecords":2,"tightBounds":false,"tuskScales":[]})"));
  EXPECT_TRUE(MayUseScalesOfPrice(R"({"numRecords":2,"tuskScales":["_tusk_scale_price"]})"));
  EXPECT_TRUE(MayUseScalesOfPrice(""));
}

TEST(NumericScales, AreReadIfAnotherWriterHasAddedADeletionVector) {
  EXPECT_TRUE(MayUseScalesOfPrice(R"({"numRecords":2,"tightBounds":false})"));
}

}  // namespace
}  // namespace tusk::sql::warehouse
