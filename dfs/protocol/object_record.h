// How the record of an S3 object is bound to its bytes (docs/developing/formats/s3.md). The record has the object's ETag and
// metadata, and ends with the version of the file that it describes. It counts only while the file has that version.
//
// Any user can write the attribute, so these functions take any text.
// Thread: pure functions.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>

#include "common/base/result.h"
#include "dfs/protocol/md5_checksum.h"
#include "dfs/protocol/types.h"

namespace tusk::dfs {

inline constexpr std::string_view kObjectRecordXattr = "user.tusk.s3";

// In one cluster, two files with the same version have the same bytes. `last` has no id if the file has no block.
std::string FileVersion(uint64_t length, const Block& last);

// The parts of a record. A text of another format has only fields.
struct ObjectRecord {
  std::string_view fields, version;

  static ObjectRecord Of(std::string_view text);
  bool DescribesLength(uint64_t length) const;
  // Returns the record with a version that only an empty file can have, and only if the record is of one. The ids in another
  // file's version could be those of any file in another cluster.
  std::string Unbound() const;
};

// Returns the MD5 of the next so many bytes of a file.
using HashNextBytes = std::function<Result<Md5Sum>(uint64_t bytes)>;
// Returns whether the bytes of a file have the record's ETag. That of a multipart upload needs the sizes of its parts.
Result<bool> HasEtagOf(const ObjectRecord& record, uint64_t length, const HashNextBytes& hash_next);

}  // namespace tusk::dfs
