// Keys as paths, the records of objects, and the completion of uploads.
#include <gmock/gmock.h>

#include "common/text/base64.h"
#include "dfs/s3/store/completion.h"
#include "dfs/s3/store/names.h"
#include "dfs/s3/wire/errors.h"

namespace tusk::dfs::s3gateway {
namespace {

VersionedFile FileWithRecord(const Record& record, uint64_t length = 3) {
  VersionedFile file{{}, "3.1.1", EncodeRecord(record) + "3.1.1", true};
  file.status.length = length;
  return file;
}

TEST(S3Names, AreNeverNormalized) {
  EXPECT_EQ(*PathOfKey("/b", "a b/10:00/"), "/b/a b/10\uF03A00");
  EXPECT_EQ(*PathOfKey("/b", "file._COPYING_"), "/b/file._COPYING_");
  for (const std::string key : {"/a", "a//b", "a//", "/", "a/./b", "../other/a", "a/..", "\uF03A", "\xFF", ".tusk-uploads/1",
                                "a.0123456789abcdef._COPYING_"})
    EXPECT_EQ(ErrorCodeOf(PathOfKey("/b", key).status()).name, "InvalidArgument") << key;
  EXPECT_EQ(ErrorCodeOf(PathOfKey("/b", std::string(256, 'a')).status()).name, "KeyTooLongError");
  for (const char* bucket : {"..", "...", "a/b", "ab", "Big", "-ab", "10.0.0.1"}) EXPECT_FALSE(IsBucketName(bucket)) << bucket;
}

TEST(S3Records, LoseWhatDependsOnTheContentWhenThatChanges) {
  const Record written{
      {{"content-type", "text/csv"}, {"x-amz-meta-md5", "a b"}}, "abc", FindChecksum("crc32"), false, "y/Q5Jg=="};
  VersionedFile file = FileWithRecord(written);
  EXPECT_EQ(EncodeRecord(RecordOf(file)), EncodeRecord(written));
  file.version = "4.1.2";
  const Record outdated = RecordOf(file);
  EXPECT_THAT(outdated.etag, ::testing::MatchesRegex("[0-9a-f]{32}-1"));
  EXPECT_EQ(outdated.headers, (Fields{{"content-type", "text/csv"}}));
  EXPECT_EQ(outdated.algorithm, nullptr);
  file.version = "4.1.3";
  EXPECT_NE(RecordOf(file).etag, outdated.etag);
}

TEST(S3Records, GiveNoOtherHeadersThanAPutCanStore) {
  EXPECT_THAT(RecordOf(FileWithRecord({{{"set-cookie", "a"}, {"content-length", "1"}}})).headers, ::testing::IsEmpty());
}

TEST(S3Records, OfADirectoryMakeItAnObjectOnlyIfItWasPutOrIsEmpty) {
  const auto is_object = [](const Record& record, uint32_t children, const std::string& version = "3.1.1") {
    VersionedFile directory = FileWithRecord(record);
    directory.status.is_directory = true;
    directory.status.children = children;
    directory.version = version;
    return IsObject(directory, RecordOf(directory));
  };
  EXPECT_TRUE(is_object({.etag = "abc"}, 1, "changed"));
  EXPECT_TRUE(is_object({}, 0));
  EXPECT_FALSE(is_object({}, 1));
  EXPECT_FALSE(is_object({.is_implied = true}, 0));
  EXPECT_FALSE(is_object({.is_implied = true}, 0, "changed"));
  EXPECT_FALSE(is_object({.is_kept = true}, 0));
}

TEST(S3Parts, AreFoundByTheirNumbers) {
  const std::string sizes = EncodePartSizes({8, 8, 8, 3});
  EXPECT_EQ(sizes, "8*3 3*1");
  EXPECT_EQ(FindPart(sizes, 27, 2)->range, (ByteRange{8, 8}));
  EXPECT_EQ(FindPart(sizes, 27, 4)->range, (ByteRange{24, 3}));
  EXPECT_EQ(FindPart(sizes, 27, 5)->range, std::nullopt);
  EXPECT_FALSE(FindPart(sizes, 26, 1));
}

TEST(S3Completion, RefusesPartsThatAreMissingChangedOrSmall) {
  const StoredParts stored = {
      {1, FileWithRecord({.etag = "aa"}, 5 << 20)}, {2, FileWithRecord({.etag = "bb"})}, {3, FileWithRecord({.etag = "cc"})}};
  const auto error = [&](const std::vector<ListedPart>& listed) {
    const Result<Record> object = RecordOfCompletion({}, {}, listed, stored);
    return object.ok() ? "" : ErrorCodeOf(object.status()).name;
  };
  EXPECT_EQ(error({{1, "aa"}, {3, "cc"}}), "");
  EXPECT_EQ(error({{1, "aa"}, {4, "cc"}}), "InvalidPart");
  EXPECT_EQ(error({{1, "ab"}}), "InvalidPart");
  EXPECT_EQ(error({{1, "aa", {{"x-amz-checksum-crc32", "y/Q5Jg=="}}}}), "InvalidPart");
  EXPECT_EQ(error({{2, "bb"}, {3, "cc"}}), "EntityTooSmall");
}

TEST(S3Completion, KeepsTheChecksumsOfThePartsIfTheyFitIntoAnAttribute) {
  const ChecksumNames* const sha256 = FindChecksum("SHA256");
  StoredParts stored;
  std::vector<ListedPart> listed;
  std::vector<std::string> checksums;
  for (uint64_t number = 1; number <= 400; ++number) {
    checksums.push_back(text::ToBase64(Digest::Of(Algorithm::kSha256, std::to_string(number))));
    stored[number] = FileWithRecord({.etag = "aa", .algorithm = sha256, .checksum = checksums.back()}, 5 << 20);
    listed.push_back({number, "aa"});
    if (number < 300) continue;
    const VersionedFile object =
        FileWithRecord(*RecordOfCompletion({}, {.algorithm = sha256, .is_composite = true}, listed, stored));
    EXPECT_LT(kRecordXattr.size() + object.xattr.size(), kMaxXattrBytes);
    const std::vector<std::string> kept = PartChecksumsOf(RecordOf(object));
    EXPECT_TRUE(kept == checksums || (number > 350 && kept.empty())) << number;
  }
}

}  // namespace
}  // namespace tusk::dfs::s3gateway
