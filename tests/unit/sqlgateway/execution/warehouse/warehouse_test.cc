#include "sqlgateway/execution/warehouse/warehouse.h"

#include <gtest/gtest.h>

#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "sqlgateway/execution/warehouse/properties/field_properties.h"
#include "tests/harness/fake_file_system.h"

namespace tusk::sql::warehouse {
namespace {

// The table is CREATE TABLE items (id bigint NOT NULL, label text DEFAULT 'none').
class WarehouseTest : public ::testing::Test {
 protected:
  void SetUp() override {
    tables::Metadata metadata;
    metadata.fields = {{.name = "id", .type = "long", .nullable = false}, {.name = "label", .type = "string"}};
    SetFieldProperty(field_property::kDefault, "'none'", &metadata.fields[1]);
    const tables::Change create{.folder = "/w/public/items", .base = nullptr, .added = {}, .removed = {}, .metadata = metadata};
    ASSERT_TRUE(warehouse_->Commit({create}, "create").ok());
  }

  Result<Written> Write(const std::vector<std::string>& columns, std::string csv) {
    return warehouse_->WriteCsv({"", "items"}, columns, "task", [&csv] { return std::exchange(csv, {}); });
  }

  Status CommitFiles(const Written& written, const std::string& id) {
    const Target table = warehouse_->OpenTable({{"", "items"}}).value();
    return warehouse_
        ->Commit({{.folder = table.relation.folder, .base = table.snapshot, .added = written.files, .removed = {}}}, id)
        .status();
  }

  std::vector<std::string> RowsOf(const std::string& name) {
    const Target table = warehouse_->OpenTable(ParseTableName(name).value()).value();
    const auto rows = warehouse_->Scan(table.relation.folder, table.snapshot, "id || ' ' || label").value();
    std::vector<std::string> lines;
    while (const size_t count = rows->Next().value()) {
      for (size_t row = 0; row < count; ++row) lines.push_back(rows->Text(row, 0).value_or("NULL"));
    }
    return lines;
  }

  const std::unique_ptr<Warehouse> warehouse_ = Warehouse::Open(std::make_shared<testing::FakeFileSystem>(), "/w", "").value();
};

TEST_F(WarehouseTest, ShowsWrittenRowsOnlyInTheVersionThatCommitsThem) {
  const auto written = Write({"label", "id"}, "\"a, b\",1\n,2\n");
  ASSERT_TRUE(written.ok()) << written.status();
  EXPECT_TRUE(RowsOf("items").empty());
  ASSERT_TRUE(CommitFiles(*written, "job").ok());
  EXPECT_EQ(RowsOf("public.items"), (std::vector<std::string>{"1 a, b", "NULL"}));
  EXPECT_TRUE(RowsOf("items@0").empty());
}

TEST_F(WarehouseTest, FillsOmittedColumnsWithTheirDefaults) {
  ASSERT_TRUE(CommitFiles(Write({"id"}, "7\n").value(), "job").ok());
  EXPECT_EQ(RowsOf("items"), std::vector<std::string>{"7 none"});
}

TEST_F(WarehouseTest, RefusesBadWritesWithTheSqlstatesOfPostgres) {
  EXPECT_EQ(FromStatus(Write({"id", "label"}, ",x\n").status()).code, "23502");
  EXPECT_EQ(FromStatus(Write({"price"}, "1\n").status()).code, "42703");
  EXPECT_EQ(FromStatus(warehouse_->Resolve({"", "orders"}).status()).code, "42P01");
}

}  // namespace
}  // namespace tusk::sql::warehouse
