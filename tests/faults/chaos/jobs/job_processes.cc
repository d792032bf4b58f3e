#include "tests/faults/chaos/jobs/job_processes.h"

#include <dirent.h>
#include <fcntl.h>
#include <unistd.h>

#include <climits>
#include <cstdlib>
#include <memory>

namespace tusk::chaos {
namespace {

std::string ReadName(const std::string& process) {
  const int fd = ::open((process + "/comm").c_str(), O_RDONLY | O_CLOEXEC);
  if (fd < 0) return "";
  char name[32];
  const ssize_t got = ::read(fd, name, sizeof name);
  ::close(fd);
  return got > 1 ? std::string(name, static_cast<size_t>(got - 1)) : "";
}

std::string ReadFolder(const std::string& process) {
  char folder[PATH_MAX];
  const ssize_t got = ::readlink((process + "/cwd").c_str(), folder, sizeof folder);
  return got > 0 ? std::string(folder, static_cast<size_t>(got)) : "";
}

}  // namespace

std::vector<JobProcess> FindJobProcesses(const std::string& directory, std::string_view phase) {
  std::vector<JobProcess> found;
  const std::unique_ptr<DIR, int (*)(DIR*)> processes(::opendir("/proc"), ::closedir);
  if (processes == nullptr) return found;
  while (const dirent* entry = ::readdir(processes.get())) {
    const pid_t pid = std::atoi(entry->d_name);
    if (pid <= 0) continue;
    const std::string process = std::string("/proc/") + entry->d_name;
    JobProcess one{pid, ReadName(process), ""};
    if (!phase.empty() && (!one.name.starts_with(phase) || one.name.substr(phase.size(), 1) != " ")) continue;
    one.folder = ReadFolder(process);
    if (one.folder.starts_with(directory + "/data/") && one.folder.find("/jobs/job_") != std::string::npos &&
        (phase.empty() || one.is_attempt())) {
      found.push_back(std::move(one));
    }
  }
  return found;
}

}  // namespace tusk::chaos
