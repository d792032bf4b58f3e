#include "mapreduce/api/formats.h"

#include "common/compress/format.h"
#include "mapreduce/api/words.h"
#include "tests/unit/mapreduce/local_job.h"

namespace tusk::mr {
namespace {

std::string Decompressed(std::string_view format, const std::string& bytes) {
  return compress::DecodeWhole(*compress::FormatNamed(format)->decoder(), bytes, 1 << 20).value();
}

struct CountWords {
  void Map(std::string_view line, Out<std::string_view, uint64_t>& out) {
    for (const std::string_view word : Words(line)) out(word, 1);
  }
  static uint64_t Combine(uint64_t a, uint64_t b) { return a + b; }
};

TEST(CompressedOutput, HasTheNameAndBytesOfItsFormat) {
  for (const compress::Format& format : compress::Formats()) {
    SCOPED_TRACE(format.name);
    LocalJob local;
    local.fs->Put("/in", "a b a\n");
    local.job.arguments = {{"tusk.compress", std::string(format.name)}};
    ASSERT_TRUE(local.Run<CountWords>().ok());
    const std::string part = "/out/part-r-00000" + std::string(format.extension);
    EXPECT_EQ(Decompressed(format.name, local.fs->Get(part)), "a\t2\nb\t1\n");
    // What a job wrote is read by the next.
    local.job.splits.clear();
    local.job.output = "/again";
    local.job.arguments.clear();
    ASSERT_TRUE(local.Run<CountWords>("/out").ok());
    EXPECT_EQ(local.fs->Parts("/again"), "1\t1\n2\t1\na\t1\nb\t1\n");
  }
}

// Which file each word is in, as the Context tells it.
struct WordFiles {
  void Setup(Context& context) {
    context_ = &context;
    EXPECT_EQ(context.input_path().empty(), !context.task().is_map);
  }
  void Map(std::string_view line, Out<std::string_view, std::string>& out) { out(line, std::string(context_->input_path())); }
  Context* context_ = nullptr;
};

TEST(SmallFiles, AreReadByOneMapThatKnowsEachPath) {
  LocalJob local(64 << 20);
  std::string expected;
  for (int i = 10; i < 60; ++i) {
    const std::string number = std::to_string(i);
    // Without an LF at its end: the files' last lines must not run into each other.
    local.fs->Put("/in/file-" + number, number);
    expected += number + "\t/in/file-" + number + "\n";
  }
  const auto counters = local.Run<WordFiles>();
  ASSERT_TRUE(counters.ok()) << counters.status();
  EXPECT_EQ(local.job.splits.size(), 1u);
  EXPECT_EQ(local.fs->Parts("/out"), expected);
  EXPECT_EQ(counters->at("MAP_INPUT_RECORDS"), 50);
  EXPECT_EQ(counters->at("MAP_INPUT_BYTES"), 100);
}

TEST(SmallFiles, FailTheirMapWithThePathOfTheOneThatIsWrong) {
  LocalJob local;
  for (const char* path : {"/in/a", "/in/b", "/in/c"}) local.fs->Put(path, "text\n");
  local.job.splits = MakeSplits(*local.fs, "/in", {}).value();
  local.fs->Put("/in/b", "other text\n");
  EXPECT_NE(local.Run<CountWords>().status().message().find("/in/b has 11 bytes but had 5"), std::string::npos);
}

TEST(CompressedOutput, OfAnUnknownFormatIsRefused) {
  LocalJob local;
  local.fs->Put("/in", "a b a\n");
  local.job.arguments = {{"tusk.compress", "rar"}};
  EXPECT_NE(local.Run<CountWords>().status().message().find("rar"), std::string::npos);
}

struct SwapColons {
  using Input = KeyValueInput<':'>;
  void Map(std::string_view key, std::string_view value, Out<std::string_view, std::string_view>& out) { out(value, key); }
};

TEST(KeyValueInput, CutsLinesAtTheFirstSeparator) {
  LocalJob local;
  local.fs->Put("/in", "a:1\nb:2:3\nalone\n:no key\n");
  ASSERT_TRUE(local.Run<SwapColons>().ok());
  EXPECT_EQ(local.fs->Parts("/out"), "\talone\n1\ta\n2:3\tb\nno key\t\n");
}

TEST(KeyValueInput, EndsRecordsAsTheJobsUserSays) {
  LocalJob local(7);
  local.fs->Put("/in/big", "a:1\n;b:2\r\n;c:3");
  local.fs->Put("/in/small", "d:4;");
  local.job.arguments = {{std::string(kDelimiterArgument), "\\x3b"}};
  ASSERT_TRUE(local.Run<SwapColons>().ok());
  EXPECT_EQ(local.fs->Parts("/out"), "1\n\ta\n2\r\n\tb\n3\tc\n4\td\n");
  local.job.arguments = {{std::string(kLoneCrArgument), "true"}};
  local.job.splits.clear();
  local.job.output = "/lines";
  local.fs->Put("/old/mac", "a:1\rb:2\r\nc:3\nd:4\r");
  ASSERT_TRUE(local.Run<SwapColons>("/old").ok());
  EXPECT_EQ(local.fs->Parts("/lines"), "1\ta\n2\tb\n3\tc\n4\td\n");
}

struct CountLines {
  using Input = LinesInput<3>;
  static constexpr bool kMapOnly = true;
  void Map(std::string_view, Out<uint64_t, Nothing>&) { ++lines_; }
  void EndMap(Out<uint64_t, Nothing>& out) { out(lines_); }
  uint64_t lines_ = 0;
};

TEST(LinesInput, GivesEachMapSoManyLines) {
  LocalJob local(16);
  local.fs->Put("/in/a", "1\n2\n3\na longer line than the others\n5\n6\n7\n8");
  local.fs->Put("/in/b", "1\n2\n3\n");
  const auto counters = local.Run<CountLines>();
  ASSERT_TRUE(counters.ok()) << counters.status();
  EXPECT_EQ(local.fs->Parts("/out"), "3\n3\n2\n3\n");
  EXPECT_EQ(counters->at("MAP_INPUT_RECORDS"), 11);
  local.fs->Put("/zipped/a.gz", "x");
  local.job.splits.clear();
  EXPECT_NE(local.Run<CountLines>("/zipped").status().message().find("the compressed input /zipped/a.gz cannot be cut"),
            std::string::npos);
}

struct FileSizes {
  using Input = WholeFileInput<1000>;
  void Map(std::string_view path, std::string_view bytes, Out<std::string_view, std::string>& out) {
    out(path, std::to_string(bytes.size()) + std::string(bytes.substr(0, 3)));
  }
};

TEST(WholeFileInput, GivesEachFileAsOneRecordUpToItsLimit) {
  LocalJob local(100);
  local.fs->Put("/in/a", "a\nb\n");
  local.fs->Put("/in/b", std::string(1000, 'b'));
  local.fs->Put("/in/c.zst", compress::EncodeWhole(*compress::MakeZstdEncoder(), std::string(900, 'c')).value());
  const auto counters = local.Run<FileSizes>();
  ASSERT_TRUE(counters.ok()) << counters.status();
  EXPECT_EQ(local.fs->Parts("/out"), "/in/a\t4a\nb\n/in/b\t1000bbb\n/in/c.zst\t900ccc\n");
  for (const auto& [path, bytes] :
       {std::pair<std::string, std::string>{"/large/a", std::string(1001, 'b')},
        {"/zipped/a.zst", compress::EncodeWhole(*compress::MakeZstdEncoder(), std::string(1 << 20, 'c')).value()}}) {
    local.fs->Put(path, bytes);
    local.job.splits.clear();
    const auto refused = local.Run<FileSizes>(path);
    EXPECT_NE(refused.status().message().find("the input " + path + " has more than 1000 bytes"), std::string::npos)
        << refused.status();
  }
}

// As a command line would run it.
template <class Job>
Result<CounterValues> RunPlanned(LocalJob& local, std::vector<std::string> inputs, uint32_t reducers) {
  const JobProgramOf<Job> program;
  CommandLine line;
  line.reducers = reducers;
  line.pack_bytes = 64 << 20;
  auto job = PlanJob(program, {}, line, {std::move(inputs), "/out"}, *local.fs);
  if (!job.ok()) return job.status();
  return RunLocally(program, *job, local.options);
}

// Names by number, and visits `number,page`.
struct JoinVisits {
  using Row = std::pair<bool, std::string>;
  struct Names {
    using Input = KeyValueInput<>;
    void Map(std::string_view id, std::string_view name, Out<std::string_view, Row>& out) { out(id, {true, std::string(name)}); }
  };
  struct Visits {
    void Setup(Context& context) { suffix_ = std::string(context.input_path().substr(0, 7)); }
    void Map(std::string_view line, Out<std::string_view, Row>& out) {
      const size_t comma = line.find(',');
      out(line.substr(0, comma), {false, std::string(line.substr(comma + 1)) + suffix_});
    }
    std::string suffix_;
  };
  using Mappers = std::tuple<Names, Visits>;

  void Reduce(std::string_view, Values<Row> rows, Out<std::string, std::string>& out) {
    std::string name;
    std::vector<std::string> pages;
    for (const auto& [is_name, text] : rows) is_name ? void(name = text) : pages.push_back(text);
    std::sort(pages.begin(), pages.end());
    for (const std::string& page : pages) out(name, page);
  }
};

TEST(Mappers, ReadAnInputEach) {
  LocalJob local(64);
  local.fs->Put("/names/a", "1\tann\n");
  local.fs->Put("/names/b", "2\tbob\n");
  local.fs->Put("/visits", "1,/index\n2,/index\n1,/about\n");
  const auto counters = RunPlanned<JoinVisits>(local, {"/names", "/visits"}, 1);
  ASSERT_TRUE(counters.ok()) << counters.status();
  EXPECT_EQ(local.fs->Parts("/out"), "ann\t/about/visits\nann\t/index/visits\nbob\t/index/visits\n");
  EXPECT_EQ(RunPlanned<JoinVisits>(local, {"/names"}, 1).status().message(), "the job has 2 mappers, and 1 inputs for them");
}

struct SortedOut {
  void Map(std::string_view line, Out<std::string_view, Nothing>& out) {
    if (line.empty()) return;
    line[0] == '#' ? notes(line) : out(line);
  }
  void Reduce(std::string_view line, Values<Nothing> values, Out<std::string_view, Nothing>& out) {
    const uint64_t count = Count(values);
    if (count > 1) repeated(line, count);
    out(line);
  }
  NamedOutput<std::string_view, Nothing> notes{"notes"};
  NamedOutput<std::string_view, uint64_t> repeated{"repeated"};
};

TEST(NamedOutput, AppearsBesideTheOthersWhereSomethingWasWritten) {
  LocalJob local(8);
  local.fs->Put("/in", "b\na\n#1\nb\n#2\nc\n");
  const auto counters = RunPlanned<SortedOut>(local, {"/in"}, 2);
  ASSERT_TRUE(counters.ok()) << counters.status();
  std::string notes, repeated, parts;
  for (const std::string& path : local.fs->Paths()) {
    if (path.starts_with("/out/notes-m-0000")) notes += local.fs->Get(path);
    if (path.starts_with("/out/repeated-r-0000")) repeated += local.fs->Get(path);
    EXPECT_FALSE(path.starts_with("/tmp")) << path;
  }
  EXPECT_EQ(notes, "#1\n#2\n");
  EXPECT_EQ(repeated, "b\t2\n");
  EXPECT_EQ(local.fs->Parts("/out").size(), 6u);
  EXPECT_EQ(local.fs->Paths().size(), 1u + 1 + 2 + 2 + 1)
      << "the input, _SUCCESS, the parts, and a file for each task that wrote one";
}

struct CountAll {
  static constexpr uint32_t kReducers = 1;
  void Map(std::string_view line, Out<std::string_view, uint64_t>& out) { out(line, 1); }
};

TEST(Reducers, FollowTheInputUpToTheSlotsUnlessTheyAreGiven) {
  LocalJob local;
  local.fs->Put("/in", "a\nb\nc\nd\n");
  const auto planned = [&](uint64_t bytes_per_reducer, uint32_t slots, uint32_t given) {
    CommandLine line;
    line.reducers = given;
    line.reduce_slots = slots;
    return PlanJob(JobProgramOf<SortedOut>(), {.bytes_per_reducer = bytes_per_reducer}, line, {{"/in"}, "/out"}, *local.fs)
        ->reducers;
  };
  EXPECT_EQ(planned(2, 9, 0), 4u);
  EXPECT_EQ(planned(2, 3, 0), 3u);
  EXPECT_EQ(planned(2, 9, 2), 2u);
  EXPECT_EQ(planned(2, 0, 0), 1u);
  EXPECT_EQ(planned(99, 9, 0), 1u);
}

TEST(NamedOutput, IsNotReadByTheNextStage) {
  LocalJob local;
  local.fs->Put("/in", "b\n#1\nb\nc\n");
  ASSERT_TRUE(RunPlanned<SortedOut>(local, {"/in"}, 1).ok());
  const JobProgramOf<CountAll> next;
  const auto job = PlanJob(next, {}, {}, {.inputs = {"/out"}, .output = "/next", .stage = 1, .previous = "/out"}, *local.fs);
  ASSERT_TRUE(job.ok()) << job.status();
  ASSERT_TRUE(RunLocally(next, *job, local.options).ok());
  EXPECT_EQ(local.fs->Parts("/next"), "b\t1\nc\t1\n");
}

struct WrongName {
  void Map(std::string_view line, Out<std::string_view, Nothing>&) { output(line); }
  NamedOutput<std::string_view, Nothing> output{"../part"};
};

TEST(NamedOutput, OfAnUnusableNameFailsItsTask) {
  LocalJob local;
  local.fs->Put("/in", "a\n");
  EXPECT_NE(local.Run<WrongName>().status().message().find("cannot have the name \"../part\""), std::string::npos);
}

}  // namespace
}  // namespace tusk::mr
