// Commands that are broken off: by Ctrl-C, by a reader that goes, by a local disk that takes no more. Nothing half written stays.
#include <gtest/gtest.h>
#include <sys/wait.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>

#include "tests/harness/process_cluster.h"

namespace tusk::testing {
namespace {

class BrokenOff : public ::testing::Test {
 protected:
  static void SetUpTestSuite() {
    auto started = ProcessCluster::Start({.nodes = 1, .settings = {{"dfs.lease_soft_limit", "1s"}}});
    ASSERT_TRUE(started.ok()) << started.status();
    cluster_ = std::move(*started);
    std::ofstream(Local("big")) << std::string(20 << 20, 'b');
    ASSERT_EQ(cluster_->Run("tusk", {"dfs", "-put", Local("big"), "/big"}).exit_code, 0);
  }
  static void TearDownTestSuite() { cluster_.reset(); }
  void SetUp() override { ASSERT_NE(cluster_, nullptr); }

  // The exit code of a line of bash, in which `tusk` is the program of this build.
  static int Bash(const std::string& line) {
    const std::string script = Local("script");
    std::ofstream(script) << "export TUSK_CONF='" << cluster_->config_file() << "' PATH='" << BinDirectory() << "':$PATH\ncd '"
                          << cluster_->directory() << "'\n"
                          << line << "\n";
    const int status = std::system(("bash '" + script + "'").c_str());
    return WIFEXITED(status) ? WEXITSTATUS(status) : -1;
  }
  static std::string Local(const std::string& name) { return cluster_->directory() + "/" + name; }
  static std::string Text(const std::string& name) {
    std::ifstream in(Local(name));
    return {std::istreambuf_iterator<char>(in), {}};
  }
  static std::string List(const std::string& path) { return cluster_->Run("tusk", {"dfs", "-ls", "-C", path}).output; }

  static inline std::unique_ptr<ProcessCluster> cluster_;
};

TEST_F(BrokenOff, AnUploadByCtrlCLeavesNothing) {
  // The first bytes are there, and the program waits for more, when the signal comes.
  EXPECT_EQ(Bash("mkfifo in\n"  // bash has what runs in the background ignore the signal
                 "env --default-signal=INT tusk dfs -put - /typed < in 2> err & put=$!\n"
                 "exec 3> in; echo begun >&3\n"
                 "until [[ $(tusk dfs -ls -C /) == *_COPYING_* ]]; do :; done\n"  // `grep` is an example program here
                 "kill -INT $put; wait $put; code=$?; exec 3>&-; exit $code"),
            130);
  EXPECT_EQ(Text("err"), "put: interrupted; files that were not copied whole are not there\n");
  EXPECT_EQ(List("/").find("typed"), std::string::npos) << List("/");
}

TEST_F(BrokenOff, WhatAKilledUploadLeavesIsDeletedByTheNextOne) {
  EXPECT_EQ(Bash("mkfifo first\n"
                 "tusk dfs -put - /killed < first & put=$!\n"
                 "exec 3> first; echo begun >&3\n"
                 "until [[ $(tusk dfs -ls -C /) == *killed*_COPYING_* ]]; do :; done\n"
                 "kill -KILL $put; wait $put; exec 3>&-\n"
                 "until echo whole | tusk dfs -put -f - /killed && [[ $(tusk dfs -ls -C /) != *killed*_COPYING_* ]]; do :; done"),
            0);
  EXPECT_EQ(cluster_->Run("tusk", {"dfs", "-cat", "/killed"}).output, "whole\n");
}

TEST_F(BrokenOff, AReaderThatGoesEndsTheCommandWithoutAWord) {
  EXPECT_EQ(Bash("tusk dfs -cat /big 2> err | head -c 1 > /dev/null; exit ${PIPESTATUS[0]}"), 141);
  EXPECT_EQ(Text("err"), "");
  EXPECT_EQ(Bash("trap '' PIPE\ntusk dfs -cat /big /big 2> err | head -c 1 > /dev/null; exit ${PIPESTATUS[0]}"), 141)
      << "where the signal is ignored";
  EXPECT_EQ(Text("err"), "");
  EXPECT_EQ(Bash("tusk dfs -cat /big > /dev/full 2> err"), 1);
  EXPECT_NE(Text("err").find("standard output cannot be written"), std::string::npos) << Text("err");
}

TEST_F(BrokenOff, ADownloadThatFindsNoRoomLeavesNoHalfFile) {
  EXPECT_EQ(Bash("mkdir small; trap '' XFSZ; ulimit -f 1000; tusk dfs -get /big small/big 2> err"), 1);
  EXPECT_NE(Text("err").find("small/big"), std::string::npos) << Text("err");
  EXPECT_TRUE(std::filesystem::is_empty(Local("small")));
}

}  // namespace
}  // namespace tusk::testing
