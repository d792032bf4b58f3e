// Whatever a sync has acknowledged survives a power cut, and whatever a flush has acknowledged survives the process.
#include <thread>

#include "tests/harness/sanitizers.h"
#include "tests/unit/dfs/datanode/store_fixture.h"

namespace tusk::dfs::datanode {
namespace {

class JournaledReplicas : public StoreFixture {
 protected:
  struct Log {
    Block block;
    std::unique_ptr<ReplicaWriter> writer{};
    std::vector<std::byte> data{};
    size_t synced = 0;
  };

  static void Extend(Log& log, Random& random, size_t max_bytes, bool syncs) {
    const auto more = Pattern(random(), random.Below(max_bytes));
    log.data.insert(log.data.end(), more.begin(), more.end());
    ASSERT_TRUE(AppendInPieces(*log.writer, log.data, 400).ok());
    ASSERT_TRUE((syncs ? log.writer->Sync() : log.writer->Flush()).ok());
    if (syncs) log.synced = log.data.size();
  }

  void Step(Log& log, Random& random) {
    if (log.writer == nullptr || random.OneIn(80)) {
      log = {log.block, Create(log.block)};
      Extend(log, random, 700, true);
    } else if (random.OneIn(50)) {
      if (random.OneIn(2)) {
        ASSERT_TRUE(log.writer->Finalize().ok());
      }
      log.data.resize(random.Below(log.data.size() + 1));
      log.block.generation = Generation(log.block.generation.value() + random.Below(2));
      log.writer = store_->Recover(log.block, Generation(1), log.data.size(), 0).value();
      Extend(log, random, 700, true);
    } else {
      Extend(log, random, random.OneIn(15) ? 3000 : 700, !random.OneIn(8));
    }
  }

  void ExpectAtLeast(const Log& log, size_t bytes) {
    const auto found = ReadVerified(log.block.id, log.block.generation);
    ASSERT_TRUE(found.ok()) << found.status();
    ASSERT_GE(found->size(), bytes);
    EXPECT_NE(store_->Look(log.block.id)->integrity, ReplicaIntegrity::kDamaged) << "a power cut is no damage";
    ASSERT_LE(found->size(), log.data.size());
    EXPECT_TRUE(std::equal(found->begin(), found->end(), log.data.begin()));
  }
};

TEST_F(JournaledReplicas, CountAsDamagedIfAFileOrTheJournalIsLost) {
  const Layout layout(kTestRoot);
  const Block block = MakeBlock(1, 2);
  for (const std::string& path : {layout.RbwData(block.id), layout.RbwMeta(block.id, block.generation), layout.Journal()}) {
    for (const int left : {-1, 0, 4100}) {
      if (left > 0 && path != layout.Journal()) continue;
      SCOPED_TRACE(path + " keeps " + std::to_string(left));
      storage::MemoryDisk disk;
      Random random(1);
      Open(disk);
      Log log{block, Create(MakeBlock(1, 1))};
      for (int sync = 0; sync < 8; ++sync) Extend(log, random, 700, true);
      log.writer = store_->Recover(block, Generation(1), log.data.size(), 0).value();
      for (int sync = 0; sync < 8; ++sync) Extend(log, random, 700, true);
      log.writer.reset();
      store_.reset();
      if (path != layout.Journal()) {
        ASSERT_TRUE(disk.Open(layout.Journal(), storage::OpenMode::kRead).ok());
        Open(disk);
        store_.reset();
      }
      ASSERT_TRUE((left < 0 ? disk.Remove(path) : (*disk.Open(path, storage::OpenMode::kReadWrite))->Truncate(left)).ok());
      for (int start = 0; start < 2; ++start) {
        Open(disk);
        const auto found = store_->Look(block.id);
        ASSERT_TRUE(found.ok()) << found.status();
        EXPECT_EQ(found->integrity, ReplicaIntegrity::kDamaged);
        EXPECT_EQ(found->generation, block.generation);
      }
      ASSERT_TRUE(store_->Invalidate(block).ok());
      EXPECT_TRUE(disk.List(layout.Rbw())->empty());
      store_.reset();
    }
  }
}

TEST_F(JournaledReplicas, KeepWhatWasAcknowledged) {
  for (uint64_t seed = 1; seed <= sanitizers::StressCount(400) && !HasFailure(); ++seed) {
    SCOPED_TRACE("seed " + std::to_string(seed));
    storage::ForgetfulDisk disk(seed);
    Random random(seed);
    Open(disk);
    Log logs[] = {{MakeBlock(1, 1)}, {MakeBlock(2, 1)}, {MakeBlock(3, 1)}};
    for (uint64_t step = 3 + random.Below(200); step > 0; --step) Step(logs[step % 3], random);
    for (Log& log : logs) log.writer.reset();
    store_.reset();
    if (seed % 3 == 1) disk.PowerCut();
    if (seed % 3 == 2) disk.PowerCutLosingAll();
    Open(disk);
    for (const Log& log : logs) ExpectAtLeast(log, seed % 3 == 0 ? log.data.size() : log.synced);
    store_.reset();
    disk.PowerCutLosingAll();
    Open(disk);
    for (const Log& log : logs) ExpectAtLeast(log, log.synced);
    store_.reset();
  }
}

TEST_F(JournaledReplicas, ThatHaveLostSyncedBytesToDamageNeverPassForSound) {
  size_t losses = 0;
  for (uint64_t seed = 1; seed <= sanitizers::StressCount(1000) && !HasFailure(); ++seed) {
    SCOPED_TRACE("seed " + std::to_string(seed));
    storage::ForgetfulDisk disk(seed);
    Random random(seed);
    Open(disk);
    Log logs[] = {{MakeBlock(1, 1), Create(MakeBlock(1, 1))}, {MakeBlock(2, 1), Create(MakeBlock(2, 1))}};
    for (uint64_t step = 2 + random.Below(30); step > 0; --step) Extend(logs[step % 2], random, 400, true);
    for (Log& log : logs) log.writer.reset();
    store_.reset();
    const bool keeps_cache = seed % 3 == 0;
    if (!keeps_cache) seed % 3 == 1 ? disk.PowerCut() : disk.PowerCutLosingAll();
    const char* const names[] = {"/journal", "/rbw/blk_1", "/rbw/blk_1_1.meta"};
    const std::string path = kTestRoot + names[random.Below(std::size(names))];
    const auto bytes = storage::ReadFile(disk, path);
    const size_t used = bytes.ok() ? bytes->find_last_not_of('\0') + 1 : 0;
    if (used > 0) disk.CorruptByte(path, random.Below(random.OneIn(8) ? std::min<size_t>(used, 19) : used), std::byte{4});
    // The second start no longer has the journal.
    for (int start = 0; start < 2; ++start) {
      Open(disk);
      for (const Log& log : logs) {
        const BlockStore::Participant replica = store_->Look(log.block.id).value();
        if (replica.length >= log.synced) continue;
        ++losses;
        EXPECT_NE(replica.integrity, ReplicaIntegrity::kSound);
        EXPECT_TRUE(!keeps_cache || replica.integrity == ReplicaIntegrity::kDamaged);
      }
      store_.reset();
      if (!keeps_cache) disk.PowerCutLosingAll();
    }
  }
  EXPECT_GT(losses, 0u);
}

TEST_F(JournaledReplicas, WithoutAReadableJournalCostNoFinalizedReplica) {
  for (const uint64_t wrong_bytes : {1, 19}) {
    storage::ForgetfulDisk disk(1);
    Random random(1);
    Open(disk);
    WriteFinalized(MakeBlock(2, 1), Pattern(2, 1000));
    Log log{MakeBlock(1, 1), Create(MakeBlock(1, 1))};
    for (int i = 0; i < 20; ++i) Extend(log, random, 300, true);
    log.writer.reset();
    store_.reset();
    disk.PowerCutLosingAll();
    for (uint64_t at = 0; at < wrong_bytes; ++at) disk.CorruptByte(kTestRoot + "/journal", 6 + at, std::byte{1});
    Open(disk);
    ExpectContent(BlockId(2), Generation(1), Pattern(2, 1000));
    if (wrong_bytes == 1) ExpectAtLeast(log, log.synced);
    EXPECT_EQ(store_->Look(BlockId(1))->integrity, wrong_bytes == 1 ? ReplicaIntegrity::kSound : ReplicaIntegrity::kDamaged);
    store_.reset();
  }
}

TEST_F(JournaledReplicas, OfConcurrentWritersSurviveCheckpoints) {
  storage::ForgetfulDisk disk(1);
  Open(disk);
  std::vector<Log> logs;
  for (uint64_t id = 1; id <= 80; ++id) logs.push_back({MakeBlock(id, 1), Create(MakeBlock(id, 1))});
  std::vector<std::jthread> writers;
  writers.reserve(logs.size());
  for (Log& log : logs) {
    writers.emplace_back([&log] {
      Random random(log.block.id.value());
      for (int i = 0; i < 100; ++i) Extend(log, random, 100, true);
      log.writer.reset();
    });
  }
  writers.clear();
  store_.reset();
  disk.PowerCutLosingAll();
  Open(disk);
  for (const Log& log : logs) ExpectAtLeast(log, log.data.size());
  store_.reset();
}

TEST_F(JournaledReplicas, NeedNoSyncOfTheirOwnFiles) {
  storage::ForgetfulDisk disk(1);
  Random random(1);
  Open(disk);
  Log log{MakeBlock(1, 1), Create(MakeBlock(1, 1))};
  for (int i = 0; i < 20; ++i) Extend(log, random, 300, true);
  ASSERT_TRUE(Append(*log.writer, log.data.size(), Pattern(1, 10)).ok());
  disk.FailNextSyncs(1);
  EXPECT_FALSE(log.writer->Sync().ok());
  EXPECT_EQ(failed_syncs_, 1);
  log.writer.reset();
  store_.reset();
  disk.PowerCutLosingAll();
  EXPECT_LT(disk.Stat(kTestRoot + "/rbw/blk_1")->size, log.data.size() / 2);
  Open(disk);
  ExpectAtLeast(log, log.data.size());
  store_.reset();
}

}  // namespace
}  // namespace tusk::dfs::datanode
