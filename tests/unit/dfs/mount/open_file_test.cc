#include "dfs/mount/open_file.h"

#include <gtest/gtest.h>

#include <thread>
#include <vector>

#include "tests/harness/fake_file_system.h"

namespace tusk::dfs::mount {
namespace {

class Descriptors : public ::testing::Test {
 protected:
  Descriptors() { fs_->Put("/a", "abc"); }
  std::shared_ptr<FileWriter> Writer() {
    const InodeId file = fs_->Stat("/a")->inode;
    return writers_.Join(file, std::make_shared<FileWriter>(fs_, file, nullptr));
  }
  static Status Write(OpenFile& file, uint64_t offset, std::string_view text) {
    return file.Write("/a", offset, std::as_bytes(std::span(text)));
  }
  std::string Read(OpenFile& file, uint64_t offset, size_t size) {
    std::string out(size, '\0');
    const auto count = file.Read(writers_, "/a", offset, std::as_writable_bytes(std::span(out)));
    if (!count.ok()) return count.status().ToString();
    out.resize(*count);
    return out;
  }
  const std::shared_ptr<tusk::testing::FakeFileSystem> fs_ = std::make_shared<tusk::testing::FakeFileSystem>();
  Writers writers_;
};

TEST_F(Descriptors, OfOneFileShareItsWriter) {
  OpenFile one(fs_, Writer(), false), other(fs_, Writer(), true);
  ASSERT_TRUE(Write(one, 3, "d").ok());
  ASSERT_TRUE(Write(other, 0, "e").ok()) << "appending, wherever the program thinks the end is";
  ASSERT_TRUE(one.writer()->Close().ok());
  EXPECT_EQ(fs_->Get("/a"), "abcde");
}

TEST_F(Descriptors, AReaderSeesWhatAnotherDescriptorHasWritten) {
  OpenFile reader(fs_, nullptr, false), writer(fs_, Writer(), false);
  ASSERT_TRUE(reader.OpenToRead(writers_, "/a").ok());
  EXPECT_EQ(Read(reader, 0, 10), "abc");
  ASSERT_TRUE(Write(writer, 3, "def").ok());
  EXPECT_EQ(Read(reader, 3, 10), "def");
  EXPECT_EQ(Read(writer, 1, 10), "bcdef") << "it reads too";
  EXPECT_EQ(Write(reader, 6, "x").code(), Code::kPermissionDenied);
}

TEST_F(Descriptors, AReaderSeesAFileThatWasCutAndWrittenAnew) {
  OpenFile reader(fs_, nullptr, false), writer(fs_, Writer(), false);
  ASSERT_TRUE(reader.OpenToRead(writers_, "/a").ok());
  EXPECT_EQ(Read(reader, 0, 10), "abc");
  ASSERT_TRUE(writer.writer()->Truncate("/a", 0).ok());
  writers_.NoteCut();
  ASSERT_TRUE(Write(writer, 0, "xyz").ok());
  EXPECT_EQ(Read(reader, 0, 3), "xyz");
}

TEST_F(Descriptors, AReaderKeepsAFileWhosePathAnotherOneTook) {
  OpenFile reader(fs_, nullptr, false);
  ASSERT_TRUE(reader.OpenToRead(writers_, "/a").ok());
  ASSERT_TRUE(fs_->Delete("/a", false).ok());
  fs_->Put("/a", "another, and longer");
  writers_.NoteCut();  // so that it looks at once
  EXPECT_EQ(Read(reader, 0, 10), "abc");
  EXPECT_EQ(Read(reader, 1, 10), "bc");
}

TEST_F(Descriptors, ReadingJumpsAnywhere) {
  fs_->Put("/a", "0123456789");
  OpenFile file(fs_, nullptr, false);
  ASSERT_TRUE(file.OpenToRead(writers_, "/a").ok());
  EXPECT_EQ(Read(file, 0, 3) + Read(file, 3, 3) + Read(file, 8, 5) + Read(file, 6, 1) + Read(file, 20, 1), "012345896");
}

std::string Numbered(size_t bytes) {
  std::string text;
  while (text.size() < bytes) text += std::to_string(text.size()) + " ";
  return text;
}

TEST_F(Descriptors, ALongReadAfterAJumpHasTheRightBytesUpToTheEnd) {
  constexpr size_t kStep = OpenFile::kStreamAgainAfterBytes / 2;
  const std::string text = Numbered(6 * kStep);
  fs_->Put("/a", text);
  OpenFile file(fs_, nullptr, false);
  ASSERT_TRUE(file.OpenToRead(writers_, "/a").ok());
  for (const size_t begin : {kStep + 7, size_t{3}, 5 * kStep}) {
    std::string read;
    for (size_t step = 0; step < 8; ++step) read += Read(file, begin + step * kStep, kStep);
    EXPECT_TRUE(read == text.substr(begin)) << "from " << begin;
  }
}

TEST_F(Descriptors, OverlappingRequestsOfAReadAheadEachGetTheirOwnBytes) {
  constexpr size_t kStep = 32 << 10;
  const std::string text = Numbered(4 * OpenFile::kStreamAgainAfterBytes);
  fs_->Put("/a", text);
  OpenFile file(fs_, nullptr, false);
  ASSERT_TRUE(file.OpenToRead(writers_, "/a").ok());
  std::atomic<size_t> next{0};
  std::vector<std::jthread> threads(3);
  for (std::jthread& thread : threads) {
    thread = std::jthread([&] {
      for (size_t at = next.fetch_add(kStep); at < text.size(); at = next.fetch_add(kStep))
        EXPECT_TRUE(Read(file, at, kStep) == text.substr(at, kStep)) << "at " << at;
    });
  }
}

TEST_F(Descriptors, AWriterIsForgottenWithItsLastDescriptor) {
  { OpenFile file(fs_, Writer(), false); }
  EXPECT_TRUE(writers_.empty());
  EXPECT_EQ(writers_.Find(fs_->Stat("/a")->inode), nullptr);
}

}  // namespace
}  // namespace tusk::dfs::mount
