#include "sqlgateway/execution/warehouse/spill_folder.h"

#include <gtest/gtest.h>

#include <filesystem>

#include "tests/harness/temporary_folder.h"

namespace tusk::sql::warehouse {
namespace {

TEST(SpillFolder, RemovesOnlyThoseThatNobodyUses) {
  const testing::TemporaryFolder scratch;
  const std::string parent = scratch.path();
  const SpillFolder used(parent);
  const std::string abandoned = parent + "/tusk-sql-spill.killed", foreign = parent + "/tusk-sql-notes";
  for (const std::string& folder : {used.path(), abandoned, foreign}) std::filesystem::create_directories(folder + "/1");
  const std::string ended = SpillFolder(parent).path();
  EXPECT_FALSE(ended.empty());
  EXPECT_FALSE(std::filesystem::exists(ended));
  EXPECT_FALSE(std::filesystem::exists(abandoned));
  EXPECT_TRUE(std::filesystem::exists(used.path() + "/1"));
  EXPECT_TRUE(std::filesystem::exists(foreign + "/1"));
}

}  // namespace
}  // namespace tusk::sql::warehouse
