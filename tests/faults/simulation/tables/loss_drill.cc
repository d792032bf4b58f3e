#include "tests/faults/simulation/tables/loss_drill.h"

#include <glog/logging.h>

#include <map>
#include <set>
#include <utility>

#include "cluster/backup/full/create.h"
#include "cluster/backup/full/expiry.h"
#include "cluster/backup/full/restore_files.h"
#include "cluster/backup/full/verify.h"
#include "common/base/clock.h"
#include "dfs/protocol/path.h"
#include "mapreduce/protocol/settings.h"
#include "tests/faults/simulation/kernel/machine_disk.h"
#include "tests/faults/simulation/stored_replicas.h"
#include "tests/faults/simulation/tables/backup_operator.h"
#include "tests/faults/simulation/world.h"

namespace tusk::sim {
namespace {

namespace backup = cluster::backup;

constexpr int kNights = 8;
constexpr char kNotes[] = "/notes", kRestoredNotes[] = "/restored-notes";
using Names = std::set<std::string>;

// After some changes nothing more reaches the repository, as if the command had been killed.
class KillableObjects final : public backup::Objects {
 public:
  explicit KillableObjects(std::unique_ptr<backup::Objects> objects) : objects_(std::move(objects)) {}

  void KillAfter(uint64_t changes) { changes_left_ = changes; }
  // Returns whether the command was killed.
  bool Revive() {
    changes_left_ = UINT64_MAX;
    return std::exchange(is_killed_, false);
  }

  Status Put(const std::string& name, std::string_view bytes) override {
    TUSK_TRY(CountChange());
    return objects_->Put(name, bytes);
  }
  Status Delete(const std::string& name) override {
    TUSK_TRY(CountChange());
    return objects_->Delete(name);
  }
  Status Read(const std::string& name, uint64_t offset, uint64_t bytes, std::string* out) override {
    return objects_->Read(name, offset, bytes, out);
  }
  Result<backup::ObjectSizes> List(const std::string& directory) override { return objects_->List(directory); }

 private:
  Status CountChange() {
    is_killed_ = changes_left_ == 0;
    if (is_killed_) return Cancelled("the command is killed");
    --changes_left_;
    return OkStatus();
  }

  const std::unique_ptr<backup::Objects> objects_;
  uint64_t changes_left_ = UINT64_MAX;
  bool is_killed_ = false;
};

class LossDrill {
 public:
  LossDrill(dfs::FileSystem& fs, const RunPlan& plan, Random& random)
      : fs_(std::shared_ptr<void>(), &fs),
        plan_(plan),
        random_(random),
        calls_(ClientOptionsLike(fs)),
        objects_(ObjectsAt(place_, fs_)) {
    flags_.repository = place_.path;
    flags_.parts = {"files"};
  }

  Status Run() {
    for (int night = 0; night < kNights; ++night) {
      if (!notes_.empty() && random_.OneIn(2)) TUSK_TRY(DestroyNote());
      TUSK_TRY(AddNote(std::to_string(night)));
      TUSK_TRY(Create());
      if (random_.OneIn(6)) TUSK_TRY(DamagePack());
      if (random_.OneIn(3)) TUSK_TRY(Expire());
    }
    return Expire();
  }

 private:
  backup::Context context() { return {flags_, config_, fs_, calls_, place_, repository_}; }

  Status AddNote(const std::string& name) {
    notes_[name] = std::to_string(random_()) + std::string(random_.Below(2000), '.');
    return dfs::WriteWholeFile(*fs_, std::string(kNotes) + "/" + name, notes_[name], {});
  }

  Status DestroyNote() {
    const std::string& name = std::next(notes_.begin(), static_cast<long>(random_.Below(notes_.size())))->first;
    if (!destroyed_.insert(name).second) return OkStatus();
    LOG(INFO) << "simulation: all replicas of the note " << name << " rot";
    TUSK_ASSIGN(const dfs::LocatedFile file, fs_->Locate(std::string(kNotes) + "/" + name, 0, 1));
    const NoPreemption at_once;
    for (int node = World::kFirstDataNode; node < World::kFirstDataNode + plan_.datanodes; ++node) {
      const StoredReplicas replicas = FinalizedReplicasOf(node, plan_);
      const auto replica = replicas.find(file.blocks.at(0).block.id);
      if (replica == replicas.end()) continue;
      MachineDisk::Of(node).disk().CorruptByte(replica->second.data.path, replica->second.data.begin, std::byte{1});
    }
    return OkStatus();
  }

  Status Create() {
    flags_.is_full = random_.OneIn(2);
    if (random_.OneIn(6)) objects_.KillAfter(random_.Below(16));
    std::vector<std::string> lost;
    const Status created = backup::CreateBackup(context(), {.lost = [&](const std::string& path) { lost.push_back(path); }});
    if (objects_.Revive()) return OkStatus();
    TUSK_TRY(created);
    for (const std::string& path : lost) {
      if (!destroyed_.contains(std::string(dfs::PathName(path)))) return Internal("a backup has lost the healthy file " + path);
    }
    return OkStatus();
  }

  Result<std::vector<backup::Backup>> ListRestorable() {
    TUSK_ASSIGN(std::vector<backup::Backup> backups, repository_.List());
    std::erase_if(backups, [](const backup::Backup& one) { return !one.is_restorable(); });
    return backups;
  }

  // An expiry cannot know of damage that nobody has read, so all backups are verified afterwards.
  Status DamagePack() {
    TUSK_ASSIGN(const std::vector<backup::Backup> backups, ListRestorable());
    if (backups.empty()) return OkStatus();
    TUSK_ASSIGN(const backup::Index index, repository_.ReadIndex(backups[random_.Below(backups.size())]));
    if (index.packs.empty()) return OkStatus();
    const std::string name = backup::ObjectName(index.packs[random_.Below(index.packs.size())].pack);
    TUSK_ASSIGN(std::string bytes, objects_.Get(name, backup::kPackBytes));
    LOG(INFO) << "simulation: the pack " << name << " rots";
    bytes[random_.Below(bytes.size())] += 1;
    TUSK_TRY(objects_.Put(name, bytes));
    for (const backup::Backup& one : backups) {
      TUSK_ASSIGN(const backup::Verification found, backup::VerifyBackup(context(), one, [](const char*, const std::string&) {}));
      TUSK_TRY(found.recorded);
    }
    return OkStatus();
  }

  // Adds the notes that it restores to `exact`.
  Status Restore(const backup::Backup& one, Names* exact) {
    TUSK_ASSIGN(const backup::Index index, repository_.ReadIndex(one));
    TUSK_ASSIGN(const auto parents, backup::FindWithParents(repository_, one.id, index, kNotes));
    TUSK_ASSIGN(const backup::RestoredFiles restored, backup::RestorePath(context(), one.id, index, parents, kRestoredNotes));
    if (!restored.lost.empty() && one.state == backup::Backup::State::kComplete && one.check != backup::Backup::Check::kDamaged)
      return Internal("the complete backup " + backup::IdText(one.id) + " lacks " + restored.lost.front());
    TUSK_ASSIGN(const std::vector<dfs::FileStatus> files, fs_->List(kRestoredNotes));
    for (const dfs::FileStatus& file : files) {
      const std::string name(dfs::PathName(file.path));
      if (std::ranges::count(restored.lost, std::string(kNotes) + "/" + name) > 0) continue;
      TUSK_ASSIGN(const std::string text, dfs::ReadWholeFile(*fs_, file.path, file.length));
      if (text != notes_.at(name)) return Internal("the backup " + backup::IdText(one.id) + " has changed the note " + name);
      exact->insert(name);
    }
    return fs_->Delete(kRestoredNotes, true, dfs::Trash::kSkip).status();
  }

  Result<Names> RestoreAll() {
    TUSK_ASSIGN(const std::vector<backup::Backup> backups, ListRestorable());
    Names exact;
    for (const backup::Backup& one : backups) TUSK_TRY(Restore(one, &exact));
    return exact;
  }

  Status Expire() {
    flags_.keep = static_cast<uint32_t>(1 + random_.Below(2));
    const auto choice = backup::BackupsToExpire(repository_, flags_, Clock::System().WallMillis());
    // No backup is finished and undamaged.
    if (choice.status().code() == Code::kFailedPrecondition || choice.status().code() == Code::kNotFound) return OkStatus();
    TUSK_TRY(choice.status());
    TUSK_ASSIGN(const Names before, RestoreAll());
    if (random_.OneIn(4)) objects_.KillAfter(random_.Below(16));
    const Status expired = backup::Expire(repository_, choice->expired).status();
    if (!objects_.Revive()) TUSK_TRY(expired);
    TUSK_ASSIGN(const Names after, RestoreAll());
    for (const std::string& name : before) {
      if (!after.contains(name)) return Internal("an expiry has deleted the last copy of the note " + name);
    }
    return OkStatus();
  }

  const std::shared_ptr<dfs::FileSystem> fs_;
  const RunPlan& plan_;
  Random& random_;
  const config::Config config_ = config::Config::Defaults({mr::kMapReduceSettings});
  const backup::Place place_{"", "/sim/nightly"};
  backup::BackupsFlags flags_;
  dfs::BackupCalls calls_;
  KillableObjects objects_;
  backup::Repository repository_{objects_};
  // The text of each note, by its name.
  std::map<std::string, std::string> notes_;
  Names destroyed_;
};

}  // namespace

Status RunLossDrill(dfs::FileSystem& fs, const RunPlan& plan, Random& random) { return LossDrill(fs, plan, random).Run(); }

}  // namespace tusk::sim
