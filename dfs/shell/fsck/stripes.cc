#include "dfs/shell/fsck/stripes.h"

#include <string_view>

#include "dfs/protocol/address_text.h"
#include "dfs/shell/dfsadmin.h"
#include "dfs/shell/erasure/status.h"

namespace tusk::dfs::shell {
namespace {

// -blockId takes this name, because a stripe has the id of its first parity block.
std::string StripeName(const StripeStatus& stripe) { return "blk_" + std::to_string(stripe.id); }

std::string_view MemberRole(const BlockReport& report, size_t index) {
  return index >= report.stripe.code.data ? "parity" : report.members[index].is_deleted ? "deleted" : "data";
}

}  // namespace

std::string EncodingWords(const LocatedFile& file) {
  for (const LocatedBlock& block : file.blocks) {
    if (block.stripe.id != 0) return "erasure-coded: policy=" + Name(block.stripe.code) + ", ";
  }
  return "replicated: ";
}

std::string StripeWords(const StripeStatus& stripe) {
  return "stripe=" + StripeName(stripe) + " policy=" + Name(stripe.code) + " margin=" + std::to_string(stripe.margin) +
         (stripe.is_dissolving ? " DISSOLVING" : "");
}

std::string DegradedLine(const LocatedBlock& block, const BlockVerdict& verdict) {
  return " Degraded " + BlockName(block.block) +
         (verdict.decoded ? ". It has no replica and is read by decoding" : ". Other members of its stripe are missing") +
         "; the stripe " + MarginText(block.stripe.margin) + ".\n";
}

std::string EncodedBlocksText(const FsckTally& tally) {
  if (tally.encoded == 0) return "";
  const auto line = [](const std::string& name, uint64_t value) { return " " + name + std::to_string(value) + "\n"; };
  return "\nErasure Coded Blocks (included in the totals above):\n Encoded size:\t" + std::to_string(tally.encoded_bytes) +
         " B\n" + line("Encoded blocks:\t\t", tally.encoded) + line("Blocks in degraded stripes:\t", tally.degraded) +
         line("Blocks read by decoding:\t", tally.decoded) + line("Undecodable blocks:\t\t", tally.undecodable) +
         " Weakest stripe:\t\t" + MarginText(tally.margin) + "\n";
}

std::string StripeMembersText(const BlockReport& report) {
  const StripeStatus& stripe = report.stripe;
  if (stripe.id == 0) return "";
  std::string text = "Stripe: " + StripeName(stripe) + " (" + Name(stripe.code) + (stripe.is_dissolving ? ", dissolving" : "") +
                     ") " + MarginText(stripe.margin) + "\n";
  for (size_t index = 0; index < report.members.size(); ++index) {
    const BlockReport::Member& member = report.members[index];
    text += std::to_string(index) + ". " + BlockName(member.block) + " len=" + std::to_string(member.block.length) + " " +
            std::string(MemberRole(report, index));
    for (const DataNodeInfo& node : member.holders) text += " " + NameText(node) + node.rack;
    text += member.holders.empty() ? " NO REPLICA\n" : "\n";
  }
  return text;
}

void AddStripe(const StripeStatus& stripe, JsonWriter& json) {
  json.Add("name", StripeName(stripe), "policy", Name(stripe.code), "margin", int{stripe.margin});
  json.Add("dissolving", stripe.is_dissolving);
}

void AddEncodedBlocks(const FsckTally& tally, JsonWriter& json) {
  json.Add("bytes", tally.encoded_bytes, "blocks", tally.encoded, "degraded", tally.degraded, "decoded", tally.decoded);
  json.Add("undecodable", tally.undecodable, "margin", tally.margin);
}

void AddStripeMembers(const BlockReport& report, JsonWriter& json) {
  AddStripe(report.stripe, json);
  json.Array("members", [&] {
    for (size_t index = 0; index < report.members.size(); ++index) {
      const BlockReport::Member& member = report.members[index];
      json.Object([&] {
        json.Add("name", BlockName(member.block), "length", member.block.length, "role", MemberRole(report, index));
        json.Array("locations", member.holders,
                   [&](const DataNodeInfo& node) { json.Object("address", AddressText(node), "rack", node.rack); });
      });
    }
  });
}

}  // namespace tusk::dfs::shell
