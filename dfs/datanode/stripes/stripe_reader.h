// Computes ranges of some members of a stripe from the same ranges of others. A source that fails is replaced at the same offset.
//
// Errors: kUnavailable if too few sources can be read, and never kCorruption, which would blame the member that is computed.
// Thread: one at a time; blocks. The context and the layout outlive it.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "dfs/datanode/pipeline/pipeline_context.h"
#include "dfs/datanode/stripes/member_source.h"
#include "dfs/datanode/stripes/reed_solomon.h"

namespace tusk::dfs::datanode {

class StripeReader {
 public:
  struct Options {
    std::vector<size_t> sources;  // at least code.data members, the preferred ones first
    std::vector<size_t> wanted;
    uint64_t end = 0;  // reads are expected to go on up to here
    CopyRate rate{};   // for the bytes that are read
    // Sees all bytes that results are computed from, with their padding.
    std::function<void(size_t member, uint64_t offset, std::span<const std::byte> bytes)> on_input{};
  };
  StripeReader(PipelineContext& context, const StripeLayout& layout, Options options);

  // Writes `bytes` bytes to each of `outputs`, which are in the order of `wanted`.
  Status Read(uint64_t offset, size_t bytes, std::span<std::byte* const> outputs);

 private:
  Status ReadSlice(uint64_t offset, size_t bytes);

  PipelineContext& context_;
  const StripeLayout& layout_;
  Options options_;
  std::vector<MemberSource> members_;
  std::optional<ReedSolomon> coder_;  // for the first code.data sources
  const size_t slice_bytes_;
  const std::unique_ptr<std::byte[]> memory_;
  std::vector<std::byte*> inputs_;
  bool is_patient_ = false;
};

// Returns all other members, in the order in which this node should read them to decode `member`.
std::vector<size_t> SourcesFor(const StripeLayout& layout, size_t member, DataNodeId self);

// A decoded block did not have its recorded checksum. Reports each replica of another member whose stored checksums differ from the
// record, and returns the error.
Status BlameSources(PipelineContext& context, const StripeLayout& layout, size_t member);

}  // namespace tusk::dfs::datanode
