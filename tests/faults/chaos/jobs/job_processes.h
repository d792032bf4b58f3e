// The processes of jobs on this machine, found by where they work: task hosts and attempts below a cluster's folder.
//
// Thread: any.
#pragma once

#include <sys/types.h>

#include <string>
#include <string_view>
#include <vector>

namespace tusk::chaos {

struct JobProcess {
  pid_t pid = -1;
  std::string name;    // "spill 3" of an attempt, the binary's of a task host
  std::string folder;  // its current one: .../jobs/JOB of a host, .../jobs/JOB/attempts/ATTEMPT of an attempt
  bool is_attempt() const { return folder.find("/attempts/") != std::string::npos; }
};

// Those whose current folder lies below `directory`/data; when `phase` is not empty, only attempts in that phase.
std::vector<JobProcess> FindJobProcesses(const std::string& directory, std::string_view phase = {});

}  // namespace tusk::chaos
