#include "mapreduce/distcp/digest.h"

#include <gtest/gtest.h>

#include "common/base/units.h"

namespace tusk::mr::distcp {
namespace {

Digest DigestInParts(std::string_view bytes, uint64_t block_size, size_t part) {
  Digester digester(block_size);
  for (size_t at = 0; at < bytes.size(); at += part) {
    const std::string_view piece = bytes.substr(at, part);
    EXPECT_TRUE(digester.Add(std::as_bytes(std::span(piece))).ok());
  }
  return *digester.Finish();
}

// The expected values are those of HDFS 3.4.3 for the same files.
TEST(DistCpDigest, IsHdfsChecksumHoweverTheBytesArrive) {
  const std::string bytes(2 * kMiB + 1000, 'x');
  EXPECT_EQ(*DigestInParts("", kMiB, 1).HdfsChecksum(kMiB), "00000000000000000000000070bc8f4b72a86921468bf8e8441dce51");
  EXPECT_EQ(*DigestInParts(bytes, 4 * kMiB, 777).HdfsChecksum(4 * kMiB),
            "00000200000000000000000093088586c1a0b37622c0e986f7e1c3de");
  Digest chunks = DigestInParts(bytes.substr(0, kMiB), kMiB, 70'001);
  chunks.Append(DigestInParts(bytes.substr(kMiB), kMiB, bytes.size()));
  EXPECT_EQ(*chunks.HdfsChecksum(kMiB), "0000020000000000000008005699b7874158fb80e8a93f3899016c90");
  EXPECT_EQ(chunks, DigestInParts(bytes, kMiB, 4096));
}

}  // namespace
}  // namespace tusk::mr::distcp
