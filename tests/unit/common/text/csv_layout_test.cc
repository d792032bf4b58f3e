#include "common/text/csv_layout.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "common/text/ascii.h"
#include "common/text/csv_spelling.h"
#include "common/text/csv_writer.h"
#include "common/text/value_type.h"

namespace tusk::text {
namespace {

using ::testing::HasSubstr;

// Returns the header and the rows as "a|b/1|2". Numbers and dates are respelled if their whole column is of that kind.
std::string TableOf(std::string_view csv, const CsvOptions& options = {}, const std::vector<DeclaredColumn>& declared = {}) {
  const auto layout = DetectCsvLayout(csv, options, declared);
  if (!layout.ok()) return layout.status().message();
  std::vector<std::optional<ValueKind>> kinds(layout->width);
  for (size_t i = 0; i < declared.size() && i < kinds.size(); ++i) kinds[i] = declared[i].kind;
  const std::vector<Spelling> spellings = DetectSpellings(csv, *layout, kinds, {});
  std::vector<CsvRecord> rows;
  std::vector<TypeEvidence> types(layout->width);
  for (csv.remove_prefix(layout->data_offset); !csv.empty();) {
    CsvRecord row;
    const CsvParse parse = layout->Parse(csv, &row);
    if (!parse.ok()) return parse.error();
    csv.remove_prefix(parse.bytes);
    if (layout->IsSkipped(row)) continue;
    if (const Status fits = CheckCsvWidth(row, layout->width); !fits.ok()) return fits.message();
    for (size_t i = 0; i < layout->width; ++i) types[i].Add(TypeOfValue(TrimSpaces(row[i].text), spellings[i]));
    rows.push_back(std::move(row));
  }
  std::string table, buffer;
  for (const std::string& name : layout->names) table += (table.empty() ? "" : "|") + name;
  for (const CsvRecord& row : rows) {
    for (size_t i = 0; i < layout->width; ++i) {
      const auto found = layout->ValueOf(row[i]);
      const std::string cell = found ? CsvField{*found, row[i].quoted, row[i].has_escapes}.Unescaped(layout->dialect) : "NULL";
      const ValueType type = kinds[i] == ValueKind::kText ? ValueType::kText : types[i].Decide();
      const auto value = type == ValueType::kText   ? Result<std::string_view>(cell)
                         : type >= ValueType::kDate ? RespellDate(cell, spellings[i].date_order, {}, &buffer)
                                                    : RespellNumber(cell, spellings[i].decimal_mark, {}, &buffer);
      if (!value.ok()) return value.status().message();
      table.append(i == 0 ? "/" : "|").append(*value);
    }
  }
  return table;
}

TEST(CsvLayout, HasAnyDelimiterAndLineEnding) {
  EXPECT_EQ(TableOf("id;name\n1;\"a;b\"\n2;c,d\n"), "id|name/1|a;b/2|c,d");
  EXPECT_EQ(TableOf("id\tname\n1\ta \"b\" c\n"), "id|name/1|a \"b\" c");
  EXPECT_EQ(TableOf("sep=;\rid;name\r1;x\r"), "id|name/1|x");
  EXPECT_EQ(TableOf("id,name\r\n1,x\n2,y\r3,z"), "id|name/1|x/2|y/3|z");
  EXPECT_EQ(TableOf("1\x01\\N\n2\x01\"b\n"), "/1|NULL/2|\"b");
  EXPECT_EQ(TableOf("id,name\n1,\"a \\\"b\\\" c\"\n"), "id|name/1|a \"b\" c");
}

TEST(CsvLayout, SkipsTitlesAndEmptyRowsButNoData) {
  EXPECT_EQ(TableOf("Sales of May\n\nid,name\n1,x\n"), "id|name/1|x");
  EXPECT_EQ(TableOf("Sales,,\n,,\nid,name,amount\n1,x,5\n,,\n2,y,6\n"), "id|name|amount/1|x|5/2|y|6");
  EXPECT_EQ(TableOf("id,name,\n1,x,\n2,,\n"), "id|name/1|x/2|NULL");
  EXPECT_EQ(TableOf("id, name, amount\n1, x, 5\n2, \"y, z\", 6\n"), "id|name|amount/1|x|5/2|y, z|6");
  EXPECT_EQ(TableOf("id,name\n,\n#,'a\n3,b'\n"), "id|name/NULL|NULL/#|'a/3|b'");
  EXPECT_EQ(TableOf("id,name\r\n,\r\n", {.delimiter = ","}), "id|name/NULL|NULL");
  EXPECT_EQ(TableOf("id,name\n1,Ann\n2,Bob\n3,Smith, John\n"), "the row has 3 fields for 2 columns");
  EXPECT_THAT(TableOf("length,mass\nm,kg\n1,2\n3,4\n"), HasSubstr("a row of units"));
}

TEST(CsvLayout, AsksBeforeItSkipsWhatMayBeData) {
  for (const char* csv : {"name\nSmith, John\nDoe, Jane\n", "ann,,\nbob,rome,it\ncy,oslo,no\n", "name,,\nann,,\nbob,rome,it\n",
                          "ann,\nbob,unknown\ncy,3\n", "ann\nbob,NA\ncy,3\n"}) {
    EXPECT_THAT(TableOf(csv), HasSubstr("may be a title, a header or data; set skip")) << csv;
    EXPECT_THAT(TableOf(csv, {.header = true}, {{"x"}, {"y"}}), HasSubstr("set skip")) << csv;
  }
  EXPECT_THAT(TableOf("ann,NA\nbob,2\ncy,3\n"), HasSubstr("\"ann,NA\", may be a header or data"));
  EXPECT_EQ(TableOf("ann,NA\nbob,2\n", {}, {{"s"}, {"a", ValueKind::kNumber}}), "/ann|NA/bob|2");
  EXPECT_EQ(TableOf("game,NA,EU\nx,1,2\n"), "game|NA|EU/x|1|2");
  EXPECT_EQ(TableOf("Sales\nid,name\n1,x\n"), "id|name/1|x");
  EXPECT_EQ(TableOf("People,\nname,city\nann,rome\n", {.skip = 1}), "name|city/ann|rome");
  EXPECT_EQ(TableOf("ann,\nbob,rome\n", {.header = false}), "/ann|NULL/bob|rome");
}

TEST(CsvLayout, IsFoundWithTheDeclaredColumns) {
  const std::vector<DeclaredColumn> columns = {{"id"}, {"name"}};
  EXPECT_EQ(TableOf("Sales\nid; name\n1; x\n", {}, columns), "id|name/1|x");
  EXPECT_EQ(TableOf("1,x\nid,name\n", {}, columns), "/1|x/id|name");
  EXPECT_EQ(TableOf("a;b;c,d\n", {.header = false}, columns), "/a;b;c|d");
}

TEST(CsvSpelling, IsProvenByTheColumnOrItsNeighbors) {
  EXPECT_EQ(TableOf("a;b\n1.234,5;31.12.2026\n-7,25;1.2.2026 12:30\n"), "a|b/1234.5|2026-12-31/-7.25|2026-02-01 12:30");
  EXPECT_EQ(TableOf("a,b\n1,\"1,234.50\"\n2,(7.25)\n3,\u22125\n4,6-\n"), "a|b/1|1234.50/2|-7.25/3|-5/4|-6");
  EXPECT_EQ(TableOf("qty;price\n1.500;2,50\n900;1,00\n"), "qty|price/1500|2.50/900|1.00");
  EXPECT_EQ(TableOf("a,b\n01/02/2026,12/31/2026\n"), "a|b/2026-01-02|2026-12-31");
  EXPECT_EQ(TableOf("latitude,ip\n48.137,192.168.100.200\n"), "latitude|ip/48.137|192.168.100.200");
  EXPECT_EQ(TableOf("price;count\n2,50;1.500\n", {}, {{"price"}, {"count", ValueKind::kNumber}}), "price|count/2,50|1500");
}

TEST(CsvSpelling, IsNeverGuessed) {
  EXPECT_THAT(TableOf("id,day\n1,01/02/2026\n"), HasSubstr("may be day/month or month/day"));
  EXPECT_THAT(TableOf("id,day\n1,13/02/2026\n2,02/13/2026\n"), HasSubstr("contradicts the order day/month"));
  EXPECT_THAT(TableOf("id;day\n1;15.02.26\n2;31.12.25\n"), HasSubstr("has a year of two digits"));
  EXPECT_THAT(TableOf("id\tamount\n1\t1,234\n"), HasSubstr("may have thousands or a fraction"));
  EXPECT_THAT(TableOf("id;amount\n1;1.500\n"), HasSubstr("may have thousands or a fraction"));
  EXPECT_THAT(TableOf("id;amount\n1;2,50\n2;1.5\n"), HasSubstr("contradicts the decimal comma"));
}

TEST(ValueType, KeepsCodesAsText) {
  for (const char* code : {"007", "192.168.100.200", "(030)", "+4930123456", "1e5", "1.2.3", "555 123"})
    EXPECT_EQ(TypeOfValue(code, {}).Decide(), ValueType::kText) << code;
  EXPECT_EQ(TypeOfValue("0.12345678901234567890", {}).Decide(), ValueType::kNumeric);
  EXPECT_FALSE(FitsInferredType("19.99", {}, ValueType::kInteger));
}

TEST(ValueType, KeepsThePlusOfTelephoneNumbersAmongDigits) {
  const auto type_beside_a_long_signed_number = [](const char* other) {
    TypeEvidence column = TypeOfValue("+4912345", {});
    column.Add(TypeOfValue(other, {}));
    return column.Decide();
  };
  for (const char* number : {"5551234", "112", "+15551234567"})
    EXPECT_EQ(type_beside_a_long_signed_number(number), ValueType::kText) << number;
  for (const char* change : {"-5551234", "+12"})
    EXPECT_EQ(type_beside_a_long_signed_number(change), ValueType::kInteger) << change;
  EXPECT_EQ(type_beside_a_long_signed_number("2.5"), ValueType::kFloat);
}

TEST(ValueType, RefusesALateTelephoneNumberUnlessTheSampleHasSigns) {
  const auto fits_after = [](const std::string& values, const char* late) {
    const std::string csv = "n\n" + values;
    const auto layout = DetectCsvLayout(csv, {.header = true}, {});
    const std::vector<std::optional<ValueKind>> kinds{ValueKind::kNumber};
    return FitsInferredType(late, DetectSpellings(csv, *layout, kinds, {DecimalMark::kPoint})[0], ValueType::kInteger);
  };
  EXPECT_FALSE(fits_after("5551234\n112\n", "+4912345"));
  EXPECT_FALSE(fits_after("+4954321\n", "+4912345"));
  EXPECT_TRUE(fits_after("5551234\n-3\n", "+4912345"));
  EXPECT_TRUE(fits_after("+3\n", "+4912345"));
  EXPECT_TRUE(fits_after("5551234\n", "+3"));
  EXPECT_TRUE(fits_after("5551234\n", "-4912345"));
}

TEST(CsvWriter, RefusesAValueThatNeedsMissingQuotes) {
  std::string line;
  EXPECT_TRUE(AppendCsvField("a,\n\\N", {.quote = 0, .escape = '\\'}, "\\N", false, &line));
  EXPECT_EQ(line, "a\\,\\n\\\\N");
  for (const char* value : {"a,b", "a\nb", "\\N"})
    EXPECT_FALSE(AppendCsvField(value, {.quote = 0}, "\\N", false, &line)) << value;
}

TEST(CsvLayout, AsksAboutAFirstRowOfYears) {
  constexpr std::string_view kYears = "country,2019,2020\nPeru,5,6\n";
  EXPECT_THAT(TableOf(kYears), HasSubstr("header = true"));
  EXPECT_EQ(TableOf(kYears, {.header = true}), "country|2019|2020/Peru|5|6");
  EXPECT_EQ(TableOf("Tides,2019,2020\nFog,1999,2004\n"), "/Tides|2019|2020/Fog|1999|2004");
}

TEST(CsvLayout, AsksAboutAFirstRowOfMonthsOrWithATotal) {
  for (const std::string_view report :
       {"region,2026-01-01,2026-02-01\nnorth,1,2\n", "region,31.01.2026\nnorth,1\n", "region,2020,2025,Total\nnorth,1,2,3\n",
        "region,1,2,Total\nnorth,1,2,3\nsouth,4,5,9\n", "Plan,,\nregion,2026-01-01,2026-02-01\nnorth,1,2\n"})
    EXPECT_THAT(TableOf(report), HasSubstr("may be a header or data")) << report;
  EXPECT_EQ(TableOf("region,2026-01-01\nnorth,1\n", {.header = true}), "region|2026-01-01/north|1");
  EXPECT_EQ(TableOf("north,2026-01-01\nsouth,2026-01-02\n"), "/north|2026-01-01/south|2026-01-02");
}

TEST(CsvLayout, AsksIfCommasFitAsWellAsBars) {
  EXPECT_THAT(TableOf("1,Tides,Action|Crime|Drama|Noir\n2,Fog,Kids|Comedy|Drama|Music\n"), HasSubstr("set delimiter"));
  EXPECT_EQ(TableOf("1|Doe, Ann|x\n2|Roe, Bob|y\n"), "/1|Doe, Ann|x/2|Roe, Bob|y");
}

}  // namespace
}  // namespace tusk::text
