// What one daemon sees of its machine: clock, limits, settings and counters of the kernel that connections depend on.
//
// Processes with the same `network` share addresses, ports and counters (a network namespace, mostly a whole machine).
// Thread: any; ReadHostFacts reads a few files of /proc.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace tusk::cluster {

struct HostFacts {
  std::string role = {}, name = {};  // of the daemon: "datanode", "node1"; empty: of a command
  std::string version = {}, host_name = {}, network = {};
  int64_t time_ms = 0;  // since 1970
  int64_t open_files = 0, file_limit = 0, hard_file_limit = 0;
  int64_t mtu = 0;                        // the smallest of all interfaces but loopback; 0: there is none
  int64_t port_first = 0, port_last = 0;  // of outgoing connections
  int64_t time_wait = 0;                  // sockets in this state
  int64_t listen_backlog = 0;             // somaxconn
  int64_t load_percent = 0;               // processes that ran or waited for it in the last minute, times 100
  int64_t memory_bytes = 0;               // of this process
  int64_t memory_limit_bytes = 0;         // of its control group, else all of the machine
  int64_t listed_namenodes = 0;           // in the settings with which the daemon started; 0: unknown
  // Since the start of the machine: "ListenOverflows", "ListenDrops", "RetransSegs", "OutSegs".
  std::map<std::string, int64_t> counters = {};
  // Whom the daemon serves without authentication besides its own account and root, as its settings list them.
  std::string trusted_accounts = {}, trusted_networks = {};
};

HostFacts ReadHostFacts(const std::string& role, const std::string& name);

std::string ToJson(const HostFacts& facts);
std::optional<HostFacts> ParseHostFacts(std::string_view json);  // nullopt: it is no such document

// The value of `name` in a file such as /proc/net/snmp, where a line of names stands above one of values; 0: it has none.
int64_t CounterOf(std::string_view text, std::string_view name);

}  // namespace tusk::cluster
