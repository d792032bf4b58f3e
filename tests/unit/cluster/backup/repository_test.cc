#include <gtest/gtest.h>

#include <functional>

#include "cluster/backup/full/expiry.h"
#include "cluster/backup/full/plan.h"
#include "cluster/backup/full/reuse.h"

namespace tusk::cluster::backup {
namespace {

// Calls `event` before one of its requests, which fails if that does.
class MemoryObjects final : public Objects {
 public:
  int requests_before_event = -1;
  std::function<Status()> event;
  std::map<std::string, std::string> stored;

  Status Put(const std::string& name, std::string_view bytes) override {
    TUSK_TRY(Step());
    stored[name] = bytes;
    return OkStatus();
  }
  Status Read(const std::string& name, uint64_t offset, uint64_t bytes, std::string* out) override {
    TUSK_TRY(Step());
    if (!stored.contains(name)) return NotFound(name);
    *out = stored[name].substr(offset, bytes);
    return OkStatus();
  }
  Result<ObjectSizes> List(const std::string& directory) override {
    TUSK_TRY(Step());
    ObjectSizes sizes;
    for (const auto& [name, bytes] : stored) {
      if (name.starts_with(directory))
        sizes[directory.empty() ? name.substr(0, name.find('/')) : name.substr(name.find('/') + 1)] = bytes.size();
    }
    return sizes;
  }
  Status Delete(const std::string& name) override {
    TUSK_TRY(Step());
    std::erase_if(stored, [&name](const auto& object) { return object.first.starts_with(name); });
    return OkStatus();
  }

 private:
  Status Step() { return requests_before_event-- == 0 ? event() : OkStatus(); }
};

Segment SegmentOfOneBlock(uint64_t length, uint64_t generation = 1) {
  Segment segment(2);
  segment[0].path = "/";
  segment[1].path = "/file";
  segment[1].length = length;
  segment[1].blocks = {{{dfs::BlockId(1), dfs::Generation(generation), length}}};
  return segment;
}

// Its pack has the number 0.
Index WriteFirstBackup(Repository& repository, uint64_t length, uint64_t pack_bytes) {
  Segment segment = SegmentOfOneBlock(length);
  EXPECT_EQ(*repository.Begin(1, {"", 7}), 1);
  EXPECT_TRUE(PlanPacks(1, "", StoredExtents(), &segment).ok());
  EXPECT_TRUE(repository.objects().Put(ObjectName(PackId{1, 0}), std::string(length, 'a')).ok());
  EXPECT_TRUE(repository.PutSegment(1, 0, segment).ok());
  Index index;
  IndexTally tally;
  tally.Add(segment);
  tally.WriteTo(&index);
  EXPECT_TRUE(repository.Commit(1, {}, index, {}).ok());
  EXPECT_TRUE(repository.objects().Put(ObjectName(PackId{1, 0}), std::string(pack_bytes, 'a')).ok());
  return index;
}

class TwoBackups {
 public:
  TwoBackups() { EXPECT_EQ(*repository_.Begin(2, {"", 7, 1}), 2); }
  Status CommitSecond() { return repository_.Commit(2, std::vector<BackupId>{1}, index_, {}); }
  Status ExpireFirst() { return Expire(repository_, {1}).status(); }
  bool CompleteOnesAreWhole() {
    const auto backups = repository_.List();
    return std::ranges::count(*backups, Backup::State::kComplete, &Backup::state) == 0 ||
           objects.stored.contains(ObjectName(PackId{1, 0}));
  }

  MemoryObjects objects;

 private:
  Repository repository_{objects};
  Index index_ = WriteFirstBackup(repository_, 3, 3);
};

TEST(Repository, ACommitAndAnExpiryMayOverlapAtAnyRequest) {
  for (const bool expiry_is_inner : {true, false}) {
    for (int request = 0;; ++request) {
      TwoBackups backups;
      const auto run = [&](bool expires) {
        static_cast<void>(expires ? backups.ExpireFirst() : backups.CommitSecond());
        return OkStatus();
      };
      backups.objects.requests_before_event = request;
      backups.objects.event = [&] { return run(expiry_is_inner); };
      EXPECT_TRUE(run(!expiry_is_inner).ok());
      if (backups.objects.requests_before_event >= 0) break;
      EXPECT_TRUE(backups.CompleteOnesAreWhole()) << request;
    }
  }
}

TEST(Repository, AnExpiryWithAFailedRequestDeletesNothingThatIsNeeded) {
  for (int request = 0;; ++request) {
    TwoBackups backups;
    ASSERT_TRUE(backups.CommitSecond().ok());
    backups.objects.requests_before_event = request;
    backups.objects.event = [] { return Unavailable("down"); };
    const Status expired = backups.ExpireFirst();
    if (backups.objects.requests_before_event >= 0) break;
    EXPECT_FALSE(expired.ok()) << request;
    EXPECT_TRUE(backups.CompleteOnesAreWhole()) << request;
  }
}

TEST(Repository, TwoBackupsThatBeginTogetherGetDifferentIds) {
  for (int request = 0;; ++request) {
    MemoryObjects objects;
    Repository repository(objects);
    BackupId inner = 0;
    objects.requests_before_event = request;
    objects.event = [&] {
      inner = *repository.Begin(5, {});
      return OkStatus();
    };
    const BackupId outer = *repository.Begin(5, {});
    if (inner == 0) break;
    EXPECT_NE(inner, outer) << request;
  }
}

TEST(Repository, TheIdOfAnExpiredBackupIsNotUsedAgain) {
  MemoryObjects objects;
  Repository repository(objects);
  objects.stored[ObjectName(9, kManifestObject)] = ManifestText({9, {}});
  EXPECT_GT(*repository.Begin(5, {}), 9);
}

TEST(Repository, ABackupThatExpiresUnderItsReaderIsNotCalledDamaged) {
  TwoBackups backups;
  Repository repository(backups.objects);
  const Backup first = *repository.Find(1);
  backups.objects.stored.erase(ObjectName(1, kIndexObject));
  EXPECT_TRUE(repository.ReadIndex(first).ok()) << "it has a copy";
  backups.objects.stored.erase(ObjectName(1, kIndexObject) + ".copy");
  EXPECT_EQ(repository.ReadIndex(first).status().code(), Code::kCorruption);
  ASSERT_TRUE(backups.ExpireFirst().ok());
  EXPECT_EQ(repository.ReadIndex(first).status().code(), Code::kAborted);
}

TEST(Plan, CopiesOnlyWhatABlockHasGained) {
  const auto copied = [](Segment segment, uint64_t pack_bytes, uint64_t cluster_id = 7, bool is_damaged = false) {
    MemoryObjects objects;
    Repository repository(objects);
    WriteFirstBackup(repository, 100, pack_bytes);
    EXPECT_TRUE(!is_damaged || repository.MarkDamaged(1, {{1, 0}}).ok());
    StoredExtents stored;
    EXPECT_TRUE(FindStoredExtents(repository, *repository.List(), {cluster_id}, &stored).ok());
    return BytesOf(PlanPacks(2, "", stored, &segment)->at(0));
  };
  EXPECT_EQ(copied(SegmentOfOneBlock(130), 100), 30);
  EXPECT_EQ(copied(SegmentOfOneBlock(130, 2), 100), 130) << "another generation";
  EXPECT_EQ(copied(SegmentOfOneBlock(70), 100), 70) << "a shorter block";
  EXPECT_EQ(copied(SegmentOfOneBlock(130), 99), 130) << "a pack that is cut off";
  EXPECT_EQ(copied(SegmentOfOneBlock(130), 1000), 130) << "a pack that is mostly unneeded";
  EXPECT_EQ(copied(SegmentOfOneBlock(130), 100, 8), 130) << "another cluster";
  EXPECT_EQ(copied(SegmentOfOneBlock(130), 100, 7, true), 130) << "a pack that is known to be damaged";
}

TEST(StoredExtents, FindsTheSameInMemoryAndInAFile) {
  const auto begin = [](uint32_t number) {
    return BlockOffset{dfs::BlockId(number / 3), dfs::Generation(5), number % 3 * kPackBytes};
  };
  for (const uint64_t slots_in_memory : {64, 1 << 20}) {
    StoredExtents stored(slots_in_memory);
    for (uint32_t number = 0; number < 5000; ++number)
      ASSERT_TRUE(stored.Add({begin(number % 4000), {.bytes = number + 1}}).ok());
    for (uint32_t number = 0; number < 4000; ++number)
      ASSERT_EQ(stored.Find(begin(number))->value().bytes, number + (number < 1000 ? 4001 : 1));
    EXPECT_FALSE(stored.Find(begin(4000))->has_value());
    EXPECT_FALSE(stored.Find({dfs::BlockId(1), dfs::Generation(6), 0})->has_value());
  }
}

}  // namespace
}  // namespace tusk::cluster::backup
