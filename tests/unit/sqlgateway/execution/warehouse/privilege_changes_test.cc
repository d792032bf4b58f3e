#include "sqlgateway/execution/warehouse/privileges/privilege_changes.h"

#include <gtest/gtest.h>

#include "sqlgateway/storage/catalog/stored_privileges.h"
#include "tests/harness/fake_file_system.h"

namespace tusk::sql::warehouse {
namespace {

using Kind = PrivilegeChange::Kind;
using catalog::kPublicGrantee;
using catalog::ObjectType;
namespace granted = catalog::privilege;

class RightsTest : public ::testing::Test {
 protected:
  RightsTest() {
    EXPECT_TRUE(files_.Mkdirs("/shop/orders", true).ok());
    EXPECT_TRUE(dfs::WriteWholeFile(files_, "/shop/orders/part", "rows", {}).ok());
  }
  void Change(Kind kind, const std::string& user, catalog::Privileges privileges) {
    const Status changed = ApplyPrivilegeChange(files_, "/shop/orders", {.kind = kind, .user = user, .privileges = privileges});
    EXPECT_TRUE(changed.ok()) << changed.message();
  }
  void SetAclByHand(const std::string& text) {
    EXPECT_TRUE(files_.ChangeAcl("/shop/orders", dfs::AclChange::kModify, *dfs::ParseAcl(text, true)).ok());
  }
  std::string LettersOf(const std::string& user) {
    const auto list = catalog::ReadAccessList(files_, "/shop/orders", ObjectType::kTable);
    return catalog::PrivilegeLetters(catalog::PrivilegesOf(*list, user));
  }
  // Returns the access to the directory and to its file, such as "rwx rw-".
  std::string AccessOf(const std::string& user) {
    std::string text;
    for (const char* path : {"/shop/orders", "/shop/orders/part"}) {
      const auto acl = files_.GetAcl(path);
      std::string access = user == kPublicGrantee ? dfs::AccessText(acl->mode & 7) : "none";
      for (const dfs::AclEntry& entry : acl->entries) {
        if (entry.scope == dfs::AclScope::kAccess && entry.name == user) access = dfs::AccessText(entry.permission);
      }
      text += (text.empty() ? "" : " ") + access;
    }
    return text;
  }

  testing::FakeFileSystem files_;
};

TEST_F(RightsTest, GrantsAddToWhatAUserHas) {
  Change(Kind::kGrant, "joe", granted::kInsert);
  Change(Kind::kGrant, "joe", granted::kSelect);
  EXPECT_EQ(LettersOf("joe"), "ar");
  EXPECT_EQ(AccessOf("joe"), "r-x r--");
}

TEST_F(RightsTest, NoSetOfPrivilegesGivesMoreAccessThanSelect) {
  Change(Kind::kRestrict, kPublicGrantee, 0);
  const catalog::Privileges all = catalog::AllPrivileges(ObjectType::kTable);
  for (catalog::Privileges held = 0; held <= all; ++held) {
    Change(Kind::kRevoke, "joe", all);
    Change(Kind::kGrant, "joe", held);
    EXPECT_EQ(LettersOf("joe"), catalog::PrivilegeLetters(held));
    EXPECT_EQ(AccessOf("joe"), (held & granted::kSelect) != 0 ? "r-x r--" : "none none") << LettersOf("joe");
  }
}

TEST_F(RightsTest, WriteAccessFromSetfaclOutlastsGrantsToOthers) {
  Change(Kind::kRestrict, kPublicGrantee, 0);
  SetAclByHand("user:spark:rwx");
  Change(Kind::kGrant, "joe", granted::kInsert);
  Change(Kind::kGrant, kPublicGrantee, granted::kSelect);
  EXPECT_EQ(AccessOf("spark"), "rwx none");
}

TEST_F(RightsTest, RevokeTakesOnlyWhatItNames) {
  Change(Kind::kGrant, "joe", granted::kSelect | granted::kInsert | granted::kDelete);
  Change(Kind::kRevoke, "joe", granted::kInsert);
  EXPECT_EQ(LettersOf("joe"), "rd");
  Change(Kind::kRevoke, "joe", granted::kDelete);
  EXPECT_EQ(AccessOf("joe"), "r-x r--");
  Change(Kind::kRevoke, "joe", granted::kSelect);
  EXPECT_EQ(AccessOf("joe"), "none none");
  EXPECT_EQ(*files_.ListXattrs("/shop/orders"), std::vector<std::string>{catalog::kNarrowAccessAttribute});
}

TEST_F(RightsTest, EverybodyKeepsReadingWhenWritingIsRevoked) {
  Change(Kind::kGrant, kPublicGrantee, granted::kSelect | granted::kInsert);
  Change(Kind::kRevoke, kPublicGrantee, granted::kInsert);
  EXPECT_EQ(AccessOf(kPublicGrantee), "r-x r--");
  Change(Kind::kRevoke, kPublicGrantee, granted::kSelect);
  EXPECT_EQ(AccessOf(kPublicGrantee), "--- ---");
}

TEST_F(RightsTest, AGranteeAlsoHoldsWhatPublicHoldsAndLosesItWithPublic) {
  Change(Kind::kGrant, "joe", granted::kSelect);
  Change(Kind::kGrant, kPublicGrantee, granted::kUpdate);
  EXPECT_EQ(LettersOf("joe"), "rw");
  EXPECT_EQ(AccessOf("joe"), "r-x r--");
  Change(Kind::kRevoke, kPublicGrantee, granted::kSelect | granted::kUpdate);
  EXPECT_EQ(LettersOf("joe"), "r");
  EXPECT_EQ(AccessOf("joe"), "r-x r--");
}

TEST_F(RightsTest, AnEntryWithoutAnAttributeStandsForAllThatItsAccessAllows) {
  SetAclByHand("user:joe:rwx,user:bob:r-x,user:eve:---");
  EXPECT_EQ(LettersOf("joe"), "arwdD");
  EXPECT_EQ(LettersOf("bob"), "r");
  EXPECT_EQ(LettersOf("eve"), "");
  Change(Kind::kRevoke, "joe", granted::kDelete);
  EXPECT_EQ(LettersOf("joe"), "arwD");
  EXPECT_EQ(LettersOf("eve"), "");
}

TEST_F(RightsTest, AnAttributeGivesNoMoreThanTheAclAllowsUnlessTheOwnerHasGranted) {
  SetAclByHand("user:joe:r-x");
  for (const char* user : {"joe", "bob"}) {
    const dfs::Xattr attribute = catalog::PrivilegeAttribute(ObjectType::kTable, user, granted::kSelect | granted::kDelete);
    ASSERT_TRUE(files_.SetXattr("/shop/orders", attribute, dfs::XattrWrite::kAny).ok());
    EXPECT_EQ(LettersOf(user), "r");
  }
}

TEST_F(RightsTest, AnEntryThatTheMaskHasSwitchedOffDoesNotComeBackWithAnotherGrant) {
  SetAclByHand("user:joe:rwx,mask::---,other::---");
  Change(Kind::kGrant, "bob", granted::kInsert);
  EXPECT_EQ(LettersOf("joe"), "");
  EXPECT_EQ(LettersOf("bob"), "a");
}

TEST_F(RightsTest, ANewRelationLosesWhatItHasInherited) {
  SetAclByHand("user:joe:rwx,other::rwx");
  Change(Kind::kRestrict, kPublicGrantee, granted::kSelect);
  EXPECT_EQ(AccessOf("joe"), "none none");
  EXPECT_EQ(LettersOf("joe"), "r");
}

}  // namespace
}  // namespace tusk::sql::warehouse
