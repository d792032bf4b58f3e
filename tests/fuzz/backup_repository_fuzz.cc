// The index of a backup, and what a client of S3 reads. An index that is accepted is written back the same, and its reads cover
// its files. A listing that is cut off is never accepted.
#include <glog/logging.h>

#include "cluster/backup/full/plan.h"
#include "common/base/field_codec.h"
#include "common/s3/replies.h"
#include "tests/fuzz/seeds.h"

namespace tusk::fuzz {
namespace {

namespace backup = cluster::backup;

void CheckIndex(std::string_view bytes) {
  // The input has no checksum, which would stop almost every mutation.
  const auto fields = DecodeFields<backup::Index>(bytes);
  const auto index = backup::DecodeIndex(fields ? EncodeIndex(*fields) : std::string(bytes));
  if (!index.ok()) return;
  CHECK_EQ(EncodeIndex(*backup::DecodeIndex(EncodeIndex(*index))), EncodeIndex(*index));
  std::vector<backup::Piece> pieces;
  uint64_t unread = 0;
  for (const backup::Entry& entry : index->entries) {
    unread += entry.length;
    for (const backup::StoredBlock& block : entry.blocks) pieces.push_back({entry.path, 0, block.extents});
  }
  for (const backup::Batch& batch : PlanReads(pieces)) unread -= BytesOf(batch);
  CHECK_EQ(unread, 0u);
}

}  // namespace

std::vector<std::string> Seeds() {
  backup::Index index;
  index.entries.resize(2);
  index.entries[0].path = "/";
  index.entries[0].xattrs = {{{"user.a", "b"}}};
  index.entries[1].path = "/file";
  index.entries[1].length = 12;
  index.entries[1].blocks = {{{dfs::BlockId(1), dfs::Generation(2), 5}}, {{dfs::BlockId(2), dfs::Generation(2), 7}}};
  PlanPacks(1, "", &index);
  CHECK(backup::DecodeIndex(EncodeIndex(index)).ok());
  const std::string listing =
      "<ListBucketResult><EncodingType>url</EncodingType><IsTruncated>false</IsTruncated><Contents><Key>a%20b</Key><Size>3</Size>"
      "<LastModified>2026-01-02T03:04:05.000Z</LastModified></Contents></ListBucketResult>";
  CHECK(s3::ParseListing(listing).ok());
  return {EncodeFields(index), listing, "<Error><Code>SlowDown</Code></Error>",
          "[default]\naws_access_key_id=a\naws_secret_access_key=b\n"};
}

}  // namespace tusk::fuzz

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  namespace s3 = tusk::s3;
  const std::string_view bytes = tusk::fuzz::View(data, size);
  tusk::fuzz::CheckIndex(bytes);
  if (s3::ParseListing(bytes).ok()) CHECK(!s3::ParseListing(bytes.substr(0, bytes.rfind('>'))).ok());
  CHECK(!s3::StatusOf({500, {}, std::string(bytes)}).ok());
  if (const auto account = s3::ParseCredentials(bytes, "default"); account.ok())
    CHECK_EQ(account->access_key.find_first_of("\r\n"), std::string::npos);
  return 0;
}
