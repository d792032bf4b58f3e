// A stream's driver is killed at each moment of a batch, and the next one at the same moment; a store outside takes part. tests/faults/streams/crash_matrix.cc does the
// same to real processes.
#include <gmock/gmock.h>

#include "mapreduce/datastream/connectors/generator.h"
#include "mapreduce/datastream/runtime/driver.h"
#include "mapreduce/datastream/runtime/local_group.h"
#include "tests/faults/streams/crash_points.h"
#include "tests/faults/streams/line_sets.h"
#include "tests/unit/mapreduce/datastream/simulated_files.h"
#include "tests/unit/mapreduce/datastream/stream_run.h"

namespace tusk::stream {
namespace {

constexpr uint64_t kKeys = 17;
constexpr std::string_view kNowhere = "nowhere";

struct Way {
  uint64_t ids = 0, batch = 0;    // records of each task
  std::vector<uint32_t> tasks{};  // of each process in its turn
};

// The engine's random numbers and time.
struct Stamp {
  using Output = std::string;
  void Process(const uint64_t& id, auto& context) {
    context(std::to_string(id) + " " + std::to_string(context.Random()) + " " + std::to_string(context.clock()));
  }
};

// Outside of the cluster: keeps records together with the number of their batch, in one transaction, and knows by it what comes again.
struct Store {
  std::map<std::pair<uint64_t, uint32_t>, std::string> kept;
  uint64_t repeats = 0;
  std::function<void()> has_committed = [] {};
};
class ToStore final : public ExternalSink {
 public:
  explicit ToStore(Store* store) : store_(*store) {}
  Status Take(uint64_t batch, const OutputPart& part) override {
    const auto [known, is_new] = store_.kept.try_emplace({batch, part.node}, part.bytes);
    EXPECT_EQ(known->second, part.bytes) << "batch " << batch << " had other records the second time";
    store_.repeats += is_new ? 0 : 1;
    if (is_new) store_.has_committed();
    return OkStatus();
  }

 private:
  Store& store_;
};

struct CrashingStream {
  explicit CrashingStream(Way way_of, std::string_view point_of = kNowhere, int kills_of = 0)
      : way(std::move(way_of)), point(point_of), kills(kills_of) {}
  const Way way;
  const std::string_view point;
  int kills;  // left
  SimulatedFiles files{1};
  Store store;
  std::map<uint64_t, int> taken;  // how often the program had each number

  void Kill() {
    if (kills == 0) return;
    --kills;
    files.CrashAt(1);
    throw SimulatedFiles::Crash();
  }

  Define Program(CrashPoints* points) {
    return [this, points](Environment& environment) {
      const auto number_of = [this, points](uint64_t number) {
        points->TakeRecord();
        ++taken[number];
        return number + 1;
      };
      const auto ids = environment.From(Generated<uint64_t>(number_of, {.count = way.ids, .splits = 4}));
      ids.To({"files", {{"folder", "/ids"}}});
      ids.To({"store"});
      const auto keyed = ids.KeyBy([](uint64_t id) { return id % kKeys; });
      keyed.Aggregate(Count())
          .Map([](const auto& count) { return std::pair(count.key, count.value); })
          .To({"files", {{"folder", "/counts"}}});
      keyed.Process(Stamp{}).To({"files", {{"folder", "/stamps"}}});
    };
  }

  void RunProcess(uint32_t tasks) {
    CrashPoints points(
        point, [this] { Kill(); }, (way.batch + 1) / 2);
    FilesWithCrashPoints stopping(&files, &points);
    const auto group = LocalGroup::Make(Program(&points), tasks, NoArguments(), &stopping, nullptr);
    ASSERT_TRUE(group.ok()) << group.status();
    const auto make_store = [this](const OutputSpec&, uint64_t) {
      return Result<std::unique_ptr<ExternalSink>>(std::make_unique<ToStore>(&store));
    };
    const auto driver =
        Driver::Begin(&stopping, group->get(), {.folder = "/stream", .snapshot_bytes = 2000, .make_receiver = make_store}, 1);
    ASSERT_TRUE(driver.ok()) << driver.status();
    for (bool ended = false; !ended;) {
      points.BeginBatch();
      const auto step = (*driver)->Run(1000 + static_cast<Time>((*driver)->batch()), {.records = way.batch});
      ASSERT_TRUE(step.ok()) << step.status();
      ended = step->ended;
    }
    ASSERT_TRUE((*driver)->Close().ok());
  }

  // Whoever reads sees the parts, and nothing twice, also while a process is dead.
  void CheckWhatReadersSee() const {
    std::string ids;
    for (const auto& [path, bytes] : files.Seen("/ids")) {
      EXPECT_THAT(path, ::testing::StartsWith("/ids/part-"));
      ids += bytes;
    }
    EXPECT_EQ(LinesTwiceIn(ids), "");
  }

  void Run() {
    for (size_t process = 0;; ++process) {
      try {
        return RunProcess(way.tasks[process % way.tasks.size()]);
      } catch (const SimulatedFiles::Crash&) {
        CheckWhatReadersSee();
        files.Revive();
      }
    }
  }
};

std::string IdsOf(const Way& way) {
  std::string ids;
  for (uint64_t id = 1; id <= way.ids; ++id) ids += std::to_string(id) + "\n";
  return SortedLines(ids);
}

// The last result of each key.
std::map<uint64_t, uint64_t> CountsIn(const std::string& lines) {
  std::map<uint64_t, uint64_t> counts;
  std::istringstream in(lines);
  for (uint64_t key = 0, count = 0; in >> key >> count;) counts[key] = std::max(counts[key], count);
  return counts;
}

void CheckAll(const CrashingStream& stream) {
  const std::string ids = IdsOf(stream.way);
  EXPECT_EQ(SortedLines(stream.files.Parts("/ids")), ids);
  std::string stored;
  for (const auto& [key, bytes] : stream.store.kept) stored += bytes;
  EXPECT_EQ(SortedLines(stored), ids);
  std::map<uint64_t, uint64_t> counts;
  for (uint64_t id = 1; id <= stream.way.ids; ++id) ++counts[id % kKeys];
  EXPECT_EQ(CountsIn(stream.files.Parts("/counts")), counts);
}

TEST(Crashes, AtEachMomentOfABatchTwiceInARowLoseAndDoubleNothing) {
  const std::vector<std::vector<uint32_t>> all_tasks = {{1}, {2}, {3}, {1, 3, 2}};
  const std::vector<std::pair<uint64_t, uint64_t>> sizes = {{100, 1}, {100, 2}, {200, 7}, {10'000, 1000}, {1000, 1000}};
  for (const auto& [ids, batch] : sizes) {
    for (const auto& tasks : all_tasks) {
      for (const std::string_view point : kCrashPoints) {
        SCOPED_TRACE(std::to_string(ids) + " ids, " + Name(Cut{batch, tasks}) + ", killed at " + std::string(point));
        CrashingStream stream(Way{ids, batch, tasks}, point, 2);
        stream.Run();
        CheckAll(stream);
        EXPECT_TRUE(stream.kills == 0 || batch == ids);
        if (HasFailure()) return;
      }
    }
  }
}

TEST(Crashes, BehindATransactionOutsideDoNotRepeatIt) {
  for (const uint64_t batch : {1, 2, 7, 1000}) {
    for (const uint32_t tasks : {1, 2, 3}) {
      SCOPED_TRACE(Name(Cut{batch, {tasks}}));
      CrashingStream stream(Way{100, batch, {tasks}}, kNowhere, 2);
      stream.store.has_committed = [&stream] { stream.Kill(); };
      stream.Run();
      CheckAll(stream);
      EXPECT_GE(stream.store.repeats, 1u);  // the next process cannot know that it had arrived: the store does
      for (const auto& [number, times] : stream.taken) EXPECT_EQ(times, 1) << "the batch of " << number << " was run again";
    }
  }
}

// Before the commit nothing of a batch can be seen, so another run may have another time; its bytes depend on nothing else.
TEST(Crashes, LetTheNextRunMakeTheSameRandomNumbersAndTimes) {
  for (const uint64_t batch : {1, 2, 7, 1000}) {
    for (const uint32_t tasks : {1, 2, 3}) {
      CrashingStream calm(Way{100, batch, {tasks}});
      calm.Run();
      const std::string stamps = calm.files.Parts("/stamps");
      EXPECT_EQ(std::count(stamps.begin(), stamps.end(), '\n'), 100);
      for (const std::string_view point : {"made", "half", "written"}) {
        SCOPED_TRACE(Name(Cut{batch, {tasks}}) + ", killed at " + std::string(point));
        CrashingStream killed(Way{100, batch, {tasks}}, point, 2);
        killed.Run();
        EXPECT_EQ(killed.files.Parts("/stamps"), stamps);
      }
    }
  }
}

}  // namespace
}  // namespace tusk::stream
