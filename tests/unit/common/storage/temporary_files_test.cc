#include "common/storage/temporary_files.h"

#include <gtest/gtest.h>
#include <unistd.h>

#include <cstdlib>
#include <filesystem>
#include <string>

#include "tests/harness/temporary_folder.h"

namespace tusk::storage {
namespace {

TEST(TemporaryDirectory, RemovesOnlyThoseThatNobodyUses) {
  const testing::TemporaryFolder scratch;
  const std::string parent = scratch.path();
  const TemporaryDirectory used = *TemporaryDirectory::Make("spill.", parent);
  const std::string abandoned = parent + "/spill.killed", foreign = parent + "/spill-notes";
  for (const std::string& folder : {used.path(), abandoned, foreign}) std::filesystem::create_directories(folder + "/1");
  const std::string ended = TemporaryDirectory::Make("spill.", parent)->path();
  EXPECT_FALSE(ended.empty());
  EXPECT_FALSE(std::filesystem::exists(ended));
  TemporaryDirectory::RemoveAbandoned("spill.", parent);
  EXPECT_FALSE(std::filesystem::exists(abandoned));
  EXPECT_TRUE(std::filesystem::exists(used.path() + "/1"));
  EXPECT_TRUE(std::filesystem::exists(foreign + "/1"));
}

TEST(TemporaryFiles, LieWhereTmpdirSaysAndAnErrorNamesIt) {
  const testing::TemporaryFolder scratch;
  const std::string before = TemporaryParent(), parent = std::filesystem::canonical(scratch.path());
  ::setenv("TMPDIR", parent.c_str(), 1);
  std::FILE* const stream = OpenUnnamedStream();
  EXPECT_TRUE(TemporaryDirectory::Make("d")->path().starts_with(parent + "/d"));
  ::setenv("TMPDIR", (parent + "/missing").c_str(), 1);
  const Status failure = OpenUnnamedFile().status();
  ::setenv("TMPDIR", before.c_str(), 1);

  ASSERT_NE(stream, nullptr);
  EXPECT_EQ(std::filesystem::read_symlink("/proc/self/fd/" + std::to_string(::fileno(stream))).parent_path(), parent);
  EXPECT_TRUE(std::filesystem::is_empty(parent));
  std::fclose(stream);
  EXPECT_EQ(failure.code(), Code::kIoError);
  EXPECT_NE(failure.message().find(parent + "/missing"), std::string::npos) << failure;
}

}  // namespace
}  // namespace tusk::storage
