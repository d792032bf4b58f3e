// /streams.json: the streams that run, for the console.
//
// Thread: pure functions.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "common/base/result.h"
#include "mapreduce/datastream/status/stream_status.h"
#include "mapreduce/history/record.h"

namespace tusk::mr::jobtracker {

struct ListedStream {
  history::JobSummary job;
  // What its driver has answered. It is empty if the reader may not see the stream.
  std::optional<Result<stream::StreamStatus>> status = {};
};

// Each stream has its job's "id", "user" and "submitted_ms", and a "name". Its "state" is "hidden", "silent", "stuck" or "flowing".
// All but the first have a "folder" and a "detail".
// The last two have "records", and "lag_ms" if an active split has a watermark.
std::string StreamListJson(const std::vector<ListedStream>& streams);

}  // namespace tusk::mr::jobtracker
