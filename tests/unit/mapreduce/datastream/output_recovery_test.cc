// Each record reaches its files exactly once, whoever else writes to their directory or takes them away. Where that cannot be
// known, the stream stops, as Flink's FileSink does when it misses an in-progress file.
#include <gmock/gmock.h>

#include "mapreduce/datastream/checkpoint/log_files.h"
#include "mapreduce/datastream/checkpoint/savepoint.h"
#include "tests/unit/mapreduce/datastream/driven_stream.h"

namespace tusk::stream {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::UnorderedElementsAre;

Define CopyLinesTo(const OutputSpec& output, const std::string& input = "/in") {
  return [=](Environment& env) { env.From(LinesOf(env, input)).To(output); };
}

class OutputRecovery : public ::testing::Test, public DrivenStream {
 protected:
  // Commits and writes one line, whose delivery the log does not record yet.
  Status Write(const std::string& line) {
    fs->Put("/in/" + line, line + "\n");
    return Step(1);
  }
  // Leaves the file "a\nb\n", of which the log knows only that the first line has arrived.
  void CrashAfterTwoLines() {
    ASSERT_EQ(Start(copy), OkStatus());
    ASSERT_EQ(Write("a"), OkStatus());
    ASSERT_EQ(Write("b"), OkStatus());
    driver.reset();
    part = fs->List("/out")->front().path;
  }
  void MoveOutput() { ASSERT_EQ(fs->Rename("/out", "/moved", dfs::Existing::kRefuse), OkStatus()); }
  void Replace(const std::string& path, const std::string& bytes) {
    ASSERT_EQ(files.Delete(path), OkStatus());
    fs->Put(path, bytes);
  }
  // Gives the log the form of earlier releases, and the output this content under their name for it.
  void ConvertToEarlierRelease(const std::string& content) {
    std::string log;
    const auto convert = [&](LogRecord& record) {
      if (auto* commit = std::get_if<LogCommit>(&record)) {
        commit->file_owner = 0;
        if (!commit->outputs.empty()) part = "/out/part-" + std::to_string(commit->outputs[0].node) + "-0";
      }
      if (!std::holds_alternative<LogFilesSynced>(record)) AppendRecord(record, &log);
      return OkStatus();
    };
    ASSERT_EQ(ReadLog(&files, "/stream/log/1", convert).status(), OkStatus());
    Replace("/stream/log/1", log);
    ASSERT_EQ(fs->Delete("/out", true).status(), OkStatus());
    fs->Put(part, content);
  }
  Status Resume(const Define& define) {
    fs->Put("/in/z", "z\n");
    return DrivenStream::Run(define);
  }

  const Define copy = CopyLinesTo(TextFiles("/out"));
  std::string part;
};

TEST_F(OutputRecovery, TwoStreamsShareADirectory) {
  DrivenStream west{.fs = fs, .options = {.folder = "/west"}};
  ASSERT_EQ(Start(copy), OkStatus());
  ASSERT_EQ(west.Start(CopyLinesTo(TextFiles("/out"), "/west-in")), OkStatus());
  ASSERT_EQ(Write("east"), OkStatus());
  fs->Put("/west-in/1", "west-1000\n");
  ASSERT_EQ(west.Step(), OkStatus());
  ASSERT_EQ(Resume(copy), OkStatus());
  EXPECT_THAT(LinesIn(), UnorderedElementsAre("east", "west-1000", "z"));
}

TEST_F(OutputRecovery, AStreamFromASavepointLeavesTheOriginalItsFile) {
  ASSERT_EQ(Start(copy), OkStatus());
  ASSERT_EQ(Write("a"), OkStatus());
  ASSERT_EQ(WriteSavepoint(&files, "/stream", "/kept").status(), OkStatus());
  ASSERT_EQ(BeginFromSavepoint(&files, "/kept", "/twin", group->operators(), LostState::kRefused), OkStatus());
  DrivenStream twin{.fs = fs, .options = {.folder = "/twin"}};
  ASSERT_EQ(twin.Start(copy), OkStatus());
  ASSERT_EQ(Write("b"), OkStatus());
  ASSERT_EQ(twin.Step(), OkStatus());
  EXPECT_THAT(LinesIn(), ElementsAre("a", "b", "b"));
}

TEST_F(OutputRecovery, OutputMayBeMovedAfterAStop) {
  ASSERT_EQ(Start(copy), OkStatus());
  ASSERT_EQ(Write("a"), OkStatus());
  ASSERT_EQ(driver->Close(), OkStatus());
  MoveOutput();
  ASSERT_EQ(Resume(copy), OkStatus());
  EXPECT_THAT(LinesIn(), ElementsAre("z"));
}

TEST_F(OutputRecovery, AClosedFileMayBeMovedBeforeACrash) {
  ASSERT_EQ(Start(CopyLinesTo(TextFiles("/out", {.bytes = 1}))), OkStatus());
  ASSERT_EQ(Write("a"), OkStatus());
  ASSERT_EQ(Step(1), OkStatus());
  ASSERT_FALSE(fs->List("/out")->front().under_construction);
  MoveOutput();
  ASSERT_EQ(Resume(copy), OkStatus());
  EXPECT_THAT(LinesIn(), ElementsAre("z"));
}

TEST_F(OutputRecovery, IsRememberedByDriversThatCommitNothing) {
  CrashAfterTwoLines();
  ASSERT_EQ(Start(copy), OkStatus());
  MoveOutput();
  for (int start = 0; start < 3; ++start) ASSERT_EQ(Start(copy), OkStatus());
}

TEST_F(OutputRecovery, CompletesAFileInTheDirectoryThatItWasCommittedFor) {
  CrashAfterTwoLines();
  Replace(part, "a\n");
  ASSERT_EQ(Resume(CopyLinesTo(TextFiles("/tuesday"))), OkStatus());
  EXPECT_THAT(LinesIn(), ElementsAre("a", "b"));
  EXPECT_THAT(LinesIn("/tuesday"), ElementsAre("z"));
}

TEST_F(OutputRecovery, FollowsADirectoryThatWasRenamed) {
  CrashAfterTwoLines();
  MoveOutput();
  ASSERT_EQ(Resume(CopyLinesTo(TextFiles("/moved"))), OkStatus());
  EXPECT_THAT(LinesIn("/moved"), ElementsAre("a", "b", "z"));
}

TEST_F(OutputRecovery, WritesToTheNewDirectoryWhatTheOldOneRefused) {
  ASSERT_EQ(Start(copy), OkStatus());
  fs->SetFault([](std::string_view, const std::string& path) {
    return path.starts_with("/out") ? Status(Code::kPermissionDenied, path) : OkStatus();
  });
  ASSERT_EQ(Write("a").code(), Code::kPermissionDenied);
  ASSERT_EQ(Resume(CopyLinesTo(TextFiles("/allowed"))), OkStatus());
  EXPECT_THAT(LinesIn("/allowed"), ElementsAre("a", "z"));
}

TEST_F(OutputRecovery, StopsAtAnUnfinishedFileThatIsGoneUntilAnEmptyOneReplacesIt) {
  CrashAfterTwoLines();
  MoveOutput();
  EXPECT_THAT(Start(copy).message(), HasSubstr(part + ", which is gone"));
  fs->Put(part, "");
  ASSERT_EQ(Resume(copy), OkStatus());
  EXPECT_THAT(LinesIn(), ElementsAre("b", "z"));
}

TEST_F(OutputRecovery, DoesNotTakeOtherBytesForItsOwn) {
  CrashAfterTwoLines();
  for (const char* content : {"a\nx\n", "a\nx", "a"}) {
    Replace(part, content);
    EXPECT_THAT(Start(copy).message(), HasSubstr("other contents"));
    EXPECT_FALSE(*IsAllOutputDelivered(&files, "/stream"));
    EXPECT_EQ(fs->Get(part), content);
  }
}

TEST_F(OutputRecovery, DoesNotGiveRecordsToAnotherKindOfSink) {
  options.make_receiver = MakeSinkFactory("copy");
  ASSERT_EQ(Start(CopyLinesTo(StandardOutput())), OkStatus());
  ASSERT_EQ(Write("a"), OkStatus());
  EXPECT_THAT(Start(copy).message(), HasSubstr("another kind of sink"));
  options.lost_state = LostState::kDropped;
  ASSERT_EQ(Resume(copy), OkStatus());
  EXPECT_THAT(LinesIn(), ElementsAre("z"));
}

TEST_F(OutputRecovery, CompletesAFileOfAnEarlierRelease) {
  CrashAfterTwoLines();
  ConvertToEarlierRelease("a\nb");
  ASSERT_EQ(Resume(copy), OkStatus());
  EXPECT_EQ(fs->Get(part), "a\nb\n");
  EXPECT_THAT(LinesIn(), ElementsAre("a", "b", "z"));
}

TEST_F(OutputRecovery, DoesNotRepeatTheOnlyBatchOfAnEarlierReleaseWhoseOutputWasMoved) {
  ASSERT_EQ(Start(copy), OkStatus());
  ASSERT_EQ(Write("a"), OkStatus());
  ASSERT_EQ(driver->Close(), OkStatus());
  ConvertToEarlierRelease("a\n");
  MoveOutput();
  ASSERT_EQ(Resume(copy), OkStatus());
  EXPECT_THAT(LinesIn(), ElementsAre("z"));
}

TEST_F(OutputRecovery, AReaderOfClosedFilesGetsWhatIsWrittenAfterARestart) {
  DrivenStream reader{.fs = fs, .options = {.folder = "/reader"}};
  ASSERT_EQ(reader.Start(CopyLinesTo(TextFiles("/read"), "/out")), OkStatus());
  for (const char* line : {"a", "b"}) {
    ASSERT_EQ(Start(copy), OkStatus());
    ASSERT_EQ(Write(line), OkStatus());
    ASSERT_EQ(driver->Close(), OkStatus());
    ASSERT_EQ(reader.Step(), OkStatus());
  }
  EXPECT_THAT(LinesIn("/read"), ElementsAre("a", "b"));
}

}  // namespace
}  // namespace tusk::stream
