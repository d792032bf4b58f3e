// The members of a stripe were mostly written at about the same time and have similar lengths, so each number is stored as its
// difference from that of the member before.
#include "dfs/namenode/records/stripe.h"

#include <algorithm>

#include "dfs/namenode/records/key.h"

namespace tusk::dfs::namenode {
namespace {

void WriteDifference(uint64_t value, uint64_t before, ByteWriter* out) { out->Signed(static_cast<int64_t>(value - before)); }
uint64_t ReadDifference(uint64_t before, ByteReader* in) { return before + static_cast<uint64_t>(in->Signed()); }

}  // namespace

std::optional<size_t> Stripe::IndexOf(BlockId block) const {
  const auto found = std::ranges::find(members, block, [](const StripeMember& member) { return member.block.id; });
  if (found == members.end()) return std::nullopt;
  return static_cast<size_t>(found - members.begin());
}

void StripeTotals::Add(const Stripe& stripe, int times) {
  const auto factor = static_cast<uint64_t>(int64_t{times});
  if (stripe.state == StripeState::kEncoding) {
    encoding += factor;
    return;
  }
  stripes += factor;
  if (stripe.state == StripeState::kDissolving) dissolving += factor;
  for (size_t i = 0; i < stripe.members.size(); ++i) {
    const StripeMember& member = stripe.members[i];
    uint64_t& sum = i >= stripe.code.data ? parity_bytes : member.is_owned() ? data_bytes : deleted_bytes;
    sum += factor * member.block.length;
    replicated_bytes += factor * member.block.length * member.replication;
  }
}

std::string StripeKey(BlockId id) { return NumberKey(kStripePrefix.front(), id.value()); }
BlockId StripeKeyId(std::string_view key) { return BlockId(BigEndian(key.substr(1, 8))); }
std::string ErasurePolicyKey(InodeId directory) { return NumberKey(kErasurePolicyPrefix.front(), directory.value()); }
InodeId ErasurePolicyKeyInode(std::string_view key) { return InodeId(BigEndian(key.substr(1, 8))); }

std::string Encode(const Stripe& stripe) {
  ByteWriter out;
  out.Number(static_cast<uint8_t>(stripe.state));
  out.Number(stripe.code.data);
  out.Number(stripe.code.parity);
  out.Signed(stripe.deleted_ms);
  Block before{stripe.id(), stripe.members.back().block.generation, 0};
  out.Number(before.generation.value());
  for (size_t i = 0; i < stripe.code.data; ++i) {
    const StripeMember& member = stripe.members[i];
    WriteDifference(member.block.id.value(), before.id.value(), &out);
    WriteDifference(member.block.generation.value(), before.generation.value(), &out);
    WriteDifference(member.block.length, before.length, &out);
    out.Number(member.replication);
    before = member.block;
  }
  if (stripe.state == StripeState::kEncoding) return out.Take();
  uint32_t chunk_bytes = 0;
  for (const StripeMember& member : stripe.members) {
    std::string crc;
    AppendBigEndian32(member.crc32c, &crc);
    out.Bytes(crc);
    WriteDifference(member.chunk_bytes, chunk_bytes, &out);
    chunk_bytes = member.chunk_bytes;
  }
  return out.Take();
}

std::optional<Stripe> DecodeStripe(BlockId id, std::string_view bytes) {
  ByteReader in(bytes);
  Stripe stripe;
  const uint64_t state = in.Number();
  stripe.state = static_cast<StripeState>(state);
  stripe.code.data = static_cast<uint8_t>(in.Number());
  stripe.code.parity = static_cast<uint8_t>(in.Number());
  if (state > static_cast<uint8_t>(StripeState::kDissolving) || std::ranges::count(kErasureCodes, stripe.code) == 0) {
    return std::nullopt;
  }
  stripe.deleted_ms = in.Signed();
  Block parity{id, Generation(in.Number()), 0};
  Block block = parity;
  stripe.members.reserve(stripe.code.members());
  for (size_t i = 0; i < stripe.code.data; ++i) {
    block.id = BlockId(ReadDifference(block.id.value(), &in));
    block.generation = Generation(ReadDifference(block.generation.value(), &in));
    block.length = ReadDifference(block.length, &in);
    stripe.members.push_back({.block = block, .replication = static_cast<uint16_t>(in.Number())});
    parity.length = std::max(parity.length, block.length);
  }
  for (size_t i = 0; i < stripe.code.parity; ++i) {
    stripe.members.push_back({.block = {BlockId(id.value() + i), parity.generation, parity.length}});
  }
  if (stripe.state == StripeState::kEncoding) return IfWhole(in, std::move(stripe));
  uint64_t chunk_bytes = 0;
  for (StripeMember& member : stripe.members) {
    const std::string_view crc = in.Rest();
    if (!in.Skip(sizeof member.crc32c)) return std::nullopt;
    member.crc32c = BigEndian32(crc);
    chunk_bytes = ReadDifference(chunk_bytes, &in);
    if (chunk_bytes > UINT32_MAX) return std::nullopt;
    member.chunk_bytes = static_cast<uint32_t>(chunk_bytes);
  }
  return IfWhole(in, std::move(stripe));
}

std::string Encode(const StripeTotals& totals) {
  ByteWriter out;
  for (const uint64_t sum : {totals.encoding, totals.stripes, totals.dissolving, totals.data_bytes, totals.parity_bytes,
                             totals.deleted_bytes, totals.replicated_bytes}) {
    out.Number(sum);
  }
  for (const uint64_t directories : totals.policies) out.Number(directories);
  return out.Take();
}

std::optional<StripeTotals> DecodeStripeTotals(std::string_view bytes) {
  ByteReader in(bytes);
  StripeTotals totals;
  for (uint64_t* sum : {&totals.encoding, &totals.stripes, &totals.dissolving, &totals.data_bytes, &totals.parity_bytes,
                        &totals.deleted_bytes, &totals.replicated_bytes}) {
    *sum = in.Number();
  }
  for (uint64_t& directories : totals.policies) directories = in.Number();
  return IfWhole(in, totals);
}

}  // namespace tusk::dfs::namenode
