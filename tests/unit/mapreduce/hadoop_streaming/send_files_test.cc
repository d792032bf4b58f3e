#include "mapreduce/hadoop_streaming/send_files.h"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>

#include "tests/harness/fake_file_system.h"
#include "tests/harness/temporary_folder.h"

namespace tusk::mr {
namespace {

TEST(SendFiles, PacksADirectoryWithTarAndNotWithAFileOfThatName) {
  const testing::TemporaryFolder folder;
  const std::filesystem::path before = std::filesystem::current_path();
  std::filesystem::current_path(folder.path());
  std::filesystem::create_directory("data");
  std::ofstream("data/file") << "bytes";
  std::ofstream("tar") << "#!/bin/sh\nexit 3\n";
  testing::FakeFileSystem fs;
  StreamingCommand command;
  command.files = {{.name = "data", .path = "data"}};
  const Status sent = SendFiles(fs, "/staging", &command);
  EXPECT_EQ(std::filesystem::status("tar").permissions() & std::filesystem::perms::owner_exec, std::filesystem::perms::none);
  std::filesystem::current_path(before);
  EXPECT_TRUE(sent.ok()) << sent;
  EXPECT_TRUE(command.files[0].archive);
}

}  // namespace
}  // namespace tusk::mr
