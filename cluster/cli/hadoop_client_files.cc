#include "cluster/cli/hadoop_client_files.h"

#include <filesystem>

#include "cluster/cli/hadoop_files.h"
#include "common/base/random.h"
#include "common/http/url.h"
#include "common/login/delegation_token.h"
#include "common/net/host_addresses.h"
#include "common/net/socket_address.h"
#include "common/rpc/leader_client.h"
#include "common/security/use_security.h"
#include "common/text/ascii.h"
#include "common/text/delimited.h"
#include "coordination/protocol/settings.h"
#include "dfs/client/file_system.h"
#include "dfs/client/umask.h"
#include "dfs/protocol/settings.h"
#include "sqlgateway/values/protocol/metastore_settings.h"
#include "sqlgateway/values/protocol/settings.h"
#include "tablets/protocol/hbase_settings.h"

namespace tusk::cluster {
namespace {

struct HadoopAddresses {
  // Empty for a single NameNode without dfs.nameservice.
  std::string name;
  std::vector<net::Endpoint> namenodes;
  uint16_t http_port = 0;
};

std::string SitePropertiesXml(const NamedTexts& properties, bool are_final) {
  const auto escaped = [](const std::string& text) {
    std::string xml;
    for (const char c : text) xml += c == '&' || c == '<' || c == '>' ? "&#" + std::to_string(c) + ";" : std::string(1, c);
    return xml;
  };
  std::string xml;
  for (const auto& [name, value] : properties) {
    xml += "  <property><name>" + escaped(name) + "</name><value>" + escaped(value) + "</value>";
    xml += are_final ? "<final>true</final></property>\n" : "</property>\n";
  }
  return xml;
}

Status WriteSiteFile(const HadoopClientFiles& files, const std::string& name, const NamedTexts& fixed,
                     const NamedTexts& defaults) {
  std::string xml = "<configuration>\n" + SitePropertiesXml(fixed, !files.site.empty()) + SitePropertiesXml(defaults, false);
  std::error_code missing;
  if (const auto own = std::filesystem::canonical(files.site + "/" + name, missing); !files.site.empty() && !missing) {
    xml += R"(  <xi:include xmlns:xi="http://www.w3.org/2001/XInclude" href="file://)" + http::PercentEncode(own.string(), "/") +
           "\"/>\n";
  }
  return security::WriteSecretFile(files.directory + "/" + name, xml + "</configuration>\n");
}

NamedTexts FailoverProperties(const HadoopAddresses& cluster) {
  if (cluster.name.empty()) return {};
  NamedTexts properties{{"dfs.client.failover.proxy.provider." + cluster.name,
                         "org.apache.hadoop.hdfs.server.namenode.ha.ConfiguredFailoverProxyProvider"}};
  std::string ids;
  for (size_t i = 0; i < cluster.namenodes.size(); ++i) {
    const std::string id = "nn" + std::to_string(i + 1), suffix = "-address." + cluster.name + "." + id;
    const std::string pages = net::Endpoint{cluster.namenodes[i].host, cluster.http_port}.ToString();
    properties.insert(properties.end(), {{"dfs.namenode.rpc" + suffix, cluster.namenodes[i].ToString()},
                                         {"dfs.namenode.http" + suffix, pages},
                                         {"dfs.namenode.https" + suffix, pages}});
    ids += (i == 0 ? "" : ",") + id;
  }
  properties.emplace_back("dfs.ha.namenodes." + cluster.name, ids);
  return properties;
}

// A client looks for the token whose service is the address that it connects to.
std::string TokenFileFor(const HadoopAddresses& cluster, const net::Token& own, const config::Config& config) {
  const login::HadoopToken token = login::DeriveDelegationToken(own, own.identity.user, net::SecondsNow(), SecureRandom64());
  std::vector<login::HadoopToken> copies;
  const auto add = [&](std::string_view kind, const std::string& service) {
    copies.push_back({token.identifier, token.password, std::string(kind), service});
  };
  const auto add_server = [&](std::string_view kind, const net::Endpoint& server) {
    add(kind, server.ToString());
    const auto addresses = net::ResolveAll(server);
    if (!addresses.ok()) return;
    for (const sockaddr_in& address : *addresses) {
      if (net::ToText(address) != server.ToString()) add(kind, net::ToText(address));
    }
  };
  for (const net::Endpoint& namenode : cluster.namenodes) {
    add_server(login::kHdfsTokenKind, namenode);
    add_server(login::kWebHdfsTokenKind, {namenode.host, cluster.http_port});
  }
  if (!cluster.name.empty()) {
    add(login::kHdfsTokenKind, "ha-hdfs:" + cluster.name);
    add(login::kWebHdfsTokenKind, "ha-swebhdfs:" + cluster.name);
  }
  if (config.Get(sql::kMetastorePort) != 0) add(login::kMetastoreTokenKind, "");
  if (config.Get(tablets::kHbasePort) != 0) add(tablets::kHbaseTokenKind, tablets::kHbaseClusterId);
  return login::ToTokenFile(copies);
}

Status WriteHbaseSite(const config::Config& config, const HadoopClientFiles& files) {
  TUSK_ASSIGN(const auto servers, rpc::ParseAddressList(config.Get(coordination::kCoordinationService), 2888));
  TUSK_ASSIGN(const auto for_clients, rpc::ParseAddressList(config.Get(coordination::kClientAddress), 2181));
  std::vector<std::string> addresses;
  addresses.reserve(servers.size());
  for (const net::Endpoint& server : servers) addresses.push_back(server.host + ":" + std::to_string(for_clients.front().port));
  // A client uses tokens only with the word "kerberos".
  return WriteSiteFile(files, "hbase-site.xml", {},
                       {{"zookeeper.znode.parent", config.Get(tablets::kHbaseZnode)},
                        {"hbase.zookeeper.quorum", text::Join(addresses, ",")},
                        {"hbase.security.authentication", files.token ? "kerberos" : "simple"},
                        {"hbase.rpc.protection", "privacy,integrity,authentication"}});
}

Status WriteHiveSite(const config::Config& config, const HadoopClientFiles& files) {
  TUSK_ASSIGN(const auto gateways, rpc::ParseAddressList(config.Get(sql::kGatewayAddress), 5432));
  std::vector<std::string> uris;
  uris.reserve(gateways.size());
  for (const net::Endpoint& gateway : gateways)
    uris.push_back("thrift://" + gateway.host + ":" + std::to_string(config.Get(sql::kMetastorePort)));
  return WriteSiteFile(
      files, "hive-site.xml",
      {{"hive.metastore.uris", text::Join(uris, ",")}, {"hive.metastore.sasl.enabled", files.token ? "true" : "false"}},
      {{"hive.metastore.warehouse.dir", "/user/hive/warehouse"}});
}

}  // namespace

Result<std::string> SiteProperty(const std::string& site, std::string_view property) {
  std::string found;
  if (site.empty()) return found;
  for (const std::string& path : HadoopFilesIn(site)) {
    TUSK_ASSIGN(const HadoopFileSettings file, ReadHadoopFile(path));
    for (const auto& [name, value] : file.properties) {
      if (name == property) found = text::Trim(value);
    }
  }
  return found;
}

Status WriteHadoopClientFiles(const config::Config& config, const HadoopClientFiles& files) {
  TUSK_ASSIGN(const auto client, dfs::ClientOptions::FromConfig(config));
  TUSK_ASSIGN(const net::Endpoint pages, net::ParseEndpoint(config.Get(dfs::kNameNodeHttpAddress), 9870));
  HadoopAddresses cluster{config.Get(dfs::kNameService), client.NameNodes(), pages.port};
  if (cluster.name.empty() && cluster.namenodes.size() > 1) cluster.name = "tusk";
  NamedTexts core = files.core_defaults;
  core.emplace_back(dfs::kUmaskProperty, dfs::FormatUmask(client.umask));
  NamedTexts hdfs{{"dfs.replication", std::to_string(config.Get(dfs::kReplication))},
                  {"dfs.blocksize", std::to_string(config.Get(dfs::kBlockSize))}};
  NamedTexts failover = FailoverProperties(cluster);
  TUSK_ASSIGN(const std::string others, SiteProperty(files.site, "dfs.nameservices"));
  if (!cluster.name.empty())
    failover.emplace_back("dfs.nameservices", others.empty() ? cluster.name : cluster.name + "," + others);
  if (config.Get(sql::kMetastorePort) != 0) TUSK_TRY(WriteHiveSite(config, files));
  if (config.Get(tablets::kHbasePort) != 0) TUSK_TRY(WriteHbaseSite(config, files));
  if (files.token) {
    // The client takes the first of these that the cluster offers.
    core.emplace_back("hadoop.rpc.protection", "privacy,integrity,authentication");
    hdfs.emplace_back("dfs.encrypt.data.transfer.cipher.suites", "AES/CTR/NoPadding");
    TUSK_TRY(security::WriteSecretFile(files.directory + "/" + kHadoopTokenFile, TokenFileFor(cluster, *files.token, config)));
  }
  const std::string uri = "hdfs://" + (cluster.name.empty() ? cluster.namenodes.front().ToString() : cluster.name);
  TUSK_TRY(WriteSiteFile(files, "core-site.xml", {{"fs.defaultFS", uri}}, core));
  TUSK_TRY(WriteSiteFile(files, "hdfs-site.xml", failover, hdfs));
  return files.mapred_defaults.empty() ? OkStatus() : WriteSiteFile(files, "mapred-site.xml", {}, files.mapred_defaults);
}

}  // namespace tusk::cluster
