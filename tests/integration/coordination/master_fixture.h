// Masters in one process whose replicated state is a list of texts, on memory disks and loopback addresses.
#pragma once

#include <gtest/gtest.h>

#include <atomic>
#include <future>
#include <map>
#include <thread>

#include "common/base/byte_codec.h"
#include "common/base/try.h"
#include "common/rpc/error.capnp.h"
#include "common/rpc/leader_client.h"
#include "common/runtime/one_shot.h"
#include "common/storage/memory_disk.h"
#include "coordination/master/master_group.h"

namespace tusk::coordination::testing {

// The message of the request is the text to append.
inline constexpr rpc::Method<rpc::wire::Error, rpc::wire::Empty> kAppendText{1, "append_text", rpc::Repeat::kSafe};

class ShiftedClock final : public Clock {
 public:
  TimePoint Now() const override { return System().Now(); }
  int64_t WallMillis() const override { return System().WallMillis() + shift_ms; }
  std::atomic<int64_t> shift_ms = 0;
};

class ListMaster final : public MasterState {
 public:
  ListMaster(storage::Disk& disk, const Clock& clock) : disk_(disk), clock_(clock) {}
  ~ListMaster() override {
    server_.Stop();
    if (group != nullptr) group->Stop();
    loop.Stop();
  }

  Status Start(const MasterGroup::Options& options) {
    snapshot_path_ = options.directory + "/snapshot";
    TUSK_ASSIGN(group, MasterGroup::Open(loop, clock_, disk_, metrics, options));
    if (const Status loaded = Load(); loaded.code() != Code::kNotFound) TUSK_TRY(loaded);
    server_.Handle(kAppendText, [this](const rpc::CallContext&, auto request, auto) { return AppendText(request.getMessage()); });
    TUSK_TRY(group->Attach(*this, server_));
    TUSK_TRY(server_.Start(options.self));
    return group->Start(options.self, options.self.host + ":80");
  }

  MasterStatus status() {
    return loop.CallBlocking([this] { return group->status(); });
  }
  std::vector<std::string> texts() {
    return loop.CallBlocking([this] { return texts_; });
  }
  void Compact() {
    loop.CallBlocking([this] {
      EXPECT_TRUE(Save(snapshot_path_).ok());
      group->ReleaseLog(applied_ + 1);
    });
  }

  LogIndex applied() const override { return applied_; }
  void Apply(std::span<const raft::Entry> entries) override {
    for (const raft::Entry& entry : entries) {
      EXPECT_EQ(entry.index, ++applied_);
      if (entry.type != EntryType::kData) continue;
      const std::string text(reinterpret_cast<const char*>(entry.payload->data()), entry.payload->size());
      if (std::find(texts_.begin(), texts_.end(), text) == texts_.end()) texts_.push_back(text);
      if (auto waiter = waiters_.extract(entry.index)) waiter.mapped().Set(OkStatus());
    }
  }
  void OnLead(Term) override { EXPECT_FALSE(std::exchange(leads_, true)); }
  void OnStepDown() override {
    EXPECT_TRUE(std::exchange(leads_, false));
    unknown_outcomes += waiters_.size();
    for (auto& [index, waiter] : std::exchange(waiters_, {})) waiter.Set(Unavailable("the outcome is unknown"));
  }
  Task<Result<SnapshotFile>> ExportSnapshot(LogIndex) override {
    const SnapshotFile file{applied_, snapshot_path_ + "-" + std::to_string(applied_)};
    TUSK_CO_TRY(Save(file.path));
    co_return file;
  }
  Task<Status> InstallSnapshot(SnapshotFile snapshot) override {
    ++installed;
    TUSK_CO_TRY(disk_.Rename(snapshot.path, snapshot_path_));
    co_return Load();
  }

  observe::Metrics metrics;
  LoopThread loop{"master"};
  std::unique_ptr<MasterGroup> group;
  std::atomic<size_t> installed = 0, unknown_outcomes = 0;

 private:
  Task<Status> AppendText(std::string text) {
    const auto bytes = std::as_bytes(std::span(text));
    TUSK_CO_ASSIGN(const LogIndex index, group->Append(std::vector(bytes.begin(), bytes.end())));
    OneShot<Status> done(loop.context());
    waiters_.emplace(index, done);
    const std::optional<Status> outcome = co_await done.Wait();
    co_return outcome.value_or(Unavailable("stopping"));
  }
  Status Save(const std::string& path) {
    ByteWriter out;
    out.Number(applied_);
    for (const std::string& text : texts_) out.Text(text);
    return storage::WriteFileAtomically(disk_, path, out.view());
  }
  Status Load() {
    TUSK_ASSIGN(const std::string bytes, storage::ReadFile(disk_, snapshot_path_));
    ByteReader in(bytes);
    applied_ = in.Number();
    for (texts_.clear(); in.left() > 0;) texts_.emplace_back(in.Text());
    return OkStatus();
  }

  storage::Disk& disk_;
  const Clock& clock_;
  rpc::Server server_{loop, {}};
  std::string snapshot_path_;
  LogIndex applied_ = 0;
  std::vector<std::string> texts_;
  std::map<LogIndex, OneShot<Status>> waiters_;
  bool leads_ = false;
};

}  // namespace tusk::coordination::testing
