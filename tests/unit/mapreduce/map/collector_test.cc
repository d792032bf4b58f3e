#include "mapreduce/map/collector.h"

#include <gtest/gtest.h>

#include <map>

#include "common/base/random.h"
#include "common/storage/memory_disk.h"
#include "mapreduce/map/key_buckets.h"
#include "mapreduce/shuffle/segment_reader.h"

namespace tusk::mr {
namespace {

using Record = std::pair<std::string, std::string>;
uint64_t Add(uint64_t a, uint64_t b) { return a + b; }
std::string_view Larger(std::string_view a, std::string_view b) { return std::max(a, b); }
const CombinerOf<uint64_t, &Add> kAdd;
const CombinerOf<std::string_view, &Larger> kLarger;

struct Setting {
  uint64_t sort_bytes = 1 << 20;
  uint32_t partitions = 3;
  const Combiner* combiner = nullptr;
  size_t fan_in = 64;
};

struct Collected {
  std::vector<std::vector<Record>> partitions;
  CollectorCounts counts;
  std::vector<std::string> files;
};

// Emits as a task does, and reads what lies in output.seg, digests checked.
Collected Collect(const std::vector<Record>& records, const Setting& setting) {
  storage::MemoryDisk disk;
  EXPECT_TRUE(disk.CreateDirectories("/task").ok());
  const Partitioner partitioner(setting.partitions, {});
  CollectorOptions options;
  options.output.disk = &disk;
  options.output.directory = "/task";
  options.output.combiner = setting.combiner;
  options.output.fan_in = setting.fan_in;
  options.partitioner = &partitioner;
  options.sort_bytes = setting.sort_bytes;
  const auto collector = MakeCollector(options);
  Emitter emitter(Framing::kRecords, 4096, *collector);
  Out<std::string_view, std::string_view> out(emitter);
  for (const auto& [key, value] : records) out(key, value);
  EXPECT_TRUE(emitter.Flush().ok()) << emitter.status();
  const auto finished = collector->Finish();
  EXPECT_TRUE(finished.ok()) << finished.status();
  Collected run;
  run.counts = collector->counts();
  const auto file = std::move(disk.Open("/task/output.seg", storage::OpenMode::kRead)).value();
  const auto index = ReadIndex(*file, finished->begin);
  EXPECT_TRUE(index.ok()) << index.status();
  EXPECT_EQ(*index, finished->partitions);
  for (uint32_t p = 0; p < setting.partitions; ++p) {
    auto& to = run.partitions.emplace_back();
    SegmentReader reader(*file, (*index)[p], SegmentReader::Digest::kCheck);
    while (reader.Next()) {
      to.emplace_back(reader.key(), reader.value());
      EXPECT_EQ(partitioner.Of(reader.key(), Hash64(reader.key())), p);
      if (to.size() > 1) {
        EXPECT_LE(to[to.size() - 2].first, to.back().first);
      }
    }
    EXPECT_TRUE(reader.status().ok()) << reader.status();
  }
  const auto files = disk.List("/task");
  for (const auto& info : *files) run.files.push_back(info.name);
  return run;
}

std::multimap<std::string, std::string> All(const Collected& run) {
  std::multimap<std::string, std::string> all;
  for (const auto& partition : run.partitions) all.insert(partition.begin(), partition.end());
  return all;
}

// Sorted by key and value: the order of equal keys is free.
std::vector<Record> Sorted(std::vector<Record> records) {
  std::sort(records.begin(), records.end());
  return records;
}
std::vector<Record> Sorted(const Collected& run) {
  std::vector<Record> all;
  for (const auto& partition : run.partitions) all.insert(all.end(), partition.begin(), partition.end());
  return Sorted(std::move(all));
}

std::string RandomKey(Random& random) {
  switch (random.Below(5)) {
    case 0: return "";
    case 1: return std::string(random.Below(4), '\0');
    case 2: return "the same long beginning " + std::to_string(random.Below(50));
    case 3: return std::string(1, static_cast<char>(random()));
    default: {
      std::string key(random.Below(30), '\0');
      for (char& c : key) c = static_cast<char>(random());
      return key;
    }
  }
}

std::vector<Record> RandomRecords(uint64_t seed, size_t count) {
  Random random(seed);
  std::vector<Record> records;
  for (size_t i = 0; i < count; ++i) records.emplace_back(RandomKey(random), std::string(random.Below(20), static_cast<char>(i)));
  return records;
}

std::string Number(uint64_t v) { return Encode<ValueCodec, uint64_t>(v); }

TEST(SortCollector, KeepsEveryRecordInOrderForEveryBufferSize) {
  const auto records = RandomRecords(1, 4000);
  for (const uint64_t sort_bytes : {1u << 20, 60'000u, 20'000u, 8'000u, 4'096u}) {
    SCOPED_TRACE(sort_bytes);
    Setting setting;
    setting.sort_bytes = sort_bytes;
    setting.fan_in = 5;
    const Collected run = Collect(records, setting);
    EXPECT_TRUE(Sorted(run) == Sorted(records));
    EXPECT_EQ(run.counts.records, records.size());
    EXPECT_EQ(run.files, (std::vector<std::string>{"output.seg"})) << "spills were left behind";
    if (sort_bytes == 1u << 20) {
      EXPECT_EQ(run.counts.spilled_records, records.size()) << "one spill is renamed, not merged";
    } else {
      EXPECT_GT(run.counts.spilled_records, records.size());
    }
  }
}

// Enough records and memory for partitions to be divided into buckets, whose ranges the first records decide.
TEST(SortCollector, KeepsEveryRecordInOrderWhateverTheFirstKeysAre) {
  auto shuffled = RandomRecords(2, 10'000);
  for (auto& [key, value] : shuffled) value.append(400, 'v');
  shuffled[7'000].second.assign(5 << 20, 'v');
  shuffled[9'000].second.assign(100'000, 'v');
  const auto ascending = Sorted(shuffled);
  for (const auto& records : {shuffled, ascending, std::vector<Record>(ascending.rbegin(), ascending.rend())}) {
    for (const uint64_t sort_bytes : {4u << 20, 64u << 20}) {
      const Collected run = Collect(records, {.sort_bytes = sort_bytes});
      EXPECT_TRUE(Sorted(run) == ascending) << sort_bytes;
      EXPECT_EQ(run.counts.spills > 1, sort_bytes == 4u << 20);
    }
  }
}

TEST(SortCollector, FoldsEachKeyOnceWhenPartitionsAreDivided) {
  const auto records = RandomRecords(3, 60'000);
  std::map<std::string, std::string> largest;
  for (const auto& [key, value] : records) largest[key] = std::max(largest[key], value);
  const Collected run = Collect(records, {.sort_bytes = 64 << 20, .combiner = &kLarger});
  EXPECT_TRUE(Sorted(run) == std::vector<Record>(largest.begin(), largest.end()));
}

TEST(KeyBuckets, DividesEachPartitionByItsOwnSample) {
  std::vector<std::vector<uint64_t>> samples(3);
  for (uint64_t i = 0; i < 400; ++i) {
    samples[0].push_back(399 - i);
    samples[2].push_back(1000 + i);
  }
  const KeyBuckets buckets(samples, 15);
  ASSERT_EQ(buckets.per_partition(), 4u);
  ASSERT_EQ(buckets.size(), 12u);
  for (uint64_t i = 0; i < 400; ++i) {
    std::vector<KeyBuckets::Lookup> lookups{{0, i}, {1, i}, {2, 1000 + i}, {0, UINT64_MAX}, {2, 0}};
    buckets.Find(lookups);
    EXPECT_EQ(lookups[0].bucket, i / 100);
    EXPECT_EQ(lookups[1].bucket / 4, 1u);
    EXPECT_EQ(lookups[2].bucket, 8 + i / 100);
    EXPECT_EQ(lookups[3].bucket, 3u);
    EXPECT_EQ(lookups[4].bucket, 8u);
  }
  EXPECT_EQ(KeyBuckets(samples, 0).size(), 3u);
}

TEST(Partitioner, CountsTheBoundariesUpToAKey) {
  for (uint32_t count = 1; count <= 20; ++count) {
    std::vector<std::string> keys;
    for (const auto& [key, value] : RandomRecords(count, 200)) keys.push_back(key);
    std::vector<std::string> boundaries(keys.begin(), keys.begin() + count);
    std::sort(boundaries.begin(), boundaries.end());
    const Partitioner partitioner(count + 1, boundaries);
    for (const std::string& key : keys) {
      const auto expected = std::upper_bound(boundaries.begin(), boundaries.end(), key) - boundaries.begin();
      ASSERT_EQ(partitioner.Of(key, 0), static_cast<uint32_t>(expected)) << count;
    }
  }
}

TEST(SortCollector, TakesRecordsLargerThanItsBuffer) {
  std::vector<Record> records{{"small", "1"}, {std::string(50'000, 'k'), "v"}, {"k", std::string(100'000, 'v')}, {"small", "2"}};
  Setting setting;
  setting.sort_bytes = 4096;
  EXPECT_TRUE(Sorted(Collect(records, setting)) == Sorted(records));
}

TEST(SortCollector, SortsManyEqualKeys) {
  std::vector<Record> records;
  for (int i = 0; i < 30'000; ++i)
    records.emplace_back(i % 10 == 0 ? "another key " + std::to_string(i % 100) : "the one hot key", "");
  Setting setting;
  setting.partitions = 2;
  setting.sort_bytes = 8 << 20;
  EXPECT_TRUE(Sorted(Collect(records, setting)) == Sorted(records));
}

TEST(SortCollector, OfNothingMakesEmptySegments) {
  const Collected run = Collect({}, {});
  EXPECT_TRUE(All(run).empty());
  EXPECT_EQ(run.files, (std::vector<std::string>{"output.seg"}));
}

// Emits so many records of 20 bytes with a memory for 300.
MapOutput::Finished CollectInto(OutputPack& pack, storage::Disk& disk, int count) {
  const Partitioner partitioner(2, {});
  CollectorOptions options;
  options.output.disk = &disk;
  options.output.directory = "/task";
  options.output.pack = &pack;
  options.partitioner = &partitioner;
  options.sort_bytes = 12'000;
  const auto collector = MakeSortCollector(options);
  Emitter emitter(Framing::kRecords, 4096, *collector);
  Out<std::string_view, std::string_view> out(emitter);
  for (int i = 0; i < count; ++i) out("key " + std::to_string(100'000 + i), "0123456789");
  EXPECT_TRUE(emitter.Flush().ok()) << emitter.status();
  return collector->Finish().value();
}

TEST(OutputPack, HasSmallOutputsOneBehindTheOtherAndWhatWasMergedElsewhere) {
  storage::MemoryDisk disk;
  ASSERT_TRUE(disk.CreateDirectories("/task").ok());
  OutputPack pack(disk, "/pack.seg", 7);
  const auto first = CollectInto(pack, disk, 10);
  const auto merged = CollectInto(pack, disk, 5000);
  const auto second = CollectInto(pack, disk, 20);
  EXPECT_EQ(first.pack, 7u);
  EXPECT_EQ(merged.pack, 0u) << "its spills are merged into a file of its own";
  EXPECT_EQ(second.pack, 7u);
  EXPECT_EQ(second.begin, first.partitions.back().offset + first.partitions.back().bytes) << "nothing is left of the spill";
  const auto file = std::move(disk.Open("/pack.seg", storage::OpenMode::kRead)).value();
  for (const auto& [output, records] : {std::pair(&first, 10u), std::pair(&second, 20u)}) {
    const auto index = ReadIndex(*file, output->begin).value();
    EXPECT_EQ(index, output->partitions);
    uint64_t read = 0;
    for (const SegmentInfo& info : index) {
      SegmentReader reader(*file, info, SegmentReader::Digest::kCheck);
      while (reader.Next()) ++read;
      EXPECT_TRUE(reader.status().ok()) << reader.status();
    }
    EXPECT_EQ(read, records);
  }
}

TEST(SortCollector, FoldsRunsWithValuesOfAnySize) {
  const auto records = RandomRecords(2, 3000);
  std::map<std::string, std::string> expected;
  for (const auto& [key, value] : records) expected[key] = std::max(expected[key], value);
  for (const uint64_t sort_bytes : {1u << 20, 10'000u}) {
    Setting setting;
    setting.sort_bytes = sort_bytes;
    setting.combiner = &kLarger;
    const Collected run = Collect(records, setting);
    const auto all = All(run);
    EXPECT_TRUE((std::map<std::string, std::string>(all.begin(), all.end()) == expected));
    EXPECT_EQ(all.size(), expected.size());
  }
}

TEST(CombineCollector, SumsLikeAMapForEveryTableSize) {
  Random random(3);
  std::vector<Record> records;
  std::map<std::string, uint64_t> sums;
  for (int i = 0; i < 20'000; ++i) {
    const std::string key = random.OneIn(3) ? RandomKey(random) : "w" + std::to_string(random.Below(random.Below(900) + 1));
    const uint64_t value = random.Below(1000);
    records.emplace_back(key, Number(value));
    sums[key] += value;
  }
  std::map<std::string, std::string> expected;
  for (const auto& [key, sum] : sums) expected[key] = Number(sum);
  for (const uint64_t sort_bytes : {8u << 20, 200'000u, 30'000u, 4'096u}) {
    SCOPED_TRACE(sort_bytes);
    Setting setting;
    setting.sort_bytes = sort_bytes;
    setting.combiner = &kAdd;
    const Collected run = Collect(records, setting);
    const auto all = All(run);
    EXPECT_EQ(all.size(), expected.size());
    EXPECT_TRUE((std::map<std::string, std::string>(all.begin(), all.end()) == expected));
    EXPECT_EQ(run.counts.records, records.size());
    EXPECT_GE(run.counts.combine_in, records.size());
  }
}

TEST(CombineCollector, TellsKeysApartByTheirLengthAndByEachByte) {
  std::vector<std::string> keys;
  for (size_t size = 0; size <= 20; ++size) {
    keys.emplace_back(size, '\0');
    for (size_t at = 0; at < size; ++at) keys.emplace_back(size, '\0')[at] = 'x';
  }
  std::vector<Record> records;
  for (const uint64_t value : {1, 2}) {  // other bytes behind the same key
    for (const std::string& key : keys) records.emplace_back(key, Number(value));
  }
  Setting setting;
  setting.combiner = &kAdd;
  const auto all = All(Collect(records, setting));
  EXPECT_EQ(all.size(), keys.size());
  for (const auto& [key, sum] : all) EXPECT_EQ(sum, Number(3)) << key.size() << " bytes";
}

TEST(CombineCollector, GivesUpOnKeysThatDoNotRepeatAndKeepsThemAll) {
  std::vector<Record> records;
  for (int i = 0; i < 100'000; ++i) records.emplace_back("k" + std::to_string(i % 99'000), Number(1));
  Setting setting;
  setting.sort_bytes = 32 << 20;
  setting.combiner = &kAdd;
  const Collected run = Collect(records, setting);
  const auto all = All(run);
  EXPECT_EQ(all.size(), 99'000u);
  EXPECT_EQ(all.find("k500")->second, Number(2));
  EXPECT_EQ(all.find("k98000")->second, Number(1));
  EXPECT_EQ(run.counts.records, records.size());
}

TEST(CombineCollector, TakesKeysLargerThanItsTable) {
  Setting setting;
  setting.sort_bytes = 4096;
  setting.combiner = &kAdd;
  const std::string large(20'000, 'x');
  const Collected run = Collect({{large, Number(1)}, {"a", Number(2)}, {large, Number(3)}, {"a", Number(4)}}, setting);
  const auto all = All(run);
  EXPECT_EQ(all.find(large)->second, Number(4));
  EXPECT_EQ(all.find("a")->second, Number(6));
}

TEST(Collector, TellsThatTheDiskIsFull) {
  storage::MemoryDisk disk;
  ASSERT_TRUE(disk.CreateDirectories("/task").ok());
  disk.SetCapacity(1000);
  const Partitioner partitioner(1, {});
  CollectorOptions options;
  options.output.disk = &disk;
  options.output.directory = "/task";
  options.partitioner = &partitioner;
  options.sort_bytes = 8192;
  const auto collector = MakeCollector(options);
  Emitter emitter(Framing::kRecords, 1024, *collector);
  Out<std::string_view, std::string_view> out(emitter);
  for (int i = 0; i < 10'000 && !emitter.failed(); ++i) out("key", "a value of some length");
  EXPECT_EQ(emitter.Flush().code(), Code::kNoSpace) << emitter.status();
}

}  // namespace
}  // namespace tusk::mr
