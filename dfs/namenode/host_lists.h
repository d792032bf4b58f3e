// Which DataNodes may join, and which are to be emptied: the files that dfs.hosts and dfs.hosts_exclude name, as HDFS has them.
//
// A file holds names of nodes, host or host:port, separated by white space; # begins a comment. They are read at the start and by
// `tusk dfsadmin -refreshNodes`.
// Thread: values; ReadHostLists blocks on the disk.
#pragma once

#include <set>
#include <string>
#include <string_view>

#include "common/base/result.h"
#include "dfs/protocol/types.h"

namespace tusk::dfs::namenode {

struct HostLists {
  std::set<std::string, std::less<>> included;  // none: every node may join
  std::set<std::string, std::less<>> excluded;  // their replicas are copied to others, as after -decommission
  bool Admits(const DataNodeInfo& node) const;
  bool Excludes(const DataNodeInfo& node) const;
};

// One line for each name, after `+` if it is included and after `-` if it is excluded.
std::string EncodeHostLists(const HostLists& lists);
HostLists DecodeHostLists(std::string_view text);

std::set<std::string, std::less<>> ParseHostList(std::string_view text);
// An empty name of a file is an empty list. Errors name the setting and the file.
Result<HostLists> ReadHostLists(const std::string& hosts, const std::string& hosts_exclude);

}  // namespace tusk::dfs::namenode
