#include "mapreduce/datastream/command/stream_commands.h"

#include <array>
#include <cinttypes>
#include <cstdio>

#include <boost/json.hpp>

#include "common/base/json_writer.h"
#include "common/cli/command_line.h"
#include "common/cli/terminal_output.h"
#include "mapreduce/client/http_get.h"
#include "mapreduce/client/logs.h"
#include "mapreduce/client/past_jobs.h"
#include "mapreduce/client/run_binary.h"
#include "mapreduce/datastream/command/stream_again.h"
#include "mapreduce/datastream/command/stream_savepoint.h"
#include "mapreduce/datastream/command/stream_skip.h"
#include "mapreduce/datastream/command/streams.h"
#include "mapreduce/datastream/key_group.h"

namespace tusk::mr {
namespace {

constexpr char kStreamProgram[] = "tusk stream";

struct StreamFlags {
  std::string name, folder;
  RunAgain again{};
  stream::SkippedFiles skipped{};
  bool json = false, follow = false, savepoint = false;
  const config::Config* config = nullptr;
};

std::string Figure(const StreamFacts& facts, const char* name) {
  boost::system::error_code error;
  const auto json = boost::json::parse(facts.status_json, error);
  const auto* value = error || !json.is_object() ? nullptr : json.get_object().if_contains(name);
  if (value == nullptr) return "-";
  if (!value->is_double()) return boost::json::serialize(*value);
  // Boost.JSON would write an exponent: 2.3803E2.
  std::array<char, 32> text{};
  std::snprintf(text.data(), text.size(), "%.1f", value->get_double());
  return text.data();
}

std::string ToJson(const StreamFacts& facts) {
  return JsonObject([&](JsonWriter& json) {
    json.Add("stream", facts.name, "state", facts.state, "job", facts.job, "folder", facts.folder);
    json.AddUnlessEmpty("failure", facts.failure, "warning", facts.warning, "waiting", facts.waiting);
    json.Add("driver", RawJson{facts.status_json.empty() ? "null" : facts.status_json});
  });
}

int ExitCodeAfterOutput(const Status& trouble) {
  std::fflush(stdout);
  return trouble.ok() ? cli::kExitOk : cli::Fail(kStreamProgram, trouble);
}

int ListAllStreams(Streams& streams, const StreamFlags& flags) {
  const auto names = streams.Names();
  if (!names.ok()) return cli::Fail(kStreamProgram, names.status());
  if (names->empty() && !flags.json) std::printf("no streams\n");
  std::string all;
  bool first = true;
  Status trouble;
  for (const std::string& name : *names) {
    const auto facts = streams.Describe(name);
    const Code code = facts.status().code();
    if (code == Code::kNotFound || code == Code::kNotADirectory) continue;  // It is not the folder of a stream.
    if (trouble.ok()) trouble = facts.ok() ? facts->unknown : facts.status();
    if (!facts.ok()) continue;
    if (flags.json) {
      all += (all.empty() ? "" : ",\n ") + ToJson(*facts);
      continue;
    }
    if (std::exchange(first, false))
      std::printf("%-24s %-10s %12s %14s %8s  %s\n", "STREAM", "STATE", "BATCH", "RECORDS", "P50 MS", "JOB");
    std::printf("%-24s %-10s %12s %14s %8s  %s\n", cli::ListedName(name).c_str(), facts->state.c_str(),
                Figure(*facts, "batch").c_str(), Figure(*facts, "records").c_str(),
                Figure(*facts, "batch_p50_milliseconds").c_str(), facts->job.c_str());
  }
  if (flags.json) std::printf("[%s]\n", all.c_str());
  return ExitCodeAfterOutput(trouble);
}

int ShowStreamStatus(Streams& streams, const StreamFlags& flags) {
  const auto facts = streams.Describe(flags.name);
  if (!facts.ok()) return cli::Fail(kStreamProgram, facts.status());
  if (flags.json) return std::printf("%s\n", ToJson(*facts).c_str()), ExitCodeAfterOutput(facts->unknown);
  std::printf("%s: %s, %s\n  state in %s\n", facts->name.c_str(), facts->state.c_str(), facts->job.c_str(),
              facts->folder.c_str());
  if (!facts->failure.empty()) std::printf("  %s\n", facts->failure.c_str());
  if (!facts->warning.empty()) std::printf("  %s\n", facts->warning.c_str());
  for (const char* figure : {"tasks", "batch", "records", "batch_p50_milliseconds", "batch_p99_milliseconds",
                             "starts_since_last_commit", "bad_records", "late_records", "dropped_late_records", "lost_records",
                             "waiting_files", "unreadable_files", "skipped_files", "state_bytes"})
    std::printf("  %-26s %s\n", figure, Figure(*facts, figure).c_str());
  if (facts->status && facts->status->unreadable_files > 0) {
    for (const stream::StreamStatus::Split& split : facts->status->splits) {
      if (!split.error.empty()) std::printf("  %-26s %s\n", "unreadable", cli::ListedName(split.place).c_str());
    }
  }
  if (facts->runs()) {
    std::printf("  %s\n", streams.WhyStuck(*facts).sentence.c_str());
  } else if (facts->status) {
    std::printf("  %s\n", WhyStuck(*facts->status).sentence.c_str());
  }
  return ExitCodeAfterOutput(facts->unknown);
}

int Say(const StreamFlags& flags, const char* done) {
  flags.json ? std::printf("%s\n", JsonObject(done, flags.name).c_str()) : std::printf("%s %s\n", done, flags.name.c_str());
  return cli::kExitOk;
}

int Save(Streams& streams, const StreamFacts& facts, const StreamFlags& flags) {
  const auto saved = SaveState(streams, facts, flags.folder);
  if (!saved.ok()) return cli::Fail(kStreamProgram, saved.status());
  if (flags.json) {
    std::printf("%s\n", JsonObject("stream", flags.name, "savepoint", saved->path, "batch", saved->batch).c_str());
  } else {
    std::printf("%s has the state of %s behind batch %" PRIu64 "; go on from there with --from-savepoint\n", saved->path.c_str(),
                flags.name.c_str(), saved->batch);
  }
  return cli::kExitOk;
}

int Savepoint(Streams& streams, const StreamFlags& flags) {
  const auto facts = streams.Look(flags.name);
  return facts.ok() ? Save(streams, *facts, flags) : cli::Fail(kStreamProgram, facts.status());
}

int Stop(Streams& streams, const StreamFlags& flags) {
  const auto facts = streams.Look(flags.name);
  if (!facts.ok()) return cli::Fail(kStreamProgram, facts.status());
  if (const Status stopped = streams.Stop(*facts); !stopped.ok()) return cli::Fail(kStreamProgram, stopped);
  if (!flags.savepoint && flags.folder.empty()) return Say(flags, "stopped");
  const auto ended = streams.Look(flags.name);
  return ended.ok() ? Save(streams, *ended, flags) : cli::Fail(kStreamProgram, ended.status());
}

int Cancel(Streams& streams, const StreamFlags& flags) {
  const auto facts = streams.Look(flags.name);
  if (!facts.ok()) return cli::Fail(kStreamProgram, facts.status());
  if (!facts->runs()) return cli::Fail(kStreamProgram, FailedPrecondition("the stream " + flags.name + " does not run"));
  Status ended = streams.jobs().Kill(facts->job);
  if (ended.ok()) ended = streams.Await(facts->job);
  return ended.ok() ? Say(flags, "cancelled") : cli::Fail(kStreamProgram, ended);
}

template <auto kRun>
int Again(Streams& streams, const StreamFlags& flags) {
  const auto facts = streams.Look(flags.name);
  if (!facts.ok()) return cli::Fail(kStreamProgram, facts.status());
  RunAgain how = flags.again;
  how.json = flags.json;
  return kRun(streams, *facts, how, *flags.config);
}

int SkipFile(Streams& streams, const StreamFlags& flags) {
  return SkipFilesOfStream(streams, flags.name, flags.skipped, flags.json, *flags.config);
}

int AskWhyStuck(Streams& streams, const StreamFlags& flags) {
  const auto facts = streams.Look(flags.name);
  if (!facts.ok()) return cli::Fail(kStreamProgram, facts.status());
  const stream::StallCause why = streams.WhyStuck(*facts);
  std::printf("%s\n", flags.json ? stream::ToJson(why).c_str() : why.sentence.c_str());
  return cli::kExitOk;
}

}  // namespace

int RunStream(std::vector<std::string> args, const config::Config& config) {
  // What follows the binary is the binary's: its flags are not ours to parse.
  if (args.size() > 1 && args.front() == "submit" && !args[1].starts_with("-"))
    return RunBinary(kStreamProgram, args[1], {args.begin() + 2, args.end()}, config);
  StreamFlags flags;
  flags.config = &config;
  int (*chosen)(Streams&, const StreamFlags&) = nullptr;
  CLI::App app("Streams: submit, watch, stop", kStreamProgram);
  app.require_subcommand(1);
  app.footer(
      "Examples:\n  tusk stream submit build/release/bin/log_alerts /logs/events /alerts --parallelism 2\n  tusk stream list\n"
      "  tusk stream stop log_alerts                    ends it behind a batch; submitted again it goes on there");
  const auto add = [&](const char* name, const char* help, int (*command)(Streams&, const StreamFlags&)) {
    CLI::App* sub = app.add_subcommand(name, help);
    sub->add_flag("--json", flags.json, "JSON instead of text");
    sub->callback([&chosen, command] { chosen = command; });
    return sub;
  };
  const auto add_for_one = [&](const char* name, const char* help, int (*command)(Streams&, const StreamFlags&)) {
    CLI::App* sub = add(name, help, command);
    sub->add_option("stream", flags.name, "Its name, or its folder")->required();
    sub->footer(std::string("Example: tusk stream ") + name + " log_alerts");
    return sub;
  };
  CLI::App* submit = app.add_subcommand("submit", "Run a program's client: submit BINARY ARGS...");
  submit->add_option("binary", flags.name, "The program, a local path")->required();
  submit->footer("Example: tusk stream submit build/release/bin/log_alerts /logs/events /alerts");
  add("list", "Your streams", ListAllStreams)->footer("Example: tusk stream list --json");
  add_for_one("status", "One stream: how far it is, how long its batches take", ShowStreamStatus);
  add_for_one("why-stuck", "What holds it up: an output, the program, a slow task, a split; or that nothing does", AskWhyStuck);
  CLI::App* stop = add_for_one("stop", "Stop a stream after its current batch, with all output delivered", Stop);
  stop->add_flag("--savepoint", flags.savepoint, "and keep its state, as `tusk stream savepoint` does");
  stop->add_option("--savepoint-path", flags.folder, "the same, into a new folder below this one");
  CLI::App* save =
      add_for_one("savepoint", "Take a savepoint: a copy of the stream's state that is kept until you delete it", Savepoint);
  save->add_option("folder", flags.folder, "Where the savepoint gets its folder; default: savepoints in the stream's");
  CLI::App* restart = add_for_one("restart", "Stop it, and submit it again as it was", Again<RestartStream>);
  restart->add_option("--parallelism", flags.again.tasks, "with so many tasks from now on")
      ->check(CLI::Range(1u, stream::kKeyGroups));
  CLI::App* replay = add_for_one("replay", "Run a committed batch again in this process, and compare", Again<ReplayStream>);
  replay->add_option("batch", flags.again.batch, "Its number; the last ones can be had, see `tusk stream status`")->required();
  replay->add_flag("--gdb", flags.again.gdb, "in the debugger gdb");
  replay->add_option("--binary", flags.again.binary, "another build of the program, a local path");
  replay->footer("Example: tusk stream replay log_alerts 4711 --gdb --binary build/dev/bin/log_alerts");
  CLI::App* skip =
      add_for_one("skip-file", "Give up input files that are gone or cannot be read, and go on without them", SkipFile);
  skip->add_option("files", flags.skipped.paths, "Their paths, as `tusk stream status` shows them");
  skip->add_flag("--all", flags.skipped.all, "All files that the stream has found unreadable");
  skip->footer("Example: tusk stream skip-file log_alerts /logs/events/1.jsonl.gz");
  add_for_one("cancel", "End it at once; nothing that was committed is lost", Cancel);
  CLI::App* logs = add_for_one("logs", "What its tasks printed", nullptr);
  logs->add_flag("--follow,-f", flags.follow, "As they print it, until the end");
  if (const auto exit_code = cli::Parse(app, std::move(args))) return *exit_code;
  auto streams = Streams::Connect(config);
  if (!streams.ok()) return cli::Fail(kStreamProgram, streams.status());
  if (!logs->parsed()) return chosen(*streams, flags);
  const auto facts = streams->Look(flags.name);
  if (!facts.ok()) return cli::Fail(kStreamProgram, facts.status());
  PastJobs past(config, streams->jobs());
  return LogReader(past, HttpGet).Print({.id = facts->job, .all = true, .json = flags.json, .follow = flags.follow});
}

}  // namespace tusk::mr
