#include "common/storage/private_files.h"

#include <gtest/gtest.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <string>

#include "tests/harness/temporary_folder.h"

namespace tusk::storage {
namespace {

constexpr uid_t kOtherAccount = 65534;

class PrivateFiles : public ::testing::Test {
 protected:
  ~PrivateFiles() override { ::umask(umask_); }

  std::string At(const std::string& name) const { return scratch_.path() + "/" + name; }
  void MakeDirectory(const std::string& name, mode_t mode) const {
    std::filesystem::create_directories(At(name));
    ASSERT_EQ(::chmod(At(name).c_str(), mode), 0);
  }
  void MakeFile(const std::string& name) const { std::ofstream(At(name)) << "x"; }
  mode_t ModeOf(const std::string& name) const {
    struct stat facts {};
    return ::stat(At(name).c_str(), &facts) == 0 ? facts.st_mode & 07777 : 0;
  }
  Status Make(const std::string& name) const { return MakePrivateDirectory(At(name), {.closed = {"log", "*.seg"}}); }

 private:
  const mode_t umask_ = ::umask(0);
  const testing::TemporaryFolder scratch_;
};

TEST_F(PrivateFiles, ANewDirectoryIsPrivateUnderAnyUmaskAndItsParentsCanBePassed) {
  for (const mode_t umask : {0U, 022U, 077U}) {
    ::umask(umask);
    const std::string parent = std::to_string(umask);
    ASSERT_EQ(Make(parent + "/data/"), OkStatus());
    EXPECT_EQ(ModeOf(parent + "/data"), 0700U);
    EXPECT_EQ(ModeOf(parent), 0711U);
  }
}

TEST_F(PrivateFiles, AnExistingDirectoryIsClosedWithItsEntries) {
  for (const char* name : {"data", "data/log", "data/lost+found"}) MakeDirectory(name, 0755);
  MakeFile("data/1.seg.tmp");
  ASSERT_EQ(Make("data"), OkStatus());
  EXPECT_EQ(ModeOf("data"), 0700U);
  EXPECT_EQ(ModeOf("data/log"), 0700U);
  EXPECT_EQ(ModeOf("data/1.seg.tmp"), 0600U);
  EXPECT_EQ(ModeOf("data/lost+found"), 0755U);
}

TEST_F(PrivateFiles, InADirectoryWithOtherFilesOnlyOwnEntriesAreClosed) {
  for (const char* name : {"data", "data/log", "data/photos"}) MakeDirectory(name, 0755);
  ASSERT_EQ(Make("data"), OkStatus());
  EXPECT_EQ(ModeOf("data"), 0755U);
  EXPECT_EQ(ModeOf("data/photos"), 0755U);
  EXPECT_EQ(ModeOf("data/log"), 0700U);
}

TEST_F(PrivateFiles, AnEmptyStickyOrHomeDirectoryKeepsItsMode) {
  MakeDirectory("tmp", 01777);
  ASSERT_EQ(Make("tmp"), OkStatus());
  EXPECT_EQ(ModeOf("tmp"), 01777U);

  MakeDirectory("home", 0755);
  const char* const given = std::getenv("HOME");
  const std::string home = given == nullptr ? "" : given;
  ::setenv("HOME", At("home").c_str(), 1);
  EXPECT_EQ(Make("home"), OkStatus());
  ::setenv("HOME", home.c_str(), 1);
  EXPECT_EQ(ModeOf("home"), 0755U);
}

TEST_F(PrivateFiles, TheGroupReachesItsEntriesUnlessTheOwnerHasShutItOut) {
  const OwnEntries entries{.closed = {"log"}, .for_group = {"socket"}};
  MakeDirectory("open", 0755);
  MakeFile("open/socket");
  MakeDirectory("shut", 0700);
  for (const char* name : {"new", "open", "shut"}) ASSERT_EQ(MakePrivateDirectory(At(name), entries), OkStatus());
  EXPECT_EQ(ModeOf("new"), 0710U);
  EXPECT_EQ(ModeOf("open"), 0710U);
  EXPECT_EQ(ModeOf("open/socket"), 0666U);
  EXPECT_EQ(ModeOf("shut"), 0700U);
}

TEST_F(PrivateFiles, TheOwnersLinkToTheDirectoryIsFollowedButNoLinkInIt) {
  for (const char* name : {"disk", "public"}) MakeDirectory(name, 0755);
  std::filesystem::create_symlink(At("disk"), At("data"));
  std::filesystem::create_symlink(At("public"), At("disk/log"));
  ASSERT_EQ(Make("data"), OkStatus());
  EXPECT_EQ(CloseToOthers(At("disk/log")), OkStatus());
  EXPECT_EQ(ModeOf("disk"), 0700U);
  EXPECT_EQ(ModeOf("public"), 0755U);
}

TEST_F(PrivateFiles, WhatAnotherAccountHasPlantedIsRefused) {
  if (::geteuid() != 0) GTEST_SKIP() << "only root can give files away";
  MakeDirectory("public", 0755);
  std::filesystem::create_symlink(At("public"), At("link"));
  ASSERT_EQ(::lchown(At("link").c_str(), kOtherAccount, kOtherAccount), 0);
  EXPECT_EQ(Make("link/").code(), Code::kPermissionDenied);
  EXPECT_EQ(ModeOf("public"), 0755U);

  MakeDirectory("tmp", 01777);
  MakeDirectory("tmp/log", 0777);
  ASSERT_EQ(::chown(At("tmp/log").c_str(), kOtherAccount, kOtherAccount), 0);
  EXPECT_EQ(Make("tmp").code(), Code::kPermissionDenied);
  EXPECT_EQ(ModeOf("tmp/log"), 0777U);
}

TEST_F(PrivateFiles, NarrowingKeepsTheBitsOfTheUmask) {
  ::umask(007);
  NarrowUmask(022);
  EXPECT_EQ(::umask(0), 027U);
}

}  // namespace
}  // namespace tusk::storage
