// Configurations of HAProxy and nginx for what a cluster serves over HTTP, and with HAProxy for SQL clients, too.
//
// Both keep connections, leave out daemons that do not answer, and repeat a GET whose daemon ends in the middle of it elsewhere.
// Thread: pure functions.
#pragma once

#include <string>
#include <vector>

#include "cluster/net/members.h"

namespace tusk::cluster {

struct BalancerOptions {
  std::string bind = "*";  // where the balancer listens: on the ports that the daemons have
  std::string admin_socket = "/run/haproxy/admin.sock";
  uint16_t namenode_port = 0;              // for its pages and WebHDFS instead of its own, as 80 or 443
  std::string certificate = {}, key = {};  // nginx: PEM files with which it speaks HTTPS to clients
  bool secured = false;                    // HAProxy: the daemons speak TLS themselves
};

// Daemons that may stand in for each other are one backend: all coordinators, all SQL gateways. Of NameNodes and JobTrackers only
// the active one gets requests. Nodes have pages of their own, and are left out.
std::string HaproxyText(const std::vector<Member>& members, const BalancerOptions& options);
// For the inside of nginx's http block: /etc/nginx/conf.d/tusk.conf.
std::string NginxText(const std::vector<Member>& members, const BalancerOptions& options);

}  // namespace tusk::cluster
