// With files of the machine, since their inodes are the matter. The clock is the test's, and so are the times of the files.
#include <fcntl.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fstream>
#include <sstream>

#include "common/base/random.h"
#include "common/compress/format.h"
#include "common/storage/crc32c.h"
#include "ingest/collect/archives.h"
#include "ingest/collect/file_list.h"
#include "ingest/collect/source.h"
#include "tests/harness/java_answers/answers.h"
#include "tests/harness/sanitizers.h"
#include "tests/harness/temporary_folder.h"

namespace tusk::collect {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;

std::string Packed(std::string_view text, std::string_view format = "gzip") {
  std::string bytes;
  const auto keep = [&](std::span<const std::byte> part) {
    bytes.append(reinterpret_cast<const char*>(part.data()), part.size());
    return OkStatus();
  };
  const auto encoder = compress::FormatNamed(format)->encoder();
  CHECK(encoder->Write(std::as_bytes(std::span(text)), keep).ok() && encoder->Finish(keep).ok());
  return bytes;
}

class Logs {
 public:
  explicit Logs(const std::string& pattern = "app.log") { flow.files = {Path(pattern)}; }

  std::string Path(const std::string& name) const { return folder_.path() + "/" + name; }
  bool Has(const std::string& name) const { return std::filesystem::exists(Path(name)); }
  std::string Bytes(const std::string& name) const { return (std::ostringstream() << std::ifstream(Path(name)).rdbuf()).str(); }
  void Append(const std::string& name, std::string_view bytes) {
    std::filesystem::create_directories(std::filesystem::path(Path(name)).parent_path());
    std::ofstream(Path(name), std::ios::app) << bytes;
    Touch(name);
  }
  void Truncate(const std::string& name) {
    std::filesystem::resize_file(Path(name), 0);
    Touch(name);
  }
  void Rename(const std::string& from, const std::string& to) {
    std::filesystem::create_directories(std::filesystem::path(Path(to)).parent_path());
    std::filesystem::rename(Path(from), Path(to));
  }
  void Remove(const std::string& name) { std::filesystem::remove(Path(name)); }

  // What has come since the last time, once the source has nothing left to look at.
  std::string Read() {
    const auto warn = [this](const Status& what) { last_warning = what.message(); };
    if (source_ == nullptr) source_ = OpenFiles({flow, position_, false, warn}, clock).value();
    Batch batch;
    for (int i = 0; i < 3; ++i) CHECK(source_->Read(&batch).ok());
    position_ = source_->Position();
    return batch.lines;
  }
  void Kill() { source_.reset(); }
  void StartAt(std::string position) { position_ = std::move(position); }
  const std::string& position() const { return position_; }

  SimulatedClock clock;
  FlowSettings flow;
  std::string last_warning;

 private:
  void Touch(const std::string& name) {
    clock.Advance(std::chrono::milliseconds(1));
    const timespec now{clock.WallMillis() / 1000, clock.WallMillis() % 1000 * 1'000'000}, times[] = {now, now};
    PCHECK(::utimensat(AT_FDCWD, Path(name).c_str(), times, 0) == 0);
  }

  testing::TemporaryFolder folder_;
  std::unique_ptr<Source> source_;
  std::string position_;
};

TEST(FileSource, ReadsAGenerationThatWasCompressedLateInTheOrderOfItsName) {
  Logs logs("0.log");
  logs.Append("0.log.20261228-090003", "three\n");
  logs.Append("0.log.20261228-090002.gz", Packed("two\n"));
  logs.Append("0.log", "four\n");
  logs.Append("0.log.20261228-090001.gz", Packed("one\n"));
  logs.clock.Advance(std::chrono::minutes(1));
  EXPECT_EQ(logs.Read(), "one\ntwo\nthree\nfour\n");
}

TEST(NamesBeforeRotation, AreThoseWithoutNumbersAndExtension) {
  EXPECT_THAT(NamesBeforeRotation("/l/app.log-2026-12.gz"), ElementsAre("/l/app.log-2026-12", "/l/app.log-2026", "/l/app.log"));
  for (const char* name : {"/l/app.log", "/l/app2", "/l/.1", "/l.1/2", "7"})
    EXPECT_THAT(NamesBeforeRotation(name), ElementsAre()) << name;
}

TEST(FileSource, JoinsARecordThatARotationHasSplit) {
  for (const bool is_killed : {false, true}) {
    SCOPED_TRACE(is_killed);
    Logs logs;
    logs.flow.format = Format::kCri;
    logs.Append("app.log", "1T stdout F first\n2T stdout P one \n");
    std::string sent = logs.Read();
    logs.Rename("app.log", "app.log.1");
    logs.Append("app.log", "3T stdout P two \n");
    sent += logs.Read();
    if (is_killed) logs.Kill();
    logs.Append("app.log", "4T stdout F three\n5T stdout F last\n");
    if (is_killed) logs.clock.Advance(std::chrono::minutes(5));
    sent += logs.Read();
    logs.Kill();
    EXPECT_EQ(sent + logs.Read(), R"({"time":"1T","stream":"stdout","message":"first"}
{"time":"2T","stream":"stdout","message":"one two three"}
{"time":"5T","stream":"stdout","message":"last"}
)");
  }
}

TEST(FileSource, JoinsAStackTraceAcrossARotationOnlyIfItGoesOn) {
  Logs logs;
  logs.flow.format = Format::kMultiline;
  logs.Append("app.log.2", "started\n");
  logs.Append("app.log.1", "failed\n\tat a\n");
  logs.Append("app.log", "\tat b\nstopped\n");
  logs.clock.Advance(std::chrono::minutes(5));
  EXPECT_EQ(logs.Read(), R"({"message":"started"}
{"message":"failed\n\tat a\n\tat b"}
{"message":"stopped"}
)");
}

TEST(FileSource, GivesEachLineOnceWhateverRotationAndKillsDo) {
  for (uint64_t seed = 1; seed <= sanitizers::StressCount(150); ++seed) {
    SCOPED_TRACE("seed " + std::to_string(seed));
    Random random(seed);
    Logs logs(seed % 3 == 0 ? "" : seed % 3 == 1 ? "*.log" : "app.log");
    std::vector<std::string> written;
    std::string sent;
    const auto write = [&](const std::string& name) {
      for (uint64_t lines = 1 + random.Below(random.OneIn(3) ? 40 : 3); lines > 0; --lines) {
        logs.Append(name,
                    written.emplace_back("line " + std::to_string(written.size()) + std::string(random.Below(80), '.')) + "\n");
      }
    };
    // The collector may look, or die, between any two things that happen.
    const auto meanwhile = [&] {
      if (random.OneIn(2)) sent += logs.Read();
      if (random.OneIn(4)) logs.Kill();
    };
    const auto copy = [&](const std::string& bytes, const std::string& to) {
      const size_t half = random.Below(bytes.size() + 1);
      logs.Append(to, bytes.substr(0, half)), meanwhile();
      logs.Append(to, bytes.substr(half)), meanwhile();
    };
    for (int generation = 0; generation < 6; ++generation) {
      write("app.log"), meanwhile(), write("app.log"), meanwhile();
      for (int old = generation; old > 0; --old) {
        const std::string extension = logs.Has("app.log." + std::to_string(old)) ? "" : ".gz";
        logs.Rename("app.log." + std::to_string(old) + extension, "app.log." + std::to_string(old + 1) + extension);
        meanwhile();
      }
      if (random.OneIn(2)) {
        logs.Rename("app.log", "app.log.1"), meanwhile(), write("app.log.1");
      } else {
        copy(logs.Bytes("app.log"), "app.log.1");
        if (random.OneIn(2)) write("app.log"), sent += logs.Read();  // only who reads these before the truncation has them
        logs.Truncate("app.log");
      }
      meanwhile();
      if (random.OneIn(2)) copy(Packed(logs.Bytes("app.log.1")), "app.log.1.gz"), logs.Remove("app.log.1");
    }
    std::istringstream all(sent + logs.Read());
    std::vector<std::string> lines;
    for (std::string line; std::getline(all, line);) lines.push_back(line);
    std::ranges::sort(lines);
    std::ranges::sort(written);
    ASSERT_EQ(lines, written);
  }
}

TEST(ShapeOfArchive, MatchesOtherDatesAndCountersButNoOtherLogs) {
  const std::string shape = ShapeOfArchive("/srv/7/web-1.log", "/srv/7/host2/2026-12/web-1-2026-12-31T23-9.log.gz");
  EXPECT_TRUE(HasShape("/srv/7/host2/2027-01/web-1-2027-01-01T00-10.log", shape));
  for (const char* other :
       {"/srv/8/host2/2026-12/web-1-2026-12-31T23-9.log", "/srv/7/host3/2026-12/web-1-2026-12-31T23-9.log",
        "/srv/7/host2/2026-12/web-2-2026-12-31T23-9.log", "/srv/7/host2/2026-12/web-1-2026-12-31T23-9.log.bak"})
    EXPECT_FALSE(HasShape(other, shape)) << other;
  EXPECT_FALSE(HasShape("/l/app-2.log", ShapeOfArchive("/l/app.log", "/l/app-20261225.log")));
}

TEST(ShapeOfArchive, MatchesOtherMonthsAndWeekdaysButNoOtherWords) {
  const auto matches = [](const std::string& known, const std::string& other) {
    return HasShape("/l/" + other, ShapeOfArchive("/l/app.log", "/l/" + known));
  };
  EXPECT_TRUE(matches("2026-Dec/app-31Dec2026.log.gz", "2027-Jan/app-01Jan2027.log"));
  EXPECT_TRUE(matches("app-September-1.log", "app-OCTOBER-1.log"));
  EXPECT_TRUE(matches("app.Sun.1.log", "app.Mon.1.log"));
  EXPECT_TRUE(matches("app-28-févr.-2026.log", "app-01-mars-2026.log"));
  EXPECT_TRUE(matches("app-2026年12月.log", "app-2027年1月.log"));
  EXPECT_FALSE(matches("app-Dec-1.log", "app-debug-1.log"));
  EXPECT_FALSE(matches("app-error-1.log", "app-Jan-1.log"));
  EXPECT_FALSE(HasShape("/l/june-1.log", ShapeOfArchive("/l/may.log", "/l/may-1.log")));
}

TEST(FileSource, GivesEachLineOnceWhereverRotationPutsTheGenerations) {
  // A # stands for a number that grows, and a @ for one that shifts, with 1 as the newest.
  const std::vector<std::string> schemes = {"logs/app-#.log",     "logs/app.@.log",    "logs/2026-#/app-12-#-2026-1.log",
                                            "logs/old/app.log.@", "archive/app.log-#", "logs/#_app.log"};
  for (uint64_t seed = 1; seed <= sanitizers::StressCount(180); ++seed) {
    SCOPED_TRACE("seed " + std::to_string(seed));
    Random random(seed);
    const std::string& scheme = schemes[seed % schemes.size()];
    const bool compresses = random.OneIn(2), truncates = random.OneIn(3);
    const auto archive = [&](int number) {
      std::string name = scheme;
      for (size_t at; (at = name.find_first_of("#@")) != name.npos;) name.replace(at, 1, std::to_string(number));
      return name;
    };
    Logs logs(random.OneIn(2) ? "logs/app.log" : "logs/?pp.log");
    std::vector<std::string> written;
    std::string sent;
    const auto write = [&] {
      for (uint64_t lines = 1 + random.Below(20); lines > 0; --lines)
        logs.Append("logs/app.log",
                    written.emplace_back("line " + std::to_string(written.size()) + std::string(random.Below(80), '.')) + "\n");
    };
    const uint64_t rarely = 2 + random.Below(12);
    const auto meanwhile = [&] {
      if (random.OneIn(rarely)) sent += logs.Read();
      if (random.OneIn(4)) logs.Kill();
    };
    const auto copy = [&](const std::string& bytes, const std::string& to) {
      const size_t half = random.Below(bytes.size() + 1);
      logs.Append(to, bytes.substr(0, half)), meanwhile();
      logs.Append(to, bytes.substr(half)), meanwhile();
    };
    const bool shifts = scheme.find('@') != scheme.npos;
    const std::string extension = compresses ? ".gz" : "";
    logs.Append(archive(1) + extension, compresses ? Packed("older than the flow\n") : "older than the flow\n");
    write();
    sent += logs.Read();
    for (int generation = 2; generation < 8; ++generation) {
      meanwhile(), write(), meanwhile();
      for (int old = generation - 1; shifts && old > 0; --old)
        logs.Rename(archive(old) + extension, archive(old + 1) + extension), meanwhile();
      const std::string to = archive(shifts ? 1 : generation);
      truncates ? (copy(logs.Bytes("logs/app.log"), to), logs.Truncate("logs/app.log")) : logs.Rename("logs/app.log", to);
      meanwhile();
      if (compresses) copy(Packed(logs.Bytes(to)), to + ".gz"), logs.Remove(to);
    }
    write();
    std::istringstream all(sent + logs.Read());
    std::vector<std::string> lines;
    for (std::string line; std::getline(all, line);) lines.push_back(line);
    std::ranges::sort(lines);
    std::ranges::sort(written);
    ASSERT_EQ(lines, written) << scheme << ", compresses " << compresses << ", truncates " << truncates;
  }
}

TEST(FileSource, ReadsTheGenerationsOfAnArchiveInOrderAndKeepsTheirColumns) {
  Logs logs("logs/app.csv");
  logs.flow.format = Format::kCsv;
  logs.Append("logs/app.csv", "a,b\n");
  EXPECT_EQ(logs.Read(), "");
  logs.Kill();
  logs.Append("logs/old/app-1.csv.gz", Packed("a,b\n1,x\n"));
  logs.Append("logs/old/app-2.csv.gz", Packed("2,x\n"));
  logs.Truncate("logs/app.csv");
  logs.Append("logs/app.csv", "3,x\n");
  EXPECT_EQ(logs.Read(), "{\"a\":\"1\",\"b\":\"x\"}\n{\"a\":\"2\",\"b\":\"x\"}\n{\"a\":\"3\",\"b\":\"x\"}\n");
}

TEST(FileSource, WarnsOfAGenerationThatItCannotFindAndFindsItInArchiveDirs) {
  Logs logs("a/b/logs/app.log");
  logs.Append("a/b/logs/app.log", "one\n");
  EXPECT_EQ(logs.Read(), "one\n");
  logs.Kill();
  logs.Append("a/b/logs/app.log", "two\n");
  logs.Rename("a/b/logs/app.log", "far/app.log.1");
  logs.Append("a/b/logs/app.log", "three\n");
  EXPECT_EQ(logs.Read(), "three\n");
  EXPECT_THAT(logs.last_warning, HasSubstr("any lines after byte 4 are missing"));
  logs.Kill();
  logs.flow.archive_dirs = {logs.Path("far")};
  EXPECT_EQ(logs.Read(), "two\n");
}

TEST(FileSource, TakesNoFileOfAnotherLogThatBeginsAlike) {
  Logs logs("one/app.log");
  logs.Append("one/app.log", "started\n");
  EXPECT_EQ(logs.Read(), "started\n");
  logs.Kill();
  for (const char* other : {"two/app.log", "two/app.log.1", "one/app-debug.log", "one/app-debug.1.log", "one/db.log.1"})
    logs.Append(other, "started\nnot of this flow\n");
  logs.Remove("one/app.log");
  EXPECT_EQ(logs.Read(), "");
}

TEST(FileSource, LeavesALogAndItsArchivesThatThePatternsNoLongerSelect) {
  Logs logs("logs/app.log");
  logs.Append("logs/app.log", "one\n");
  EXPECT_EQ(logs.Read(), "one\n");
  logs.Rename("logs/app.log", "old/app.log.1");
  logs.Append("logs/app.log", "two\n");
  EXPECT_EQ(logs.Read(), "two\n");
  logs.Kill();
  logs.flow.files = {logs.Path("logs/other.log")};
  logs.Append("logs/app.log", "three\n");
  logs.Append("old/app.log.2", "four\n");
  EXPECT_EQ(logs.Read(), "");
}

TEST(FileSource, RemembersOnlyTheNewestArchivesAndReadsNoneAgain) {
  Logs logs("logs/app.log");
  const auto rotate = [&](int number) {
    logs.Append("logs/app.log", std::to_string(number) + "\n");
    logs.Rename("logs/app.log", "logs/app-" + std::to_string(number) + ".log");
  };
  logs.Append("logs/app.log", "first\n");
  EXPECT_EQ(logs.Read(), "first\n");
  logs.Kill();
  for (int number = 100; number < 400; ++number) rotate(number);
  logs.Append("logs/app.log", "last\n");
  EXPECT_EQ(std::ranges::count(logs.Read(), '\n'), 301);
  const size_t bytes = logs.position().size();
  for (int i = 0; i < 3; ++i) {
    logs.clock.Advance(std::chrono::minutes(11));
    EXPECT_EQ(logs.Read(), "");
  }
  EXPECT_LT(logs.position().size(), bytes / 2);
  logs.Kill();
  EXPECT_EQ(logs.Read(), "");
}

TEST(FileSource, ResumesFromAPositionOfTheFirstVersion) {
  Logs logs("logs/app.log");
  logs.Append("logs/old/app.log.1.gz", Packed("one\ntwo\n"));
  logs.Append("logs/app.log", "three\n");
  // The fields are those of docs/developing/formats/spool.md.
  ByteWriter position;
  position.Text("files 1"), position.Text(logs.Path("logs/app.log"));
  position.Number(1), position.Number(1), position.Number(4), position.Signed(0), position.Number(4);
  position.Text("one\n"), position.Number(storage::Crc32c("one\n", 4));
  for (int field = 0; field < 4; ++field) position.Number(0);
  logs.StartAt(position.Take());
  EXPECT_EQ(logs.Read(), "two\nthree\n");
}

TEST(FileSource, BeginsWithTheOldestGeneration) {
  Logs logs;
  logs.Append("app.log.3.zst", Packed("one\n", "zstd"));
  logs.Append("app.log.2.bz2", Packed("two\n", "bzip2"));
  logs.Append("app.log.1", "three\n");
  logs.Append("app.log", "four\n");
  logs.Append("app.log.bak", "of a person\n");
  EXPECT_EQ(logs.Read(), "one\ntwo\nthree\nfour\n");
}

TEST(FileSource, FindsWhatWasRotatedBehindALinkWhileItWasStopped) {
  Logs logs("containers/*.log");
  for (const char* folder : {"containers", "pods"}) std::filesystem::create_directory(logs.Path(folder));
  std::filesystem::create_symlink("../pods/0.log", logs.Path("containers/web.log"));
  logs.Append("pods/0.log", "one\n");
  EXPECT_EQ(logs.Read(), "one\n");
  logs.Kill();
  logs.Append("pods/0.log", "two\n");
  logs.Rename("pods/0.log", "pods/0.log.20261225-100000");
  logs.Append("pods/0.log", "three\n");
  EXPECT_EQ(logs.Read(), "two\nthree\n");
}

TEST(FileSource, FollowsALinkThatIsPointedAtNewFiles) {
  Logs logs("current");
  const auto turn_to = [&](const std::string& day) {
    logs.Append("days/app-2026-12-" + day + ".log", day + "\n");
    logs.Remove("current");
    std::filesystem::create_symlink("days/app-2026-12-" + day + ".log", logs.Path("current"));
  };
  turn_to("24"), turn_to("25");
  EXPECT_EQ(logs.Read(), "25\n");
  logs.Kill();
  logs.Append("days/app-2026-12-25.log", "rest\n");
  turn_to("26"), turn_to("27");
  EXPECT_EQ(logs.Read(), "rest\n26\n27\n");
  logs.Kill();
  turn_to("28"), turn_to("29");
  EXPECT_EQ(logs.Read(), "28\n29\n");
}

TEST(FileSource, GoesOnInACopyThatXzHasMade) {
  // The output of xz for "one\ntwo\n".
  constexpr unsigned char kPacked[] = {253, 55,  122, 88,  90,  0,   0,   4,   230, 214, 180, 70,  2,   0,   33, 1,
                                       22,  0,   0,   0,   116, 47,  229, 163, 1,   0,   7,   111, 110, 101, 10, 116,
                                       119, 111, 10,  0,   81,  171, 158, 175, 87,  117, 112, 73,  0,   1,   32, 8,
                                       187, 25,  217, 187, 31,  182, 243, 125, 1,   0,   0,   0,   0,   4,   89, 90};
  Logs logs;
  logs.Append("app.log", "one\n");
  EXPECT_EQ(logs.Read(), "one\n");
  logs.Kill();
  logs.Append("app.log.1.xz", {reinterpret_cast<const char*>(kPacked), sizeof kPacked});
  logs.Remove("app.log");
  EXPECT_EQ(logs.Read(), "two\n");
}

TEST(FileSource, SendsAStackTraceAsOneRecordWithItsFileFromAnyDepth) {
  Logs logs("**/*.log");
  logs.flow.format = Format::kMultiline;
  logs.flow.record_start = *MatchRecordStart("^[0-9]");
  logs.flow.file_field = "file";
  std::filesystem::create_directories(logs.Path("a/b"));
  logs.Append("a/b/app.log", "1 failed\nError: x\n");
  EXPECT_EQ(logs.Read(), "");
  logs.Kill();
  logs.Append("a/b/app.log", "\tat Main\n2 done\n");
  const std::string file = "{\"file\":\"" + logs.Path("a/b/app.log") + "\",";
  EXPECT_EQ(logs.Read(), file + R"("message":"1 failed\nError: x\n\tat Main"})"
                                "\n");
  logs.clock.Advance(std::chrono::seconds(5));
  EXPECT_EQ(logs.Read(), file + "\"message\":\"2 done\"}\n");
}

TEST(FileSource, TellsFilesApartThatBeginAlike) {
  Logs logs("*");
  const std::string banner = std::string(2000, '#') + "\n";
  logs.Append("worker-1", banner);
  logs.Append("worker-2", banner);
  EXPECT_EQ(logs.Read(), banner + banner);
  logs.Append("worker-1", "a\n");
  EXPECT_EQ(logs.Read(), "a\n");
  logs.Truncate("worker-1");
  logs.Append("worker-1", banner + "b\nc\n");
  EXPECT_EQ(logs.Read(), banner + "b\nc\n");
}

TEST(FileSource, ReadsWhatWasWrittenToAFileBeforeItWasDeleted) {
  Logs logs;
  logs.Append("app.log", "one\n");
  EXPECT_EQ(logs.Read(), "one\n");
  logs.Append("app.log", "two\n");
  logs.Remove("app.log");
  logs.Append("app.log", "new\n");
  EXPECT_EQ(logs.Read(), "two\nnew\n");
}

TEST(FileSource, TakesALastLineWithoutEndWhenNobodyWritesAnyMore) {
  Logs logs;
  logs.Append("app.log", "ha");
  logs.clock.Advance(std::chrono::hours(1));
  EXPECT_EQ(logs.Read(), "");
  logs.Rename("app.log", "app.log.1");
  EXPECT_EQ(logs.Read(), "");
  logs.Append("app.log.1", "lf\nlast");
  EXPECT_EQ(logs.Read(), "half\n");
  logs.clock.Advance(std::chrono::minutes(1));
  EXPECT_EQ(logs.Read(), "last\n");
}

TEST(FileSource, FollowsUtf16AndRemembersTheHeaderOfEachFile) {
  const auto wide = [](std::string_view text) {
    std::string bytes;
    for (const char c : text) bytes += {c, '\0'};
    return bytes;
  };
  Logs logs("");
  logs.flow.format = Format::kCsv;
  logs.Append("a.csv", "\xFF\xFE" + wide("x;y\r\n1;\xe9\r\n"));
  logs.Append("b.csv", "y,z\n");
  EXPECT_EQ(logs.Read(), "{\"x\":\"1\",\"y\":\"\u00e9\"}\n");
  logs.Append("a.csv", wide("2;3\r\n"));
  EXPECT_EQ(logs.Read(), "{\"x\":\"2\",\"y\":\"3\"}\n");
  logs.Kill();
  logs.Append("a.csv", wide("4;5\r\n"));
  logs.Append("b.csv", "6,7\n");
  EXPECT_EQ(logs.Read(), "{\"x\":\"4\",\"y\":\"5\"}\n{\"y\":\"6\",\"z\":\"7\"}\n");
}

TEST(FileSource, NamesACompressedFileThatEndsTooEarlyAndGoesOnWhenTheRestComes) {
  Logs logs("");
  const std::string packed = Packed("one\ntwo");
  logs.Append("a.gz", packed.substr(0, packed.size() - 4));
  logs.clock.Advance(std::chrono::seconds(5));
  EXPECT_EQ(logs.Read(), "one\n");
  EXPECT_THAT(logs.last_warning, HasSubstr("cannot decompress all of " + logs.Path("a.gz")));
  logs.Append("a.gz", packed.substr(packed.size() - 4));
  logs.clock.Advance(std::chrono::seconds(5));
  EXPECT_EQ(logs.Read(), "two\n");
}

TEST(FileSource, ForgetsAFileThatIsGoneForLong) {
  Logs logs("");
  logs.Append("a", "same\n");
  EXPECT_EQ(logs.Read(), "same\n");
  logs.Remove("a");
  logs.clock.Advance(std::chrono::minutes(1));
  EXPECT_EQ(logs.Read(), "");
  logs.clock.Advance(std::chrono::minutes(11));
  EXPECT_EQ(logs.Read(), "");
  logs.Append("b", "same\n");
  EXPECT_EQ(logs.Read(), "same\n");
}

TEST(FileSource, KnowsTheCopyOfAFileAfterWaitingForHours) {
  Logs logs;
  logs.Append("app.log", "one\n");
  EXPECT_EQ(logs.Read(), "one\n");
  logs.Append("app.log", "two\n");
  logs.Append("app.log.1.gz", Packed("one\ntwo\n"));
  logs.Remove("app.log");
  logs.clock.Advance(std::chrono::hours(3));
  EXPECT_EQ(logs.Read(), "two\n");
}

TEST(FileSource, KnowsACopyWhoseNumberStandsBeforeTheExtension) {
  Logs logs("*.log");
  logs.Append("app.log", "one\n");
  EXPECT_EQ(logs.Read(), "one\n");
  logs.Append("app-20261225.log", "one\n");
  EXPECT_EQ(logs.Read(), "");
  logs.Truncate("app.log");
  EXPECT_EQ(logs.Read(), "");
}

TEST(FileSource, TellsGenerationsApartWhoseWriterKeepsItsOffset) {
  Logs logs;
  const std::string zeros(100'000, '\0');
  logs.Append("app.log", zeros + "one\n");
  EXPECT_EQ(logs.Read(), "one\n");
  logs.Append("app.log.1", zeros + "one\ntwo\n");
  logs.Truncate("app.log");
  logs.Append("app.log", zeros + std::string(8, '\0') + "three\n");
  EXPECT_EQ(logs.Read(), "two\nthree\n");
}

TEST(FileSource, KeepsTheColumnsOfCsvThroughRotationUntilAnotherHeaderComes) {
  Logs logs;
  logs.flow.format = Format::kCsv;
  logs.Append("app.log", "a,b\n");
  EXPECT_EQ(logs.Read(), "");
  logs.Append("app.log.1", "a,b\n");
  logs.Truncate("app.log");
  EXPECT_EQ(logs.Read(), "");
  logs.Kill();
  logs.Append("app.log", "1,2\n");
  EXPECT_EQ(logs.Read(), "{\"a\":\"1\",\"b\":\"2\"}\n");
  logs.Rename("app.log", "app.log.2");
  logs.Append("app.log", "c;a\n3;4\n");
  EXPECT_EQ(logs.Read(), "{\"c\":\"3\",\"a\":\"4\"}\n");
}

TEST(FileSource, RefusesThePositionOfAnotherSource) {
  EXPECT_EQ(OpenFiles({{}, "journal s=1", false, {}}, SimulatedClock()).status().code(), Code::kInvalidArgument);
}

TEST(CollectedPatterns, MatchAsInHadoopAlsoAfterRotation) {
  for (const std::string suffix : {"", ".1"}) {
    const tusk::testing::TemporaryFolder folder;
    for (const char* name : java_answers::kFileNames) std::ofstream(folder.path() + "/" + name + suffix) << "x";
    for (const auto& row : java_answers::kGlobs) {
      std::multiset<std::string> paths;
      for (const auto& file :
           ListFiles({folder.path() + "/" + row.pattern}, [](const Status& warning) { ADD_FAILURE() << warning; }))
        paths.insert(LiveName(file.path));
      EXPECT_EQ(java_answers::Answer(paths), row.names) << row.pattern;
    }
  }
}

}  // namespace
}  // namespace tusk::collect
