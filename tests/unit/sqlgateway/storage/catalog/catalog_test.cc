#include "sqlgateway/storage/catalog/catalog.h"

#include <gtest/gtest.h>

#include "sqlgateway/storage/catalog/file_names.h"
#include "tests/harness/fake_file_system.h"

namespace tusk::sql::catalog {
namespace {

class CatalogTest : public ::testing::Test {
 protected:
  CatalogTest() : catalog_("/warehouse", {}) {
    catalog_.UseFiles(files_);
    EXPECT_TRUE(catalog_.MakeWarehouse(*files_).ok());
  }
  std::vector<std::string> NamesIn(const std::string& schema) {
    std::vector<std::string> names;
    const auto relations = catalog_.Relations(schema);
    for (const Relation& relation : relations.value()) names.push_back(relation.name);
    return names;
  }

  const std::shared_ptr<testing::FakeFileSystem> files_ = std::make_shared<testing::FakeFileSystem>();
  Catalog catalog_;
};

TEST_F(CatalogTest, ListsManyDefinitionsOrSaysWhichReadFailed) {
  for (int i = 100; i < 400; ++i)
    files_->Put("/warehouse/public/" + std::to_string(i), ToJson({.text = "SELECT " + std::to_string(i)}));
  files_->SetFault(
      [](std::string_view, const std::string& path) { return path.ends_with("/250") ? IoError("planted") : OkStatus(); });
  EXPECT_EQ(catalog_.Relations("public").status().code(), Code::kIoError);
  files_->SetFault({});
  const std::vector<Relation> views = catalog_.Relations("public").value();
  EXPECT_EQ(views.size(), 300u);
  for (const Relation& view : views) EXPECT_EQ(view.definition->text, "SELECT " + view.name);
}

TEST_F(CatalogTest, ShowsWhatLiesInTheWarehouse) {
  ASSERT_TRUE(static_cast<dfs::FileSystem&>(*files_).Mkdirs("/warehouse/public/orders/_delta_log").ok());
  files_->Put("/warehouse/public/recent", ToJson({.text = "SELECT 1"}));
  files_->Put("/warehouse/public/_temporary", "x");
  EXPECT_EQ(NamesIn("public"), (std::vector<std::string>{"orders", "recent"}));
  const auto orders = catalog_.Find("public", "orders");
  ASSERT_TRUE(orders.ok() && *orders);
  EXPECT_EQ((*orders)->folder, "/warehouse/public/orders");
  const auto recent = catalog_.Find("public", "recent");
  ASSERT_TRUE(recent.ok() && *recent);
  EXPECT_FALSE((*recent)->is_table());
  EXPECT_EQ((*recent)->definition->text, "SELECT 1");
}

TEST_F(CatalogTest, ReadsADefinitionAnewWhenItHasChanged) {
  files_->Put("/warehouse/public/v", ToJson({.text = "SELECT 1"}));
  EXPECT_EQ((*catalog_.Find("public", "v").value()).definition->text, "SELECT 1");
  files_->SetNow(1'700'000'001'000);
  ASSERT_TRUE(dfs::WriteWholeFile(*files_, "/warehouse/public/v", ToJson({.text = "SELECT 2"}), {.overwrite = true}).ok());
  EXPECT_EQ((*catalog_.Find("public", "v").value()).definition->text, "SELECT 2");
}

TEST_F(CatalogTest, HasTemporaryRelationsWhereNoSchemaIs) {
  EXPECT_FALSE(catalog_.Find("pg_temp", "a").value());
  const std::string folder = catalog_.MakeTemporary().value();
  files_->Put("/warehouse/" + folder + "/a", ToJson({.text = "SELECT 1"}));
  EXPECT_TRUE(catalog_.Find("pg_temp", "a").value());
  EXPECT_EQ(NamesIn("pg_temp"), std::vector<std::string>{"a"});
  catalog_.UseTemporary("");  // another session
  EXPECT_FALSE(catalog_.Find("pg_temp", "a").value());
  EXPECT_EQ(catalog_.Schemas().value().size(), 1u);
  catalog_.UseTemporary(folder);
  ASSERT_TRUE(catalog_.DropTemporary().ok());
  EXPECT_FALSE(files_->Has("/warehouse/" + folder));
}

TEST_F(CatalogTest, MarksTemporaryRelationsAsUsedByTheNameNodesClock) {
  constexpr int64_t kLaterMillis = 1'700'500'000'000;
  const std::string folder = "/warehouse/" + catalog_.MakeTemporary().value();
  files_->SetNow(kLaterMillis);
  ASSERT_TRUE(catalog_.KeepTemporary().ok());
  EXPECT_EQ(files_->Stat(folder)->modified_ms, kLaterMillis);
}

TEST(IsLeftOver, KnowsWhatNobodyUsesForAWeek) {
  constexpr int64_t kDay = 24 * 3600 * 1000;
  dfs::FileStatus folder;
  folder.modified_ms = 100 * kDay;
  const auto left = [&folder](const std::string& path, int64_t days) {
    folder.path = path;
    return IsLeftOver(folder, {"/w/.sequence-1"}, folder.modified_ms + days * kDay);
  };
  EXPECT_TRUE(left("/w/.temporary-1", 8));
  EXPECT_FALSE(left("/w/.temporary-1", 6));
  EXPECT_TRUE(left("/w/.query-1", 8));
  EXPECT_FALSE(left("/w/.query-1", 6));
  EXPECT_FALSE(left("/w/public", 8));
  EXPECT_FALSE(left("/w/.sequence-1", 8));
  EXPECT_TRUE(left("/w/.sequence-2", 8));
}

TEST(FileNames, GiveEachNameAFileOfItsOwn) {
  for (const std::string name : {"orders", "_dlt", "a.b", "a%2Fb", ".type-.a"}) EXPECT_EQ(FileNameOf(name), name);
  EXPECT_EQ(FileNameOf("../b%"), ".name-%2E%2E%2Fb%25");
  for (const std::string name : {".", "..", ".databases", "_delta_log", "a/b", ".name-a%2Fb", ".dependent-a/b"}) {
    EXPECT_NE(FileNameOf(name), name);
    EXPECT_EQ(NameOfFile(FileNameOf(name)), name);
  }
  for (const char* file : {".databases", "_delta_log", ".transaction-1", ".name-plain"}) EXPECT_EQ(NameOfFile(file), "");
}

TEST(CheckName, RefusesWhatIsNoFolder) {
  for (const std::string name : {"", ".type-a", ".function-a", ".dependent-a"}) EXPECT_FALSE(CheckName(name).ok()) << name;
  EXPECT_FALSE(CheckName(std::string(256, 'a')).ok());
  EXPECT_TRUE(CheckName("Gr\xC3\xB6\xC3\x9F"
                        "e 2")
                  .ok());
}

}  // namespace
}  // namespace tusk::sql::catalog
