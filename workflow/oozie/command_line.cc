#include "workflow/oozie/command_line.h"

#include <algorithm>

#include "common/base/try.h"
#include "common/text/delimited.h"
#include "workflow/oozie/properties.h"
#include "workflow/oozie/times.h"
#include "workflow/oozie/value.h"

namespace tusk::flow::oozie {
namespace {

struct OozieVerb {
  std::string_view name;
  bool has_subject;
  std::string_view flags;
};
constexpr OozieVerb kOozieVerbs[] = {{"run", false, "config D"},
                                     {"submit", false, "config D"},
                                     {"dryrun", false, "config D"},
                                     {"start", true, ""},
                                     {"suspend", true, ""},
                                     {"resume", true, ""},
                                     {"kill", true, "action date"},
                                     {"info", true, "len offset"},
                                     {"log", true, "action date"},
                                     {"rerun", true, "config D action date nocleanup failed refresh"},
                                     {"update", true, "config D"},
                                     {"poll", true, "timeout"},
                                     {"jobs", false, "jobtype filter len offset"},
                                     {"validate", true, "config D"}};

constexpr std::string_view kFlagsWithValue[] = {"oozie",  "config",  "action", "date",   "len",
                                                "offset", "jobtype", "filter", "timeout"};

const OozieVerb* FindOozieVerb(std::string_view name) {
  const auto* const found = std::ranges::find(kOozieVerbs, name, &OozieVerb::name);
  return found == std::end(kOozieVerbs) ? nullptr : found;
}

}  // namespace

const std::string_view kOozieUsage = R"(Runs Oozie's workflows and coordinators on Tusk's scheduler.

usage: oozie job -run|-submit|-dryrun [-config FILE] [-D NAME=VALUE]...
       oozie job -start|-suspend|-resume ID
       oozie job -info ID [-len N] [-offset N]
       oozie job -kill|-log ID [-action 1,3-5 | -date TIME::TIME]
       oozie job -poll ID [-timeout MINUTES]
       oozie job -update COORDINATOR [-config FILE] [-D NAME=VALUE]...
       oozie job -rerun WORKFLOW [-config FILE] -D oozie.wf.rerun.failnodes=true|false
       oozie job -rerun COORDINATOR -action 1,3-5 | -date TIME::TIME [-nocleanup] [-failed | -refresh]
       oozie jobs [-jobtype wf|coordinator] [-filter 'status=RUNNING;user=NAME;name=NAME'] [-len N] [-offset N]
       oozie validate FILE [-config FILE] [-D NAME=VALUE]...

The scheduler is that of scheduler.address. The URL of -oozie or OOZIE_URL is not used.
)";

cli::CommandTree DescribeOozie() {
  cli::CommandTree job{"job", "Submits, shows or changes one job"}, jobs{"jobs", "Lists the jobs"};
  cli::CommandTree validate{.name = "validate", .about = "Checks a definition", .words = {{.name = "FILE", .required = true}}};
  for (const OozieVerb& verb : kOozieVerbs) {
    cli::CommandTree& command = verb.name == jobs.name ? jobs : verb.name == validate.name ? validate : job;
    const auto add = [&command](std::string_view name, const char* value) {
      const std::vector<std::string> names{std::string("-").append(name)};
      if (std::ranges::count(command.flags, names, &cli::CommandFlag::names) == 0) command.flags.push_back({names, value});
    };
    if (&command == &job) add(verb.name, verb.has_subject ? "ID" : "");
    for (const std::string_view flag : text::SplitTerminated(verb.flags, ' '))
      add(flag, flag == "D" ? "NAME=VALUE" : std::ranges::count(kFlagsWithValue, flag) > 0 ? "TEXT" : "");
  }
  return {.commands = {job, jobs, validate}};
}

Result<OozieCall> ParseOozieCall(const std::vector<std::string>& words) {
  if (words.empty() || (words[0] != "job" && words[0] != "jobs" && words[0] != "validate"))
    return InvalidArgument((words.empty() ? "a command is needed" : "oozie " + words[0] + " is not supported") +
                           "; there are job, jobs and validate");
  OozieCall call{.verb = words[0] == "job" ? "" : words[0]};
  std::vector<std::string> flags;
  std::string stray;
  for (size_t i = 1; i < words.size(); ++i) {
    const std::string& word = words[i];
    if (!word.starts_with('-')) {
      (call.subject.empty() ? call.subject : stray) = word;
      continue;
    }
    const std::string flag = word.starts_with("-D") ? "D" : word.substr(word.starts_with("--") ? 2 : 1);
    const bool has_value = word == "-D" || std::ranges::count(kFlagsWithValue, flag) > 0;
    if (has_value && ++i == words.size()) return InvalidArgument(word + " needs a value");
    if (call.verb.empty() && flag != "jobs" && flag != "validate" && FindOozieVerb(flag) != nullptr) {
      call.verb = flag;
    } else if (flag == "D") {
      const std::string definition = has_value ? words[i] : word.substr(2);
      const size_t equals = definition.find('=');
      if (equals == definition.npos) return InvalidArgument("-D needs NAME=VALUE, not " + definition);
      call.definitions[definition.substr(0, equals)] = definition.substr(equals + 1);
      flags.push_back(flag);
    } else if (flag != "oozie") {
      call.flags[flag] = has_value ? words[i] : "";
      flags.push_back(flag);
    }
  }
  const OozieVerb* const verb = FindOozieVerb(call.verb);
  const std::string command = "oozie " + words[0] + (verb != nullptr && words[0] == "job" ? " -" + call.verb : "");
  const std::vector<std::string> allowed = SplitList(verb == nullptr ? "config D" : verb->flags, " ");
  for (const std::string& flag : flags) {
    if (std::ranges::count(allowed, flag) == 0) return InvalidArgument("-" + flag + " is not supported with " + command);
  }
  if (!stray.empty()) return InvalidArgument(stray + " belongs to no flag");
  if (verb == nullptr) return InvalidArgument("oozie job needs a flag that says what to do, such as -run or -info");
  if (verb->has_subject == call.subject.empty())
    return InvalidArgument(!verb->has_subject ? call.subject + " belongs to no flag"
                                              : command + (words[0] == "job" ? " needs a job's id" : " needs a file"));
  if (call.flags.contains("action") && call.flags.contains("date")) return InvalidArgument("give either -action or -date");
  return call;
}

Result<bool> IsRunInList(const Run& run, const std::string& list, bool by_date) {
  const std::string separator = by_date ? "::" : "-";
  const auto read = [by_date](const std::string& text) {
    return by_date || text.empty() ? ParseOozieTime(text) : ToInteger(text);
  };
  const int64_t wanted = by_date ? run.time_s : static_cast<int64_t>(run.number);
  bool is_listed = false;
  for (const std::string& range : SplitList(list, ",")) {
    const size_t middle = range.find(separator);
    TUSK_ASSIGN(const int64_t first, read(range.substr(0, middle)));
    TUSK_ASSIGN(const int64_t last, middle == range.npos ? first : read(range.substr(middle + separator.size())));
    is_listed |= first <= wanted && wanted <= last;
  }
  return is_listed;
}

}  // namespace tusk::flow::oozie
