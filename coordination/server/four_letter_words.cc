#include "coordination/server/four_letter_words.h"

#include <algorithm>
#include <array>
#include <cstdio>

#include "common/base/version.h"

namespace tusk::coordination {
namespace {

constexpr std::string_view kServesNobody = "This ZooKeeper instance is not currently serving requests\n";

// Clients compare versions: what is spoken here is the protocol of this one.
std::string VersionText(const ServerStats& stats) { return "3.8.0-tusk-" + std::string(Version()) + ", built on " + stats.built; }

std::string Hex(int64_t value) {
  std::array<char, 24> text{};
  std::snprintf(text.data(), text.size(), "0x%llx", static_cast<unsigned long long>(value));
  return text.data();
}

// "21.0", "2.6667"
std::string Decimal(double value) {
  std::array<char, 32> digits{};
  std::string text(digits.data(), static_cast<size_t>(std::snprintf(digits.data(), digits.size(), "%.4f", value)));
  while (text.ends_with('0') && !text.ends_with(".0")) text.pop_back();
  return text;
}

int64_t OrZero(int64_t value) { return std::max<int64_t>(value, 0); }

std::string ToText(const MinMaxLast& sizes) {
  return std::to_string(sizes.last) + "/" + std::to_string(sizes.least) + "/" + std::to_string(sizes.most);
}

class Lines {
 public:
  template <class T>
  Lines& Add(std::string_view name, std::string_view between, const T& value) {
    text_.append(name).append(between);
    if constexpr (std::is_integral_v<T>) {
      text_ += std::to_string(value);
    } else {
      text_ += value;
    }
    text_ += '\n';
    return *this;
  }
  std::string Take() { return std::move(text_); }

 private:
  std::string text_;
};

std::string Server(const ServerStats& stats) {
  const Traffic& traffic = stats.traffic;
  Lines lines;
  lines.Add("Zookeeper version", ": ", VersionText(stats))
      .Add("Latency min/avg/max", ": ",
           std::to_string(OrZero(traffic.wait_ms.least)) + "/" + Decimal(traffic.mean_wait_ms()) + "/" +
               std::to_string(OrZero(traffic.wait_ms.most)))
      .Add("Received", ": ", traffic.received)
      .Add("Sent", ": ", traffic.sent)
      .Add("Connections", ": ", stats.connections)
      .Add("Outstanding", ": ", stats.outstanding)
      .Add("Zxid", ": ", Hex(stats.zxid))
      .Add("Mode", ": ", stats.mode)
      .Add("Node count", ": ", stats.nodes);
  if (stats.leader) lines.Add("Proposal sizes last/min/max", ": ", ToText(stats.leader->proposal_bytes));
  return lines.Take();
}

// What ZooKeeper calls the last operation of a client.
std::string_view NameOf(OpCode code) {
  switch (code) {
    case OpCode::kCreateSession: return "SESS";
    case OpCode::kCloseSession: return "CLOS";
    case OpCode::kCreate:
    case OpCode::kCreate2:
    case OpCode::kCreateContainer:
    case OpCode::kCreateTtl: return "CREA";
    case OpCode::kDelete: return "DELE";
    case OpCode::kExists: return "EXIS";
    case OpCode::kGetData: return "GETD";
    case OpCode::kSetData: return "SETD";
    case OpCode::kGetAcl: return "GETA";
    case OpCode::kSetAcl: return "SETA";
    case OpCode::kGetChildren:
    case OpCode::kGetChildren2: return "GETC";
    case OpCode::kSync: return "SYNC";
    case OpCode::kPing: return "PING";
    case OpCode::kCheck: return "CHEC";
    case OpCode::kMulti: return "MULT";
    case OpCode::kMultiRead: return "MLTR";
    case OpCode::kReconfig: return "RECO";
    case OpCode::kCheckWatches: return "CHKW";
    case OpCode::kRemoveWatches: return "REMW";
    case OpCode::kSetWatches: return "SETW";
    case OpCode::kSetWatches2: return "STW2";
    case OpCode::kAddWatch: return "ADDW";
    case OpCode::kGetEphemerals: return "GETE";
    case OpCode::kGetAllChildrenNumber: return "GETACN";
    case OpCode::kWhoAmI: return "HOMI";
    default: return "NA";
  }
}

std::string SessionOf(const ConnectionStats& client) {
  const Traffic& traffic = client.traffic;
  std::string text = ",sid=" + Hex(client.session) + ",lop=" + std::string(NameOf(traffic.operation));
  const auto number = [&text](const char* name, int64_t value) { text += name + std::to_string(value); };
  number(",est=", client.connected_ms);
  number(",to=", client.timeout_ms);
  if (traffic.xid >= 0) text += ",lcxid=" + Hex(traffic.xid);
  text += ",lzxid=" + Hex(traffic.zxid);
  number(",lresp=", traffic.answered_ms);
  number(",llat=", OrZero(traffic.wait_ms.last));
  number(",minlat=", OrZero(traffic.wait_ms.least));
  number(",avglat=", static_cast<int64_t>(traffic.mean_wait_ms()));
  number(",maxlat=", OrZero(traffic.wait_ms.most));
  return text;
}

std::string Connections(const ServerStats& stats, bool briefly) {
  std::string text;
  for (const ConnectionStats& client : stats.clients()) {
    text += " /" + client.address + "[1](queued=" + std::to_string(client.waiting) +
            ",recved=" + std::to_string(client.traffic.received) + ",sent=" + std::to_string(client.traffic.sent);
    if (!briefly && client.session != 0) text += SessionOf(client);
    text += ")\n";
  }
  return text + "\n";
}

std::string Monitor(const ServerStats& stats) {
  const Traffic& traffic = stats.traffic;
  Lines lines;
  const auto add = [&lines](std::string_view name, const auto& value) { lines.Add(name, "\t", value); };
  add("zk_version", VersionText(stats));
  add("zk_server_state", stats.mode);
  add("zk_uptime", stats.uptime_ms);
  add("zk_avg_latency", Decimal(traffic.mean_wait_ms()));
  add("zk_min_latency", OrZero(traffic.wait_ms.least));
  add("zk_max_latency", OrZero(traffic.wait_ms.most));
  add("zk_packets_received", traffic.received);
  add("zk_packets_sent", traffic.sent);
  add("zk_last_client_response_size", traffic.answer_bytes.last);
  add("zk_min_client_response_size", traffic.answer_bytes.least);
  add("zk_max_client_response_size", traffic.answer_bytes.most);
  add("zk_auth_failed_count", traffic.refused_users);
  add("zk_num_alive_connections", stats.connections);
  add("zk_outstanding_requests", stats.outstanding);
  add("zk_connection_drop_probability", "0.0");
  add("zk_znode_count", stats.nodes);
  add("zk_watch_count", stats.watches);
  add("zk_ephemerals_count", stats.ephemerals);
  add("zk_approximate_data_size", stats.data_bytes);
  add("zk_global_sessions", stats.sessions);
  add("zk_local_sessions", 0);
  add("zk_open_file_descriptor_count", stats.open_files ? stats.open_files() : 0);
  add("zk_max_file_descriptor_count", stats.max_open_files);
  if (stats.mode != "standalone") add("zk_quorum_size", stats.members);
  if (!stats.leader) return lines.Take();
  const LeaderStats& leader = *stats.leader;
  add("zk_learners", leader.voters + leader.observers);
  add("zk_synced_followers", leader.voters);
  add("zk_synced_non_voting_followers", 0);
  add("zk_synced_observers", leader.observers);
  add("zk_pending_syncs", leader.pending_syncs);
  add("zk_leader_uptime", leader.leads_ms);
  add("zk_last_proposal_size", leader.proposal_bytes.last);
  add("zk_min_proposal_size", leader.proposal_bytes.least);
  add("zk_max_proposal_size", leader.proposal_bytes.most);
  return lines.Take();
}

std::string Configuration(const ServerStats& stats) {
  return Lines()
      .Add("clientPortAddress", "=", stats.client_address)
      .Add("dataDir", "=", stats.directory)
      .Add("minSessionTimeout", "=", stats.min_timeout_ms)
      .Add("maxSessionTimeout", "=", stats.max_timeout_ms)
      .Take();
}

std::string Environment(const ServerStats& stats) {
  return "Environment:\n" + Lines().Add("zookeeper.version", "=", VersionText(stats)).Take();
}

std::string WatchSummary(const ServerStats& stats) {
  return std::to_string(stats.watchers) + " connections watching " + std::to_string(stats.watched_paths) +
         " paths\nTotal watches:" + std::to_string(stats.watches) + "\n";
}

struct Word {
  std::string_view name;
  std::string (*answer)(const ServerStats&);
  std::string_view when_it_serves_nobody = kServesNobody;
};
constexpr Word kWords[] = {
    {"conf", Configuration},
    {"cons", [](const ServerStats& stats) { return Connections(stats, false); }},
    {"dump", [](const ServerStats& stats) { return stats.dump(); }},
    {"envi", Environment, ""},  // as ever
    {"isro", [](const ServerStats&) { return std::string("rw"); }, "null"},
    {"mntr", Monitor},
    {"ruok", [](const ServerStats&) { return std::string("imok"); }, ""},
    {"srvr", Server},
    {"stat",
     [](const ServerStats& stats) {
       const std::string server = Server(stats);
       const size_t first = server.find('\n') + 1;
       return server.substr(0, first) + "Clients:\n" + Connections(stats, true) + server.substr(first);
     }},
    {"wchc", [](const ServerStats& stats) { return stats.watches_by_session(); }},
    {"wchp", [](const ServerStats& stats) { return stats.watches_by_path(); }},
    {"wchs", WatchSummary},
};

bool IsAllowedWord(std::string_view word, std::string_view allowed) {
  for (size_t begin = 0; begin <= allowed.size();) {
    const size_t end = std::min(allowed.find(',', begin), allowed.size());
    std::string_view one = allowed.substr(begin, end - begin);
    while (one.starts_with(' ')) one.remove_prefix(1);
    if (one == word || one == "*") return true;
    begin = end + 1;
  }
  return false;
}

}  // namespace

bool IsFourLetters(std::string_view word) {
  return std::any_of(std::begin(kWords), std::end(kWords), [&](const Word& one) { return one.name == word; });
}

std::optional<std::string> AnswerFourLetters(std::string_view word, std::string_view allowed, const ServerStats& stats) {
  const auto found = std::find_if(std::begin(kWords), std::end(kWords), [&](const Word& one) { return one.name == word; });
  if (found == std::end(kWords)) return std::nullopt;
  if (!IsAllowedWord(word, allowed)) return std::string(word) + " is not executed because it is not in the whitelist.\n";
  const std::string_view refusal = stats.mode.empty() ? found->when_it_serves_nobody : "";
  return refusal.empty() ? found->answer(stats) : std::string(refusal);
}

}  // namespace tusk::coordination
