// The job's description as it comes from the wire, for the tasks. Thread: pure functions.
#pragma once

#include <string>
#include <string_view>

#include "common/base/result.h"
#include "common/compress/format.h"
#include "mapreduce/client/job_client.h"
#include "mapreduce/protocol/job.capnp.h"

namespace tusk::mr {

// kCorruption: its split table cannot be decoded.
Result<JobDescription> FromWire(wire::JobSpec::Reader spec);
// Of job.spec: one flat Cap'n Proto message. kCorruption when it is not.
Result<JobDescription> ParseJobSpec(std::string_view bytes);

// Which of the binary's stages a job is: its argument of this name, a number.
inline constexpr std::string_view kStageArgument = "tusk.stage";
Result<size_t> StageOf(const JobDescription& job, size_t stages);

// How the job's output is compressed: its argument of this name, one of compress::Formats(). nullptr: not at all.
inline constexpr std::string_view kCompressArgument = "tusk.compress";
Result<const compress::Format*> OutputCompression(const JobDescription& job);

// How many records of its input each map may leave out when Map fails over them: its argument of this name, a number.
inline constexpr std::string_view kSkipArgument = "tusk.skip_bad_records";
Result<uint64_t> AllowedBadRecords(const JobDescription& job);

}  // namespace tusk::mr
