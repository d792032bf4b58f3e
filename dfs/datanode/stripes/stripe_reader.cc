#include "dfs/datanode/stripes/stripe_reader.h"

#include <glog/logging.h>

#include <algorithm>
#include <tuple>
#include <utility>

#include "common/base/try.h"
#include "common/fault/rare_branch.h"
#include "dfs/datanode/store/layout.h"

namespace tusk::dfs::datanode {
namespace {

// Smaller slices wake the senders too often. The slices of all sources together still fit into the processor's last cache.
constexpr uint64_t kSliceBytes = 512 << 10;

}  // namespace

StripeReader::StripeReader(PipelineContext& context, const StripeLayout& layout, Options options)
    : context_(context),
      layout_(layout),
      options_(std::move(options)),
      slice_bytes_(std::clamp<uint64_t>(layout.length(), 1, kSliceBytes)),
      memory_(std::make_unique_for_overwrite<std::byte[]>(slice_bytes_ * layout.code.data)) {
  CHECK_GE(options_.sources.size(), layout.code.data);
  for (const StripeLayout::Member& member : layout.members) members_.emplace_back(*context.stripes, member, options_.end);
  for (size_t i = 0; i < layout.code.data; ++i) inputs_.push_back(&memory_[i * slice_bytes_]);
}

// Each source is tried once without patience. If that leaves too few, each is tried again with it.
Status StripeReader::ReadSlice(uint64_t offset, size_t bytes) {
  std::vector<size_t>& sources = options_.sources;
  const size_t needed = inputs_.size();
  for (size_t slot = 0; slot < needed; ++slot) members_[sources[slot]].Ask(offset, bytes, is_patient_);
  size_t spare = sources.size() - needed;
  std::string findings;
  for (size_t slot = 0; slot < needed;) {
    if (context_.sockets.stopped()) return Unavailable("the DataNode stops");
    const Status read = members_[sources[slot]].Read(offset, {inputs_[slot], bytes}, is_patient_);
    if (read.ok()) {
      ++slot;
      continue;
    }
    findings += "; " + read.message();
    if (spare == 0 && is_patient_) {
      return Unavailable("too few blocks of stripe " + std::to_string(layout_.id().value()) + " can be read" + findings);
    }
    if (spare == 0) {
      fault::Reached<"the sources of a stripe are asked again, with patience">();
      is_patient_ = true;
      spare = sources.size() - needed;
      findings.clear();
      continue;
    }
    // The next spare source takes the slot, and the one that has failed becomes the last.
    std::swap(sources[slot], sources[needed]);
    std::rotate(sources.begin() + std::ssize(inputs_), sources.begin() + std::ssize(inputs_) + 1, sources.end());
    --spare;
    coder_.reset();
  }
  return OkStatus();
}

Status StripeReader::Read(uint64_t offset, size_t bytes, std::span<std::byte* const> outputs) {
  std::vector<std::byte*> targets(outputs.begin(), outputs.end());
  for (const uint64_t end = offset + bytes; offset < end;) {
    const size_t count = std::min<uint64_t>(slice_bytes_, end - offset);
    TUSK_TRY(ReadSlice(offset, count));
    const std::span<const size_t> used = std::span(options_.sources).first(inputs_.size());
    if (!coder_) coder_.emplace(layout_.code, used, options_.wanted);
    coder_->Run(count, inputs_, targets);
    for (size_t slot = 0; slot < used.size(); ++slot) {
      if (options_.on_input) options_.on_input(used[slot], offset, {inputs_[slot], count});
      if (offset < layout_.members[used[slot]].block.length) context_.pacer.Pace(count, options_.rate);
    }
    for (std::byte*& target : targets) target += count;
    offset += count;
  }
  return OkStatus();
}

std::vector<size_t> SourcesFor(const StripeLayout& layout, size_t member, DataNodeId self) {
  std::vector<size_t> sources;
  for (size_t i = 0; i < layout.members.size(); ++i) {
    if (i != member) sources.push_back(i);
  }
  std::ranges::stable_sort(sources, {}, [&](size_t index) {
    const StripeLayout::Member& source = layout.members[index];
    return std::tuple(source.nodes.empty(), source.is_last_resort, source.nodes.empty() || source.nodes.front().id != self);
  });
  return sources;
}

Status BlameSources(PipelineContext& context, const StripeLayout& layout, size_t member) {
  context.metrics.checksum_errors.Increment();
  for (const size_t index : SourcesFor(layout, member, context.self)) {
    const StripeLayout::Member& source = layout.members[index];
    for (const DataNodeInfo& node : source.nodes) {
      const auto sums = AskBlockSums(context.stripes->connections(false), node, source.block, source.token, false);
      const bool differs = sums.ok() && sums->generation == source.block.generation && sums->crc32c != source.crc32c;
      if (differs) context.stripes->ReportBadReplica(source.block, node.id);
    }
  }
  return Unavailable(BlockName(layout.members[member].block.id) + " does not have its recorded checksum after decoding");
}

}  // namespace tusk::dfs::datanode
