// The interface through which a reducer fetches the segments of map outputs, so that a test can supply them without a network.
//
// Thread: several threads of an attempt fetch at the same time.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <span>
#include <string>

#include "common/base/result.h"
#include "common/storage/disk.h"
#include "mapreduce/protocol/key_range.h"
#include "mapreduce/shuffle/segment.h"

namespace tusk::mr {

struct MapAttempt {
  uint32_t map = 0;
  uint32_t attempt = 0;
  uint64_t have = 0;  // bytes of its segment that are not wanted again
};

// Where fetched segments go. Called by one thread per fetch.
class SegmentReceiver {
 public:
  using ReadBytes = std::function<Status(std::span<char>)>;  // the next bytes of this segment, exactly so many
  virtual ~SegmentReceiver() = default;
  // Reads all of the segment's bytes from map.have on with `read`, or answers an error: then the conversation cannot go on.
  virtual Status Receive(const MapAttempt& map, const SegmentInfo& info, const ReadBytes& read) = 0;
  // Instead: the segment lies at info.offset of this file, on the same machine.
  virtual Status ReceiveFile(const MapAttempt& map, const SegmentInfo& info, std::unique_ptr<storage::File> file) = 0;
  // The tracker cannot give this one; no bytes follow.
  virtual void Refused(const MapAttempt& map, const Status& why) = 0;
};

class SegmentFetcher {
 public:
  virtual ~SegmentFetcher() = default;
  // Asks one tracker for the segments of `maps`. An error ends the conversation: those not received may be asked for again.
  virtual Status Fetch(const std::string& host, uint16_t port, const KeyRange& range, std::span<const MapAttempt> maps,
                       SegmentReceiver& receiver) = 0;
};

}  // namespace tusk::mr
