// The expected data is what PostgreSQL 15 writes and reads.
#include <gtest/gtest.h>

#include <optional>
#include <string>
#include <vector>

#include "common/base/try.h"
#include "sqlgateway/values/protocol/copy_fields.h"
#include "sqlgateway/values/protocol/copy_splitter.h"
#include "sqlgateway/values/protocol/copy_writer.h"
#include "sqlgateway/values/protocol/sql_error.h"
#include "sqlgateway/values/protocol/value_bytes.h"

namespace tusk::sql {
namespace {

using CopyRow = std::vector<std::optional<std::string>>;
using CopyRows = std::vector<CopyRow>;

CopyFormat FormatWith(size_t columns, const CopyOptions& options = {}, bool is_copy_from = true) {
  std::vector<std::string> names;
  for (size_t i = 0; i < columns; ++i) names.emplace_back(1, static_cast<char>('a' + i));
  return ParseCopyOptions(options, is_copy_from, names).value();
}

std::string WrittenCopy(const CopyRow& row, const CopyOptions& options = {}) {
  std::string values, data;
  for (const auto& value : row) {
    const size_t offset = BeginValue(&values);
    values += value.value_or("");
    if (value) EndValue(offset, &values);
  }
  const CopyWriter writer(FormatWith(row.size(), options, false));
  writer.AppendHeader(&data);
  writer.AppendRow(values, &data);
  writer.AppendTrailer(&data);
  return data;
}

Result<CopyRows> ReadCopyInPieces(std::string_view data, const CopyFormat& format, size_t piece) {
  CopySplitter splitter(format);
  for (size_t at = 0; at < data.size(); at += piece) TUSK_TRY(splitter.Feed(data.substr(at, piece)));
  TUSK_TRY(splitter.Feed({}));
  const CopyBlock block = splitter.TakeBlock();
  CopyFields fields(format);
  CopyRows rows;
  for (const CopyBlock::Record& record : block.records) {
    TUSK_TRY(fields.Parse(block.Text(record)));
    rows.emplace_back(fields.fields().begin(), fields.fields().end());
  }
  return rows;
}

// Expects these rows, in whatever pieces the data arrives.
void ExpectCopyRows(std::string_view data, const CopyRows& expected, const CopyOptions& options = {}) {
  for (size_t piece = 1; piece <= data.size(); ++piece) {
    const Result<CopyRows> rows = ReadCopyInPieces(data, FormatWith(expected[0].size(), options), piece);
    ASSERT_TRUE(rows.ok()) << rows.status().message();
    EXPECT_EQ(*rows, expected) << "in pieces of " << piece;
  }
}

TEST(CopyWriter, EscapesWhatSeparatesValues) {
  EXPECT_EQ(WrittenCopy({"a\tb", std::nullopt, "c\\d", "e\nf", ""}), "a\\tb\t\\N\tc\\\\d\te\\nf\t\n");
}

TEST(CopyWriter, QuotesCsvOnlyWhereItMustOrIsTold) {
  EXPECT_EQ(WrittenCopy({"a b", "a,b", "say \"x\"", std::nullopt, ""}, {{"format", "csv"}}),
            "a b,\"a,b\",\"say \"\"x\"\"\",,\"\"\n");
  EXPECT_EQ(WrittenCopy({"\\."}, {{"format", "csv"}}), "\"\\.\"\n");
  EXPECT_EQ(WrittenCopy({"1", "2", std::nullopt}, {{"format", "csv"}, {"force_quote", "b\nc"}}), "1,\"2\",\n");
}

TEST(CopyReader, ReadsWhatWasWrittenInEachFormat) {
  const CopyRow row{"a\tb", std::nullopt, "c\\d", "e\"f", "", "\r\n\\.\n", "\\N"};
  for (const char* format : {"text", "csv", "binary"})
    ExpectCopyRows(WrittenCopy(row, {{"format", format}}), {row}, {{"format", format}});
}

TEST(CopyReader, ReadsNumbersOfBytes) { ExpectCopyRows("\\x41\\101\\x4g\n", {{"AA\x04g"}}); }

TEST(CopyReader, TakesLinesOfWindowsAndALastOneWithoutEnd) { ExpectCopyRows("1\t2\r\n3\t4", {{"1", "2"}, {"3", "4"}}); }

TEST(CopyReader, EndsAtTheMarker) { ExpectCopyRows("1\n\\.\n2\n", {{"1"}}); }

TEST(CopyReader, ForcesNullAndNotNull) {
  ExpectCopyRows("\"\",,\"\",\n", {{std::nullopt, "", "", std::nullopt}},
                 {{"format", "csv"}, {"force_null", "a"}, {"force_not_null", "b"}});
}

TEST(CopyReader, RefusesDataThatIsCutOffOrHasOtherColumns) {
  const std::string binary = WrittenCopy({"abc"}, {{"format", "binary"}});
  const std::pair<const char*, std::string> cases[] = {{"csv", "\"open\n"},
                                                       {"csv", "1,2\n"},
                                                       {"text", "1\n2\r\n"},
                                                       {"binary", binary.substr(0, binary.size() - 3)},
                                                       {"binary", "1\n"}};
  for (const auto& [format, data] : cases)
    EXPECT_EQ(FromStatus(ReadCopyInPieces(data, FormatWith(1, {{"format", format}}), 1).status()).code, "22P04") << data;
}

}  // namespace
}  // namespace tusk::sql
