// The index of a backup, and what a client of S3 reads. An index that is accepted is written back the same, and its reads cover
// its files. A listing that is cut off is never accepted.
#include <glog/logging.h>

#include "cluster/backup/full/origin.h"
#include "cluster/backup/full/plan.h"
#include "common/base/field_codec.h"
#include "common/s3/replies.h"
#include "common/storage/crc32c.h"
#include "tests/fuzz/seeds.h"

namespace tusk::fuzz {
namespace {

namespace backup = cluster::backup;

void CheckIndex(std::string_view bytes) {
  // The input has no checksum, which would stop almost every mutation.
  std::string first_format = "tusk-backup-index 1\n" + std::string(bytes);
  AppendBigEndian32(storage::Crc32c(first_format.data(), first_format.size()), &first_format);
  if (const auto index = backup::DecodeIndex(first_format, {}, "index"); index.ok())
    CHECK(backup::DecodeSegment(EncodeSegment(index->inner_segment), true).ok());
  if (const auto fields = DecodeFields<backup::Index>(bytes); fields && fields->segments > 0)
    CHECK_EQ(EncodeFields(*backup::DecodeIndex(EncodeIndex(*fields, {}, "index"), {}, "index")), EncodeFields(*fields));
  if (const auto origin = backup::ParseOrigin(bytes)) CHECK_EQ(OriginText(*origin), bytes);
}

void CheckSeal(std::string_view bytes) {
  backup::Unsealer unsealer;
  std::string with_crc(bytes);
  AppendBigEndian32(storage::Crc32c(bytes.data(), bytes.size()), &with_crc);
  if (const auto opened = unsealer.Open({}, "", with_crc, 1 << 16)) CHECK_LE(opened->size(), 1u << 16);
  const backup::Key key{std::string(32, 'k')};
  CHECK(!unsealer.Open(key, "a", bytes, 1 << 16));
  std::string sealed;
  AppendSealed(key, "a", bytes, &sealed);
  CHECK(unsealer.Open(key, "a", sealed, bytes.size()) == bytes);
}

void CheckSegment(std::string_view bytes) {
  const auto segment = backup::DecodeSegment(bytes, true);
  if (!segment.ok()) return;
  CHECK_EQ(EncodeSegment(*backup::DecodeSegment(EncodeSegment(*segment), true)), EncodeSegment(*segment));
  std::vector<backup::Piece> pieces;
  uint64_t unread = 0;
  for (const backup::Entry& entry : *segment) {
    if (entry.is_lost) continue;
    unread += entry.length;
    for (const backup::StoredBlock& block : entry.blocks) pieces.push_back({entry.path, block.extents});
  }
  for (const backup::Batch& batch : PlanReads(pieces)) unread -= BytesOf(batch);
  CHECK_EQ(unread, 0u);
}

}  // namespace

std::vector<std::string> Seeds() {
  backup::Segment segment(2);
  segment[0].path = "/";
  segment[0].xattrs = {{{"user.a", "b"}}};
  segment[1].path = "/file";
  segment[1].length = 12;
  segment[1].blocks = {{{dfs::BlockId(1), dfs::Generation(2), 5}}, {{dfs::BlockId(2), dfs::Generation(2), 7}}};
  CHECK(PlanPacks(1, "", backup::StoredExtents(), &segment).ok());
  CHECK(backup::DecodeSegment(EncodeSegment(segment), true).ok());
  backup::Index index{.revoked = {"a"}, .streams = {{"b", "c"}}};
  backup::IndexTally tally;
  tally.Add(segment);
  tally.WriteTo(&index);
  std::string compressed;
  backup::AppendSealed({}, "", std::string(500, 'a'), &compressed);
  compressed.resize(compressed.size() - 4);
  // The cluster, the next inode, and a root without attributes.
  const std::string first_format = std::string("\1\2\1\1/\1\1") + std::string(16, '\0');
  const std::string listing =
      "<ListBucketResult><EncodingType>url</EncodingType><IsTruncated>false</IsTruncated><Contents><Key>a%20b</Key><Size>3</Size>"
      "<LastModified>2026-01-02T03:04:05.000Z</LastModified></Contents></ListBucketResult>";
  CHECK(s3::ParseListing(listing).ok());
  return {EncodeSegment(segment),
          EncodeFields(index),
          compressed,
          first_format,
          backup::OriginText({"hdfs://a", 1, 2, "ab"}),
          listing,
          "<Error><Code>SlowDown</Code></Error>",
          "[default]\naws_access_key_id=a\naws_secret_access_key=b\n"};
}

}  // namespace tusk::fuzz

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  namespace s3 = tusk::s3;
  const std::string_view bytes = tusk::fuzz::View(data, size);
  tusk::fuzz::CheckIndex(bytes);
  tusk::fuzz::CheckSeal(bytes);
  tusk::fuzz::CheckSegment(bytes);
  if (s3::ParseListing(bytes).ok()) CHECK(!s3::ParseListing(bytes.substr(0, bytes.rfind('>'))).ok());
  CHECK(!s3::StatusOf({500, {}, std::string(bytes)}).ok());
  if (const auto account = s3::ParseCredentials(bytes, "default"); account.ok())
    CHECK_EQ(account->access_key.find_first_of("\r\n"), std::string::npos);
  return 0;
}
