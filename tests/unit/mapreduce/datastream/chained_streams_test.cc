// A stream that reads what another one writes.
#include <gmock/gmock.h>

#include <algorithm>
#include <sstream>

#include "mapreduce/datastream/checkpoint/dfs_stream_files.h"
#include "mapreduce/datastream/connectors/avro.h"
#include "mapreduce/datastream/connectors/folder_source.h"
#include "mapreduce/datastream/connectors/generator.h"
#include "mapreduce/datastream/connectors/sinks.h"
#include "mapreduce/datastream/runtime/local_group.h"
#include "tests/harness/fake_file_system.h"
#include "tests/unit/mapreduce/datastream/stream_run.h"

namespace tusk::stream {
namespace {

// One process of a stream, which goes on where the last one stopped.
class Running {
 public:
  Running(std::string folder, const Define& define, const std::shared_ptr<dfs::FileSystem>& fs, Time clock)
      : files_(fs), group_(*LocalGroup::Make(define, 2, NoArguments(), &files_, fs)) {
    auto driver = Driver::Begin(&files_, group_.get(), {.folder = std::move(folder)}, clock);
    EXPECT_TRUE(driver.ok()) << driver.status();
    driver_ = std::move(*driver);
  }
  ~Running() { EXPECT_TRUE(driver_->Close().ok()); }
  DriverStep Run(Time clock, uint64_t records) {
    const auto step = driver_->Run(clock, {.records = records});
    EXPECT_TRUE(step.ok()) << step.status();
    return step.ok() ? *step : DriverStep{.ended = true};
  }

 private:
  DfsStreamFiles files_;
  std::unique_ptr<LocalGroup> group_;
  std::unique_ptr<Driver> driver_;
};

TEST(ChainedStreams, TakeEachLineOfTheOtherOnceThoughBothAreStartedAgain) {
  constexpr uint64_t kCount = 200;
  const auto fs = std::make_shared<testing::FakeFileSystem>();
  const Define first = [](Environment& environment) {
    environment.From(Generated<uint64_t>([](uint64_t number) { return number; }, {.count = kCount, .splits = 2}))
        .To(TextFiles("/numbers", {.bytes = 300}));
  };
  const Define second = [](Environment& environment) {
    environment.From(LinesOf(environment, "/numbers", {.follow = true}))
        .Map([](std::string_view line) { return std::stoull(std::string(line)); })
        .KeyBy([](uint64_t number) { return number; })
        .Aggregate(Count())
        .To(TextFiles("/counts"));
  };
  const auto counts = [&fs] {
    std::string all;
    for (const std::string& path : fs->AllPaths()) all += path.starts_with("/counts/") ? fs->Get(path) : "";
    return all;
  };
  Time clock = 1000;
  for (bool ended = false; !ended;) {
    Running writer("/first", first, fs, clock);
    Running reader("/second", second, fs, clock);
    for (int batch = 0; batch < 5; ++batch, clock += 200) {
      ended = writer.Run(clock, 20).ended;
      reader.Run(clock, 20);
    }
  }
  Running reader("/second", second, fs, clock);
  for (; std::ranges::count(counts(), '\n') < static_cast<int64_t>(kCount); clock += 200) reader.Run(clock, 1000);
  for (int batch = 0; batch < 3; ++batch, clock += 200) reader.Run(clock, 1000);
  std::vector<std::string> expected;
  for (uint64_t number = 0; number < kCount; ++number) expected.push_back(std::to_string(number) + "\t1");
  Lines lines;
  std::istringstream in(counts());
  for (std::string line; std::getline(in, line);) lines.push_back(line);
  EXPECT_THAT(lines, ::testing::UnorderedElementsAreArray(expected));
}

struct Numbered {
  uint64_t number = 0;
  template <class Self>
  static auto Parts(Self& self) {
    return mr::Columns("number", self.number);
  }
};

struct Labelled {
  std::optional<std::string> label{};
  uint64_t number = 0;
  template <class Self>
  static auto Parts(Self& self) {
    return mr::Columns("label", self.label, "number", self.number);
  }
};

template <class Record>
Define AvroWriterOf(Record (*make)(uint64_t), Rolling rolling = {}) {
  return [=](Environment& environment) {
    environment.From(Generated<uint64_t>([](uint64_t number) { return number; }, {.count = 100, .splits = 1}))
        .Map([make](uint64_t number) { return make(number); })
        .To(TextFiles("/avro", rolling), AsAvro{});
  };
}

TEST(AvroStreams, ReadEachRecordOnceAcrossRestartsAndAChangeOfSchema) {
  const auto fs = std::make_shared<testing::FakeFileSystem>();
  Time clock = 1000;
  const Define before = AvroWriterOf<Numbered>([](uint64_t number) { return Numbered{number}; });
  const Define after = AvroWriterOf<Labelled>([](uint64_t number) { return Labelled{"new", number}; });
  for (int restart = 0; restart < 2; ++restart) Running("/writer", before, fs, clock).Run(clock, 20);
  while (!Running("/writer", after, fs, clock).Run(clock, 20).ended) ++clock;
  EXPECT_EQ(fs->List("/avro")->size(), 5u) << "each start begins a file";

  Lines lines, expected;
  const Define reader = [&lines](Environment& environment) {
    environment.From(AvroRecordsOf<Labelled>(environment, "/avro", {.once = true})).Each([&lines](const Labelled& record, Time) {
      lines.push_back(record.label.value_or("none") + " " + std::to_string(record.number));
    });
  };
  for (int restart = 0; !Running("/reader", reader, fs, clock).Run(clock, 7).ended; ++restart) ASSERT_LT(restart, 100);
  for (int number = 0; number < 100; ++number) expected.push_back((number < 40 ? "none " : "new ") + std::to_string(number));
  EXPECT_THAT(lines, ::testing::UnorderedElementsAreArray(expected));
}

TEST(AvroStreams, RefuseToJoinFiles) {
  const Define define = AvroWriterOf<Numbered>([](uint64_t number) { return Numbered{number}; }, {.join = true});
  EXPECT_THAT(Task::Build(define, {0, 1}, NoArguments(), nullptr).status().message(), ::testing::HasSubstr("cannot be joined"));
}

TEST(OutputFiles, AreClosedAtTheirTimeThoughNothingComes) {
  const auto fs = std::make_shared<testing::FakeFileSystem>();
  const Define define = [](Environment& environment) {
    environment.From(Generated<uint64_t>([](uint64_t number) { return number; }, {.rate = 10}))
        .To(TextFiles("/numbers", {.interval = milliseconds(50)}));
  };
  Running stream("/stream", define, fs, 1000);
  for (const Time clock : {1000, 1100, 1149}) stream.Run(clock, 1000);
  const auto open = fs->List("/numbers");
  ASSERT_EQ(open->size(), 1u);
  EXPECT_TRUE(open->front().under_construction);
  EXPECT_TRUE(stream.Run(1150, 1000).waiting);
  EXPECT_FALSE(fs->List("/numbers")->front().under_construction);
  stream.Run(1200, 1000);
  EXPECT_EQ(fs->List("/numbers")->size(), 2u);
}

}  // namespace
}  // namespace tusk::stream
