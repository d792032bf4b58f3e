#include "dfs/shell/erasure/status.h"

#include <algorithm>
#include <array>
#include <cstdio>
#include <cstdlib>
#include <string_view>

#include "dfs/shell/format.h"

namespace tusk::dfs::shell {
namespace {

std::string FigureLine(std::string_view name, const std::string& value) {
  constexpr size_t kNameWidth = 18;
  return std::string(name) + ":" + std::string(kNameWidth - name.size(), ' ') + value + "\n";
}

std::string AmountText(uint64_t bytes) { return BinaryText(bytes, "B", 2); }

std::string StripesText(const ErasureReport& report) {
  std::string text = std::to_string(report.stripes);
  const auto add = [&](uint64_t count, std::string_view what) {
    if (count > 0) text += ", " + std::to_string(count) + std::string(what);
  };
  add(report.degraded, " degraded");
  add(report.lost, " lost");
  add(report.dissolving, " dissolving");
  add(report.encoding, " more being encoded");
  return text;
}

std::string SavedText(const ErasureReport& report) {
  const int64_t saved = report.saved_bytes();
  std::string text = (saved < 0 ? "-" : "") + AmountText(static_cast<uint64_t>(std::abs(saved)));
  if (report.data_bytes == 0) return text;
  const auto data = static_cast<double>(report.data_bytes);
  std::array<char, 96> ratios{};
  std::snprintf(ratios.data(), ratios.size(), " (%.2f stored bytes for each byte instead of %.2f)",
                static_cast<double>(report.stored_bytes()) / data, static_cast<double>(report.replicated_bytes) / data);
  return text + ratios.data();
}

std::string WaitingText(const ErasureReport& report) {
  const std::string amount = AmountText(report.waiting_bytes);
  return report.is_counting ? "at least " + amount + "; the NameNode is still counting" : amount;
}

// Each margin is absent if there is no such data.
std::string SafetyLine(std::optional<int> encoded, std::optional<int> replicated, uint64_t rack_dependent_stripes) {
  if (encoded.value_or(0) < 0 || replicated.value_or(0) < 0)
    return FigureLine("Safety", "some data cannot be read; `tusk fsck` names the files");
  std::string text = encoded ? "the encoded data " + MarginText(*encoded) : "";
  if (encoded && rack_dependent_stripes > 0)
    text += ", but " + std::to_string(rack_dependent_stripes) + " of the cluster's stripes would not survive the loss of a rack";
  if (replicated) text += (encoded ? "; " : "") + ("the replicated data " + MarginText(*replicated));
  return text.empty() ? "" : FigureLine("Safety", text);
}

std::optional<int> LowerMargin(std::optional<int> a, std::optional<int> b) { return a && b ? std::min(a, b) : a ? a : b; }

}  // namespace

UsableNodes CountUsableNodes(const ClusterReport& report) {
  UsableNodes usable;
  std::set<std::string_view> racks;
  for (const NodeReport& node : report.nodes) {
    if (!node.live || node.admin != NodeAdminState::kInService) continue;
    ++usable.nodes;
    racks.insert(node.node.rack);
  }
  usable.racks = racks.size();
  return usable;
}

std::string WhyTooSmall(UsableNodes usable, ErasureCode code) {
  if (!code.encodes()) return "";
  if (usable.nodes < NodesNeeded(code)) {
    const ErasureCode smallest = kErasureCodes.front();
    return Name(code) + " needs " + std::to_string(NodesNeeded(code)) + " DataNodes in service, and the cluster has " +
           std::to_string(usable.nodes) + "; add DataNodes" +
           (usable.nodes >= NodesNeeded(smallest) ? ", or choose " + Name(smallest) : "");
  }
  if (usable.has_too_few_racks()) return "a stripe on two racks would not survive the loss of one; add a third rack";
  return "";
}

std::string AgeText(std::chrono::milliseconds age) {
  constexpr std::array<std::pair<int64_t, char>, 4> kAgeUnits{{{86'400'000, 'd'}, {3'600'000, 'h'}, {60'000, 'm'}, {1000, 's'}}};
  for (const auto& [ms, unit] : kAgeUnits) {
    if (age.count() >= ms && age.count() % ms == 0) return std::to_string(age.count() / ms) + unit;
  }
  return std::to_string(age.count()) + "ms";
}

std::string MarginText(int margin) {
  if (margin < 0) return "cannot be decoded";
  if (margin == 0) return "survives no further failure";
  return "survives " + std::to_string(margin) + (margin == 1 ? " more failure" : " more failures");
}

std::string ErasureReportText(const ClusterReport& cluster) {
  const ErasureReport& report = cluster.erasure;
  std::string text = FigureLine("Policies", std::to_string(report.policies)) + FigureLine("Stripes", StripesText(report));
  text += FigureLine("Encoded", AmountText(report.data_bytes)) + FigureLine("Parity", AmountText(report.parity_bytes));
  if (report.deleted_bytes > 0) text += FigureLine("Deleted but kept", AmountText(report.deleted_bytes));
  text += FigureLine("Saved", SavedText(report)) + FigureLine("Waiting", WaitingText(report));
  if (report.stripes > 0) text += SafetyLine(report.margin, std::nullopt, cluster.rack_dependent_stripes);
  return report.obstacle.empty() ? text : text + FigureLine("Obstacle", report.obstacle);
}

void AddErasureReport(const ClusterReport& cluster, JsonWriter& json) {
  const ErasureReport& report = cluster.erasure;
  json.Add("policies", report.policies, "stripes", report.stripes, "data_bytes", report.data_bytes);
  json.Add("parity_bytes", report.parity_bytes, "deleted_bytes", report.deleted_bytes);
  json.Add("replicated_bytes", report.replicated_bytes, "saved_bytes", report.saved_bytes(), "encoding", report.encoding);
  json.Add("dissolving", report.dissolving, "degraded", report.degraded, "lost", report.lost);
  json.Add("margin", report.stripes > 0 ? int{report.margin} : int{kMaxParity});
  json.Add("waiting_bytes", report.waiting_bytes, "counting", report.is_counting, "obstacle", report.obstacle);
  json.Add("rack_dependent", cluster.rack_dependent_stripes);
}

uint64_t& TreeEncoding::ReasonToStay(const FileStatus& file, const Block& block, ErasureCode policy) {
  if (!policy.encodes()) return no_policy_bytes_;
  if (file.replication > policy.parity + 1) return many_replicas_bytes_;
  if (block.length <= rules_.packed_block_bytes) return small_bytes_;
  const bool is_young = std::max<int64_t>(now_ms_ - file.modified_ms, 0) < rules_.min_age.count();
  return file.under_construction || is_young ? young_bytes_ : sums_.waiting_bytes;
}

void TreeEncoding::AddFile(const LocatedFile& file, ErasureCode policy) {
  if (policy.encodes()) policies_.insert(policy);
  uint64_t listed = 0;
  for (const LocatedBlock& block : file.blocks) {
    const uint64_t length = block.block.length;
    listed += length;
    const int survived = block.corrupt ? -1 : static_cast<int>(block.locations.size()) - 1;
    if (block.stripe.id != 0 && block.stripe.code.data > 0) {
      stripes_[block.stripe.id] = block.stripe;
      sums_.data_bytes += length;
      encoded_bytes_[block.stripe.code] += length;
      sums_.replicated_bytes += length * file.status.replication;
      encoded_margin_ = LowerMargin(encoded_margin_, std::max<int>(survived, block.stripe.margin));
    } else {
      ReasonToStay(file.status, block.block, policy) += length;
      replicated_margin_ = LowerMargin(replicated_margin_, survived);
    }
  }
  // A listing lacks the block that is being written, and all blocks of a file that the user may not read.
  const uint64_t unlisted = file.status.length - std::min(listed, file.status.length);
  (!file.status.under_construction ? hidden_bytes_ : policy.encodes() ? young_bytes_ : no_policy_bytes_) += unlisted;
}

ErasureReport TreeEncoding::Report() const {
  ErasureReport report = sums_;
  for (const auto& [code, bytes] : encoded_bytes_) report.parity_bytes += bytes * code.parity / code.data;
  report.stripes = stripes_.size();
  report.margin = kMaxParity;
  for (const auto& [id, stripe] : stripes_) {
    report.margin = std::min(report.margin, stripe.margin);
    report.lost += stripe.margin < 0 ? 1 : 0;
    report.degraded += stripe.margin >= 0 && stripe.margin < stripe.code.parity ? 1 : 0;
    report.dissolving += stripe.is_dissolving ? 1 : 0;
  }
  return report;
}

uint64_t TreeEncoding::UnencodedBytes() const {
  return no_policy_bytes_ + many_replicas_bytes_ + small_bytes_ + young_bytes_ + sums_.waiting_bytes;
}

std::string TreeEncoding::Text() const {
  const ErasureReport report = Report();
  std::string text = FigureLine("Stripes", StripesText(report)) + FigureLine("Encoded", AmountText(report.data_bytes));
  text += FigureLine("Still replicated", AmountText(UnencodedBytes()));
  const auto because = [&](uint64_t bytes, const std::string& reason) {
    if (bytes > 0) text += "  " + AmountText(bytes) + " " + reason + "\n";
  };
  because(report.waiting_bytes,
          report.obstacle.empty() ? "waiting to be encoded, or for enough blocks to fill a stripe" : "waiting to be encoded");
  because(young_bytes_, "in files that are open or younger than " + AgeText(rules_.min_age) + " (ec.min_age)");
  because(small_bytes_, "in blocks of up to " + AmountText(rules_.packed_block_bytes) + " (dfs.packed_block_bytes)");
  because(many_replicas_bytes_, "in files whose replicas survive more failures than a stripe; see `tusk dfs -setrep`");
  because(no_policy_bytes_, "without a policy that encodes");
  if (hidden_bytes_ > 0) text += FigureLine("Unknown", AmountText(hidden_bytes_) + " in files that you may not read");
  text += FigureLine("Saved", SavedText(report));
  text += SafetyLine(encoded_margin_, replicated_margin_, rack_dependent_stripes_);
  return report.obstacle.empty() ? text : text + FigureLine("Obstacle", report.obstacle);
}

void TreeEncoding::AddToJson(JsonWriter& json) const {
  const ErasureReport report = Report();
  json.Add("stripes", report.stripes, "data_bytes", report.data_bytes, "parity_bytes", report.parity_bytes);
  json.Add("replicated_bytes", report.replicated_bytes, "saved_bytes", report.saved_bytes(), "dissolving", report.dissolving);
  json.Add("degraded", report.degraded, "lost", report.lost, "margin", int{report.margin});
  json.Add("unencoded_bytes", UnencodedBytes(), "waiting_bytes", report.waiting_bytes, "young_bytes", young_bytes_);
  json.Add("small_block_bytes", small_bytes_, "many_replicas_bytes", many_replicas_bytes_, "no_policy_bytes", no_policy_bytes_);
  json.Add("unknown_bytes", hidden_bytes_);
  const std::optional<int> survived = LowerMargin(encoded_margin_, replicated_margin_);
  json.Add("failures_survived", [&] { survived ? json.Value(*survived) : json.Value(kJsonNull); });
  json.Add("obstacle", report.obstacle, "rack_dependent_in_cluster", rack_dependent_stripes_);
}

}  // namespace tusk::dfs::shell
