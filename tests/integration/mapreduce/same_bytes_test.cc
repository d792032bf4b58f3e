// Jobs over random data against plain programs, on clusters of several shapes: the bytes must be the same.
//
// TUSK_SEEDS=100 runs more than the 12 seeds of every run; TUSK_FIRST_SEED=N begins with the one that a failure named.
#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <sstream>

#include "common/base/random.h"
#include "dfs/client/atomic_file.h"
#include "tests/integration/mapreduce/job_cluster.h"

namespace tusk::mr {
namespace {

struct Shape {
  int nodes;
  const char* slots;
  const char* memory;
};
constexpr Shape kShapes[] = {{1, "1", "1m"}, {1, "3", "64m"}, {2, "1", "4m"}, {2, "3", "1m"}, {5, "1", "64m"}, {5, "3", "1m"}};

uint64_t FromEnvironment(const char* name, uint64_t otherwise) {
  const char* text = ::getenv(name);
  return text == nullptr ? otherwise : std::strtoull(text, nullptr, 10);
}

// One case of one seed: its input in one to three files, some larger than the memory of a task.
struct Data {
  explicit Data(uint64_t seed) : random(seed), large(random.OneIn(8)), reducers(static_cast<uint32_t>(1 + random.Below(4))) {}
  Random random;
  const bool large;
  const uint32_t reducers;
  std::vector<std::string> files;
};

std::vector<std::string> Lines(const std::string& text) {
  std::vector<std::string> lines;
  std::istringstream in(text);
  for (std::string line; std::getline(in, line);) lines.push_back(line);
  return lines;
}

class SameBytes : public ::testing::TestWithParam<size_t> {
 protected:
  // All parts of a job's output, in order.
  std::string Output(JobCluster& cluster, const std::string& binary, const Data& data, const std::string& more) {
    for (size_t i = 0; i < data.files.size(); ++i) {
      const Status written = dfs::WriteWholeFile(cluster.fs(), "/in/" + std::to_string(i), data.files[i], {});
      CHECK(written.ok()) << written;
    }
    static constexpr std::array kCodecs = {"none", "lz4", "zstd"};
    const std::string codec = kCodecs[data.files.front().size() % kCodecs.size()];
    const std::string inputs = binary == TUSK_JOIN ? "/in/0 /in/1" : "/in";
    const auto run = cluster.RunBinary(
        binary, inputs + " /out --reduces " + std::to_string(data.reducers) +
                    " --set mapreduce.hot_partition_bytes=64k --set mapreduce.map_output_codec=" + codec + " " + more);
    EXPECT_EQ(run.exit_code, 0) << run.text;
    std::string output = cluster.ReadOutput("/out");
    for (const char* path : {"/in", "/out"}) CHECK(cluster.fs().Delete(path, true, dfs::Trash::kSkip).ok());
    return output;
  }
  // Parts by hash: each in order, together everything.
  static void ExpectSameLines(const std::string& output, const std::string& reference, uint32_t reducers) {
    if (reducers == 1) {
      EXPECT_TRUE(output == reference);
      return;
    }
    std::vector<std::string> got = Lines(output), wanted = Lines(reference);
    std::sort(got.begin(), got.end());
    std::sort(wanted.begin(), wanted.end());
    EXPECT_TRUE(got == wanted);
  }
};

void CountWords(JobCluster& cluster, uint64_t seed, auto output_of, auto expect) {
  Data data(seed);
  std::map<std::string, uint64_t> counts;
  const size_t words = data.large ? 400'000 : data.random.Below(5000);
  data.files.resize(1 + data.random.Below(3));
  for (size_t i = 0; i < words; ++i) {
    const std::string word = "w" + std::to_string(data.random.Below(data.random.Below(200'000) + 1));
    ++counts[word];
    data.files[data.random.Below(data.files.size())] += word + (data.random.OneIn(10) ? '\n' : ' ');
  }
  std::string reference;
  for (const auto& [word, count] : counts) reference += word + "\t" + std::to_string(count) + "\n";
  expect(output_of(cluster, TUSK_WORDCOUNT, data, data.random.OneIn(2) ? "--no-combine" : ""), reference, data.reducers);
}

void SortReadings(JobCluster& cluster, uint64_t seed, auto output_of, auto expect) {
  Data data(seed);
  std::map<std::string, std::map<int64_t, int64_t>> readings;
  data.files.resize(1 + data.random.Below(3));
  const size_t lines = data.large ? 100'000 : data.random.Below(3000);
  for (size_t i = 0; i < lines; ++i) {
    const std::string sensor = "sensor" + std::to_string(data.random.Below(data.random.Below(50) + 1));
    const auto time = static_cast<int64_t>(data.random.Below(1ull << 40)) - (1ll << 39);
    const auto value = static_cast<int64_t>(data.random.Below(1000));
    if (!readings[sensor].emplace(time, value).second) continue;
    data.files[data.random.Below(data.files.size())] += sensor + " " + std::to_string(time) + "\t" + std::to_string(value) + "\n";
  }
  std::string reference;
  for (const auto& [sensor, values] : readings) {
    int64_t before = values.begin()->second;
    for (const auto& [time, value] : values) {
      reference +=
          sensor + "\t" + std::to_string(time) + "\t" + std::to_string(value) + "\t" + std::to_string(value - before) + "\n";
      before = value;
    }
  }
  expect(output_of(cluster, TUSK_SECONDARY_SORT, data, ""), reference, data.reducers);
}

void SortRecords(JobCluster& cluster, uint64_t seed, auto output_of) {
  Data data(seed);
  data.files.resize(1 + data.random.Below(3));
  const size_t records = data.large ? 50'000 : 1 + data.random.Below(3000);
  std::vector<std::string> all;
  for (size_t i = 0; i < records; ++i) {
    // Keys of the whole ten bytes, distinct: equal keys would have no order of their own.
    std::string record(100, '\0');
    for (size_t b = 0; b < 6; ++b) record[b] = static_cast<char>(data.random.OneIn(4) ? 0 : data.random.Below(256));
    for (size_t b = 0; b < 4; ++b) record[6 + b] = static_cast<char>(i >> (8 * (3 - b)));
    for (size_t b = 10; b < 100; ++b) record[b] = static_cast<char>(data.random.Below(256));
    data.files[data.random.Below(data.files.size())] += record;
    all.push_back(std::move(record));
  }
  std::sort(all.begin(), all.end());
  std::string reference;
  for (const std::string& record : all) reference += record;
  EXPECT_TRUE(output_of(cluster, TUSK_TERASORT, data, "") == reference);
}

// Every pair of lines of one key; in which order is not said.
void JoinLines(JobCluster& cluster, uint64_t seed, auto output_of) {
  Data data(seed);
  data.files.resize(2);
  std::map<std::string, std::vector<std::string>> sides[2];
  const size_t lines = data.large ? 50'000 : data.random.Below(3000);
  for (size_t i = 0; i < lines; ++i) {
    const size_t side = data.random.Below(2);
    const std::string key = "k" + std::to_string(data.random.Below(lines)), value = std::to_string(i);
    sides[side][key].push_back(value);
    data.files[side] += key + "\t" + value + "\n";
  }
  std::vector<std::string> reference;
  for (const auto& [key, left] : sides[0]) {
    const auto right = sides[1].find(key);
    if (right == sides[1].end()) continue;
    for (const std::string& l : left) {
      for (const std::string& r : right->second) reference.push_back(key + "\t" + l + "\t" + r);
    }
  }
  std::vector<std::string> got = Lines(output_of(cluster, TUSK_JOIN, data, ""));
  std::sort(got.begin(), got.end());
  std::sort(reference.begin(), reference.end());
  EXPECT_TRUE(got == reference) << got.size() << " lines, " << reference.size() << " wanted";
}

TEST_P(SameBytes, AsAPlainProgram) {
  const Shape& shape = kShapes[GetParam()];
  JobCluster cluster(shape.nodes, "",
                     {{"mapreduce.map_slots", shape.slots},
                      {"mapreduce.reduce_slots", shape.slots},
                      {"mapreduce.sort_bytes", shape.memory},
                      {"mapreduce.merge_bytes", shape.memory}});
  const auto output_of = [this](auto&&... arguments) { return Output(arguments...); };
  const uint64_t first = FromEnvironment("TUSK_FIRST_SEED", 1), seeds = FromEnvironment("TUSK_SEEDS", 12);
  for (uint64_t seed = first; seed < first + seeds && !HasFailure(); ++seed) {
    if (seed % std::size(kShapes) != GetParam() && ::getenv("TUSK_FIRST_SEED") == nullptr) continue;
    SCOPED_TRACE("TUSK_FIRST_SEED=" + std::to_string(seed) + " TUSK_SEEDS=1");
    CountWords(cluster, seed, output_of, ExpectSameLines);
    SortReadings(cluster, seed, output_of, ExpectSameLines);
    SortRecords(cluster, seed, output_of);
    JoinLines(cluster, seed, output_of);
  }
}

INSTANTIATE_TEST_SUITE_P(Clusters, SameBytes, ::testing::Range(size_t{0}, std::size(kShapes)), [](const auto& shape) {
  const Shape& s = kShapes[shape.param];
  return "Of" + std::to_string(s.nodes) + "NodesWith" + s.slots + "SlotsAnd" + s.memory;
});

}  // namespace
}  // namespace tusk::mr
