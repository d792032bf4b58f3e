#include "sqlgateway/tools/shell/row_format.h"

#include <gtest/gtest.h>

#include "sqlgateway/tools/shell/postgres_types.h"

namespace tusk::sql::shell {
namespace {

using Rows = std::vector<std::vector<Cell>>;

std::string Formatted(const FormatOptions& options, const std::vector<Column>& columns, const Rows& rows) {
  const auto format = MakeRowFormat(options, columns);
  std::string text;
  for (const auto& row : rows) format->Row(row, &text);
  format->End(&text);
  return text;
}

const std::vector<Column> kTwoColumns = {{"n", kInt4Oid}, {"name", kTextOid}};
const Rows kThreeRows = {{"1", "ann"}, {"20", "日本"}, {Cell(), "two\nlines"}};

TEST(RowFormat, DrawsATableAsPsqlDoes) {
  EXPECT_EQ(Formatted({}, kTwoColumns, kThreeRows),
            " n  | name  \n"
            "----+-------\n"
            "  1 | ann\n"
            " 20 | 日本\n"
            "    | two  +\n"
            "    | lines\n"
            "(3 rows)\n\n");
}

TEST(RowFormat, CountsRowsAlsoWhenThereIsOneOrNone) {
  EXPECT_EQ(Formatted({}, {{"a"}}, {{"x"}}), " a \n---\n x\n(1 row)\n\n");
  EXPECT_EQ(Formatted({}, {{"a"}}, {}), " a \n---\n(0 rows)\n\n");
  EXPECT_EQ(Formatted({.tuples_only = true}, {{"a"}}, {{"x"}}), " x\n\n");
}

TEST(RowFormat, DrawsRecords) {
  EXPECT_EQ(Formatted({.expanded = Expanded::kOn}, kTwoColumns, kThreeRows),
            "-[ RECORD 1 ]\n"
            "n    | 1\n"
            "name | ann\n"
            "-[ RECORD 2 ]\n"
            "n    | 20\n"
            "name | 日本\n"
            "-[ RECORD 3 ]\n"
            "n    | \n"
            "name | two  +\n"
            "     | lines\n\n");
}

TEST(RowFormat, GoesOnWithTheSameTableInPieces) {
  EXPECT_EQ(Formatted({.piece_rows = 1}, kTwoColumns, {{"1", "a"}, {"2", "long text"}, {"3", "b"}}),
            " n | name \n"
            "---+------\n"
            " 1 | a\n"
            " 2 | long text\n"
            " 3 | b\n"
            "(3 rows)\n\n");
}

TEST(RowFormat, DrawsRecordsWhereATableWouldBeTooWide) {
  const FormatOptions automatic = {.expanded = Expanded::kAuto, .columns = 10};
  EXPECT_EQ(Formatted(automatic, {{"a"}}, {{"x"}}), " a \n---\n x\n(1 row)\n\n");
  EXPECT_EQ(Formatted(automatic, {{"a"}}, {{"0123456789"}}), "-[ RECORD 1 ]-\na | 0123456789\n\n");
}

TEST(RowFormat, WritesCsv) {
  EXPECT_EQ(Formatted({.format = Format::kCsv}, {{"a"}, {"b,c"}}, {{"1", "x\"y"}, {Cell(), "two\nlines"}, {"", "\\."}}),
            "a,\"b,c\"\n1,\"x\"\"y\"\n,\"two\nlines\"\n,\"\\.\"\n");
  EXPECT_EQ(Formatted({.format = Format::kCsv, .tuples_only = true}, {{"a"}}, {{"1"}}), "1\n");
  EXPECT_EQ(Formatted({.format = Format::kCsv}, {{"a"}}, {}), "a\n");
}

TEST(RowFormat, WritesAJsonObjectALine) {
  EXPECT_EQ(Formatted({.format = Format::kJson}, kTwoColumns, {{"1", "ann"}, {"2", Cell()}}),
            "[{\"n\":1,\"name\":\"ann\"},\n {\"n\":2,\"name\":null}]\n");
  EXPECT_EQ(Formatted({.format = Format::kJson}, kTwoColumns, {}), "[]\n");
}

TEST(RowFormat, PutsASeparatorBetweenUnalignedValues) {
  EXPECT_EQ(Formatted({.format = Format::kUnaligned}, kTwoColumns, {{"1", "ann"}}), "n|name\n1|ann\n(1 row)\n");
  EXPECT_EQ(Formatted({.format = Format::kUnaligned, .tuples_only = true, .separator = "\t"}, kTwoColumns, {{"1", "ann"}}),
            "1\tann\n");
}

}  // namespace
}  // namespace tusk::sql::shell
