#include "tests/faults/simulation/stripes/owed_files.h"

#include <algorithm>
#include <span>

#include "common/base/try.h"
#include "common/storage/crc32c.h"

namespace tusk::sim {
namespace {

// These return whether the answer is what is owed.
Result<bool> CompareWhole(dfs::FileSystem& fs, const std::string& path, const std::string& owed) {
  TUSK_ASSIGN(const std::string read, dfs::ReadWholeFile(fs, path, 2 * owed.size() + 1));
  return read == owed;
}

Result<bool> CompareRanges(dfs::FileSystem& fs, const std::string& path, const std::string& owed, Random& random) {
  TUSK_ASSIGN(const auto in, fs.Open(path));
  for (int i = 0; i < 2; ++i) {
    const uint64_t offset = random.Below(owed.size() + 1);
    std::string read(1 + random.Below(random.OneIn(2) ? 600 : 6000), '\0');
    const std::string expected = owed.substr(offset, read.size());
    TUSK_ASSIGN(const size_t bytes, in->ReadAt(offset, std::as_writable_bytes(std::span(read))));
    if (read.substr(0, bytes) != expected) return false;
  }
  return true;
}

Result<bool> CompareChecksum(dfs::FileSystem& fs, const std::string& path, const std::string& owed) {
  TUSK_ASSIGN(const dfs::FileChecksum checksum, fs.Checksum(path));
  return checksum.length == owed.size() && checksum.crc32c == storage::Crc32c(owed.data(), owed.size());
}

}  // namespace

dfs::ErasurePolicy OwedFiles::PolicyOf(const std::string& path) const {
  dfs::ErasurePolicy nearest;
  for (const auto& [directory, code] : policies) {  // A directory comes before those below it.
    if (path == directory || path.starts_with(directory + "/")) nearest = {code, directory};
  }
  return nearest;
}

ReadOutcome ReadAndCompare(dfs::FileSystem& fs, const std::string& path, const std::string& owed, ReadKind kind, Random& random) {
  const Result<bool> is_same = kind == ReadKind::kWhole    ? CompareWhole(fs, path, owed)
                               : kind == ReadKind::kRanges ? CompareRanges(fs, path, owed, random)
                                                           : CompareChecksum(fs, path, owed);
  if (!is_same.ok()) return {is_same.status()};
  if (*is_same) return {};
  return {Corruption(path + (kind == ReadKind::kChecksum ? " has a wrong checksum" : " has wrong bytes")), true};
}

}  // namespace tusk::sim
