#include "cluster/doctor/probes.h"

#include <poll.h>
#include <signal.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <sstream>

#include "cluster/launcher/process.h"
#include "cluster/launcher/readiness.h"
#include "cluster/net/host_facts.h"
#include "common/base/clock.h"
#include "common/base/random.h"
#include "common/base/try.h"
#include "common/net/local_socket.h"
#include "common/net/socket.h"
#include "common/process/exit_status.h"
#include "common/process/installation.h"
#include "common/text/json_fields.h"
#include "coordination/client/client.h"
#include "coordination/protocol/settings.h"
#include "dfs/shell/shell_options.h"
#include "sqlgateway/values/protocol/settings.h"

namespace tusk::cluster {
namespace {

constexpr std::string_view kProbeText = "written by tusk health\n";
constexpr int64_t kProbeLifeMs = 60'000;  // of a znode whose probe was killed

struct Visit {
  const Member& master;
  const config::Config& config;
  const std::chrono::milliseconds timeout;
  Probe* const probe;

  void Note(const char* name, Probe::Value value) const { probe->measurements.emplace_back(name, std::move(value)); }

  template <class Work>
  Status Time(const char* name, Work work) const {
    const TimePoint begin = Clock::System().Now();
    TUSK_TRY(work());
    Note(name, std::chrono::duration<double, std::milli>(Clock::System().Now() - begin).count());
    return OkStatus();
  }

  Result<std::string> Page(const std::string& path) const { return HttpGet(master.PagesEndpoint(), path, timeout); }

  Result<boost::json::object> StatusPage() const {
    TUSK_ASSIGN(const std::string text, Page("/status.json"));
    const boost::json::value status = text::ParseJson(text);
    if (!status.is_object()) return Corruption("the /status.json of " + master.name + " is not a JSON object; check its address");
    return status.get_object();
  }
};

std::string ProbeName() { return ".tusk-health-" + std::to_string(SecureRandom64()); }

Status SameAsWritten(std::string_view read, const std::string& path) {
  return read == kProbeText ? OkStatus()
                            : Corruption(path + " was read back with other bytes than were written; run tusk doctor");
}

Status WriteAndRead(dfs::FileSystem& fs, const std::string& path) {
  TUSK_ASSIGN(const auto out, fs.Create(path, {.create_parents = false, .bytes_follow = true}));
  TUSK_TRY(out->Write(kProbeText));
  TUSK_TRY(out->Close());
  TUSK_ASSIGN(const auto in, fs.Open(path));
  std::string read(kProbeText.size() + 1, '\0');
  TUSK_ASSIGN(const size_t got, in->ReadAt(0, std::as_writable_bytes(std::span(read))));
  return SameAsWritten(read.substr(0, got), path);
}

Status ProbeFiles(const Visit& visit) {
  TUSK_ASSIGN(dfs::ClientOptions options, dfs::ShellOptions(visit.config));
  options.timeout = options.data_timeout = options.first_contact = visit.timeout;
  TUSK_ASSIGN(const auto fs, dfs::FileSystem::Connect(std::move(options)));
  TUSK_ASSIGN(const dfs::FsStats stats, fs->Stats());
  TUSK_TRY(visit.Time("ping_ms", [&] { return fs->Exists("/").status(); }));
  visit.Note("used_bytes", static_cast<int64_t>(stats.used));
  visit.Note("capacity_bytes", static_cast<int64_t>(stats.capacity));
  std::string folder;  // the first of these that is there, else the root
  for (const std::string& one : {fs->HomeDirectory(), std::string("/tmp")}) {
    TUSK_ASSIGN(const bool there, fs->Exists(one));
    if (there && folder.empty()) folder = one;
  }
  const std::string path = folder + "/" + ProbeName();
  return visit.Time("write_read_delete_ms", [&] {
    const Status used = WriteAndRead(*fs, path);
    const Status deleted = fs->Delete(path, false, dfs::Trash::kSkip).status();
    if (used.code() != Code::kPermissionDenied) return used.ok() ? deleted : used;
    return Status(used.code(), used.message() + "; run it as a user who has a home directory, or open /tmp to all");
  });
}

Status ProbeJobs(const Visit& visit) {
  TUSK_TRY(visit.Time("ping_ms", [&] { return visit.Page("/readyz").status(); }));
  TUSK_ASSIGN(const boost::json::object status, visit.StatusPage());
  int64_t trackers = 0, slots = 0;
  for (const auto& entry : text::ListOf(status, "trackers")) {
    const auto& tracker = text::ObjectOf(&entry);
    if (text::TextOf(tracker, "state") == "dead") continue;
    ++trackers;
    slots += text::WholeOf(tracker, "map_slots") + text::WholeOf(tracker, "reduce_slots");
  }
  visit.Note("trackers", trackers);
  visit.Note("slots", slots);
  return trackers > 0 ? OkStatus() : Unavailable("the JobTracker has no live TaskTracker, so jobs wait; run tusk doctor");
}

Status ProbeCoordination(const Visit& visit) {
  using coordination::Client;
  TUSK_ASSIGN(const auto client,
              Client::Connect({.servers = visit.config.Get(coordination::kClientAddress), .patience = visit.timeout}));
  TUSK_TRY(visit.Time("ping_ms", [&] { return client->Exists("/").status(); }));
  const std::string path = "/" + ProbeName();
  coordination::Operation create;
  create.kind = coordination::OperationKind::kCreate;
  create.path = path;
  create.data = kProbeText;
  create.mode = static_cast<int32_t>(coordination::CreateMode::kTtl);
  create.ttl = kProbeLifeMs;
  return visit.Time("write_read_delete_ms", [&]() -> Status {
    TUSK_TRY(client->Change({&create, 1}).status());
    TUSK_ASSIGN(const coordination::Znode read, client->Get(path));
    TUSK_TRY(client->Delete(path));
    return SameAsWritten(read.data, path);
  });
}

// What the program tusk_sql beside this one prints: it knows how to log in, and this one need not carry PostgreSQL's client.
Result<std::string> OutputOfSqlShell(const std::vector<std::string>& words, std::chrono::milliseconds timeout) {
  constexpr size_t kMaxLines = 20;
  TUSK_ASSIGN(const std::string program, process::FindTuskProgram("tusk_sql"));
  const net::Descriptor output(::memfd_create("tusk_sql", MFD_CLOEXEC));
  if (!output.valid()) return FromErrno(errno, "cannot make a file for the output of " + program);
  const std::string output_path = "/proc/self/fd/" + std::to_string(output.fd());
  TUSK_ASSIGN(const pid_t child, Process::Start(program, words, output_path));
  const net::Descriptor pidfd(static_cast<int>(::syscall(SYS_pidfd_open, child, 0)));
  pollfd end{pidfd.fd(), POLLIN, 0};
  const bool late = ::poll(&end, 1, static_cast<int>(timeout.count())) != 1;
  if (late) ::kill(child, SIGKILL);
  TUSK_ASSIGN(const process::ExitStatus how, process::Wait(child));
  const std::string said = LogTail(output_path, kMaxLines);
  if (how.succeeded()) return said;
  if (late) return DeadlineExceeded("SELECT 1 got no answer within " + std::to_string(timeout.count()) + " ms; run tusk doctor");
  return Unavailable(said.empty() ? program + " " + Process::DescribeEnd(how) : said.substr(0, said.find('\n')));
}

Status ProbeSql(const Visit& visit) {
  constexpr char kFacts[] =
      "SELECT current_setting('server_version'), pg_database_size(current_database()), (SELECT count(*) FROM pg_stat_activity)";
  // The first statement waits for a worker; the time is that of the second.
  std::vector<std::string> words = {"--set", "sql.address=" + visit.config.Get(sql::kGatewayAddress)};
  for (const auto& setting : visit.config.Show()) {
    if (setting.origin == "flag" && setting.name.starts_with("security."))
      words.insert(words.end(), {"--set", setting.name + "=" + setting.value});
  }
  words.insert(words.end(), {"-Atq", "-F", "\n", "-c", kFacts, "-c", "\\timing on", "-c", "SELECT 1"});
  TUSK_ASSIGN(const std::string text, OutputOfSqlShell(words, visit.timeout));
  std::istringstream lines(text);
  std::string version, time_word;
  int64_t bytes = 0, connections = 0, one = 0;
  double took_ms = 0;
  if (!(std::getline(lines >> std::ws, version) >> bytes >> connections >> one >> time_word >> took_ms) || one != 1) {
    return Corruption("the SQL gateway was asked for its version, size and SELECT 1, and answered: " + text);
  }
  visit.Note("version", version);
  visit.Note("select_1_ms", took_ms);
  visit.Note("size_bytes", bytes);
  visit.Note("connections", connections);
  return OkStatus();
}

// Nothing is written: that would take a table or a bucket, and a client of its protocol in this program.
Status ProbeClientPort(const Visit& visit) {
  const net::Endpoint calls{visit.master.host, std::ranges::find(visit.master.ports, "clients", &MemberPort::use)->number};
  TUSK_TRY(visit.Time("ping_ms", [&] { return visit.Page("/readyz").status(); }));
  return visit.Time("connect_ms", [&] { return net::Socket::Connect(calls, visit.timeout, {.foreign = true}).status(); });
}

Status ProbeIngest(const Visit& visit) {
  TUSK_TRY(ProbeClientPort(visit));
  TUSK_ASSIGN(const boost::json::object status, visit.StatusPage());
  for (const char* figure : {"connections", "rows", "backlog_bytes"}) visit.Note(figure, text::WholeOf(status, figure));
  return OkStatus();
}

Status ProbeTablets(const Visit& visit) {
  TUSK_TRY(ProbeClientPort(visit));
  TUSK_ASSIGN(const boost::json::object status, visit.StatusPage());
  visit.Note("servers", text::WholeOf(status, "servers"));
  if (text::WholeOf(status, "unassigned_tablets") == 0 && text::ListOf(status, "failing_tablets").empty()) return OkStatus();
  return Unavailable("some tablets are not served; run tusk doctor");
}

Status NoteMemory(const Visit& visit) {
  TUSK_ASSIGN(const std::string text, visit.Page("/network/host.json"));
  const std::optional<HostFacts> host = ParseHostFacts(text);
  if (!host) return Corruption("the /network/host.json of " + visit.master.name + " is not valid; check its address");
  visit.Note("memory_bytes", host->memory_bytes);
  visit.Note("memory_limit_bytes", host->memory_limit_bytes);
  return OkStatus();
}

}  // namespace

Probe ProbeService(const Member& master, const config::Config& config, std::chrono::milliseconds timeout) {
  struct Service {
    const char *role, *name;
    Status (*probe)(const Visit&);
  };
  static constexpr Service kServices[] = {
      {"namenode", "dfs", ProbeFiles},     {"jobtracker", "jobs", ProbeJobs}, {"coordinator", "coordination", ProbeCoordination},
      {"sqlgateway", "sql", ProbeSql},     {"ingest", "ingest", ProbeIngest}, {"tabletserver", "tablets", ProbeTablets},
      {"s3gateway", "s3", ProbeClientPort}};
  const auto service = std::ranges::find(kServices, master.role, &Service::role);
  if (service == std::end(kServices)) return {master.name, InvalidArgument(master.name + " is no master of a service")};
  Probe probe{service->name};
  const Visit visit{master, config, timeout, &probe};
  probe.status = service->probe(visit);
  if (probe.status.ok()) probe.status = NoteMemory(visit);
  return probe;
}

}  // namespace tusk::cluster
