// What the console learns about its cluster from the code of `tusk doctor`, which belongs to a later layer.
//
// Thread: any. The functions block until the daemons have answered, or for a few seconds.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "common/net/endpoint.h"

namespace tusk::console {

struct Daemon {
  // "namenode2" or "node1/datanode", as `tusk cluster` has it.
  std::string name;
  std::string node;
  // The `tusk` command: "datanode".
  std::string role;
  net::Endpoint pages;
  // Whether it leads its group of masters.
  bool is_active = false;
  std::string start_command = {};
};

struct Checkup {
  struct Finding {
    std::string weight, kind, subject, problem, cause, command;
  };
  struct State {
    Daemon daemon;
    // Why it does not answer, and why it is not ready. Both are empty if it is well.
    std::string silence, not_ready;
  };
  std::vector<Finding> findings;
  std::vector<State> daemons;
};

struct PageAddress {
  net::Endpoint server;
  std::string path;
};

struct ClusterProbes {
  // Returns the daemons that the settings name, and those that have registered with them.
  std::function<std::vector<Daemon>()> find_daemons;
  std::function<Checkup()> check;
  // Returns the bodies of these pages. That of a page which cannot be read is empty.
  std::function<std::vector<std::string>(const std::vector<PageAddress>&)> fetch;
  // Returns the body of /api/backups.
  std::function<std::string()> list_backups{};
  // Whether `tusk cluster` runs this cluster.
  bool is_local = false;
};

}  // namespace tusk::console
