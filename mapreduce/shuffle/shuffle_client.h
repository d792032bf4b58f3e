// Fetches segments from TaskTrackers: one connection per tracker, kept for the next request; several maps per request. From a
// tracker on this machine it gets the files instead of the bytes.
//
// One attempt at a time: when to try again is decided by the caller (mapreduce/reduce/shuffle_input.h).
// Errors: kUnavailable and kDeadlineExceeded when the tracker is gone or silent; what the receiver answered; kCorruption for a
//         reply that does not fit the request.
// Thread: Fetch from several threads, for different trackers at a time.
#pragma once

#include <chrono>
#include <map>
#include <mutex>
#include <set>
#include <string>

#include "common/net/socket.h"
#include "mapreduce/shuffle/segment_fetcher.h"

namespace tusk::mr {

class ShuffleClient final : public SegmentFetcher {
 public:
  struct Options {
    std::string job;
    std::chrono::milliseconds connect_timeout{3'000};
    std::chrono::milliseconds data_timeout{20'000};
    net::SocketOptions socket;
    bool local = true;  // false: bytes over TCP even from this machine
  };
  explicit ShuffleClient(Options options);
  Status Fetch(const std::string& host, uint16_t port, const KeyRange& range, std::span<const MapAttempt> maps,
               SegmentReceiver& receiver) override;

 private:
  struct Line {
    net::Socket socket;
    bool local = false;  // a Unix socket: descriptors come
  };
  Result<Line> Connect(const net::Endpoint& peer);
  Status Converse(Line& line, const KeyRange& range, std::span<const MapAttempt> maps, SegmentReceiver& receiver, bool* answered);

  const Options options_;
  std::mutex mutex_;
  std::map<net::Endpoint, Line> idle_;
  std::set<net::Endpoint> elsewhere_;  // trackers that no local socket leads to
};

}  // namespace tusk::mr
