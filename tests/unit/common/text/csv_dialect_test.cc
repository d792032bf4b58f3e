#include "common/text/csv_dialect.h"

#include <gtest/gtest.h>

namespace tusk::text {
namespace {

std::string FieldsOf(std::string_view csv, CsvDialect dialect = {}) {
  CsvRecord record;
  const CsvParse parse = ParseCsvRecord(csv, dialect, &record);
  if (!parse.ok()) return parse.error();
  std::string fields;
  for (const CsvField& field : record) fields += "[" + field.Unescaped() + "]";
  return fields + std::string(csv.substr(parse.bytes));
}

char DelimiterOf(std::string_view sample, bool is_truncated = false) {
  const auto sniffed = SniffCsv(sample, is_truncated);
  return sniffed ? sniffed->dialect.delimiter : '?';
}

TEST(CsvRecord, ReadsTheExamplesOfRfc4180) {
  EXPECT_EQ(FieldsOf("aaa,bbb,ccc\r\nzzz"), "[aaa][bbb][ccc]zzz");
  EXPECT_EQ(FieldsOf("\"aaa\",\"b\r\nbb\",\"ccc\"\r\nzzz"), "[aaa][b\r\nbb][ccc]zzz");
  EXPECT_EQ(FieldsOf("\"aaa\",\"b\"\"bb\",\"ccc\""), "[aaa][b\"bb][ccc]");
}

TEST(CsvRecord, FollowsItsDialect) {
  EXPECT_EQ(FieldsOf("a\rb"), "[a]b");
  EXPECT_EQ(FieldsOf("a\rb", {.cr_ends_record = false}), "[a\rb]");
  EXPECT_EQ(FieldsOf("5\", \"b\" ,"), "[5\"][b][]");
  EXPECT_EQ(FieldsOf("\"a\" \"b\"", {' '}), "[a][b]");
}

TEST(CsvRecord, ReportsMalformedQuotes) {
  EXPECT_EQ(FieldsOf("a,\"b\n"), "a quote is not closed");
  EXPECT_TRUE(FieldsOf("\"a\"b").starts_with("a field goes on"));
}

TEST(SniffCsv, ChoosesTheDelimiterOnWhichMostRecordsAgree) {
  EXPECT_EQ(DelimiterOf("a;b\n1,5,0;2\n3;4\n"), ';');
  EXPECT_EQ(DelimiterOf("sep=|\na,b\n"), '|');
  EXPECT_EQ(DelimiterOf("1\t\"a;b\""), '\t');
  EXPECT_EQ(DelimiterOf(";;"), ';');
  EXPECT_EQ(DelimiterOf("a\nb\nc,d\n"), '?');
}

TEST(SniffCsv, DoesNotTakeTheLinesOfAQuotedFieldForRecords) { EXPECT_EQ(DelimiterOf("id,note\n1,\"a;b\nc;d\ne;f\"\n"), ','); }

TEST(SniffCsv, AcceptsAnUnclosedQuoteOnlyInATruncatedSample) {
  EXPECT_EQ(DelimiterOf("1|\"a"), '?');
  EXPECT_EQ(DelimiterOf("1|\"a", true), '|');
}

}  // namespace
}  // namespace tusk::text
