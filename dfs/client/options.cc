// Where a client's options come from: the configuration, and the login name.
#include <algorithm>

#include "common/base/login_name.h"
#include "common/base/try.h"
#include "common/rpc/leader_client.h"
#include "common/security/client_credentials.h"
#include "dfs/client/file_system.h"
#include "dfs/client/umask.h"
#include "dfs/client/uri.h"
#include "dfs/protocol/nameservice.h"
#include "dfs/protocol/settings.h"

namespace tusk::dfs {
namespace {

bool UsesConfiguredCluster(const ClientOptions& options) {
  return options.namenodes.empty() || options.NameNodes() == options.namenodes;
}

}  // namespace

std::vector<net::Endpoint> ClientOptions::NameNodes() const {
  if (std::find(namenodes.begin(), namenodes.end(), namenode) != namenodes.end()) return namenodes;
  return {namenode};
}

std::string UriOf(const ClientOptions& options) {
  const bool named = !options.nameservice.empty() && UsesConfiguredCluster(options);
  return "hdfs://" + (named ? options.nameservice : options.namenode.ToString());
}

std::vector<std::string> OldNamesOf(const ClientOptions& options) {
  return UsesConfiguredCluster(options) ? options.old_names : std::vector<std::string>();
}

namespace {

ClusterNames WithNameNodes(ClusterNames names, const std::vector<net::Endpoint>& namenodes) {
  for (const net::Endpoint& namenode : namenodes) names.aliases.push_back(namenode.ToString());
  return names;
}

}  // namespace

ClusterNames ClusterNamesOf(const FileSystem& fs) { return WithNameNodes({fs.Uri(), fs.OldNames()}, fs.NameNodes()); }

ClusterNames ClusterNamesOf(const ClientOptions& options) {
  return WithNameNodes({UriOf(options), OldNamesOf(options)}, options.NameNodes());
}

Result<std::string> AbsolutePath(const FileSystem& fs, std::string_view word) {
  return AbsolutePath(ClusterNamesOf(fs), fs.HomeDirectory(), word);
}

Result<ClientOptions> ClientOptions::FromConfig(const config::Config& config) {
  TUSK_TRY(security::UseClientCredentials(config));
  ClientOptions options;
  const auto namenodes = rpc::ParseAddressList(config.Get(kNameNodeAddress), kNameNodePort);
  if (!namenodes.ok()) return namenodes.status().WithContext(std::string(kNameNodeAddress.name));
  options.namenodes = *namenodes;
  options.namenode = namenodes->front();
  options.nameservice = config.Get(kNameService);
  TUSK_TRY(CheckNameServiceName(options.nameservice));
  TUSK_ASSIGN(options.old_names, ParseOldClusterNames(config.Get(kOldClusterNames)));
  options.standby_reads = config.Get(kStandbyReads);
  options.user = config.Get(kClientUser);
  if (options.user.empty()) options.user = LoginName();
  TUSK_ASSIGN(options.umask, ParseUmask(kUmask.name, config.Get(kUmask)));
  options.host = config.Get(kClientHost);
  options.block_size = config.Get(kBlockSize);
  options.replication = static_cast<uint16_t>(config.Get(kReplication));
  options.packet_bytes = static_cast<uint32_t>(config.Get(kPacketBytes));
  options.chunk_bytes = static_cast<uint32_t>(config.Get(kChunkBytes));
  options.window_packets = static_cast<uint32_t>(config.Get(kWriteWindowPackets));
  options.local_reads = config.Get(kLocalReads);
  options.hedged_reads = config.Get(kHedgedReads);
  options.timeout = config.Get(kClientTimeout);
  options.data_timeout = config.Get(kDataTimeout);
  options.peer_silence = config.Get(kPeerSilence);
  options.durable_close = config.Get(kDurableClose);
  options.lease_renewal = config.Get(kLeaseSoftLimit) / 3;
  return options;
}

}  // namespace tusk::dfs
