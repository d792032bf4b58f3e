// The manifest of a backup: when it was taken, and the size and checksum of each of its files (docs/developing/formats/backup.md).
//
// Errors: kCorruption for a damaged manifest or file; kUnimplemented for a later format.
// Thread: any. Checksum and Verify block on the disk.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "common/storage/disk.h"

namespace tusk::cluster::backup {

struct ManifestFile {
  std::string name;  // lower-case letters and dots, so never a path
  uint64_t bytes = 0;
  uint32_t crc = 0;
  bool operator==(const ManifestFile&) const = default;
};

struct Manifest {
  int64_t created_ms = 0;
  std::vector<ManifestFile> files;
  bool Has(std::string_view name) const;
  bool operator==(const Manifest&) const = default;
};

inline constexpr uint64_t kMaxManifestBytes = 64 << 10;

std::string ManifestText(const Manifest& manifest);
// `path` is for messages.
Result<Manifest> ParseManifest(std::string_view text, const std::string& path);

Result<ManifestFile> Checksum(storage::Disk& disk, const std::string& directory, const std::string& name);
// Reads the file to its end and compares it with what the manifest says.
Status Verify(storage::Disk& disk, const std::string& directory, const ManifestFile& expected);

}  // namespace tusk::cluster::backup
