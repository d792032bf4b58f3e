#include "dfs/shell/glob.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/harness/fake_file_system.h"
#include "tests/harness/java_answers/answers.h"

namespace tusk::dfs::shell {
namespace {

using ::testing::ElementsAre;

std::vector<std::string> Paths(FileSystem& fs, const std::string& pattern) {
  std::vector<std::string> paths;
  auto files = ExpandGlob(fs, pattern);
  if (!files.ok()) return {files.status().ToString()};
  for (const FileStatus& file : *files) paths.push_back(file.path);
  return paths;
}

TEST(Glob, SkipsADanglingSymlinkButNotOneThatCannotBeLookedUp) {
  testing::FakeFileSystem fs;
  fs.Put("/in/a/x", "x");
  ASSERT_TRUE(fs.CreateSymlink("/gone", "/in/b", false).ok());
  EXPECT_THAT(Paths(fs, "/in/*/x"), ElementsAre("/in/a/x"));
  fs.SetFault([](std::string_view, const std::string& path) { return path == "/gone" ? Unavailable("no answer") : OkStatus(); });
  EXPECT_EQ(ExpandGlob(fs, "/in/*/x").status().code(), Code::kUnavailable);
}

TEST(Glob, FindsFilesOrderedByPath) {
  testing::FakeFileSystem fs;
  for (const char* path : {"/in/b.txt", "/in/a.txt", "/in/c.log", "/out/2024/a.txt", "/out/2025/a.txt"}) fs.Put(path, "x");
  EXPECT_THAT(Paths(fs, "/in/*.txt"), ElementsAre("/in/a.txt", "/in/b.txt"));
  EXPECT_THAT(Paths(fs, "/out/*/a.txt"), ElementsAre("/out/2024/a.txt", "/out/2025/a.txt"));
  EXPECT_THAT(Paths(fs, "/*/*"), ElementsAre("/in/a.txt", "/in/b.txt", "/in/c.log", "/out/2024", "/out/2025"));
  EXPECT_THAT(Paths(fs, "/{in,in,out}"), ElementsAre("/in", "/out"));
  EXPECT_THAT(Paths(fs, "/in/a.txt"), ElementsAre("/in/a.txt"));
  EXPECT_EQ(ExpandGlob(fs, "/in/*.none").status().code(), Code::kNotFound);
  EXPECT_EQ(ExpandGlob(fs, "/none").status().code(), Code::kNotFound);
  EXPECT_EQ(ExpandGlob(fs, "in/*").status().code(), Code::kInvalidArgument);
}

TEST(ShellPatterns, MatchAsInHadoop) {
  tusk::testing::FakeFileSystem fs;
  for (const std::string name : java_answers::kFileNames) fs.Put("/in/" + name, "x");
  for (const auto& row : java_answers::kGlobs) {
    std::multiset<std::string> paths;
    if (const auto found = ExpandGlob(fs, std::string("/in/") + row.pattern); found.ok()) {
      for (const auto& file : *found) paths.insert(file.path);
    }
    EXPECT_EQ(java_answers::Answer(paths), row.names) << row.pattern;
  }
}

}  // namespace
}  // namespace tusk::dfs::shell
