// Workflows: the TOML file, placeholders in each language, cron expressions, times, and the scheduler's records.
#include <glog/logging.h>

#include <sstream>

#include "tests/fuzz/seeds.h"
#include "workflow/core/scheduler.h"
#include "workflow/plan/flow_lineage.h"
#include "workflow/plan/plan.h"
#include "workflow/schedule/cron.h"
#include "workflow/toml/quoting.h"
#include "workflow/toml/toml_flow.h"

namespace tusk::fuzz {
namespace {

using namespace tusk::flow;

constexpr int64_t kFuzzNowS = 1'730'619'000;  // An hour before summer time ends in Los Angeles.

FlowSource FuzzSource(std::string_view text) {
  return {.format = "toml", .main = "f.toml", .files = {{"f.toml", std::string(text)}}};
}

void CheckFlowFile(std::string_view text) {
  const Result<FlowPtr> read = ReadTomlFlow(FuzzSource(text));
  if (!read.ok()) {
    CHECK(read.status().code() == Code::kInvalidArgument && read.status().message().starts_with("f.toml:")) << read.status();
    return;
  }
  CHECK(SortSteps((*read)->steps).ok());
  std::ostringstream out;
  const Status planned = PrintPlan(**read, {.count = 2, .steps = true}, kFuzzNowS * 1000, out);
  CHECK(planned.ok() || planned.code() == Code::kInvalidArgument) << planned;
  CHECK_LE(LineageOf(**read, "ann", kFuzzNowS * 1000).opaque_steps.size(), (*read)->steps.size());
}

// A statement that names no data changes nothing about those after it.
void CheckLineage(std::string_view text) {
  for (const auto add : {AddSqlLineage, AddHiveLineage, AddPigLineage}) {
    Lineage alone, second;
    add(text, &alone);
    add("SELECT (1;" + std::string(text), &second);
    CHECK(alone.reads == second.reads && alone.writes == second.writes);
  }
}

// A value must not change how the text after it is read: a placeholder at the end keeps its quoting.
void CheckSlots(std::string_view text, Language language) {
  const std::string script = std::string(text) + " ${end}";
  const auto slots = FindSlots(script, language);
  if (!slots.ok() || slots->empty() || slots->back().end != script.size()) return;
  std::string expanded;
  size_t copied = 0;
  Properties environment;
  for (const Slot& slot : *slots) {
    CHECK(copied <= slot.begin && slot.begin < slot.end && slot.end <= script.size());
    if (slot.quoting == Quoting::kDollar || slot.is_code) return;
    if (&slot == &slots->back()) break;
    const auto quoted = QuoteValue(slot, "INJECTED'\"`\\\n;--/*$(\\", false, &environment);
    if (!quoted.ok()) return;
    expanded += script.substr(copied, slot.begin - copied) + *quoted;
    copied = slot.end;
  }
  if (language == Language::kShell) {
    CHECK(expanded.find("INJECTED") == std::string::npos);
    return;
  }
  const auto again = FindSlots(expanded + script.substr(copied), language);
  if (!again.ok()) return;
  CHECK(again->size() == 1 && again->back().quoting == slots->back().quoting) << script;
}

void CheckCron(std::string_view text, CronDialect dialect) {
  static const ZonePtr kZone = NamedZone("America/Los_Angeles").value();
  const Result<Cron> cron = Cron::Parse(text, dialect);
  for (int64_t after_s = kFuzzNowS, round = 0; cron.ok() && round < 3; ++round) {
    const auto next_s = cron->Next(after_s, *kZone);
    if (!next_s) return;
    CHECK_GT(*next_s, after_s);
    CHECK(cron->Next(*next_s - 1, *kZone) == next_s) << text;
    CHECK_EQ(ParseTime(FormatTime(*next_s, *kZone), *kZone).value().begin_s, *next_s);
    after_s = *next_s;
  }
  if (const auto span = ParseTime(text, *kZone); span.ok()) CHECK_LT(span->begin_s, span->end_s);
}

void CheckRecords(std::string_view bytes) {
  State state, again;
  if (!state.Apply(bytes).ok()) return;
  CHECK(again.Apply(state.Snapshot()).ok());
  CHECK(again.Snapshot() == state.Snapshot());
}

}  // namespace

std::vector<std::string> Seeds() {
  const std::string file =
      "schedule = '0 2 * * *'\nzone = 'Asia/Seoul'\nstart = 2024-11-01\nreads = ['/l/${day-1}', { table = 't' }]\nparameters = { "
      "v = 'x', n = 1.5 }\n"
      "[step.a]\nrun = \"echo n=${n} '${hour-1:%Y/%H}'\"\nmakes = '/o/${v}'\ntimeout = '1h'\n"
      "[step.b]\nafter = ['a']\nsql = 'SELECT ${step.a.n}'\nwhen = { value = '${weekday}', is = ['Mon'] }\n";
  Scheduler scheduler({}, ReadTomlFlow);
  CHECK(scheduler.Add(FuzzSource(file), {}, kFuzzNowS * 1000).ok());
  CHECK(scheduler.Add(FuzzSource("step.a.run = 'true'"), {.name = "g"}, kFuzzNowS * 1000).ok());
  CHECK(scheduler.StartRun({"g", 0}, {}, kFuzzNowS * 1000).ok());
  return {file,
          scheduler.Advance(kFuzzNowS * 1000).changes,
          "wait = [{ table = 't', version = 3, since = '${day}' }]\nstep.a = { import = ['--where', '${day}'], env = { A = "
          "'${flow}' } }",
          "echo ${v} \"$(cat `x ${v}`)\" '${v}' $((1+${v})) <<-E # '\n${v}\n\tE\n",
          "SELECT ${v} , '${v}', E'\\'${v}'\n'${v}', \"${v}\", $q$'$q$ /* /* ' */ */ -- '\n",
          "SET a=1; A = LOAD '\\'${v}' USING `x`; B = FILTER A BY $0 == ${v} ;\n%default a 1\n",
          "*/15 1-5,22 1,L jan-MAR 0-6/2",
          "30 * * * *",
          "0 0 LW * 6#3",
          "WITH w AS (DELETE FROM s.\"T\" USING `u`) INSERT INTO t SELECT * FROM w, a JOIN 'p'; COPY t TO $$q$$",
          "@daily",
          "2024-11-03T01:30:00-07:00"};
}

}  // namespace tusk::fuzz

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using tusk::flow::CronDialect;
  using tusk::flow::Language;
  const std::string_view text = tusk::fuzz::View(data, size);
  tusk::fuzz::CheckFlowFile(text);
  for (const Language language : {Language::kShell, Language::kSql, Language::kHive, Language::kPig})
    tusk::fuzz::CheckSlots(text, language);
  for (const CronDialect dialect : {CronDialect::kUnix, CronDialect::kQuartz}) tusk::fuzz::CheckCron(text, dialect);
  tusk::fuzz::CheckLineage(text);
  tusk::fuzz::CheckRecords(text);
  return 0;
}
