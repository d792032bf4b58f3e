#include <gmock/gmock.h>

#include "tests/unit/common/avro/avro_records.h"

namespace tusk::avro {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;

constexpr std::string_view kSync = "0123456789abcdef";

std::string FileOfStrings(BlockCodec codec, const std::vector<std::vector<std::string>>& blocks) {
  std::string file = EncodeHeader(R"("string")", codec, kSync);
  for (const auto& block : blocks) {
    std::string records;
    for (const std::string& text : block) AppendBytes(text, &records);
    EXPECT_TRUE(AppendBlock(block.size(), records, codec, kSync, &file).ok());
  }
  return file;
}

Status ReadWhole(std::string_view file) {
  std::vector<std::string> records;
  return ReadRange(file, 0, UINT64_MAX, &records);
}

TEST(AvroContainer, ReadsWhatItWritesWithEveryCodec) {
  const std::string large(3 << 20, 'x');
  for (const char* name : {"null", "deflate", "snappy", "bzip2", "xz", "zstandard"}) {
    std::vector<std::string> records;
    const std::string file = FileOfStrings(*BlockCodecNamed(name), {{"a", ""}, {}, {large}});
    EXPECT_EQ(ReadRange(file, 0, UINT64_MAX, &records), OkStatus()) << name;
    EXPECT_TRUE(records == std::vector<std::string>({"\"a\"", "\"\"", '"' + large + '"'})) << name;
  }
}

TEST(AvroContainer, GivesEachRecordToOneRangeWhereverItIsCut) {
  const std::string file = FileOfStrings(BlockCodec::kNull, {{"a", "b"}, {"c"}, {}, {"d"}});
  for (size_t first = 0; first <= file.size(); ++first) {
    for (size_t second = first; second <= file.size(); second += 5) {
      std::vector<std::string> records;
      for (const auto& [begin, end] : {std::pair<size_t, size_t>{0, first}, {first, second}, {second, file.size()}})
        ASSERT_EQ(ReadRange(file, begin, end, &records), OkStatus());
      ASSERT_THAT(records, ElementsAre("\"a\"", "\"b\"", "\"c\"", "\"d\"")) << first << " " << second;
    }
  }
}

TEST(AvroContainer, IsNotSplitAtAMarkerInsideAValue) {
  const std::string file = FileOfStrings(BlockCodec::kNull, {{std::string(kSync) + "\x02\x04\x02z" + std::string(kSync)}});
  std::vector<std::string> records;
  EXPECT_EQ(ReadWhole(file), OkStatus());
  EXPECT_THAT(ReadRange(file, 0, ParseHeader(file)->value().size, &records).message(), HasSubstr("cannot be split"));
}

TEST(AvroContainer, RefusesACutFileUnlessItIsStillWritten) {
  const std::string first = FileOfStrings(BlockCodec::kDeflate, {{"a"}}),
                    both = FileOfStrings(BlockCodec::kDeflate, {{"a"}, {"b"}});
  for (size_t size = first.size() + 1; size < both.size(); ++size) {
    std::vector<std::string> records;
    EXPECT_THAT(ReadWhole(both.substr(0, size)).message(), HasSubstr("ends within a block"));
    EXPECT_EQ(ReadRange(both.substr(0, size), 0, UINT64_MAX, &records, true), OkStatus());
    EXPECT_THAT(records, ElementsAre("\"a\""));
  }
  EXPECT_THAT(ReadWhole(first.substr(0, 20)).message(), HasSubstr("ends within its header"));
}

TEST(AvroContainer, RefusesDamagedBlocks) {
  std::string file = FileOfStrings(BlockCodec::kSnappy, {{"abc"}});
  file[file.size() - kSyncBytes - 5] ^= 1;
  EXPECT_THAT(ReadWhole(file).message(), HasSubstr("checksum"));
  const auto with_block = [](std::string_view schema, uint64_t count, std::string_view records) {
    std::string bytes = EncodeHeader(schema, BlockCodec::kNull, kSync);
    EXPECT_TRUE(AppendBlock(count, records, BlockCodec::kNull, kSync, &bytes).ok());
    return ReadWhole(bytes).message();
  };
  EXPECT_THAT(with_block(R"("int")", 1, "\x02\x02"), HasSubstr("behind its last record"));
  EXPECT_THAT(with_block(R"("int")", 3, "\x02\x02"), HasSubstr("ends in the middle"));
  EXPECT_THAT(with_block(R"("int")", 1, "\x80\x80\x80\x80\x10"), HasSubstr("more than 32 bits"));
  EXPECT_THAT(with_block(R"("null")", uint64_t{1} << 60, ""), HasSubstr("more records"));
  EXPECT_THAT(with_block(R"({"type":"array","items":"null"})", 1, "\xfe\xff\xff\xff\xff\x7f"), HasSubstr("more items"));
  EXPECT_THAT(with_block(R"({"type":"record","name":"R","fields":[{"name":"r","type":"R"}]})", 1, ""), HasSubstr("levels deep"));
}

TEST(AvroContainer, StaysValidWhileRecordsAreAdded) {
  std::string blocks, record;
  AppendBytes(std::string(30'000, 'x'), &record);
  for (size_t count = 1; count <= 150; ++count) {
    AppendRecordToBlocks(record, kSync, &blocks);
    if (count > 2 && count % 75 != 0) continue;
    std::vector<std::string> records;
    ASSERT_EQ(ReadRange(EncodeHeader(R"("string")", BlockCodec::kNull, kSync) + blocks, 0, UINT64_MAX, &records), OkStatus());
    EXPECT_EQ(records.size(), count);
  }
}

}  // namespace
}  // namespace tusk::avro
