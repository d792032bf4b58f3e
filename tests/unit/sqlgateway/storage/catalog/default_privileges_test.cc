#include "sqlgateway/storage/catalog/default_privileges.h"

#include <gtest/gtest.h>

#include "tests/harness/fake_file_system.h"

namespace tusk::sql::catalog {
namespace {

class StoredDefaults : public ::testing::Test {
 protected:
  StoredDefaults() {
    EXPECT_TRUE(files_.Mkdirs("/w", true).ok());
    EXPECT_TRUE(PrepareDefaults(files_, "/w", "ann").ok());
    EXPECT_TRUE(files_.SetXattr(path_, DefaultsAttribute(stored_), dfs::XattrWrite::kAny).ok());
  }
  DefaultPrivileges Read() { return *ReadDefaults(files_, "/w", "ann", false); }

  testing::FakeFileSystem files_;
  const std::string path_ = DefaultsPath("/w", "ann");
  const DefaultPrivileges stored_{.tables = {{"bob", AllPrivileges(ObjectType::kTable)}, {"public", privilege::kSelect}},
                                  .sequences = {{"e\"ve", privilege::kUsage}},
                                  .schemas = {{"bob", privilege::kCreate}}};
};

TEST_F(StoredDefaults, AreReadAsTheyWereWritten) {
  EXPECT_EQ(Read(), stored_);
  EXPECT_EQ(*RolesWithDefaults(files_, "/w"), std::vector<std::string>{"ann"});
  EXPECT_EQ(*ReadDefaults(files_, "/w", "bob", true), DefaultPrivileges());
}

TEST_F(StoredDefaults, DoNotCountIfTheyBelongToAnotherUser) {
  ASSERT_TRUE(files_.SetOwner(path_, "bob", "").ok());
  EXPECT_EQ(Read(), BuiltInDefaults(false));
  EXPECT_TRUE(RolesWithDefaults(files_, "/w")->empty());
  ASSERT_TRUE(PrepareDefaults(files_, "/w", "ann").ok());
  EXPECT_EQ(files_.Stat(path_)->owner, "ann");
  EXPECT_EQ(Read(), BuiltInDefaults(false));
}

TEST_F(StoredDefaults, DoNotCountIfOthersCanWriteThem) {
  ASSERT_TRUE(files_.SetPermission(path_, 0757).ok());
  EXPECT_EQ(Read(), BuiltInDefaults(false));
}

TEST_F(StoredDefaults, AFailedReadIsAnError) {
  files_.SetFault([](std::string_view, const std::string&) { return Unavailable("down"); });
  EXPECT_EQ(ReadDefaults(files_, "/w", "ann", false).status().code(), Code::kUnavailable);
}

}  // namespace
}  // namespace tusk::sql::catalog
