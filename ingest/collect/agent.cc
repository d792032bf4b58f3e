#include "ingest/collect/agent.h"

#include <signal.h>
#include <sys/file.h>
#include <unistd.h>

#include <algorithm>
#include <cinttypes>
#include <cstdio>

#include "common/base/try.h"
#include "common/base/units.h"
#include "common/cli/exit_code.h"
#include "common/cli/progress.h"
#include "common/cli/service_manager.h"
#include "common/cli/start_when_free.h"
#include "common/http/http_server.h"
#include "common/process/file_limit.h"
#include "common/storage/private_files.h"
#include "ingest/collect/flow.h"
#include "ingest/collect/spool.h"

namespace tusk::collect {
namespace {

constexpr auto kStopTime = std::chrono::seconds(5);  // for closing files; what is left waits in the spool

Result<std::unique_ptr<storage::File>> LockSpool(const Settings& settings) {
  storage::Disk& disk = storage::Disk::Posix();
  const std::string& folder = settings.spool;
  storage::OwnEntries entries{.closed = {".lock"}};
  for (const FlowSettings& flow : settings.flows) entries.closed.push_back(flow.name);
  // A flow that is no longer configured may have left records.
  if (const auto found = disk.List(folder); found.ok()) {
    for (const storage::FileInfo& entry : *found) {
      if (entry.is_directory && Spool::Exists(disk, storage::JoinPath(folder, entry.name))) entries.closed.push_back(entry.name);
    }
  }
  storage::NarrowUmask();
  TUSK_TRY(storage::MakePrivateDirectory(folder, entries).WithContext("cannot make the spool"));
  TUSK_ASSIGN(auto lock, disk.Open(storage::JoinPath(folder, ".lock"), storage::OpenMode::kCreate));
  const auto take = [&] {
    if (::flock(lock->fd(), LOCK_EX | LOCK_NB) == 0) return OkStatus();
    return AlreadyExists("another tusk collect uses the spool " + folder + "; stop it, or name another spool");
  };
  TUSK_TRY(cli::StartWhenFree(take, [](const Status&) {}));
  return lock;
}

std::string HostName() {
  char name[256] = {};
  ::gethostname(name, sizeof name - 1);
  return name;
}

class Agent {
 public:
  Agent(const Settings& settings, const AgentOptions& options) : settings_(settings), options_(options) {}

  Status Start(const dfs::ClientOptions& client) {
    // Each file that is followed, and each sender of syslog, has a descriptor.
    process::RaiseOpenFileLimit();
    TUSK_ASSIGN(lock_, LockSpool(settings_));
    TUSK_ASSIGN(const auto files, dfs::FileSystem::Connect(client));
    for (const FlowSettings& flow : settings_.flows) {
      const Flow::Options options{
          flow, storage::JoinPath(settings_.spool, flow.name), HostName(), options_.once, client.timeout, options_.ingest};
      TUSK_ASSIGN(auto started, Flow::Start(options, files, metrics_));
      flows_.push_back(std::move(started));
    }
    if (!settings_.http) return OkStatus();
    pages_ = std::make_unique<http::HttpServer>(http::HttpServer::Options{.name = "collect"});
    http::AddDaemonPages(*pages_,
                         {"Collector " + HostName(), &metrics_, [this] { return Trouble(); }, [this] { return Json(); }});
    return pages_->Start(*settings_.http);
  }

  // Until all flows have ended, or one has failed.
  void Await(const sigset_t& ends) const {
    cli::Progress progress(
        {.label = "collect", .plain_every = std::chrono::seconds(10), .enabled = options_.once && !options_.json});
    uint64_t shown = 0;
    for (const timespec tick{0, 20'000'000}; ::sigtimedwait(&ends, nullptr, &tick) < 0;) {
      uint64_t sent = 0;
      size_t ended = 0;
      for (const auto& flow : flows_) {
        const Flow::Report report = flow->report();
        if (report.ended && !report.blocked_by.ok()) return;
        ended += report.ended;
        sent += report.sent_bytes;
      }
      progress.Add(sent - std::exchange(shown, sent));
      if (ended == flows_.size()) return;
    }
  }

  void Stop() const {
    for (const auto& flow : flows_) flow->Stop();
    const TimePoint deadline = Clock::System().Now() + kStopTime;
    for (const auto& flow : flows_) flow->AwaitEnd(deadline);
  }

  // Prints what was done, and answers the exit code.
  int Tell() const {
    if (options_.json) std::printf("%s\n", Json().c_str());
    int code = cli::kExitOk;
    for (const auto& flow : flows_) {
      const Flow::Report report = flow->report();
      const std::string waiting =
          report.spool_bytes == 0 ? "" : "; " + FormatBytes(report.spool_bytes) + " bytes wait in the spool";
      const std::string refused = report.refused == 0 ? "" : "; " + std::to_string(report.refused) + " do not fit the table";
      if (!options_.json) {
        std::printf("%s: %" PRIu64 " records, %" PRIu64 " of them unparsed%s%s\n", flow->name().c_str(), report.records,
                    report.unparsed, refused.c_str(), waiting.c_str());
      }
      if (report.ended && !report.blocked_by.ok()) code = cli::Fail(kCollect, report.blocked_by.WithContext(flow->name()));
      if (code == cli::kExitOk && options_.once && !report.last_warning.ok()) code = cli::kExitFailed;  // it was logged
    }
    return code;
  }

 private:
  Status Trouble() const {
    for (const auto& flow : flows_) TUSK_TRY(flow->report().blocked_by.WithContext(flow->name()));
    return OkStatus();
  }

  std::string Json() const {
    return JsonObject([this](JsonWriter& json) {
      json.Array("flows", flows_, [&](const auto& flow) {
        const Flow::Report report = flow->report();
        json.Object("name", flow->name(), "records", report.records, "unparsed", report.unparsed, "refused", report.refused,
                    "sent_bytes", report.sent_bytes, "spool_bytes", report.spool_bytes, "trouble", report.blocked_by.message(),
                    "last_complaint", report.last_warning.message());
      });
    });
  }

  const Settings& settings_;
  const AgentOptions options_;
  std::unique_ptr<storage::File> lock_;
  observe::Metrics metrics_;
  std::vector<std::unique_ptr<Flow>> flows_;
  std::unique_ptr<http::HttpServer> pages_;
};

}  // namespace

void RunAgent(const Settings& settings, const dfs::ClientOptions& client, const AgentOptions& options) {
  sigset_t ends;
  sigemptyset(&ends);
  sigaddset(&ends, SIGTERM);
  sigaddset(&ends, SIGINT);
  ::pthread_sigmask(SIG_BLOCK, &ends, nullptr);
  ::signal(SIGPIPE, SIG_IGN);
  const cli::ServiceManager manager = cli::ServiceManager::FromEnvironment();

  Agent agent(settings, options);
  const Status started = agent.Start(client);
  if (started.ok()) {
    manager.Ready();
    agent.Await(ends);
    manager.Stopping();
  }
  agent.Stop();
  const int code = started.ok() ? agent.Tell() : cli::Fail(kCollect, started);
  // A request to a cluster that is away may hang for a minute, and nothing depends on its end.
  std::fflush(nullptr);
  std::_Exit(code);
}

}  // namespace tusk::collect
