#include "mapreduce/submit/client_role.h"

#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <memory>
#include <optional>
#include <utility>

#include "common/base/clock.h"
#include "common/base/random.h"
#include "common/base/try.h"
#include "common/base/units.h"
#include "common/cli/command_line.h"
#include "common/cli/interrupt.h"
#include "common/compress/format.h"
#include "common/storage/temporary_files.h"
#include "mapreduce/client/hadoop_report.h"
#include "mapreduce/client/job_report.h"
#include "mapreduce/client/staging_layout.h"
#include "mapreduce/host/crash_report.h"
#include "mapreduce/protocol/launcher.h"
#include "mapreduce/protocol/settings.h"
#include "mapreduce/records/context.h"
#include "mapreduce/submit/client_config.h"
#include "mapreduce/submit/job_file_system.h"
#include "mapreduce/submit/job_plan.h"
#include "mapreduce/submit/local_runner.h"
#include "mapreduce/submit/local_task_role.h"
#include "mapreduce/submit/sent_files.h"
#include "mapreduce/submit/stage_sequence.h"
#include "mapreduce/task/job_spec.h"
#include "mapreduce/task/job_stages.h"
#include "mapreduce/task/memory_plan.h"

namespace tusk::mr {
namespace {

struct ClientFlags {
  CommandLine line;
  std::string config_file;
  std::vector<std::string> sets;
  bool json = false;
  bool local = false;
  bool one_process = false;
  bool no_combine = false;
  std::string compression;
  std::string task_memory;
  std::string record_delimiter;
  std::vector<std::string> more_inputs, side_files;
  // What follows IN and OUT on the command line.
  std::vector<std::string> more_paths;
};

std::vector<std::string> CompressionNames() {
  std::vector<std::string> names;
  for (const compress::Format& format : compress::Formats()) names.emplace_back(format.name);
  return names;
}

// "[GROUP]" is optional and known as GROUP.
bool IsOptional(const std::string& positional) { return positional.starts_with('['); }
std::string PlainName(const std::string& positional) {
  return IsOptional(positional) ? positional.substr(1, positional.size() - 2) : positional;
}

// The positionals that name the inputs of the first stage: IN, or with several mappers the first so many.
std::vector<std::string> InputNames(const MainParts& parts) {
  const size_t count = parts.stages.front()->traits().inputs.size();
  if (count == 1) return {"IN"};
  std::vector<std::string> names;
  for (const auto& positional : parts.usage.positionals) {
    if (positional.name != "OUT" && names.size() < count) names.push_back(PlainName(positional.name));
  }
  return names;
}

// Whether the first stage has one mapper, which reads the files that IN names.
bool ReadsOnePath(const MainParts& parts) {
  const std::vector<InputTraits> inputs = parts.stages.front()->traits().inputs;
  return inputs.size() == 1 && !inputs.front().rows && !inputs.front().prepared;
}

bool UsesTables(const MainParts& parts) { return (parts.prepare && !parts.prepares_only_splits) || !parts.output_is_path; }

// Such a job also takes IN [IN...] OUT.
bool TakesOnlyInAndOut(const MainParts& parts) {
  const auto& positionals = parts.usage.positionals;
  return ReadsOnePath(parts) && positionals.size() == 2 && positionals[0].name == "IN" && positionals[1].name == "OUT";
}

// A job's own argument of the same name comes first, because these flags are younger than such jobs.
void AddListFlag(CLI::App& app, const std::string& name, std::vector<std::string>* values, const std::string& help) {
  if (app.get_option_no_throw("--" + name) != nullptr || app.get_option_no_throw(name) != nullptr) return;
  app.add_option("--" + name, *values, help)->allow_extra_args(false);
}

// The values CLI11 writes into, by the job's names.
using Values = std::map<std::string, std::string>;

void AddFlags(CLI::App& app, const MainParts& parts, ClientFlags* flags, Values* values, std::map<std::string, bool>* switches) {
  const UsageText& usage = parts.usage;
  for (const auto& positional : usage.positionals) {
    auto* option = app.add_option(PlainName(positional.name), (*values)[PlainName(positional.name)], positional.help);
    if (!IsOptional(positional.name)) option->required();
  }
  for (const auto& option : usage.options) {
    if (option.flag) {
      app.add_flag("--" + option.name, (*switches)[option.name], option.help);
    } else {
      (*values)[option.name] = option.otherwise;
      app.add_option("--" + option.name, (*values)[option.name], option.help);
    }
  }
  if (TakesOnlyInAndOut(parts)) app.add_option("PATHS", flags->more_paths)->group("");
  if (ReadsOnePath(parts)) AddListFlag(app, "input", &flags->more_inputs, "another input, which is read together with IN");
  AddListFlag(app, "file", &flags->side_files, "PATH[#NAME]: a file that is sent to each node, for Context::SideFile");
  const auto set_reducers = [flags](const std::string& text) {
    flags->line.auto_reducers = text == "auto";
    if (!flags->line.auto_reducers) CLI::detail::lexical_cast(text, flags->line.reducers);
  };
  const auto check_reducers = [](std::string& text) {
    if (text == "auto" || CLI::Range(1U, kMaxReducersOfCommand)(text).empty()) return std::string();
    return "\"" + text + "\" is neither auto nor a number from 1 to " + std::to_string(kMaxReducersOfCommand);
  };
  app.add_option_function<std::string>("--reduces", set_reducers, "reducers of the job; auto chooses by the size of the input")
      ->type_name("N|auto")
      ->check(CLI::Validator(check_reducers, ""));
  app.add_option("--replication", flags->line.replication, "replicas of the output")->check(CLI::Range(1, 512));
  // What a job reads itself when it has ended has to be as it expects it.
  if (usage.finish == nullptr) {
    app.add_option("--compress", flags->compression, "compresses the output, whose files then end in .gz, .zst ...")
        ->check(CLI::IsMember(CompressionNames()));
  }
  const auto inputs = parts.stages.front()->traits().inputs;
  if (std::any_of(inputs.begin(), inputs.end(), [](const InputTraits& input) { return input.lines; })) {
    auto* delimiter = app.add_option("--record-delimiter", flags->record_delimiter,
                                     "what ends a record of the input instead of a line's end; \\n, \\0, \\x1e ... are bytes");
    delimiter->check(CLI::Validator([](const std::string& text) { return ParseDelimiter(text).status().message(); }, "BYTES"));
    app.add_flag("--cr-ends-lines", flags->line.record_end.lone_cr, "a CR without an LF ends a line of the input too")
        ->excludes(delimiter);
  }
  app.add_option("--name", flags->line.name, "the job's name in lists");
  app.add_option("--queue", flags->line.queue, "the queue that pays for the job's slots");
  app.add_option("--priority", flags->line.priority, "its share of the queue: VERY_HIGH, HIGH, NORMAL, LOW or VERY_LOW")
      ->transform(CLI::IsMember({"VERY_HIGH", "HIGH", "NORMAL", "LOW", "VERY_LOW"}, CLI::ignore_case, CLI::ignore_underscore));
  app.add_option("--task-memory", flags->task_memory, "memory that each task may use, such as 4g; fewer of them run at a time")
      ->check(CLI::Validator(
          [](const std::string& text) {
            const auto bytes = ParseBytes(text);
            return bytes.ok() ? std::string() : bytes.status().message();
          },
          "SIZE"));
  app.add_option("--task-cpus", flags->line.task_cpus, "slots that each task takes: the threads it runs")
      ->check(CLI::Range(1, 1024));
  app.add_option("--skip-bad-records", flags->line.skip_bad_records,
                 "leaves out up to so many records of each map that it fails over, and lists them in the output");
  if (!inputs.front().rows && !UsesTables(parts)) {
    app.add_option("--skip-bad-files", flags->line.skip_bad_files,
                   "leaves out up to so many input files that are damaged or of another format, and lists them in the output");
  }
  app.add_flag("--no-combine", flags->no_combine, "switch the combiner off");
  auto* local = app.add_flag("--local", flags->local,
                             "run all tasks on this machine, without a JobTracker; with file: paths, without a cluster");
  app.add_flag("--one-process", flags->one_process, "for a debugger: all tasks share this process, and so its global variables")
      ->needs(local);
  app.add_option("--conf", flags->config_file, "the cluster's configuration file")->envname("TUSK_CONF");
  app.add_option("--set", flags->sets, "a setting: section.key=value")->allow_extra_args(false);
  app.add_flag("--json", flags->json, "the result as one JSON object");
}

// The footer of --help: the job as it is mostly run, with more reducers (where their number is free), and on this machine.
std::string Examples(const MainParts& parts, const std::string& name) {
  std::string run = "  " + name;
  for (const auto& positional : parts.usage.positionals) {
    if (IsOptional(positional.name)) continue;
    run += ' ';
    run += !positional.example.empty() ? positional.example
           : positional.name == "IN"   ? "/in"
           : positional.name == "OUT"  ? "/out"
                                       : positional.name;
  }
  const bool reducers_are_free = std::any_of(parts.stages.begin(), parts.stages.end(), [](const JobProgram* stage) {
    const ProgramTraits traits = stage->traits();
    return !traits.map_only && traits.reducers == 0;
  });
  std::string text = "Examples:\n" + run + "\n";
  if (TakesOnlyInAndOut(parts)) text += "  " + name + " /in/monday /in/tuesday /out\n";
  if (reducers_are_free) text += run + " --reduces 4\n";
  return text + run + " --local";
}

bool WasPublishedByEarlierAttempt(const std::string& output) {
  const char* const lines = std::getenv(kPublishedOutputsVariable);
  return lines != nullptr && ("\n" + std::string(lines) + "\n").find("\n" + output + "\n") != std::string::npos;
}

// One run of the program: all of its jobs, and their temporary directory.
class Session {
 public:
  Session(const MainParts& parts, ClientFlags flags, config::Config config)
      : parts_(parts), flags_(std::move(flags)), config_(std::move(config)) {
    if (!flags_.json && WantsHadoopReport()) hadoop_report_.emplace(config_.Get(kJobTrackerHttpAddress));
  }

  Result<int> Run() {
    TUSK_ASSIGN(const JobFileSystem files, OpenJobFileSystem(config_, flags_.local, PathArguments(), flags_.line.note));
    if (files.is_local && UsesTables(parts_))
      return InvalidArgument("the job uses tables, so it needs a cluster even with --local; name one with --conf");
    fs_ = files.fs;
    has_local_files_ = files.is_local;
    if (flags_.local && !flags_.one_process) flags_.line.connect = files.connect;
    // Without temporary data, Ctrl-C ends only the waiting, and the job runs on.
    if (!HasTemporaryData()) return RunIn("");
    const cli::InterruptGuard interrupts;
    TUSK_ASSIGN(const std::string between, TemporaryDirectory(files.is_local));
    Result<int> code = RunIn(between);
    const auto deleted = fs_->Delete(between, true, dfs::Trash::kSkip);
    if (deleted.ok() || deleted.status().code() == Code::kNotFound) return code;
    const Status left = deleted.status().WithContext("cannot delete the temporary directory " + between);
    if (code.ok()) return left;
    flags_.line.note(left.message());
    return code;
  }

 private:
  // Returns the arguments that are paths.
  std::vector<std::string*> PathArguments() {
    std::vector<std::string> names;
    const std::vector<std::string> inputs = InputNames(parts_);
    const ProgramTraits first = parts_.stages.front()->traits();
    for (size_t i = 0; i < inputs.size(); ++i) {
      if (!first.inputs.at(i).prepared) names.push_back(inputs[i]);
    }
    if (parts_.output_is_path) names.emplace_back("OUT");
    std::vector<std::string*> paths;
    for (const std::string& name : names) {
      const auto path = flags_.line.values.find(name);
      if (path != flags_.line.values.end()) paths.push_back(&path->second);
    }
    for (std::string& path : flags_.more_inputs) paths.push_back(&path);
    return paths;
  }

  bool HasTemporaryData() const {
    const bool is_one_job = StagesOfOneJob(parts_.stages, 0) == parts_.stages.size() && !parts_.stages.front()->traits().repeats;
    return !is_one_job || flags_.local || flags_.line.skip_bad_files > 0 || UsesTables(parts_);
  }

  // Local output is staged beside its place, because only there can it be renamed.
  Result<std::string> TemporaryDirectory(bool is_local) {
    const std::string name = "between-" + std::to_string(SecureRandom64());
    if (!is_local) {
      TUSK_ASSIGN(const std::string staging, PrepareUserStaging(*fs_, config_.Get(kStagingDir)));
      return staging + "/" + name;
    }
    std::string parent = flags_.line.values["OUT"];
    for (bool exists = false; !exists;) {
      parent = storage::ParentPath(parent);
      TUSK_ASSIGN(exists, fs_->Exists(parent));
    }
    std::string directory = storage::JoinPath(parent, ".tusk-" + name);
    TUSK_TRY(fs_->Mkdirs(directory, false, kOwnerOnlyMode));
    return directory;
  }

  Result<int> RunIn(const std::string& between) {
    if (parts_.prepare) {
      Preparation preparation{fs_, config_, between, flags_.line.values};
      TUSK_TRY(parts_.prepare(preparation));
      flags_.line.splits = std::move(preparation.splits);
    }
    StagePaths paths;
    for (const std::string& name : InputNames(parts_)) paths.inputs.push_back(flags_.line.values[name]);
    paths.more_inputs = flags_.more_inputs;
    paths.output = parts_.output_is_path ? flags_.line.values["OUT"] : between + "/output";
    paths.between = between;
    paths.compression = flags_.compression;
    TUSK_ASSIGN(const bool exists, fs_->Exists(paths.output));
    if (exists && !WasPublishedByEarlierAttempt(paths.output)) {
      return AlreadyExists("the output directory " + paths.output + " exists; choose another, or delete it first");
    }
    if (exists) {
      std::fprintf(stderr, "a job of an earlier attempt of this step has written %s, so none is submitted\n",
                   paths.output.c_str());
    } else {
      TUSK_TRY(flags_.local ? PrepareLocalRun() : PrepareSubmission());
      TUSK_TRY(RunStages(parts_, flags_.line, *fs_, paths, [&](const JobDescription& job) { return RunOne(job, between); }));
    }
    return parts_.usage.finish != nullptr ? parts_.usage.finish(*fs_, paths.output) : static_cast<int>(cli::kExitOk);
  }

  Status PrepareLocalRun() {
    ReportCrashes();
    flags_.line.map_slots = []() -> Result<uint32_t> { return 1; };
    TUSK_ASSIGN(flags_.line.local_side_files, LocalFileArguments(flags_.side_files, fs_.get()));
    flags_.line.side_files = flags_.line.local_side_files;
    return OkStatus();
  }

  Status PrepareSubmission() {
    TUSK_TRY(CheckTaskMemory(flags_.line.task_memory));
    TUSK_ASSIGN(jobs_, JobClient::Connect(config_, fs_));
    TUSK_ASSIGN(flags_.line.side_files, SendFiles(*fs_, config_.Get(kStagingDir), flags_.side_files));
    if (std::ranges::any_of(parts_.stages, [](const JobProgram* stage) { return stage->traits().total_order; })) {
      TUSK_ASSIGN(flags_.line.local_side_files, LocalFileArguments(flags_.side_files, fs_.get()));
    }
    flags_.line.map_slots = [this] { return CountSlots(&TrackerStatus::map_slots); };
    // Scripts for Hadoop expect its default of one reducer.
    const bool job_chooses = parts_.usage.bytes_per_reducer != 0 && flags_.line.reducers == 0 && !WantsHadoopReport();
    if (!job_chooses && !flags_.line.auto_reducers) return OkStatus();
    TUSK_ASSIGN(flags_.line.reduce_slots, CountSlots(&TrackerStatus::reduce_slots));
    return OkStatus();
  }

  Result<uint32_t> CountSlots(uint32_t TrackerStatus::*kind) {
    TUSK_ASSIGN(const std::vector<TrackerStatus> trackers, jobs_->Trackers());
    uint32_t slots = 0;
    for (const TrackerStatus& tracker : trackers) {
      if (tracker.alive && !tracker.set_aside) slots += tracker.*kind;
    }
    return slots;
  }

  Result<CounterValues> RunOne(const JobDescription& job, const std::string& between) {
    TUSK_TRY(cli::CheckInterrupt());
    TUSK_ASSIGN(const JobStatus status, flags_.local ? RunHere(job, between) : Submit(job));
    if (flags_.json) {
      std::printf("%s\n", SummaryJson(status).c_str());
    } else if (hadoop_report_) {
      const auto attempts = status.failed_attempts > 0 ? jobs_->Attempts(status.id) : std::vector<AttemptInfo>();
      hadoop_report_->End(status, attempts.ok() ? *attempts : std::vector<AttemptInfo>());
    } else {
      std::fprintf(stderr, "%s", SummaryText(status).c_str());
    }
    if (status.state != JobState::kSucceeded) return Aborted(FailureText(status));
    return status.counters;
  }

  Result<JobStatus> Submit(const JobDescription& job) {
    TUSK_ASSIGN(const std::string id, jobs_->Submit(job));
    std::optional<ProgressLine> line;
    if (hadoop_report_) {
      hadoop_report_->Submitted(id);
    } else if (!flags_.json) {
      std::fprintf(stderr, "%s submitted: %s, %zu maps, %u reduces\n", id.c_str(), job.name.c_str(), job.splits.size(),
                   job.reducers);
      line.emplace();
    }
    return jobs_->Watch(id, [&](const JobStatus& status) {
      if (hadoop_report_) hadoop_report_->Show(status);
      if (line) line->Show(status);
      // The job must have ended before its data is deleted. A kill that fails is repeated with the next status.
      if (cli::InterruptedBy() != 0 && status.state == JobState::kRunning) static_cast<void>(jobs_->Kill(id));
    });
  }

  Result<JobStatus> RunHere(const JobDescription& job, const std::string& between) {
    TUSK_ASSIGN(const size_t stage, StageOf(job, parts_.stages.size()));
    TUSK_ASSIGN(const JobStages stages, JobStages::Of(job, parts_.stages));
    LocalOptions options;
    options.fs = fs_;
    options.disk = &storage::Disk::Posix();
    options.job_id = "job_" + std::to_string(::getpid()) + "_" + std::to_string(stage);
    TUSK_ASSIGN(const auto scratch, storage::TemporaryDirectory::Make("tusk-local-"));
    options.directory = scratch.path();
    options.staging = between;
    options.sort_bytes = config_.Get(kSortBytes);
    options.merge_bytes = config_.Get(kMergeBytes);
    options.check_stop = cli::CheckInterrupt;
    options.connect = flags_.line.connect;
    options.task_command = LocalTaskCommand(flags_.line.binary, has_local_files_, flags_.config_file, flags_.sets);
    JobStatus status;
    status.id = options.job_id;
    status.name = job.name;
    status.output = job.output;
    status.maps = static_cast<uint32_t>(job.splits.size());
    status.reduces = job.reducers;
    status.submitted_ms = Clock::System().WallMillis();
    TUSK_ASSIGN(status.counters, RunLocally(stages, job, options));
    status.finished_ms = Clock::System().WallMillis();
    status.state = JobState::kSucceeded;
    return status;
  }

  const MainParts& parts_;
  ClientFlags flags_;
  const config::Config config_;
  std::shared_ptr<dfs::FileSystem> fs_;
  bool has_local_files_ = false;
  std::unique_ptr<JobClient> jobs_;
  std::optional<HadoopReport> hadoop_report_;  // instead of ours
};

}  // namespace

int RunClient(const MainParts& parts, const std::string& program, std::vector<std::string> arguments) {
  const UsageText& usage = parts.usage;
  const std::string name = usage.name.empty() ? program : usage.name;
  ClientFlags flags;
  Values values;
  std::map<std::string, bool> switches;
  CLI::App app(usage.summary, name);
  AddFlags(app, parts, &flags, &values, &switches);
  app.footer(Examples(parts, name));
  if (const auto code = cli::Parse(app, std::move(arguments))) return *code;
  // The last path is the output.
  for (std::string& path : flags.more_paths) flags.more_inputs.push_back(std::exchange(values["OUT"], std::move(path)));
  for (const auto& [key, value] : values) {
    if (!value.empty()) flags.line.values[key] = value;
  }
  for (const auto& [key, on] : switches) {
    if (on) flags.line.values[key] = "true";
  }
  if (flags.line.name.empty()) flags.line.name = name;
  flags.line.note = [&name](const std::string& sentence) { std::fprintf(stderr, "%s: %s\n", name.c_str(), sentence.c_str()); };
  flags.line.combine = !flags.no_combine;
  flags.line.offers_skip_files = app.get_option_no_throw("--skip-bad-files") != nullptr && flags.line.skip_bad_files == 0;
  if (!flags.record_delimiter.empty()) flags.line.record_end.delimiter = *ParseDelimiter(flags.record_delimiter);
  if (!flags.task_memory.empty()) flags.line.task_memory = *ParseBytes(flags.task_memory);
  if (usage.check != nullptr) {
    const std::vector<std::pair<std::string, std::string>> given(flags.line.values.begin(), flags.line.values.end());
    if (const Status checked = usage.check(Context({}, given)); !checked.ok()) {
      cli::Fail(name, checked);
      return cli::kExitUsage;
    }
  }
  if (const Status checked = CheckStages(parts.stages); !checked.ok()) return cli::Fail(name, checked);
  // Later stages read what the earlier ones wrote: only the first is made from the command line.
  if (const Status checked = CheckArguments(*parts.stages.front(), usage, flags.line); !checked.ok()) {
    cli::Fail(name, checked);
    return cli::kExitUsage;
  }
  std::error_code no_path;
  flags.line.binary = std::filesystem::read_symlink("/proc/self/exe", no_path);
  auto config = LoadClientConfig(name, flags.config_file, flags.sets, parts.settings);
  if (!config) return cli::kExitUsage;
  flags.line.split_bytes = config->Get(kSplitBytes);
  flags.line.pack_bytes = config->Get(kPackBytes);
  flags.line.segment_bytes = config->Get(kSegmentBytes);
  flags.line.hot_partition_bytes = config->Get(kHotPartitionBytes);
  const auto codec = BlockCodecOf(config->Get(kMapOutputCodec));
  if (!codec.ok()) {
    cli::Fail(name, codec.status());
    return cli::kExitUsage;
  }
  flags.line.map_output_codec = static_cast<uint8_t>(*codec);
  Session session(parts, std::move(flags), *std::move(config));
  const auto code = session.Run();
  if (code.ok()) return *code;
  const int failed = cli::Fail(name, code.status());
  // A shell stops its script only if the program has died of the signal.
  std::fflush(nullptr);
  if (cli::InterruptedBy() != 0) std::raise(cli::InterruptedBy());
  return failed;
}

}  // namespace tusk::mr
