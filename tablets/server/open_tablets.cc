#include "tablets/server/open_tablets.h"

#include <future>

#include "common/base/try.h"
#include "tablets/server/owner_quotas.h"

namespace tusk::tablets {
namespace {

Status LeaseEnded() { return {Code::kNotLeader, "the tablet's server cannot reach the coordination service"}; }

}  // namespace

OpenTablets::OpenTablets(const ServerContext& context) : context_(context), lease_(context.resources.clock) {
  while (committers_.size() < std::max(1U, std::thread::hardware_concurrency() / 2))
    committers_.emplace_back(context.log, context.resources.clock).Start();
}

Status OpenTablets::Execute(const wire::TabletRequest& request, wire::TabletReply* reply, const RowTest& test) {
  TUSK_ASSIGN(const Admission admission, Admit(request));
  Committer::Outcome done;
  if (request.has_load()) done = Load(admission.open, request.load());
  if (request.has_change()) {
    const auto committed = std::make_shared<std::promise<Committer::Outcome>>();
    std::future<Committer::Outcome> outcome = committed->get_future();
    Submit(admission, {request.change(), test, reply->mutable_results()},
           [committed](Committer::Outcome own) { committed->set_value(std::move(own)); });
    done = outcome.get();
  }
  if (!done) done = admission.open.tablet->Execute(*admission.table, request, reply, test);
  return Confirm(admission, request, *reply, *done);
}

void OpenTablets::Submit(const Admission& admission, const RowWrite& write, std::function<void(Committer::Outcome)> done) {
  Committer& committer = committers_[std::hash<std::string>()(admission.open.id) % committers_.size()];
  committer.Submit(*admission.open.tablet, *admission.table, write, std::move(done));
}

Result<Admission> OpenTablets::Admit(const wire::TabletRequest& request) const {
  TUSK_ASSIGN(OpenTablet open, Find(request.tablet()));
  const std::shared_ptr<const Table> table = context_.follower.view()->TableById(open.table);
  if (table == nullptr || table->record().dropped_us() != 0) return NotFound("the table has just been deleted");
  if (!HasLease()) return LeaseEnded();
  if (!request.has_measure() && !request.has_await_writes()) TUSK_TRY(table->CheckEnabled());
  TUSK_TRY(CheckQuota(table->record().owner(), request));
  return Admission{std::move(open), table};
}

Status OpenTablets::Confirm(const Admission& admission, const wire::TabletRequest& request, const wire::TabletReply& reply,
                            Status done) {
  if (const Status failure = done.ok() ? OkStatus() : admission.open.tablet->failure(); !failure.ok()) context_.restart(failure);
  // A result is current if the lease outlasts the reading. That holds for changes too, which may have found nothing to write.
  if (request.has_read() && !HasLease()) return LeaseEnded();
  if (request.has_change() && !HasLease() && !RenewLease().ok()) {
    return Unavailable("the tablet's server lost its lease during this write, which may or may not have taken effect");
  }
  context_.metrics.rows_read.Increment(static_cast<double>(reply.page().row_count()));
  context_.metrics.rows_changed.Increment(reply.results_size());
  return done;
}

Status OpenTablets::Load(const OpenTablet& open, const wire::LoadRequest& request) {
  const auto table = [&] { return context_.follower.view()->TableById(open.table); };
  return open.tablet->Load(table, request, [&](const wire::Checkpoint& checkpoint) -> Status {
    const Status committed = context_.catalog.Commit(open.id, nullptr, checkpoint);
    // If the table has been deleted, the tablet must learn that, or the server would start again for nothing.
    if (!committed.ok()) TUSK_TRY(context_.follower.Refresh());
    return committed;
  });
}

Status OpenTablets::ApplyQuotas() {
  std::set<std::string> tables;
  for (const OpenTablet& open : All()) tables.insert(open.table);
  TUSK_ASSIGN(auto refusals, ChargeOwners(context_, tables));
  const std::lock_guard lock(mutex_);
  quota_refusals_ = std::move(refusals);
  return OkStatus();
}

Status OpenTablets::CheckQuota(const std::string& owner, const wire::TabletRequest& request) const {
  if (owner.empty() || !AddsCells(request)) return OkStatus();
  const std::lock_guard lock(mutex_);
  const auto refusal = quota_refusals_.find(owner);
  return refusal == quota_refusals_.end() ? OkStatus() : refusal->second;
}

Status OpenTablets::RenewLease() {
  const Lease::Moment asked = lease_.Now();
  const Status alive = context_.catalog.ConfirmAlive(kLease);
  if (alive.code() == Code::kNotFound || alive.code() == Code::kFailedPrecondition) {
    context_.restart(alive.WithContext("this server was declared dead, and others have its tablets"));
  }
  TUSK_TRY(alive);
  lease_.Extend(asked);
  return OkStatus();
}

Result<OpenTablet> OpenTablets::Find(const std::string& id) const {
  const std::lock_guard lock(mutex_);
  if (const auto open = tablets_.find(id); open != tablets_.end()) {
    if (context_.Now() >= open->second.serves_from) return open->second;
  } else if (const auto problem = problems_.find(id); problem != problems_.end()) {
    if (!IsRetryable(problem->second.code())) return problem->second;
    return Status(Code::kNotLeader, problem->second.message());
  }
  return Status(Code::kNotLeader, "tablet " + id + " is not open yet");
}

void OpenTablets::Add(OpenTablet tablet) {
  const std::lock_guard lock(mutex_);
  const std::string id = tablet.id;
  tablets_[id] = std::move(tablet);
  context_.metrics.open.Set(static_cast<double>(tablets_.size()));
}

void OpenTablets::Remove(const std::string& id) {
  // Closing waits for compactions, so it must happen after the mutex is released.
  decltype(tablets_)::node_type removed;
  const std::lock_guard lock(mutex_);
  removed = tablets_.extract(id);
  context_.metrics.open.Set(static_cast<double>(tablets_.size()));
}

bool OpenTablets::Has(const std::string& id) const {
  const std::lock_guard lock(mutex_);
  return tablets_.contains(id);
}

std::vector<OpenTablet> OpenTablets::All() const {
  const std::lock_guard lock(mutex_);
  std::vector<OpenTablet> all;
  for (const auto& [id, tablet] : tablets_) all.push_back(tablet);
  return all;
}

void OpenTablets::SetProblems(std::map<std::string, Status> problems) {
  const std::lock_guard lock(mutex_);
  problems_ = std::move(problems);
  context_.metrics.failing.Set(static_cast<double>(problems_.size()));
}

std::map<std::string, Status> OpenTablets::problems() const {
  const std::lock_guard lock(mutex_);
  return problems_;
}

}  // namespace tusk::tablets
