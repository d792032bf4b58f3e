#include "common/text/csv_normalize.h"

#include <gtest/gtest.h>

namespace tusk::text {
namespace {

std::string Clean(const std::string& text) {
  const auto clean = NormalizeCsv(text, [](std::string_view option) { return "set " + std::string(option); });
  if (!clean.ok()) return "error: " + clean.status().message();
  return clean->value_or("as it is");
}

TEST(NormalizeCsv, StaysAsItIsWhenItIsPlain) {
  for (const char* plain : {"id,day,amount\n1,2026-12-31,1.5\n2,,\n", "1,2,3\n4,5,6\n", "one column\n1\n2\n", "no table at all",
                            "", "id,text\r\n1,\"two\r\nlines\"\r\n", "a,b\n1,\"open\n2,x\n", "id,zip\n1,555 123\n2,555 124\n",
                            "1,,\n2,a,b\n", "v,w\n1.234,x\n2.345,y\n"})
    EXPECT_EQ(Clean(plain), "as it is") << plain;
}

TEST(NormalizeCsv, MayHaveAnySeparator) {
  EXPECT_EQ(Clean("id;name\n1;\"a;b\"\n2;c,d\n"), "id,name\n1,\"a;b\"\n2,\"c,d\"\n");
  EXPECT_EQ(Clean("id\tname\n1\ta \"b\" c\n"), "id,name\n1,\"a \"\"b\"\" c\"\n");
  EXPECT_EQ(Clean("sep=;\r\nid;name\r\n1;x\r\n"), "id,name\n1,x\n");
}

TEST(NormalizeCsv, MayHaveNumbersWithACommaAndDatesWithPoints) {
  EXPECT_EQ(Clean("id;amount;day\n1;1.234,5;31.12.2026\n2;-7,25;1.2.2026 12:30\n3;;\n"),
            "id,amount,day\n1,1234.5,2026-12-31\n2,-7.25,2026-02-01 12:30\n3,,\n");
  EXPECT_EQ(Clean("id,amount\n1,\"1,234.50\"\n2,(7.25)\n3,\"1,000,000\"\n4,\u22125\n5,6-\n"),
            "id,amount\n1,1234.50\n2,-7.25\n3,1000000\n4,-5\n5,-6\n");
  EXPECT_EQ(Clean("id;amount\n1;1\u00A0234,5\n2;12\n"), "id,amount\n1,1234.5\n2,12\n");
}

TEST(NormalizeCsv, TellsFromOtherColumnsHowOneIsWritten) {
  EXPECT_EQ(Clean("a\tb\n1,234\t1,5\n"), "a,b\n1.234,1.5\n");
  EXPECT_EQ(Clean("a,b\n01/02/2026,12/31/2026\n"), "a,b\n2026-01-02,2026-12-31\n");
}

TEST(NormalizeCsv, NeverRewritesColumnsThatAreDeclaredAsText) {
  const size_t text_columns[] = {0, 1, 2, 3};
  const auto clean = NormalizeCsv(
      "ip;version;part;code;price\n192.168.100.200;1.10.2024;1.500;15.02.26;2,5\n",
      [](std::string_view option) { return std::string(option); }, text_columns);
  ASSERT_TRUE(clean.ok()) << clean.status().message();
  EXPECT_EQ(clean->value_or(""), "ip,version,part,code,price\n192.168.100.200,1.10.2024,1.500,15.02.26,2.5\n");
}

TEST(NormalizeCsv, LearnsTheFormatOfOtherColumnsFromATextColumn) {
  const size_t first[] = {0};
  const auto advice = [](std::string_view option) { return std::string(option); };
  EXPECT_EQ(NormalizeCsv("price;count\n2,50;1.500\n", advice, first)->value_or(""), "price,count\n\"2,50\",1500\n");
  EXPECT_EQ(NormalizeCsv("a,b\n31/12/2026,01/02/2026\n", advice, first)->value_or(""), "a,b\n31/12/2026,2026-02-01\n");
}

TEST(NormalizeCsv, SaysWhatIsUnclear) {
  EXPECT_EQ(Clean("id,day\n1,\n2,01/02/2026\n"),
            "error: line 3 has the date 01/02/2026, which may be day/month or month/day; set dateformat = '%d/%m/%Y'");
  EXPECT_NE(Clean("id\tamount\n1\t1,234\n").find("line 2 has the number 1,234, which may be thousands or a fraction"),
            std::string::npos);
  EXPECT_EQ(Clean("id,day\n1,02/02/2026\n"), "id,day\n1,2026-02-02\n");
}

TEST(NormalizeCsv, ReadsAPointAsAGroupSeparatorBesideADecimalComma) {
  EXPECT_EQ(Clean("id;qty;price\n1;1.500;2,50\n2;900;1,00\n"), "id,qty,price\n1,1500,2.50\n2,900,1.00\n");
  EXPECT_EQ(Clean("qty\tprice\n1.500\t2,50\n"),
            "error: line 2 has the number 1.500, which may be thousands or a fraction; set decimal_separator = ','");
  EXPECT_EQ(Clean("id;x\n1;1.500\n"), "id,x\n1,1.500\n");
  EXPECT_EQ(Clean("x;y;z\n1.500;2,50;0.5\n"), "x,y,z\n1.500,2.50,0.5\n");
  EXPECT_TRUE(Clean("latitude;ip\n48.137;192.168.100.200\n").starts_with("latitude,ip\n48.137,"));
}

TEST(NormalizeCsv, RefusesDatesWhoseYearMayBeFirstOrLast) {
  EXPECT_TRUE(Clean("name;day\nx;01.02.26\n").starts_with("error: line 2 has the date 01.02.26"));
  EXPECT_TRUE(Clean("name;time\nx;15.02.26 10:00:00\n").starts_with("error: line 2 has the date 15.02.26"));
  EXPECT_EQ(Clean("id;day\n1;15.02.26\n2;31.12.25\n"),
            "error: line 2 has the date 15.02.26, which may be written with the year first or last; set dateformat = '%d.%m.%y'");
  EXPECT_EQ(Clean("id,day\n1,12/31/25\n"), "as it is");
  EXPECT_EQ(Clean("id,version\n1,10.11.12\n2,1.2.3\n"), "as it is");
}

TEST(NormalizeCsv, TakesNoFormatFromAColumnThatFitsBoth) {
  EXPECT_TRUE(Clean("a,b\n01/01/2026,01/02/2026\n").starts_with("error: line 2 has the date 01/02/2026"));
  EXPECT_TRUE(Clean("a\tb\n(5)\t1,234\n").starts_with("error: line 2 has the number 1,234"));
}

TEST(NormalizeCsv, AcceptsASepLineThatEndsWithCr) { EXPECT_EQ(Clean("sep=;\rid;name\r1;x\r"), "id,name\n1,x\n"); }

TEST(NormalizeCsv, LosesTitlesEmptyRowsAndSeparatorsAtTheEnd) {
  EXPECT_EQ(Clean("Sales of May\n\nid,name,amount\n1,x,5\n"), "id,name,amount\n1,x,5\n");
  EXPECT_EQ(Clean("Sales,,\n,,\nid,name,amount\n1,x,5\n,,\n2,y,6\n"), "id,name,amount\n1,x,5\n2,y,6\n");
  EXPECT_EQ(Clean("id,name\n   \n1,x\n"), "id,name\n1,x\n");
  EXPECT_EQ(Clean("id,name,\n1,x,\n2,,\n"), "id,name\n1,x\n2,\n");
  EXPECT_EQ(Clean("id, name, amount\n1, x, 5\n2, \"y, z\", 6\n"), "id,name,amount\n1,x,5\n2,\"y, z\",6\n");
}

TEST(NormalizeCsv, MayMixLineEnds) { EXPECT_EQ(Clean("id,name\r\n1,x\n2,y\r3,z"), "id,name\n1,x\n2,y\n3,z\n"); }

}  // namespace
}  // namespace tusk::text
