#include "dfs/shell/fsck/report.h"

#include <algorithm>

#include "common/seqfile/writable.h"
#include "dfs/protocol/address_text.h"
#include "dfs/shell/fsck/stripes.h"

namespace tusk::dfs::shell {
namespace {

std::string CountText(uint64_t number) { return std::to_string(number); }

// As HDFS prints floats: "100.0 %".
std::string ShareText(uint64_t part, uint64_t whole) {
  return " (" + seqfile::FractionText(whole == 0 ? 0.0F : 100.0F * static_cast<float>(part) / static_cast<float>(whole)) + " %)";
}

std::string_view DetailText(ReplicaState state) {
  switch (state) {
    case ReplicaState::kLive: return "LIVE";
    case ReplicaState::kStale: return "STALE_NODE";
    case ReplicaState::kDead: return "DEAD";
    case ReplicaState::kCorrupt: return "CORRUPT";
    case ReplicaState::kDecommissioning: return "DECOMMISSIONING";
    case ReplicaState::kDecommissioned: return "DECOMMISSIONED";
    case ReplicaState::kEnteringMaintenance: return "ENTERING MAINTENANCE";
    case ReplicaState::kInMaintenance: return "IN MAINTENANCE";
  }
  return "";
}

std::string Locations(const LocatedBlock& block, const FsckOptions& options, const ReplicaDetails& details) {
  std::string text = " [";
  const auto of_block = details.find(block.block.id.value());
  for (size_t i = 0; i < block.locations.size(); ++i) {
    const DataNodeInfo& node = block.locations[i];
    if (i > 0) text += ", ";
    if (options.racks) text += node.rack + "/";
    text += AddressText(node);
    text += " (" + node.name + (node.name.empty() ? "" : ", ") + std::string(Name(node.storage)) + ")";
    if (!options.replica_details || of_block == details.end()) continue;
    const auto state = of_block->second.find(node.id.value());
    if (state != of_block->second.end()) text += "(" + std::string(DetailText(state->second)) + ")";
  }
  return text + "]";
}

std::string BlockLine(size_t index, const LocatedBlock& block, const BlockVerdict& verdict, const FsckOptions& options,
                      const ReplicaDetails& details) {
  std::string line = std::to_string(index) + ". " + BlockName(block.block) + " len=" + CountText(block.block.length);
  if (verdict.missing) return line + " MISSING!\n";
  line += " Live_repl=" + CountText(verdict.live);
  if (verdict.encoded) line += " " + StripeWords(block.stripe);
  if (options.locations || options.racks || options.replica_details) line += Locations(block, options, details);
  return line + "\n";
}

}  // namespace

std::string BlockName(const Block& block) {
  return "blk_" + std::to_string(block.id.value()) + "_" + std::to_string(block.generation.value());
}

FsckCluster FsckClusterOf(const ClusterReport& report) {
  FsckCluster cluster;
  std::set<std::string_view> racks;
  for (const NodeReport& node : report.nodes) {
    if (node.admin == NodeAdminState::kDecommissioning || node.admin == NodeAdminState::kDecommissioned) {
      cluster.leaving[node.node.id.value()] = node.admin;
    }
    if (!node.live) continue;
    ++cluster.nodes;
    cluster.live.insert(node.node.id);
    racks.insert(node.node.rack);
  }
  cluster.racks = racks.size();
  cluster.queued = report.pending_replication;
  return cluster;
}

BlockVerdict JudgeBlock(const FileStatus& file, const LocatedBlock& block, const FsckCluster& cluster) {
  BlockVerdict verdict;
  std::set<std::string_view> racks;
  for (const DataNodeInfo& node : block.locations) {
    racks.insert(node.rack);
    const auto leaving = cluster.leaving.find(node.id.value());
    if (leaving == cluster.leaving.end()) {
      ++verdict.live;
    } else {
      ++(leaving->second == NodeAdminState::kDecommissioned ? verdict.decommissioned : verdict.decommissioning);
    }
  }
  verdict.encoded = block.stripe.id != 0;
  const bool is_decodable = (!block.decoders.empty() && !block.corrupt) || (verdict.encoded && block.stripe.margin >= 0);
  verdict.decoded = is_decodable && (block.corrupt || block.locations.empty());
  verdict.corrupt = !verdict.decoded && block.corrupt;
  verdict.missing = !verdict.decoded && !block.corrupt && block.locations.empty();
  if (verdict.damaged()) return verdict;
  if (verdict.encoded) {
    verdict.degraded = verdict.decoded || block.stripe.margin < block.stripe.code.parity;
    verdict.lacking = verdict.decoded ? 1 : 0;
    return verdict;
  }
  const uint64_t all = block.locations.size();
  verdict.lacking = all < file.replication ? file.replication - all : 0;
  verdict.surplus = verdict.live > file.replication ? verdict.live - file.replication : 0;
  verdict.lacking_racks = all > 1 && racks.size() == 1 && cluster.racks > 1 ? 1 : 0;
  return verdict;
}

bool IsDamaged(const LocatedFile& file, const FsckCluster& cluster) {
  return std::any_of(file.blocks.begin(), file.blocks.end(),
                     [&](const LocatedBlock& block) { return JudgeBlock(file.status, block, cluster).damaged(); });
}

void FsckTally::AddFile(const LocatedFile& file, const FsckCluster& cluster) {
  ++files;
  bytes += file.status.length;
  bool damaged = false;
  for (const LocatedBlock& block : file.blocks) {
    const BlockVerdict verdict = JudgeBlock(file.status, block, cluster);
    ++blocks;
    replicas += block.locations.size();
    expected_replicas += verdict.encoded ? 1 : file.status.replication;
    if (verdict.encoded) {
      ++encoded;
      encoded_bytes += block.block.length;
      encoded_replicas += block.locations.size();
      degraded += verdict.degraded ? 1 : 0;
      decoded += verdict.decoded ? 1 : 0;
      undecodable += verdict.damaged() ? 1 : 0;
      margin = std::min<int>(margin, block.stripe.margin);
    }
    readable += verdict.damaged() ? 0 : 1;
    under += verdict.lacking > 0 ? 1 : 0;
    over += verdict.surplus > 0 ? 1 : 0;
    misplaced += verdict.lacking_racks > 0 ? 1 : 0;
    missing += verdict.missing ? 1 : 0;
    corrupt += verdict.corrupt ? 1 : 0;
    missing_bytes += verdict.missing ? block.block.length : 0;
    corrupt_bytes += verdict.corrupt ? block.block.length : 0;
    lacking_replicas += verdict.lacking;
    decommissioned += verdict.decommissioned;
    decommissioning += verdict.decommissioning;
    damaged = damaged || verdict.damaged();
  }
  damaged_files += damaged ? 1 : 0;
}

std::string FsckFileText(const LocatedFile& file, const FsckCluster& cluster, const FsckOptions& options,
                         const ReplicaDetails& details) {
  const FileStatus& status = file.status;
  const bool shown = options.files || options.blocks || (options.open_files && status.under_construction);
  std::string text, block_lines;
  FsckTally tally;
  tally.AddFile(file, cluster);
  if (shown) {
    text = status.path + " " + CountText(status.length) + " bytes, " + EncodingWords(file) +
           "replication=" + std::to_string(status.replication) + ", " + std::to_string(file.blocks.size()) + " block(s)" +
           (status.under_construction ? ", OPENFORWRITE" : "") + ": ";
  }
  const std::string before = shown ? "" : status.path + ": ";
  for (size_t i = 0; i < file.blocks.size(); ++i) {
    const LocatedBlock& block = file.blocks[i];
    const BlockVerdict verdict = JudgeBlock(status, block, cluster);
    const std::string name = BlockName(block.block);
    if (verdict.corrupt) text += (shown ? "\n" : "") + status.path + ": CORRUPT block " + name + "\n";
    if (verdict.degraded) text += before + DegradedLine(block, verdict);
    if (verdict.lacking > 0 && !verdict.encoded) {
      text += before + " Under replicated " + name + ". Target Replicas is " + std::to_string(status.replication) +
              " but found " + CountText(verdict.live) + " live replica(s), " + CountText(verdict.decommissioned) +
              " decommissioned replica(s), " + CountText(verdict.decommissioning) + " decommissioning replica(s).\n";
    }
    if (verdict.lacking_racks > 0) {
      text += before + " Replica placement policy is violated for " + name +
              ". Block should be additionally replicated on 1 more rack(s). Total number of racks in the cluster: " +
              CountText(cluster.racks) + "\n";
    }
    if (options.blocks) block_lines += BlockLine(i, block, verdict, options, details);
  }
  const auto sum = [&](const char* what, uint64_t count, uint64_t bytes) {
    if (count == 0) return;
    text += (shown ? " " : before) + std::string(what) + " " + CountText(count) + " blocks of total size " + CountText(bytes) +
            " B\n";
  };
  sum("MISSING", tally.missing, tally.missing_bytes);
  sum("CORRUPT", tally.corrupt, tally.corrupt_bytes);
  // The NameNode does not learn of a sync, so it may count 0 B for a block that had data.
  if (status.under_construction && !file.blocks.empty() && JudgeBlock(status, file.blocks.back(), cluster).damaged())
    text += status.path + ": the file is open, so that size lacks the bytes that were synced to its last block\n";
  if (shown && tally.damaged_files == 0 && tally.under == 0 && tally.misplaced == 0 && tally.degraded == 0) text += " OK\n";
  return text + block_lines + (block_lines.empty() ? "" : "\n");
}

void ToJson(const LocatedFile& file, const FsckCluster& cluster, JsonWriter& json) {
  json.Object([&] {
    json.Add("path", file.status.path, "length", file.status.length, "replication", file.status.replication);
    json.Add("under_construction", file.status.under_construction);
    json.Array("blocks", file.blocks, [&](const LocatedBlock& block) {
      const BlockVerdict verdict = JudgeBlock(file.status, block, cluster);
      json.Object([&] {
        json.Add("name", BlockName(block.block), "length", block.block.length, "missing", verdict.missing);
        json.Add("corrupt", verdict.corrupt, "missing_replicas", verdict.lacking);
        if (verdict.encoded) json.Object("stripe", [&] { AddStripe(block.stripe, json); });
        json.Array("locations", block.locations,
                   [&](const DataNodeInfo& node) { json.Object("address", AddressText(node), "rack", node.rack); });
      });
    });
  });
}

std::string FsckReportText(const FsckTally& tally, const FsckCluster& cluster, uint16_t default_replication) {
  const auto line = [](const std::string& name, const std::string& value) { return " " + name + ":\t" + value + "\n"; };
  const auto share = [&](uint64_t n, uint64_t whole) { return CountText(n) + (whole == 0 ? "" : ShareText(n, whole)); };
  std::string text = std::string("\nStatus: ") + (tally.is_healthy() ? "HEALTHY" : "CORRUPT") + "\n";
  text += line("Number of data-nodes", CountText(cluster.nodes)) + line("Number of racks", "\t" + CountText(cluster.racks));
  text += line("Total dirs", "\t\t" + CountText(tally.directories)) + line("Total symlinks", "\t" + CountText(tally.symlinks)) +
          "\nReplicated Blocks:\n";
  text +=
      line("Total size", CountText(tally.bytes) + " B" +
                             (tally.open_bytes == 0 ? "" : " (Total open files size: " + CountText(tally.open_bytes) + " B)"));
  text += line("Total files",
               CountText(tally.files) +
                   (tally.open_files == 0 ? "" : " (Files currently being written: " + CountText(tally.open_files) + ")"));
  text += line(
      "Total blocks (validated)",
      CountText(tally.blocks) + (tally.blocks == 0 ? "" : " (avg. block size " + CountText(tally.bytes / tally.blocks) + " B)") +
          (tally.open_blocks == 0 ? "" : " (Total open file blocks (not validated): " + CountText(tally.open_blocks) + ")"));
  if (!tally.is_healthy()) {
    text += "  ********************************\n  CORRUPT FILES:\t" + CountText(tally.damaged_files) + "\n";
    if (tally.missing > 0) {
      text +=
          "  MISSING BLOCKS:\t" + CountText(tally.missing) + "\n  MISSING SIZE:\t\t" + CountText(tally.missing_bytes) + " B\n";
    }
    if (tally.corrupt > 0) {
      text +=
          "  CORRUPT BLOCKS: \t" + CountText(tally.corrupt) + "\n  CORRUPT SIZE:\t\t" + CountText(tally.corrupt_bytes) + " B\n";
    }
    text += "  ********************************\n";
  }
  text += line("Minimally replicated blocks", share(tally.readable, tally.blocks));
  text += line("Over-replicated blocks", share(tally.over, tally.blocks));
  text += line("Under-replicated blocks", share(tally.under, tally.blocks));
  text += line("Mis-replicated blocks", "\t" + share(tally.misplaced, tally.blocks));
  text += line("Default replication factor", CountText(default_replication));
  const uint64_t replicated = tally.blocks - tally.encoded;
  const auto replicas = static_cast<float>(tally.replicas - tally.encoded_replicas);
  text += line("Average block replication",
               seqfile::FractionText(replicated == 0 ? 0.0F : replicas / static_cast<float>(replicated)));
  text += line("Missing blocks", "\t" + CountText(tally.missing)) + line("Corrupt blocks", "\t" + CountText(tally.corrupt));
  text += line("Missing replicas", "\t" + share(tally.lacking_replicas, tally.expected_replicas));
  if (tally.decommissioned > 0) text += line("DecommissionedReplicas", CountText(tally.decommissioned));
  if (tally.decommissioning > 0) text += line("DecommissioningReplicas", CountText(tally.decommissioning));
  return text + line("Blocks queued for replication", CountText(cluster.queued)) + EncodedBlocksText(tally);
}

void AddFsckReport(const FsckTally& tally, const FsckCluster& cluster, JsonWriter& json) {
  json.Add("healthy", tally.is_healthy(), "bytes", tally.bytes, "files", tally.files, "directories", tally.directories);
  json.Add("symlinks", tally.symlinks, "under_construction", tally.open_files, "blocks", tally.blocks);
  json.Add("minimally_replicated", tally.readable, "under_replicated", tally.under, "over_replicated", tally.over);
  json.Add("mis_replicated", tally.misplaced, "missing", tally.missing, "corrupt", tally.corrupt, "replicas", tally.replicas);
  json.Add("missing_replicas", tally.lacking_replicas, "data_nodes", cluster.nodes, "racks", cluster.racks);
  json.Add("pending_replication", cluster.queued);
  if (tally.encoded > 0) json.Object("encoded", [&] { AddEncodedBlocks(tally, json); });
}

std::string BlockReportText(const BlockReport& report) {
  const auto count = [&](ReplicaState state) {
    return CountText(static_cast<uint64_t>(std::count_if(report.replicas.begin(), report.replicas.end(),
                                                         [&](const auto& replica) { return replica.state == state; })));
  };
  const uint64_t live =
      static_cast<uint64_t>(std::count_if(report.replicas.begin(), report.replicas.end(), [](const auto& replica) {
        return replica.state == ReplicaState::kLive || replica.state == ReplicaState::kStale;
      }));
  std::string text = "Block Id: " + BlockName(report.block) + "\nBlock belongs to: " + report.path;
  text += "\nNo. of Expected Replica: " + std::to_string(report.replication) + "\nNo. of live Replica: " + CountText(live);
  text += "\nNo. of excess Replica: " + CountText(live > report.replication ? live - report.replication : 0);
  text += "\nNo. of stale Replica: " + count(ReplicaState::kStale);
  text += "\nNo. of decommissioned Replica: " + count(ReplicaState::kDecommissioned);
  text += "\nNo. of decommissioning Replica: " + count(ReplicaState::kDecommissioning);
  text += "\nNo. of corrupted Replica: " + count(ReplicaState::kCorrupt) + "\n";
  for (const auto& replica : report.replicas) {
    text += "Block replica on datanode/rack: " + (replica.node.name.empty() ? replica.node.host : replica.node.name) +
            replica.node.rack + " is " +
            (replica.state == ReplicaState::kLive ? "HEALTHY" : std::string(DetailText(replica.state))) + "\n";
  }
  return text + StripeMembersText(report);
}

void ToJson(const BlockReport& report, JsonWriter& json) {
  json.Object([&] {
    json.Add("name", BlockName(report.block), "path", report.path, "length", report.block.length);
    json.Add("replication", report.replication);
    json.Array("replicas", report.replicas, [&](const auto& replica) {
      json.Object("address", AddressText(replica.node), "rack", replica.node.rack, "state", DetailText(replica.state));
    });
    if (report.stripe.id != 0) json.Object("stripe", [&] { AddStripeMembers(report, json); });
  });
}

bool IsHealthy(const BlockReport& report) {
  if (report.stripe.id != 0 && report.stripe.margin >= 0) return true;
  return std::any_of(report.replicas.begin(), report.replicas.end(), [](const auto& replica) {
    return replica.state != ReplicaState::kDead && replica.state != ReplicaState::kCorrupt;
  });
}

}  // namespace tusk::dfs::shell
