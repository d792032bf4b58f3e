// SQL's strings, names and comments: any quoted value is exactly one span, and a span ends alike if it arrives line by line.
#include <glog/logging.h>

#include "common/text/qualified_name.h"
#include "common/text/sql_quoting.h"
#include "common/text/sql_span.h"
#include "tests/fuzz/seeds.h"

namespace tusk::fuzz {
namespace {

void CheckSpans(std::string_view sql, const text::SqlSyntax& syntax) {
  for (size_t at = 0; at < sql.size();) {
    const text::SqlSpan whole = text::ScanSqlSpan(sql, at, syntax);
    CHECK_EQ(whole.kind != text::SqlSpan::Kind::kNone, whole.end > at);
    CHECK(whole.is_open() ? whole.end == sql.size() : whole.end <= sql.size());
    text::SqlSpan by_lines = text::OpenSqlSpan(sql, at, syntax);
    for (size_t arrived = 0; by_lines.is_open() && arrived < sql.size();) {
      arrived = std::min(sql.find('\n', by_lines.end), sql.size() - 1) + 1;
      text::ContinueSqlSpan(sql.substr(0, arrived), by_lines.end, &by_lines);
    }
    CHECK(by_lines.end == whole.end && by_lines.depth == whole.depth) << "a span depends on how the text arrives";
    at = std::max(at + 1, whole.end);
  }
}

void CheckDialect(std::string_view input, text::SqlDialect dialect, const text::SqlSyntax& syntax) {
  CheckSpans(input, syntax);
  for (const std::string& quoted : {text::QuoteSqlString(input, dialect), text::QuoteSqlName(input, dialect)}) {
    const text::SqlSpan span = text::ScanSqlSpan(quoted + " '\"`", quoted.find_first_not_of(' '), syntax);
    CHECK_EQ(span.end, quoted.size()) << quoted;
  }
}

void CheckQualifiedName(std::string_view input) {
  CHECK_LE(text::SplitQualifiedName(input, text::UnquotedName::kAsWritten).table.size(), input.size());
  const std::string quoted = text::QuoteSqlName(input);
  const auto name = text::SplitQualifiedName(quoted + "." + quoted, text::UnquotedName::kLowerCase);
  CHECK(name.schema == input && name.table == input) << quoted;
}

}  // namespace

std::vector<std::string> Seeds() {
  std::vector<std::string> seeds{"/* a /* b\n*/ */ -- c\r\n# d\n$t$ $$\n$t$ U&\"e\" x'0''1'"};
  for (const auto dialect : {text::SqlDialect::kPostgres, text::SqlDialect::kMysql, text::SqlDialect::kHive}) {
    seeds.push_back(text::QuoteSqlName("a\"`\n", dialect) + " = " + text::QuoteSqlString("b'\\\n", dialect));
  }
  return seeds;
}

}  // namespace tusk::fuzz

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using namespace tusk;
  const std::string_view input = fuzz::View(data, size);
  fuzz::CheckDialect(input, text::SqlDialect::kStandard, text::kPostgresSyntax);
  fuzz::CheckDialect(input, text::SqlDialect::kPostgres, text::kPostgresSyntax);
  fuzz::CheckDialect(input, text::SqlDialect::kMysql, text::kMysqlSyntax);
  fuzz::CheckDialect(input, text::SqlDialect::kHive, text::kHiveSyntax);
  fuzz::CheckSpans(input, text::kSparkSyntax);
  fuzz::CheckQualifiedName(input);
  return 0;
}
