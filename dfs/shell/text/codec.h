// Streams of bytes made into text, piece by piece: what -text reads.
//
// Memory is bounded whatever the bytes say. Errors: kCorruption when they break their format or end too early. Thread: one.
#pragma once

#include <cstddef>
#include <functional>
#include <memory>
#include <span>

#include "common/base/result.h"

namespace tusk::dfs::shell {

class Codec {
 public:
  using Sink = std::function<Status(std::span<const std::byte>)>;
  virtual ~Codec() = default;
  virtual Status Write(std::span<const std::byte> bytes, const Sink& sink) = 0;
  virtual Status Finish() = 0;  // after the last byte
};

// Records as "key<tab>value", a line each (sequence_file.cc).
std::unique_ptr<Codec> MakeSequenceFile();
// Records in Avro's JSON encoding, a line each (avro_file.cc).
std::unique_ptr<Codec> MakeAvroFile();

}  // namespace tusk::dfs::shell
