// The MD5s are those of RFC 1321, and the ETag of the parts is the MD5 of their MD5s, as the Amazon S3 User Guide defines it.
#include "dfs/protocol/object_record.h"

#include <gtest/gtest.h>

namespace tusk::dfs {
namespace {

bool FitsRecord(std::string_view bytes, const std::string& lines) {
  const std::string record = "1\n" + lines + "\n3.7.9";
  const Result<bool> fits = HasEtagOf(ObjectRecord::Of(record), bytes.size(), [&bytes](uint64_t count) {
    EXPECT_LE(count, bytes.size());
    Md5 md5;
    md5.Add(std::as_bytes(std::span(bytes.data(), count)));
    bytes = bytes.substr(count);
    return md5.Finish();
  });
  return fits.value();
}

TEST(ObjectRecords, EndWithTheVersionOfTheirFile) {
  const std::string stored = "1\netag 00\n" + FileVersion(6, {BlockId(1042), Generation(1043)});
  const ObjectRecord record = ObjectRecord::Of(stored);
  EXPECT_EQ(record.fields, "1\netag 00\n");
  EXPECT_EQ(record.version, "6.1042.1043");
  EXPECT_TRUE(record.DescribesLength(6));
  EXPECT_FALSE(record.DescribesLength(61));
  EXPECT_EQ(FileVersion(0, {}), "0");
}

TEST(ObjectRecords, LoseTheIdsOfAnotherFile) {
  EXPECT_EQ(ObjectRecord::Of("1\netag 00\n6.1042.1043").Unbound(), "1\netag 00\n6.0.0");
  for (const std::string_view same : {"1\netag 00\n6.0.0", "1\netag 00\n0", "1\nimplied 1\nd123", "2\nlater\n6.1.1", "6.1.1", ""})
    EXPECT_EQ(ObjectRecord::Of(same).Unbound(), same);
}

TEST(ObjectRecords, FitOnlyTheBytesThatHaveTheirEtag) {
  EXPECT_TRUE(FitsRecord("abc", "etag 900150983cd24fb0d6963f7d28e17f72\ncontent-type a/b"));
  EXPECT_TRUE(FitsRecord("", "etag d41d8cd98f00b204e9800998ecf8427e"));
  EXPECT_FALSE(FitsRecord("abd", "etag 900150983cd24fb0d6963f7d28e17f72"));
  EXPECT_FALSE(FitsRecord("abc", "x-amz-meta-etag 900150983cd24fb0d6963f7d28e17f72"));
}

TEST(ObjectRecords, OfAnUploadFitOnlyWithTheSizesOfItsParts) {
  const std::string etag = "etag 63201b10c134a9f9343fef20eea67ece-3";
  EXPECT_TRUE(FitsRecord("abcabca", etag + "\nparts 3*2 1*1"));
  EXPECT_FALSE(FitsRecord("abcabcb", etag + "\nparts 3*2 1*1"));
  EXPECT_FALSE(FitsRecord("abcabca", etag));
  for (const char* parts : {"1*1 3*2", "3*2", "3*3", "3*2 1", "3*2 1*0", "3*2 1*1 0*99999999999", "9223372036854775808*2 7*1"})
    EXPECT_FALSE(FitsRecord("abcabca", etag + "\nparts " + parts)) << parts;
}

}  // namespace
}  // namespace tusk::dfs
