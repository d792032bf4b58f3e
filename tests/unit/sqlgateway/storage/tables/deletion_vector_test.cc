#include "sqlgateway/storage/tables/deletion_vector.h"

#include <gtest/gtest.h>

#include <boost/crc.hpp>
#include <boost/endian/conversion.hpp>

#include "common/base/byte_codec.h"
#include "sqlgateway/storage/tables/deletion_vector_writer.h"

namespace tusk::sql::tables {
namespace {

// The examples of the Delta protocol.
constexpr char kInline[] =
    R"({"storageType":"i","pathOrInlineDv":"wi5b=000010000siXQKl0rr91000f55c8Xg0@@D72lkbi5=-{L","sizeInBytes":40,"cardinality":6})";
constexpr char kPortable[] =  // the same rows as others write them
    R"({"storageType":"i","pathOrInlineDv":"^Bg9^0rr910000000000iXQKl0rr91000f55c8Xg0@@D72lkbi5=-{L","sizeInBytes":44,"cardinality":6})";
constexpr char kRelative[] =
    R"({"storageType":"u","pathOrInlineDv":"ab^-aqEH.-t@S}K{vb[*k^","offset":4,"sizeInBytes":40,"cardinality":6})";
constexpr char kAbsolute[] =
    R"({"storageType":"p","pathOrInlineDv":"s3://mytable/d%20v.bin","offset":4,"sizeInBytes":40,"cardinality":6})";
const RowRanges kRows{{3, 5}, {7, 8}, {11, 12}, {18, 19}, {29, 30}};

template <class Number>
std::string Little(Number value) {
  boost::endian::native_to_little_inplace(value);
  return {reinterpret_cast<const char*>(&value), sizeof value};
}
std::string Numbers(std::initializer_list<uint16_t> values) {
  std::string bytes;
  for (const uint16_t value : values) bytes += Little(value);
  return bytes;
}
std::string ArrayOf(std::initializer_list<std::string> bitmaps) {
  std::string bytes = Little(uint32_t{1681511377}) + Little(uint64_t{bitmaps.size()});
  for (const std::string& bitmap : bitmaps) bytes += bitmap;
  return bytes;
}

Result<std::string> NoFile(const std::string& path, uint64_t, uint64_t) { return NotFound(path); }

TEST(DeletionVector, StandsInTheLogItself) {
  for (const char* const text : {kInline, kPortable}) {
    const auto vector = ParseDeletionVector(text);
    ASSERT_TRUE(vector.ok()) << vector.status();
    const auto rows = ReadDeletedRows(*vector, NoFile);
    ASSERT_TRUE(rows.ok()) << rows.status();
    EXPECT_EQ(*rows, kRows);
  }
}

TEST(DeletionVector, LiesInAFileWithItsLengthAndChecksum) {
  const std::string bytes = ParseDeletionVector(kInline)->bytes;
  boost::crc_32_type checksum;
  checksum.process_bytes(bytes.data(), bytes.size());
  std::string file = "\1...";
  AppendBigEndian32(static_cast<uint32_t>(bytes.size()), &file);
  file += bytes;
  AppendBigEndian32(checksum.checksum(), &file);
  std::string asked;
  const auto read = [&](const std::string& path, uint64_t offset, uint64_t size) -> Result<std::string> {
    asked = path;
    return file.substr(offset, size);
  };
  EXPECT_EQ(*ReadDeletedRows(*ParseDeletionVector(kRelative), read), kRows);
  EXPECT_EQ(asked, "ab/deletion_vector_d2c639aa-8816-431a-aaf6-d3fe2512ff61.bin");
  EXPECT_EQ(*ReadDeletedRows(*ParseDeletionVector(kAbsolute), read), kRows);
  EXPECT_EQ(asked, "s3://mytable/d v.bin");
  for (const size_t damaged : {size_t{4}, size_t{20}, file.size() - 1}) {
    file[damaged] ^= 1;
    EXPECT_EQ(ReadDeletedRows(*ParseDeletionVector(kRelative), read).status().code(), Code::kCorruption) << damaged;
    file[damaged] ^= 1;
  }
  file.pop_back();
  EXPECT_EQ(ReadDeletedRows(*ParseDeletionVector(kRelative), read).status().code(), Code::kCorruption);
}

TEST(DeletionVector, HasListsBitsAndRuns) {
  // Containers 0 as runs and 2 as a list; then, four billion rows later, one of bits.
  const std::string runs = Little(uint32_t{0}) + Little(uint32_t{12347 | 1 << 16}) + "\1" + Numbers({0, 11, 2, 1}) +
                           Numbers({2, 5, 9, 100, 1}) + Numbers({0, 65535});
  std::string bits(8192, '\0');
  for (int i = 0; i < 5000; ++i) bits[static_cast<size_t>(i) / 8 + 8] |= static_cast<char>(1 << (i % 8));
  const std::string other =
      Little(uint32_t{1}) + Little(uint32_t{12346}) + Little(uint32_t{1}) + Numbers({0, 4999}) + Little(uint32_t{16}) + bits;
  const auto rows = ParseDeletedRows(ArrayOf({runs, other}));
  ASSERT_TRUE(rows.ok()) << rows.status();
  const uint64_t billions = uint64_t{1} << 32;
  EXPECT_EQ(*rows, (RowRanges{{5, 15}, {100, 102}, {131072, 131073}, {196607, 196608}, {billions + 64, billions + 5064}}));
}

TEST(DeletionVector, IsRefusedWhereItSaysTwoThings) {
  EXPECT_EQ(ParseDeletedRows("").status().code(), Code::kCorruption);
  EXPECT_EQ(ParseDeletedRows(ArrayOf({}) + "x").status().code(), Code::kCorruption);
  const std::string unordered = Little(uint32_t{0}) + Little(uint32_t{12346}) + Little(uint32_t{1}) + Numbers({0, 1}) +
                                Little(uint32_t{16}) + Numbers({9, 3});
  EXPECT_EQ(ParseDeletedRows(ArrayOf({unordered})).status().code(), Code::kCorruption);
  const std::string many = Little(uint32_t{0}) + Little(uint32_t{12346}) + Little(UINT32_MAX);
  EXPECT_EQ(ParseDeletedRows(ArrayOf({many})).status().code(), Code::kCorruption);
  auto vector = ParseDeletionVector(kInline);
  vector->rows = 7;
  EXPECT_EQ(ReadDeletedRows(*vector, NoFile).status().code(), Code::kCorruption);
  EXPECT_FALSE(ParseDeletionVector(R"({"storageType":"x","pathOrInlineDv":"","sizeInBytes":4})").ok());
  EXPECT_FALSE(ParseDeletionVector(R"({"storageType":"i","pathOrInlineDv":"0000","sizeInBytes":4})").ok());
  EXPECT_FALSE(ParseDeletionVector(R"({"storageType":"u","pathOrInlineDv":"ab","sizeInBytes":4})").ok());
}

TEST(DeletionVectorWriter, WritesTheExampleOfTheProtocol) {
  EXPECT_EQ(SerializeDeletedRows(WithRows({{7, 8}, {29, 30}}, {3, 4, 11, 18})), ParseDeletionVector(kPortable)->bytes);
}

TEST(DeletionVectorWriter, WritesFilesThatReadBack) {
  RowRanges scattered;
  for (uint64_t row = 0; row < 100'000; row += 3) scattered.push_back({row, row + 1});
  const RowRanges runs{{5, 400'000}, {(uint64_t{1} << 32) - 2, (uint64_t{1} << 32) + 9}};
  DeletionVectorFile file;
  for (const RowRanges& rows : {kRows, scattered, runs}) {
    const DeletionVector vector = ParseDeletionVector(file.Add(rows)).value();
    EXPECT_EQ(vector.path, file.name());
    const auto read = [&file](const std::string&, uint64_t offset, uint64_t size) -> Result<std::string> {
      return file.bytes().substr(offset, size);
    };
    EXPECT_EQ(ReadDeletedRows(vector, read).value(), rows);
  }
}

}  // namespace
}  // namespace tusk::sql::tables
