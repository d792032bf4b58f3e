#include "dfs/webhdfs/file_json.h"

#include <array>
#include <cstdio>

#include "dfs/protocol/path.h"

namespace tusk::dfs::webhdfs {
namespace {

constexpr size_t kChecksumBytes = 28;  // of HDFS's MD5-of-MD5-of-CRC

std::string DataAddress(const DataNodeInfo& node) { return node.host + ":" + std::to_string(node.data_port); }
std::string_view StorageName(const DataNodeInfo& node) { return Name(node.storage); }

// A decoder has no locality to offer, but clients take a block without nodes for lost.
const std::vector<DataNodeInfo>& ServingNodes(const LocatedBlock& block) {
  return block.locations.empty() ? block.decoders : block.locations;
}

void BlockToJson(const LocatedBlock& block, JsonWriter& json) {
  const auto& nodes = ServingNodes(block);
  json.Object([&] {
    json.Array("hosts", nodes, &DataNodeInfo::host);
    json.Array("names", nodes, DataAddress);
    json.Array("topologyPaths", nodes, [](const DataNodeInfo& node) { return node.rack + "/" + DataAddress(node); });
    json.Add("cachedHosts", RawJson{"[]"});
    json.Array("storageTypes", nodes, StorageName);
    json.Add("offset", block.offset, "length", block.block.length, "corrupt", block.corrupt);
    if (block.stripe.id == 0) return;
    json.Object("stripe", [&] {
      json.Add("policy", Name(block.stripe.code), "margin", int{block.stripe.margin});
      json.Add("decoded", block.locations.empty() && !block.decoders.empty());
    });
  });
}

// What only HDFS's own DataNodes have, as their ports for other protocols, is 0, and the token the empty one that HDFS gives
// without security: its blocks are read here, with OPEN.
void LocatedBlockToJson(const LocatedBlock& block, JsonWriter& json) {
  json.Object([&] {
    json.Object("block", [&] {
      json.Add("blockId", block.block.id.value(), "blockPoolId", "tusk", "generationStamp", block.block.generation.value(),
               "numBytes", block.block.length);
    });
    json.Object("blockToken", [&] { json.Add("urlString", "AAAAAA"); });
    json.Add("cachedLocations", RawJson{"[]"}, "isCorrupt", block.corrupt);
    json.Array("locations", ServingNodes(block), [&](const DataNodeInfo& node) {
      json.Object("adminState", "NORMAL", "hostName", node.name, "infoPort", node.http_port, "ipAddr", node.host, "ipcPort", 0,
                  "name", DataAddress(node), "networkLocation", node.rack, "storageID", std::to_string(node.id.value()),
                  "xferPort", node.data_port);
    });
    json.Add("startOffset", block.offset);
    json.Array("storageTypes", ServingNodes(block), StorageName);
  });
}

}  // namespace

std::string OctalText(uint16_t mode) {
  std::array<char, 8> text{};
  std::snprintf(text.data(), text.size(), "%o", mode & 07777u);
  return text.data();
}

void ToJson(const FileStatus& file, std::string_view path_suffix, JsonWriter& json, bool snapshots) {
  json.Object([&] {
    json.Add("accessTime", file.accessed_ms);
    if (file.has_acl) json.Add("aclBit", true);
    json.Add("blockSize", file.block_size, "childrenNum", file.children, "fileId", file.inode.value(), "group", file.group);
    json.Add("length", file.length, "modificationTime", file.modified_ms, "owner", file.owner, "pathSuffix", path_suffix);
    json.Add("permission", OctalText(file.mode), "replication", file.replication);
    if (snapshots) json.Add("snapshotEnabled", true);
    json.Add("storagePolicy", file.storage_policy);
    json.AddUnlessEmpty("symlink", file.symlink);
    json.Add("type", file.is_directory ? "DIRECTORY" : file.symlink.empty() ? "FILE" : "SYMLINK");
  });
}

void TrashRootToJson(const FileStatus& file, JsonWriter& json) {
  json.Object("access_time", file.accessed_ms, "block_replication", 0, "blocksize", 0, "group", file.group, "isdir", true,
              "length", 0, "modification_time", file.modified_ms, "owner", file.owner, "path", file.path, "permission",
              OctalText(file.mode));
}

std::string ContentSummaryJson(const ContentSummary& summary) {
  const std::string_view coding = summary.directories == 0 ? "Replicated" : "";  // as HDFS calls what is not coded
  return NamedJson("ContentSummary", "directoryCount", summary.directories, "ecPolicy", coding, "fileCount", summary.files,
                   "length", summary.length, "quota", summary.quota, "spaceConsumed", summary.space_consumed, "spaceQuota",
                   summary.space_quota, "typeQuota", RawJson{"{}"});
}

std::string QuotaUsageJson(const ContentSummary& summary) {
  return NamedJson("QuotaUsage", "fileAndDirectoryCount", summary.files + summary.directories, "quota", summary.quota,
                   "spaceConsumed", summary.space_consumed, "spaceQuota", summary.space_quota, "typeQuota", RawJson{"{}"});
}

std::string FileChecksumJson(const FileChecksum& checksum) {
  return NamedJson("FileChecksum", "algorithm", checksum.algorithm, "bytes", checksum.hdfs, "length", kChecksumBytes);
}

std::string LocatedBlocksJson(const LocatedFile& file) {
  const bool has_last = !file.blocks.empty() && file.blocks.back().offset + file.blocks.back().block.length == file.status.length;
  const bool open = file.status.under_construction;
  return NamedJson("LocatedBlocks", [&](JsonWriter& json) {
    json.Add("fileLength", file.status.length, "isLastBlockComplete", !open, "isUnderConstruction", open);
    json.Add("lastLocatedBlock", [&] { has_last ? LocatedBlockToJson(file.blocks.back(), json) : json.Value(kJsonNull); });
    json.Array("locatedBlocks", file.blocks, [&](const LocatedBlock& block) { LocatedBlockToJson(block, json); });
  });
}

std::string BlockLocationsJson(const LocatedFile& file) {
  return NamedJson("BlockLocations", [&](JsonWriter& json) {
    json.Array("BlockLocation", file.blocks, [&](const LocatedBlock& block) { BlockToJson(block, json); });
  });
}

}  // namespace tusk::dfs::webhdfs
