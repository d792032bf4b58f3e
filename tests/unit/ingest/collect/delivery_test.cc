// Source, spool and DFS or table together.
#include "ingest/collect/delivery.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "common/base/random.h"
#include "common/storage/memory_disk.h"
#include "ingest/collect/spool_writer.h"
#include "tests/harness/fake_file_system.h"
#include "tests/harness/fake_ingest_service.h"
#include "tests/harness/sanitizers.h"

namespace tusk::collect {
namespace {

// Gives the numbers up to `end`, five at a time.
class Numbers final : public Source {
 public:
  Numbers(const std::string& position, int end) : next_(position.empty() ? 0 : std::stoi(position)), end_(end) {}
  Status Read(Batch* batch) override {
    for (int i = 0; i < 5 && next_ < end_; ++i) RecordSplitter(Format::kLines).Add(std::to_string(next_++), batch);
    return OkStatus();
  }
  std::string Position() const override { return std::to_string(next_); }
  bool ended() const override { return next_ == end_; }

 private:
  int next_;
  const int end_;
};

std::string NumbersBelow(int end) {
  std::string lines;
  for (int i = 0; i < end; ++i) lines += std::to_string(i) + "\n";
  return lines;
}

// What outlives a collector.
struct World {
  explicit World(uint64_t seed = 1) : disk(seed), server(std::make_shared<testing::FakeIngestService>(seed)) {
    flow.name = "f", flow.to = "/logs";
  }
  std::vector<std::string> Files() {
    std::vector<std::string> files = dfs.AllPaths();
    std::erase_if(files, [](const std::string& path) { return !path.ends_with(".log"); });
    return files;
  }
  std::string Arrived() {
    std::string all;
    for (const std::string& path : Files()) all += dfs.Get(path);
    return all;
  }
  storage::ForgetfulDisk disk;
  std::shared_ptr<testing::FakeIngestService> server;
  std::string warnings;
  testing::FakeFileSystem dfs;
  SimulatedClock clock;
  FlowSettings flow;
};

struct Collector {
  Collector(World& world, int end)
      : spool(Spool::Open(world.disk, "/spool").value()),
        source(spool->position(), end),
        spool_writer(world.flow, "host", source, *spool, world.clock),
        table(world.flow, *spool, sql::IngestClient(world.server, std::chrono::milliseconds(-1)),
              [&world](const Status& what) { world.warnings += what.message(); }),
        delivery(*spool, world.dfs, world.flow.table.empty() ? nullptr : &table) {}
  void SendAll() {
    while (delivery.Step().value()) {
    }
  }
  void RunToEnd() {
    for (auto next = spool_writer.Step(); !next.ok() || *next != SpoolWriter::Next::kNever; next = spool_writer.Step()) SendAll();
    ASSERT_TRUE(spool_writer.Finish().ok());
    SendAll();
  }
  const std::unique_ptr<Spool> spool;
  Numbers source;
  SpoolWriter spool_writer;
  TableDelivery table;
  Delivery delivery;
};

void LiveAndDie(World& world, Random& random) {
  for (int life = 0; life < 12; ++life) {
    Collector collector(world, 400);
    for (uint64_t steps = random.Below(20); steps > 0; --steps) {
      world.disk.SetCapacity(random.OneIn(5) ? random.Below(600) : 1 << 30);
      if (random.OneIn(15)) world.disk.FailNextSyncs(1);
      const Status step = random.OneIn(2) ? collector.spool_writer.Step().status() : collector.delivery.Step().status();
      world.disk.FailNextSyncs(0);
      if (step.code() == Code::kIoError) break;
      ASSERT_TRUE(step.ok() || step.code() == Code::kNoSpace || step.code() == Code::kUnavailable) << step;
    }
    world.disk.SetCapacity(1 << 30);
    if (random.OneIn(2)) world.disk.PowerCut();
  }
}

TEST(Collector, LosesAndDoublesNothingWhenPowerDiskAndClusterFail) {
  for (uint64_t seed = 1; seed <= sanitizers::StressCount(150); ++seed) {
    SCOPED_TRACE("seed " + std::to_string(seed));
    Random random(seed);
    World world(seed);
    world.flow.roll_bytes = 20 + random.Below(200);
    world.flow.spool_bytes = 100 + random.Below(1000);
    world.dfs.SetFault([&](std::string_view, const std::string&) { return random.OneIn(6) ? Unavailable("away") : OkStatus(); });
    ASSERT_NO_FATAL_FAILURE(LiveAndDie(world, random));
    world.dfs.SetFault(nullptr);
    Collector(world, 400).RunToEnd();
    ASSERT_EQ(world.Arrived(), NumbersBelow(400));
    ASSERT_EQ(world.disk.List("/spool").value().size(), 1u);
  }
}

TEST(Collector, CompletesALineOfWhichAHalfHasArrived) {
  World world;
  std::string target;
  {
    Collector collector(world, 20);
    for (int i = 0; i < 3; ++i) ASSERT_TRUE(collector.spool_writer.Step().ok());
    target = collector.spool->Oldest()->target;
  }
  world.dfs.Put(target, NumbersBelow(10) + "1");
  Collector(world, 20).RunToEnd();
  EXPECT_EQ(world.Arrived(), NumbersBelow(20));
}

TEST(Collector, RefusesToGoOnInAFileToWhichOthersHaveWritten) {
  World world;
  Collector collector(world, 5);
  ASSERT_TRUE(collector.spool_writer.Step().ok());
  world.dfs.Put(collector.spool->Oldest()->target, NumbersBelow(6));
  EXPECT_THAT(collector.delivery.Step().status().message(), ::testing::HasSubstr("somebody else has written to it"));
}

TEST(Collector, DoesNotTakeOtherBytesOfTheSameLengthForItsOwn) {
  World world;
  Collector collector(world, 5);
  ASSERT_TRUE(collector.spool_writer.Step().ok());
  world.dfs.Put(collector.spool->Oldest()->target, std::string(NumbersBelow(5).size(), 'x'));
  EXPECT_THAT(collector.delivery.Step().status().message(), ::testing::HasSubstr("other bytes than were collected"));
}

TEST(Collector, ReadsNoMoreWhileTheSpoolIsFull) {
  World world;
  world.flow.spool_bytes = 10;
  Collector collector(world, 100);
  ASSERT_TRUE(collector.spool_writer.Step().ok());
  EXPECT_EQ(collector.spool_writer.Step().status().code(), Code::kNoSpace);
  EXPECT_EQ(collector.source.Position(), "5");
  collector.SendAll();
  EXPECT_TRUE(collector.spool_writer.Step().ok());
}

TEST(Collector, ClosesAFileWhenItIsOldOrItsFolderIsOver) {
  World world;
  world.flow.to = "/logs/%H";  // it is 22:13
  world.flow.roll_interval = std::chrono::minutes(30);
  Collector collector(world, 20);
  for (const int minutes : {0, 1, 30, 20, 30}) {
    world.clock.Advance(std::chrono::minutes(minutes));
    ASSERT_TRUE(collector.spool_writer.Step().ok());
    collector.SendAll();
  }
  using ::testing::MatchesRegex;
  EXPECT_THAT(world.Files(), ::testing::ElementsAre(MatchesRegex("/logs/22/host-f-[0-9a-f]{8}-00000001.log"),
                                                    MatchesRegex("/logs/22/.*2.log"), MatchesRegex("/logs/23/.*3.log")));
  for (const std::string& path : world.Files()) EXPECT_FALSE(world.dfs.Stat(path)->under_construction) << path;
}

std::vector<std::string> RowsBelow(int end) {
  std::vector<std::string> rows;
  for (int i = 0; i < end; ++i) rows.push_back(R"({"line":")" + std::to_string(i) + "\"}");
  return rows;
}

TEST(Collector, PutsEachRecordOnceIntoItsTableOrAsideWhenPowerDiskAndServerFail) {
  for (uint64_t seed = 1; seed <= sanitizers::StressCount(150); ++seed) {
    SCOPED_TRACE("seed " + std::to_string(seed));
    Random random(seed);
    World world(seed);
    world.flow.table = "t";
    world.flow.roll_bytes = 20 + random.Below(200);
    world.server->misfit = "7";
    world.server->fails_one_in = 6;
    ASSERT_NO_FATAL_FAILURE(LiveAndDie(world, random));
    world.server->fails_one_in = 0;
    if (random.OneIn(2)) world.flow.table = "other";
    Collector(world, 400).RunToEnd();
    std::vector<std::string> fitting;
    std::string refused;
    for (const std::string& row : RowsBelow(400))
      row.find('7') == row.npos ? fitting.push_back(row) : void(refused += row + "\n");
    ASSERT_EQ(world.server->Rows(), fitting);
    ASSERT_EQ(storage::ReadFile(world.disk, "/spool/refused.jsonl").value(), refused);
  }
}

TEST(Collector, GoesOnInANewStreamWhenItsOwnHasExpiredOrWasFinalized) {
  for (const bool expires : {true, false}) {
    World world;
    world.flow.table = "t";
    Collector collector(world, 15);
    ASSERT_TRUE(collector.spool_writer.Step().ok());
    collector.SendAll();
    (expires ? world.server->streams[0].expired : world.server->streams[0].finalized) = true;
    collector.RunToEnd();
    EXPECT_EQ(world.server->Rows(), RowsBelow(15));
    EXPECT_EQ(world.warnings.find("has expired") != std::string::npos, expires);
    EXPECT_TRUE(world.server->streams.back().finalized);
  }
}

TEST(Collector, KeepsNoMoreRefusedRecordsThanTwiceItsSpool) {
  World world;
  world.flow.table = "t";
  world.flow.spool_bytes = 100;
  world.server->misfit = "line";
  Collector(world, 400).RunToEnd();
  EXPECT_LT(world.disk.Stat("/spool/refused.jsonl")->size + world.disk.Stat("/spool/refused.1.jsonl")->size, 1500u);
  EXPECT_THAT(world.warnings, ::testing::HasSubstr("has reached spool_bytes"));
}

TEST(Collector, SendsWhatWaitsForTheDfsThereWhenTheFlowHasGotATable) {
  World world;
  ASSERT_TRUE(Collector(world, 5).spool_writer.Step().ok());
  world.flow.table = "t";
  Collector(world, 6).RunToEnd();
  EXPECT_EQ(world.Arrived(), NumbersBelow(5));
  EXPECT_THAT(world.server->Rows(), ::testing::ElementsAre(R"({"line":"5"})"));
}

TEST(Collector, SkipsNoRowWhenNewSettingsWouldRefuseOneThatIsStoredAlready) {
  World world;
  world.flow.table = "t";
  world.flow.spelling.decimal_mark = text::DecimalMark::kComma;
  world.server->columns = {{"price", sql::StreamColumn::Kind::kNumber}};
  const auto row = [](const std::string& price) { return R"({"price":")" + price + "\"}"; };
  const auto send = [&](const std::vector<std::string>& prices) {
    Collector collector(world, 0);
    std::string lines;
    for (const std::string& price : prices) lines += row(price) + kSemicolonRowMark + "\n";
    ASSERT_TRUE(collector.spool->Add(lines, "0", {"table", std::string(kJsonExtension), world.clock.WallMillis()}).ok());
    collector.SendAll();
  };
  send({"1"});
  const std::string progress = storage::ReadFile(world.disk, "/spool/stream").value();
  send({"1.500"});
  // The agent dies before it has recorded the acknowledgement, and starts again with settings for which 1.500 is ambiguous.
  ASSERT_TRUE(storage::WriteFileAtomically(world.disk, "/spool/stream", progress).ok());
  world.flow.spelling = {};
  send({"3", "2.500", "4"});
  EXPECT_THAT(world.server->Rows(), ::testing::ElementsAre(row("1"), row("1500"), row("3"), row("4")));
  EXPECT_EQ(storage::ReadFile(world.disk, "/spool/refused.jsonl").value(), row("2.500") + "\n");
}

TEST(Spool, KeepsUnsentSegmentsWhenItsStateIsMissingOrOlder) {
  World world;
  ASSERT_TRUE(Spool::Open(world.disk, "/spool").ok());
  const std::string older = storage::ReadFile(world.disk, "/spool/state").value();
  for (const int end : {5, 10}) {
    Collector collector(world, end);
    ASSERT_TRUE(collector.spool_writer.Step().ok());
    ASSERT_TRUE(collector.spool->Seal().ok());
  }
  ASSERT_TRUE(world.disk.Remove("/spool/state").ok());
  EXPECT_THAT(Spool::Open(world.disk, "/spool").status().message(), ::testing::HasSubstr("`state` is missing"));
  ASSERT_TRUE(storage::WriteFileAtomically(world.disk, "/spool/state", older).ok());
  EXPECT_THAT(Spool::Open(world.disk, "/spool").status().message(), ::testing::HasSubstr("`state` is older"));
  EXPECT_TRUE(world.disk.Stat("/spool/1.piece").ok());
  EXPECT_TRUE(world.disk.Stat("/spool/2.piece").ok());
}

TEST(Spool, NamesItselfWhenItIsDamaged) {
  World world;
  ASSERT_TRUE(Collector(world, 5).spool_writer.Step().ok());
  ASSERT_TRUE(world.disk.Open("/spool/1.piece", storage::OpenMode::kReadWrite).value()->Truncate(3).ok());
  EXPECT_THAT(Spool::Open(world.disk, "/spool").status().message(),
              ::testing::HasSubstr("/spool/1.piece is shorter than it was"));
  ASSERT_TRUE(world.disk.Open("/spool/state", storage::OpenMode::kReadWrite).value()->Truncate(20).ok());
  EXPECT_THAT(Spool::Open(world.disk, "/spool").status().message(), ::testing::HasSubstr("the spool /spool is damaged"));
}

}  // namespace
}  // namespace tusk::collect
