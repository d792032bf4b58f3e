#include "mapreduce/datastream/distributed/member.h"

#include "common/base/try.h"

namespace tusk::stream {

Result<std::unique_ptr<Member>> Member::Make(MemberOptions options) {
  std::unique_ptr<Member> member(new Member(std::move(options)));
  const MemberOptions& mine = member->options_;
  TUSK_ASSIGN(member->task_, Task::Build(mine.define, mine.place, *mine.arguments, mine.file_system));
  if (mine.place.tasks > 1) {
    TUSK_ASSIGN(member->listener_, net::Listener::Listen({mine.host, 0}));
  }
  return member;
}

void Member::DropState() {
  mesh_.reset();
  snapshot_.Abandon();
  task_.reset();
}

Status Member::Restore(const RestorePoint& from) {
  DropState();
  TUSK_ASSIGN(task_, Task::Build(options_.define, options_.place, *options_.arguments, options_.file_system));
  return task_->Load(options_.files, from);
}

Status Member::Join(uint64_t generation, const std::vector<net::Endpoint>& peers) {
  if (options_.place.tasks == 1) return OkStatus();
  TUSK_ASSIGN(mesh_, Mesh::Connect(options_.place, generation, peers, &listener_));
  return OkStatus();
}

Result<MemberResult> Member::Run(const Batch& batch, const ReadLimits& limits) {
  auto result = RunBatch(batch, limits);
  if (!result.ok()) mesh_.reset();  // the others need not wait
  return result;
}

Status Member::BeginSnapshot(const std::string& path) {
  return task_ ? snapshot_.Begin(task_.get(), path) : Unavailable("the task has not loaded its state");
}

Result<MemberResult> Member::RunBatch(const Batch& batch, const ReadLimits& limits) {
  if (!task_) return Unavailable("the task has not loaded its state");
  if (options_.place.tasks > 1 && !mesh_) return Unavailable("the task has no connections to the others");
  MemberResult result;
  TUSK_ASSIGN(result.records, task_->Begin(batch, limits));
  for (uint32_t level = 1; level < task_->levels(); ++level) {
    TUSK_ASSIGN(const auto incoming, mesh_->Exchange(task_->Outgoing(level)));
    TUSK_TRY(task_->Continue(level, {incoming.begin(), incoming.end()}));
  }
  result.batch = task_->End();
  if (limits.report) result.report = task_->Report();
  result.ended = task_->ended();
  result.waiting = task_->waiting();
  auto snapshot = snapshot_.Take();
  result.snapshot_failed = !snapshot.ok();
  if (snapshot.ok()) result.snapshot = std::move(*snapshot);
  return result;
}

}  // namespace tusk::stream
