#include "mapreduce/client/commands.h"

#include <cstdio>
#include <functional>

#include "common/base/json_writer.h"
#include "common/cli/command_line.h"
#include "common/cli/duration_flag.h"
#include "common/process/installation.h"
#include "mapreduce/client/history_text.h"
#include "mapreduce/client/http_get.h"
#include "mapreduce/client/job_client.h"
#include "mapreduce/client/job_report.h"
#include "mapreduce/client/job_text.h"
#include "mapreduce/client/logs.h"
#include "mapreduce/client/mapred_words.h"
#include "mapreduce/client/past_jobs.h"
#include "mapreduce/client/run_binary.h"
#include "mapreduce/client/scheduler_commands.h"
#include "mapreduce/history/record_json.h"
#include "mapreduce/protocol/query_arguments.h"

namespace tusk::mr {
namespace {

constexpr char kProgram[] = "tusk job";
constexpr char kExamples[] =
    "Examples:\n"
    "  tusk job submit build/bin/wordcount /in /out   runs a job binary's client: shows progress, prints counters\n"
    "  tusk job streaming -input /in -output /out -mapper 'cut -f 1' -reducer 'uniq -c'\n"
    "  tusk job list --all                            unfinished and finished jobs\n"
    "  tusk job status job_1764000000_0001            one job and its counters\n"
    "  tusk job logs job_1764000000_0001 -f           what its attempts print, as they print it\n"
    "  tusk job diagnose job_1764000000_0001          what made it slow, and what to do\n"
    "  tusk job kill job_1764000000_0001              ends it; nothing of its output stays\n"
    "The words of `mapred job` are known too: -list [all], -status, -kill, -kill-task, -set-priority, -counter, -logs, "
    "-history,\n"
    "-list-active-trackers, -list-blacklisted-trackers.\n";

struct Flags {
  std::string id, other, binary, group, counter, state, priority;
  std::vector<std::string> ids, arguments;
  LogSelection logs;
  SchedulerFlags scheduler;
  size_t limit = 100;
  bool all = false, json = false, wait = false;
};

struct Clients {
  JobClient& jobs;
  PastJobs& past;
  const config::Config& config;
};

int PrintAll(const std::string& text) {
  std::fwrite(text.data(), 1, text.size(), stdout);
  return cli::kExitOk;
}

int List(const Clients& clients, const Flags& flags) {
  auto jobs = clients.jobs.List(flags.all);
  if (!jobs.ok()) return cli::Fail(kProgram, jobs.status());
  int exit_code = cli::kExitOk;
  if (flags.all) {
    auto past = clients.past.ListOthers(*jobs, flags.limit);
    if (past.ok()) {
      jobs->insert(jobs->begin(), past->begin(), past->end());
    } else {
      exit_code = cli::Fail(kProgram, past.status().WithContext("older jobs are missing"));
    }
  }
  if (flags.json) {
    PrintAll(JobListJson(*jobs) + "\n");
  } else if (jobs->empty()) {
    std::printf("no %sjobs\n", flags.all ? "" : "unfinished ");
  } else {
    PrintAll(JobListText(*jobs));
  }
  return exit_code;
}

// Only the job's record has the query, and a record can be large. So that of other jobs is not fetched.
Result<history::JobQuery> FetchQuery(const Clients& clients, const JobStatus& job) {
  if (!job.name.starts_with(kQueryJobPrefix)) return history::JobQuery();
  const auto record = clients.past.Record(job.id);
  if (!record.ok()) return record.status().WithContext("the statement is missing");
  return history::QueryOfJob(record->job);
}

int ShowStatus(const Clients& clients, const Flags& flags) {
  if (flags.wait) {
    const auto ended = clients.jobs.Watch(flags.id, nullptr);
    if (!ended.ok() && ended.status().code() != Code::kNotFound) return cli::Fail(kProgram, ended.status());
  }
  const auto job = clients.past.GetStatus(flags.id);
  if (!job.ok()) return cli::Fail(kProgram, job.status());
  const auto attempts = clients.past.Attempts(flags.id);
  if (!attempts.ok()) return cli::Fail(kProgram, attempts.status());
  const auto fetched = FetchQuery(clients, *job);
  const history::JobQuery query = fetched.ok() ? *fetched : history::JobQuery();
  PrintAll(flags.json ? JobJson(*job, *attempts, query) + "\n" : JobText(*job, *attempts, flags.all, query));
  if (fetched.ok()) return cli::kExitOk;
  const int failed = cli::Fail(kProgram, fetched.status());
  // A running job with very many tasks has a status, but no record yet.
  return fetched.status().code() == Code::kResourceExhausted ? cli::kExitOk : failed;
}

int Wait(const Clients& clients, const Flags& flags) {
  int exit_code = cli::kExitOk;
  for (const std::string& id : flags.ids) {
    Result<JobStatus> job = NotFound(id);
    if (flags.json) {
      job = clients.jobs.Watch(id, nullptr);
    } else {
      ProgressLine line;
      job = clients.jobs.Watch(id, [&line](const JobStatus& status) { line.Show(status); });
    }
    if (job.status().code() == Code::kNotFound) job = clients.past.GetStatus(id);
    if (!job.ok()) {
      exit_code = cli::Fail(kProgram, job.status());
      continue;
    }
    PrintAll(flags.json ? SummaryJson(*job) + "\n" : SummaryText(*job));
    if (!job->failure.empty() && !flags.json) std::printf("  why: %s\n", job->failure.c_str());
    if (job->state != JobState::kSucceeded) exit_code = cli::kExitFailed;
  }
  return exit_code;
}

int Counters(const Clients& clients, const Flags& flags) {
  const auto job = clients.past.GetStatus(flags.id);
  if (!job.ok()) return cli::Fail(kProgram, job.status());
  if (flags.counter.empty()) return PrintAll(flags.json ? CountersJson(job->counters) + "\n" : CountersText(job->counters));
  // A streaming job's counters are GROUP.NAME; others have no group, whatever Hadoop calls the one of the engine's.
  auto counter = job->counters.find(flags.group + "." + flags.counter);
  if (counter == job->counters.end()) counter = job->counters.find(flags.counter);
  if (counter == job->counters.end()) {
    return cli::Fail(kProgram, NotFound(flags.id + " has no counter " + flags.counter + "; `tusk job counters " + flags.id +
                                        "` shows those it has"));
  }
  return PrintAll(flags.json ? CountersJson({*counter}) + "\n" : std::to_string(counter->second) + "\n");
}

int Kill(const Clients& clients, const Flags& flags) {
  int exit_code = cli::kExitOk;
  for (const std::string& id : flags.ids) {
    const Status status = clients.jobs.Kill(id);
    if (!status.ok()) {
      exit_code = cli::Fail(kProgram, status);
    } else if (flags.json) {
      PrintAll(JsonObject("killed", id) + "\n");
    } else {
      std::printf("killed %s\n", id.c_str());
    }
  }
  return exit_code;
}

int SetPriority(const Clients& clients, const Flags& flags) {
  const Status status = clients.jobs.SetPriority(flags.id, flags.priority);
  if (!status.ok()) return cli::Fail(kProgram, status);
  return PrintAll(flags.json ? JsonObject("id", flags.id, "priority", flags.priority) + "\n"
                             : flags.id + " has priority " + flags.priority + "\n");
}

int Trackers(const Clients& clients, const Flags& flags) {
  auto trackers = clients.jobs.Trackers();
  if (!trackers.ok()) return cli::Fail(kProgram, trackers.status());
  std::erase_if(*trackers, [&flags](const auto& one) { return !flags.state.empty() && flags.state != TrackerState(one); });
  return PrintAll(flags.json ? TrackersJson(*trackers) + "\n" : TrackersText(*trackers));
}

int Queues(const Clients& clients, const Flags& flags) { return RunQueues(clients.config, flags.scheduler, flags.json); }

int Drain(const Clients& clients, const Flags& flags) {
  return RunDrain(clients.config, clients.jobs, flags.scheduler, flags.json);
}

int Undrain(const Clients& clients, const Flags& flags) {
  return RunUndrain(clients.config, clients.jobs, flags.scheduler, flags.json);
}

int Logs(const Clients& clients, const Flags& flags) {
  LogSelection what = flags.logs;
  what.id = flags.id;
  what.all = flags.all;
  what.json = flags.json;
  return LogReader(clients.past, HttpGet).Print(what);
}

int History(const Clients& clients, const Flags& flags) {
  const auto record = clients.past.Record(flags.id);
  if (!record.ok()) return cli::Fail(kProgram, record.status());
  return PrintAll(flags.json ? history::RecordJson(*record) + "\n" : HistoryText(*record, flags.all));
}

int Diff(const Clients& clients, const Flags& flags) {
  const auto before = clients.past.Record(flags.id);
  if (!before.ok()) return cli::Fail(kProgram, before.status());
  const auto after = clients.past.Record(flags.other);
  if (!after.ok()) return cli::Fail(kProgram, after.status());
  return PrintAll(flags.json ? DifferenceJson(*before, *after) + "\n" : DifferenceText(*before, *after));
}

int Diagnosis(const Clients& clients, const Flags& flags) {
  const auto record = clients.past.Record(flags.id);
  if (!record.ok()) return cli::Fail(kProgram, record.status());
  const auto findings = history::Diagnose(*record);
  PrintAll(flags.json ? DiagnosisJson(record->job, findings) + "\n" : DiagnosisText(record->job, findings));
  return findings.empty() ? cli::kExitOk : cli::kExitFindings;
}

using Command = int (*)(const Clients&, const Flags&);

class Parser {
 public:
  explicit Parser(Flags* flags) : flags_(*flags), app_("MapReduce jobs: submit, watch, kill, ask", kProgram) {
    app_.require_subcommand(1);
    app_.footer(kExamples);
    submit_ = app_.add_subcommand("submit", "Run a job binary's client: submit BINARY ARGS...");
    submit_->add_option("binary", flags_.binary, "The job binary, a local path")->required();
    submit_->add_option("arguments", flags_.arguments, "Its arguments, for example IN OUT");
    submit_->footer("Example: tusk job submit build/bin/wordcount /in /out --reduces 2");
    app_.add_subcommand("streaming", "Run programs that read and write lines as mapper and reducer: streaming -help");
    AddRunning();
    AddPast();
    AddScheduler();
  }

  CLI::App& app() { return app_; }
  bool submits() const { return submit_->parsed(); }
  Command chosen() const { return command_; }

 private:
  CLI::App* Add(const char* name, const char* help, Command command, const char* examples) {
    CLI::App* sub = app_.add_subcommand(name, help);
    sub->footer(examples);
    sub->add_flag("--json", flags_.json, "JSON instead of text");
    sub->callback([this, command] { command_ = command; });
    return sub;
  }
  CLI::App* AddForJob(const char* name, const char* help, Command command, const char* examples) {
    CLI::App* sub = Add(name, help, command, examples);
    sub->add_option("job", flags_.id, "Its id")->required();
    return sub;
  }

  void AddRunning() {
    CLI::App* list = Add("list", "Unfinished jobs", List, "Examples:\n  tusk job list\n  tusk job list --all --json");
    list->add_flag("--all,-a", flags_.all, "Finished ones too, also of the history");
    list->add_option("--limit", flags_.limit, "At most so many that only the history knows: the newest")
        ->check(CLI::Range(0, 1'000'000));
    CLI::App* status = AddForJob("status", "One job, its attempts and counters", ShowStatus,
                                 "Examples:\n  tusk job status job_1764000000_0001\n  tusk job status job_1764000000_0001 --all");
    status->add_flag("--all,-a", flags_.all, "All attempts, not only those that run or failed");
    status->add_flag("--wait,-w", flags_.wait, "When the job has ended");
    CLI::App* wait = Add("wait", "Until jobs have ended, with their progress; 1 if one did not succeed", Wait,
                         "Example: tusk job wait job_1764000000_0001");
    wait->add_option("jobs", flags_.ids, "Their ids")->required();
    CLI::App* kill = Add("kill", "End jobs, nothing of their output stays; or attempts, whose tasks run again", Kill,
                         "Examples:\n  tusk job kill job_1764000000_0001 job_1764000000_0002\n"
                         "  tusk job kill attempt_1764000000_0001_m_000017_0");
    kill->add_option("ids", flags_.ids, "Jobs or attempts")->required();
    CLI::App* priority = AddForJob("priority", "Give a running job more or fewer of its user's slots", SetPriority,
                                   "Example: tusk job priority job_1764000000_0001 HIGH");
    priority->add_option("priority", flags_.priority, "VERY_HIGH, HIGH, NORMAL, LOW or VERY_LOW")
        ->required()
        ->transform(CLI::IsMember({"VERY_HIGH", "HIGH", "NORMAL", "LOW", "VERY_LOW"}, CLI::ignore_case, CLI::ignore_underscore));
    CLI::App* counters =
        AddForJob("counters", "A job's counters", Counters, "Example: tusk job counters job_1764000000_0001 --json");
    counters->add_option("--name", flags_.counter, "Only this one's value");
    counters->add_option("--group", flags_.group, "The group that it is in, of a streaming job")->needs("--name");
    CLI::App* trackers = Add("trackers", "The TaskTrackers, and whether they get tasks", Trackers,
                             "Examples:\n  tusk job trackers\n  tusk job trackers --state aside");
    trackers->add_option("--state", flags_.state, "Only those in this state")
        ->check(CLI::IsMember({"alive", "aside", "draining", "drained", "dead"}));
    CLI::App* logs = Add("logs", "What attempts printed", Logs,
                         "Examples:\n  tusk job logs job_1764000000_0001\n  tusk job logs job_1764000000_0001 -f\n"
                         "  tusk job logs attempt_1764000000_0001_m_000000_0 --stream stderr");
    logs->add_option("id", flags_.id, "A job (its failed attempts) or one attempt")->required();
    logs->add_option("--stream", flags_.logs.stream, "Only stdout or only stderr")->check(CLI::IsMember({"stdout", "stderr"}));
    logs->add_flag("--all,-a", flags_.all, "All attempts of the job");
    logs->add_flag("--follow,-f", flags_.logs.follow, "All attempts, as they print, until the end")->excludes("--json");
  }

  void AddScheduler() {
    SchedulerFlags& flags = flags_.scheduler;
    CLI::App* queues = Add("queues", "The queues, and what each user holds in them; or change the queues", Queues,
                           "Examples:\n  tusk job queues\n  tusk job queues --define 'prod:weight=3,min=4; adhoc:max=20'");
    queues->add_option_function<std::string>(
        "--define", [&flags](const std::string& text) { flags.queues = text; },
        "Replace all queues, written as in mapreduce.queues");
    queues->add_flag("--reset", flags.reset, "Go back to the setting mapreduce.queues")->excludes("--define");
    CLI::App* drain = Add("drain", "Give TaskTrackers no more tasks, and wait until they can be stopped", Drain,
                          "Example: tusk job drain node3 --timeout 30m");
    drain->add_option("trackers", flags.trackers, "Their names")->required();
    cli::AddDuration(*drain, "--timeout", flags.timeout_seconds, cli::kInSeconds,
                     "Kill the tasks that still run after this time, instead of jobtracker.drain_timeout")
        ->check(CLI::Range(int64_t{0}, int64_t{INT32_MAX}));
    drain->add_flag("--no-wait", flags.no_wait, "Return at once");
    CLI::App* undrain =
        Add("undrain", "Give TaskTrackers that are drained or set aside tasks again", Undrain, "Example: tusk job undrain node3");
    undrain->add_option("trackers", flags.trackers, "Their names")->required();
  }

  void AddPast() {
    CLI::App* history = AddForJob("history", "How a job went: stages, tasks, nodes", History,
                                  "Examples:\n  tusk job history job_1764000000_0001\n"
                                  "  tusk job history job_1764000000_0001 --json | jq '.tasks[].attempts'");
    history->add_flag("--all,-a", flags_.all, "All attempts, not only those that failed");
    CLI::App* diff = AddForJob("diff", "Two jobs side by side: times and counters", Diff,
                               "Example: tusk job diff job_1764000000_0001 job_1764000000_0002");
    diff->add_option("other", flags_.other, "The other's id")->required();
    AddForJob("diagnose", "What makes a job slow or fail, and what to do; 4 if there is something", Diagnosis,
              "Example: tusk job diagnose job_1764000000_0001");
  }

  Flags& flags_;
  CLI::App app_;
  CLI::App* submit_ = nullptr;
  Command command_ = nullptr;
};

}  // namespace

int RunJob(std::vector<std::string> args, const config::Config& config) {
  Flags flags;
  if (!args.empty() && args.front() == "submit" && args.size() > 1 && !args[1].starts_with("-")) {
    // What follows the binary is the binary's: its flags are not ours to parse.
    flags.binary = args[1];
    flags.arguments.assign(args.begin() + 2, args.end());
    return RunBinary(kProgram, flags.binary, flags.arguments, config);
  }
  if (!args.empty() && args.front() == "streaming") {
    const auto program = process::FindTuskProgram("tusk_streaming");
    if (!program.ok()) return cli::Fail(kProgram, program.status());
    flags.binary = *program;
    flags.arguments.assign(args.begin() + 1, args.end());
    return RunBinary(kProgram, flags.binary, flags.arguments, config);
  }
  Parser parser(&flags);
  if (const auto exit_code = cli::Parse(parser.app(), FromMapredWords(std::move(args)))) return *exit_code;
  if (parser.submits()) return RunBinary(kProgram, flags.binary, flags.arguments, config);
  auto client = JobClient::Connect(config, nullptr);
  if (!client.ok()) return cli::Fail(kProgram, client.status());
  PastJobs past(config, **client);
  return parser.chosen()({**client, past, config}, flags);
}

}  // namespace tusk::mr
