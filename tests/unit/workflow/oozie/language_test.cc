// The expected values are from JSP 2.0, Oozie's workflow specification, and the manual of java.util.Properties.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/harness/java_answers/answers.h"
#include "workflow/oozie/command_line.h"
#include "workflow/oozie/expression.h"
#include "workflow/oozie/job_id.h"
#include "workflow/oozie/properties.h"
#include "workflow/oozie/times.h"

namespace tusk::flow::oozie {
namespace {

using testing::HasSubstr;

Result<std::string> EvaluateWithNumbers(const std::string& text) {
  return Evaluate(text, Scope({{"n", "10"}, {"m", " 9 "}, {"e", ""}}));
}

TEST(OozieExpression, ConvertsAsJspDoes) {
  const std::pair<std::string, std::string> cases[] = {
      {"${n / 4} ${n gt 9} ${n gt m} ${null eq ''}", "2.5 true false false"},
      {"${n div 5} ${n mod 4} ${n + m * 2} ${-n - -1} ${e + 1} ${'1.5' + 1}", "2.0 2 28 -9 1 2.5"},
      {"${1e7} ${1.5e-4} ${1 / 0} ${9223372036854775807 + 1}", "1.0E7 1.5E-4 Infinity -9223372036854775808"},
      {"${empty e} ${empty n} ${not empty null} ${!true || 'TRUE'} ${n == 10 and m ne '9'}", "true false false true false"},
      {"${true or nope} ${false ? nope : m} ${n > 1 ? m : concat(n, m)} ${n <= 10.0}", "true 9 9 true"},
      {R"(\${n} $n {n} ${'}'} ${"a\"b"} ${null}${10 * GB})", R"(${n} $n {n} } a"b 10737418240)"},
      {"${firstNotNull(null, 1)} ${trim(' a ')} ${urlEncode('a b/é')}", "1 a a+b%2F%C3%A9"},
      {R"x(${replaceAll('2024-01-02', '(\\d+)-(\\d+)', '$2\\$$1')} ${replaceAll('ab', 'x*', '-')})x", "01$2024-02 -a-b-"},
      {"${appendAll('ab', 'x', '|')}", "ax|bx"},
      {"${appendAll('/a/b/,/c/b/,/c/d/', 'ADD', ',')}", "/a/b/ADD,/c/b/ADD,/c/d/ADD"},
  };
  for (const auto& [text, expected] : cases) {
    const auto value = EvaluateWithNumbers(text);
    EXPECT_EQ(value.ok() ? *value : value.status().message(), expected) << text;
  }
}

TEST(OozieExpression, SaysWhatIsWrong) {
  const std::pair<std::string, std::string> cases[] = {
      {"${a.b}", "wf:conf"},        {"${'x' + 1}", "\"x\" is not a whole number"},
      {"${n", "expected }"},        {"${n % 0}", "division by zero"},
      {"${concat(1)}", "takes 2"},  {"${" + std::string(100, '(') + "1", "nested"},
      {"${n ? 1 2}", "expected :"}, {"${replaceAll(n, '(?=1)', '')}", "not supported"}};
  for (const auto& [text, expected] : cases)
    EXPECT_THAT(EvaluateWithNumbers(text).status().message(), HasSubstr(expected)) << text;
}

TEST(OozieProperties, AreReadAsJavaDoes) {
  const Properties expected{{"a", "1 "}, {"b", "x, y"}, {"c d", "=\té\\"}, {"e", ""}, {"f", "😀#"}};
  EXPECT_EQ(ParseProperties("\xEF\xBB\xBF# no \\\r\n a = 1 \r\n! no\nb:x, \\\n   y\nc\\ d ==\\t\\u00e9\\\\\ne\nf \\ud83d\\ude00#")
                .value(),
            expected);
  EXPECT_EQ(ParseProperties(std::string("\xFF\xFE"
                                        "a\0=\0"
                                        "1\0",
                                        8))
                .value()
                .at("a"),
            "1");
  EXPECT_THAT(ParseProperties("p=C:\\users").status().message(), HasSubstr("p: \\u needs"));
}

TEST(OozieProperties, ExpandOnlyWhatIsDefined) {
  EXPECT_EQ(ExpandProperties({{"a", "${b.c}/${YEAR}"}, {"b.c", "${d}${d}"}, {"d", "x"}}).value().at("a"), "xx/${YEAR}");
  EXPECT_THAT(ExpandProperties({{"a", "${b}"}, {"b", "${a}"}}).status().message(), HasSubstr("refers to itself"));
}

TEST(OozieCommandLine, ObeysOrRefusesEachFlag) {
  const OozieCall call =
      ParseOozieCall({"job", "-oozie", "http://h/oozie", "-config", "f", "-Da=b=c", "-D", "d=", "-run"}).value();
  EXPECT_EQ(call.verb, "run");
  EXPECT_EQ(call.definitions, (Properties{{"a", "b=c"}, {"d", ""}}));
  EXPECT_THAT(ParseOozieCall({"job", "-run", "-doas", "bob"}).status().message(), HasSubstr("-doas"));
  EXPECT_THAT(ParseOozieCall({"job", "-info", "id", "-kill"}).status().message(), HasSubstr("-kill"));
  EXPECT_THAT(ParseOozieCall({"job", "-change", "id", "-value", "a=b"}).status().message(), HasSubstr("-change is not"));
  EXPECT_TRUE(IsRunInList({.number = 4}, "1,3-5", false).value());
  EXPECT_FALSE(IsRunInList({.number = 2}, "1,3-5", false).value());
}

TEST(OozieJobId, LeadsFromAWorkflowToItsCoordinatorsRun) {
  const std::string coordinator = MakeJobId(42, 1'704'067'200'007, true);
  EXPECT_EQ(coordinator, "0000042-240101000000007-oozie-tusk-C");
  for (const std::string& text :
       {coordinator + "@3", WorkflowIdOf(coordinator, {.number = 3, .properties = {{kGenerationProperty, "2"}}})}) {
    EXPECT_EQ(ParseJobId(text).value().flow, coordinator);
    EXPECT_EQ(ParseJobId(text).value().run_number, 3u);
  }
  EXPECT_FALSE(ParseJobId(coordinator + "@x"));
}

TEST(OozieExpression, ReplacesAsJavaDoesOrRefuses) {
  const Function replace_all = Scope(Properties()).functions.at("replaceAll");
  for (const auto& row : java_answers::kRegexes) {
    const auto replaced = replace_all.call({std::string(row.text), std::string(row.pattern), std::string("<$0>")});
    if (row.AllowsRefusal(replaced.status())) continue;
    EXPECT_EQ(replaced.ok() ? ToText(*replaced) : "error", row.replaced) << row.pattern << " in " << row.text;
  }
}

TEST(OozieExpression, WritesNumbersAndDatesAsJavaDoes) {
  for (const auto& row : java_answers::kNumbers) EXPECT_EQ(ToText(std::strtod(row.of_double, nullptr)), row.of_double);
  for (const auto& row : java_answers::kFormattedDates) {
    // Oozie's times are whole seconds.
    if (row.millis % 1000 != 0) continue;
    EXPECT_EQ(java_answers::Answer(FormatByPattern(row.millis / 1000, row.pattern, row.offset_s)), row.simple_date_format)
        << row.pattern;
  }
}

}  // namespace
}  // namespace tusk::flow::oozie
