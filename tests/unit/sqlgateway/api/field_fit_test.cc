#include "sqlgateway/api/field_fit.h"

#include <gtest/gtest.h>

#include "sqlgateway/execution/warehouse/properties/field_properties.h"

namespace tusk::sql {
namespace {

tables::Metadata Sales() {
  tables::Metadata metadata;
  metadata.fields = {
      {"id", "long", false}, {"day", "date"}, {"amount", "decimal(10,2)"}, {"note", "string"}, {"tags", R"({"type":"array"})"}};
  return metadata;
}

std::string Refusal(const std::vector<RowField>& fields) { return ReadList("sales", Sales(), fields).status().message(); }

TEST(FieldFit, SelectsTheColumnsInTheTypesOfTheFields) {
  const auto list =
      ReadList("sales", Sales(), {{"amount", FieldKind::kDouble}, {"id", FieldKind::kInt64}, {"amount", FieldKind::kText}});
  ASSERT_TRUE(list.ok()) << list.status();
  EXPECT_EQ(*list,
            R"(CAST("amount" AS DOUBLE) AS "amount", CAST("id" AS BIGINT) AS "id", CAST("amount" AS VARCHAR) AS "amount")");
}

TEST(FieldFit, NamesTheColumnItsTypeAndTheFieldThatFits) {
  EXPECT_EQ(Refusal({{"id", FieldKind::kInt32}}),
            "column \"id\" of sales is bigint, but the job's field is int32_t; make it int64_t");
  EXPECT_EQ(Refusal({{"amount", FieldKind::kInt64}}),
            "column \"amount\" of sales is numeric(10,2), but the job's field is int64_t; make it double");
  EXPECT_EQ(
      Refusal({{"tags", FieldKind::kText}}),
      "column \"tags\" of sales is {\"type\":\"array\"}, but the job's field is std::string; jobs cannot use such a column");
  EXPECT_EQ(Refusal({{"amuont", FieldKind::kDouble}}),
            "sales has no column \"amuont\", which the job's row names; did you mean \"amount\"?");
}

TEST(FieldFit, WritesIntoLargerTypesOnly) {
  EXPECT_TRUE(CheckWritable("sales", Sales(), {{"id", FieldKind::kInt32}}).ok());
  EXPECT_FALSE(CheckWritable("sales", Sales(), {{"id", FieldKind::kDouble}}).ok());
}

TEST(FieldFit, WantsAFieldForEachColumnThatNothingElseFills) {
  EXPECT_EQ(CheckWritable("sales", Sales(), {{"note", FieldKind::kText}}).message(),
            "column \"id\" of sales takes no NULL and has no default; give the job's row a field for it");
  tables::Metadata with_default = Sales();
  warehouse::SetFieldProperty(warehouse::field_property::kDefault, "1", &with_default.fields[0]);
  EXPECT_TRUE(CheckWritable("sales", with_default, {{"note", FieldKind::kText}}).ok());
}

}  // namespace
}  // namespace tusk::sql
