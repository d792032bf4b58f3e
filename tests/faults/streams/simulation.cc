#include "tests/faults/streams/simulation.h"

#include <algorithm>
#include <map>
#include <memory>
#include <sstream>
#include <vector>

#include "common/base/random.h"
#include "common/base/try.h"
#include "mapreduce/datastream/connectors/generator.h"
#include "mapreduce/datastream/runtime/driver.h"
#include "mapreduce/datastream/runtime/local_group.h"
#include "mapreduce/datastream/stream.h"
#include "tests/unit/mapreduce/datastream/simulated_files.h"

namespace tusk::stream {
namespace {

constexpr uint64_t kNumbers = 60, kKeys = 5;
constexpr uint64_t kMaxDrivers = 200;  // a stream that needs more does not get on

// Says of each record which one of its key it is: one that is lost or comes twice is seen at once.
struct RunningCount {
  using Output = std::string;
  ValueState<uint64_t> count;
  ValueState<Time> last;
  template <class Self>
  static auto States(Self& self) {
    return std::tie(self.count, self.last);
  }
  void Process(uint64_t number, auto& context) {
    if (context.clock() < last.Get()) context("the clock went back");
    last.Set(context.clock());
    count.Set(count.Get() + 1);
    context(std::to_string(number % kKeys) + ":" + std::to_string(count.Get()));
  }
};

void Define(Environment& environment) {
  const auto numbers =
      environment.From(Generated<uint64_t>([](uint64_t number) { return number; }, {.count = kNumbers, .splits = 3}));
  const auto key_of = [](uint64_t number) { return number % kKeys; };
  numbers.To({"files", {{"folder", "/ids"}, {"roll_ms", "5000"}, {"join", ""}}});
  numbers.To({"receiver", {}});
  numbers.KeyBy(key_of).Process(RunningCount{}).To({"files", {{"folder", "/running"}}});
  numbers.KeyBy(key_of)
      .Window(Tumbling{std::chrono::hours(24 * 365 * 100)})
      .Aggregate(Count())
      .Map([](const auto& result) { return std::pair(result.key, result.value); })
      .To({"files", {{"folder", "/counts"}}});
}

std::string Sorted(const std::string& text) {
  std::vector<std::string> lines;
  std::istringstream in(text);
  for (std::string line; std::getline(in, line);) lines.push_back(line);
  std::sort(lines.begin(), lines.end());
  std::string all;
  for (const std::string& line : lines) all += line + " ";
  return all;
}

struct Expected {
  std::string ids, running, counts;
  Expected() {
    for (uint64_t number = 0; number < kNumbers; ++number) {
      ids += std::to_string(number) + "\n";
      running += std::to_string(number % kKeys) + ":" + std::to_string(number / kKeys + 1) + "\n";
    }
    for (uint64_t key = 0; key < kKeys; ++key) counts += std::to_string(key) + "\t" + std::to_string(kNumbers / kKeys) + "\n";
    ids = Sorted(ids), running = Sorted(running), counts = Sorted(counts);
  }
};

class Simulation {
 public:
  Simulation(uint64_t seed, SimulationFigures* figures) : random_(seed), files_(random_()), figures_(*figures) {
    faults_ = random_.Below(12);
    files_.before_call = [this] { Pass(); };
    files_.loses_answer = [this] { return Strikes(3, &figures_.lost_answers); };
  }

  std::optional<std::string> Run() {
    for (uint64_t drivers = 0; !ended_ && broken_.empty(); ++drivers) {
      if (drivers == kMaxDrivers) return "the stream does not come to its end";
      RunDriver(UINT64_MAX);
    }
    if (!broken_.empty()) return broken_;
    static const Expected expected;
    std::string taken;
    for (const auto& [key, bytes] : taken_) taken += bytes;
    for (const auto& [name, got, wanted] :
         {std::tuple("/ids", files_.Parts("/ids"), expected.ids),
          std::tuple("/running", files_.Parts("/running"), expected.running),
          std::tuple("/counts", files_.Parts("/counts"), expected.counts), std::tuple("the receiver", taken, expected.ids)}) {
      if (Sorted(got) != wanted) return std::string(name) + " has " + Sorted(got) + "and should have " + wanted;
    }
    return std::nullopt;
  }

 private:
  class Group;
  class SimulatedSink;

  // So many times in a thousand, while there are faults left.
  bool Strikes(uint64_t often, uint64_t* count) {
    if (faults_ == 0 || random_.Below(1000) >= often) return false;
    --faults_, ++*count;
    return true;
  }
  // A moment between two things that a driver does.
  void Pass() {
    if (Strikes(5, &figures_.crashes)) throw SimulatedFiles::Crash();
    // Most delicate is how a driver begins.
    const bool begins = ++calls_ <= 4;
    if (depth_ < 3 && Strikes(begins ? 25 : 4, &figures_.pauses)) RunDriver(random_.OneIn(3) ? UINT64_MAX : random_.Below(20));
  }

  void RunDriver(uint64_t steps) {
    const uint64_t own = newest_ = ++figures_.drivers;
    const uint64_t paused = files_.LetWork(own), calls = std::exchange(calls_, 0);
    ++depth_;
    try {
      const Status end = Drive(steps);
      // One that was replaced may find what it needs gone.
      const bool usual = end.ok() || end.code() == Code::kStaleEpoch || end.code() == Code::kUnavailable || newest_ != own;
      if (!usual && broken_.empty()) broken_ = "a driver ended: " + end.ToString();
    } catch (const SimulatedFiles::Crash&) {
    }
    --depth_;
    files_.Lose(own);
    files_.LetWork(paused);
    calls_ = calls;
    LookAtFiles();
  }

  Status Drive(uint64_t steps);

  // What a reader has seen once must stay.
  void LookAtFiles() {
    for (const char* folder : {"/ids", "/running", "/counts"}) {
      for (auto& [path, bytes] : files_.Seen(folder)) {
        std::string& before = seen_[path];
        if (before.compare(0, bytes.size(), bytes, 0, before.size()) != 0 && broken_.empty())
          broken_ = path + " had " + Sorted(before) + "and has " + Sorted(bytes);
        if (bytes.size() > before.size()) before = bytes;
      }
    }
  }

  Random random_;
  SimulatedFiles files_;
  SimulationFigures& figures_;
  std::map<std::pair<uint64_t, uint32_t>, std::string> taken_;  // by the sink
  std::map<std::string, std::string> seen_;
  std::string broken_;
  uint64_t faults_ = 0, newest_ = 0;
  uint64_t calls_ = 0;  // of the driver whose turn it is
  int depth_ = 0;
  Time clock_ = 1000;
  bool ended_ = false;
};

class Simulation::Group final : public TaskGroup {
 public:
  Group(Simulation* all, TaskGroup* tasks) : all_(*all), tasks_(*tasks) {}
  Status Restore(const RestorePoint& from) override { return tasks_.Restore(from); }
  Result<GroupResult> Run(const Batch& batch, const ReadLimits& limits) override {
    all_.Pass();
    if (all_.Strikes(8, &all_.figures_.lost_tasks)) return Unavailable("a task is gone");
    auto result = tasks_.Run(batch, limits);
    if (all_.Strikes(8, &all_.figures_.lost_tasks)) return Unavailable("a task is gone with its answer");
    all_.Pass();
    return result;
  }
  Status BeginSnapshot(const std::string& path) override {
    wait_ = all_.random_.Below(4);
    return tasks_.BeginSnapshot(path);
  }
  Result<std::vector<std::string>> EndedSnapshot() override {
    if (wait_ == 0) return tasks_.EndedSnapshot();
    --wait_;
    return std::vector<std::string>();
  }
  const std::vector<OperatorName>& operators() const override { return tasks_.operators(); }
  const std::vector<OutputOf>& outputs() const override { return tasks_.outputs(); }

 private:
  Simulation& all_;
  TaskGroup& tasks_;
  uint64_t wait_ = 0;  // until a snapshot is done
};

// Drops what comes again, by its key.
class Simulation::SimulatedSink final : public ExternalSink {
 public:
  explicit SimulatedSink(Simulation* all) : all_(*all) {}
  Status Take(uint64_t batch, const OutputPart& part) override {
    all_.Pass();
    const auto [known, added] = all_.taken_.try_emplace({batch, part.node}, part.bytes);
    if (known->second != part.bytes && all_.broken_.empty())
      all_.broken_ = "batch " + std::to_string(batch) + " came again with other records";
    return all_.Strikes(10, &all_.figures_.lost_answers) ? Unavailable("no answer") : OkStatus();
  }

 private:
  Simulation& all_;
};

Status Simulation::Drive(uint64_t steps) {
  static const std::vector<std::pair<std::string, std::string>> none;
  static const mr::Context arguments({}, none);
  TUSK_ASSIGN(const auto tasks,
              LocalGroup::Make(&Define, static_cast<uint32_t>(1 + random_.Below(3)), arguments, &files_, nullptr));
  Group group(this, tasks.get());
  DriverOptions options{
      .folder = "/stream", .snapshot_bytes = 1500, .roll_bytes = 60, .make_receiver = [this](const OutputSpec&, uint64_t) {
        return Result<std::unique_ptr<ExternalSink>>(std::make_unique<SimulatedSink>(this));
      }};
  const Time skew = static_cast<Time>(random_.Below(3000));  // of this machine's clock
  TUSK_ASSIGN(const auto driver, Driver::Begin(&files_, &group, options, clock_ - skew));
  for (; steps > 0; --steps) {
    clock_ += static_cast<Time>(random_.Below(random_.OneIn(5) ? 20'000 : 500));
    TUSK_ASSIGN(const DriverStep step, driver->Run(clock_ - skew, {.records = 1 + random_.Below(6)}));
    ++figures_.batches;
    if (!step.ended) continue;
    TUSK_TRY(driver->Close());
    ended_ = true;
    return OkStatus();
  }
  return OkStatus();
}

}  // namespace

std::optional<std::string> Simulate(uint64_t seed, SimulationFigures* figures) { return Simulation(seed, figures).Run(); }

}  // namespace tusk::stream
