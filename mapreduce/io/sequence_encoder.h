// Makes a SequenceFile of the buffers of an Emitter with Framing::kWritables or kRecords. Thread: one.
#pragma once

#include <memory>

#include "common/compress/format.h"
#include "mapreduce/records/out.h"

namespace tusk::mr {

// Returns the output's own encoder if it has one. `format` nullptr: not compressed.
std::unique_ptr<compress::Encoder> MakeRecordEncoder(const OutputTraits& output, const compress::Format* format);

}  // namespace tusk::mr
