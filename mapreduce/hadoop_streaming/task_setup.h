// What a program of a streaming job finds when it starts: the files sent along, in its working directory, and its environment.
//
// Thread: any; several tasks of a node share the files.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "dfs/client/file_system.h"
#include "mapreduce/records/context.h"

namespace tusk::mr {

// Brings the job's files to this machine, once for all tasks that have their directory beside this one's, and links them into it.
Status BringFiles(dfs::FileSystem& fs, const Context& context);

// NAME=VALUE. The job's properties by Hadoop's names with '_' for what is no letter or digit: mapreduce_job_id ..., and by the
// names of its version 1 where Hadoop 3 still has these: mapred_job_id. Those of -D come first, then those of the task, then
// -cmdenv: of one name, the last counts.
std::vector<std::string> TaskEnvironmentOf(const Context& context, uint64_t input_length);

}  // namespace tusk::mr
