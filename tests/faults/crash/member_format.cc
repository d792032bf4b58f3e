#include "common/base/random.h"
#include "common/base/try.h"
#include "common/storage/memory_disk.h"
#include "coordination/log/log_format.h"
#include "coordination/server/backup.h"
#include "tests/faults/crash/formats.h"
#include "tests/faults/crash/led_member.h"

namespace tusk::crash {
namespace {

using namespace coordination;  // NOLINT(google-build-using-namespace)

// A member works until its power fails. What comes back must keep its promises, go on with its leader, and then have the state
// of the log.
class MemberTrial : public Trial {
 public:
  void Work() override { work_ = DoWork(); }

  std::string Check() override {
    // Without a power cut nothing fails.
    if (!work_.ok()) return "the work failed: " + work_.ToString();
    auto opened = LedMember::Open(promises_, repairs_);
    if (!opened.ok()) return "the member does not start: " + opened.status().ToString();
    LedMember& member = **opened;
    const HardState state = member.hard_state(), voted = promises_.voted;
    if (state.term < voted.term || (state.term == voted.term && state != voted)) return "its vote is lost";
    const bool recovering = member.recovering();
    if (recovering && !repairs_) return "it believes that it was damaged";
    if (member.last() < promises_.saved && !recovering) {
      return "it has entries up to " + std::to_string(member.last()) + ", promised: " + std::to_string(promises_.saved);
    }
    if (std::string wrong = member.CompareState(); !wrong.empty()) return "after the start " + wrong;
    Status goes_on = member.last() < offered_ ? member.TakeSnapshot(offered_) : OkStatus();
    if (goes_on.ok()) goes_on = member.Append(kGroupEntries);
    if (goes_on.ok() && recovering) goes_on = member.EndRepair();
    return goes_on.ok() ? member.CompareState() : "it does not go on: " + goes_on.ToString();
  }

 protected:
  virtual Status DoWork() = 0;

  Promises promises_;
  LogIndex offered_ = 0;  // the leader's log begins behind a snapshot of this entry
  bool repairs_ = false;

 private:
  Status work_;
};

// Writes snapshots while entries are applied, and drops the log before them.
class OwnSnapshotsTrial final : public MemberTrial {
  Status DoWork() override {
    TUSK_ASSIGN(const auto member, LedMember::Open(promises_, false));
    TUSK_TRY(member->Vote());
    TUSK_TRY(member->Append(12));
    TUSK_TRY(member->Save(20));
    TUSK_TRY(member->Append(33));
    TUSK_TRY(member->Vote());
    TUSK_TRY(member->Save(50));
    return member->Save(66);
  }
};

// Is behind, twice: snapshots come from its leader, and its log begins anew.
class ReceivedSnapshotsTrial final : public MemberTrial {
  Status DoWork() override {
    TUSK_ASSIGN(const auto member, LedMember::Open(promises_, false));
    TUSK_TRY(member->Vote());
    TUSK_TRY(member->Append(12));
    offered_ = 40;
    TUSK_TRY(member->TakeSnapshot(40));
    TUSK_TRY(member->Append(50));
    TUSK_TRY(member->Save(55));
    offered_ = 70;
    TUSK_TRY(member->TakeSnapshot(70));
    return member->Append(75);
  }
};

// Finds a record of its log or its snapshot damaged, sets them aside, and is filled again by its leader.
class RepairTrial final : public MemberTrial {
 public:
  explicit RepairTrial(uint64_t seed) : random_(seed) {}

 private:
  Status DoWork() override {
    {
      TUSK_ASSIGN(const auto member, LedMember::Open(promises_, false));
      TUSK_TRY(member->Vote());
      TUSK_TRY(member->Append(20));
      TUSK_TRY(member->Save(30));
      TUSK_TRY(member->Append(45));
    }
    repairs_ = true;
    TUSK_TRY(Damage());
    TUSK_ASSIGN(const auto member, LedMember::Open(promises_, true));
    if (!member->recovering()) return Internal("the damage was not noticed");
    TUSK_TRY(member->Append(60));
    TUSK_TRY(member->EndRepair());
    TUSK_TRY(member->Vote());
    return member->Save(70);
  }

  Status Damage() {
    storage::Disk& disk = storage::Disk::Posix();
    const bool snapshot = random_.OneIn(3);
    const std::string folder = snapshot ? storage::JoinPath(LedMember::kFolder, "snapshots") : LedMember::LogOptions().directory;
    TUSK_ASSIGN(auto files, disk.List(folder));
    std::erase_if(files, [&](const auto& file) { return !snapshot && !ParseSegmentFileName(file.name); });
    TUSK_ASSIGN(const auto file,
                disk.Open(storage::JoinPath(folder, files[random_.Below(files.size())].name), storage::OpenMode::kReadWrite));
    std::array<std::byte, 1> byte{};
    const uint64_t at = snapshot ? 20 : kPageBytes + random_.Below(kRecordHeaderBytes);
    TUSK_TRY(storage::ReadExactly(*file, at, byte));
    byte[0] ^= std::byte{16};
    TUSK_TRY(file->WriteAt(at, byte));
    return file->Sync();
  }

  Random random_;
};

// A new group from a backup: the folder has an identity only when it has everything.
class RestoreTrial final : public Trial {
 public:
  void Work() override {
    LoopThread loop("restore");
    WorkerPool pool({.name = "restore-io", .threads = 1, .queue_limit = 8});
    storage::Disk& disk = storage::Disk::Posix();
    const auto backup = MakeSnapshot(loop, pool, kBackedUp);
    CHECK(backup.ok()) << backup.status();
    if (!disk.CreateDirectories("/sim").ok() || !storage::WriteFileAtomically(disk, "/sim/backup", *backup).ok()) return;
    restored_ = RestoreFolder(disk, "/sim/backup", kNewFolder).ok();
  }

  std::string Check() override {
    storage::Disk& disk = storage::Disk::Posix();
    const auto identity = OpenIdentity(disk, kNewFolder);
    if (!identity.ok()) {
      return restored_ || identity.status().code() != Code::kFailedPrecondition ? identity.status().ToString() : "";
    }
    if (identity->cluster == 0) return restored_ ? "the restored folder is a new one" : "";
    WorkerPool pool({.name = "restore-io", .threads = 1, .queue_limit = 8});
    const auto machine = TreeMachine::Open(disk, pool, storage::JoinPath(kNewFolder, "snapshots"));
    if (!machine.ok()) return machine.status().ToString();
    if ((*machine)->applied() <= kBackedUp) return "the old group's zxids come again";
    const auto log = Log::Open(disk, LogOptionsOf(*identity, kNewFolder));
    if (!log.ok()) return log.status().ToString();
    if ((*log)->hard_state().term != GroupLog()[kBackedUp - 1].term) return "the group's term is lost";
    // Beside one that nothing cuts short.
    LoopThread loop("restore");
    storage::MemoryDisk whole;
    const auto backup = MakeSnapshot(loop, pool, kBackedUp);
    CHECK_EQ(storage::WriteFileAtomically(whole, "/backup", *backup), OkStatus());
    CHECK(RestoreFolder(whole, "/backup", "/restored").ok());
    const auto expected = TreeMachine::Open(whole, pool, "/restored/snapshots");
    CHECK(expected.ok()) << expected.status();
    return IsSameState((*machine)->tree(), (*expected)->tree()) ? "" : "the state is another one than that of the backup";
  }

 private:
  static constexpr LogIndex kBackedUp = 60;
  static constexpr const char* kNewFolder = "/sim/restored";
  bool restored_ = false;
};

}  // namespace

Format OwnSnapshotsFormat() {
  return {"own snapshots", "a coordinator writes three snapshots while it applies entries, and drops its log's head",
          [](uint64_t) { return std::make_unique<OwnSnapshotsTrial>(); }};
}
Format ReceivedSnapshotsFormat() {
  return {"their snapshots", "a coordinator twice receives its leader's snapshot, and its log begins anew",
          [](uint64_t) { return std::make_unique<ReceivedSnapshotsTrial>(); }};
}
Format RepairFormat() {
  return {"repair", "a coordinator sets a damaged log or snapshot aside and is filled again",
          [](uint64_t seed) { return std::make_unique<RepairTrial>(seed); }};
}
Format RestoreFormat() {
  return {"restored backup", "a folder for a new group is made from a backup",
          [](uint64_t) { return std::make_unique<RestoreTrial>(); }};
}

}  // namespace tusk::crash
