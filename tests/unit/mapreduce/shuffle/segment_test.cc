#include "mapreduce/shuffle/segment.h"

#include <gtest/gtest.h>

#include "common/base/random.h"
#include "common/storage/memory_disk.h"
#include "mapreduce/shuffle/block_codec.h"
#include "mapreduce/shuffle/cut_segment.h"
#include "mapreduce/shuffle/segment_reader.h"
#include "mapreduce/shuffle/segment_writer.h"

namespace tusk::mr {
namespace {

using Records = std::vector<std::pair<std::string, std::string>>;
constexpr BlockCodec kCodecs[] = {BlockCodec::kNone, BlockCodec::kLz4, BlockCodec::kZstd};

std::string Bytes(Random& random, size_t size) {
  std::string bytes(size, '\0');
  for (char& c : bytes) c = static_cast<char>(random());
  return bytes;
}

struct Written {
  storage::MemoryDisk disk;
  std::unique_ptr<storage::File> file;
  std::vector<SegmentInfo> partitions;
};

std::unique_ptr<Written> Write(const std::vector<Records>& partitions, BlockCodec codec = BlockCodec::kNone) {
  auto written = std::make_unique<Written>();
  EXPECT_TRUE(written->disk.CreateDirectories("/d").ok());
  written->file = std::move(written->disk.Open("/d/output.seg", storage::OpenMode::kCreateNew)).value();
  SegmentWriter writer(*written->file, 0, codec);
  for (const Records& records : partitions) {
    uint64_t digest = 0;
    for (const auto& [key, value] : records) {
      writer.Add(key, value);
      digest += RecordHash(key, value);
    }
    written->partitions.push_back(writer.EndPartition(digest).value());
  }
  EXPECT_TRUE(writer.Flush().ok());
  return written;
}

Result<Records> ReadAll(SegmentReader& reader) {
  Records records;
  while (reader.Next()) {
    EXPECT_EQ(reader.prefix(), KeyPrefix(reader.key()));
    records.emplace_back(reader.key(), reader.value());
  }
  if (!reader.status().ok()) return reader.status();
  return records;
}

std::unique_ptr<char[]> Load(storage::File& file, const SegmentInfo& info) {
  std::unique_ptr<char[]> bytes(new char[info.bytes]);
  EXPECT_EQ(file.ReadAt(info.offset, std::as_writable_bytes(std::span<char>(bytes.get(), info.bytes))).value(), info.bytes);
  return bytes;
}

TEST(Segment, GivesBackEveryRecordOfEveryPartition) {
  Random random(3);
  std::vector<Records> partitions(4);
  for (int i = 0; i < 5000; ++i) {
    partitions[random.Below(3)].emplace_back(Bytes(random, random.Below(40)), Bytes(random, random.Below(200)));
  }
  partitions[1].emplace_back(std::string(2 << 20, 'k'), std::string(1 << 20, 'v'));  // beyond block and buffer
  partitions[1].emplace_back("", "");
  // With 'a' alone behind it, so that it is worth to compress some blocks and not others.
  for (int i = 0; i < 9000; ++i) partitions[1].emplace_back(std::to_string(i), std::string(30, 'a'));
  for (const BlockCodec codec : kCodecs) {
    const auto written = Write(partitions, codec);
    uint64_t end = 0;
    for (size_t p = 0; p < partitions.size(); ++p) {
      SCOPED_TRACE(p);
      const SegmentInfo& info = written->partitions[p];
      EXPECT_EQ(info.offset, end);
      end += info.bytes;
      EXPECT_EQ(info.records, partitions[p].size());
      SegmentReader from_file(*written->file, info, SegmentReader::Digest::kCheck);
      const auto stored = ReadAll(from_file);
      ASSERT_TRUE(stored.ok()) << stored.status();
      EXPECT_TRUE(*stored == partitions[p]);
      SegmentReader reader(Load(*written->file, info), info, SegmentReader::Digest::kCheck);
      const auto records = ReadAll(reader);
      ASSERT_TRUE(records.ok()) << records.status();
      EXPECT_TRUE(*records == partitions[p]);
    }
    EXPECT_EQ(written->file->Size().value(), end);
    EXPECT_EQ(end < 2 << 20, codec != BlockCodec::kNone) << end;
  }
}

TEST(Segment, DetectsEveryFlippedBit) {
  for (const BlockCodec codec : kCodecs) {
    const auto written = Write({{{"apple", "1"}, {"pear", "22"}, {"plum", std::string(500, 'p')}}}, codec);
    const SegmentInfo info = written->partitions[0];
    EXPECT_EQ(info.bytes < 100, codec != BlockCodec::kNone);
    for (uint64_t at = 0; at < info.bytes; ++at) {
      for (int bit = 0; bit < 8; ++bit) {
        auto bytes = Load(*written->file, info);
        bytes[at] = static_cast<char>(bytes[at] ^ (1 << bit));
        SegmentReader reader(std::move(bytes), info, SegmentReader::Digest::kIgnore);
        const auto records = ReadAll(reader);
        ASSERT_FALSE(records.ok()) << "byte " << at << " bit " << bit;
        EXPECT_EQ(records.status().code(), Code::kCorruption);
      }
    }
  }
}

TEST(BlockCodec, RefusesWhatNoCompressionMakes) {
  std::vector<char> payload;
  const std::string records(1000, 'r');
  EXPECT_FALSE(CompressRecords(BlockCodec::kNone, records, &payload));
  EXPECT_FALSE(CompressRecords(BlockCodec::kLz4, "incompressible", &payload));
  for (const BlockCodec codec : {BlockCodec::kLz4, BlockCodec::kZstd}) {
    ASSERT_TRUE(CompressRecords(codec, records, &payload));
    EXPECT_LT(payload.size(), 100u);
    const std::string_view whole(payload.data(), payload.size());
    EXPECT_EQ(RecordBytes(whole).value(), records.size());
    std::string room(records.size(), '\0');
    EXPECT_TRUE(DecompressRecords(codec, whole, room).ok());
    EXPECT_EQ(room, records);
    EXPECT_EQ(DecompressRecords(codec, whole.substr(0, whole.size() - 1), room).code(), Code::kCorruption);
    EXPECT_EQ(DecompressRecords(codec, whole, std::span(room).subspan(1)).code(), Code::kCorruption);
  }
  for (const uint32_t bytes : {0u, 10u, (4u << 20) + 1, UINT32_MAX}) {  // of ten bytes behind it
    const std::string claim = std::string(reinterpret_cast<const char*>(&bytes), 4) + "123456";
    EXPECT_EQ(RecordBytes(claim).status().code(), Code::kCorruption) << bytes;
  }
  EXPECT_EQ(RecordBytes("abc").status().code(), Code::kCorruption);
  EXPECT_EQ(BlockCodecOf("gzip").status().code(), Code::kInvalidArgument);
}

TEST(Segment, DetectsThatItIsCutShort) {
  const auto written = Write({{{"apple", "1"}, {"pear", "22"}}});
  for (uint64_t bytes = 0; bytes < written->partitions[0].bytes; ++bytes) {
    SegmentInfo info = written->partitions[0];
    auto loaded = Load(*written->file, info);
    info.bytes = bytes;
    SegmentReader reader(std::move(loaded), info, SegmentReader::Digest::kIgnore);
    EXPECT_EQ(ReadAll(reader).status().code(), Code::kCorruption) << bytes;
  }
  ASSERT_TRUE(written->file->Truncate(20).ok());
  SegmentReader reader(*written->file, written->partitions[0], SegmentReader::Digest::kIgnore);
  EXPECT_EQ(ReadAll(reader).status().code(), Code::kCorruption);
}

TEST(Segment, DetectsALostADoubledAndAnotherRecord) {
  const Records records{{"a", "1"}, {"b", "2"}, {"c", "3"}};
  const SegmentInfo promised = Write({records})->partitions[0];
  for (const Records& other : {Records{{"a", "1"}, {"b", "2"}}, Records{{"a", "1"}, {"b", "2"}, {"b", "2"}, {"c", "3"}},
                               Records{{"a", "1"}, {"b", "2"}, {"c", "4"}}, Records{{"a", "1"}, {"b", "2"}, {"d", "3"}}}) {
    const auto written = Write({other});
    SegmentInfo info = written->partitions[0];
    info.records = promised.records;
    info.digest = promised.digest;
    SegmentReader reader(*written->file, info, SegmentReader::Digest::kCheck);
    EXPECT_EQ(ReadAll(reader).status().code(), Code::kCorruption);
  }
}

TEST(SegmentIndex, ComesBackAndDetectsEveryFlippedBit) {
  const std::vector<SegmentInfo> partitions{{0, 100, 3, 77}, {100, 0, 0, 0}, {100, 1ull << 40, 1ull << 33, UINT64_MAX}};
  const std::string bytes = EncodeIndex(partitions);
  ASSERT_TRUE(DecodeIndex(bytes).ok());
  EXPECT_EQ(DecodeIndex(bytes).value(), partitions);
  for (size_t at = 0; at < bytes.size(); ++at) {
    for (int bit = 0; bit < 8; ++bit) {
      std::string flipped = bytes;
      flipped[at] = static_cast<char>(flipped[at] ^ (1 << bit));
      EXPECT_FALSE(DecodeIndex(flipped).ok()) << at;
    }
    EXPECT_FALSE(DecodeIndex(bytes.substr(0, at)).ok()) << at;
  }
  EXPECT_TRUE(DecodeIndex(EncodeIndex({})).ok());
}

TEST(RecordHash, IsThatOfTheFormat) {
  // Part of docs/developing/formats/map-output.md: another hash cannot read old digests.
  EXPECT_EQ(Hash64(""), Hash64(std::string_view("x", 0)));
  EXPECT_NE(Hash64("a"), Hash64(std::string_view("a\0", 2)));
  EXPECT_NE(RecordHash("ab", "c"), RecordHash("a", "bc"));
  EXPECT_NE(RecordHash("", "x"), RecordHash("x", ""));
  EXPECT_EQ(Hash64("tusk"), 17805014807843761356u);
  EXPECT_EQ(RecordHash("key", "value"), 450535999792448141u);
  EXPECT_EQ(Hash64(std::string(100, 'x')), 394971349139527425u);
}

TEST(RecordHash, SpreadsShortKeys) {
  std::vector<int> counts(64);
  for (int i = 0; i < 64'000; ++i) ++counts[Hash64("w" + std::to_string(i)) >> 58];
  for (const int count : counts) EXPECT_NEAR(count, 1000, 200);
}

TEST(Segment, PartsOfACutOneHaveAllItsRecordsBetweenThem) {
  Random random(17);
  for (const size_t size : {3u, 40'000u}) {  // of a record: many in a block, and few
    Records records;
    for (int i = 0; i < (size < 100 ? 60'000 : 40); ++i) {
      records.emplace_back(std::to_string(10'000 + random.Below(i % 2 == 0 ? 9 : 5'000)), Bytes(random, random.Below(size)));
    }
    std::sort(records.begin(), records.end());
    const auto written = Write({{{"other", "partition"}}, records, {{"other", "partition"}}}, kCodecs[random.Below(3)]);
    const SegmentInfo& whole = written->partitions[1];
    for (const std::vector<std::string>& cuts :
         {std::vector<std::string>{"10004"}, {"0"}, {"9"}, {"10000", "10001", "1000100", "11", "13"}}) {
      const auto parts = CutSegment(*written->file, whole, cuts);
      ASSERT_TRUE(parts.ok()) << parts.status();
      ASSERT_EQ(parts->size(), cuts.size() + 1);
      Records together;
      for (size_t i = 0; i < parts->size(); ++i) {
        const SegmentInfo& part = (*parts)[i];
        EXPECT_LE(part.bytes, whole.bytes);
        SegmentReader from_file(*written->file, part, SegmentReader::Digest::kCheck);
        const auto read = ReadAll(from_file);
        ASSERT_TRUE(read.ok()) << read.status();
        SegmentReader from_memory(Load(*written->file, part), part, SegmentReader::Digest::kCheck);
        EXPECT_EQ(ReadAll(from_memory).value(), *read);
        EXPECT_TRUE(SegmentReader(*written->file, part, SegmentReader::Digest::kIgnore).CheckBlocks().ok());
        for (const auto& [key, value] : *read) {
          EXPECT_TRUE(i == 0 || key >= cuts[i - 1]);
          EXPECT_TRUE(i == cuts.size() || key < cuts[i]);
        }
        together.insert(together.end(), read->begin(), read->end());
      }
      EXPECT_EQ(together, records);
    }
  }
}

TEST(Segment, ThatIsCutStillShowsARecordThatWasNotEmitted) {
  const auto written = Write({{{"a", "1"}, {"b", "2"}}});
  SegmentInfo info = written->partitions[0];
  ++info.digest;
  EXPECT_EQ(CutSegment(*written->file, info, std::vector<std::string>{"c"}).status().code(), Code::kCorruption);
  SegmentReader last(*written->file, CutSegment(*written->file, info, std::vector<std::string>{"b"})->back(),
                     SegmentReader::Digest::kCheck);
  EXPECT_EQ(ReadAll(last).status().code(), Code::kCorruption);
}

}  // namespace
}  // namespace tusk::mr
