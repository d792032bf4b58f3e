// Decides whether a file has certain bytes, by its checksum where that is possible, and otherwise by reading it.
//
// An HDFS checksum that is equal proves equal bytes. One that differs proves nothing: the file may be encrypted, erasure coded,
// concatenated from short blocks, or have another type of CRC. Such a file is read, and so is one that is still being written.
// Thread: any; calls block.
#pragma once

#include <functional>

#include "mapreduce/distcp/digest.h"
#include "mapreduce/distcp/store.h"

namespace tusk::mr::distcp {

// Is told of bytes that were read. It may wait, to limit the bandwidth, and its error ends the read.
using Meter = std::function<Status(uint64_t bytes)>;

// A file with the store that has it.
struct StoredFile {
  Store& store;
  const FileStatus& status;

  // Returns the block size for a Digester whose result is to be compared with this file.
  uint64_t DigestBlockSize() const { return store.HasCompositeChecksum() ? 0 : status.block_size; }
};

// Returns what the store reports, if it can.
std::optional<Digest> CompositeChecksum(const StoredFile& file);
Result<Digest> ReadDigest(const StoredFile& file, uint64_t offset, uint64_t length, uint64_t block_size, const Meter& meter);
// Returns the digest of a whole file for this block size. It reads the file only if the store's checksum is not enough.
Result<Digest> DigestOfFile(const StoredFile& file, uint64_t block_size, const Meter& meter);

enum class Extent { kWholeFile, kPrefix };
// `digest` was computed with file.DigestBlockSize().
Result<bool> HasDigest(const StoredFile& file, const Digest& digest, Extent extent, const Meter& meter);

Result<bool> HaveSameBytes(const StoredFile& source, const StoredFile& target, const Meter& meter);
// Whether the source, which is longer, begins with the bytes of the target.
Result<bool> BeginsWith(const StoredFile& source, const StoredFile& target, const Meter& meter);

}  // namespace tusk::mr::distcp
