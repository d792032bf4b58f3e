// A task of a stream that does what the driver in another process says.
//
// Thread: the task's.
#pragma once

#include <functional>

#include "mapreduce/datastream/distributed/member.h"

namespace tusk::stream {

// Returns when the stream is over, or `killed` says so. `find_driver`: where the driver takes calls; it may be another one after each failure.
Status RunWorker(MemberOptions options, const std::function<Result<net::Endpoint>()>& find_driver,
                 const std::function<bool()>& killed);

}  // namespace tusk::stream
