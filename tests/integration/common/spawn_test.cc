#include "common/process/spawn.h"

#include <fcntl.h>
#include <gtest/gtest.h>
#include <signal.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include <fstream>
#include <thread>

#include "common/net/local_socket.h"
#include "common/process/exit_status.h"
#include "common/process/shell_command.h"

namespace tusk::process {
namespace {

// A file in memory, which children inherit unless they are told otherwise.
net::Descriptor MemoryFile() { return net::Descriptor(::memfd_create("spawn_test", 0)); }
std::string PathOf(const net::Descriptor& file) { return "/proc/self/fd/" + std::to_string(file.fd()); }
std::string ContentOf(const net::Descriptor& file) {
  std::ifstream in(PathOf(file));
  return {std::istreambuf_iterator<char>(in), {}};
}

std::vector<std::string> Script(const std::string& text) { return {"/bin/sh", "-c", text}; }
ExitStatus RunToEnd(const SpawnOptions& options) { return Wait(Spawn(options).value()).value(); }

std::string OutputOf(SpawnOptions options) {
  const net::Descriptor output = MemoryFile();
  options.descriptors.push_back({STDOUT_FILENO, output.fd()});
  EXPECT_TRUE(RunToEnd(options).succeeded());
  return ContentOf(output);
}

TEST(Spawn, PassesArgumentsEnvironmentAndDirectory) {
  EXPECT_EQ(OutputOf({.arguments = {"printf", "[%s]", "a b", "", "$HOME"}, .lookup = Lookup::kLikeShell}), "[a b][][$HOME]");
  EXPECT_EQ(OutputOf({.arguments = {"/usr/bin/env"}, .environment = std::vector<std::string>{"A=1"}}), "A=1\n");
  EXPECT_EQ(OutputOf({.arguments = {"name", "-c", "echo $0; pwd -P"}, .program = "/bin/sh", .directory = "/proc"}),
            "name\n/proc\n");
}

TEST(Spawn, ReportsTheErrnoOfTheChildAndReapsIt) {
  SpawnFailure failure;
  const auto missing =
      Spawn({.arguments = {"/no/such/program"}, .description = "the mapper", .close_other_descriptors = true}, &failure);
  EXPECT_EQ(missing.status().code(), Code::kNotFound);
  EXPECT_TRUE(missing.status().message().starts_with("cannot run the mapper")) << missing.status();
  EXPECT_TRUE(failure.in_child);
  EXPECT_EQ(failure.error, ENOENT);
  EXPECT_EQ(Spawn({.arguments = {"/bin/true"}, .directory = "/dev/null"}).status().code(), Code::kNotADirectory);
  EXPECT_FALSE(Spawn({.arguments = {"/bin/true"}, .descriptors = {{STDIN_FILENO, -1}}}).ok());
  EXPECT_EQ(::waitpid(-1, nullptr, WNOHANG), -1);
}

TEST(Spawn, RunsAScriptWithoutAnInterpreterLineOnlyLikeAShell) {
  const net::Descriptor written = MemoryFile();
  std::ofstream(PathOf(written)) << "echo $1\n";
  const net::Descriptor script(::open(PathOf(written).c_str(), O_RDONLY));
  SpawnFailure failure;
  EXPECT_FALSE(Spawn({.arguments = {PathOf(script)}}, &failure).ok());
  EXPECT_EQ(failure.error, ENOEXEC);
  EXPECT_EQ(OutputOf({.arguments = {PathOf(script), "word"}, .lookup = Lookup::kLikeShell}), "word\n");
}

TEST(Spawn, SwapsDescriptorsWhoseNumbersOverlap) {
  const net::Descriptor first = MemoryFile(), second = MemoryFile();
  RunToEnd({.arguments = Script("echo 1 >" + PathOf(first) + "; echo 2 >" + PathOf(second)),
            .descriptors = {{first.fd(), second.fd()}, {second.fd(), first.fd()}}});
  EXPECT_EQ(ContentOf(first), "2\n");
  EXPECT_EQ(ContentOf(second), "1\n");
}

TEST(Spawn, ClosesOtherDescriptorsBelowAndAboveTheTargets) {
  const net::Descriptor low = MemoryFile(), high(::fcntl(low.fd(), F_DUPFD, 100));
  const auto list =
      Script("for f in " + PathOf(low) + " /proc/self/fd/50 " + PathOf(high) + "; do test -e $f; printf $?; done; cat");
  const std::vector<DescriptorMapping> descriptors = {{STDIN_FILENO, kNullInput}, {50, low.fd()}};
  EXPECT_EQ(OutputOf({.arguments = list, .descriptors = descriptors}), "000");
  EXPECT_EQ(OutputOf({.arguments = list, .descriptors = descriptors, .close_other_descriptors = true}), "101");
}

TEST(Spawn, ResetsSignalsAndTheCoreLimitOnRequest) {
  const auto pipe_before = ::signal(SIGPIPE, SIG_IGN), user_before = ::signal(SIGUSR1, SIG_IGN);
  EXPECT_TRUE(RunToEnd({.arguments = Script("kill -PIPE $$")}).succeeded());
  EXPECT_EQ(RunToEnd({.arguments = Script("kill -USR1 $$; kill -PIPE $$"), .reset_signals = SignalReset::kSigpipe}).signal,
            SIGPIPE);
  EXPECT_EQ(RunToEnd({.arguments = Script("kill -USR1 $$"), .reset_signals = SignalReset::kAll}).signal, SIGUSR1);
  ::signal(SIGPIPE, pipe_before);
  ::signal(SIGUSR1, user_before);
  EXPECT_EQ(OutputOf({.arguments = Script("ulimit -Hc"), .disable_core_dumps = true}), "0\n");
}

TEST(Spawn, UnblocksSignalsOnRequest) {
  sigset_t blocked, before;
  sigemptyset(&blocked);
  sigaddset(&blocked, SIGHUP);
  ::pthread_sigmask(SIG_SETMASK, &blocked, &before);
  const std::vector<std::string> show = {"/bin/grep", "SigBlk", "/proc/self/status"};
  EXPECT_EQ(OutputOf({.arguments = show}), "SigBlk:\t0000000000000001\n");
  EXPECT_EQ(OutputOf({.arguments = show, .unblock_signals = true}), "SigBlk:\t0000000000000000\n");
  ::pthread_sigmask(SIG_SETMASK, &before, nullptr);
}

TEST(Spawn, KillsTheLeaderOfANewGroupWhenItsThreadEnds) {
  pid_t pid = 0;
  std::thread([&] {
    pid = Spawn({.arguments = {"/bin/sleep", "60"}, .new_process_group = true, .kill_with_parent = true}).value();
    EXPECT_EQ(::getpgid(pid), pid);
  }).join();
  EXPECT_EQ(Wait(pid).value().signal, SIGKILL);
}

// Enters /proc, or fails with EPERM.
class DirectoryConfinement final : public Confinement {
 public:
  explicit DirectoryConfinement(bool fails) : fails_(fails) {}
  pid_t Fork() const override { return ::fork(); }
  const char* Enter() const override {
    errno = EPERM;
    return !fails_ && ::chdir("/proc") == 0 ? nullptr : "changing the directory";
  }
  bool hides_parent() const override { return false; }

 private:
  const bool fails_;
};

TEST(Spawn, ConfinesTheChildBeforeItResolvesPathsOrDoesNotRunIt) {
  const DirectoryConfinement working(false), failing(true);
  EXPECT_EQ(OutputOf({.arguments = Script("pwd -P"), .directory = "sys", .confinement = &working}), "/proc/sys\n");
  SpawnFailure failure;
  EXPECT_EQ(Spawn({.arguments = {"/bin/true"}, .confinement = &failing}, &failure).status().code(), Code::kPermissionDenied);
  EXPECT_STREQ(failure.confinement_step, "changing the directory");
}

TEST(ReplaceProcess, ReturnsOnlyIfItFails) {
  EXPECT_EQ(ReplaceProcess({"/no/such/program"}, Lookup::kExactPath, "it").code(), Code::kNotFound);
  EXPECT_EXIT((void)ReplaceProcess({"sh", "-c", "exit 7"}, Lookup::kLikeShell, "sh"), ::testing::ExitedWithCode(7), "");
}

TEST(ExitStatus, DescribesCodesAndSignals) {
  const ExitStatus exited = RunToEnd({.arguments = Script("exit 3")}), killed = RunToEnd({.arguments = Script("kill -KILL $$")});
  EXPECT_EQ(exited.Describe(), "exited with code 3");
  EXPECT_EQ(exited.shell_code(), 3);
  EXPECT_EQ(killed.Describe(), "was killed by signal 9 (SIGKILL)");
  EXPECT_EQ(killed.shell_code(), 137);
  EXPECT_FALSE(killed.succeeded());
  EXPECT_FALSE(Wait(::getpid()).ok());
}

TEST(ShellCommand, PassesQuotedTextUnchanged) {
  const std::string text = "it's \"$HOME\" `id` \\ *;\n'";
  FILE* const pipe = OpenShellPipe("printf %s " + QuoteForShell(text), PipeDirection::kFromCommand);
  ASSERT_NE(pipe, nullptr);
  std::string output(100, '\0');
  output.resize(std::fread(output.data(), 1, output.size(), pipe));
  EXPECT_TRUE(CloseShellPipe(pipe));
  EXPECT_EQ(output, text);
}

TEST(ShellCommand, SaysWhetherTheCommandSucceeded) {
  EXPECT_TRUE(RunShellCommand("true"));
  EXPECT_FALSE(RunShellCommand("exit 1"));
  FILE* const pipe = OpenShellPipe("! grep -q word", PipeDirection::kToCommand);
  ASSERT_NE(pipe, nullptr);
  std::fputs("word\n", pipe);
  EXPECT_FALSE(CloseShellPipe(pipe));
}

}  // namespace
}  // namespace tusk::process
