// What Tusk's load wants of the kernel's network settings, and why; compared with what a machine has, and written as a file for
// /etc/sysctl.d.
//
// Thread: pure functions.
#pragma once

#include <chrono>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "cluster/net/members.h"

namespace tusk::cluster {

struct KernelSetting {
  std::string name;                  // "net.core.somaxconn"
  std::string wanted;                // what is written if the machine's value does not do
  std::string why;                   // a sentence
  std::optional<std::string> found;  // nothing: this kernel, or this container, does not have it
  bool fits = true;
};

// What a cluster's settings and daemons add to the requirements of every cluster.
struct KernelRequirements {
  std::chrono::seconds keepalive_time{}, fin_timeout{};
  std::vector<Member> members;  // whose ports must not be given to outgoing connections
};

// `read`: the value of a setting.
std::vector<KernelSetting> CompareKernelSettings(const std::function<std::optional<std::string>(const std::string&)>& read,
                                                 const KernelRequirements& cluster);

// The file, with the values that it replaces in comments of their own; only those that do not fit.
std::string SysctlFile(const std::vector<KernelSetting>& settings);
// These values, from such a file: name and value.
std::vector<std::pair<std::string, std::string>> ValuesBefore(std::string_view file);

}  // namespace tusk::cluster
