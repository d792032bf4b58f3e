// Asks the driver of a stream, a task of its job, how the stream is.
//
// The driver writes its address into the stream's folder, as the job's user. It is believed as to the port only: nobody makes the JobTracker call other
// machines than the one that runs the task.
// Errors: kNotFound: the job is no stream, or the task does not run; those of the DFS and of the driver.
// Thread: any; blocks.
#pragma once

#include <chrono>
#include <string>
#include <utility>
#include <vector>

#include "common/net/endpoint.h"
#include "dfs/client/file_system.h"
#include "mapreduce/datastream/status/stream_status.h"
#include "mapreduce/history/record.h"

namespace tusk::mr::jobtracker {

bool IsStream(const std::vector<std::pair<std::string, std::string>>& arguments);  // of the job
// Returns null if the job is no stream.
const std::string* StreamFolderOf(const std::vector<std::pair<std::string, std::string>>& arguments);
// Where the driver serves its pages.
Result<net::Endpoint> FindDriver(const history::JobRecord& record, dfs::FileSystem& files);
// `files`: with the rights of the job's user.
Result<stream::StreamStatus> AskDriver(const history::JobRecord& record, dfs::FileSystem& files,
                                       std::chrono::milliseconds patience);

}  // namespace tusk::mr::jobtracker
