// Files as users have them: compressed, in other encodings, in subdirectories.
#include <gmock/gmock.h>

#include "common/compress/format.h"
#include "tests/unit/mapreduce/datastream/driven_stream.h"

namespace tusk::stream {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::UnorderedElementsAre;

Define CopyOf(const std::string& location, const FolderOptions& options = {}) {
  return [=](Environment& env) { env.From(LinesOf(env, location, options)).To(TextFiles("/out")); };
}

std::string Compressed(const compress::Format& format, std::string_view text) {
  return *compress::EncodeWhole(*format.encoder(), text);
}

void AppendTo(DrivenStream& stream, const std::string& path, std::string_view bytes) {
  const auto file = stream.fs->Append(path);
  ASSERT_TRUE(file.ok() && (*file)->Write(std::as_bytes(std::span(bytes))).ok() && (*file)->Close().ok());
}

TEST(FileLines, AreDecompressedAndResumeInTheMiddle) {
  std::string text;
  Lines lines;
  for (int i = 1; i <= 1000; ++i) text += lines.emplace_back(std::to_string(i) + std::string(i, '.')) + "\n";
  for (const compress::Format& format : compress::Formats()) {
    DrivenStream stream;
    stream.fs->Put("/in/app.log" + std::string(format.extension), Compressed(format, text));
    for (int run = 0; run < 4; ++run) ASSERT_TRUE(stream.Run(CopyOf("/in", {.once = true}), 1, 1, 300).ok()) << format.name;
    EXPECT_TRUE(stream.LinesIn() == lines) << format.name;
  }
}

TEST(FileLines, OfAnOpenFileAreNotLeftOutOfABoundedStream) {
  DrivenStream stream;
  const auto file = stream.fs->Create("/in/open", {});
  EXPECT_THAT(stream.Run(CopyOf("/in", {.once = true})).message(), HasSubstr("/in/open is still being written"));
}

TEST(FileLines, DoNotEndWhileTheirFileIsOpenForAnAppend) {
  DrivenStream stream;
  stream.fs->Put("/in/log", "a\nb\nhal");
  ASSERT_EQ(stream.Run(CopyOf("/in"), 1, 1, 1), OkStatus());
  const auto file = stream.fs->Append("/in/log").value();
  ASSERT_EQ(stream.Run(CopyOf("/in")), OkStatus());
  ASSERT_EQ(file->Write("f\n"), OkStatus());
  ASSERT_EQ(file->Close(), OkStatus());
  ASSERT_EQ(stream.Run(CopyOf("/in")), OkStatus());
  EXPECT_THAT(stream.LinesIn(), ElementsAre("a", "b", "half"));
}

TEST(FileLines, AreConvertedFromUtf16AndFromANamedEncoding) {
  using namespace std::string_literals;
  const std::string little = "\xFF\xFE\xE9\0\r\0\n\0\x0A\x4E"s, big = "\0b\0\n\0c\0\n"s;
  DrivenStream stream;
  stream.fs->Put("/in/little", little);
  stream.fs->Put("/in/big, gzip without its extension", Compressed(*compress::FormatNamed("gzip"), big));
  stream.fs->Put("/in/latin", "caf\xE9\n");
  stream.fs->Put("/in/one line", "\xEF\xBB\xBFmarked");
  for (int run = 0; run < 4; ++run) ASSERT_TRUE(stream.Run(CopyOf("/in"), 1, 1, 4).ok());
  EXPECT_THAT(stream.LinesIn(), UnorderedElementsAre("\u00e9", "\u4e0a", "b", "c", "caf\xE9", "marked"));
  DrivenStream latin;
  latin.fs->Put("/in/latin", "caf\xE9\n");
  EXPECT_THAT(latin.Run(CopyOf("/in", {.encoding = "klingon"})).message(), HasSubstr("klingon"));
  ASSERT_TRUE(latin.Run(CopyOf("/in", {.encoding = "latin-1"})).ok());
  EXPECT_THAT(latin.LinesIn(), ElementsAre("caf\u00e9"));
}

TEST(FileLines, FollowACompressedFileThatGetsAnotherMember) {
  const compress::Format& gzip = *compress::FormatNamed("gzip");
  DrivenStream stream;
  stream.fs->Put("/in/log.gz", Compressed(gzip, "one\ntw"));
  ASSERT_TRUE(stream.Start(CopyOf("/in", {.follow = true})).ok() && stream.Step().ok());
  AppendTo(stream, "/in/log.gz", Compressed(gzip, "o\n"));
  ASSERT_TRUE(stream.Step().ok());
  AppendTo(stream, "/in/log.gz", Compressed(gzip, "three\n"));
  ASSERT_TRUE(stream.Run(CopyOf("/in", {.follow = true})).ok());
  EXPECT_THAT(stream.LinesIn(), ElementsAre("one", "two", "three"));
}

TEST(FileLines, OfADamagedFileOrAnArchiveAreAnErrorThatNamesIt) {
  const std::string whole = Compressed(*compress::FormatNamed("gzip"), "one\ntwo\n");
  for (const std::string& bytes : {whole.substr(0, whole.size() - 6), std::string("PK\x03\x04 and so on\n")}) {
    DrivenStream stream;
    stream.fs->Put("/in/bad", bytes);
    const Status failed = stream.Run(CopyOf("/in"));
    EXPECT_EQ(failed.code(), Code::kInvalidArgument);
    EXPECT_THAT(failed.message(), HasSubstr("cannot read the lines of /in/bad"));
  }
}

TEST(FileSource, ReadsSubdirectoriesAndPatterns) {
  const auto lines_of = [](const std::string& location) {
    DrivenStream stream;
    for (const std::string name : {"a.log", "b.txt", "day=1/c.log", "day=2/deep/d.log", "_temporary/e.log", "day=2/.f.log"})
      stream.fs->Put("/in/" + name, name + "\n");
    EXPECT_TRUE(stream.fs->CreateSymlink("/in", "/in/day=1/loop", false).ok());
    const Status ran = stream.Run(CopyOf(location, {.once = true}));
    return ran.ok() ? stream.LinesIn() : Lines{ran.message()};
  };
  EXPECT_THAT(lines_of("/in"), UnorderedElementsAre("a.log", "b.txt", "day=1/c.log", "day=2/deep/d.log"));
  EXPECT_THAT(lines_of("/in/*.log"), ElementsAre("a.log"));
  EXPECT_THAT(lines_of("/in/{b*,day=[2-9]}"), UnorderedElementsAre("b.txt", "day=2/deep/d.log"));
  EXPECT_THAT(lines_of("/in/*/c.log"), ElementsAre("day=1/c.log"));
  EXPECT_THAT(lines_of("/in/**/*.log"), UnorderedElementsAre("a.log", "day=1/c.log", "day=2/deep/d.log"));
  EXPECT_THAT(lines_of("/in/day=2/**"), ElementsAre("day=2/deep/d.log"));
  EXPECT_THAT(lines_of("/in/*.csv"), ElementsAre("no file matches the pattern /in/*.csv"));
}

TEST(FileSource, ListsOnlyTheDirectoriesOfALargeTreeThatChange) {
  DrivenStream stream;
  for (int day = 0; day < 40; ++day) stream.fs->Put("/in/" + std::to_string(day) + "/log", "line\n");
  ASSERT_TRUE(stream.Start(CopyOf("/in")).ok() && stream.Step().ok());
  int listings = 0;
  stream.fs->SetFault([&](std::string_view operation, const std::string& path) {
    listings += operation == "list" && path.starts_with("/in") ? 1 : 0;
    return OkStatus();
  });
  stream.fs->Put("/in/7/more", "new\n");
  ASSERT_TRUE(stream.Step(1).ok());
  EXPECT_EQ(listings, 2);
  EXPECT_EQ(stream.LinesIn().size(), 41u);
}

TEST(FileSource, DoesNotReadAFileAgainThatWasMovedOrOpenedForAppending) {
  DrivenStream stream;
  stream.fs->Put("/in/log", "one\n");
  ASSERT_TRUE(stream.fs->Mkdirs("/in/old", true).ok());
  ASSERT_TRUE(stream.Start(CopyOf("/in")).ok() && stream.Step().ok());
  ASSERT_TRUE(stream.fs->Rename("/in/log", "/in/old/log", dfs::Existing::kMoveInto).ok());
  const auto file = stream.fs->Append("/in/old/log");
  ASSERT_TRUE(stream.Step().ok() && (*file)->Close().ok() && stream.Step().ok());
  EXPECT_THAT(stream.LinesIn(), ElementsAre("one"));
}

}  // namespace
}  // namespace tusk::stream
