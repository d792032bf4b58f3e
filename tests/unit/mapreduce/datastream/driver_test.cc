// A stream whose process ends at every possible moment: its results must be those of an undisturbed run, to the byte.
#include "mapreduce/datastream/runtime/driver.h"

#include <gmock/gmock.h>

#include "mapreduce/datastream/runtime/local_group.h"
#include "tests/unit/mapreduce/datastream/simulated_files.h"
#include "tests/unit/mapreduce/datastream/stream_run.h"

namespace tusk::stream {
namespace {

constexpr int kKeys = 17;

// Copies the numbers 1 to `count` into files, sends them to a receiver, and counts them by key; writes the clock and a random number, too.
struct Program {
  uint64_t count = 0, batch = 0;
  uint32_t tasks = 1;

  struct Stamp {
    using Output = std::string;
    void Process(const Events::Type& event, auto& context) {
      if (event.second % 100 == 0)
        context("random " + std::to_string(context.Random() % 1000) + " at " + std::to_string(context.clock() > 0 ? 1 : 0));
    }
  };

  Define define() const {
    std::vector<Events::Item> items;
    for (uint64_t id = 1; id <= count; ++id)
      items.push_back(At(static_cast<Time>(id), static_cast<int64_t>(id), std::to_string(id % kKeys)));
    const auto source = std::make_shared<Events>(std::move(items));
    return [source](Environment& environment) {
      const auto events = environment.From(source);
      events.Map([](const auto& event) { return event.second; }).To({"files", {{"folder", "/ids"}}});
      events.Map([](const auto& event) { return event.second; }).To({"receiver", {}, true});
      events.KeyBy(&KeyOf)
          .Window(Tumbling{milliseconds(1000000)})
          .Aggregate(Count())
          .Map([](const auto& result) { return std::pair(std::string(result.key), result.value); })
          .To({"files", {{"folder", "/counts"}}});
      events.KeyBy(&KeyOf).Process(Stamp{}).To({"files", {{"folder", "/stamps"}}});
    };
  }
};

// Drops what comes again, by the key of the part.
struct Deduplicating : ExternalSink {
  explicit Deduplicating(std::map<std::pair<uint64_t, uint32_t>, std::string>* taken_by) : taken(*taken_by) {}
  std::map<std::pair<uint64_t, uint32_t>, std::string>& taken;
  Status Take(uint64_t batch, const OutputPart& part) override {
    const auto [known, added] = taken.try_emplace({batch, part.node}, part.bytes);
    EXPECT_EQ(known->second, part.bytes) << "batch " << batch << " had other records the second time";
    return OkStatus();
  }
};

struct World {
  explicit World(uint64_t seed) : files(seed) {}
  SimulatedFiles files;
  std::map<std::pair<uint64_t, uint32_t>, std::string> received;
  Time clock = 1000;

  std::string All() const {
    std::string all = files.Parts("/ids") + "--\n" + files.Parts("/counts") + "--\n" + files.Parts("/stamps") + "--\n";
    for (const auto& [key, bytes] : received) all += bytes;
    return all;
  }
};

// One process, from its start to the end of the stream.
void RunProcess(const Program& program, World* world) {
  const auto group = LocalGroup::Make(program.define(), program.tasks, NoArguments(), &world->files, nullptr);
  ASSERT_TRUE(group.ok()) << group.status().message();
  DriverOptions options{
      .folder = "/stream", .snapshot_bytes = 2000, .roll_bytes = 600, .make_receiver = [&](const OutputSpec&, uint64_t) {
        return Result<std::unique_ptr<ExternalSink>>(std::make_unique<Deduplicating>(&world->received));
      }};
  const auto driver = Driver::Begin(&world->files, group->get(), options, world->clock);
  ASSERT_TRUE(driver.ok()) << driver.status().message();
  while (true) {
    const auto step = (*driver)->Run(++world->clock, {.records = program.batch});
    ASSERT_TRUE(step.ok()) << step.status().message();
    if (step->ended) break;
  }
  ASSERT_TRUE((*driver)->Close().ok());
}

std::string Undisturbed(const Program& program, uint64_t* calls) {
  World world(1);
  RunProcess(program, &world);
  *calls = world.files.calls();
  return world.All();
}

TEST(Driver, GivesEachRecordOnceWhereverItsProcessEnds) {
  for (const uint32_t tasks : {1u, 2u}) {
    const Program program{.count = 500, .batch = 50, .tasks = tasks};
    uint64_t calls = 0;
    const std::string expected = Undisturbed(program, &calls);
    EXPECT_THAT(expected, testing::HasSubstr("\n500\n"));
    EXPECT_THAT(expected, testing::HasSubstr("5\t30\n"));
    for (uint64_t call = 1; call <= calls; ++call) {
      SCOPED_TRACE("the process ends at call " + std::to_string(call) + " of " + std::to_string(calls) +
                   ", and the next one, too");
      World world(call);
      for (int process = 0; process < 3; ++process) {
        if (process < 2) world.files.CrashAt(call);
        try {
          RunProcess(program, &world);
        } catch (const SimulatedFiles::Crash&) {
          world.files.Revive();
          continue;
        }
        break;
      }
      ASSERT_EQ(world.All(), expected);
    }
  }
}

TEST(Driver, GivesNothingAgainThatHadArrivedWhenTheStreamWasStopped) {
  World world(1);
  RunProcess({.count = 100, .batch = 10}, &world);
  world.received.clear();
  RunProcess({.count = 100, .batch = 10}, &world);
  EXPECT_TRUE(world.received.empty());
}

TEST(Driver, KeepsItsFolderSmall) {
  World world(1);
  RunProcess({.count = 5000, .batch = 50}, &world);
  size_t logs = 0;
  const auto names = world.files.Names("/stream");
  for (const std::string& name : *names) logs += name.starts_with("log/") ? 1 : 0;
  EXPECT_LE(logs, 3u);
}

TEST(Driver, JoinsFilesThatWereCompleteBeforeTheyWereFull) {
  for (const bool join : {false, true}) {
    World world(1);
    std::vector<Events::Item> items;
    for (int64_t id = 1; id <= 200; ++id) items.push_back(At(id, id));
    const auto source = std::make_shared<Events>(std::move(items));
    const Define define = [&](Environment& environment) {
      OutputSpec files{"files", {{"folder", "/ids"}, {"roll_bytes", "100"}, {"roll_ms", "5"}}};
      if (join) files.options.emplace("join", "");
      environment.From(source).Map([](const auto& event) { return event.second; }).To(files);
    };
    const auto group = LocalGroup::Make(define, 1, NoArguments(), &world.files, nullptr);
    const auto driver = Driver::Begin(&world.files, group->get(), {.folder = "/stream"}, world.clock);
    ASSERT_TRUE(driver.ok()) << driver.status().message();
    while (!(*driver)->Run(world.clock += 200, {.records = 2})->ended) continue;
    const auto parts = world.files.Seen("/ids");
    std::string all, expected;
    for (const auto& [path, bytes] : parts) all += bytes;
    for (int64_t id = 1; id <= 200; ++id) expected += std::to_string(id) + "\n";
    EXPECT_EQ(all, expected);
    EXPECT_EQ(parts.size() < 50, join) << parts.size() << " files";
  }
}

TEST(Driver, ThatWasReplacedFindsOutAtItsNextCommit) {
  World world(1);
  const Program program{.count = 100, .batch = 10};
  const auto begin = [&](std::unique_ptr<LocalGroup>* group) {
    *group = std::move(*LocalGroup::Make(program.define(), 1, NoArguments(), &world.files, nullptr));
    return std::move(*Driver::Begin(&world.files, group->get(),
                                    {.folder = "/stream",
                                     .make_receiver =
                                         [&](const OutputSpec&, uint64_t) {
                                           return Result<std::unique_ptr<ExternalSink>>(
                                               std::make_unique<Deduplicating>(&world.received));
                                         }},
                                    1));
  };
  std::unique_ptr<LocalGroup> old_group, new_group;
  const auto old_driver = begin(&old_group);
  ASSERT_TRUE(old_driver->Run(1, {.records = 10}).ok());
  const auto new_driver = begin(&new_group);
  EXPECT_EQ(old_driver->Run(2, {.records = 10}).status().code(), Code::kStaleEpoch);
  while (!new_driver->Run(3, {.records = 10})->ended) continue;
  std::string expected;
  for (int id = 1; id <= 100; ++id) expected += std::to_string(id) + "\n";
  EXPECT_EQ(world.files.Parts("/ids"), expected);
}

TEST(Driver, RefusesTheStateOfAnotherProgramByTheOperatorsName) {
  World world(1);
  RunProcess({.count = 10, .batch = 10}, &world);
  const auto source = std::make_shared<Events>(std::vector<Events::Item>{At(1)});
  const auto group =
      LocalGroup::Make([&](Environment& environment) { environment.From(source).KeyBy(&KeyOf).Aggregate(Count()); }, 1,
                       NoArguments(), &world.files, nullptr);
  const auto driver = Driver::Begin(&world.files, group->get(), {.folder = "/stream"}, 1);
  EXPECT_EQ(driver.status().code(), Code::kFailedPrecondition);
  EXPECT_THAT(driver.status().message(), testing::HasSubstr("output 2 (files /ids)"));
  // And again: the refusal leaves nothing of the other program.
  EXPECT_EQ(Driver::Begin(&world.files, group->get(), {.folder = "/stream"}, 1).status().code(), Code::kFailedPrecondition);
}

TEST(Driver, WritesBehindWhatAnotherStreamLeftInItsFolder) {
  World world(1);
  RunProcess({.count = 100, .batch = 10}, &world);
  const std::string before = world.files.Parts("/ids");
  for (const std::string folder : {"log", "state"}) {
    const auto names = world.files.Names("/stream/" + folder);
    for (const std::string& name : *names) EXPECT_TRUE(world.files.Delete("/stream/" + folder + "/" + name).ok());
  }
  world.received.clear();
  RunProcess({.count = 100, .batch = 10}, &world);
  EXPECT_EQ(world.files.Parts("/ids"), before + before);
}

}  // namespace
}  // namespace tusk::stream
