// What the client service tells monitoring of itself.
#include <sys/resource.h>
#include <sys/stat.h>

#include <algorithm>
#include <array>
#include <cstdio>
#include <filesystem>
#include <map>
#include <set>

#include "common/base/time_text.h"
#include "coordination/server/client_service.h"

namespace tusk::coordination {
namespace {

std::string SessionText(SessionId session) {
  std::array<char, 24> text{};
  std::snprintf(text.data(), text.size(), "0x%llx", static_cast<unsigned long long>(session));
  return text.data();
}

size_t CountOpenFiles() {
  std::error_code error;
  const std::filesystem::directory_iterator files("/proc/self/fd", error);
  return error ? 0 : static_cast<size_t>(std::distance(begin(files), end(files)));
}

uint64_t MaxOpenFiles() {
  struct rlimit limit = {};
  ::getrlimit(RLIMIT_NOFILE, &limit);
  return limit.rlim_cur;
}

// When this program's file was written: its build has no clock, so that it makes the same file each time.
std::string BuiltText() {
  struct stat file = {};
  ::stat("/proc/self/exe", &file);
  return TimeText(static_cast<int64_t>(file.st_mtim.tv_sec) * 1000, "%Y-%m-%d %H:%M UTC", true);
}

std::string ToLines(const std::map<std::string, std::set<std::string>>& lists) {
  std::string text;
  for (const auto& [head, lines] : lists) {
    text += head + "\n";
    for (const std::string& line : lines) text += "\t" + line + "\n";
  }
  return text;
}

}  // namespace

int64_t ClientService::MillisSince(TimePoint then) const {
  return std::chrono::duration_cast<std::chrono::milliseconds>(clock_.Now() - then).count();
}

LeaderStats ClientService::GetLeaderStats() const {
  LeaderStats stats;
  for (const auto& [peer, progress] : group_.core().progress()) {
    if (group_.Hears(peer)) ++(group_.configuration().IsVoter(peer) ? stats.voters : stats.observers);
  }
  stats.pending_syncs = to_sync_.size();
  stats.leads_ms = MillisSince(leads_since_);
  stats.proposal_bytes = link_.proposal_bytes();
  return stats;
}

ServerStats ClientService::Stats() const {
  ServerStats stats;
  static const std::string built = BuiltText();
  stats.built = built;
  stats.members = group_.configuration().voters.size();
  stats.mode = !Serves() ? "" : !leads_ ? "follower" : stats.members == 1 ? "standalone" : "leader";
  if (stats.mode == "leader") stats.leader = GetLeaderStats();
  stats.zxid = zxid();
  stats.uptime_ms = MillisSince(started_);
  stats.traffic = past_traffic_;
  stats.connections = connections_.size();
  for (const auto& [id, connection] : connections_) {
    stats.traffic.Add(connection->pipeline().traffic());
    stats.outstanding += connection->pipeline().waiting();
  }
  const Tree& tree = machine_.tree();
  stats.nodes = tree.nodes().size();
  stats.data_bytes = tree.nodes().data_bytes();
  stats.ephemerals = tree.ephemerals();
  stats.sessions = tree.sessions().size();
  stats.watches = watches_.size();
  stats.watched_paths = watches_.paths();
  stats.watchers = watches_.watchers();
  stats.open_files = CountOpenFiles;
  stats.max_open_files = MaxOpenFiles();
  stats.client_address = local_.ToString();
  stats.directory = options_.directory;
  stats.min_timeout_ms = options_.min_timeout_ms;
  stats.max_timeout_ms = options_.max_timeout_ms;
  stats.clients = [this] {
    std::vector<ConnectionStats> clients;
    for (const auto& [id, connection] : connections_) {
      const ClientPipeline& pipeline = connection->pipeline();
      clients.push_back({connection->peer, pipeline.session(), pipeline.timeout_ms(), connection->accepted_ms, pipeline.waiting(),
                         pipeline.traffic()});
    }
    return clients;
  };
  stats.dump = [&tree] {
    std::map<std::string, std::set<std::string>> owned;
    for (const auto& [id, session] : tree.sessions()) {
      for (const NodeNumber number : session.ephemerals) owned[SessionText(id) + ":"].insert(tree.nodes().PathOf(number));
    }
    return "Sessions with Ephemerals (" + std::to_string(owned.size()) + "):\n" + ToLines(owned);
  };
  const auto watches = [this](bool by_path) {
    std::map<std::string, std::set<std::string>> lists;
    watches_.ForEach([&](WatcherId watcher, std::string_view path) {
      const Connection* const connection = Find(watcher);
      const std::string session = SessionText(connection == nullptr ? 0 : connection->pipeline().session());
      lists[by_path ? std::string(path) : session].insert(by_path ? session : std::string(path));
    });
    return ToLines(lists);
  };
  stats.watches_by_session = [watches] { return watches(false); };
  stats.watches_by_path = [watches] { return watches(true); };
  return stats;
}

}  // namespace tusk::coordination
