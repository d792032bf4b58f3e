// Znodes for programs and people: blocking calls with a sentence for each error. The server may be a coordinator or a ZooKeeper.
//
//   TUSK_ASSIGN(auto client, Client::Connect({.servers = "10.0.0.1:2181,10.0.0.2:2181"}));
//   TUSK_ASSIGN(const std::string path, client->Create("/locks/a-", "", CreateMode::kEphemeralSequential));
//
// Servers are HOST:PORT with commas, as ZooKeeper's clients have them: with /CHROOT behind the last, all paths are below that
// node. zookeeper:// in front says that they are a ZooKeeper, so that nobody looks for coordinators there.
//
// Errors: kNotFound, kAlreadyExists, kNotEmpty, kAborted (another version), kPermissionDenied, kInvalidArgument, as of the znode;
//         kUnavailable when no server answers, or the connection broke: whether a change happened is then not known.
//         Only Resume helps after that.
// Thread: one. The session lives on while something is called at least every third of its timeout; Wait does nothing else.
#pragma once

#include <chrono>
#include <deque>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"
#include "coordination/client/client_channel.h"
#include "coordination/tree/acl.h"
#include "coordination/tree/response_cache.h"
#include "coordination/tree/types.h"

namespace tusk::coordination {

struct Znode {
  std::string data;
  Stat stat;
};

struct WatchEvent {
  ChangeKind kind = ChangeKind::kDataChanged;
  std::string path;
};

inline constexpr std::string_view kZooKeeperScheme = "zookeeper://";
inline bool IsZooKeeper(std::string_view servers) { return servers.starts_with(kZooKeeperScheme); }

class Client {
 public:
  struct Options {
    std::string servers;  // with commas; the first that answers
    std::chrono::milliseconds session_timeout{10'000};
    std::string user_and_password = {};          // "ann:secret": the scheme digest
    std::chrono::milliseconds patience{10'000};  // for one answer
  };
  static Result<std::unique_ptr<Client>> Connect(const Options& options);
  ~Client();  // ends the session, and so its ephemeral nodes
  Client(const Client&) = delete;

  Result<std::string> Create(std::string_view path, std::string_view data, CreateMode mode = CreateMode::kPersistent);
  Result<Znode> Get(std::string_view path);
  Result<std::optional<Stat>> Exists(std::string_view path);
  Result<std::vector<std::string>> Children(std::string_view path);  // names, sorted
  Result<Acl> GetAcl(std::string_view path);
  Result<Stat> Set(std::string_view path, std::string_view data, int32_t version = -1);
  Status Delete(std::string_view path, int32_t version = -1);
  // All of these or none: creations, new data, deletions and checks. The outcome tells which one failed. A creation among others
  // answers no stat but its zxid.
  Result<Outcome> Change(std::span<const Operation> operations);
  Status Sync();  // what comes behind it shows all that was acknowledged before
  // Events of `path`, and with `recursive` of all below it, for as long as the client lives.
  Status Watch(std::string_view path, bool recursive);
  // The next event; nothing when none came in this time.
  Result<std::optional<WatchEvent>> Wait(std::chrono::milliseconds time);
  Status Resume();  // the session goes on at any of the servers; kFailedPrecondition: it has ended
  SessionId session() const { return session_; }
  int32_t timeout_ms() const { return channel_.timeout_ms(); }
  int64_t zxid() const { return channel_.zxid(); }
  const std::string& servers() const { return options_.servers; }

 private:
  explicit Client(Options options) : options_(std::move(options)), channel_(options_.patience) {}
  std::string Full(std::string_view path) const { return path == "/" && !root_.empty() ? root_ : root_ + std::string(path); }
  std::string Own(std::string_view path) const {
    return path.size() > root_.size() ? std::string(path.substr(root_.size())) : "/";
  }
  WatchEvent ReadEvent(std::string_view body) const;
  template <class Fill>
  Result<std::string> Ask(OpCode code, std::string_view path, Fill fill);  // the answer's body

  const Options options_;
  std::vector<net::Endpoint> servers_;
  std::string root_;  // the chroot, without a slash at its end
  SessionId session_ = 0;
  std::string password_ = std::string(16, '\0');
  ClientChannel channel_;
  bool broken_ = true;  // or not connected yet
  std::deque<WatchEvent> events_;
  std::chrono::steady_clock::time_point sent_;  // when the server last heard of this client
};

}  // namespace tusk::coordination
