#include "workflow/plan/flow_lineage.h"

#include <algorithm>
#include <boost/algorithm/string/replace.hpp>
#include <initializer_list>
#include <span>
#include <utility>

#include "common/text/ascii.h"
#include "mapreduce/hadoop_streaming/filter_process.h"
#include "workflow/plan/planned_run.h"

namespace tusk::flow {
namespace {

// So much later, each part of a date and of a time is another one, or nearly always so.
constexpr int64_t kOtherRunSeconds = 401 * kDaySeconds + 3661;
constexpr size_t kMaxDatasetNameBytes = 1024;

using CommandWords = std::span<const std::string>;

std::string FlagValue(CommandWords words, std::initializer_list<std::string_view> flags) {
  const auto found = std::ranges::find_first_of(words, flags);
  return found == words.end() || found + 1 == words.end() ? "" : found[1];
}

// Returns the side of an import or an export that is in Tusk.
LineageItem SqoopDataset(CommandWords words) {
  const std::string remote = FlagValue(words, {"--table"}), table = FlagValue(words, {"--hive-table", "--hcatalog-table"});
  if (!table.empty() || std::ranges::count(words, "--hive-import") > 0) {
    const std::string schema = FlagValue(words, {"--hive-database", "--hcatalog-database"});
    return TableDataset((schema.empty() ? "" : schema + ".") + (table.empty() ? remote : table));
  }
  const std::string directory = FlagValue(words, {"--target-dir", "--export-dir"}),
                    parent = FlagValue(words, {"--warehouse-dir"});
  return {"path", !directory.empty() ? directory : parent.empty() ? remote : parent + "/" + remote};
}

void AddSqoopLineage(CommandWords words, std::set<LineageItem>* remote, std::set<LineageItem>* own) {
  remote->insert({"remote table", FlagValue(words, {"--table"})});
  own->insert(SqoopDataset(words));
}

void AddCommandLineage(CommandWords words, Lineage* lineage) {
  const std::string_view program = words.front();
  for (size_t at = 1; at + 1 < words.size(); ++at) {
    const std::string &flag = words[at], &value = words[at + 1];
    const bool is_short = flag.starts_with('-') && !flag.starts_with("--");
    if (program == "sql" && ((is_short && flag.ends_with('c')) || flag == "--command")) AddSqlLineage(value, lineage);
    if (program == "hive" && flag == "-e") AddHiveLineage(value, lineage);
    if (flag == "-input") lineage->reads.insert({"path", value});
    if (flag == "-output") lineage->writes.insert({"path", value});
  }
  const std::string verb = FlagValue(words, {"sqoop"});
  if (verb == "import") AddSqoopLineage(words, &lineage->reads, &lineage->writes);
  if (verb == "export") AddSqoopLineage(words, &lineage->writes, &lineage->reads);
}

// Placeholders reach a shell as variables of its environment.
std::string WithVariables(std::string_view word, const Properties& environment) {
  std::string text;
  while (true) {
    const size_t begin = word.find("${"), end = word.find('}', begin);
    if (end == std::string_view::npos) return text.append(word);
    const auto variable = environment.find(word.substr(begin + 2, end - begin - 2));
    text.append(word.substr(0, begin));
    text.append(variable == environment.end() ? "$" : variable->second.substr(0, kMaxDatasetNameBytes));
    word.remove_prefix(end + 1);
  }
}

// A command ends with its line, or at a separator between spaces.
void AddShellLineage(const Action& action, Lineage* lineage) {
  const std::string script = boost::replace_all_copy(action.script, "\\\n", " ");
  for (std::string_view rest = script; !rest.empty();) {
    const std::string_view line = rest.substr(0, rest.find('\n'));
    rest.remove_prefix(std::min(line.size() + 1, rest.size()));
    Result<std::vector<std::string>> words = mr::SplitCommand(line);
    if (!words.ok()) continue;
    std::vector<std::string> command;
    words->emplace_back(";");
    for (std::string& word : *words) {
      if (word == "&&" || word == "||" || word == "|" || word == ";" || word.starts_with('#')) {
        if (!command.empty()) AddCommandLineage(std::exchange(command, {}), lineage);
        if (word.starts_with('#')) break;
      } else if (!command.empty() || (word != "exec" && word != "tusk")) {
        command.push_back(WithVariables(word, action.environment));
      }
    }
  }
}

Lineage LineageOfAction(const Action& action) {
  Lineage lineage;
  for (const std::string& path : action.makes) lineage.writes.insert({"path", path});
  switch (action.kind) {
    case Action::Kind::kNone: break;
    case Action::Kind::kCommand: AddShellLineage(action, &lineage); break;
    case Action::Kind::kSql: AddSqlLineage(action.script, &lineage); break;
    case Action::Kind::kHive: AddHiveLineage(action.script, &lineage); break;
    case Action::Kind::kPig: AddPigLineage(action.script, &lineage); break;
    case Action::Kind::kImport: AddSqoopLineage(action.arguments, &lineage.reads, &lineage.writes); break;
  }
  // What a variable of the script stands for is not known.
  const auto is_unknown = [](const LineageItem& one) { return one.name.empty() || one.name.find('$') != std::string::npos; };
  const size_t unknown_reads = std::erase_if(lineage.reads, is_unknown);
  const size_t unknown_writes = std::erase_if(lineage.writes, is_unknown);
  // A shell can run anything.
  lineage.is_partial |= unknown_reads + unknown_writes > 0 || action.kind == Action::Kind::kCommand;
  return lineage;
}

FlowLineage LineageOfRun(const Flow& flow, int64_t time_s, const std::string& owner, int64_t now_ms) {
  FlowLineage lineage;
  const Result<PlannedRun> planned = PlanRun(flow, time_s, 1, owner, now_ms);
  for (size_t step = 0; step < flow.steps.size(); ++step) {
    const Action* const action = planned.ok() && planned->actions[step].ok() ? &*planned->actions[step] : nullptr;
    if (action != nullptr && action->kind == Action::Kind::kNone && action->result.state != StepState::kSkipped) continue;
    Lineage of_step = action == nullptr ? Lineage() : LineageOfAction(*action);
    if (of_step.is_partial || (of_step.reads.empty() && of_step.writes.empty()))
      lineage.opaque_steps.push_back(flow.steps[step].name);
    lineage.reads.merge(of_step.reads);
    lineage.writes.merge(of_step.writes);
  }
  if (!planned.ok()) return lineage;
  for (const Input& input : planned->run.inputs) {
    if (ConditionOf(input)) continue;
    lineage.reads.insert(input.kind == Input::Kind::kTable ? TableDataset(input.name) : LineageItem{"path", input.name});
  }
  return lineage;
}

// Splits /a/2024-01-31/b into "/a/", "2024-01-31" and "/b". The numbers have the odd positions.
std::vector<std::string> SplitAtNumbers(const std::string& path) {
  std::vector<std::string> parts(1);
  for (size_t at = 0; at < path.size(); ++at) {
    const bool is_in_number = parts.size() % 2 == 0;
    const bool joins_digits =
        is_in_number && text::IsDigit(path[at + 1]) && std::string_view("-:T+").find(path[at]) != std::string_view::npos;
    if ((text::IsDigit(path[at]) || joins_digits) != is_in_number) parts.emplace_back();
    parts.back() += path[at];
  }
  return parts;
}

// The stars begin at the first number that no path of the other run has in that place.
std::string PatternOfPath(const std::string& path, const std::set<LineageItem>& of_other_run) {
  if (of_other_run.contains({"path", path})) return path;
  const std::vector<std::string> parts = SplitAtNumbers(path);
  std::string pattern;
  for (size_t at = 0; at < parts.size(); ++at) {
    const LineageItem prefix{"path", pattern + parts[at]};
    const auto next = of_other_run.lower_bound(prefix);
    const bool is_shared = next != of_other_run.end() && next->name.starts_with(prefix.name);
    pattern += at % 2 == 0 || is_shared ? parts[at] : "*";
  }
  return pattern;
}

std::set<LineageItem> WithPatterns(const std::set<LineageItem>& datasets, const std::set<LineageItem>& of_other_run) {
  std::set<LineageItem> general;
  for (const LineageItem& one : datasets) {
    if (one.name.size() >= kMaxDatasetNameBytes) continue;
    general.insert({one.kind, one.kind == "path" ? PatternOfPath(one.name, of_other_run) : one.name});
  }
  return general;
}

}  // namespace

FlowLineage LineageOf(const Flow& flow, const std::string& owner, int64_t now_ms) {
  const int64_t time_s = flow.NextTime(now_ms / 1000).value_or(now_ms / 1000);
  FlowLineage lineage = LineageOfRun(flow, time_s, owner, now_ms);
  const FlowLineage other = LineageOfRun(flow, time_s + kOtherRunSeconds, owner, now_ms);
  lineage.reads = WithPatterns(lineage.reads, other.reads);
  lineage.writes = WithPatterns(lineage.writes, other.writes);
  return lineage;
}

}  // namespace tusk::flow
