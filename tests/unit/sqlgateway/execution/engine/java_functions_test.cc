// The functions of Hive and Pig give Java's answers.
#include <gtest/gtest.h>

#include "common/java/date_pattern.h"
#include "sqlgateway/language/hive/regex.h"
#include "sqlgateway/tools/pig/functions/datetime.h"
#include "sqlgateway/tools/pig/functions/java_text.h"
#include "tests/harness/java_answers/answers.h"

namespace tusk::java_answers {
namespace {

using java::DateDialect;
namespace pig = sql::pig;

TEST(HiveAndPig, MatchRegularExpressionsAsJavaDoes) {
  for (const auto& row : kRegexes) {
    SCOPED_TRACE(std::string(row.pattern) + " in " + row.text);
    const auto regex = sql::hive::Regex::Of(row.pattern);
    EXPECT_EQ(regex.ok() ? Answer((*regex)->Replace(row.text, "<$0>")) : "error", row.replaced);
    EXPECT_EQ(Answer(pig::java::ReplaceAll(row.text, row.pattern, "<$0>")), row.replaced);
    const auto groups = pig::java::MatchGroups(row.text, row.pattern, pig::java::PatternUse::kWholeText);
    EXPECT_EQ(groups.ok() ? Answer(!groups->empty()) : "error", row.matches_whole);
  }
}

TEST(HiveAndPig, WriteDatesAsJavaDoes) {
  for (const auto& row : kFormattedDates) {
    SCOPED_TRACE(row.pattern);
    const auto format = [&](DateDialect dialect) {
      const auto pattern = java::DatePattern::Compile(row.pattern, dialect, /*for_parsing=*/false);
      return pattern.ok() ? pattern->Format((row.millis + row.offset_s * 1000) * 1000, row.offset_s) : "error";
    };
    EXPECT_EQ(format(DateDialect::kSimpleDateFormat), row.simple_date_format);
    EXPECT_EQ(format(DateDialect::kDateTimeFormatter), row.date_time_formatter);
    EXPECT_EQ(Answer(pig::FormatDatetime({row.millis, row.zone}, row.pattern)), row.joda_time);
  }
}

TEST(HiveAndPig, ReadDatesAsJavaDoes) {
  for (const auto& row : kParsedDates) {
    SCOPED_TRACE(row.text);
    const auto parse = [&](DateDialect dialect) {
      const auto micros = java::DatePattern::Compile(row.pattern, dialect, /*for_parsing=*/true).value().Parse(row.text);
      return micros ? std::to_string(*micros / 1'000'000) : "error";
    };
    EXPECT_EQ(parse(DateDialect::kSimpleDateFormat), row.simple_date_format);
    EXPECT_EQ(parse(DateDialect::kDateTimeFormatter), row.date_time_formatter);
    const auto time = pig::ParseDatetime(row.text, row.pattern, "");
    EXPECT_EQ(time.ok() ? std::to_string(time->millis / 1000) : "error", row.joda_time);
  }
}

}  // namespace
}  // namespace tusk::java_answers
