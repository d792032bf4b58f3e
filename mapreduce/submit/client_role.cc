#include "mapreduce/submit/client_role.h"

#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <memory>

#include "common/base/clock.h"
#include "common/base/random.h"
#include "common/base/try.h"
#include "common/base/units.h"
#include "common/cli/command_line.h"
#include "common/compress/format.h"
#include "dfs/client/uri.h"
#include "mapreduce/client/hadoop_report.h"
#include "mapreduce/client/job_report.h"
#include "mapreduce/client/staging_layout.h"
#include "mapreduce/io/temporary_directory.h"
#include "mapreduce/protocol/launcher.h"
#include "mapreduce/protocol/settings.h"
#include "mapreduce/records/context.h"
#include "mapreduce/submit/client_config.h"
#include "mapreduce/submit/job_plan.h"
#include "mapreduce/submit/local_runner.h"
#include "mapreduce/task/job_spec.h"
#include "mapreduce/task/job_stages.h"

namespace tusk::mr {
namespace {

struct ClientFlags {
  CommandLine line;
  std::string config_file;
  std::vector<std::string> sets;
  bool json = false;
  bool local = false;
  bool no_combine = false;
  std::string compression;
  std::string task_memory;
  std::string record_delimiter;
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
  app.add_option("--reduces", flags->line.reducers, "reducers of the job")->check(CLI::Range(1, 100'000));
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
  app.add_flag("--no-combine", flags->no_combine, "switch the combiner off");
  app.add_flag("--local", flags->local, "run all tasks in this process, one after the other, without JobTracker (for debuggers)");
  app.add_option("--conf", flags->config_file, "the cluster's configuration file")->envname("TUSK_CONF");
  app.add_option("--set", flags->sets, "a setting: section.key=value")->allow_extra_args(false);
  app.add_flag("--json", flags->json, "the result as one JSON object");
}

// The footer of --help: the job as it is mostly run, with more reducers (where their number is free), and in one process.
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
  if (reducers_are_free) text += run + " --reduces 4\n";
  return text + run + " --local";
}

bool WasPublishedByEarlierAttempt(const std::string& output) {
  const char* const lines = std::getenv(kPublishedOutputsVariable);
  return lines != nullptr && ("\n" + std::string(lines) + "\n").find("\n" + output + "\n") != std::string::npos;
}

class Session {
 public:
  Session(const MainParts& parts, ClientFlags flags, config::Config config)
      : parts_(parts), flags_(std::move(flags)), config_(std::move(config)) {
    if (!flags_.json && WantsHadoopReport()) hadoop_report_.emplace(config_.Get(kJobTrackerHttpAddress));
  }

  Result<int> Run() {
    TUSK_ASSIGN(const auto options, dfs::ClientOptions::FromConfig(config_));
    TUSK_ASSIGN(fs_, dfs::FileSystem::Connect(options));
    TUSK_TRY(ResolvePaths());
    // Data between two jobs, and the unpublished output of a local run, are stored in the user's staging directory.
    const bool has_intermediate_data = parts_.stages.size() > 1 || parts_.stages.front()->traits().repeats || parts_.prepare;
    if (has_intermediate_data || flags_.local || !parts_.output_is_path) {
      TUSK_TRY(PrepareUserStaging(*fs_, config_.Get(kStagingDir)).status());
    }
    const std::string between = UserStagingPath(*fs_, config_.Get(kStagingDir)) + "/between-" + std::to_string(SecureRandom64());
    if (parts_.prepare) {
      Preparation preparation{fs_, config_, between, flags_.line.values};
      TUSK_TRY(parts_.prepare(preparation));
      flags_.line.splits = std::move(preparation.splits);
    }
    const std::string output = parts_.output_is_path ? flags_.line.values["OUT"] : between + "/output";
    TUSK_ASSIGN(const bool exists, fs_->Exists(output));
    if (exists && WasPublishedByEarlierAttempt(output)) {
      std::fprintf(stderr, "a job of an earlier attempt of this step has written %s, so none is submitted\n", output.c_str());
      return parts_.usage.finish != nullptr ? parts_.usage.finish(*fs_, output) : static_cast<int>(cli::kExitOk);
    }
    if (exists) return AlreadyExists("the output directory " + output + " exists; choose another, or delete it first");
    if (!flags_.local) {
      TUSK_ASSIGN(jobs_, JobClient::Connect(config_, fs_));
    }
    Result<int> code = RunAll(output, between);
    if (has_intermediate_data) {
      const auto deleted = fs_->Delete(between, true, dfs::Trash::kSkip);
      if (code.ok() && !deleted.ok() && deleted.status().code() != Code::kNotFound) return deleted.status();
    }
    return code;
  }

 private:
  // IN and OUT may be written as for the shell: below the home, or with the address of the cluster.
  Status ResolvePaths() {
    std::vector<std::string> names;
    const std::vector<std::string> inputs = InputNames(parts_);
    const ProgramTraits first = parts_.stages.front()->traits();
    for (size_t i = 0; i < inputs.size(); ++i) {
      if (!first.inputs.at(i).prepared) names.push_back(inputs[i]);
    }
    if (parts_.output_is_path) names.emplace_back("OUT");
    for (const std::string& name : names) {
      const auto path = flags_.line.values.find(name);
      if (path == flags_.line.values.end()) continue;
      TUSK_ASSIGN(path->second, dfs::AbsolutePath(*fs_, path->second));
    }
    return OkStatus();
  }

  struct StageRange {
    size_t begin, end;
  };

  Result<int> RunAll(const std::string& output, const std::string& between) {
    std::vector<std::string> first;
    for (const std::string& name : InputNames(parts_)) first.push_back(flags_.line.values[name]);
    std::string previous;
    for (size_t stage = 0; stage < parts_.stages.size();) {
      const size_t end = stage + StagesOfOneJob(parts_.stages, stage);
      TUSK_ASSIGN(previous, RunStages({stage, end}, first, previous, output, between));
      stage = end;
    }
    if (previous != output) TUSK_TRY(Publish(previous, output));
    if (parts_.usage.finish != nullptr) return parts_.usage.finish(*fs_, output);
    return static_cast<int>(cli::kExitOk);
  }

  // One job: once, or as often as the stage wants. Answers where its output is: under `output` only when it is clear beforehand
  // that no run follows.
  Result<std::string> RunStages(StageRange stages, const std::vector<std::string>& first, std::string previous,
                                const std::string& output, const std::string& between) {
    const JobProgram& program = *parts_.stages[stages.begin];
    const ProgramTraits traits = program.traits();
    const bool last = stages.end == parts_.stages.size();
    const std::vector<std::pair<std::string, std::string>> given(flags_.line.values.begin(), flags_.line.values.end());
    const Context arguments({}, given);
    for (uint32_t number = 1;; ++number) {
      const std::string to =
          last && !traits.repeats ? output : between + "/" + std::to_string(stages.begin) + "-" + std::to_string(number);
      const auto then = parts_.stages.begin() + static_cast<ptrdiff_t>(stages.begin) + 1;
      const StageInput input{previous.empty() || traits.same_input ? first : std::vector{previous},
                             to,
                             stages.begin,
                             previous,
                             last ? flags_.compression : "",
                             {then, parts_.stages.begin() + static_cast<ptrdiff_t>(stages.end)}};
      TUSK_ASSIGN(const JobStatus status, RunJob(program, input));
      // What the run has read is not needed any more; of the job's own inputs `previous` is none.
      if (!previous.empty()) TUSK_TRY(fs_->Delete(previous, true, dfs::Trash::kSkip).status());
      previous = to;
      if (!traits.repeats || !program.Again({number, status.counters, arguments})) return previous;
    }
  }

  Result<uint32_t> ReduceSlots() {
    TUSK_ASSIGN(const std::vector<TrackerStatus> trackers, jobs_->Trackers());
    uint32_t slots = 0;
    for (const TrackerStatus& tracker : trackers) slots += tracker.alive && !tracker.set_aside ? tracker.reduce_slots : 0;
    return slots;
  }

  Result<JobStatus> RunJob(const JobProgram& program, const StageInput& input) {
    // Scripts for Hadoop expect its default of one reducer.
    if (parts_.usage.bytes_per_reducer > 0 && flags_.line.reducers == 0 && !flags_.local && !WantsHadoopReport()) {
      TUSK_ASSIGN(flags_.line.reduce_slots, ReduceSlots());
    }
    TUSK_ASSIGN(const auto job, PlanJob(program, parts_.usage, flags_.line, input, *fs_));
    TUSK_ASSIGN(const JobStatus status, flags_.local ? RunHere(job) : Submit(job));
    if (flags_.json) {
      std::printf("%s\n", SummaryJson(status).c_str());
    } else if (hadoop_report_) {
      const auto attempts = status.failed_attempts > 0 ? jobs_->Attempts(status.id) : std::vector<AttemptInfo>();
      hadoop_report_->End(status, attempts.ok() ? *attempts : std::vector<AttemptInfo>());
    } else {
      std::fprintf(stderr, "%s", SummaryText(status).c_str());
    }
    if (status.state == JobState::kFailed) return Aborted(status.id + " failed: " + status.failure);
    if (status.state != JobState::kSucceeded) return Aborted(status.id + " was killed");
    return status;
  }

  // The output of a last stage that repeats, when it has run for the last time: all at once, as ever.
  Status Publish(const std::string& from, const std::string& output) {
    if (const size_t slash = output.rfind('/'); slash != std::string::npos && slash != 0) {
      TUSK_TRY(fs_->Mkdirs(output.substr(0, slash)));
    }
    return fs_->Rename(from, output, dfs::Existing::kRefuse);
  }

  Result<JobStatus> Submit(const JobDescription& job) {
    TUSK_ASSIGN(const std::string id, jobs_->Submit(job));
    if (hadoop_report_) {
      hadoop_report_->Submitted(id);
      return jobs_->Watch(id, [this](const JobStatus& status) { hadoop_report_->Show(status); });
    }
    if (!flags_.json)
      std::fprintf(stderr, "%s submitted: %s, %zu maps, %u reduces\n", id.c_str(), job.name.c_str(), job.splits.size(),
                   job.reducers);
    if (flags_.json) return jobs_->Watch(id, nullptr);
    ProgressLine line;
    return jobs_->Watch(id, [&line](const JobStatus& status) { line.Show(status); });
  }

  Result<JobStatus> RunHere(const JobDescription& job) {
    TUSK_ASSIGN(const size_t stage, StageOf(job, parts_.stages.size()));
    TUSK_ASSIGN(const JobStages stages, JobStages::Of(job, parts_.stages));
    LocalOptions options;
    options.fs = fs_;
    options.disk = &storage::Disk::Posix();
    options.job_id = "job_" + std::to_string(::getpid()) + "_" + std::to_string(stage);
    options.directory = LocalTemporaryDirectory() / ("tusk-local-" + std::to_string(::getpid()));
    options.staging = UserStagingPath(*fs_, config_.Get(kStagingDir));
    options.sort_bytes = config_.Get(kSortBytes);
    options.merge_bytes = config_.Get(kMergeBytes);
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
  for (const auto& [key, value] : values) {
    if (!value.empty()) flags.line.values[key] = value;
  }
  for (const auto& [key, on] : switches) {
    if (on) flags.line.values[key] = "true";
  }
  if (flags.line.name.empty()) flags.line.name = name;
  flags.line.note = [&name](const std::string& sentence) { std::fprintf(stderr, "%s: %s\n", name.c_str(), sentence.c_str()); };
  flags.line.combine = !flags.no_combine;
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
  flags.line.hot_partition_bytes = config->Get(kHotPartitionBytes);
  const auto codec = BlockCodecOf(config->Get(kMapOutputCodec));
  if (!codec.ok()) {
    cli::Fail(name, codec.status());
    return cli::kExitUsage;
  }
  flags.line.map_output_codec = static_cast<uint8_t>(*codec);
  Session session(parts, std::move(flags), *std::move(config));
  const auto code = session.Run();
  return code.ok() ? *code : cli::Fail(name, code.status());
}

}  // namespace tusk::mr
