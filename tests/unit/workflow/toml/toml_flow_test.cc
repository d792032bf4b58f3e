// tests/system/workflows/test_oracles.py gives the quoted values to a real shell and to the SQL gateway.
#include "workflow/toml/toml_flow.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <sstream>

#include "common/base/try.h"
#include "workflow/plan/plan.h"

namespace tusk::flow {
namespace {

using testing::HasSubstr;

Result<FlowPtr> ReadText(const std::string& text, Properties given = {}) {
  return ReadTomlFlow({.format = "toml",
                       .main = "f.toml",
                       .files = {{"f.toml", text}, {"q.sql", "\xEF\xBB\xBFSELECT ${day}\r\n"}},
                       .properties = std::move(given)});
}

// Only /there exists.
struct OneFile final : FileView {
  Result<std::optional<Entry>> Stat(const std::string& path) override {
    return path == "/there" ? std::optional(Entry()) : std::nullopt;
  }
  Result<std::vector<Entry>> List(const std::string&) override { return std::vector<Entry>(); }
};

// Evaluates a step that comes after the step `first`, on a Sunday on which summer time began. The parameter v has `value`.
Result<Action> ResolveStep(const std::string& keys, const std::string& value = "x", bool has_executed = false) {
  TUSK_ASSIGN(const FlowPtr flow,
              ReadText("zone = 'Europe/Berlin'\nreads = '/in/${day}/a'\nparameters = { v = '', n = -3, out = '/o/${day}' }\n"
                       "step.first.run = 'true'\n[step.a]\nafter = 'first'\n" +
                       keys));
  const Run run{
      .time_s = ParseTime("2024-03-31T03:15+02:00", *Zone::Utc())->begin_s,
      .properties = {{"v", value}},
      .steps = {{.name = "first", .result = {.outputs = {{"rows", "7"}}}}, {.name = "a", .has_executed = has_executed}}};
  OneFile files;
  return flow->Resolve(1, {.flow = "f", .owner = "ann", .run = &run, .files = &files});
}

std::string ScriptOf(const std::string& key, const std::string& script, const std::string& value = "x") {
  const Result<Action> action = ResolveStep(key + " = '''\n" + script + "'''", value);
  return action.ok() ? action->script : action.status().message();
}

TEST(TomlFlow, ErrorsHaveTheirLineAndColumn) {
  const std::string step = "[step.a]\nrun = 'true'\n";
  const std::pair<std::string, std::string> cases[] = {
      {"schedul = '@daily'\n" + step, "f.toml:1:1: unknown key schedul; did you mean schedule?"},
      {step + "  retrys = 2", "f.toml:3:3: unknown key retrys in a; did you mean retries?"},
      {step + "retries = '2'", "f.toml:3:11: retries needs a whole number"},
      {step + "timeout = 5", "f.toml:3:11: timeout needs a text"},
      {step + "after = ['b']", "f.toml:3:10: there is no step b"},
      {step + "after = ['b']\n[step.b]\nsql = 'x'\nafter = 'a'", "a comes after b comes after a"},
      {step + "sql = 'x'", "f.toml:3:1: the step a has two things to execute"},
      {step + "makes = ['out']", "f.toml:3:10: "},
      {step + "when = { exists = '/a', missing = '/b' }", "f.toml:3:8: a condition is"},
      {step + "[step.b]\nrun = 'echo ${step.a.n}'", "f.toml:4:7: the output of a is used before"},
      {"zone = 'Asia/Soul'\n" + step, "f.toml:1:8: unknown time zone"},
      {"schedule = '0 25 * * *'\n" + step, "f.toml:1:12: cannot read the cron expression"},
      {"start = 2024-01-01\n" + step, "f.toml:1:9: start needs a schedule"},
      {"wait = ['/logs/*.gz']\n" + step, "f.toml:1:9: a path cannot have wildcards"},
      {"wait = [{ tabel = 't' }]\n" + step, "f.toml:1:11: unknown key tabel in wait"},
      {"wait = 'hdfs://nn/logs'\n" + step, "f.toml:1:8: hdfs://nn/logs is a URI"},
      {"# \xC3\xA9 \xE9\n" + step, "; save the file as UTF-8"},
      {"parameters.day = 1\n" + step, "f.toml:1:12: \"day\" cannot be a parameter's name"},
      {"step.a.run = 'echo ${HOME}'", "write $${HOME} for a variable of the shell"},
      {"step.a.run = 'echo ${day:%Q}'", "a format may have"},
      {"step.a.sql_file = 'none.sql'", "f.toml:1:19: the file none.sql"},
      {"[step.a]\nretries = 1", "f.toml:1:1: the step a has nothing to execute"},
      {"", "the flow has no steps"},
      {"a = \n", "f.toml:1:5: not valid TOML"}};
  for (const auto& [text, message] : cases) EXPECT_THAT(ReadText(text).status().message(), HasSubstr(message)) << text;
  EXPECT_THAT(ReadText("parameters.n = 1\n" + step, {{"n", "1; DROP"}}).status().message(), HasSubstr("must be a number"));
  EXPECT_THAT(ReadText(step, {{"n", "1"}}).status().message(), HasSubstr("no parameter n"));
}

TEST(TomlFlow, ReadsFilesFromWindows) {
  std::string utf16 = "\xFF\xFE";
  for (const char c : std::string("[step.a]\r\nrun = '''\r\nx\r\n'''\r\n")) utf16.append({c, '\0'});
  const flow::Run run;
  EXPECT_EQ(ReadText(utf16).value()->Resolve(0, {.run = &run})->script, "x\n");
  EXPECT_EQ(ResolveStep("sql_file = 'q.sql'")->script, "SELECT '2024-03-31'\n");
}

TEST(TomlFlow, TimesAreThoseOfTheZone) {
  EXPECT_EQ(
      ScriptOf(
          "sql",
          "'${day} ${day-31} ${month-1} ${year+1} ${weekday} ${hour-1} ${minute-16} ${time} ${day:%Y/%j %s} ${out} ${user}' "),
      "'2024-03-31 2024-02-29 2024-02 2025 Sun 2024-03-31T01 2024-03-31T01:59 2024-03-31T03:15+02:00 2024/091 1711839600 "
      "/o/2024-03-31 ann' ");
}

TEST(TomlFlow, AShellGetsValuesOnlyInVariables) {
  const Action action = ResolveStep("run = '''echo ${v} \"${v}\" '${v}' $${HOME} \\${v} $((${n})) # ${nope}'''", "$(id)").value();
  EXPECT_EQ(action.script,
            "echo \"${TUSK_VALUE_1}\" \"${TUSK_VALUE_2}\" ''\"${TUSK_VALUE_3}\"'' ${HOME} \\${v} $(((-3))) # ${nope}");
  EXPECT_EQ(action.environment.at("TUSK_VALUE_3"), "$(id)");
}

TEST(TomlFlow, ValuesStayTextInQueries) {
  EXPECT_EQ(ScriptOf("sql", R"(${v}, '${v}', E'${v}', "${v}", 5-${n}, ${step.first.rows}::int -- ${v})", R"('\")"),
            R"('''\"', '''\"', E'''\\"', "'\""", 5-(-3), '7'::int -- ${v})");
  EXPECT_EQ(ScriptOf("sql", "E'a'\n'${v}' ", "\\"), "E'a'\n'\\\\' ");
  EXPECT_EQ(ScriptOf("hive", "SELECT ${v}, \"${hivevar:v}\" LIMIT ${n}", "';$"),
            R"(SELECT '\u0027\u003b\u0024', "\u0027\u003b\u0024" LIMIT (-3))");
  EXPECT_EQ(ScriptOf("pig", "rmf /o/${day}\nA = FILTER B BY $0 == '${v}';", "'"),
            "rmf /o/2024-03-31\nA = FILTER B BY $0 == '\\u0027';");
}

TEST(TomlFlow, TextThatIsExecutedAgainTakesOnlyPlainValues) {
  const std::pair<std::string, std::string> cases[] = {{"run", "sh -c 'echo ${v}' "},
                                                       {"run", "eval echo ${v}"},
                                                       {"run", "awk -F , '{ print ${v} }' "},
                                                       {"run", "tusk job streaming -mapper \"grep ${v}\""},
                                                       {"run", "tusk sql -c \"${v}\""},
                                                       {"run", "tusk sql <<E\n${v}\nE"},
                                                       {"run", "echo $((${v}))"},
                                                       {"sql", "SELECT $q$ ${v} $q$"},
                                                       {"sql", "SELECT U&'${v}' "},
                                                       {"sql", "\\echo ${v}"},
                                                       {"hive", "SET x=${v};"},
                                                       {"hive", "SELECT `${v}`"},
                                                       {"hive", "!echo ${v}"},
                                                       {"pig", "%default x '${v}' "},
                                                       {"pig", "sh echo ${v}"},
                                                       {"pig", "B = STREAM A THROUGH `grep ${v}`;"}};
  for (const auto& [key, script] : cases) {
    EXPECT_THAT(ScriptOf(key, script, "1;b"), HasSubstr("cannot use ${v}")) << script;
    EXPECT_THAT(ScriptOf(key, script, "12"), testing::Not(HasSubstr("cannot use"))) << script;
  }
  EXPECT_FALSE(ResolveStep("import = ['--where', 'a = ${v}']", "1 OR 1").ok());
  EXPECT_FALSE(ResolveStep("import = ['--table', '${v}']", "--delete-target-dir").ok());
  EXPECT_TRUE(ResolveStep("run = '''sh -c 'echo \"$1\"' sh ${v}; grep -e ${v}'''", "1;b").ok());
}

TEST(TomlFlow, RefusesPlacesWhereAValueCannotBeQuoted) {
  for (const char* script :
       {"SELECT * FROM t_${day}", "SELECT E${v}", "SELECT E'a'\n${v}", "SELECT ${v}.a", "SELECT E'\\${v}' ", "SELECT ${v"})
    EXPECT_THAT(ScriptOf("sql", script), HasSubstr("f.toml:7:7: ${")) << script;
  EXPECT_THAT(ScriptOf("run", "cat <<'E'\n${v}\nE"), HasSubstr("${v} in line 2 of the script stands in a here-document"));
}

TEST(TomlFlow, AValueCannotMakeAStepReplaceAnotherPath) {
  for (const char* value : {"", "/", "..", "a/../.."})
    EXPECT_FALSE(ResolveStep("run = 'true'\nmakes = '/out/${v}'", value).ok()) << value;
  EXPECT_THAT(ResolveStep("run = 'true'\nmakes = '/in/${day}/'").status().message(), HasSubstr("would remove the run's input"));
  EXPECT_THAT(ResolveStep("run = 'true'\nmakes = '/out//${v}/'")->makes, testing::ElementsAre("/out/x"));
}

TEST(TomlFlow, OnlyALaterStepMayMakeAPathInsideThatOfAnother) {
  const std::string steps = "run = 'true'\nmakes = '/p'\n[step.inner]\nrun = 'true'\nmakes = '/p/inner'\n";
  EXPECT_THAT(ResolveStep(steps).status().message(), HasSubstr("would remove /p/inner of the step inner"));
  EXPECT_TRUE(ResolveStep(steps + "after = 'a'").ok());
}

TEST(TomlFlow, AFalseConditionSkipsTheStep) {
  const auto reason = [](const std::string& when, bool has_executed = false) {
    return ResolveStep("run = 'true'\nwhen = " + when, "x", has_executed)->result.message;
  };
  EXPECT_EQ(reason("[{ exists = '/there' }, { missing = '/x' }, { value = '${weekday}', is = ['Sat', 'Sun'] }]"), "");
  EXPECT_EQ(reason("{ missing = '/there' }"), "its condition is false: /there exists");
  EXPECT_EQ(reason("{ missing = '/there' }", true), "") << "a failed attempt may have made the file";
  EXPECT_EQ(reason("{ value = '${step.first.rows}', is_not = 7 }"), "its condition is false: ${step.first.rows} is \"7\"");
}

TEST(FlowPlan, ListsTimesAndPaths) {
  const FlowPtr flow =
      ReadText(
          "schedule = '0 2 * * *'\nzone = 'Asia/Seoul'\nstart = 2026-01-01T00:00:00Z\nend = 2026-01-03\n"
          "wait = ['/logs/${day-1}/_SUCCESS', { table = 't', since = '${day}' }]\n"
          "step.count = { run = 'true', makes = '/hits/${day-1}' }\nstep.report = { sql = 'x', after = 'count', retries = 2 }")
          .value();
  std::ostringstream plan, check;
  ASSERT_TRUE(PrintPlan(*flow, {.from = "2026-01-03"}, 0, plan).ok());
  EXPECT_EQ(plan.str(),
            "2026-01-03T02:00+09:00\n  waits for /logs/2026-01-02/_SUCCESS\n  waits for table t with a commit since "
            "2026-01-03T00:00+09:00\n"
            "  count makes /hits/2026-01-02\n");
  ASSERT_TRUE(PrintCheck(*flow, "ann", 0, check).ok());
  EXPECT_EQ(check.str(),
            "f is valid.\n  Its schedule is 0 2 * * * in Asia/Seoul, first at 2026-01-02T02:00+09:00.\n  count: command\n"
            "  report: sql, after count, 2 retries\n");
}

}  // namespace
}  // namespace tusk::flow
