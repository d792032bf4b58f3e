#include "cluster/cli/getconf.h"

#include <cstdio>

#include "common/cli/command_line.h"
#include "common/rpc/leader_client.h"
#include "dfs/protocol/nameservice.h"
#include "dfs/protocol/properties.h"
#include "dfs/protocol/settings.h"

namespace tusk::cluster {
namespace {

constexpr char kGetConf[] = "tusk getconf";

int PrintValue(const std::string& value) {
  std::printf("%s\n", value.c_str());
  return cli::kExitOk;
}

int PrintNameNodes(const config::Config& config, bool with_ports) {
  const auto namenodes = rpc::ParseAddressList(config.Get(dfs::kNameNodeAddress), dfs::kNameNodePort);
  if (!namenodes.ok()) return cli::Fail(kGetConf, namenodes.status());
  std::string text;
  for (const net::Endpoint& namenode : *namenodes) {
    if (!text.empty()) text += with_ports ? '\n' : ' ';
    text += with_ports ? namenode.ToString() : namenode.host;
  }
  return PrintValue(text);
}

}  // namespace

int RunGetConf(const std::vector<std::string>& arguments, const config::Config& config) {
  std::string key;
  bool namenodes = false, addresses = false, include = false, exclude = false;
  CLI::App app("This cluster's settings by Hadoop's names and in its units; `tusk config` has all by their own names.", kGetConf);
  auto* what = app.add_option_group("what")->require_option(1);
  what->add_option("--confKey", key, "The value of this property, for example dfs.blocksize");
  what->add_flag("--namenodes", namenodes, "The hosts of the NameNodes");
  what->add_flag("--nnRpcAddresses", addresses, "Their hosts and ports, one on each line");
  what->add_flag("--includeFile", include, "The file of the DataNodes that may join");
  what->add_flag("--excludeFile", exclude, "The file of those to be decommissioned");
  app.footer("Examples:\n  hdfs getconf -confKey dfs.blocksize\n  hdfs getconf -namenodes");
  const std::vector<std::string> known{"confKey", "namenodes", "nnRpcAddresses", "includeFile", "excludeFile", "help"};
  if (const auto code = cli::Parse(app, cli::AcceptSingleDash(arguments, known))) return *code;
  if (namenodes || addresses) return PrintNameNodes(config, addresses);
  if (include || exclude) key = include ? "dfs.hosts" : "dfs.hosts.exclude";
  if (const auto value = dfs::PropertyValue(config, key)) return PrintValue(*value);
  return cli::Fail(kGetConf, NotFound("Configuration " + key + " is missing; `tusk config` lists the settings there are"));
}

}  // namespace tusk::cluster
