// The connections between the tasks of a stream, by which keyed records change places.
//
// All tasks make one together, for a generation: the time from one restore to the next. When a task ends or gives up, the others find their connections
// closed, and give up, too.
// Errors: kUnavailable: another task is gone, or is in another generation.
// Thread: the task's; one more that sends while it receives.
#pragma once

#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "common/net/socket.h"
#include "common/runtime/worker_pool.h"
#include "mapreduce/datastream/graph.h"

namespace tusk::stream {

class Mesh {
 public:
  // `peers`: where each task listens, this one at `listener`.
  static Result<std::unique_ptr<Mesh>> Connect(Place place, uint64_t generation, const std::vector<net::Endpoint>& peers,
                                               net::Listener* listener);
  // Gives each task its message, and answers those of all for this one.
  Result<std::vector<std::string>> Exchange(std::vector<std::string> messages);

 private:
  explicit Mesh(Place place) : place_(place), sockets_(place.tasks), sender_({.name = "stream mesh", .threads = 1}) {}
  const Place place_;
  std::vector<net::Socket> sockets_;  // by task; none of its own
  WorkerPool sender_;
};

}  // namespace tusk::stream
