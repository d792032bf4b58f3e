// Which processes a local cluster has, where each listens and keeps its files, and the configuration file they share: a pure
// function of the options.
//
//   DIR/tusk.toml             what every process and command reads
//   DIR/supervisor.{sock,lock}
//   DIR/data/<node>/<role>/   a process's files; of a DataNode with several data folders: disk1/ disk2/ ... below it
//   DIR/logs/<node>-<role>.log
//   DIR/monitoring/           what Prometheus and Alertmanager read, if they run beside it (monitoring.h)
//
// Each node has a loopback address of its own (SUBNET.N), so ports are the standard ones everywhere: node1 ... nodeN at .1 ...
// .N, the NameNode at .251, the JobTracker at .252, the coordinator at .253, the gateways, ingest server and console at .254.
// With several masters, the first of each kind keeps that address, namenodeK is at .23K and jobtrackerK at .24K.
// Thread: pure functions.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "common/base/result.h"
#include "common/net/endpoint.h"

namespace tusk::cluster {

inline constexpr int kMaxNodes = 250;
inline constexpr int kMaxNodesWithSeveralMasters = 230;
inline constexpr int kMaxMasters = 5;
inline constexpr int kMaxFolders = 64;
inline constexpr uint16_t kSqlPort = 5432;

struct ClusterOptions {
  int nodes = 3;
  int racks = 1;
  int folders = 1;                                            // data folders of each DataNode
  std::string directory;                                      // absolute
  std::string subnet = "127.0.1";                             // first three parts of the addresses
  int cpus = 1;                                               // of the machine: decides the task slots of a node
  bool sql = false;                                           // with an SQL gateway: its workers' program is there
  bool ingest = false;                                        // with `tusk ingest`
  std::vector<std::pair<std::string, std::string>> settings;  // for the file: "dfs.block_size", "64m"
  // The number of NameNodes, and of JobTrackers.
  int masters = 1;
  // Roles whose first master was once alone. It keeps its directory data/ROLE, because a cluster grows while that is in use.
  std::set<std::string> grown_roles = {};
  // With a tablet server on each node.
  bool tablets = false;
  // The number of schedulers of workflows. They share the JobTrackers' hosts.
  int schedulers = 0;
  // With an S3 gateway.
  bool s3 = false;
  // The port of the console, or 0 for a cluster without one.
  uint16_t console_port = 0;
  // The user of a browser that has not chosen a name in the console.
  std::string console_user = {};
};

struct ProcessSpec {
  std::string name;  // "node1/datanode"
  std::string node;  // "node1"
  std::string role;  // the `tusk` command: "datanode"
  std::string address;
  std::string data_directory;
  std::string log_file;
  std::vector<std::string> arguments;  // after the binary: command, --conf, --set ...
  std::vector<net::Endpoint> listens;  // checked to be free before anything starts
  net::Endpoint pages;                 // HTTP
  std::string ready_path = "/readyz";
  std::string program = {};  // empty: this `tusk`
  bool stops_first = false;  // it writes to the DFS as it ends
  // The address by which the other masters and `tusk haadmin` know it. Other daemons have none.
  std::string master_address = {};
};

struct Layout {
  std::string config_file;
  std::string config_text;
  std::vector<ProcessSpec> processes;                           // in the order of starting: masters first
  std::vector<std::pair<std::string, std::string>> files = {};  // more of them: path and text
};

// kInvalidArgument: node, master, rack or folder counts, a subnet that is not a loopback one.
Result<Layout> PlanCluster(const ClusterOptions& options);

// {"directory":..., "config":..., "processes":[{"name", "node", "role", "address", "url", "log"}, ...]}, on one line.
std::string ToJson(const std::string& directory, const Layout& layout);

// The processes that "node3", "namenode2", "node3/datanode" or "all" names; "namenode" and "jobtracker" name all of their kind.
// kNotFound lists what there is.
Result<std::vector<size_t>> SelectProcesses(const std::vector<ProcessSpec>& processes, const std::string& name);

}  // namespace tusk::cluster
