#include "mapreduce/tasktracker/memory_usage.h"

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <sstream>
#include <string>
#include <vector>

#include "common/base/units.h"
#include "common/observe/machine_metrics.h"

namespace tusk::mr::tasktracker {
namespace {

// A task may start processes without end.
constexpr size_t kMaxMeasuredProcesses = 100'000;

std::string ReadKernelFile(const std::string& path) {
  std::ostringstream text;
  text << std::ifstream(path).rdbuf();
  return text.str();
}

uint64_t FieldOf(const std::string& text, std::string_view name) {
  return static_cast<uint64_t>(observe::ProcNumber(text, name).value_or(0));
}

// Returns 0 for "max" too.
uint64_t NumberInFile(const std::string& path) { return std::strtoull(ReadKernelFile(path).c_str(), nullptr, 10); }

struct MemoryGroups {
  bool is_version_1 = false;
  // The innermost is first.
  std::vector<std::string> directories;
};

MemoryGroups FindOwnMemoryGroups() {
  MemoryGroups groups;
  std::string own;
  std::ifstream list("/proc/self/cgroup");
  for (std::string line; !groups.is_version_1 && std::getline(list, line);) {
    groups.is_version_1 = line.find(":memory:") != std::string::npos;
    if (groups.is_version_1 || line.starts_with("0::")) own = line.substr(std::min(line.find('/'), line.size()));
  }
  const std::string root = groups.is_version_1 ? "/sys/fs/cgroup/memory" : "/sys/fs/cgroup";
  for (; own.size() > 1; own.erase(own.rfind('/'))) groups.directories.push_back(root + own);
  groups.directories.push_back(root);
  return groups;
}

std::optional<MemoryRoom> ReadRoomOfGroup(const std::string& group, bool is_version_1, uint64_t machine_bytes) {
  const uint64_t limit = NumberInFile(group + (is_version_1 ? "/memory.limit_in_bytes" : "/memory.max"));
  if (limit == 0 || limit >= machine_bytes) return std::nullopt;
  const uint64_t used = NumberInFile(group + (is_version_1 ? "/memory.usage_in_bytes" : "/memory.current"));
  const std::string stat = ReadKernelFile(group + "/memory.stat");
  if (stat.empty()) return std::nullopt;
  const uint64_t reclaimable =
      is_version_1 ? FieldOf(stat, "total_active_file") + FieldOf(stat, "total_inactive_file") +
                         NumberInFile(group + "/memory.kmem.usage_in_bytes")
                   : FieldOf(stat, "active_file") + FieldOf(stat, "inactive_file") + FieldOf(stat, "slab_reclaimable");
  return MemoryRoom{limit - std::min(limit, used - std::min(used, reclaimable)), limit};
}

std::vector<pid_t> ChildrenOfProcess(pid_t pid) {
  std::vector<pid_t> children;
  std::error_code error;
  for (std::filesystem::directory_iterator thread("/proc/" + std::to_string(pid) + "/task", error), end; !error && thread != end;
       thread.increment(error)) {
    std::ifstream list(thread->path() / "children");
    children.insert(children.end(), std::istream_iterator<pid_t>(list), {});
  }
  return children;
}

}  // namespace

std::optional<MemoryRoom> ReadMemoryRoom() {
  const std::string machine = ReadKernelFile("/proc/meminfo");
  if (!observe::ProcNumber(machine, "MemAvailable:")) return std::nullopt;
  const uint64_t machine_bytes = FieldOf(machine, "MemTotal:") * kKiB;
  MemoryRoom tightest{FieldOf(machine, "MemAvailable:") * kKiB, machine_bytes};
  const MemoryGroups groups = FindOwnMemoryGroups();
  for (const std::string& group : groups.directories) {
    const std::optional<MemoryRoom> room = ReadRoomOfGroup(group, groups.is_version_1, machine_bytes);
    if (room && room->available < tightest.available) tightest = *room;
  }
  tightest.available += FieldOf(machine, "SwapFree:") * kKiB;
  return tightest;
}

uint64_t CountOutOfMemoryKills() {
  const MemoryGroups groups = FindOwnMemoryGroups();
  const std::string own = groups.directories.front() + (groups.is_version_1 ? "/memory.oom_control" : "/memory.events");
  const std::string events = ReadKernelFile(own);
  return FieldOf(events.empty() ? ReadKernelFile("/proc/vmstat") : events, "oom_kill");
}

std::map<pid_t, uint64_t> ReadMemoryOfProcessTrees(pid_t host) {
  struct Found {
    pid_t pid = 0;
    size_t parent = 0;
    pid_t own_pid = 0;
    uint64_t bytes = 0;
  };
  std::vector<Found> found{{host}};
  for (size_t at = 0; at < found.size() && at < kMaxMeasuredProcesses; ++at) {
    const std::string status = ReadKernelFile("/proc/" + std::to_string(found[at].pid) + "/status");
    found[at].bytes = (FieldOf(status, "RssAnon:") + FieldOf(status, "RssShmem:") + FieldOf(status, "VmSwap:")) * kKiB;
    for (size_t column = 1; const auto id = observe::ProcNumber(status, "NSpid:", column); ++column) {
      found[at].own_pid = static_cast<pid_t>(*id);
    }
    for (const pid_t child : ChildrenOfProcess(found[at].pid)) found.push_back({child, at});
  }
  std::map<pid_t, uint64_t> trees;
  for (size_t at = found.size() - 1; at > 0; --at) {
    found[found[at].parent].bytes += found[at].bytes;
    trees[found[at].own_pid] = found[at].bytes;
  }
  return trees;
}

void PreferForOutOfMemoryKill(pid_t pid) {
  std::vector<pid_t> processes = ChildrenOfProcess(pid);
  processes.push_back(pid);
  for (const pid_t process : processes) std::ofstream("/proc/" + std::to_string(process) + "/oom_score_adj") << "1000";
}

}  // namespace tusk::mr::tasktracker
