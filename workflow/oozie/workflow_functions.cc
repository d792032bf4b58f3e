#include "workflow/oozie/workflow_functions.h"

#include <algorithm>

#include "common/base/try.h"
#include "dfs/protocol/glob.h"
#include "dfs/protocol/path.h"
#include "workflow/oozie/actions.h"
#include "workflow/oozie/counters.h"
#include "workflow/oozie/job_id.h"
#include "workflow/oozie/properties.h"
#include "workflow/oozie/times.h"

namespace tusk::flow::oozie {
namespace {

Value TextOrNull(const std::string& text) { return text.empty() ? Value() : Value(text); }

Value LastErrorNode(const Run& run, const std::string& prefix) {
  const StepRun* last = nullptr;
  const auto ended_ms = [](const StepRun& step) { return step.attempts.empty() ? 0 : step.attempts.back().ended_ms; };
  for (const StepRun& step : run.steps) {
    const bool is_own = step.name.starts_with(prefix) && step.name.find('.', prefix.size()) == step.name.npos;
    if (is_own && step.state == StepState::kFailed && (last == nullptr || ended_ms(step) >= ended_ms(*last))) last = &step;
  }
  return last == nullptr ? Value() : Value(last->name.substr(prefix.size()));
}

Result<Value> MatchesAnyPath(FileView& files, const std::string& pattern) {
  TUSK_ASSIGN(const std::vector<std::string> alternatives, dfs::ExpandBraces(pattern));
  for (const std::string& alternative : alternatives) {
    std::vector<std::string> paths{"/"};
    for (const std::string_view component : dfs::PathComponents(alternative)) {
      std::vector<std::string> below;
      for (const std::string& path : paths) {
        TUSK_ASSIGN(const auto entry, files.Stat(path));
        if (!entry || !entry->is_directory) continue;
        if (component.find_first_of("*?[\\") == component.npos) {
          below.push_back(dfs::JoinDfsPath(path, component));
          continue;
        }
        TUSK_ASSIGN(const auto entries, files.List(path));
        for (const FileView::Entry& child : entries) {
          if (dfs::GlobMatches(component, child.name)) below.push_back(dfs::JoinDfsPath(path, child.name));
        }
      }
      paths = std::move(below);
    }
    for (const std::string& path : paths) {
      TUSK_ASSIGN(const auto entry, files.Stat(path));
      if (entry) return Value(true);
    }
  }
  return Value(false);
}

Result<Value> AskAboutFile(std::string_view question, FileView* files, const std::string& path) {
  const bool is_test = question == "exists" || question == "isDir";
  if (files == nullptr) return is_test ? Value(true) : Value(int64_t{1});
  if (question == "exists" && path.find_first_of("*?[{\\") != path.npos) return MatchesAnyPath(*files, path);
  TUSK_ASSIGN(const auto entry, files->Stat(path));
  if (is_test) return Value(entry && (question == "exists" || entry->is_directory));
  if (!entry || (question == "dirSize" && !entry->is_directory)) return Value(int64_t{-1});
  if (question != "dirSize") return Value(static_cast<int64_t>(question == "fileSize" ? entry->size : entry->block_size));
  TUSK_ASSIGN(const auto entries, files->List(path));
  uint64_t size = 0;
  for (const FileView::Entry& child : entries) size += child.is_directory ? 0 : child.size;
  return Value(static_cast<int64_t>(size));
}

Result<Value> CountersOf(const std::string& node, const WorkflowFacts& facts) {
  const auto is_that_job = [&node](const Element& action) {
    return action.Attribute("name") == node && action.Find("map-reduce") != nullptr;
  };
  if (std::ranges::none_of(facts.root->children, is_that_job))
    return InvalidArgument("hadoop:counters is supported only for <map-reduce> actions, and " + node + " is none");
  if (facts.context == nullptr) return Value(Counters());
  const StepRun* const step = facts.context->run->FindStep(facts.prefix + node);
  const std::string report = step == nullptr ? "" : CountersReportOf(step->result);
  if (report.empty()) return InvalidArgument("Hadoop counters not available for action [" + node + "]");
  TUSK_ASSIGN(Counters counters, ParseCounters(report));
  return Value(std::move(counters));
}

}  // namespace

Scope WorkflowScope(const Properties& properties, const WorkflowFacts& facts, const Application& application) {
  Scope scope(properties);
  const RunContext* const context = facts.context;
  const std::string prefix = facts.prefix;
  const auto add_constant = [&](const char* name, const Value& value) {
    scope.functions[name] = {0, [value](const Arguments&) { return value; }};
  };
  const auto add_of_run = [&](const std::string& name, size_t arity, auto call) {
    scope.functions[name].arity = arity;
    if (context != nullptr) scope.functions[name].call = call;
  };
  const auto add_of_node = [&](const char* name, Value (*read)(const StepRun&)) {
    add_of_run(name, 1, [context, prefix, read](const Arguments& arguments) {
      const StepRun* const step = context->run->FindStep(prefix + ToText(arguments[0]));
      return read(step != nullptr && HasEnded(step->state) && step->state != StepState::kSkipped ? *step : StepRun());
    });
  };
  scope.constants.insert({{"RECORDS", kRecordsGroup},
                          {"MAP_IN", "MAP_INPUT_RECORDS"},
                          {"MAP_OUT", "MAP_OUTPUT_RECORDS"},
                          {"REDUCE_IN", "REDUCE_INPUT_RECORDS"},
                          {"REDUCE_OUT", "REDUCE_OUTPUT_RECORDS"},
                          {"GROUPS", "REDUCE_INPUT_GROUPS"}});
  scope.functions["hadoop:counters"] = {1,
                                        [facts](const Arguments& arguments) { return CountersOf(ToText(arguments[0]), facts); }};
  add_constant("wf:name", facts.name);
  add_constant("wf:appPath", facts.app_path);
  add_constant("wf:user", ValueOf(properties, "user.name"));
  add_constant("wf:group", TextOrNull(ValueOf(properties, "group.name")));
  scope.functions["wf:conf"] = {1, [properties](const Arguments& arguments) {
                                  const auto found = properties.find(ToText(arguments[0]));
                                  return found == properties.end() ? Value() : Value(found->second);
                                }};
  add_of_run("timestamp", 0, [context, offset_s = OffsetIn(ValueOf(properties, kProcessingZoneProperty))](const Arguments&) {
    return Value(FormatOozieTime(context->now_ms / 1000, offset_s));
  });
  add_of_run("wf:id", 0, [context, prefix](const Arguments&) {
    // Each sub-workflow has an id of its own, because ids are used in the names of temporary files.
    return Value(WorkflowIdOf(context->flow, *context->run) + (prefix.empty() ? "" : "." + prefix.substr(0, prefix.size() - 1)));
  });
  add_of_run("wf:run", 0, [context](const Arguments&) { return Value(int64_t{context->run->reruns}); });
  add_of_run("wf:lastErrorNode", 0, [context, prefix](const Arguments&) { return LastErrorNode(*context->run, prefix); });
  add_of_node("wf:errorCode", [](const StepRun& step) { return TextOrNull(step.result.error_code); });
  add_of_node("wf:errorMessage",
              [](const StepRun& step) { return step.state == StepState::kFailed ? Value(step.result.message) : Value(); });
  add_of_node("wf:actionData", [](const StepRun& step) {
    return Value(CountersReportOf(step.result).empty() ? step.result.outputs : Properties());
  });
  add_of_node("wf:actionExternalId",
              [](const StepRun& step) { return TextOrNull(step.attempts.empty() ? "" : step.attempts.back().job); });
  for (const std::string question : {"exists", "isDir", "dirSize", "fileSize", "blockSize"}) {
    add_of_run("fs:" + question, 1,
               [context, question, &application,
                home = "/user/" + ValueOf(properties, "user.name")](const Arguments& arguments) -> Result<Value> {
                 TUSK_ASSIGN(const std::string path, application.PathOf(ToText(arguments[0]), home));
                 return AskAboutFile(question, context->files, path);
               });
  }
  return scope;
}

}  // namespace tusk::flow::oozie
