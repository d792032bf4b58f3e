// A Scheduler with its log, and a daemon that only notes its orders.
//
// Thread: one.
#pragma once

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <map>
#include <memory>
#include <string>

#include "workflow/core/explain.h"
#include "workflow/core/scheduler.h"
#include "workflow/toml/toml_flow.h"

namespace tusk::flow {

inline int64_t At(std::string_view time) { return ParseTime(time, *Zone::Utc()).value().begin_s; }
inline int64_t January(int day) { return At("2024-01-01") + (day - 1) * kDaySeconds; }
inline FlowSource Toml(const std::string& text) { return {.format = "toml", .main = "f.toml", .files = {{"f.toml", text}}}; }

class SchedulerRig : public testing::Test {
 protected:
  void Add(const std::string& text, AddOptions options = {}) {
    const auto added = scheduler_->Add(Toml(text), std::move(options), now_ms_);
    ASSERT_TRUE(added.ok()) << added.status();
    Settle();
  }

  // Commits everything that is due, and checks that the log gives the same state.
  void Settle() {
    while (scheduler_->NextWakeMs().value_or(now_ms_ + 1) <= now_ms_) {
      const Output output = scheduler_->Advance(now_ms_);
      ASSERT_TRUE(committed_.Apply(output.changes).ok());
      logged_bytes_ += output.changes.size();
      for (const Order& order : output.orders) {
        if (order.kind == Order::Kind::kWatch) watches_[order.key.time_s] = order;
        if (order.kind == Order::Kind::kUnwatch && watches_[order.key.time_s].id == order.id) watches_.erase(order.key.time_s);
        if (order.kind >= Order::Kind::kStart) attempts_[{order.key.time_s, order.run->steps[order.step].name}] = order;
      }
    }
    if (compares_states_) {
      ASSERT_EQ(scheduler_->CheckInvariants(), OkStatus());
      ASSERT_EQ(committed_.Snapshot(), scheduler_->state().Snapshot());
    }
  }

  void MoveTo(int64_t time_s) {
    now_ms_ = time_s * 1000;
    Settle();
  }

  void FailOver(FlowReader reader = ReadTomlFlow) {
    watches_.clear();
    attempts_.clear();
    scheduler_ = std::make_unique<Scheduler>(committed_, std::move(reader));
    Settle();
  }

  // Reports the data of a run. An empty version means that it is missing.
  void Check(int64_t time_s, const std::string& version) {
    const Order order = watches_.at(time_s);
    scheduler_->InputsChecked(order.key, order.id, {{.name = "/in", .version = version}},
                              version.empty() ? std::vector<std::string>{"/in does not exist"} : std::vector<std::string>{});
    Settle();
  }

  void End(int64_t time_s, const std::string& step, StepResult result = {}) {
    const auto node = attempts_.extract({time_s, step});
    ASSERT_TRUE(node) << step << " has no order";
    scheduler_->StepEnded(node.mapped().key, node.mapped().id, std::move(result), now_ms_);
    Settle();
  }
  void Fail(int64_t time_s, const std::string& step) {
    End(time_s, step, {.state = StepState::kFailed, .message = "exit status 1"});
  }
  void EndAll() {
    while (!attempts_.empty()) End(attempts_.begin()->first.first, std::string(attempts_.begin()->first.second));
  }

  const FlowRecord& Record() const { return committed_.flows.at("f"); }
  const flow::Run& RunAt(int64_t time_s) const { return Record().runs.at(time_s); }
  std::string Runs() const {
    std::string text;
    for (const auto& [time_s, run] : Record().runs) text += (text.empty() ? "" : " ") + std::string(NameOf(run.state));
    return text;
  }
  std::string Steps(int64_t time_s) const {
    std::string text(NameOf(RunAt(time_s).state));
    for (const StepRun& step : RunAt(time_s).steps) text += " " + step.name + "=" + std::string(NameOf(step.state));
    return text;
  }
  std::string Why(std::optional<int64_t> time_s) const { return Explain(*scheduler_, "f", time_s, now_ms_).value(); }

  int64_t now_ms_ = January(1) * 1000;
  State committed_;
  size_t logged_bytes_ = 0;
  bool compares_states_ = true;
  std::unique_ptr<Scheduler> scheduler_ = std::make_unique<Scheduler>(State(), ReadTomlFlow);
  std::map<int64_t, Order> watches_;
  std::map<std::pair<int64_t, std::string>, Order> attempts_;
};

}  // namespace tusk::flow
