// What the gateway stores in the attribute user.tusk.s3 of a file or directory (docs/developing/formats/s3.md).
//
// The attribute ends with the version that the file had when it was written. If another client changes the file, the versions
// differ, and the ETag, the checksum and the user's metadata no longer count. Any user can write the attribute, so it is not trusted.
// Thread: values and pure functions.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "dfs/client/versioned_listing.h"
#include "dfs/protocol/atomic_change.h"
#include "dfs/protocol/object_record.h"
#include "dfs/s3/wire/conditions.h"
#include "dfs/s3/wire/payload.h"

namespace tusk::dfs::s3gateway {

inline constexpr std::string_view kRecordXattr = kObjectRecordXattr;

struct Record {
  // The headers that a put stores and a get returns: Content-Type and its like, and x-amz-meta-*.
  Fields headers{};
  // A directory has one if its key was put.
  std::string etag{};
  // Of an upload in progress, these are what the object will have.
  const ChecksumNames* algorithm = nullptr;
  bool is_composite = false;
  // This is in base64.
  std::string checksum{};
  // The upload that has made the object, and the sizes of its parts, such as "8388608*12 100*1". They are left out if too long.
  std::string upload{}, parts{};
  // The digests of the parts' checksums, one after the other, in base64. They are left out if too long.
  std::string part_checksums{};
  // The key for which an upload in progress is.
  std::string key{};
  // The directory was made only because an object lies in it, and nobody has changed it.
  bool is_implied = false;
  // Somebody has made or changed the directory, so it is not removed. It is an object only if it has an ETag.
  bool is_kept = false;

  bool is_only_prefix() const { return is_implied || (is_kept && etag.empty()); }
};

// Returns the headers of a request that an object keeps. MetadataTooLarge, InvalidArgument.
Result<Fields> StoredHeadersOf(const S3Request& request);
Record RecordOfContent(Fields headers, const ContentSums& sums);
std::string_view ChecksumTypeOf(const Record& record);

std::string EncodeRecord(const Record& record);
AttributeChange WriteRecord(const std::string& path, const Record& record);
// A file without a valid ETag gets one that follows from its identity and version. It ends with -1, as that of an
// upload with one part does, so that nobody takes it for an MD5.
Record RecordOf(const VersionedFile& file);

// A directory is an object of no bytes if its key was put, or if it is empty and neither implied nor kept.
bool IsObject(const VersionedFile& file, const Record& record);

// Returns the checksums of the object's parts in base64, or none if the record lacks them.
std::vector<std::string> PartChecksumsOf(const Record& record);
std::string EncodePartSizes(const std::vector<uint64_t>& sizes);
struct PartOfObject {
  // This is missing if the object has fewer parts.
  std::optional<ByteRange> range;
  uint64_t parts = 0;
};
// Returns none if the text is not that of parts with `length` bytes in all.
std::optional<PartOfObject> FindPart(std::string_view sizes, uint64_t length, uint64_t number);

}  // namespace tusk::dfs::s3gateway
