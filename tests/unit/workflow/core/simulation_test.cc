// Runs schedulers that crash against a world in which data comes late, steps fail or hang, and events are repeated. The logs of
// crashed leaders lose their tails. TUSK_TEST_SEED repeats one seed, and TUSK_TEST_SEEDS sets how many are tried.
#include <cstdlib>
#include <deque>
#include <set>

#include "common/base/random.h"
#include "tests/unit/workflow/core/rig.h"

namespace tusk::flow {
namespace {

constexpr int kSimulatedHours = 24;

class Simulation {
 public:
  explicit Simulation(uint64_t seed) : random_(seed) {}

  // Returns the final state.
  std::string Execute() {
    for (const char* name : {"x", "y"}) EXPECT_TRUE(scheduler_->Add(Toml(RandomFlow()), {.name = name}, now_ms_).ok());
    Quiesce();
    while (now_ms_ < (January(1) + kSimulatedHours * 3600) * 1000 && !testing::Test::HasFailure()) Tick();
    if (testing::Test::HasFailure()) return {};
    is_calm_ = true;
    Quiesce();
    for (int round = 0; round < 5000 && Repair() && !testing::Test::HasFailure(); ++round) {
      Quiesce();
      now_ms_ += 60'000;
      while (!jobs_.empty()) FinishJob();
      for (size_t watch = 0; watch < watches_.size(); ++watch) CheckWatch(watch);
      Quiesce();
    }
    for (const auto& [name, record] : committed_.flows) {
      EXPECT_EQ(record.runs.size(), size_t{kSimulatedHours}) << "a run is missing";
      for (const auto& [time_s, run] : record.runs) {
        EXPECT_EQ(run.state, RunState::kSucceeded);
        for (const StepRun& step : run.steps)
          EXPECT_EQ((effects_[{{name, time_s}, step.name}].size()), 1U) << name << " " << step.name;
      }
    }
    return committed_.Snapshot();
  }

 private:
  std::string RandomFlow() {
    std::string text =
        "schedule = '@hourly'\nstart = 2024-01-01\nend = 2024-01-01\nthrottle = " + std::to_string(1 + random_.Below(4)) +
        "\nconcurrency = " + std::to_string(1 + random_.Below(3)) + "\n";
    if (random_.OneIn(2)) text += "order = 'newest_first'\n";
    if (!random_.OneIn(3)) text += "wait = '/in/${hour}'\nwait_timeout = '30m'\n";
    for (uint64_t step = 0, steps = 1 + random_.Below(5); step < steps; ++step) {
      text += "step.s" + std::to_string(step) +
              " = { run = 'true', timeout = '20m', retries = " + std::to_string(random_.Below(3)) + ", after = [";
      for (uint64_t earlier = 0; earlier < step; ++earlier) text += random_.OneIn(2) ? "'s" + std::to_string(earlier) + "'," : "";
      text += "] }\n";
    }
    return text;
  }

  void Tick() {
    const uint64_t choice = random_.Below(100);
    const std::string name = random_.OneIn(2) ? "x" : "y";
    const int64_t time_s = January(1) + static_cast<int64_t>(random_.Below(kSimulatedHours)) * 3600;
    if (choice < 15) {
      now_ms_ += static_cast<int64_t>(random_.Below(600'000));
    } else if (choice < 35) {
      log_.push_back(scheduler_->Advance(now_ms_));
    } else if (choice < 60) {
      Commit(true);
    } else if (choice < 80) {
      FinishJob();
    } else if (choice < 90) {
      CheckWatch(random_.Below(watches_.size() + 1));
    } else if (choice < 92) {
      Crash();
    } else if (choice < 94) {
      EXPECT_TRUE(scheduler_->Pause(name, random_.OneIn(4)).ok());
    } else if (choice < 96) {
      EXPECT_TRUE(scheduler_->Kill(name, {time_s, time_s + 1}, now_ms_).ok());
    } else if (choice < 97) {
      EXPECT_TRUE(scheduler_->Backfill(name, {time_s, time_s + 1}, false, {}, now_ms_).ok());
    } else {
      static_cast<void>(scheduler_->Rerun({name, time_s}, {.failed_steps_only = true}, now_ms_));
    }
    EXPECT_EQ(scheduler_->CheckInvariants(), OkStatus());
  }

  void Crash() {
    for (uint64_t entries = random_.Below(log_.size() + 1); entries > 0; --entries) Commit(false);
    log_.clear();
    jobs_.clear();
    watches_.clear();
    State restored;
    EXPECT_TRUE(restored.Apply(committed_.Snapshot()).ok());
    scheduler_ = std::make_unique<Scheduler>(std::move(restored), ReadTomlFlow);
  }

  void Commit(bool gives_orders) {
    if (log_.empty()) return;
    const Output output = std::move(log_.front());
    log_.pop_front();
    EXPECT_TRUE(committed_.Apply(output.changes).ok());
    for (const Order& order : gives_orders ? output.orders : std::vector<Order>()) {
      if (order.kind == Order::Kind::kWatch) {
        watches_.push_back(order);
      } else if (order.kind == Order::Kind::kUnwatch) {
        std::erase_if(watches_, [&](const Order& watch) { return watch.id == order.id; });
      } else {
        Accept(order);
      }
    }
  }

  void Accept(const Order& order) {
    const auto& runs = committed_.flows.at(order.key.flow).runs;
    const flow::Run& run = runs.at(order.key.time_s);
    EXPECT_EQ(run.steps[order.step].attempts.back().id, order.id) << "an order came before its record";
    const auto is_running = [](const auto& other) { return other.second.state == RunState::kRunning; };
    EXPECT_LE(std::count_if(runs.begin(), runs.end(), is_running), order.flow->options.concurrency);
    for (const std::vector<Edge>& any : order.flow->steps[order.step].needs)
      EXPECT_EQ((effects_[{order.key, run.steps[any[0].step].name}].size()), 1U) << "a step started before one that it needs";
    uint64_t& active = active_[{order.key, run.steps[order.step].name}];
    EXPECT_TRUE(active == 0 || active == order.id || results_.contains(active)) << "two attempts of a step execute at once";
    active = order.id;
    jobs_[order.id] = order;
  }

  // A job ends once. One that takes effect may still report a failure.
  void FinishJob() {
    if (jobs_.empty()) return;
    const auto job = std::next(jobs_.begin(), static_cast<std::ptrdiff_t>(random_.Below(jobs_.size())));
    const Order order = job->second;
    if (is_calm_ || !random_.OneIn(5)) jobs_.erase(job);
    if (!results_.contains(order.id)) {
      const StepRun& step = order.run->steps[order.step];
      const bool takes_effect = is_calm_ || random_.OneIn(order.kind == Order::Kind::kStop ? 4 : 2);
      if (takes_effect) effects_[{order.key, step.name}].insert(step.commit_id);
      results_[order.id] = takes_effect && (is_calm_ || !random_.OneIn(4)) ? StepState::kSucceeded : StepState::kFailed;
    }
    scheduler_->StepSubmitted(order.key, order.id, "job");
    scheduler_->StepEnded(order.key, order.id, {.state = results_[order.id]}, now_ms_);
  }

  void CheckWatch(size_t index) {
    if (index >= watches_.size()) return;
    std::vector<std::string> missing;
    if (!is_calm_ && random_.OneIn(2)) missing.emplace_back("/in does not exist");
    scheduler_->InputsChecked(watches_[index].key, watches_[index].id, {{.name = "/in", .version = "1"}}, missing);
  }

  // It calls Advance only when the scheduler asks for it, so that a missed wake-up leaves a run unfinished.
  void Quiesce() {
    while (scheduler_->NextWakeMs().value_or(now_ms_ + 1) <= now_ms_) log_.push_back(scheduler_->Advance(now_ms_));
    while (!log_.empty()) Commit(true);
    EXPECT_EQ(scheduler_->CheckInvariants(), OkStatus());
    EXPECT_EQ(committed_.Snapshot(), scheduler_->state().Snapshot());
  }

  // Returns whether anything is left to do.
  bool Repair() {
    bool is_left = false;
    for (const auto& [name, record] : committed_.flows) {
      if (record.paused) static_cast<void>(scheduler_->Pause(name, false));
      is_left = is_left || scheduler_->NextRunTime(name);
      for (const auto& [time_s, run] : record.runs) {
        if (run.state == RunState::kSucceeded) continue;
        is_left = true;
        static_cast<void>(scheduler_->Rerun({name, time_s}, {.failed_steps_only = true}, now_ms_));
      }
    }
    return is_left;
  }

  Random random_;
  bool is_calm_ = false;
  int64_t now_ms_ = January(1) * 1000;
  State committed_;
  std::unique_ptr<Scheduler> scheduler_ = std::make_unique<Scheduler>(State(), ReadTomlFlow);
  std::deque<Output> log_;  // It is not committed yet.
  std::vector<Order> watches_;
  std::map<uint64_t, Order> jobs_;
  // These outlive crashes, as jobs and tables do. An effect happens once for each commit id.
  std::map<uint64_t, StepState> results_;
  std::map<std::pair<RunKey, std::string>, std::set<uint64_t>> effects_;
  std::map<std::pair<RunKey, std::string>, uint64_t> active_;
};

TEST(SchedulerSimulation, NoRunIsMissingAndNoStepTakesEffectTwice) {
  const auto number = [](const char* name, uint64_t otherwise) {
    return std::getenv(name) ? std::strtoull(std::getenv(name), nullptr, 10) : otherwise;
  };
  const uint64_t first = number("TUSK_TEST_SEED", 1), count = number("TUSK_TEST_SEEDS", std::getenv("TUSK_TEST_SEED") ? 1 : 30);
  for (uint64_t seed = first; seed < first + count && !HasFailure(); ++seed) {
    SCOPED_TRACE("TUSK_TEST_SEED=" + std::to_string(seed));
    Simulation(seed).Execute();
  }
}

TEST(SchedulerSimulation, TheSameEventsGiveTheSameState) { EXPECT_EQ(Simulation(7).Execute(), Simulation(7).Execute()); }

}  // namespace
}  // namespace tusk::flow
