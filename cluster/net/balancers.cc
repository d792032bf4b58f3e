// `tusk net haproxy` and `tusk net nginx`: print a load balancer's configuration for this cluster.
#include <cstdio>

#include "cluster/net/ask.h"
#include "cluster/net/balancer_text.h"
#include "cluster/net/commands.h"
#include "common/base/json_writer.h"
#include "common/cli/command_line.h"
#include "common/net/wire_security.h"

namespace tusk::cluster {
namespace {

struct BalancerFlags {
  BalancerOptions options;
  std::vector<std::string> gateways;
  bool json = false;
};

using WriteText = std::string (*)(const std::vector<Member>&, const BalancerOptions&);

int PrintBalancer(const config::Config& config, const BalancerFlags& flags, WriteText write) {
  BalancerOptions options = flags.options;
  options.secured = net::WireSecurity::InUse() != nullptr;
  if (options.secured && write == NginxText) {
    return cli::Fail("tusk net nginx",
                     FailedPrecondition("the daemons of this secured cluster must see their clients' TLS, which "
                                        "nginx's http block ends; `tusk net haproxy` passes it through"));
  }
  std::vector<Member> members = FindMembers(config, kAnswerTimeout);
  // Further gateways are known to nobody but who started them; their pages have the port of the configured one.
  for (const Member& configured : MastersOf(config)) {
    if (configured.role != "sqlgateway") continue;
    for (const std::string& text : flags.gateways) {
      const auto endpoint = net::ParseEndpoint(text, configured.pages);
      if (!endpoint.ok()) return cli::Fail("tusk net", endpoint.status());
      Member more = configured;
      more.host = endpoint->host;
      more.pages = endpoint->port;
      members.push_back(std::move(more));
    }
  }
  const std::string text = write(members, options);
  std::printf("%s", flags.json ? (JsonObject("configuration", text) + "\n").c_str() : text.c_str());
  return cli::kExitOk;
}

void AddBalancer(CLI::App& net, NetCommand* command, const std::string& name, const char* help, const std::string& file,
                 WriteText write) {
  const auto flags = std::make_shared<BalancerFlags>();
  CLI::App* const print = net.add_subcommand(name, help);
  print->add_option("--bind", flags->options.bind, "The address where it listens, on the daemons' ports")->capture_default_str();
  print->add_option("--sqlgateway", flags->gateways, "A further SQL gateway: HOST, or HOST:PORT of its pages")
      ->allow_extra_args(false);
  print->add_option("--namenode-port", flags->options.namenode_port,
                    "Another port for the NameNode's pages and WebHDFS: 80, 443");
  if (write == HaproxyText) {
    print->add_option("--admin-socket", flags->options.admin_socket, "For taking daemons out of service")->capture_default_str();
  } else {
    auto* const certificate = print->add_option("--certificate", flags->options.certificate, "Speak HTTPS to clients, with this");
    auto* const key = print->add_option("--key", flags->options.key, "The key of the certificate");
    certificate->type_name("FILE")->needs(key);
    key->type_name("FILE")->needs(certificate);
  }
  print->add_flag("--json", flags->json, "The text as a field");
  print->footer("Example: tusk net " + name + " --bind 10.0.0.5 > " + file);
  print->callback([command, flags, write] {
    command->run = [command, flags, write] { return PrintBalancer(command->config, *flags, write); };
  });
}

}  // namespace

void AddNetBalancers(CLI::App& net, NetCommand* command) {
  AddBalancer(net, command, "haproxy", "Print a configuration of HAProxy for the pages, WebHDFS and SQL of this cluster",
              "/etc/haproxy/haproxy.cfg", HaproxyText);
  AddBalancer(net, command, "nginx", "Print a configuration of nginx for the pages and WebHDFS of this cluster",
              "/etc/nginx/conf.d/tusk.conf", NginxText);
}

}  // namespace tusk::cluster
