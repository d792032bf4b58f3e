#include "cluster/net/kernel_settings.h"

#include <algorithm>
#include <charconv>
#include <set>
#include <sstream>

namespace tusk::cluster {
namespace {

constexpr std::string_view kBefore = "# before: ";
constexpr int64_t kFirstOutgoingPort = 32768;  // of the kernel's own range; below it nobody's port is taken

std::vector<int64_t> NumbersOf(const std::string& text) {
  std::vector<int64_t> numbers;
  std::istringstream words(text);
  for (int64_t number; words >> number;) numbers.push_back(number);
  return numbers;
}

// Each number of `wanted` is reached.
bool AtLeast(const std::string& found, const std::string& wanted) {
  const auto have = NumbersOf(found), want = NumbersOf(wanted);
  if (have.size() < want.size()) return false;
  return std::ranges::equal(want, std::span(have).first(want.size()), [](int64_t w, int64_t h) { return h >= w; });
}

// Raising one number of several lowers none of the others.
std::string LargerOfEach(const std::string& found, const std::string& wanted) {
  const auto have = NumbersOf(found), want = NumbersOf(wanted);
  std::string text;
  for (size_t i = 0; i < want.size(); ++i) {
    text += (i == 0 ? "" : " ") + std::to_string(std::max(want[i], i < have.size() ? have[i] : 0));
  }
  return text;
}

bool AtMost(const std::string& found, const std::string& wanted) { return AtLeast(wanted, found); }
bool Same(const std::string& found, const std::string& wanted) { return found == wanted; }

// "50030,50060-50081" has 50070.
std::set<int64_t> PortsOf(const std::string& list) {
  std::set<int64_t> ports;
  std::istringstream items(list);
  for (std::string item; std::getline(items, item, ',');) {
    int64_t first = 0;
    const char* const end = item.data() + item.size();
    const auto [rest, error] = std::from_chars(item.data(), end, first);
    int64_t last = first;
    if (rest != end && *rest == '-') std::from_chars(rest + 1, end, last);
    if (error != std::errc() || first < 0 || last > 65535) continue;
    for (int64_t port = first; port <= last; ++port) ports.insert(port);
  }
  return ports;
}

bool HasPorts(const std::string& found, const std::string& wanted) {
  return std::ranges::includes(PortsOf(found), PortsOf(wanted));
}

std::string JoinedPorts(const std::set<int64_t>& ports) {
  std::string text;
  for (const int64_t port : ports) text += (text.empty() ? "" : ",") + std::to_string(port);
  return text;
}

struct Requirement {
  const char* name;
  std::string wanted;
  bool (*fits)(const std::string& found, const std::string& wanted);
  const char* why;
};

std::string PortsToKeep(const std::vector<Member>& members) {
  std::set<int64_t> ports;
  for (const Member& member : members) {
    for (const MemberPort& port : member.ports) {
      if (port.number >= kFirstOutgoingPort) ports.insert(port.number);
    }
  }
  return JoinedPorts(ports);
}

}  // namespace

std::vector<KernelSetting> CompareKernelSettings(const std::function<std::optional<std::string>(const std::string&)>& read,
                                                 const KernelRequirements& cluster) {
  std::vector<Requirement> requirements = {
      {"net.core.somaxconn", "65535", AtLeast,
       "Caps every listening queue; when thousands of tasks begin at once, connections beyond it are dropped and tried again "
       "after 1 s."},
      {"net.ipv4.tcp_max_syn_backlog", "65535", AtLeast, "The same for connections whose handshake has not ended."},
      {"net.ipv4.ip_local_port_range", "32768 60999",
       [](const std::string& found, const std::string& wanted) {
         const auto have = NumbersOf(found), want = NumbersOf(wanted);
         return have.size() == 2 && have[1] - have[0] >= want[1] - want[0];
       },
       "Ports of outgoing connections: shuffles and block transfers take one each, and keep it for a minute."},
      {"net.ipv4.tcp_tw_reuse", "1", Same,
       "Lets outgoing connections take ports that are in TIME_WAIT; 2 does so on loopback only."},
      {"net.ipv4.tcp_slow_start_after_idle", "0", Same,
       "Connections that Tusk keeps open go on at full speed after a pause, instead of starting slowly."},
      {"net.ipv4.tcp_rmem", "4096 87380 16777216", AtLeast,
       "Room for what is on its way: 16 MiB keep 10 Gbit/s busy over 13 ms. Tusk leaves the sizes to the kernel."},
      {"net.ipv4.tcp_wmem", "4096 65536 16777216", AtLeast, "The same for what was sent and not yet acknowledged."},
      {"net.ipv4.tcp_moderate_rcvbuf", "1", Same,
       "Lets the kernel grow each buffer towards that limit; without it they stay small."},
      {"net.core.rmem_max", "16777216", AtLeast,
       "The same limit for clients and load balancers that choose their buffers' sizes."},
      {"net.core.wmem_max", "16777216", AtLeast, "The same for what they send."},
      {"net.core.rmem_default", "262144", AtLeast, "Buffers of sockets that are not TCP's, as those of name lookups and syslog."},
      {"net.core.wmem_default", "262144", AtLeast, "The same for sending: the Unix sockets between daemons and their workers."},
      {"net.ipv4.tcp_no_metrics_save", "1", Same,
       "A new connection does not inherit the caution of one that lost packets in the last shuffle."},
      {"net.ipv4.tcp_congestion_control", "bbr", Same,
       "Keeps its rate where switches drop packets because many maps answer one reducer; on loopback Tusk chooses reno itself."},
      {"net.ipv4.tcp_keepalive_time", std::to_string(cluster.keepalive_time.count()), AtMost,
       "Silence after which clients and load balancers ask whether their peer is there; Tusk's daemons ask much sooner "
       "themselves."},
      {"net.ipv4.tcp_keepalive_intvl", "75", AtMost, "Seconds between two such questions."},
      {"net.ipv4.tcp_keepalive_probes", "9", AtMost, "How many go unanswered until the connection ends."},
      {"net.ipv4.tcp_fin_timeout", std::to_string(cluster.fin_timeout.count()), AtMost,
       "How long a closed connection waits for its peer to close, too; it does not shorten TIME_WAIT."},
      {"net.ipv4.tcp_mtu_probing", "1", AtLeast, "Finds smaller packets where a way loses large ones without a word."},
      {"vm.swappiness", "10", AtMost, "A daemon whose memory was swapped out answers heartbeats late, and counts as dead."},
  };
  if (const std::string ports = PortsToKeep(cluster.members); !ports.empty()) {
    requirements.push_back({"net.ipv4.ip_local_reserved_ports", ports, HasPorts,
                            "Ports of this cluster's daemons that an outgoing connection could hold when the daemon starts."});
  }
  std::vector<KernelSetting> settings;
  for (const Requirement& requirement : requirements) {
    KernelSetting setting{requirement.name, requirement.wanted, requirement.why, read(requirement.name)};
    if (setting.found) {
      std::ranges::replace(*setting.found, '\t', ' ');
      setting.fits = requirement.fits(*setting.found, requirement.wanted);
      if (!setting.fits && requirement.fits == AtLeast) setting.wanted = LargerOfEach(*setting.found, requirement.wanted);
      // What others have reserved stays so.
      if (!setting.fits && requirement.fits == HasPorts) {
        std::set<int64_t> all = PortsOf(*setting.found);
        all.merge(PortsOf(requirement.wanted));
        setting.wanted = JoinedPorts(all);
      }
    }
    settings.push_back(std::move(setting));
  }
  return settings;
}

std::string SysctlFile(const std::vector<KernelSetting>& settings) {
  std::string text = "# Written by `tusk net tune --write`; `tusk net tune --undo` removes it.\n";
  for (const KernelSetting& setting : settings) {
    if (setting.fits || !setting.found) continue;
    text += "\n# " + setting.why + "\n" + std::string(kBefore) + setting.name + " = " + *setting.found + "\n" + setting.name +
            " = " + setting.wanted + "\n";
  }
  return text;
}

std::vector<std::pair<std::string, std::string>> ValuesBefore(std::string_view file) {
  std::vector<std::pair<std::string, std::string>> values;
  std::istringstream lines{std::string(file)};
  for (std::string line; std::getline(lines, line);) {
    if (!line.starts_with(kBefore)) continue;
    line.erase(0, kBefore.size());
    if (const size_t equals = line.find(" = "); equals != std::string::npos) {
      values.emplace_back(line.substr(0, equals), line.substr(equals + 3));
    }
  }
  return values;
}

}  // namespace tusk::cluster
