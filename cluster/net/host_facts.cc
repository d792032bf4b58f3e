#include "cluster/net/host_facts.h"

#include <dirent.h>
#include <net/if.h>
#include <sys/ioctl.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <charconv>
#include <cmath>
#include <cstdlib>
#include <cstring>
#include <fstream>
#include <sstream>

#include "common/base/clock.h"
#include "common/base/json_writer.h"
#include "common/base/version.h"
#include "common/net/socket.h"
#include "common/text/json_fields.h"

namespace tusk::cluster {
namespace {

constexpr std::pair<const char*, std::string HostFacts::*> kTexts[] = {{"role", &HostFacts::role},
                                                                       {"name", &HostFacts::name},
                                                                       {"version", &HostFacts::version},
                                                                       {"host_name", &HostFacts::host_name},
                                                                       {"network", &HostFacts::network},
                                                                       {"trusted_accounts", &HostFacts::trusted_accounts},
                                                                       {"trusted_networks", &HostFacts::trusted_networks}};
constexpr std::pair<const char*, int64_t HostFacts::*> kNumbers[] = {{"time_ms", &HostFacts::time_ms},
                                                                     {"open_files", &HostFacts::open_files},
                                                                     {"file_limit", &HostFacts::file_limit},
                                                                     {"hard_file_limit", &HostFacts::hard_file_limit},
                                                                     {"mtu", &HostFacts::mtu},
                                                                     {"port_first", &HostFacts::port_first},
                                                                     {"port_last", &HostFacts::port_last},
                                                                     {"time_wait", &HostFacts::time_wait},
                                                                     {"listen_backlog", &HostFacts::listen_backlog},
                                                                     {"load_percent", &HostFacts::load_percent},
                                                                     {"memory_bytes", &HostFacts::memory_bytes},
                                                                     {"listed_namenodes", &HostFacts::listed_namenodes},
                                                                     {"memory_limit_bytes", &HostFacts::memory_limit_bytes}};
constexpr const char* kCounters[] = {"ListenOverflows", "ListenDrops", "RetransSegs", "OutSegs"};

std::string FileText(const std::string& path) {
  std::ifstream file(path);
  std::ostringstream text;
  text << file.rdbuf();
  return text.str();
}

int64_t NumberIn(const std::string& path) {
  int64_t number = 0;
  std::ifstream(path) >> number;
  return number;
}

int64_t CountOpenFiles() {
  int64_t count = 0;
  if (DIR* const folder = ::opendir("/proc/self/fd")) {
    while (::readdir(folder) != nullptr) ++count;
    ::closedir(folder);
  }
  return std::max<int64_t>(0, count - 3);  // ".", ".." and the folder itself
}

int64_t ResidentBytes() {
  int64_t all = 0, resident = 0;
  std::ifstream("/proc/self/statm") >> all >> resident;
  return resident * ::sysconf(_SC_PAGESIZE);
}

// Control groups of version 2, as systemd's MemoryMax= and containers make them.
int64_t AllowedBytes() {
  const int64_t machine = ::sysconf(_SC_PHYS_PAGES) * ::sysconf(_SC_PAGESIZE);
  std::ifstream groups("/proc/self/cgroup");
  for (std::string line; std::getline(groups, line);) {
    const int64_t limit = line.starts_with("0::") ? NumberIn("/sys/fs/cgroup" + line.substr(3) + "/memory.max") : 0;
    if (limit > 0) return std::min(limit, machine);
  }
  return machine;
}

int64_t SmallestMtu() {
  int64_t smallest = 0;
  const net::Socket socket(::socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0));
  struct if_nameindex* const interfaces = ::if_nameindex();
  for (auto* at = interfaces; at != nullptr && at->if_index != 0; ++at) {
    ifreq request{};
    std::strncpy(request.ifr_name, at->if_name, IFNAMSIZ - 1);
    if (::ioctl(socket.fd(), SIOCGIFFLAGS, &request) != 0) continue;
    if ((request.ifr_flags & IFF_LOOPBACK) != 0 || (request.ifr_flags & IFF_RUNNING) == 0) continue;
    if (::ioctl(socket.fd(), SIOCGIFMTU, &request) != 0) continue;
    if (smallest == 0 || request.ifr_mtu < smallest) smallest = request.ifr_mtu;
  }
  if (interfaces != nullptr) ::if_freenameindex(interfaces);
  return smallest;
}

// The namespace's number alone is that of another machine's, too.
std::string NetworkId() {
  std::array<char, 64> link{};
  const ssize_t length = ::readlink("/proc/self/ns/net", link.data(), link.size());
  std::string boot = FileText("/proc/sys/kernel/random/boot_id");
  return boot.substr(0, 8) + "-" + std::string(link.data(), static_cast<size_t>(std::max<ssize_t>(0, length)));
}

}  // namespace

int64_t CounterOf(std::string_view text, std::string_view name) {
  std::istringstream lines{std::string(text)};
  for (std::string names, values; std::getline(lines, names) && std::getline(lines, values);) {
    std::istringstream names_left(names), values_left(values);
    for (std::string title, value; names_left >> title && values_left >> value;) {
      if (title != name) continue;
      int64_t number = 0;
      std::from_chars(value.data(), value.data() + value.size(), number);
      return number;
    }
  }
  return 0;
}

HostFacts ReadHostFacts(const std::string& role, const std::string& name) {
  HostFacts facts{.role = role, .name = name, .version = std::string(Version()), .network = NetworkId()};
  std::array<char, 256> host{};
  if (::gethostname(host.data(), host.size() - 1) == 0) facts.host_name = host.data();
  facts.open_files = CountOpenFiles();
  rlimit limit{};
  if (::getrlimit(RLIMIT_NOFILE, &limit) == 0) {
    facts.file_limit = static_cast<int64_t>(std::min<rlim_t>(limit.rlim_cur, INT64_MAX));
    facts.hard_file_limit = static_cast<int64_t>(std::min<rlim_t>(limit.rlim_max, INT64_MAX));
  }
  facts.memory_bytes = ResidentBytes();
  facts.memory_limit_bytes = AllowedBytes();
  if (double load = 0; ::getloadavg(&load, 1) == 1) facts.load_percent = std::llround(load * 100);
  facts.mtu = SmallestMtu();
  std::ifstream("/proc/sys/net/ipv4/ip_local_port_range") >> facts.port_first >> facts.port_last;
  facts.listen_backlog = NumberIn("/proc/sys/net/core/somaxconn");
  std::istringstream sockets(FileText("/proc/net/sockstat"));
  for (std::string word; sockets >> word;) {
    if (word == "tw") sockets >> facts.time_wait;
  }
  const std::string counters = FileText("/proc/net/snmp") + FileText("/proc/net/netstat");
  for (const char* counter : kCounters) facts.counters[counter] = CounterOf(counters, counter);
  facts.time_ms = Clock::System().WallMillis();
  return facts;
}

std::string ToJson(const HostFacts& facts) {
  return JsonObject([&](JsonWriter& json) {
    for (const auto& [name, text] : kTexts) json.Add(name, facts.*text);
    for (const auto& [name, number] : kNumbers) json.Add(name, facts.*number);
    json.Object("counters", [&] {
      for (const auto& [name, value] : facts.counters) json.Add(name, value);
    });
  });
}

std::optional<HostFacts> ParseHostFacts(std::string_view text) {
  const auto document = text::ParseJson(text);
  const auto& json = text::ObjectOf(&document);
  if (!json.contains("time_ms")) return std::nullopt;
  HostFacts facts;
  for (const auto& [name, value] : kTexts) facts.*value = text::TextOf(json, name);
  for (const auto& [name, value] : kNumbers) facts.*value = text::WholeOf(json, name);
  const auto& counters = text::ObjectOf(json.if_contains("counters"));
  for (const char* counter : kCounters) facts.counters[counter] = text::WholeOf(counters, counter);
  return facts;
}

}  // namespace tusk::cluster
