#include "sqlgateway/server/gateway/gateway.h"

#include <glog/logging.h>
#include <sys/socket.h>

#include <array>
#include <boost/asio/as_tuple.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <filesystem>
#include <mutex>
#include <optional>
#include <thread>

#include "common/base/login_name.h"
#include "common/base/random.h"
#include "common/base/try.h"
#include "common/http/http_server.h"
#include "common/http/monitoring_targets.h"
#include "common/http/user_status.h"
#include "common/net/admission.h"
#include "common/net/socket_address.h"
#include "common/net/token_state.h"
#include "common/net/wire_security.h"
#include "common/runtime/fair_share.h"
#include "common/runtime/loop_thread.h"
#include "common/runtime/task_group.h"
#include "common/runtime/worker_pool.h"
#include "common/storage/temporary_files.h"
#include "common/text/ascii.h"
#include "dfs/protocol/backup_marks.h"
#include "dfs/protocol/settings.h"
#include "sqlgateway/server/gateway/background_process.h"
#include "sqlgateway/server/gateway/compactor.h"
#include "sqlgateway/server/gateway/metastore_server.h"
#include "sqlgateway/server/gateway/pages.h"
#include "sqlgateway/server/gateway/refusal.h"
#include "sqlgateway/server/gateway/session.h"
#include "sqlgateway/server/gateway/startup_packet.h"
#include "sqlgateway/server/gateway/workers.h"
#include "sqlgateway/storage/remote/subscription.h"
#include "sqlgateway/storage/subscriptions/monitor.h"
#include "sqlgateway/values/protocol/autovacuum_settings.h"
#include "sqlgateway/values/protocol/settings.h"
#include "sqlgateway/values/protocol/worker_link.h"
#include "sqlgateway/views/view_discovery.h"

namespace tusk::sql::gateway {
namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;

constexpr int kBacklog = 512;
constexpr size_t kMoreSockets = 100;  // beyond the most sessions: requests to cancel, and who is to hear that there are too many
constexpr size_t kMinWorkers = 4;
constexpr seconds kStopPatience{5};
constexpr milliseconds kStopPause{10};

// Or within a transaction.
bool IsAtWork(const Activity& activity) { return activity.transaction_start != 0; }

// A request to cancel proves itself by its key, as in PostgreSQL. Some drivers close at once, so that their account is unknown.
bool AdmitsClient(int fd, const net::PortRules& rules) {
  if (rules.authenticates || net::CheckPeer(fd).ok()) return true;
  std::array<char, 16> bytes{};
  const ssize_t got = ::recv(fd, bytes.data(), bytes.size(), MSG_PEEK | MSG_DONTWAIT);
  const auto first = ReadStartupPacket({bytes.data(), static_cast<size_t>(std::max<ssize_t>(got, 0))});
  return (first.ok() && *first && (*first)->packet.kind == StartupPacket::Kind::kCancel) || net::AdmitOrRefuse(fd, rules);
}

SqlError ShuttingDown() { return {std::string(sqlstate::kShuttingDown), "terminating connection due to administrator command"}; }

Workers::Options WorkerOptions(const config::Config& config, const std::string& program) {
  const size_t processors = std::max(1u, std::thread::hardware_concurrency());
  Workers::Options options;
  options.program = program;
  options.most = static_cast<size_t>(config.Get(kWorkers));
  if (options.most == 0) options.most = std::max(kMinWorkers, processors);
  options.memory = config.Get(kWorkerMemory);
  options.environment = {"TUSK_SQL_MEMORY=" + std::to_string(options.memory), "TUSK_SQL_THREADS=" + std::to_string(processors)};
  if (const std::string spill = config.Get(kSpillDir); !spill.empty()) options.environment.push_back("TMPDIR=" + spill);
  for (const auto& setting : config.Show()) {  // flags of this process are theirs, too
    if (setting.origin != "flag") continue;
    std::string name = "TUSK_" + setting.name;
    for (char& c : name) c = c == '.' ? '_' : text::ToUpper(c);
    options.environment.push_back(name + "=" + setting.value);
  }
  return options;
}

// It is true once at most. A process that fails is started again without asking.
struct HadWarehouseAtStart {
  std::string warehouse;
  bool has_answered = false;
  Result<bool> operator()(const std::shared_ptr<dfs::FileSystem>& files) {
    if (has_answered) return false;
    TUSK_ASSIGN(const bool exists, files->Exists(warehouse));
    has_answered = true;
    return exists;
  }
};

struct HasContinuousViews {
  std::string warehouse;
  std::shared_ptr<views::ViewDiscovery> discovery{};

  Result<bool> operator()(const std::shared_ptr<dfs::FileSystem>& files) {
    if (!discovery) discovery = std::make_shared<views::ViewDiscovery>(files, warehouse);
    TUSK_ASSIGN(const std::vector<views::FoundView> found, discovery->Find(Clock::System().WallMillis()));
    return !found.empty();
  }
};

struct HasEnabledSubscriptions {
  using Listing = dfs::Watched<std::vector<remote::Subscription>>;
  std::string warehouse;
  std::shared_ptr<Listing> listing = std::make_shared<Listing>();

  Result<bool> operator()(const std::shared_ptr<dfs::FileSystem>& files) const {
    TUSK_ASSIGN(const std::vector<remote::Subscription> found,
                listing->Get([&] { return remote::ListSubscriptions(*files, warehouse); }));
    return std::ranges::any_of(found, &remote::Subscription::enabled);
  }
};

}  // namespace

struct Gateway::Impl {
  Impl(const config::Config& given, const std::string& program)
      : config(given),
        max_sessions(static_cast<size_t>(config.Get(kMaxConnections))),
        handshake_timeout(config.Get(kHandshakeTimeout)),
        unread_timeout(config.Get(kUnreadTimeout)),
        workers(
            loop, buffer, WorkerOptions(config, program),
            [this](Worker& worker, const Message& question) { return AnswerQuestion(worker, question); },
            [this](CompactionCandidate table) {
              if (config.Get(kAutovacuum)) compactor.Note(std::move(table));
            }),
        gateway_metrics(metrics) {}

  Status Open();
  void Stop();

  Task<void> AcceptForever();
  Task<void> CheckForever();
  void EndRevokedSessions();
  void Take(boost::asio::ip::tcp::socket socket);
  void Forget(Session& session);
  std::optional<SqlError> Admit(const std::string& user);
  void CancelFor(int32_t process, uint32_t key);
  std::string AnswerQuestion(Worker& worker, const Message& question);
  std::vector<Activity> Activities() const;
  std::vector<Activity> ActivitiesFor(const std::string& user) const;
  std::string StatusJson(const std::string& reader);
  Status Ready() const;
  void AddPages();

  const config::Config config;
  const size_t max_sessions;
  const milliseconds handshake_timeout, unread_timeout;
  LoopThread loop{"sqlgateway"};
  TaskGroup tasks{loop};
  observe::Metrics metrics;
  std::optional<subscriptions::SubscriptionMonitor> subscription_monitor;
  std::optional<dfs::Poller<std::vector<FailingView>>> view_monitor;
  http::HttpServer http{{.name = "sqlgateway"}};
  net::Endpoint endpoint, http_endpoint;
  net::PortRules port_rules{.refuse = RefuseStartup};
  boost::asio::ip::tcp::acceptor acceptor{loop.context()};

  // Loop:
  SharedReadBuffer buffer;
  Workers workers;
  Compactor compactor{workers, [this] { return next_attachment++; }};
  std::unique_ptr<Session::Dependencies> dependencies;
  std::map<int32_t, std::shared_ptr<Session>> sessions;  // and connections that shake hands, by process
  FairShare open_sessions{max_sessions};
  int32_t next_process = 1;
  // Different in each run: a worker may look whether an earlier try of the same attachment has committed.
  uint64_t next_attachment = SecureRandom64() >> 1;
  bool stopping = false;
  GatewayMetrics gateway_metrics;
  StatementHistory past;

  std::optional<BackgroundProcess> views, subscription_process, narrowing, password_migration;
  std::optional<WorkerPool> login_work;
  MetastoreServer metastore{{loop, workers, [this] { return next_attachment++; }}};
  std::once_flag stopped;
};

Status Gateway::Impl::Open() {
  Handshake::Rules rules;
  std::shared_ptr<const net::TlsContext> tls;
  const std::string certificate = config.Get(kTlsCertificate), key = config.Get(kTlsKey);
  if (certificate.empty() != key.empty())
    return InvalidArgument("sql.tls_certificate and sql.tls_key must both be set, or neither");
  if (!certificate.empty()) {
    TUSK_ASSIGN(tls, net::TlsContext::ForServer({certificate, key, {}}));
    rules.has_tls = true;
  }
  const net::WireSecurity* const security = net::WireSecurity::InUse();
  if (tls == nullptr && security != nullptr) {
    TUSK_ASSIGN(tls, security->ForPages());
    rules.has_tls = true;
  }
  const std::string authentication = config.Get(kAuthentication);
  rules.logins = login::Logins::InUse();
  rules.expects_tickets = authentication == "gss";
  if (rules.expects_tickets && (rules.logins == nullptr || rules.logins->keytab().empty()))
    return InvalidArgument("sql.authentication is gss, so login.kerberos_keytab must be set");
  if (authentication == "scram-sha-256") {
    if (config.Get(kUsersFile).empty())
      return InvalidArgument("sql.authentication is scram-sha-256, so sql.users_file must be set");
    TUSK_ASSIGN(Users users, Users::Read(config.Get(kUsersFile)));
    rules.users = std::make_shared<const Users>(std::move(users));
  } else if (authentication != "trust" && authentication != "gss") {
    return InvalidArgument("sql.authentication is trust, gss or scram-sha-256, not \"" + authentication + "\"");
  } else if (security != nullptr && security->secret()) {
    rules.check_password = [secret = *security->secret()](const std::string& user, const std::string& password) {
      return net::IsTokenOf(user, password, secret);
    };
  } else if (security != nullptr) {
    return InvalidArgument(
        "the cluster is secured, but SQL could not verify a user, because tokens need the cluster's secret; set "
        "security.secret_file, or set sql.authentication to scram-sha-256 and name the passwords in sql.users_file");
  }
  port_rules.authenticates = rules.users != nullptr || rules.check_password != nullptr;
  if (rules.logins != nullptr) login_work.emplace(WorkerPool::Options{.name = "logins", .threads = 8, .queue_limit = 256});
  const auto run_blocking = [this](std::function<void()> work, std::function<void()> then) {
    return login_work->TrySubmit([this, work = std::move(work), then = std::move(then)]() mutable {
      work();
      boost::asio::post(loop.context(), std::move(then));
    });
  };
  dependencies = std::make_unique<Session::Dependencies>(
      Session::Dependencies{.buffer = buffer,
                            .workers = workers,
                            .rules = std::move(rules),
                            .tls = std::move(tls),
                            .superuser = LoginName(),
                            .next_attachment = [this] { return next_attachment++; },
                            .cancel = [this](int32_t process, uint32_t secret) { CancelFor(process, secret); },
                            .admit = [this](const std::string& user) { return Admit(user); },
                            .answered =
                                [this](const Activity& activity) {
                                  gateway_metrics.Add(activity);
                                  past.Add(activity);
                                  if (IsAtWork(activity)) compactor.Yield();
                                },
                            .closed = [this](Session& session) { Forget(session); },
                            .run_blocking = run_blocking});

  TUSK_ASSIGN(endpoint, net::ParseEndpoint(config.Get(kGatewayAddress)));
  TUSK_ASSIGN(http_endpoint, net::ParseEndpoint(config.Get(kGatewayHttpAddress)));
  const auto listening = net::OpenListeningSocket(endpoint, kBacklog, port_rules);
  if (!listening.ok()) return listening.status().WithContext("sql.address");
  endpoint.port = listening->port;
  loop.CallBlocking([&] {
    acceptor.assign(boost::asio::ip::tcp::v4(), listening->fd);
    return true;
  });
  // A program that starts a gateway with workers of its own need not have the settings of the DFS.
  if (config.Has(dfs::kNameNodeAddress)) {
    TUSK_ASSIGN(dfs::ClientOptions monitor_client, dfs::ClientOptions::FromConfig(config));
    view_monitor.emplace(monitor_client, std::bind_front(&FailingViewFinder::Find,
                                                         std::make_shared<FailingViewFinder>(config.Get(kWarehouse), metrics)));
    subscription_monitor.emplace(std::move(monitor_client), config.Get(kWarehouse), metrics);
  }
  AddPages();
  TUSK_TRY(http.Start(http_endpoint).WithContext("sql.http_address"));
  http_endpoint.port = http.port();
  loop.CallBlocking([this] {
    workers.Start();
    return true;
  });
  TUSK_TRY(metastore.Start(config, endpoint.host));
  tasks.Spawn(AcceptForever());
  tasks.Spawn(CheckForever());
  return OkStatus();
}

Task<void> Gateway::Impl::AcceptForever() {
  for (;;) {
    auto [error, socket] = co_await acceptor.async_accept(boost::asio::as_tuple(boost::asio::use_awaitable));
    if (error == boost::asio::error::operation_aborted || !acceptor.is_open()) co_return;
    if (error) {
      LOG(WARNING) << "cannot accept a client of the SQL gateway: " << error.message();
      const Status slept = co_await SleepFor(milliseconds(100));
      if (!slept.ok()) co_return;
      continue;
    }
    if (AdmitsClient(socket.native_handle(), port_rules)) Take(std::move(socket));
  }
}

void Gateway::Impl::Take(boost::asio::ip::tcp::socket socket) {
  if (sessions.size() >= FairShare::CapacityOf(max_sessions) + kMoreSockets) {
    // The oldest handshake makes room, so that silent connections keep nobody out.
    std::shared_ptr<Session> oldest;
    for (const auto& [process, session] : sessions) {
      if (!session->admitted() && (oldest == nullptr || session->began() < oldest->began())) oldest = session;
    }
    CHECK(oldest != nullptr) << "there are more sockets than sessions";
    oldest->Close();
  }
  while (next_process <= 0 || sessions.contains(next_process)) next_process = next_process <= 0 ? 1 : next_process + 1;
  const int32_t process = next_process;
  next_process = next_process == INT32_MAX ? 1 : next_process + 1;
  const auto session =
      std::make_shared<Session>(ClientSocket(std::move(socket)), process, static_cast<uint32_t>(SecureRandom64()), *dependencies);
  sessions.emplace(process, session);
  session->Start();
}

std::optional<SqlError> Gateway::Impl::Admit(const std::string& user) {
  if (stopping) return ShuttingDown();
  if (!open_sessions.Admits(user)) {
    return SqlError{std::string(sqlstate::kTooManyConnections),
                    "sorry, too many clients already",
                    {},
                    "The setting sql.max_connections is " + std::to_string(max_sessions) + "."};
  }
  open_sessions.Take(user);
  return std::nullopt;
}

void Gateway::Impl::Forget(Session& session) {
  if (session.admitted()) open_sessions.Release(session.user());
  // The end of a session comes in the midst of its own work, so it goes when that is done.
  if (auto ended = sessions.extract(session.process())) loop.Post([kept = std::move(ended.mapped())] {});
}

void Gateway::Impl::CancelFor(int32_t process, uint32_t key) {
  const auto found = sessions.find(process);
  if (found != sessions.end() && found->second->key() == key) found->second->CancelAsClient();
}

std::string Gateway::Impl::AnswerQuestion(Worker& worker, const Message& question) {
  if (question.type == link::kAskActivity)
    return worker.worker_client() == nullptr ? "[]" : ActivityJson(ActivitiesFor(worker.worker_client()->user()));
  if (question.type == link::kAskViews && views) views->Demand();
  if (question.type == link::kAskSubscriptions && subscription_process) subscription_process->Demand();
  if (question.type != link::kAskCancel) return {};
  ByteReader in(question.body);
  const auto process = static_cast<int32_t>(in.Number());
  const bool end = in.Number() != 0;
  const auto found = sessions.find(process);
  if (!in.ok() || found == sessions.end() || !found->second->open() || worker.worker_client() == nullptr) return "f";
  const std::string& asks = worker.worker_client()->user();
  if (asks != found->second->user() && asks != dependencies->superuser) return "f";
  if (!end) return found->second->Cancel() ? "t" : "f";
  // After the answer: it may be the one that asks.
  loop.Post([session = found->second] { session->End(ShuttingDown()); });
  return "t";
}

std::vector<Activity> Gateway::Impl::ActivitiesFor(const std::string& user) const {
  std::vector<Activity> all = Activities();
  for (Activity& one : all) {
    if (user != one.user && user != dependencies->superuser) one = one.ForOthers();
  }
  return all;
}

std::vector<Activity> Gateway::Impl::Activities() const {
  std::vector<Activity> all;
  for (const auto& [process, session] : sessions) {
    if (session->open()) all.push_back(session->activity());
  }
  return all;
}

void Gateway::Impl::EndRevokedSessions() {
  std::vector<std::pair<std::shared_ptr<Session>, Status>> revoked;
  for (const auto& [process, session] : sessions) {
    if (!session->open() || !session->token()) continue;
    if (Status valid = net::CheckNotRevoked(*session->token()); !valid.ok()) revoked.emplace_back(session, std::move(valid));
  }
  for (const auto& [session, why] : revoked) session->End({std::string(sqlstate::kWrongPassword), why.message(), {}, {}});
}

Task<void> Gateway::Impl::CheckForever() {
  const auto survey_interval =
      config.Get(kAutovacuum) && config.Has(kAutovacuumInterval) ? config.Get(kAutovacuumInterval) : config::Millis(0);
  TimePoint surveyed = Clock::System().Now();
  for (;;) {
    const Status slept = co_await SleepFor(seconds(1));
    if (!slept.ok()) co_return;
    EndRevokedSessions();
    const TimePoint now = Clock::System().Now();
    std::vector<std::shared_ptr<Session>> late, busy;
    for (const auto& [process, session] : sessions) {
      if (!session->open() && now - session->began() > handshake_timeout) late.push_back(session);
      if (session->open() && session->busy()) busy.push_back(session);
    }
    for (const auto& session : late) session->Close();
    for (const auto& session : busy) session->CheckPeer();
    // One a second: its worker may be enough for all who wait.
    const auto stalled =
        std::ranges::find_if(busy, [&](const auto& session) { return session->IsStalledSince(now - unread_timeout); });
    if (stalled != busy.end() && workers.waiting() > 0) (*stalled)->GiveUpWorker();
    workers.Check();
    if (survey_interval.count() > 0 && now - surveyed >= survey_interval) {
      surveyed = now;
      compactor.Survey(dependencies->superuser);
    }
    compactor.Check(std::ranges::none_of(Activities(), IsAtWork));
    gateway_metrics.Set(open_sessions.held(), workers);
  }
}

Status Gateway::Impl::Ready() const { return stopping ? Unavailable("the SQL gateway stops") : workers.Ready(); }

std::string Gateway::Impl::StatusJson(const std::string& reader) {
  // On a secured cluster only daemons have no name. Elsewhere nobody logs in, so users with passwords must not be exposed.
  const bool secured = net::WireSecurity::InUse() != nullptr;
  const bool sees_all = secured ? reader.empty() || reader == dependencies->superuser : dependencies->rules.users == nullptr;
  return gateway::StatusJson(
      {.address = endpoint.ToString(),
       .sessions = Activities(),
       .workers = &workers,
       .past = &past,
       .shows_texts = sees_all,
       .reader = reader,
       .subscriptions = subscription_monitor ? subscription_monitor->Current() : std::vector<subscriptions::SubscriptionHealth>(),
       .failing_views = view_monitor ? view_monitor->Current() : std::vector<FailingView>()});
}

void Gateway::Impl::AddPages() {
  http::DaemonPages pages;
  pages.title = "SQL gateway";
  pages.metrics = &metrics;
  pages.ready = [this] { return loop.CallBlocking([this] { return Ready(); }); };
  http::AddDaemonPagesForUsers(http, std::move(pages), [this](const std::string& reader) {
    return loop.CallBlocking([&] { return StatusJson(reader); });
  });
  http::AddMonitoringTargets(http, [this] {
    return std::vector<http::MonitoringTarget>{{.job = "sqlgateway", .pages = {http_endpoint.host, http.port()}}};
  });
}

void Gateway::Impl::Stop() {
  std::call_once(stopped, [this] {
    // False while a statement runs.
    const auto end_idle = [this](bool all) {
      return loop.CallBlocking([this, all] {
        stopping = true;
        boost::system::error_code error;
        acceptor.close(error);
        const auto before = sessions;
        for (const auto& [process, session] : before) {
          if (all || !session->busy()) session->End(ShuttingDown());
        }
        return sessions.empty();
      });
    };
    const TimePoint deadline = Clock::System().Now() + kStopPatience;
    while (!end_idle(false) && Clock::System().Now() < deadline) std::this_thread::sleep_for(kStopPause);
    end_idle(true);
    metastore.Stop();
    if (views) views->Stop();
    if (narrowing) narrowing->Stop();
    if (subscription_process) subscription_process->Stop();
    if (password_migration) password_migration->Stop();
    http.Stop();
    if (login_work) login_work->Stop();
    tasks.CancelAndWait();
    workers.Stop();
    loop.CallBlocking([] { return true; });  // behind the handlers of closed sockets
    loop.Stop();
  });
}

Gateway::Gateway(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}
Gateway::~Gateway() { Stop(); }
void Gateway::Stop() { impl_->Stop(); }
net::Endpoint Gateway::endpoint() const { return impl_->endpoint; }
net::Endpoint Gateway::http_endpoint() const { return impl_->http_endpoint; }

Result<std::unique_ptr<Gateway>> Gateway::Start(const config::Config& config, const std::string& program,
                                                const std::string& view_program) {
  if (const std::string spill = config.Get(kSpillDir); !spill.empty()) {
    if (!spill.starts_with('/')) return InvalidArgument("sql.spill_dir is " + spill + "; give an absolute path");
    TUSK_TRY(storage::TemporaryDirectory::Make("tusk-sql-probe.", spill)
                 .status()
                 .WithContext("sql.spill_dir must be a directory that the gateway can write"));
  }
  std::unique_ptr<Gateway> gateway(new Gateway(std::make_unique<Impl>(config, program)));
  if (!view_program.empty() && config.Get(kContinuousViews)) {
    TUSK_ASSIGN(dfs::ClientOptions client, dfs::ClientOptions::FromConfig(config));
    gateway->impl_->views.emplace(BackgroundProcess::Options{view_program, WorkerOptions(config, program).environment,
                                                             std::move(client), HasContinuousViews{config.Get(kWarehouse)}});
  }
  if (!view_program.empty() && !config.Get(kAllowedDatabases).empty()) {
    TUSK_ASSIGN(dfs::ClientOptions client, dfs::ClientOptions::FromConfig(config));
    gateway->impl_->subscription_process.emplace(
        BackgroundProcess::Options{std::filesystem::path(view_program).replace_filename(remote::kSubscriptionProgram),
                                   WorkerOptions(config, program).environment, std::move(client),
                                   HasEnabledSubscriptions{config.Get(kWarehouse)}, dfs::kTrialRestoreFile});
  }
  if (!view_program.empty()) {
    TUSK_ASSIGN(dfs::ClientOptions client, dfs::ClientOptions::FromConfig(config));
    std::vector<std::string> environment = WorkerOptions(config, program).environment;
    environment.push_back(std::string(link::kNarrowsAccess) + "=1");
    gateway->impl_->narrowing.emplace(BackgroundProcess::Options{program, std::move(environment), std::move(client),
                                                                 HadWarehouseAtStart{config.Get(kWarehouse)}});
  }
  if (!view_program.empty()) {
    TUSK_ASSIGN(dfs::ClientOptions client, dfs::ClientOptions::FromConfig(config));
    std::vector<std::string> environment = WorkerOptions(config, program).environment;
    environment.push_back(std::string(link::kMovePasswords) + "=1");
    // It runs once at each start, so the last gateway to be upgraded finds all that the others have stored.
    gateway->impl_->password_migration.emplace(BackgroundProcess::Options{view_program, std::move(environment), std::move(client),
                                                                          HadWarehouseAtStart{config.Get(kWarehouse)}});
  }
  TUSK_TRY(gateway->impl_->Open());
  if (gateway->impl_->password_migration) gateway->impl_->password_migration->Start();
  if (gateway->impl_->narrowing) gateway->impl_->narrowing->Start();
  if (gateway->impl_->views) gateway->impl_->views->Start();
  if (gateway->impl_->subscription_process) gateway->impl_->subscription_process->Start();
  LOG(INFO) << "SQL gateway answers PostgreSQL clients at " << gateway->endpoint().ToString() << ", pages at "
            << gateway->http_endpoint().ToString();
  return gateway;
}

}  // namespace tusk::sql::gateway
