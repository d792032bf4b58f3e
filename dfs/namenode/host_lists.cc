#include "dfs/namenode/host_lists.h"

#include "common/base/try.h"
#include "common/storage/disk.h"

namespace tusk::dfs::namenode {
namespace {

constexpr size_t kMaxBytes = 16 << 20;

bool Lists(const std::set<std::string, std::less<>>& names, const DataNodeInfo& node) {
  return names.contains(node.host) || names.contains(node.host + ":" + std::to_string(node.data_port)) ||
         (!node.name.empty() && names.contains(node.name));
}

Result<std::set<std::string, std::less<>>> ReadHostList(std::string_view setting, const std::string& file) {
  if (file.empty()) return std::set<std::string, std::less<>>();
  auto text = storage::ReadFile(storage::Disk::Posix(), file, kMaxBytes);
  if (text.ok()) return ParseHostList(*text);
  return Status(text.status().code(), std::string(setting) + " names the file " + file + ", which cannot be read: " +
                                          text.status().message() + "; make it, or take the setting away");
}

}  // namespace

bool HostLists::Admits(const DataNodeInfo& node) const { return included.empty() || Lists(included, node); }
bool HostLists::Excludes(const DataNodeInfo& node) const { return Lists(excluded, node); }

std::set<std::string, std::less<>> ParseHostList(std::string_view text) {
  constexpr std::string_view kSpace = " \t\r\n\v\f";
  std::set<std::string, std::less<>> names;
  while (!text.empty()) {
    std::string_view line = text.substr(0, text.find('\n'));
    text.remove_prefix(std::min(line.size() + 1, text.size()));
    line = line.substr(0, line.find('#'));
    for (size_t at = line.find_first_not_of(kSpace); at != std::string_view::npos; at = line.find_first_not_of(kSpace, at)) {
      const size_t end = std::min(line.find_first_of(kSpace, at), line.size());
      names.emplace(line.substr(at, end - at));
      at = end;
    }
  }
  return names;
}

std::string EncodeHostLists(const HostLists& lists) {
  std::string text;
  for (const std::string& name : lists.included) text += "+" + name + "\n";
  for (const std::string& name : lists.excluded) text += "-" + name + "\n";
  return text;
}

HostLists DecodeHostLists(std::string_view text) {
  HostLists lists;
  for (const std::string& line : ParseHostList(text))
    (line.front() == '+' ? lists.included : lists.excluded).insert(line.substr(1));
  return lists;
}

Result<HostLists> ReadHostLists(const std::string& hosts, const std::string& hosts_exclude) {
  HostLists lists;
  TUSK_ASSIGN(lists.included, ReadHostList("dfs.hosts", hosts));
  TUSK_ASSIGN(lists.excluded, ReadHostList("dfs.hosts_exclude", hosts_exclude));
  return lists;
}

}  // namespace tusk::dfs::namenode
