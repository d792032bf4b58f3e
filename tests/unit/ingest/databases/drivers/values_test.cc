#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "ingest/databases/drivers/mysql_values.h"
#include "ingest/databases/drivers/type_mapping.h"

namespace tusk::databases {
namespace {

std::string FromMysql(const std::string& type, std::string_view value) {
  std::string buffer;
  return std::string(ConvertMysqlValue(ChooseMysqlConversion({"c", MapMysqlType(type), type}), value, buffer).value_or("NULL"));
}

TEST(CopyLine, IsWrittenAndSplitAsPostgresDoes) {
  std::string line;
  AppendCopyLine(std::vector<Field>{"a\tb\\N\r\n", std::nullopt, ""}, line);
  EXPECT_EQ(line, "a\\tb\\\\N\\r\\n\t\\N\t\n");
  line = "a\\tb\\\\N\\v\t\\N\t";
  std::vector<Field> fields;
  SplitCopyLine(line, fields);
  EXPECT_EQ(fields, (std::vector<Field>{"a\tb\\N\v", std::nullopt, ""}));
}

TEST(TypeMapping, WidensUnsignedTypesAndTurnsUnknownOnesIntoText) {
  EXPECT_EQ(MapMysqlType("int(10) unsigned"), "bigint");
  EXPECT_EQ(MapMysqlType("bigint unsigned"), "numeric(20,0)");
  EXPECT_EQ(MapMysqlType("decimal(10,2) unsigned"), "numeric(10,2)");
  EXPECT_EQ(MapMysqlType("enum('a unsigned')"), "text");
  EXPECT_EQ(MapPostgresType("timestamp(3) with time zone[]"), "timestamp(3) with time zone[]");
  EXPECT_EQ(MapPostgresType("money"), "text");
}

TEST(TypeMapping, KnowsTheValuesThatAColumnWouldChange) {
  const std::tuple<std::string, std::string, bool> cases[] = {
      {"numeric(4,2)", "-99.990", true}, {"numeric(4,2)", "100", false},
      {"numeric(4,2)", ".001", false},   {"numeric(4,2)", "NaN", false},
      {"numeric(50,2)", "NaN", true},    {"numeric", "0.123456789012345678", false},
      {"numeric[]", "{1,NULL}", true},   {"numeric[]", "{1,NaN}", false},
      {"integer[]", "{{1}}", false},     {"integer[]", "[0:0]={1}", false},
      {"date", "2000-02-29", true},      {"date", "2100-02-29", false},
      {"date", "0000-01-01", false},     {"timestamp without time zone", "2026-01-02 03:04:05.1234567", false},
      {"date", "-infinity", true},       {"timestamp without time zone", "2026-01-02 03:04:05.1234560", true},
      {"text", "\xFF", false},           {"timestamp with time zone", "294270-01-01 00:00:00+00", false}};
  for (const auto& [type, value, fits] : cases) EXPECT_EQ(FitsColumn(type, value), fits) << type << " " << value;
}

TEST(MysqlValues, GetPostgresTextForms) {
  EXPECT_EQ(FromMysql("int(5) unsigned zerofill", "00000"), "0");
  EXPECT_EQ(FromMysql("float", "0.10000000149011612"), "0.1");
  EXPECT_EQ(FromMysql("timestamp", "2026-01-02 03:04:00.000"), "2026-01-02 03:04:00+00");
  EXPECT_EQ(FromMysql("datetime", "2026-01-00 03:04:00"), "NULL");
  EXPECT_EQ(FromMysql("varbinary(2)", "a\xFF"), "\\x61ff");
  EXPECT_EQ(ByteaBytes("\\x61ff"), "a\xFF");
}

}  // namespace
}  // namespace tusk::databases
