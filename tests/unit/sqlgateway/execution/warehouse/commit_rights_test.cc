#include "sqlgateway/execution/warehouse/transactions/commit_rights.h"

#include <gtest/gtest.h>

#include <algorithm>

#include "tests/harness/fake_file_system.h"

namespace tusk::sql::warehouse {
namespace {

class ConfinedStepTest : public ::testing::Test {
 protected:
  ConfinedStepTest() {
    for (const char* path : {"/w/bobs/.new", "/w/anns/secret", "/w/.schema"}) EXPECT_TRUE(files_.Mkdirs(path, true).ok());
    for (const char* path : {"/w/bobs", "/w/bobs/.new", "/w/.schema"}) EXPECT_TRUE(files_.SetOwner(path, "bob", "").ok());
    for (const char* path : {"/w/anns", "/w/anns/secret"}) EXPECT_TRUE(files_.SetOwner(path, "ann", "").ok());
  }
  Status Confine(dfs::AtomicChange step) {
    step_ = std::move(step);
    return ConfineToUser(files_, "bob", &step_);
  }
  bool IsPinned(const std::string& path) {
    const dfs::PathCondition pin{.path = path, .inode = files_.StatLink(path)->inode};
    return std::ranges::count(step_.conditions, pin) == 1;
  }

  testing::FakeFileSystem files_{testing::FakeFileSystem::Options{.user = "bob"}};
  dfs::AtomicChange step_;
};

TEST_F(ConfinedStepTest, ARenameDependsOnEveryDirectoryOnItsWay) {
  ASSERT_TRUE(Confine({.renames = {{"/w/bobs/.new", "/w/bobs/table"}}}).ok());
  for (const char* path : {"/w", "/w/bobs", "/w/bobs/.new"}) EXPECT_TRUE(IsPinned(path)) << path;
}

TEST_F(ConfinedStepTest, ADirectoryThatTheStepNamesIsCheckedWhereItIsBefore) {
  ASSERT_TRUE(Confine({.renames = {{"/w/.schema", "/w/fresh"}, {"/w/bobs/.new", "/w/fresh/table"}}}).ok());
  EXPECT_TRUE(IsPinned("/w/.schema"));
}

TEST_F(ConfinedStepTest, WhatBelongsToAnotherUserIsNotMoved) {
  EXPECT_FALSE(Confine({.renames = {{"/w/anns/secret", "/w/bobs/mine"}}}).ok());
}

TEST_F(ConfinedStepTest, NoRenameLeadsThroughASymlink) {
  ASSERT_TRUE(files_.CreateSymlink("/w/anns", "/w/bobs/link", false).ok());
  EXPECT_FALSE(Confine({.renames = {{"/w/bobs/.new", "/w/bobs/link/table"}}}).ok());
  EXPECT_FALSE(Confine({.renames = {{"/w/bobs/link", "/w/bobs/later"}, {"/w/bobs/.new", "/w/bobs/later/table"}}}).ok());
}

TEST_F(ConfinedStepTest, OnlyPlainAttributesOfTheUsersOwnFilesAreSet) {
  using Kind = dfs::AttributeChange::Kind;
  EXPECT_TRUE(Confine({.attributes = {{.kind = Kind::kWriteXattr, .path = "/w/bobs", .xattr = {"user.a", "b"}}}}).ok());
  EXPECT_FALSE(Confine({.attributes = {{.kind = Kind::kWriteXattr, .path = "/w/anns", .xattr = {"user.a", "b"}}}}).ok());
  EXPECT_FALSE(Confine({.attributes = {{.kind = Kind::kWriteXattr, .path = "/w/bobs", .xattr = {"trusted.a", "b"}}}}).ok());
  EXPECT_FALSE(Confine({.attributes = {{.kind = Kind::kChangeOwner, .path = "/w/bobs", .owner = "ann"}}}).ok());
}

}  // namespace
}  // namespace tusk::sql::warehouse
