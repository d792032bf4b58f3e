// What changes for a job with very many tasks.
#include <capnp/message.h>
#include <gmock/gmock.h>

#include "common/base/random.h"
#include "mapreduce/jobtracker/job_record.h"
#include "mapreduce/jobtracker/service.h"
#include "mapreduce/jobtracker/state/hot_partitions.h"
#include "mapreduce/protocol/split_table.h"
#include "tests/harness/fake_file_system.h"
#include "tests/unit/mapreduce/jobtracker/engine_driver.h"

namespace tusk::mr::jobtracker {
namespace {

// The values repeat often, so that each field is sometimes the expected one.
std::vector<Split> RandomSplits(uint64_t seed) {
  Random random(seed);
  const auto one_of = [&random](const auto& values) { return values[random.Below(values.size())]; };
  const std::vector<std::string> texts{
      "", "/a", "/aa", "/a/part-1.gz", "/a/part-10.gz", "/b/part-1.gz", std::string("\0\xff", 2)};
  const std::vector<uint64_t> numbers{0, 100, 200, 300, UINT64_MAX};
  std::vector<Split> splits(random.Below(40));
  for (Split& split : splits) {
    split = {one_of(texts),   one_of(numbers),
             one_of(numbers), {},
             one_of(numbers), static_cast<uint16_t>(one_of(numbers)),
             one_of(texts),   static_cast<uint16_t>(random.Below(2))};
    for (uint64_t i = random.Below(4); i > 0; --i) split.hosts.push_back(one_of(texts));
  }
  return splits;
}

Result<JobSpec> ThroughTheWire(const JobSpec& spec) {
  capnp::MallocMessageBuilder message;
  SpecToWire(spec, message.initRoot<wire::JobSpec>());
  return SpecFromWire(message.getRoot<wire::JobSpec>().asReader());
}

TEST(SplitTable, ReadsWhatItWritesAndRefusesAnyShorterTable) {
  for (uint64_t seed = 1; seed <= 100; ++seed) {
    SCOPED_TRACE("seed " + std::to_string(seed));
    std::vector<Split> splits = RandomSplits(seed);
    const std::string table = EncodeSplitTable(splits);
    ASSERT_EQ(DecodeSplitTable<Split>(table).value(), splits);
    const std::string_view for_tasks = SplitTableWithoutHosts(table);
    for (Split& split : splits) split.hosts.clear();
    ASSERT_EQ(DecodeSplitTable<Split>(for_tasks).value(), splits);
    for (size_t size = 0; size < table.size(); ++size) {
      ASSERT_EQ(DecodeSplitTable<Split>(table.substr(0, size)).ok(), size == for_tasks.size()) << size;
    }
  }
}

// The bytes follow from docs/developing/formats/job-journal.md.
TEST(SplitTable, HasTheDocumentedBytes) {
  using namespace std::string_literals;
  const std::vector<Split> splits{{"/a1.gz", 0, 5, {"x", "y"}, 8}, {"/a1.gz", 5, 3, {"y"}, 8}, {"/a2.gz", 0, 8, {}, 8}};
  EXPECT_EQ(EncodeSplitTable(splits), "\3\22"s + "\15\0\0\6/a1.gz\10\5"s + "\0"s + "\1\2\3\0012"s + "\2\0\1x\1\1y"s + "\1\1\0"s);
}

TEST(SplitTable, SurvivesTheWireAndARestart) {
  JobSpec spec = SpecOf(30, 1);
  spec.split_table = EncodeSplitTable(spec.splits);
  JobSpec received = ThroughTheWire(spec).value();
  EXPECT_EQ(received, spec);
  received.splits.clear();
  EngineDriver d;
  const std::string id = d.Submit(received);
  d.Start();
  EXPECT_EQ(d.job(id).spec, spec);
  EXPECT_EQ(d.job(id).maps.size(), 30u);
}

TEST(LargeJob, IsRefusedBeyondTheLimits) {
  const auto refusal = [](uint32_t maps, uint32_t reducers) {
    ByteWriter table;
    table.Number(maps);
    table.Text(std::string(maps, '\0'));
    JobSpec spec = SpecOf(0, reducers);
    spec.split_table = table.Take();
    return ThroughTheWire(spec).status().message();
  };
  EXPECT_THAT(refusal(1'000'001, 1), ::testing::HasSubstr("at most 1000000"));
  EXPECT_THAT(refusal(250'001, 0), ::testing::HasSubstr("at most 250000"));
  EXPECT_EQ(refusal(250'001, 1), "");
}

TEST(LargeJob, FailsIfItsFilesAreTooManyForOnePublication) {
  testing::FakeFileSystem fs;
  Publication publication;
  publication.moves.assign(32'000, {std::string(1000, 'a'), "part"});
  const Status refused = PublishOnce(fs, publication, "");
  EXPECT_EQ(refused.code(), Code::kInvalidArgument);
  EXPECT_THAT(refused.message(), ::testing::HasSubstr("32000 files"));
}

TEST(LargeJob, KeepsThePartitionSizesOfASampleOfItsMaps) {
  Job job;
  job.spec = SpecOf(1000, 100'000);
  job.stage_maps = {1000};
  uint64_t sampled = 0, bytes = 0;
  for (uint32_t map = 0; map < 1000; ++map) {
    TaskOutput output;
    output.partition_bytes = {10};
    SamplePartitionSizes(job, map, &output);
    sampled += output.partition_bytes.size();
    for (const uint64_t size : output.partition_bytes) bytes += size;
  }
  EXPECT_LE(sampled * job.spec.reducers, 20'000'000u);
  EXPECT_NEAR(static_cast<double>(bytes), 10'000, 100);
  job.stage_maps_done = job.stage_maps;
  EXPECT_TRUE(PartitionSizesOf(job).at(0).empty()) << "a history has no estimates";
}

// Has three TaskTrackers, each of which has finished a third of the maps.
class ManyFinishedMaps : public ::testing::Test {
 protected:
  static constexpr uint32_t kMaps = 18'000;
  void SetUp() override {
    id = d.Submit(SpecOf(kMaps, 2));
    for (uint32_t map = 0; map < kMaps; ++map) {
      const std::string tracker = "node" + std::to_string(map % 3);
      d.Commit({TaskSucceeded{{{id, TaskKind::kMap, map}, 0}, tracker, "", 0, 0, {}, {}}});
      finished[map % 3].push_back({{id, TaskKind::kMap, map}, 0});
    }
    for (int node = 0; node < 3; ++node) d.Register(node, {}, finished[static_cast<size_t>(node)]);
  }

  EngineDriver d;
  std::string id;
  std::array<std::vector<AttemptId>, 3> finished;
};

TEST_F(ManyFinishedMaps, AreGivenUpOverSeveralTicksWhenAllTrackersAreLost) {
  d.Pass(std::chrono::seconds(5));
  EXPECT_EQ(d.job(id).maps_done, kMaps / 3);
  d.Pass(std::chrono::milliseconds(250));
  EXPECT_EQ(d.job(id).maps_done, 0u);
  EXPECT_TRUE(d.table.trackers().empty());
}

TEST_F(ManyFinishedMaps, AreKeptIfTheirTrackerReturnsBeforeItsTurn) {
  d.Pass(std::chrono::seconds(5));
  d.Register(2, {}, finished[2]);
  d.Pass(std::chrono::milliseconds(250));
  EXPECT_EQ(d.job(id).maps_done, kMaps / 3);
  EXPECT_EQ(d.table.trackers(), std::set<std::string>{"node2"});
}

TEST_F(ManyFinishedMaps, AreListedInPagesThatHaveEachAttemptOnce) {
  std::set<std::string> listed;
  size_t pages = 0;
  for (TaskId next{id, TaskKind::kMap, 0};; ++next.index, ++pages) {
    capnp::MallocMessageBuilder message;
    const auto reply = message.initRoot<wire::AttemptsReply>();
    FillAttemptsPage(*d.engine, d.job(id), next, reply);
    if (reply.asReader().getAttempts().size() == 0) break;
    for (const auto attempt : reply.asReader().getAttempts()) {
      ASSERT_TRUE(listed.insert(Str(attempt.getId())).second);
      next = std::max(next, ParseAttemptId(Str(attempt.getId()))->task);
    }
  }
  EXPECT_GT(pages, 1u);
  EXPECT_EQ(listed.size(), kMaps + 2);
}

}  // namespace
}  // namespace tusk::mr::jobtracker
