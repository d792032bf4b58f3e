// Checksums of bytes that pass by, in the forms in which file systems report them.
//
// HDFS's checksum depends on where a file's blocks end, so two equal files may have different ones. A copy therefore computes
// what each side must report for the bytes that were transferred, and never compares one side's checksum with the other's.
// Thread: one for each Digester.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "dfs/protocol/md5_checksum.h"

namespace tusk::mr::distcp {

struct Digest {
  uint64_t length = 0;
  uint32_t crc32c = 0;
  // The MD5 of each block's CRCs, if the Digester had a block size.
  std::vector<dfs::Md5Sum> blocks = {};

  // Adds the digest of the bytes that follow. The blocks are right only if this digest ends where a block does.
  void Append(const Digest& next);
  // Returns what HDFS reports with its default chunks, in hexadecimal.
  Result<std::string> HdfsChecksum(uint64_t block_size) const;
  bool operator==(const Digest&) const = default;
};

class Digester {
 public:
  // With a block size of 0, only the CRC32C is computed.
  explicit Digester(uint64_t block_size) : block_size_(block_size) {}

  Status Add(std::span<const std::byte> bytes);
  Result<Digest> Finish();

 private:
  Status FinishBlock();

  const uint64_t block_size_;
  Digest digest_;
  std::optional<dfs::Md5OfCrcs> block_;
};

}  // namespace tusk::mr::distcp
