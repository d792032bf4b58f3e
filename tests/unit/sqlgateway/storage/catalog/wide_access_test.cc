#include "sqlgateway/storage/catalog/wide_access.h"

#include <gtest/gtest.h>

#include "sqlgateway/storage/catalog/stored_privileges.h"
#include "tests/harness/fake_file_system.h"

namespace tusk::sql::catalog {
namespace {

constexpr const char* kOldTable = "/w/shop/orders";
constexpr const char* kOldLog = "/w/shop/orders/_delta_log";

class WideAccessTest : public ::testing::Test {
 protected:
  WideAccessTest() {
    EXPECT_TRUE(files_.Mkdirs(kOldLog, true).ok());
    SetAcl(kOldTable, "group::---,other::---,default:user:OWNER@:---");
  }
  void SetAcl(const std::string& path, const std::string& text) {
    EXPECT_TRUE(files_.ChangeAcl(path, dfs::AclChange::kModify, *dfs::ParseAcl(text, true)).ok());
  }
  void SetLetters(const std::string& grantee, const std::string& letters) {
    EXPECT_TRUE(files_.SetXattr(kOldTable, {"user.tusk.privileges." + grantee, letters}, dfs::XattrWrite::kAny).ok());
  }
  // This is what GRANT of 0.3.0 stored. It left out the letters "arwdD".
  void GrantAsBefore(const std::string& user, const std::string& letters) {
    for (const char* path : {kOldTable, kOldLog}) SetAcl(path, "user:" + user + ":rwx,default:user:" + user + ":rwx");
    if (!letters.empty()) SetLetters(user, letters);
  }
  bool Narrow() { return NarrowAccess(files_, "/w", kOldTable, ObjectType::kTable).value(); }
  std::string LettersOf(const std::string& user) {
    return PrivilegeLetters(PrivilegesOf(ReadAccessList(files_, kOldTable, ObjectType::kTable).value(), user));
  }
  // Returns the union of the user's access and default entries in both directories.
  std::string AccessOf(const std::string& user) {
    uint8_t access = 0;
    for (const char* path : {kOldTable, kOldLog}) {
      const dfs::AclStatus acl = files_.GetAcl(path).value();
      for (const dfs::AclEntry& entry : acl.entries) access |= entry.name == user ? entry.permission : uint8_t{0};
    }
    return dfs::AccessText(access);
  }

  testing::FakeFileSystem files_;
};

TEST_F(WideAccessTest, GranteesKeepTheirPrivilegesAndLoseWriteAccess) {
  GrantAsBefore("bob", "a");
  GrantAsBefore("eve", "rd");
  GrantAsBefore("joe", "");
  EXPECT_TRUE(Narrow());
  EXPECT_EQ(LettersOf("bob") + " " + AccessOf("bob"), "a ---");
  EXPECT_EQ(LettersOf("eve") + " " + AccessOf("eve"), "rd r-x");
  EXPECT_EQ(LettersOf("joe") + " " + AccessOf("joe"), "arwdD r-x");
  EXPECT_FALSE(Narrow());
}

TEST_F(WideAccessTest, AReaderLosesTheWriteAccessThatCameFromPublic) {
  GrantAsBefore("eve", "r");
  SetAcl(kOldTable, "group::rwx,other::rwx");
  SetLetters(kPublicGrantee, "a");
  EXPECT_TRUE(Narrow());
  EXPECT_EQ(LettersOf("eve") + " " + AccessOf("eve"), "ar r-x");
  EXPECT_EQ(LettersOf("anybody"), "a");
  EXPECT_EQ(files_.Stat(kOldTable)->mode & 7, 0);
}

TEST_F(WideAccessTest, ARunThatEndedAfterTheTopDirectoryIsFinished) {
  GrantAsBefore("eve", "rd!");
  SetAcl(kOldTable, "user:eve:r-x,default:user:eve:r-x");
  EXPECT_TRUE(Narrow());
  EXPECT_EQ(LettersOf("eve") + " " + AccessOf("eve"), "rd r-x");
}

TEST_F(WideAccessTest, AGrantOfAnOldGatewayAfterTheFirstRunIsNarrowedToo) {
  GrantAsBefore("bob", "a");
  EXPECT_TRUE(Narrow());
  GrantAsBefore("eve", "w");
  EXPECT_TRUE(Narrow());
  EXPECT_EQ(LettersOf("eve") + " " + AccessOf("eve"), "w ---");
  EXPECT_EQ(LettersOf("bob"), "a");
}

TEST_F(WideAccessTest, WriteAccessThatTheOwnerGivesAfterwardsStays) {
  GrantAsBefore("bob", "a");
  EXPECT_TRUE(Narrow());
  SetAcl(kOldTable, "user:spark:rwx");
  EXPECT_FALSE(Narrow());
  EXPECT_EQ(AccessOf("spark"), "rwx");
}

}  // namespace
}  // namespace tusk::sql::catalog
