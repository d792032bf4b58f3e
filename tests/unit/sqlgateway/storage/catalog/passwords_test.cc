#include "sqlgateway/storage/catalog/passwords.h"

#include <gtest/gtest.h>

#include "sqlgateway/storage/catalog/password_migration.h"
#include "tests/harness/fake_file_system.h"

namespace tusk::sql::catalog {
namespace {

Definition TopicWithPassword() {
  return {.kind = Definition::Kind::kFiles,
          .location = "kafka://broker:9092/clicks",
          .format = "json",
          .options = {{"kafka.sasl.username", "ann"}, {"kafka.sasl.password", "hush"}},
          .columns = {{"url", "VARCHAR"}}};
}

TEST(Passwords, AreToldFromOtherOptions) {
  for (const char* name : {"kafka.sasl.password", "kafka.ssl.key.pem", "kafka.ssl.key.password",
                           "hive.property.hive.sql.dbcp.password", "hive.property.fs.s3a.secret.key"})
    EXPECT_TRUE(IsPasswordOption(name, "x")) << name;
  // The last two describe a column and a partition.
  for (const char* name : {"kafka.sasl.username", "kafka.ssl.certificate.pem", "hive.type.password", "hive.partition.a=secret"})
    EXPECT_FALSE(IsPasswordOption(name, "x")) << name;
  EXPECT_TRUE(IsPasswordProperty("url", "jdbc:postgresql://db/shop?user=ann&Password=x"));
  EXPECT_TRUE(IsPasswordProperty("url", "mysql://ann:x@db/shop"));
  EXPECT_FALSE(IsPasswordProperty("url", "mysql://ann@db:3306/shop"));
}

TEST(Passwords, CountOnlyForTheOwnerAndLocationThatTheyWereStoredFor) {
  testing::FakeFileSystem files;
  ASSERT_TRUE(files.Mkdirs("/w", true).ok());
  Definition stored = TopicWithPassword();
  ASSERT_TRUE(StorePasswords(files, "/w", "ann", &stored).ok());
  EXPECT_EQ(ToJson(stored).find("hush"), std::string::npos);
  EXPECT_EQ(files.Stat(PasswordFolderOf("/w", stored))->mode, 0700);
  EXPECT_EQ(*WithPasswords(files, "/w", "ann", stored), TopicWithPassword());
  EXPECT_EQ(WithPasswords(files, "/w", "bob", stored).status().code(), Code::kPermissionDenied);
  stored.location = "kafka://elsewhere:9092/clicks";
  EXPECT_EQ(WithPasswords(files, "/w", "ann", stored).status().code(), Code::kPermissionDenied);
}

TEST(Passwords, AnIdCannotBeAPath) { EXPECT_EQ(PasswordFolderOf("/w", {.options = {{"kafka.passwords", "1/../../home"}}}), ""); }

TEST(PasswordMigration, LeavesAWholeDefinitionWhereverItIsInterrupted) {
  for (int allowed = 0;; ++allowed) {
    testing::FakeFileSystem files;
    files.Put("/w/public/clicks", ToJson(TopicWithPassword()));
    files.Put("/w/public/notes", "no definition");
    ASSERT_TRUE(files.SetPermission("/w/public/clicks", 0604).ok());
    int left = allowed;
    files.SetFault([&](std::string_view, const std::string&) { return left-- > 0 ? OkStatus() : Unavailable("killed"); });
    PasswordMigration outcome;
    const bool has_finished = MoveStoredPasswords(files, "/w", &outcome).ok();
    files.SetFault({});
    EXPECT_EQ(*WithPasswords(files, "/w", "ann", *ParseDefinition(files.Get("/w/public/clicks"))), TopicWithPassword())
        << allowed;

    ASSERT_TRUE(MoveStoredPasswords(files, "/w", &outcome).ok());
    for (const std::string& path : files.AllPaths()) {
      const dfs::FileStatus file = *files.Stat(path);
      if (file.is_directory || (file.mode & 044) == 0 || files.Stat(path.substr(0, path.rfind('/')))->mode == 0700) continue;
      EXPECT_EQ(files.Get(path).find("hush"), std::string::npos) << path << " after " << allowed;
    }
    EXPECT_EQ(files.Stat("/w/public/clicks")->mode, 0604);
    EXPECT_EQ(*WithPasswords(files, "/w", "ann", *ParseDefinition(files.Get("/w/public/clicks"))), TopicWithPassword());
    if (has_finished) break;
    ASSERT_LT(allowed, 100);
  }
}

}  // namespace
}  // namespace tusk::sql::catalog
