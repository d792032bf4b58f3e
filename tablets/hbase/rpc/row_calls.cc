// The calls Get, Mutate and Multi.
#include <climits>
#include <unordered_map>

#include "tablets/hbase/rpc/mutations.h"
#include "tablets/hbase/rpc/services.h"

namespace tusk::tablets::hbase {
namespace {

// The client asks again for the rest of its Gets.
constexpr size_t kMaxMultiReplyBytes = 32 << 20;
constexpr int kGetsPerTurn = 64;

void AddRowResult(const RowView& row, RpcCall* call, pb::RowResult* result) {
  result->set_cell_count(static_cast<int32_t>(row.cells.size()));
  for (const Cell& cell : row.cells) AppendCell(row.key, cell, &call->reply_cells);
}

Result<std::string> ReadMetaRow(Services& services, const Caller& caller, const std::string& row) {
  pb::Scan scan;
  scan.set_start_row(row);
  scan.set_stop_row(row);
  TUSK_ASSIGN(MetaScan meta, MetaScan::Begin(services.view(), caller, services.server.context().id(), scan));
  return meta.done() ? "" : meta.Next();
}

// Adds the cells of a Get to its reply, or only finds out whether there is one.
struct GetResult final : CellVisitor {
  GetResult(std::string* reply_cells, bool needs_cells) : block(*reply_cells), wants_cells(needs_cells) {}

  Result<CellStep> Visit(std::string_view row, const Cell& cell) override {
    ++cells;
    if (!wants_cells) return CellStep{Skip::kRow};
    AppendCell(row, cell, &block);
    return CellStep();
  }
  Result<bool> EndRow(std::string_view) override { return false; }
  void Clear() {
    block.resize(start);
    cells = 0;
  }

  std::string& block;
  const size_t start = block.size();
  const bool wants_cells;
  int32_t cells = 0;
};

Task<Status> VisitRowOfGet(Services* services, RpcCall* call, const Region* region, const pb::Get* get, GetResult* found) {
  if (get->row().empty()) co_return CheckRowKey(get->row());
  TUSK_CO_ASSIGN(Query query, Query::Of(*region->table, *get));
  query.matcher().SendTo(found);
  if (region->is_meta()) {
    TUSK_CO_ASSIGN(const std::string page, ReadMetaRow(*services, call->caller, get->row()));
    co_return ForEachRow(page, [&](const RowView& row) { return VisitRow(row, query.matcher()).status(); });
  }
  LocalRequest local;
  local.request.set_tablet(region->tablet->id);
  KeyRange::Row(get->row()).CopyTo(local.request.mutable_read()->add_ranges());
  query.Ask(local.request.mutable_read());
  local.user = call->caller.user;
  local.visitor = &query.matcher();
  local.undo_visits = [&] {
    found->Clear();
    return query.Restart();
  };
  co_return co_await services->router.ExecuteHere(&local);
}

Task<Status> ReadRow(Services* services, RpcCall* call, const Region* region, const pb::Get* get, pb::RowResult* result) {
  GetResult found(&call->reply_cells, !get->existence_only());
  Status read = co_await VisitRowOfGet(services, call, region, get, &found);
  if (!read.ok()) found.Clear();
  get->existence_only() ? result->set_exists(found.cells > 0) : result->set_cell_count(found.cells);
  co_return read;
}

Task<Status> ServeGet(Services* services, RpcCall* call) {
  TUSK_CO_ASSIGN(const auto request, Decode<pb::GetRequest>(call->request));
  TUSK_CO_ASSIGN(const Region region, services->FindRegion(call->caller, request.region().name(), Permission::kRead));
  pb::RowResponse response;
  TUSK_CO_TRY(co_await ReadRow(services, call, &region, &request.get(), response.mutable_result()));
  call->reply = response.SerializeAsString();
  co_return OkStatus();
}

Task<Status> ServeMutate(Services* services, RpcCall* call) {
  TUSK_CO_ASSIGN(const auto request, Decode<pb::MutateRequest>(call->request));
  TUSK_CO_ASSIGN(const Region region, services->FindRegion(call->caller, request.region().name(), Permission::kWrite));
  TUSK_CO_ASSIGN(const std::vector<KeyValue> cells, TakeCells(request.mutation(), &call->request_cells));
  LocalRequest local;
  local.request.set_tablet(region.tablet->id);
  local.user = call->caller.user;
  wire::RowChange* const change = local.request.mutable_change()->add_changes();
  TUSK_CO_TRY(RepeatedColumns().Check(request.mutation(), cells));
  TUSK_CO_TRY(AddMutation(*region.table, request.mutation(), cells, request.nonce_group(), change));
  if (request.has_condition()) {
    TUSK_CO_ASSIGN(local.test, AddCondition(region.table, request.condition(), change));
  }
  TUSK_CO_TRY(co_await services->router.ExecuteHere(&local));
  const wire::ChangeResult& result = local.reply.results(0);
  TUSK_CO_TRY(ToStatus(result.failure()));
  pb::RowResponse response;
  response.set_processed(!request.has_condition() || result.predicate_matched());
  if (result.has_row())
    AddRowResult(WantsResults(request.mutation()) ? ViewOfRow(result.row()) : RowView(), call, response.mutable_result());
  call->reply = response.SerializeAsString();
  co_return OkStatus();
}

// One step of a batch: a Get, or a change of a row, which is one action or all those of an atomic group.
struct BatchStep {
  int group = 0, action = 0;
  bool is_atomic = false, wants_results = false;
  Status status{};
  // Its place among the requests to tablets.
  size_t request = 0;
  int change = 0;
};

// HBase runs the actions of a region in their order. To do the same with few syncs, a batch runs in phases, and a phase ends
// before an action that could overtake another on the same row.
class Batch {
 public:
  Batch(Services& services, RpcCall& call, const pb::MultiRequest& request)
      : services_(services), call_(call), request_(request) {}

  Task<Status> Run() {
    std::string_view cells = call_.request_cells;
    for (const pb::RegionAction& group : request_.regions()) {
      for (const pb::Action& action : group.actions()) {
        TUSK_CO_ASSIGN(cells_[&action], TakeCells(action.mutation(), &cells));
      }
      const bool reads = !IsAtomic(group) && std::ranges::any_of(group.actions(), &pb::Action::has_get);
      regions_.push_back(
          services_.FindRegion(call_.caller, group.region().name(), reads ? Permission::kRead : Permission::kWrite));
      pb::RegionActionResult& result = *response_.add_regions();
      if (!regions_.back().ok()) SetException(regions_.back().status(), result.mutable_exception());
    }
    for (int index = 0; index < request_.regions_size(); ++index) {
      const pb::RegionAction& group = request_.regions(index);
      const int steps =
          response_.regions(index).has_exception() ? 0 : std::min(group.actions_size(), IsAtomic(group) ? 1 : INT_MAX);
      for (int action = 0; action < steps; ++action) {
        const bool joins = JoinsPhase(group, group.actions(action));
        if (!joins) co_await FinishPhase();
        AddStep(index, action);
      }
    }
    co_await FinishPhase();
    call_.reply = response_.SerializeAsString();
    co_return OkStatus();
  }

 private:
  // Clients before HBase 2.4 give the condition for the whole request.
  const pb::Condition* ConditionOf(const pb::RegionAction& group) const {
    return group.has_condition() ? &group.condition() : request_.has_condition() ? &request_.condition() : nullptr;
  }
  bool IsAtomic(const pb::RegionAction& group) const { return group.atomic() || ConditionOf(group) != nullptr; }
  // The puts and deletions of a tablet share one request. Other changes can fail by what they read, and have their own.
  bool IsPlainWrite(const pb::RegionAction& group, const pb::Action& action) const {
    return !IsAtomic(group) && MutationType{action.mutation().type()} >= MutationType::kPut;
  }
  static std::string_view RowOf(const pb::Action& action) {
    return action.has_get() ? action.get().row() : action.mutation().row();
  }
  const Region& RegionOf(const BatchStep& step) const { return *regions_[static_cast<size_t>(step.group)]; }

  // Gets run after the changes of their phase.
  bool JoinsPhase(const pb::RegionAction& group, const pb::Action& action) const {
    const auto earlier = has_only_plain_writes_.find(RowOf(action));
    return earlier == has_only_plain_writes_.end() || action.has_get() || (earlier->second && IsPlainWrite(group, action));
  }

  void AddStep(int index, int position) {
    const pb::RegionAction& group = request_.regions(index);
    const pb::Action& action = group.actions(position);
    has_only_plain_writes_[RowOf(action)] = IsPlainWrite(group, action);
    BatchStep& step = steps_.emplace_back(BatchStep{index, position, IsAtomic(group)});
    if (step.is_atomic || !action.has_get()) step.status = AddChange(group, step);
  }

  Status AddChange(const pb::RegionAction& group, BatchStep& step) {
    const Region& region = RegionOf(step);
    if (region.is_meta()) return NotSupported("changing hbase:meta");
    TUSK_TRY(CheckPermission(call_.caller, region.table->record(), Permission::kWrite));
    wire::RowChange change;
    RepeatedColumns repeated;
    for (int i = step.action; i < (step.is_atomic ? group.actions_size() : step.action + 1); ++i) {
      const pb::Action& action = group.actions(i);
      if (!action.has_mutation()) return NotSupported(action.has_get() ? "a Get in an atomic change" : "a call of a coprocessor");
      TUSK_TRY(AddMutation(*region.table, action.mutation(), cells_.at(&action), request_.nonce_group(), &change));
      TUSK_TRY(repeated.Check(action.mutation(), cells_.at(&action)));
      step.wants_results = step.wants_results || WantsResults(action.mutation());
    }
    TUSK_TRY(CheckRowKey(change.row_key()));
    if (step.is_atomic) TUSK_TRY(ArrangeAtomicChange(&change));
    RowTest test;
    if (const pb::Condition* const condition = ConditionOf(group)) {
      TUSK_ASSIGN(test, AddCondition(region.table, *condition, &change));
    }
    step.request = writes_.size();
    if (IsPlainWrite(group, group.actions(step.action)))
      step.request = plain_writes_.try_emplace(region.tablet->id, step.request).first->second;
    if (step.request == writes_.size()) writes_.emplace_back().request.set_tablet(region.tablet->id);
    LocalRequest& write = writes_[step.request];
    write.test = std::move(test);
    step.change = write.request.change().changes_size();
    write.request.mutable_change()->add_changes()->Swap(&change);
    return OkStatus();
  }

  pb::ActionResult& AddActionResult(int group, int action) {
    pb::ActionResult& result = *response_.mutable_regions(group)->add_results();
    const pb::RegionAction& all = request_.regions(group);
    // Clients do not number the parts of an atomic change.
    result.set_index(IsAtomic(all) ? static_cast<uint32_t>(action) : all.actions(action).index());
    return result;
  }

  void AnswerChange(BatchStep& step) {
    const pb::RegionAction& group = request_.regions(step.group);
    pb::RegionActionResult& all = *response_.mutable_regions(step.group);
    if (step.status.ok()) step.status = writes_[step.request].status;
    if (step.status.ok()) step.status = ToStatus(writes_[step.request].reply.results(step.change).failure());
    if (!step.status.ok())
      return SetException(
          step.status, step.is_atomic ? all.mutable_exception() : AddActionResult(step.group, step.action).mutable_exception());
    const wire::ChangeResult& changed = writes_[step.request].reply.results(step.change);
    pb::ActionResult& first = AddActionResult(step.group, step.action);
    // Clients before HBase 2.4 look at `processed` only if there is no result.
    if (!request_.has_condition())
      AddRowResult(step.wants_results ? ViewOfRow(changed.row()) : RowView(), &call_, first.mutable_result());
    if (!step.is_atomic) return;
    for (int action = 1; action < group.actions_size(); ++action) AddActionResult(step.group, action);
    all.set_processed(ConditionOf(group) == nullptr || changed.predicate_matched());
    response_.set_processed(all.processed());
  }

  Task<void> AnswerGet(const BatchStep* step) {
    pb::ActionResult& result = AddActionResult(step->group, step->action);
    Status read;
    // Only the Java client, whose calls have a timeout, knows the first exception. gohbase retries if the region is busy.
    if (call_.reply_cells.size() >= kMaxMultiReplyBytes)
      read = call_.deadline != TimePoint::max() ? Unavailable("MultiActionResultTooLarge: the reply is full")
                                                : Status(Code::kResourceExhausted, "the reply is full");
    if (step->action % kGetsPerTurn == kGetsPerTurn - 1) co_await serve::Yield();
    if (read.ok())
      read = co_await ReadRow(&services_, &call_, &RegionOf(*step), &request_.regions(step->group).actions(step->action).get(),
                              result.mutable_result());
    if (read.ok()) co_return;
    // gohbase fails the whole batch if an action has both.
    result.clear_result();
    SetException(read, result.mutable_exception());
  }

  // Changes can be too large together, such as deletions of many wide rows. None of them has been made then.
  Task<void> ChangeOneByOne(LocalRequest* shared) {
    shared->reply.Clear();
    shared->status = OkStatus();
    // After a failure that the client will retry, no later change may overtake that one.
    Status stopped;
    for (wire::RowChange& change : *shared->request.mutable_change()->mutable_changes()) {
      LocalRequest alone;
      alone.user = call_.caller.user;
      alone.request.set_tablet(shared->request.tablet());
      alone.request.mutable_change()->add_changes()->Swap(&change);
      if (stopped.ok() && call_.IsCancelled()) stopped = DeadlineExceeded("the call's time is over");
      alone.status = stopped;
      if (stopped.ok()) co_await services_.router.ChangeHere(std::span(&alone, 1));
      if (alone.status.code() != Code::kInvalidArgument) stopped = alone.status;
      wire::ChangeResult& result = *shared->reply.add_results();
      alone.status.ok() ? result.Swap(alone.reply.mutable_results(0)) : SetFailure(alone.status, result.mutable_failure());
    }
  }

  Task<void> FinishPhase() {
    // The client may have sent the batch again, and gone on to later writes.
    if (call_.IsCancelled()) {
      for (LocalRequest& write : writes_) write.status = DeadlineExceeded("the call's time is over");
    } else {
      for (LocalRequest& write : writes_) write.user = call_.caller.user;
      co_await services_.router.ChangeHere(writes_);
    }
    for (LocalRequest& write : writes_) {
      if (write.status.code() == Code::kInvalidArgument && write.request.change().changes_size() > 1)
        co_await ChangeOneByOne(&write);
    }
    for (BatchStep& step : steps_) {
      if (step.is_atomic || !request_.regions(step.group).actions(step.action).has_get()) {
        AnswerChange(step);
      } else {
        co_await AnswerGet(&step);
      }
    }
    steps_.clear();
    writes_.clear();
    plain_writes_.clear();
    has_only_plain_writes_.clear();
  }

  Services& services_;
  RpcCall& call_;
  const pb::MultiRequest& request_;
  std::unordered_map<const pb::Action*, std::vector<KeyValue>> cells_;
  std::vector<Result<Region>> regions_;
  pb::MultiResponse response_;

  // The rest belongs to the present phase. The maps are by tablet and by row.
  std::vector<BatchStep> steps_;
  std::vector<LocalRequest> writes_;
  std::map<std::string, size_t> plain_writes_;
  std::unordered_map<std::string_view, bool> has_only_plain_writes_;
};

Task<Status> ServeMulti(Services* services, RpcCall* call) {
  TUSK_CO_ASSIGN(const auto request, Decode<pb::MultiRequest>(call->request));
  Batch batch(*services, *call, request);
  co_return co_await batch.Run();
}

}  // namespace

void AddRowCalls(Services& services) {
  services.Add("Get", ServeGet);
  services.Add("Mutate", ServeMutate);
  services.Add("Multi", ServeMulti);
}

}  // namespace tusk::tablets::hbase
