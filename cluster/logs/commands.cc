#include "cluster/logs/commands.h"

#include <algorithm>
#include <cstdio>
#include <map>
#include <thread>

#include "cluster/logs/all_logs.h"
#include "cluster/logs/log_summary.h"
#include "cluster/net/ask.h"
#include "common/base/clock.h"
#include "common/base/json_writer.h"
#include "common/base/time_text.h"
#include "common/base/units.h"
#include "common/cli/command_line.h"
#include "common/text/ascii.h"
#include "common/trace/trace.h"

namespace tusk::cluster {
namespace {

constexpr char kLogs[] = "tusk logs";
constexpr std::chrono::milliseconds kPause{1'000};
constexpr size_t kSummaryRecords = 100;

struct LogFlags {
  std::vector<std::string> daemons;
  std::string since = "10m", level = "info", request;
  size_t most = 1'000;
  bool follow = false, kinds = false, summary = false, json = false;
};

std::string EntryJson(const LogEntry& entry) {
  const LogLine& line = entry.line;
  return JsonObject("micros", line.micros, "level", std::string(1, line.level), "daemon", entry.daemon, "source", line.source,
                    "message", line.message);
}

void Print(const std::vector<LogEntry>& entries, bool json) {
  for (const LogEntry& entry : entries) {
    const LogLine& line = entry.line;
    if (json) {
      std::printf("%s\n", EntryJson(entry).c_str());
    } else {
      std::printf("%s.%03d %c %-18s %s  (%s)\n", TimeText(line.micros / 1000, "%m-%d %H:%M:%S").c_str(),
                  static_cast<int>(line.micros / 1000 % 1000), line.level, entry.daemon.c_str(), line.message.c_str(),
                  line.source.c_str());
    }
  }
  std::fflush(stdout);
}

std::string SummaryJson(const LogSummary& summary) {
  return JsonObject([&](JsonWriter& json) {
    json.Object("daemons", [&] {
      for (const LogCounts& counts : summary.counts) {
        json.Object(counts.daemon, [&] {
          json.Add("lines", counts.lines, "with_time", counts.with_time, "json", counts.json);
          json.Add("errors", counts.errors, "warnings", counts.warnings, "info", counts.info, "debug", counts.debug);
        });
      }
    });
    for (const auto& list : {std::pair("errors", &summary.errors), std::pair("speed", &summary.speed)}) {
      json.Array(list.first, [&] {
        for (const LogEntry& entry : *list.second) json.Value(RawJson{EntryJson(entry)});
      });
    }
  });
}

void PrintSummary(const LogSummary& summary, bool json) {
  if (json) return static_cast<void>(std::printf("%s\n", SummaryJson(summary).c_str()));
  std::printf("%-20s %6s %7s %9s %6s %6s %6s %10s\n", "DAEMON", "LINES", "ERRORS", "WARNINGS", "INFO", "DEBUG", "JSON",
              "WITH TIME");
  for (const LogCounts& counts : summary.counts) {
    std::printf("%-20s %6zu %7zu %9zu %6zu %6zu %6zu %10zu\n", counts.daemon.c_str(), counts.lines, counts.errors,
                counts.warnings, counts.info, counts.debug, counts.json, counts.with_time);
  }
  std::printf(summary.errors.empty() ? "\nNo errors.\n" : "\nThe last errors; --kinds sorts all by pattern:\n");
  Print(summary.errors, false);
  std::printf(summary.speed.empty() ? "\nNothing about speed.\n" : "\nAbout speed:\n");
  Print(summary.speed, false);
}

struct MessageKind {
  size_t count = 0;
  const LogEntry* last = nullptr;
  std::map<std::string, size_t> daemons;
};

// The most frequent first, of warnings and errors.
void PrintKinds(const std::vector<LogEntry>& entries, bool json) {
  std::map<std::string, MessageKind> kinds;
  for (const LogEntry& entry : entries) {
    MessageKind& kind = kinds[std::string(1, entry.line.level) + " " + entry.line.source + " " + KindOf(entry.line.message)];
    ++kind.count;
    ++kind.daemons[entry.daemon];
    kind.last = &entry;
  }
  std::vector<const MessageKind*> sorted;
  for (const auto& [name, kind] : kinds) sorted.push_back(&kind);
  std::ranges::stable_sort(sorted, std::greater<>(), [](const MessageKind* kind) {
    return std::pair(std::min(kLogLevels.find(kind->last->line.level), kLogLevels.find('E')), kind->count);
  });
  for (const MessageKind* kind : sorted) {
    const LogLine& line = kind->last->line;
    std::string daemons;
    for (const auto& [daemon, count] : kind->daemons)
      daemons += (daemons.empty() ? "" : ", ") + daemon + " " + std::to_string(count);
    if (json) {
      std::printf("%s\n", JsonObject("count", kind->count, "level", std::string(1, line.level), "source", line.source,
                                     "last_micros", line.micros, "daemons", daemons, "last_message", line.message)
                              .c_str());
    } else {
      std::printf("%6zu %c  %s\n          %s; last at %s on %s\n", kind->count, line.level, line.message.c_str(), daemons.c_str(),
                  TimeText(line.micros / 1000).c_str(), kind->last->daemon.c_str());
    }
  }
  if (sorted.empty() && !json) std::printf("nothing of this kind was logged\n");
}

int Follow(const std::vector<Member>& members, const LogQuery& query, std::vector<DaemonLog> logs, bool json) {
  std::vector<int64_t> after(members.size(), query.after_micros);
  for (;;) {
    for (size_t i = 0; i < logs.size(); ++i) {
      if (!logs[i].lines.empty()) after[i] = logs[i].lines.back().micros;
    }
    Print(InOrder(std::move(logs)), json);
    std::this_thread::sleep_for(kPause);
    logs = ReadLogs(members, query, after);
  }
}

}  // namespace

int RunLogs(const std::vector<std::string>& arguments, const config::Config& config) {
  LogFlags flags;
  CLI::App app("What all daemons of this cluster log, in order of time", kLogs);
  app.add_option("daemons", flags.daemons, "Only these: node3, namenode, node3/datanode");
  app.add_flag("-f,--follow", flags.follow, "Go on with what is logged from now on");
  app.add_option("--since", flags.since, "How far back")->type_name("DURATION")->capture_default_str();
  app.add_option("--level", flags.level, "And above")
      ->capture_default_str()
      ->check(CLI::IsMember({"debug", "info", "warning", "error", "fatal"}));
  app.add_option("--request", flags.request, "Only records with this id: of a request, job, attempt or block");
  app.add_option("-n,--lines", flags.most, "The newest of each daemon")->capture_default_str()->check(CLI::Range(0, 5'000));
  app.add_flag("--kinds", flags.kinds, "Count records that differ in numbers and names only, errors first")->excludes("--follow");
  app.add_flag("--summary", flags.summary,
               "Summarize each daemon's last 100 records: counts, the last errors, and slow operations")
      ->excludes("--follow")
      ->excludes("--kinds");
  app.add_flag("--json", flags.json, "An object a line");
  app.footer(
      "Examples:\n  tusk logs --level error --since 1d --kinds\n  tusk logs node3 --follow\n  tusk logs --request "
      "job_1767225600_0001");
  if (const auto code = cli::Parse(app, arguments)) return *code;
  std::string since = flags.since;
  int64_t days = 1;
  if (since.ends_with('d')) {  // of which logs have some
    days = 24;
    since.back() = 'h';
  }
  const auto back = ParseDuration(since);
  if (!back.ok()) return std::fprintf(stderr, "%s: --since: %s\n", kLogs, back.status().message().c_str()), cli::kExitUsage;
  LogQuery query{.level = flags.level == "info" && flags.kinds ? 'W' : text::ToUpper(flags.level[0]),
                 .request = flags.request,
                 .most = flags.most};
  // Logs have the short form of a traceparent.
  if (const auto short_id = trace::ParseShortId(flags.request)) query.request = trace::ShortIdText(*short_id);
  query.after_micros = (Clock::System().WallMillis() - days * back->count()) * 1000;
  if (flags.summary && app.count("--since") == 0) query.after_micros = 0;
  if (flags.summary && app.count("--level") == 0) query.level = 'D';
  if (flags.summary && app.count("--lines") == 0) query.most = kSummaryRecords;
  std::vector<Member> members = FindMembers(config, kAnswerTimeout);
  if (!flags.daemons.empty()) {
    std::erase_if(members, [&](const Member& member) {
      return std::ranges::none_of(flags.daemons, [&](const std::string& name) {
        // "namenode" also stands for namenode1, namenode2 and so on.
        return name == member.name || name == member.node || (member.name == member.node && name == member.role);
      });
    });
    if (members.empty())
      return cli::Fail(kLogs, NotFound("this cluster has no daemon " + flags.daemons[0] + "; `tusk doctor` asks all"));
  }
  std::vector<DaemonLog> logs = ReadLogs(members, query);
  size_t silent = 0;
  for (const DaemonLog& log : logs) {
    if (log.failure.empty()) continue;
    ++silent;
    std::fprintf(stderr, "%s: nothing from %s: %s\n", kLogs, log.daemon.c_str(), log.failure.c_str());
  }
  if (silent == logs.size()) return cli::kExitUnreachable;
  if (flags.follow) return Follow(members, query, std::move(logs), flags.json);
  if (flags.summary) return PrintSummary(Summarize(logs), flags.json), cli::kExitOk;
  const std::vector<LogEntry> entries = InOrder(std::move(logs));
  flags.kinds ? PrintKinds(entries, flags.json) : Print(entries, flags.json);
  return cli::kExitOk;
}

}  // namespace tusk::cluster
