// The first task of a stream: drives all, and does its own share.
//
// Thread: the task's.
#pragma once

#include <functional>
#include <string>

#include "mapreduce/datastream/distributed/member.h"
#include "mapreduce/datastream/runtime/driver.h"

namespace tusk::stream {

struct ServeOptions {
  MemberOptions member{};
  std::string name{}, folder{};
  std::chrono::milliseconds longest_batch{100};
  uint64_t attempts = 4, skip_bad_records = 0;  // driver.h, also the next
  LostState lost_state = LostState::kRefused;
  SinkFactory make_receiver = nullptr;
};

// Returns when the sources have ended, an order says stop, or `killed` does.
Status Serve(ServeOptions options, const std::function<bool()>& killed);

}  // namespace tusk::stream
