// Savepoints, and programs that were changed and find their state again.
#include "mapreduce/datastream/checkpoint/savepoint.h"

#include <gmock/gmock.h>

#include "mapreduce/datastream/checkpoint/snapshot_names.h"
#include "mapreduce/datastream/runtime/driver.h"
#include "mapreduce/datastream/runtime/local_group.h"
#include "tests/unit/mapreduce/datastream/simulated_files.h"
#include "tests/unit/mapreduce/datastream/stream_run.h"

namespace tusk::stream {
namespace {

using ::testing::HasSubstr;

// source 0 -> window 1 (counts) -> output 2
std::vector<OperatorName> Counts() {
  return {{0, "source", "std::string"}, {1, "window", "std::string -> Count", {0}}, {2, "output", "files /counts", {1}}};
}

std::vector<uint32_t> NumbersIn(const std::vector<OperatorName>& before, const std::vector<OperatorName>& now) {
  const auto match = MatchOperators(before, now, 10);
  EXPECT_TRUE(match.ok()) << match.status();
  return match.ok() ? match->numbers : std::vector<uint32_t>();
}

TEST(MatchOperators, KeepsTheNumbersOfAnUnchangedProgram) {
  const auto match = MatchOperators(Counts(), Counts(), 3);
  ASSERT_TRUE(match.ok());
  EXPECT_TRUE(match->same_program);
  EXPECT_EQ(match->numbers, (std::vector<uint32_t>{0, 1, 2}));
}

TEST(MatchOperators, FindsThoseThatHaveOthersBeforeThemNow) {
  EXPECT_EQ(NumbersIn(Counts(), {{0, "source", "std::string"},
                                 {1, "steps", "Event", {0}},
                                 {2, "timestamps", "Event", {1}},
                                 {3, "window", "std::string -> Count", {2}},
                                 {4, "output", "files /counts", {3}}}),
            (std::vector<uint32_t>{0, 10, 11, 1, 2}));
}

TEST(MatchOperators, TellsAlikeOnesByWhereTheirResultsGo) {
  EXPECT_EQ(NumbersIn(Counts(), {{0, "source", "std::string"},
                                 {1, "window", "std::string -> Count", {0}},
                                 {2, "output", "files /new", {1}},
                                 {3, "window", "std::string -> Count", {0}},
                                 {4, "steps", "std::string", {3}},
                                 {5, "output", "files /counts", {4}}}),
            (std::vector<uint32_t>{0, 10, 11, 1, 12, 2}));
}

TEST(MatchOperators, LetsAnOutputGoElsewhere) {
  std::vector<OperatorName> now = Counts();
  now[2].type = "files /elsewhere";
  EXPECT_EQ(NumbersIn(Counts(), now), (std::vector<uint32_t>{0, 1, 2}));
}

TEST(MatchOperators, NamesWhatItCannotTellApart) {
  // Both windows give to one output of another folder than before.
  const auto match = MatchOperators(Counts(),
                                    {{0, "source", "std::string"},
                                     {1, "window", "std::string -> Count", {0}},
                                     {2, "window", "std::string -> Count", {0}},
                                     {3, "union", "Count", {1, 2}},
                                     {4, "output", "files /counts", {3}}},
                                    10);
  EXPECT_EQ(match.status().code(), Code::kFailedPrecondition);
  EXPECT_THAT(match.status().message(), HasSubstr("window 1 (std::string -> Count), window 2 (std::string -> Count)"));
}

TEST(MatchOperators, NamesTheTypeThatIsAnotherOneAndWhatIsGone) {
  std::vector<OperatorName> now = Counts();
  now[1].type = "unsigned long -> Count";
  EXPECT_THAT(
      MatchOperators(Counts(), now, 10).status().message(),
      HasSubstr("window 1 (std::string -> Count), where the program now has another type: window 1 (unsigned long -> Count)"));
  now = {{0, "source", "std::string"}, {1, "output", "files /counts", {0}}};
  EXPECT_THAT(MatchOperators(Counts(), now, 10).status().message(), HasSubstr("which the program no longer has"));
  const auto dropped = MatchOperators(Counts(), now, 10, LostState::kDropped);
  ASSERT_TRUE(dropped.ok());
  EXPECT_EQ(dropped->numbers, (std::vector<uint32_t>{0, 2}));
}

TEST(MatchOperators, LetsOperatorsOfAnOldLogOnlyKeepTheirPlace) {
  const std::vector<OperatorName> old = {{0, "source"}, {1, "window"}, {2, "output"}};
  EXPECT_EQ(NumbersIn(old, Counts()), (std::vector<uint32_t>{0, 1, 2}));
  std::vector<OperatorName> now = Counts();
  now[1].name = "process";
  EXPECT_THAT(MatchOperators(old, now, 10).status().message(), HasSubstr("window 1"));
}

// Running sums by key, in /sums; a changed program has others before them.
struct SumsProgram {
  std::string folder = "/stream";
  bool changed = false, other_key = false;
  uint32_t tasks = 1;
  uint64_t batches = UINT64_MAX;

  Define define() const {
    std::vector<Events::Item> items;
    for (int64_t id = 1; id <= 100; ++id) items.push_back(At(id, id, std::to_string(id % 3)));
    return [source = std::make_shared<Events>(std::move(items)), *this](Environment& environment) {
      const auto events = environment.From(source);
      if (changed) {
        events.Map([](const auto& event) { return event.second; }).To({"files", {{"folder", "/ids"}}});
        events.KeyBy(&ValueOf).Aggregate(Count()).To({"files", {{"folder", "/new"}}}, AsCount{});
      }
      const auto add = [&](const auto& keyed) {
        keyed.Aggregate(Total{&ValueOf}).To({"files", {{"folder", "/sums"}}}, AsCount{});
      };
      other_key ? add(events.KeyBy(&ValueOf)) : add(events.KeyBy(&KeyOf));
    };
  }
  struct AsCount {
    template <class T>
    void operator()(const T& result, std::string* out) const {
      AsText()(std::pair(result.key, result.value), out);
    }
  };
};

Status RunSums(const SumsProgram& program, SimulatedFiles* files) {
  TUSK_ASSIGN(const auto group, LocalGroup::Make(program.define(), program.tasks, NoArguments(), files, nullptr));
  TUSK_ASSIGN(const auto driver, Driver::Begin(files, group.get(), {.folder = program.folder, .snapshot_bytes = 500}, 1000));
  for (uint64_t batch = 0; batch < program.batches; ++batch) {
    TUSK_ASSIGN(const DriverStep step, driver->Run(1000, {.records = 10}));
    if (step.ended) break;
  }
  return driver->Close();
}

std::vector<OperatorName> OperatorsIn(const SumsProgram& program) {
  const auto task = Task::Build(program.define(), {0, program.tasks}, NoArguments(), nullptr);
  return OperatorsOf((*task)->graph());
}

std::string SumsOf(const std::string& text) {
  std::vector<std::string> lines;
  std::istringstream in(text);
  for (std::string line; std::getline(in, line);) lines.push_back(line);
  std::sort(lines.begin(), lines.end());
  std::string sorted;
  for (const std::string& line : lines) sorted += line + "\n";
  return sorted;
}

TEST(Driver, GivesAChangedProgramItsStateWhateverWasAddedBeforeIt) {
  SimulatedFiles expected(1);
  ASSERT_TRUE(RunSums({}, &expected).ok());
  for (const uint32_t tasks : {1u, 2u}) {
    SimulatedFiles files(1);
    ASSERT_TRUE(RunSums({.tasks = tasks, .batches = 4}, &files).ok());
    ASSERT_TRUE(RunSums({.changed = true, .tasks = tasks, .batches = 2}, &files).ok());
    ASSERT_TRUE(RunSums({.changed = true, .tasks = 3 - tasks}, &files).ok());
    EXPECT_EQ(SumsOf(files.Parts("/sums")), SumsOf(expected.Parts("/sums")));
    EXPECT_THAT(files.Parts("/ids"), HasSubstr("\n100\n"));
  }
}

TEST(Driver, DoesNotHoldAddedOperatorsToTheTimesOfOthers) {
  const auto counts = [](Environment& environment, Time begin, const std::string& folder) {
    std::vector<Events::Item> items;
    for (Time time = begin; time < begin + 100; ++time) items.insert(items.end(), {At(time), W(time)});
    environment.From(std::make_shared<Events>(std::move(items)))
        .KeyBy(&KeyOf)
        .Window(Tumbling{milliseconds(10)})
        .Aggregate(Count())
        .Map([](const auto& count) { return std::pair(count.window.start, count.value); })
        .To({"files", {{"folder", folder}}});
  };
  SimulatedFiles files(1);
  for (const bool changed : {false, true}) {
    const Define define = [&](Environment& environment) {
      if (changed) counts(environment, 0, "/added");
      counts(environment, 1000, "/counts");
    };
    const auto group = LocalGroup::Make(define, 2, NoArguments(), &files, nullptr);
    const auto driver = Driver::Begin(&files, group->get(), {.folder = "/stream"}, 1000);
    ASSERT_TRUE(driver.ok()) << driver.status();
    for (int batch = 0; batch < 5; ++batch) ASSERT_TRUE((*driver)->Run(1000, {.records = 10}).ok());
    ASSERT_TRUE((*driver)->Close().ok());
  }
  EXPECT_THAT(files.Parts("/counts"), HasSubstr("1080\t10\n"));
  EXPECT_THAT(files.Parts("/added"), HasSubstr("0\t10\n10\t10\n20\t10\n30\t10\n"));
}

TEST(Savepoint, IsAStateToGoOnFromAsOftenAsOneWants) {
  SimulatedFiles files(1);
  ASSERT_TRUE(RunSums({.batches = 7}, &files).ok());
  const std::string until = files.Parts("/sums");
  const auto batch = WriteSavepoint(&files, "/stream", "/kept");
  ASSERT_TRUE(batch.ok()) << batch.status();
  EXPECT_EQ(*batch, 7u);
  EXPECT_EQ(WriteSavepoint(&files, "/stream", "/kept").status().code(), Code::kAlreadyExists);
  ASSERT_TRUE(RunSums({}, &files).ok());
  const std::string whole = files.Parts("/sums"), rest = whole.substr(until.size());
  for (const std::string folder : {"/stream", "/another"}) {
    const std::string before = files.Parts("/sums");
    const Status begun = BeginFromSavepoint(&files, "/kept", folder, OperatorsIn({}), LostState::kRefused);
    ASSERT_TRUE(begun.ok()) << begun;
    ASSERT_TRUE(RunSums({.folder = folder, .tasks = 2}, &files).ok());
    EXPECT_EQ(SumsOf(files.Parts("/sums")), SumsOf(before + rest));
  }
}

TEST(Savepoint, GetsItsSnapshotsThoughTheStreamWritesNewOnesFaster) {
  SimulatedFiles files(1);
  const SumsProgram program{.tasks = 4};
  const auto group = LocalGroup::Make(program.define(), program.tasks, NoArguments(), &files, nullptr);
  const auto driver = Driver::Begin(&files, group->get(), {.folder = "/stream", .snapshot_bytes = 1}, 1000);
  ASSERT_TRUE(driver.ok()) << driver.status();
  const auto turn_snapshots = [&] {
    for (int batch = 0; batch < 2; ++batch) ASSERT_TRUE((*driver)->Run(1000, {.records = 1}).ok());
  };
  turn_snapshots();
  // Whenever the copy of the first task's snapshot is whole.
  bool was_whole = false;
  int turns = 0;
  files.before_call = [&] {
    const auto copies = files.Seen("/kept");
    const bool is_whole = copies.contains("/kept/state-0") && !copies.at("/kept/state-0").empty();
    if (std::exchange(was_whole, is_whole) || !is_whole) return;
    ++turns;
    turn_snapshots();
  };
  const auto batch = WriteSavepoint(&files, "/stream", "/kept");
  ASSERT_TRUE(batch.ok()) << batch.status();
  EXPECT_EQ(turns, 1);
  turn_snapshots();
  EXPECT_EQ(files.Names("/stream/state")->size(), program.tasks) << "what was held goes with the next snapshot";

  SimulatedFiles expected(1);
  ASSERT_TRUE(RunSums({}, &expected).ok());
  ASSERT_TRUE(BeginFromSavepoint(&files, "/kept", "/another", OperatorsIn({}), LostState::kRefused).ok());
  ASSERT_TRUE((*driver)->Close().ok());
  const size_t before = files.Parts("/sums").size();
  ASSERT_TRUE(RunSums({.folder = "/another"}, &files).ok());
  EXPECT_THAT(expected.Parts("/sums"), ::testing::EndsWith(files.Parts("/sums").substr(before)));
}

TEST(Savepoint, ThatWasKilledHoldsItsSnapshotsForADay) {
  constexpr Time kDay = 24 * 3'600'000;
  const std::string hold = HoldName(7, 1000, 1);
  const Lines names = {"5.800-0", "7.900-0", "7.900-1", hold, "9.2000-0"};
  EXPECT_EQ(ObsoleteSnapshots(names, 9, 999 + kDay), Lines{"5.800-0"});
  EXPECT_EQ(ObsoleteSnapshots(names, 9, 1000 + kDay), (Lines{"5.800-0", "7.900-0", "7.900-1", hold}));
}

// A stream with a sink outside the DFS, which may be away.
struct Delivering {
  SimulatedFiles files{1};
  std::vector<uint64_t> streams{};  // as sinks were told, one for each driver
  std::vector<OperatorName> operators{};
  bool away = false;

  struct Receiver final : ExternalSink {
    explicit Receiver(const bool* is_away) : away(*is_away) {}
    const bool& away;
    Status Take(uint64_t, const OutputPart&) override { return OkStatus(); }
    Status Settle() override { return away ? IoError("nobody answers") : OkStatus(); }
  };

  Status Run(bool goes_away = false) {
    away = false;
    const Define define = [](Environment& environment) {
      environment.From(std::make_shared<Events>(std::vector{At(1), At(2), At(3)})).Map(&ValueOf).To({"receiver", {}, true});
    };
    TUSK_ASSIGN(const auto group, LocalGroup::Make(define, 1, NoArguments(), &files, nullptr));
    operators = group->operators();
    DriverOptions options{.folder = "/stream"};
    options.make_receiver = [this](const OutputSpec&, uint64_t stream) {
      streams.push_back(stream);
      return Result<std::unique_ptr<ExternalSink>>(std::make_unique<Receiver>(&away));
    };
    TUSK_ASSIGN(const auto driver, Driver::Begin(&files, group.get(), options, 1000));
    away = goes_away;
    TUSK_TRY(driver->Run(1000, {.records = 1}).status());
    return driver->Close();
  }
};

TEST(Savepoint, GivesARestoredStreamANewIdentityAtItsSinks) {
  Delivering stream;
  ASSERT_TRUE(stream.Run().ok());
  ASSERT_TRUE(WriteSavepoint(&stream.files, "/stream", "/kept").ok());
  ASSERT_TRUE(stream.Run().ok());
  ASSERT_TRUE(BeginFromSavepoint(&stream.files, "/kept", "/stream", stream.operators, LostState::kRefused).ok());
  ASSERT_TRUE(stream.Run().ok());
  EXPECT_EQ(stream.streams[1], stream.streams[0]);
  EXPECT_NE(stream.streams[2], stream.streams[0]) << "its batches would count as those that have arrived";
}

TEST(Savepoint, RequiresSinksToHaveAllCommittedRecords) {
  Delivering stream;
  ASSERT_TRUE(stream.Run().ok());
  EXPECT_TRUE(*IsAllOutputDelivered(&stream.files, "/stream"));
  EXPECT_FALSE(stream.Run(true).ok());
  EXPECT_FALSE(*IsAllOutputDelivered(&stream.files, "/stream"));
  ASSERT_TRUE(stream.Run().ok());
  EXPECT_TRUE(*IsAllOutputDelivered(&stream.files, "/stream"));
}

TEST(Savepoint, IsRefusedWhileASinkLacksRecordsAndWaitsForIt) {
  Delivering stream;
  EXPECT_FALSE(stream.Run(true).ok());
  const Status refused = WriteSavepoint(&stream.files, "/stream", "/kept").status();
  EXPECT_EQ(refused.code(), Code::kFailedPrecondition);
  EXPECT_THAT(refused.message(), HasSubstr("the sink \"receiver\" has not taken all records up to batch 1"));
  EXPECT_EQ(*stream.files.Names("/kept"), Lines{});
  const auto batch = WriteSavepoint(&stream.files, "/stream", "/kept", [&stream] { return stream.Run().ok(); });
  ASSERT_TRUE(batch.ok()) << batch.status();
  EXPECT_EQ(*batch, 1u);
}

TEST(Savepoint, IsRefusedOrLosesNoRecordOfAFileWhereverTheStreamWasKilled) {
  SimulatedFiles expected(1);
  ASSERT_TRUE(RunSums({}, &expected).ok());
  int refused = 0, taken = 0;
  for (uint64_t call = 1; call < 80; ++call) {
    SimulatedFiles files(call);
    files.CrashAt(call);
    try {
      static_cast<void>(RunSums({}, &files));
    } catch (const SimulatedFiles::Crash&) {
    }
    files.Revive();
    const Status saved = WriteSavepoint(&files, "/stream", "/kept").status();
    refused += saved.code() == Code::kFailedPrecondition;
    if (!saved.ok()) continue;
    ++taken;
    ASSERT_TRUE(BeginFromSavepoint(&files, "/kept", "/another", OperatorsIn({}), LostState::kRefused).ok());
    ASSERT_TRUE(RunSums({.folder = "/another"}, &files).ok());
    EXPECT_EQ(SumsOf(files.Parts("/sums")), SumsOf(expected.Parts("/sums"))) << "killed at call " << call;
  }
  EXPECT_GT(refused, 0);
  EXPECT_GT(taken, 0);
}

TEST(Savepoint, ReplacesOnlyFilesThatTheStreamHasWritten) {
  SimulatedFiles files(1);
  ASSERT_TRUE(RunSums({.batches = 7}, &files).ok());
  ASSERT_TRUE(files.Create("/stream/log/notes.txt").ok());
  ASSERT_TRUE(WriteSavepoint(&files, "/stream", "/stream/state/kept").ok());
  ASSERT_TRUE(BeginFromSavepoint(&files, "/stream/state/kept", "/stream", OperatorsIn({}), LostState::kRefused).ok());
  ASSERT_TRUE(RunSums({}, &files).ok());
  EXPECT_TRUE(files.Read("/stream/log/notes.txt").ok());
  EXPECT_TRUE(files.Read("/stream/state/kept/_metadata").ok());
  EXPECT_EQ(ObsoleteSnapshots({"notes", "1.txt", "1.5-0.bak", "1.18446744073709551615-0"}, 9, 0),
            Lines{"1.18446744073709551615-0"});
}

TEST(Savepoint, OfAnotherProgramIsRefusedBeforeAnythingIsTouched) {
  SimulatedFiles files(1);
  ASSERT_TRUE(RunSums({.batches = 3}, &files).ok());
  ASSERT_TRUE(WriteSavepoint(&files, "/stream", "/kept").ok());
  const auto before = files.Names("");
  const Status status = BeginFromSavepoint(&files, "/kept", "/stream", OperatorsIn({.other_key = true}), LostState::kRefused);
  EXPECT_EQ(status.code(), Code::kFailedPrecondition);
  EXPECT_THAT(status.message(), HasSubstr("aggregate"));
  EXPECT_THAT(status.message(), HasSubstr("KeyResult<long, long>"));
  EXPECT_EQ(*files.Names(""), *before);
  EXPECT_EQ(CheckProgram(&files, "/stream", OperatorsIn({.other_key = true}), LostState::kRefused).code(),
            Code::kFailedPrecondition);
  EXPECT_TRUE(CheckProgram(&files, "/stream", OperatorsIn({.changed = true}), LostState::kRefused).ok());
  EXPECT_EQ(BeginFromSavepoint(&files, "/none", "/stream", OperatorsIn({}), LostState::kRefused).code(), Code::kNotFound);
}

TEST(Savepoint, ThatWasNotFinishedIsNone) {
  SimulatedFiles files(1);
  ASSERT_TRUE(RunSums({.batches = 7}, &files).ok());
  const uint64_t begin = files.calls();
  ASSERT_TRUE(WriteSavepoint(&files, "/stream", "/kept").ok());
  const uint64_t calls = files.calls() - begin;
  for (uint64_t call = 1; call <= calls; ++call) {
    const std::string path = "/kept-" + std::to_string(call);
    files.CrashAt(call);
    EXPECT_THROW(static_cast<void>(WriteSavepoint(&files, "/stream", path)), SimulatedFiles::Crash);
    files.Revive();
    EXPECT_FALSE(BeginFromSavepoint(&files, path, "/another", OperatorsIn({}), LostState::kRefused).ok());
  }
}

}  // namespace
}  // namespace tusk::stream
