#include "dfs/mount/file_writer.h"

#include <gtest/gtest.h>

#include "tests/harness/fake_file_system.h"

namespace tusk::dfs::mount {
namespace {

std::span<const std::byte> Bytes(std::string_view text) { return std::as_bytes(std::span(text)); }

class Writing : public ::testing::Test {
 protected:
  static std::shared_ptr<tusk::testing::FakeFileSystem> WithFile() {
    auto fs = std::make_shared<tusk::testing::FakeFileSystem>();
    fs->Put("/a", "abc");
    return fs;
  }
  const std::shared_ptr<tusk::testing::FakeFileSystem> fs_ = WithFile();
  FileWriter writer_{fs_, fs_->Stat("/a")->inode, nullptr};
};

TEST_F(Writing, GoesOnAtTheEndAndTellsItsLengthMeanwhile) {
  EXPECT_EQ(writer_.length(), std::nullopt);
  ASSERT_TRUE(writer_.Write("/a", 3, Bytes("de")).ok());
  ASSERT_TRUE(writer_.Write("/a", std::nullopt, Bytes("f")).ok());
  EXPECT_EQ(writer_.length(), 6);
  ASSERT_TRUE(writer_.Close().ok());
  EXPECT_EQ(writer_.length(), std::nullopt);
  EXPECT_EQ(fs_->Get("/a"), "abcdef");
}

TEST_F(Writing, BeforeTheEndIsRefusedAndTheFileStaysClosed) {
  EXPECT_EQ(writer_.Write("/a", 2, Bytes("x")).code(), Code::kUnimplemented);
  EXPECT_FALSE(fs_->Stat("/a")->under_construction);
  ASSERT_TRUE(writer_.Write("/a", 3, Bytes("x")).ok());
  EXPECT_EQ(writer_.Write("/a", 3, Bytes("y")).code(), Code::kUnimplemented);
  ASSERT_TRUE(writer_.Close().ok());
  EXPECT_EQ(fs_->Get("/a"), "abcx");
}

TEST_F(Writing, WhatIsLeftOutIsZeros) {
  ASSERT_TRUE(writer_.Write("/a", 5, Bytes("x")).ok());
  ASSERT_TRUE(writer_.Close().ok());
  EXPECT_EQ(fs_->Get("/a"), std::string("abc\0\0x", 6));
  EXPECT_EQ(writer_.Write("/a", FileWriter::kMaxZeros + 7, Bytes("x")).code(), Code::kResourceExhausted);
}

TEST_F(Writing, TruncatingCutsOrAddsZeros) {
  ASSERT_TRUE(writer_.Truncate("/a", 1).ok());
  EXPECT_EQ(fs_->Get("/a"), "a");
  ASSERT_TRUE(writer_.Truncate("/a", 3).ok());
  EXPECT_EQ(fs_->Get("/a"), std::string("a\0\0", 3));
  ASSERT_TRUE(writer_.Write("/a", 3, Bytes("bcd")).ok());
  ASSERT_TRUE(writer_.Truncate("/a", 4).ok());  // of what is still being written
  EXPECT_EQ(fs_->Get("/a"), std::string("a\0\0b", 4));
}

TEST_F(Writing, ANewFileStaysOpenUntilSomethingIsWritten) {
  auto out = fs_->Create("/new", {});
  ASSERT_TRUE(out.ok());
  FileWriter writer(fs_, fs_->Stat("/new")->inode, std::move(*out));
  ASSERT_TRUE(writer.Settle().ok());  // a shell closes its copy of the descriptor before the program begins
  EXPECT_TRUE(fs_->Stat("/new")->under_construction);
  ASSERT_TRUE(writer.Write("/new", 0, Bytes("x")).ok());
  ASSERT_TRUE(writer.Settle().ok());
  EXPECT_FALSE(fs_->Stat("/new")->under_construction);
  EXPECT_EQ(fs_->Get("/new"), "x");
}

TEST_F(Writing, AFailureToCloseIsToldOnce) {
  ASSERT_TRUE(writer_.Write("/a", 3, Bytes("d")).ok());
  fs_->SetFault([](std::string_view operation, const std::string&) { return operation == "close" ? IoError("no") : OkStatus(); });
  EXPECT_EQ(writer_.Settle().code(), Code::kIoError);
  EXPECT_TRUE(writer_.Close().ok());
}

TEST_F(Writing, DoesNotGoOnInAFileThatTookThePathLater) {
  ASSERT_TRUE(fs_->Rename("/a", "/a.1", Existing::kRefuse).ok());
  fs_->Put("/a", "new");
  EXPECT_EQ(writer_.Write("/a", std::nullopt, Bytes("d")).code(), Code::kAborted);
  EXPECT_EQ(fs_->Get("/a"), "new");
  EXPECT_FALSE(fs_->Stat("/a")->under_construction);
  ASSERT_TRUE(writer_.Write("/a.1", std::nullopt, Bytes("d")).ok());
  ASSERT_TRUE(writer_.Close().ok());
  EXPECT_EQ(fs_->Get("/a.1"), "abcd");
}

}  // namespace
}  // namespace tusk::dfs::mount
