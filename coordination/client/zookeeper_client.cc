#include "coordination/client/zookeeper_client.h"

#include <algorithm>
#include <atomic>
#include <condition_variable>
#include <map>
#include <mutex>
#include <thread>
#include <utility>

#include "common/base/clock.h"
#include "common/base/try.h"
#include "coordination/client/errors.h"
#include "coordination/tree/path.h"

namespace tusk::coordination {
namespace {

constexpr size_t kMaxZooKeeperBytes = 1'000'000;  // jute.maxbuffer, less what is around the data
constexpr size_t kMaxNodesAtOnce = 64;
constexpr std::chrono::milliseconds kResumePause{100};

bool IsBrokenConnection(Code code) {
  return code == Code::kUnavailable || code == Code::kDeadlineExceeded || code == Code::kIoError || code == Code::kCorruption;
}

Status CannotDo(const std::string& what) {
  return {Code::kUnimplemented, "a ZooKeeper " + what + "; coordinators do: see coordination.service"};
}

Status StatusOf(const Status& status) { return status; }
template <class T>
Status StatusOf(const Result<T>& result) {
  return result.status();
}

// A server that hangs must be left while the session is alive.
Client::Options OptionsFor(const NativeClient::Options& options) {
  return {.servers = options.members,
          .session_timeout = options.session_timeout,
          .user_and_password = options.auth.empty() ? "" : options.auth.front(),
          .patience = std::max(std::chrono::milliseconds(300), options.session_timeout / 3)};
}

class ZooKeeperClient final : public NativeClient {
 public:
  ZooKeeperClient(std::unique_ptr<Client> client, Options options)
      : options_(std::move(options)), client_(std::move(client)), session_(client_->session()), timeout_(client_->timeout_ms()) {
    confirmed_ = Clock::System().Now();
    keeping_ = std::jthread([this](const std::stop_token& stop) { KeepAlive(stop); });
  }

  using NativeClient::Change;
  using NativeClient::Get;
  void Change(std::span<const Operation> operations, Done done) override { done(ChangeNow(operations)); }
  Result<Znode> Get(std::string_view path, std::chrono::milliseconds patience) override;
  Result<Moment> Get(std::span<const std::string> paths) override;
  Result<Listing> Children(std::string_view path) override;
  Result<Explanation> Why(std::string_view path) override;
  Result<Followed> Follow(const std::vector<Place>&, int64_t, std::chrono::milliseconds) override {
    return CannotDo("does not know what has changed since an entry");
  }
  Status Await(const std::vector<std::string>& paths, int64_t since, std::chrono::milliseconds wait) override;
  SessionId session() const override { return session_; }
  Status Alive() const override;

 private:
  // Runs it with the connection, and again with the next one if it may be repeated.
  template <class Run>
  auto With(Run run, bool may_repeat, std::chrono::milliseconds patience) -> decltype(run(std::declval<Client&>()));
  Status Resume(TimePoint give_up);  // under mutex_
  void KeepAlive(const std::stop_token& stop);
  Result<Changed> ChangeNow(std::span<const Operation> operations);
  // The node of who got this lock with this epoch.
  Result<std::string> FindHolder(const std::string& lock, int64_t epoch);

  const Options options_;
  std::mutex mutex_;
  std::unique_ptr<Client> client_;                              // guarded by mutex_
  std::map<std::pair<std::string, int64_t>, std::string> own_;  // guarded by mutex_: nodes of this session, by parent and zxid
  const SessionId session_;
  const std::chrono::milliseconds timeout_;
  std::atomic<TimePoint> confirmed_{};
  std::atomic<bool> ended_ = false;
  std::condition_variable_any wake_;
  std::jthread keeping_;  // the last member: it uses the others
};

Status SessionHasEnded() { return FailedPrecondition("the session at the ZooKeeper has ended; connect again"); }

Status ZooKeeperClient::Resume(TimePoint give_up) {
  for (;;) {
    const Status resumed = client_->Resume();
    if (resumed.code() == Code::kFailedPrecondition) ended_ = true;
    if (resumed.ok() || ended_) return resumed;
    if (Clock::System().Now() >= give_up) return Unavailable("no server of the ZooKeeper answers: " + resumed.message());
    std::this_thread::sleep_for(kResumePause);
  }
}

template <class Run>
auto ZooKeeperClient::With(Run run, bool may_repeat, std::chrono::milliseconds patience)
    -> decltype(run(std::declval<Client&>())) {
  const TimePoint give_up = Clock::System().Now() + std::min(patience, options_.patience);
  const std::lock_guard lock(mutex_);
  for (;;) {
    if (ended_) return SessionHasEnded();
    const TimePoint sent = Clock::System().Now();
    auto answer = run(*client_);
    const Status status = StatusOf(answer);
    if (status.code() == Code::kFailedPrecondition) ended_ = true;
    if (!IsBrokenConnection(status.code())) {
      if (!ended_) confirmed_ = std::max(confirmed_.load(), sent);
      return answer;
    }
    TUSK_TRY(Resume(give_up));
    if (may_repeat && Clock::System().Now() >= give_up) return answer;
    if (!may_repeat) return Unavailable("the connection to the ZooKeeper broke; whether the change happened is not known");
  }
}

void ZooKeeperClient::KeepAlive(const std::stop_token& stop) {
  std::mutex mutex;
  std::unique_lock lock(mutex);
  while (!wake_.wait_for(lock, stop, timeout_ / 6, [] { return false; }) && !stop.stop_requested()) {
    // Through the leader: a server that is cut off from it would confirm a session that has ended.
    (void)With([](Client& client) { return client.Sync(); }, false, timeout_ / 3);
  }
}

Status ZooKeeperClient::Alive() const {
  if (ended_) return SessionHasEnded();
  if (Clock::System().Now() < confirmed_.load() + timeout_ * 2 / 3) return OkStatus();
  return Unavailable("the ZooKeeper has not confirmed the session for " + std::to_string((timeout_ * 2 / 3).count()) +
                     " ms; it may have ended");
}

// --- Changes

Result<std::string> ZooKeeperClient::FindHolder(const std::string& lock, int64_t epoch) {
  {
    const std::lock_guard guard(mutex_);
    const auto own = own_.find({lock, epoch});
    if (own != own_.end()) return own->second;
  }
  const auto queue = Children(lock);
  if (queue.status().code() != Code::kNotFound) TUSK_TRY(queue.status());
  if (queue.ok() && !queue->children.empty() && queue->children.front().zxid == epoch)
    return lock + "/" + queue->children.front().name;
  return Status(Code::kStaleEpoch, "the lock " + lock + " is not held with epoch " + std::to_string(epoch) + " any more");
}

Result<Changed> ZooKeeperClient::ChangeNow(std::span<const Operation> operations) {
  std::vector<Operation> sent(operations.begin(), operations.end());
  std::vector<std::string> holders(sent.size());
  size_t bytes = 0;
  for (size_t i = 0; i < sent.size(); ++i) {
    bytes += sent[i].path.size() + sent[i].data.size();
    if (sent[i].kind == OperationKind::kCreate && IsEphemeral(static_cast<CreateMode>(sent[i].mode)) && sent[i].ttl > 0)
      return CannotDo("has no lock-delay");
    if (sent[i].kind != OperationKind::kFence) continue;
    TUSK_ASSIGN(holders[i], FindHolder(std::string(sent[i].path), sent[i].epoch));
    sent[i] = IfVersion(holders[i]);
  }
  if (bytes > kMaxZooKeeperBytes)
    return CannotDo("takes at most 1 MiB at once, and this change has " + std::to_string(bytes) + " bytes");
  const auto run = [&](Client& client) { return client.Change(sent); };
  TUSK_ASSIGN(Outcome outcome, With(run, false, options_.patience));
  if (outcome.error != ZError::kOk) return ToStatus(operations, outcome);
  const std::lock_guard lock(mutex_);
  for (size_t i = 0; i < sent.size(); ++i) {
    if (sent[i].kind == OperationKind::kCreate && IsEphemeral(static_cast<CreateMode>(sent[i].mode))) {
      const std::string& path = outcome.results[i].path;
      own_[{std::string(ParentOf(path)), outcome.results[i].stat.czxid}] = path;
    } else if (sent[i].kind == OperationKind::kDelete) {
      std::erase_if(own_, [&](const auto& own) { return own.second == sent[i].path; });
    }
  }
  return Changed{outcome.zxid, std::move(outcome.results)};
}

// --- Reads

Result<Znode> ZooKeeperClient::Get(std::string_view path, std::chrono::milliseconds patience) {
  const auto run = [&](Client& client) -> Result<Znode> {
    TUSK_TRY(client.Sync());
    return client.Get(path);
  };
  return With(run, true, patience);
}

Result<Moment> ZooKeeperClient::Get(std::span<const std::string> paths) {
  const auto run = [&](Client& client) -> Result<Moment> {
    TUSK_TRY(client.Sync());
    Moment moment;
    moment.zxid = client.zxid();
    for (const std::string& path : paths.subspan(0, std::min(paths.size(), kMaxNodesAtOnce))) {
      Result<Znode> node = client.Get(path);
      if (IsBrokenConnection(node.status().code())) return node.status();
      moment.nodes.push_back(std::move(node));
    }
    return moment;
  };
  return With(run, true, options_.patience);
}

Result<Listing> ZooKeeperClient::Children(std::string_view path) {
  const auto run = [&](Client& client) -> Result<Listing> {
    TUSK_TRY(client.Sync());
    Listing listing;
    listing.zxid = client.zxid();
    TUSK_ASSIGN(const auto names, client.Children(path));
    for (const std::string& name : names) {
      TUSK_ASSIGN(const auto stat, client.Exists(std::string(path == "/" ? "" : path) + "/" + name));
      if (stat) listing.children.push_back({name, stat->czxid});
    }
    std::stable_sort(listing.children.begin(), listing.children.end(),
                     [](const Listing::Child& a, const Listing::Child& b) { return a.zxid < b.zxid; });
    return listing;
  };
  return With(run, true, options_.patience);
}

// Only what is there now: a ZooKeeper remembers nothing of what has been.
Result<Explanation> ZooKeeperClient::Why(std::string_view path) {
  Explanation explanation;
  explanation.known_since_ms = Clock::System().WallMillis();
  std::string holder(path);
  const auto queue = Children(path);
  if (queue.status().code() == Code::kNotFound) return explanation;
  TUSK_TRY(queue.status());
  if (!queue->children.empty()) {
    holder += "/" + queue->children.front().name;
    explanation.waiting = queue->children.size() - 1;
  }
  const auto node = Get(holder);
  if (node.status().code() == Code::kNotFound) return explanation;
  TUSK_TRY(node.status());
  if (!IsSessionOwner(node->stat.ephemeral_owner)) return explanation;
  explanation.holders.push_back({.path = holder,
                                 .epoch = node->stat.czxid,
                                 .session = node->stat.ephemeral_owner,
                                 .data = node->data,
                                 .since_ms = node->stat.ctime});
  return explanation;
}

// With a connection of its own, so that nobody else has to wait.
Status ZooKeeperClient::Await(const std::vector<std::string>& paths, int64_t since, std::chrono::milliseconds wait) {
  TUSK_TRY(Alive());
  TUSK_ASSIGN(const auto client, Client::Connect(OptionsFor(options_)));
  for (const std::string& path : paths) {
    TUSK_TRY(client->Watch(path, false));
    TUSK_ASSIGN(const auto stat, client->Exists(path));
    if (!stat || stat->mzxid > since || stat->pzxid > since) return OkStatus();
  }
  return client->Wait(wait).status();
}

}  // namespace

Result<std::unique_ptr<NativeClient>> ConnectToZooKeeper(const NativeClient::Options& options) {
  if (options.auth.size() > 1) return CannotDo("is given one user here, not " + std::to_string(options.auth.size()));
  TUSK_ASSIGN(auto client, Client::Connect(OptionsFor(options)));
  return std::unique_ptr<NativeClient>(std::make_unique<ZooKeeperClient>(std::move(client), options));
}

}  // namespace tusk::coordination
