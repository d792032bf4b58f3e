// Reads something from the DFS every few seconds, for a daemon's status. While the DFS is out of reach, the last value stays.
//
// Thread: it has one of its own, which calls `read`. Current is for any thread.
#pragma once

#include <condition_variable>
#include <functional>
#include <mutex>
#include <thread>

#include "dfs/client/file_system.h"

namespace tusk::dfs {

template <class Value>
class Poller {
 public:
  using Read = std::function<Result<Value>(const std::shared_ptr<FileSystem>&)>;
  Poller(ClientOptions client, Read read)
      : client_(std::move(client)), read_(std::move(read)), thread_([this](const std::stop_token& stop) { Run(stop); }) {}

  Value Current() const {
    const std::lock_guard lock(mutex_);
    return current_;
  }

 private:
  void Run(const std::stop_token& stop) {
    constexpr std::chrono::seconds kInterval{5};
    // A request must not hold up the daemon's stop while the NameNode is down.
    client_.timeout = client_.first_contact = std::chrono::milliseconds(500);
    const auto files = FileSystem::Connect(client_);
    std::condition_variable_any signal;
    while (files.ok() && !stop.stop_requested()) {
      Result<Value> value = read_(*files);
      std::unique_lock lock(mutex_);
      if (value.ok()) current_ = *std::move(value);
      signal.wait_for(lock, stop, kInterval, [] { return false; });
    }
  }

  ClientOptions client_;
  const Read read_;
  mutable std::mutex mutex_;
  Value current_;
  std::jthread thread_;
};

}  // namespace tusk::dfs
