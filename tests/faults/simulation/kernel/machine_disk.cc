#include "tests/faults/simulation/kernel/machine_disk.h"

#include <map>

#include "common/base/try.h"
#include "common/storage/private_files.h"
#include "tests/faults/simulation/planted_bugs.h"

namespace tusk::sim {
namespace {

constexpr uint64_t kCapacity = 256 << 20;

class MachineFile final : public storage::File {
 public:
  MachineFile(std::unique_ptr<storage::File> file, std::string path, MachineDisk& machine)
      : file_(std::move(file)), path_(std::move(path)), machine_(machine), mount_(machine.MountOf(path_)) {}
  Result<size_t> ReadAt(uint64_t offset, std::span<std::byte> out) override {
    TUSK_TRY(Reach());
    TUSK_TRY(machine_.FailRead(file_->path(), offset, out.size()));
    return file_->ReadAt(offset, out);
  }
  Status WriteAt(uint64_t offset, std::span<const std::byte> data) override {
    Written();
    TUSK_TRY(Reach());
    const auto bad = machine_.unreadable_bytes.find(file_->path());
    if (bad != machine_.unreadable_bytes.end() && bad->second - offset < data.size()) machine_.unreadable_bytes.erase(bad);
    return machine_.Noted(file_->WriteAt(offset, data));
  }
  Status WriteVectorAt(uint64_t offset, std::span<const std::span<const std::byte>> parts) override {
    Written();
    TUSK_TRY(Reach());
    return machine_.Noted(file_->WriteVectorAt(offset, parts));
  }
  Status Sync() override {
    machine_.Change();
    Scheduler::Get().Sleep(machine_.sync_time + static_cast<Nanos>(Scheduler::Get().random().Below(200 * kMicro)));
    TUSK_TRY(Reach());
    TUSK_TRY(machine_.FailSync(path()));
    return SyncForgotten(path(), false) ? OkStatus() : file_->Sync();
  }
  Status Truncate(uint64_t size) override {
    machine_.Change();
    TUSK_TRY(Reach());
    return machine_.Noted(file_->Truncate(size));
  }
  Status Allocate(uint64_t size) override {
    machine_.Change();
    TUSK_TRY(Reach());
    return machine_.Noted(file_->Allocate(size));
  }
  Result<uint64_t> Size() override { return file_->Size(); }
  int fd() const override { return -1; }
  const std::string& path() const override { return path_; }

 private:
  Status Reach() {
    machine_.WaitIfHung(path_);
    return machine_.MountOf(path_) == mount_ ? OkStatus() : IoError("cannot use " + path_ + ": its simulated disk was pulled");
  }
  void Written() {
    machine_.Change();
    if (machine_.write_time > kMilli) {
      Scheduler::Get().Sleep(machine_.write_time);
    } else {
      Scheduler::Get().Preempt(8);
    }
  }
  const std::unique_ptr<storage::File> file_;
  const std::string path_;
  MachineDisk& machine_;
  const uint64_t mount_;
};

class FrontDisk final : public storage::Disk {
 public:
  explicit FrontDisk(MachineDisk& machine) : machine_(machine) {}
  Result<std::unique_ptr<storage::File>> Open(const std::string& path, storage::OpenMode mode) override {
    if (mode != storage::OpenMode::kRead && mode != storage::OpenMode::kReadWrite) machine_.Change();
    TUSK_ASSIGN(auto file, disk().Open(Reach(path), mode));
    return std::unique_ptr<storage::File>(std::make_unique<MachineFile>(std::move(file), path, machine_));
  }
  Status CreateDirectories(const std::string& path) override {
    machine_.Change();
    return disk().CreateDirectories(Reach(path));
  }
  Status Rename(const std::string& from, const std::string& to) override {
    Scheduler::Get().Preempt(8);
    machine_.Change();
    const std::string resolved = Reach(from);
    machine_.unreadable_bytes.erase(resolved);
    return disk().Rename(resolved, machine_.Resolve(to));
  }
  Status Remove(const std::string& path) override {
    machine_.Change();
    const std::string resolved = Reach(path);
    machine_.unreadable_bytes.erase(resolved);
    return disk().Remove(resolved);
  }
  Status RemoveAll(const std::string& path) override {
    machine_.Change();
    return disk().RemoveAll(Reach(path));
  }
  Result<std::vector<storage::FileInfo>> List(const std::string& directory) override { return disk().List(Reach(directory)); }
  Result<storage::FileInfo> Stat(const std::string& path) override { return disk().Stat(Reach(path)); }
  Status SyncDirectory(const std::string& path) override {
    machine_.Change();
    Scheduler::Get().Sleep(machine_.sync_time);
    TUSK_TRY(machine_.FailSync(path));
    return SyncForgotten(path, true) ? OkStatus() : disk().SyncDirectory(Reach(path));
  }
  // The kernel answers this from memory, also for a disk that hangs.
  Result<storage::SpaceInfo> Space(const std::string& path) override { return disk().Space(machine_.Resolve(path)); }

 private:
  std::string Reach(const std::string& path) {
    machine_.WaitIfHung(path);
    return machine_.Resolve(path);
  }
  storage::Disk& disk() { return machine_.disk(); }
  MachineDisk& machine_;
};

// What the program takes for the machine's disk.
class NodeDisk final : public storage::Disk {
 public:
  Result<std::unique_ptr<storage::File>> Open(const std::string& path, storage::OpenMode mode) override {
    return Here().Open(path, mode);
  }
  Status CreateDirectories(const std::string& path) override { return Here().CreateDirectories(path); }
  Status Rename(const std::string& from, const std::string& to) override { return Here().Rename(from, to); }
  Status Remove(const std::string& path) override { return Here().Remove(path); }
  Status RemoveAll(const std::string& path) override { return Here().RemoveAll(path); }
  Result<std::vector<storage::FileInfo>> List(const std::string& directory) override { return Here().List(directory); }
  Result<storage::FileInfo> Stat(const std::string& path) override { return Here().Stat(path); }
  Status SyncDirectory(const std::string& path) override { return Here().SyncDirectory(path); }
  Result<storage::SpaceInfo> Space(const std::string& path) override { return Here().Space(path); }

 private:
  static storage::Disk& Here() { return MachineDisk::Of(Scheduler::Get().node()).front(); }
};

std::map<int, std::unique_ptr<MachineDisk>>& Disks() {
  static auto* disks = new std::map<int, std::unique_ptr<MachineDisk>>;
  return *disks;
}

}  // namespace

MachineDisk::MachineDisk() : disk_(Scheduler::Get().random()()), front_(std::make_unique<FrontDisk>(*this)) { Widen(); }

void MachineDisk::Fill(uint64_t left) {
  const auto space = disk_.Space("/");
  if (space.ok()) disk_.SetCapacity(space->capacity - space->available + left);
}

void MachineDisk::Widen() { disk_.SetCapacity(kCapacity); }

Status MachineDisk::FailSync(const std::string& path) {
  if (failing_syncs == 0) return OkStatus();
  --failing_syncs;
  failed = true;
  return IoError("cannot sync " + path + ": the simulated disk failed");
}

Status MachineDisk::FailRead(const std::string& resolved, uint64_t offset, uint64_t bytes) {
  const auto bad = unreadable_bytes.find(resolved);
  if (bad == unreadable_bytes.end() || bad->second - offset >= bytes) {
    if (failing_reads == 0) return OkStatus();
    --failing_reads;
    failed = true;
  }
  return IoError("cannot read " + resolved + ": the simulated disk failed");
}

void MachineDisk::Unmount(const std::string& folder) {
  Mount& mount = MountAt(folder);
  mount.is_mounted = false;
  ++mount.number;
  failed = true;
}

void MachineDisk::MountAgain(const std::string& folder) {
  Mount& mount = MountAt(folder);
  mount.is_mounted = true;
  ++mount.number;
}

void MachineDisk::MountEmptyDisk(const std::string& folder) {
  Mount& mount = MountAt(folder);
  mount = {folder + "-" + std::to_string(mount.number), true, mount.number + 1};
}

std::string MachineDisk::Resolve(const std::string& path) const {
  for (const auto& [folder, mount] : mounts_) {
    if (path.starts_with(folder))
      return (mount.is_mounted ? mount.directory : folder + "-unmounted") + path.substr(folder.size());
  }
  return path;
}

std::string MachineDisk::DirectoryOf(const std::string& folder) const {
  const auto mount = mounts_.find(folder);
  return mount == mounts_.end() ? folder : mount->second.directory;
}

uint64_t MachineDisk::MountOf(const std::string& path) const {
  for (const auto& [folder, mount] : mounts_) {
    if (path.starts_with(folder)) return mount.number;
  }
  return 0;
}

void MachineDisk::Hang(const std::string& folder, Nanos until) {
  hung_folder_ = folder;
  hung_until_ = until;
}

void MachineDisk::EndHang() {
  hung_until_ = 0;
  Scheduler::Get().Wake(&hung_until_);
}

void MachineDisk::WaitIfHung(const std::string& path) {
  while (Scheduler::Get().now() < hung_until_ && path.starts_with(hung_folder_))
    Scheduler::Get().Block(&hung_until_, hung_until_);
}

Status MachineDisk::Noted(Status status) {
  refused = refused || status.code() == Code::kNoSpace;
  return status;
}

storage::Disk& MachineDisk::front() { return *front_; }

MachineDisk& MachineDisk::Of(int node) {
  if (const auto found = Disks().find(node); found != Disks().end()) return *found->second;
  // The constructor takes a lock, so another thread of the machine may make its disk meanwhile. The first one stays.
  std::unique_ptr<MachineDisk> made(new MachineDisk);
  return *Disks().try_emplace(node, std::move(made)).first->second;
}

void MachineDisk::Forget(int node) { Disks().erase(node); }

}  // namespace tusk::sim

namespace tusk::storage {

// Takes the place of the library's, which is then not linked.
Disk& Disk::Posix() {
  static sim::NodeDisk disk;
  return disk;
}

// A simulated machine has only one account.
Status MakePrivateDirectory(const std::string& path, const OwnEntries&) { return Disk::Posix().CreateDirectories(path); }
Status CloseToOthers(const std::string& path) { return Disk::Posix().Stat(path).status(); }

}  // namespace tusk::storage
