#include "cluster/launcher/layout.h"

#include <algorithm>
#include <map>

#include "common/base/json_writer.h"
#include "common/net/endpoint.h"
#include "dfs/protocol/s3_gateway_settings.h"

namespace tusk::cluster {
namespace {

constexpr uint16_t kNameNodePort = 8020, kNameNodeHttp = 9870;
constexpr uint16_t kJobTrackerPort = 8021, kJobTrackerHttp = 50030;
constexpr uint16_t kCoordinatorPort = 2181, kCoordinatorMembers = 2888, kCoordinatorHttp = 50081;
constexpr uint16_t kSchedulerPort = 8023, kSchedulerHttp = 11000;
constexpr uint16_t kSqlHttp = 5480;
constexpr uint16_t kIngestPort = 9060, kIngestHttp = 9061;
constexpr uint16_t kTabletPort = 8086, kTabletHttp = 16030;
constexpr uint16_t kDataNodePort = 9866, kDataNodeHttp = 9864;
constexpr uint16_t kTrackerPort = 50050, kTrackerHttp = 50060, kShufflePort = 13562;

struct MasterKind {
  const char* role;
  int first_host;
  int numbered_hosts;  // Master K, from the second on, has this host number plus K.
  uint16_t port, http;
  const char* setting_prefix;
  const char* own_address_setting;
};
constexpr MasterKind kMasterKinds[] = {
    {"namenode", 251, 230, kNameNodePort, kNameNodeHttp, "dfs.namenode_", "dfs.namenode_own_address"},
    {"jobtracker", 252, 240, kJobTrackerPort, kJobTrackerHttp, "mapreduce.jobtracker_", "jobtracker.own_address"}};

bool IsLoopbackSubnet(const std::string& subnet) {
  if (!subnet.starts_with("127.")) return false;
  int parts = 1, value = 0, digits = 0;
  for (const char c : subnet) {
    if (c == '.') {
      if (digits == 0) return false;
      ++parts;
      value = digits = 0;
    } else if (c >= '0' && c <= '9') {
      value = value * 10 + (c - '0');
      if (++digits > 3 || value > 255) return false;
    } else {
      return false;
    }
  }
  return parts == 3 && digits > 0;
}

// A TOML basic string: the settings given by people may hold anything.
std::string Quote(const std::string& text) {
  std::string out = "\"";
  for (const char c : text) {
    if (c == '"' || c == '\\') out += '\\';
    out += c;
  }
  return out + "\"";
}

// Numbers and truth values stay bare, so that the file reads as a person would write it.
std::string TomlValue(const std::string& text) {
  const bool number =
      !text.empty() && text.find_first_not_of("0123456789") == std::string::npos && (text.size() == 1 || text[0] != '0');
  return number || text == "true" || text == "false" ? text : Quote(text);
}

class LayoutBuilder {
 public:
  explicit LayoutBuilder(const ClusterOptions& options) : options_(options) {
    layout_.config_file = options.directory + "/tusk.toml";
  }

  void Master(const MasterKind& kind, int number) {
    const std::string prefix = kind.setting_prefix;
    ProcessSpec& process = Add(kind.role, kind.role, MasterHost(kind, number), kind.http);
    process.listens.push_back({process.address, kind.port});
    process.master_address = process.listens.back().ToString();
    if (options_.masters > 1) {
      process.name = process.node = kind.role + std::to_string(number);
      process.log_file = options_.directory + "/logs/" + process.name + ".log";
      if (number > 1 || !options_.grown_roles.contains(kind.role))
        process.data_directory = options_.directory + "/data/" + process.name;
      Set(process, kind.own_address_setting, process.master_address);
      Set(process, prefix + "http_address", process.pages.ToString());
    }
    if (process.role == "namenode" && options_.sql) KeepDropped(process);
    Set(process, prefix + "dir", process.data_directory);
  }

  // Nobody waits for it: it comes last.
  void Coordinator() {
    const std::string address = options_.subnet + ".253";
    ProcessSpec& process = Add("coordinator", "coordinator", address, kCoordinatorHttp);
    process.listens.push_back({address, kCoordinatorPort});
    process.listens.push_back({address, kCoordinatorMembers});
    Set(process, "coordination.dir", process.data_directory);
    Set(process, "coordination.log_segment", "4m");  // of which a few are kept ready, in every such cluster
  }

  void Scheduler(int number) {
    const std::string name = options_.schedulers == 1 ? "scheduler" : "scheduler" + std::to_string(number);
    ProcessSpec& process = Add("scheduler", "scheduler", SchedulerHost(number), kSchedulerHttp);
    process.name = process.node = name;
    process.log_file = options_.directory + "/logs/" + name + ".log";
    process.data_directory = options_.directory + "/data/scheduler" + (number == 1 ? "" : std::to_string(number));
    process.listens.push_back({process.address, kSchedulerPort});
    process.master_address = process.listens.back().ToString();
    Set(process, "scheduler.own_address", process.master_address);
    Set(process, "scheduler.dir", process.data_directory);
  }

  void SqlGateway() {
    const std::string address = options_.subnet + ".254";
    Add("sqlgateway", "sqlgateway", address, kSqlHttp).listens.push_back({address, kSqlPort});
  }

  void Ingest() {
    const std::string address = options_.subnet + ".254";
    ProcessSpec& process = Add("ingest", "ingest", address, kIngestHttp);
    process.listens.push_back({address, kIngestPort});
    process.stops_first = true;
  }

  void S3Gateway() {
    const std::string address = options_.subnet + ".254";
    Add("s3gateway", "s3gateway", address, dfs::kS3GatewayHttpPort).listens.push_back({address, dfs::kS3GatewayPort});
  }

  // It is added last. Its address is not in the configuration file, because a released `tusk` refuses a section that it does not
  // know.
  void Console() {
    ProcessSpec& console = Add("console", "console", options_.subnet + ".254", options_.console_port);
    if (!options_.console_user.empty()) Set(console, "console.default_user", options_.console_user);
    for (ProcessSpec& process : layout_.processes) Set(process, "console.address", console.pages.ToString());
  }

  void TabletServer(int number) {
    const std::string address = options_.subnet + "." + std::to_string(number);
    ProcessSpec& process = Add("node" + std::to_string(number), "tabletserver", address, kTabletHttp);
    process.listens.push_back({address, kTabletPort});
    process.stops_first = true;
    KeepDropped(process);
    Set(process, "tablets.address", process.listens.back().ToString());
    Set(process, "tablets.http_address", process.pages.ToString());
    Set(process, "dfs.client_host", address);
  }

  void Worker(int number) {
    const std::string node = "node" + std::to_string(number);
    const std::string address = options_.subnet + "." + std::to_string(number);
    const std::string rack = "/rack" + std::to_string((number - 1) % options_.racks + 1);
    ProcessSpec& datanode = Add(node, "datanode", address, kDataNodeHttp);
    datanode.listens.push_back({address, kDataNodePort});
    Set(datanode, "dfs.datanode_host", address);
    Set(datanode, "dfs.datanode_dir", DataFolders(datanode.data_directory));
    Set(datanode, "dfs.node_name", node);
    Set(datanode, "dfs.rack", rack);
    ProcessSpec& tracker = Add(node, "tasktracker", address, kTrackerHttp);
    tracker.listens.push_back({address, kTrackerPort});
    tracker.listens.push_back({address, kShufflePort});
    Set(tracker, "mapreduce.tasktracker_host", address);
    Set(tracker, "mapreduce.tasktracker_dir", tracker.data_directory);
    Set(tracker, "dfs.node_name", node);
    Set(tracker, "dfs.rack", rack);
    Set(tracker, "dfs.client_host", address);
    // The TaskTracker's other settings do not name the directories of the other daemons.
    std::string private_paths = options_.directory;
    for (const auto& [name, value] : options_.settings) {
      if (name == "isolation.private_paths") private_paths += "," + value;
    }
    if (std::ranges::any_of(options_.settings, [](const auto& setting) { return setting.first.starts_with("security."); }))
      Set(tracker, "isolation.private_paths", private_paths);
  }

  Layout Take() {
    layout_.config_text = ConfigText();
    return std::move(layout_);
  }

 private:
  ProcessSpec& Add(const std::string& node, const std::string& role, const std::string& address, uint16_t http) {
    ProcessSpec process;
    process.node = node;
    process.role = role;
    process.name = node == role ? node : node + "/" + role;
    process.address = address;
    process.data_directory = options_.directory + "/data/" + node + (node == role ? "" : "/" + role);
    process.log_file = options_.directory + "/logs/" + node + (node == role ? "" : "-" + role) + ".log";
    process.pages = {address, http};
    process.listens.push_back(process.pages);
    process.arguments = {role, "--conf", layout_.config_file};
    layout_.processes.push_back(std::move(process));
    return layout_.processes.back();
  }

  std::string MasterHost(const MasterKind& kind, int number) const {
    return options_.subnet + "." + std::to_string(number == 1 ? kind.first_host : kind.numbered_hosts + number);
  }

  std::string SchedulerHost(int number) const { return MasterHost(kMasterKinds[1], number); }

  std::string DataFolders(const std::string& directory) const {
    if (options_.folders == 1) return directory;
    std::string list;
    for (int disk = 1; disk <= options_.folders; ++disk) {
      list += (disk == 1 ? "" : ",") + directory + "/disk" + std::to_string(disk);
    }
    return list;
  }

  // A released `tusk` would refuse this section in the configuration file.
  void KeepDropped(ProcessSpec& process) const {
    if (std::ranges::none_of(options_.settings, [](const auto& setting) { return setting.first == "undo.keep"; }))
      Set(process, "undo.keep", "24h");
  }

  static void Set(ProcessSpec& process, const std::string& name, const std::string& value) {
    process.arguments.push_back("--set");
    process.arguments.push_back(name + "=" + value);
  }

  std::string ConfigText() const {
    std::map<std::string, std::string> values;  // "section.key" -> TOML value
    const std::string masters = options_.subnet + ".";
    for (const MasterKind& kind : kMasterKinds) {
      const std::string prefix = kind.setting_prefix;
      std::string addresses;
      for (int number = 1; number <= options_.masters; ++number) {
        addresses += (number == 1 ? "" : ",") + MasterHost(kind, number) + ":" + std::to_string(kind.port);
      }
      // Job binaries and clients of the releases with one master skip the section [ha].
      values[prefix + "address"] = Quote(addresses.substr(0, addresses.find(',')));
      if (options_.masters > 1) values["ha." + std::string(kind.role) + "_address"] = Quote(addresses);
      values[prefix + "http_address"] = Quote(MasterHost(kind, 1) + ":" + std::to_string(kind.http));
    }
    if (options_.masters > 1) values["ha.nameservice"] = Quote("tusk");
    values["dfs.replication"] = std::to_string(std::min(3, options_.nodes));
    values["coordination.client_address"] = Quote(masters + "253:" + std::to_string(kCoordinatorPort));
    values["coordination.address"] = Quote(masters + "253:" + std::to_string(kCoordinatorMembers));
    values["coordination.http_address"] = Quote(masters + "253:" + std::to_string(kCoordinatorHttp));
    if (options_.sql) {
      values["sql.address"] = Quote(masters + "254:" + std::to_string(kSqlPort));
      values["sql.http_address"] = Quote(masters + "254:" + std::to_string(kSqlHttp));
    }
    if (options_.ingest) {
      values["ingest.address"] = Quote(masters + "254:" + std::to_string(kIngestPort));
      values["ingest.http_address"] = Quote(masters + "254:" + std::to_string(kIngestHttp));
    }
    if (options_.s3) {
      values["s3gateway.address"] = Quote(masters + "254:" + std::to_string(dfs::kS3GatewayPort));
      values["s3gateway.http_address"] = Quote(masters + "254:" + std::to_string(dfs::kS3GatewayHttpPort));
    }
    if (options_.schedulers > 0) {
      std::string addresses;
      for (int number = 1; number <= options_.schedulers; ++number) {
        addresses += (number == 1 ? "" : ",") + SchedulerHost(number) + ":" + std::to_string(kSchedulerPort);
      }
      values["scheduler.address"] = Quote(addresses);
      values["scheduler.http_address"] = Quote(SchedulerHost(1) + ":" + std::to_string(kSchedulerHttp));
    }
    if (options_.tablets) {
      values["coordination.service"] = values["coordination.address"];
      values["tablets.address"] = Quote(masters + "1:" + std::to_string(kTabletPort));
      std::string servers;
      for (int node = 1; node <= options_.nodes; ++node) {
        servers += (node == 1 ? "" : ",") + masters + std::to_string(node) + ":" + std::to_string(kTabletPort);
      }
      values["tablets.servers"] = Quote(servers);
    }
    // All nodes share the machine's processors: more tasks than processors only fight for caches and memory.
    const int slots = std::max(1, options_.cpus / std::max(1, options_.nodes));
    values["mapreduce.map_slots"] = std::to_string(slots);
    values["mapreduce.reduce_slots"] = std::to_string(slots);
    for (const auto& [name, value] : options_.settings) {
      const std::string in_ha = "ha" + name.substr(std::min(name.find('.'), name.size()));
      if (name == "dfs.namenode_address" || name == "mapreduce.jobtracker_address") values.erase(in_ha);
      // An account's ID is a text too.
      const std::string written = name.starts_with("access.") ? Quote(value) : TomlValue(value);
      values[name == "dfs.nameservice" || name == "dfs.standby_reads" ? in_ha : name] = written;
    }

    std::string text = "# Written by `tusk cluster start`; every process and command of this cluster reads it.\n";
    std::string section;
    for (const auto& [name, value] : values) {
      const auto dot = name.find('.');
      if (name.substr(0, dot) != section) {
        section = name.substr(0, dot);
        text += "\n[" + section + "]\n";
      }
      text += name.substr(dot + 1) + " = " + value + "\n";
    }
    return text;
  }

  const ClusterOptions& options_;
  Layout layout_;
};

}  // namespace

Result<Layout> PlanCluster(const ClusterOptions& options) {
  if (options.nodes < 1 || options.nodes > kMaxNodes) {
    return InvalidArgument("a local cluster has 1 to " + std::to_string(kMaxNodes) + " nodes, not " +
                           std::to_string(options.nodes));
  }
  if (options.masters < 1 || options.masters > kMaxMasters || options.masters % 2 == 0) {
    return InvalidArgument("a local cluster has 1, 3 or 5 masters, not " + std::to_string(options.masters) +
                           "; an even number survives no more failures than the odd number below it");
  }
  if (options.masters > 1 && options.nodes > kMaxNodesWithSeveralMasters) {
    return InvalidArgument("a local cluster with several masters has at most " + std::to_string(kMaxNodesWithSeveralMasters) +
                           " nodes, not " + std::to_string(options.nodes));
  }
  if (options.racks < 1 || options.racks > options.nodes) {
    return InvalidArgument("the number of racks must be between 1 and the number of nodes (" + std::to_string(options.nodes) +
                           "), not " + std::to_string(options.racks));
  }
  if (options.folders < 1 || options.folders > kMaxFolders) {
    return InvalidArgument("a DataNode has 1 to " + std::to_string(kMaxFolders) + " data folders here, not " +
                           std::to_string(options.folders));
  }
  if (!IsLoopbackSubnet(options.subnet)) {
    return InvalidArgument("\"" + options.subnet + "\" is not a loopback subnet; write three numbers such as 127.0.1");
  }
  for (const auto& [name, value] : options.settings) {
    if (name.find('.') == std::string::npos || name.find_first_of("\n\r\"") != std::string::npos ||
        value.find_first_of("\n\r") != std::string::npos) {
      return InvalidArgument("--set wants section.key=value on one line, not \"" + name + "=" + value + "\"");
    }
  }
  LayoutBuilder builder(options);
  for (const MasterKind& kind : kMasterKinds) {
    for (int number = 1; number <= options.masters; ++number) builder.Master(kind, number);
  }
  for (int number = 1; number <= options.nodes; ++number) builder.Worker(number);
  builder.Coordinator();
  if (options.sql) builder.SqlGateway();
  if (options.ingest) builder.Ingest();
  if (options.s3) builder.S3Gateway();
  for (int number = 1; options.tablets && number <= options.nodes; ++number) builder.TabletServer(number);
  for (int number = 1; number <= options.schedulers; ++number) builder.Scheduler(number);
  if (options.console_port != 0) builder.Console();
  return builder.Take();
}

std::string ToJson(const std::string& directory, const Layout& layout) {
  return JsonObject([&](JsonWriter& json) {
    json.Add("directory", directory, "config", layout.config_file);
    json.Array("processes", layout.processes, [&](const ProcessSpec& process) {
      json.Object("name", process.name, "node", process.node, "role", process.role, "address", process.address, "url",
                  "http://" + process.pages.ToString(), "log", process.log_file);
    });
  });
}

Result<std::vector<size_t>> SelectProcesses(const std::vector<ProcessSpec>& processes, const std::string& name) {
  std::vector<size_t> chosen;
  std::string known;
  for (size_t i = 0; i < processes.size(); ++i) {
    const bool all_of_kind = !processes[i].master_address.empty() && processes[i].role == name;
    if (name == "all" || all_of_kind || processes[i].name == name || processes[i].node == name) chosen.push_back(i);
    if (known.find(processes[i].node + ",") == std::string::npos) known += processes[i].node + ", ";
  }
  if (!chosen.empty()) return chosen;
  known.resize(known.size() - 2);
  return NotFound("there is no node or process \"" + name + "\" in this cluster; nodes are " + known +
                  ", processes are written node1/datanode, and all means all");
}

}  // namespace tusk::cluster
