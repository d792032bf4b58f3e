// Stands in for the Raft group of a NameNode's core, without threads or sockets: an entry is committed when the log has it on disk.
//
// Thread: that of the context. Only the log's hook runs on the log's writer thread, and it posts to the context.
// Owner:  a test or a benchmark. It outlives the core, and the log outlives its last use.
#pragma once

#include <glog/logging.h>

#include <atomic>
#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>
#include <deque>
#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "common/base/try.h"
#include "coordination/log/log.h"
#include "dfs/namenode/core.h"

namespace tusk::dfs::namenode {

// Visits the edits of the log after entry `applied`.
inline Status ReplayEdits(const coordination::Log& log, coordination::LogIndex applied,
                          const std::function<void(coordination::LogIndex, edit::Edit::Reader)>& visit) {
  if (log.last_index() <= applied) return OkStatus();
  return log.Read(applied + 1, [&](const coordination::EntryView& entry) {
    return VisitEdit(entry.index, entry.payload, [&](edit::Edit::Reader edit) { visit(entry.index, edit); });
  });
}

class LocalReplication final : public ReplicatedLog {
 public:
  LocalReplication(asio::io_context& context, coordination::Log& log) : context_(context), log_(log) { shared_->owner = this; }
  ~LocalReplication() override { shared_->owner = nullptr; }
  LocalReplication(const LocalReplication&) = delete;
  LocalReplication& operator=(const LocalReplication&) = delete;

  // Recovers the core from the log, and leaves it a standby.
  Status StartAsStandby(Core& core) {
    core_ = &core;
    TUSK_TRY(core.Load());
    TUSK_TRY(Follow());
    core.FinishRecovery();
    return OkStatus();
  }
  // Recovers the core from the log, and makes it the leader in the term of its options.
  Status Start(Core& core) {
    TUSK_TRY(StartAsStandby(core));
    Lead(core.options.epoch);
    return OkStatus();
  }
  // Applies what the log has on disk, as a standby does.
  Status Follow() {
    if (log_.durable_index() <= core_->state->applied()) return OkStatus();
    return log_.Read(core_->state->applied() + 1, [this](const coordination::EntryView& entry) { return core_->Apply(entry); });
  }
  void Lead(coordination::Term term) {
    pending_.clear();
    log_.OnDurable([shared = shared_, &context = context_](const Status&) {
      if (shared->scheduled.exchange(true)) return;
      asio::post(context, [shared] {
        shared->scheduled.store(false);
        if (shared->owner != nullptr) shared->owner->ApplyDurable();
      });
    });
    core_->BecomeLeader(term);
  }
  // Begins a term as a group does: with an entry that is not an edit.
  Status Elect(coordination::Term term) {
    TUSK_TRY(log_.Append(term, coordination::EntryType::kNoop, {}, {}));
    TUSK_TRY(log_.Flush());
    TUSK_TRY(Follow());
    Lead(term);
    return OkStatus();
  }

  Result<coordination::LogIndex> Append(std::vector<std::byte> payload) override {
    TUSK_ASSIGN(const coordination::LogIndex index,
                log_.Append(core_->options.epoch, coordination::EntryType::kData, payload, {}));
    pending_.emplace_back(index, std::move(payload));
    return index;
  }
  Task<Status> CatchUp() override { co_return core_->leads() ? OkStatus() : Follow(); }
  Task<Status> RaiseTerm(coordination::Term term) override {
    core_->StepDown();
    TUSK_CO_TRY(log_.SetHardState({term + 1, 0}));
    TUSK_CO_TRY(Follow());
    Lead(term + 1);
    co_return OkStatus();
  }
  Status NotLeader() const override { return {Code::kNotLeader, "this NameNode does not lead"}; }
  bool has_peers() const override { return !peers.empty(); }
  std::vector<std::string> addresses() const override {
    std::vector<std::string> all = peers;
    all.push_back(own_address());
    return all;
  }
  std::string own_address() const override { return "10.0.1.1:8020"; }

  std::vector<std::string> peers;  // The addresses of the other members.

 private:
  // Shared with the log's hook, which may run while this object goes away.
  struct Shared {
    std::atomic<bool> scheduled{false};
    LocalReplication* owner = nullptr;
  };

  void ApplyDurable() {
    const coordination::LogIndex durable = log_.durable_index();
    while (!pending_.empty() && pending_.front().first <= durable && core_->leads()) {
      const auto [index, payload] = std::move(pending_.front());
      pending_.pop_front();
      const Status applied = core_->Apply({index, core_->options.epoch, coordination::EntryType::kData, payload});
      CHECK(applied.ok()) << applied;
    }
  }

  asio::io_context& context_;
  coordination::Log& log_;
  Core* core_ = nullptr;
  std::deque<std::pair<coordination::LogIndex, std::vector<std::byte>>> pending_;
  std::shared_ptr<Shared> shared_ = std::make_shared<Shared>();
};

}  // namespace tusk::dfs::namenode
