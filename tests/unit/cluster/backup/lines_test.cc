#include "cluster/backup/full/lines.h"

#include <gtest/gtest.h>

namespace tusk::cluster::backup {
namespace {

using enum Backup::State;
using Ids = std::vector<BackupId>;

Backup Taken(BackupId id, Backup::State state = kComplete, uint64_t cluster = 1, uint64_t line = 1) {
  return {id, state, {"", cluster, line}};
}

Backup Verified(BackupId id) {
  Backup backup = Taken(id);
  backup.check = Backup::Check::kIntact;
  return backup;
}

Ids Expired(const std::vector<Backup>& backups, const Retention& retention, const std::set<BackupId>& damaged = {}) {
  std::set<BackupId> sound;
  for (const Backup& backup : backups) {
    if (backup.is_restorable() && !damaged.contains(backup.id)) sound.insert(backup.id);
  }
  return ChooseExpired(backups, sound, retention).expired;
}

TEST(Expiry, CountsOnlyCompleteBackupsAndSparesARunningOne) {
  const std::vector backups{Taken(1), Taken(2), Taken(3, kUnfinished), Taken(4), Taken(5, kDamaged), Taken(6, kUnfinished)};
  EXPECT_EQ(Expired(backups, {.keep = 2}), (Ids{1, 3}));
  EXPECT_EQ(Expired(backups, {.keep = 1, .age_ms = 4, .now_ms = 100}), (Ids{3}));
}

TEST(Expiry, KeepsTheLastIntactBackupWhateverFollowsItAndWhateverTheClockSays) {
  const Retention harshest{.keep = 1, .age_ms = 0, .now_ms = INT64_MAX};
  EXPECT_EQ(Expired({Taken(1), Taken(2), Taken(3), Taken(4)}, harshest, {3, 4}), (Ids{1}));
  EXPECT_EQ(Expired({Taken(1), Taken(2), Taken(3, kPartial), Taken(4, kPartial)}, harshest), (Ids{1, 3}));
  EXPECT_EQ(Expired({Verified(1), Verified(2), Taken(3), Taken(4)}, harshest), (Ids{1, 3}));
  EXPECT_EQ(Expired({Verified(1), Verified(2), Taken(3)}, harshest, {2}), (Ids{2}));
  EXPECT_EQ(Expired({Taken(1), Taken(2)}, harshest, {1, 2}), Ids());
  EXPECT_EQ(Expired({Taken(1), Taken(2, kPartial), Taken(3, kPartial)}, harshest, {1}), (Ids{2})) << "only 1 has the lost files";
}

TEST(Expiry, CountsEachLineByItself) {
  const std::vector backups{Taken(1), Taken(2), Taken(3, kUnfinished), Taken(4, kComplete, 2, 2), Taken(5, kComplete, 3, 2)};
  EXPECT_EQ(Expired(backups, {.keep = 1}), (Ids{1, 4}));
}

TEST(Lines, AdmitOnlyTheirClusterOrItsReplacement) {
  const std::vector backups{Taken(10'000, kComplete, 1, 9), Taken(20'000, kComplete, 1, 9)};
  EXPECT_EQ(ChooseLine(std::vector{Taken(1, kUnfinished)}, {2}), 0u);
  EXPECT_EQ(ChooseLine(backups, {1}), 9u);
  EXPECT_EQ(ChooseLine(backups, {2}), std::nullopt);
  EXPECT_EQ(ChooseLine(backups, {2, RestoreMarkText(10'000, 30'000)}), 9u);
  EXPECT_EQ(ChooseLine(backups, {2, RestoreMarkText(10'000, 15'000)}), std::nullopt) << "the original has gone on";
  EXPECT_EQ(ChooseLine(backups, {2, RestoreMarkText(5'000, 30'000)}), std::nullopt) << "from another repository";
  EXPECT_EQ(ChooseLine(std::vector{backups[0], Taken(40'000, kComplete, 2, 9)}, {1}), std::nullopt) << "it has been replaced";
  EXPECT_EQ(ChooseLine(std::vector{backups[0], Taken(40'000, kComplete, 2, 2)}, {1}), 9u);
}

}  // namespace
}  // namespace tusk::cluster::backup
