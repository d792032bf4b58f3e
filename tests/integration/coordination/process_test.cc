// Three `tusk coordinator` processes as an operator has them: killed, damaged, started again.
#include <gtest/gtest.h>
#include <signal.h>
#include <spawn.h>
#include <sys/wait.h>

#include <filesystem>

#include "coordination/client/client.h"
#include "coordination/client/client_channel.h"
#include "coordination/client/native_client.h"
#include "coordination/server/backup.h"
#include "coordination/server/digest_check.h"
#include "tests/harness/eventually.h"
#include "tests/harness/loopback.h"
#include "tests/harness/temporary_folder.h"

extern char** environ;  // NOLINT: POSIX

namespace tusk::coordination {
namespace {

using testing::Eventually;

class CoordinatorProcesses : public ::testing::Test {
 protected:
  static constexpr int kCount = 3;
  ~CoordinatorProcesses() override {
    for (int i = 0; i < kCount; ++i) Kill(i);
  }
  static std::string Host(int i) { return testing::LoopbackHost(static_cast<size_t>(i)); }
  std::string FolderOf(int i) { return folder_.path() + "/" + std::to_string(i); }
  static std::string Clients(int i) { return Host(i) + ":2181"; }

  void Start(int i) {
    const std::string tusk = std::filesystem::read_symlink("/proc/self/exe").parent_path() / "tusk";
    std::string members;
    for (int other = 0; other < kCount; ++other) members += (other == 0 ? "" : ",") + Host(other) + ":2888";
    std::vector<std::string> arguments = {tusk, "coordinator", "--set", "coordination.min_session_timeout=" + shortest_session_};
    for (const std::string& setting :
         {"coordination.dir=" + FolderOf(i), "coordination.members=" + members, "coordination.address=" + Host(i) + ":2888",
          "coordination.client_address=" + Clients(i), "coordination.http_address=" + Host(i) + ":50081",
          std::string("coordination.log_segment=1m")}) {
      arguments.insert(arguments.end(), {"--set", setting});
    }
    std::vector<char*> raw;
    for (std::string& argument : arguments) raw.push_back(argument.data());
    raw.push_back(nullptr);
    ASSERT_EQ(::posix_spawn(&processes_[i], raw[0], nullptr, nullptr, raw.data(), environ), 0);
  }
  void Pause(int i) {
    ASSERT_EQ(::kill(processes_[i], SIGSTOP), 0);
    ASSERT_EQ(::waitpid(processes_[i], nullptr, WUNTRACED), processes_[i]) << "until the last of its threads stands still";
  }
  void GoOn(int i) { ASSERT_EQ(::kill(processes_[i], SIGCONT), 0); }
  void Kill(int i) {
    if (processes_[i] <= 0) return;
    ::kill(processes_[i], SIGKILL);
    ::waitpid(processes_[i], nullptr, 0);
    processes_[i] = 0;
  }
  // Written through this server, as soon as it takes it.
  bool Create(int at, const std::string& path) {
    return Eventually([&] {
      auto client = Client::Connect({.servers = Clients(at)});
      if (!client.ok()) return false;
      const Status made = (*client)->Create(path, std::string(1000, 'x')).status();
      return made.ok() || made.code() == Code::kAlreadyExists;
    });
  }

  // In the state of a member that does not run, but not in the log.
  void CreateSecretly(const std::string& folder, const std::string& path) {
    storage::Disk& disk = storage::Disk::Posix();
    const std::string copy = folder_.path() + "/copy", backup = folder_.path() + "/backup";
    const auto index = BackUpFolder(disk, folder, backup);
    ASSERT_TRUE(index.ok()) << index.status();
    ASSERT_EQ(disk.CreateDirectories(copy), OkStatus());
    ASSERT_EQ(disk.Rename(backup, TreeMachine::PathOf(copy, *index)), OkStatus());
    LoopThread loop("secret");
    WorkerPool pool({.name = "secret-io", .threads = 1, .queue_limit = 8});
    const auto machine = TreeMachine::Open(disk, pool, copy);
    ASSERT_TRUE(machine.ok()) << machine.status();
    const Operation create = ToCreate(path, "", CreateMode::kPersistent);
    Command command;
    command.operations = {create};
    ByteWriter bytes;
    Encode(command, &bytes);
    const auto text = std::as_bytes(std::span(bytes.view()));
    const raft::Entry entry{.index = *index,
                            .term = (*machine)->NewestSnapshot()->term,
                            .payload = std::make_shared<const std::vector<std::byte>>(text.begin(), text.end())};
    (*machine)->Apply({&entry, 1});
    ASSERT_EQ(loop.RunBlocking((*machine)->SaveAs(TreeMachine::PathOf(folder + "/snapshots", *index))), OkStatus());
  }

  // What a line prints, in which $COORD is `tusk coord` at the first server.
  static std::string Shell(const std::string& line) {
    const std::string tusk = std::filesystem::read_symlink("/proc/self/exe").parent_path() / "tusk";
    ::setenv("COORD", (tusk + " coord --server " + Clients(0)).c_str(), 1);
    FILE* const pipe = ::popen(("{ " + line + "; } 2>&1").c_str(), "r");
    std::string text;
    for (int c = std::fgetc(pipe); c != EOF; c = std::fgetc(pipe)) text.push_back(static_cast<char>(c));
    const int status = ::pclose(pipe);
    return status == 0 ? text : text + "exit " + std::to_string(WEXITSTATUS(status));
  }

  // What a server answers to some text on a port of its.
  static std::string Say(int to, int port, const std::string& text) {
    const std::string address = "/dev/tcp/" + Host(to) + "/" + std::to_string(port);
    return Shell("timeout 5 bash -c 'exec 3<>" + address + " && printf \"" + text + "\" >&3 && cat <&3'");
  }

  testing::TemporaryFolder folder_;
  std::string shortest_session_ = "4s";
  pid_t processes_[kCount] = {};
};

TEST_F(CoordinatorProcesses, AKilledMemberWithADamagedLogTakesPartAgainWhenTheOthersHaveFilledIt) {
  for (int i = 0; i < kCount; ++i) Start(i);
  for (int i = 0; i < 20; ++i) ASSERT_TRUE(Create(0, "/n" + std::to_string(i)));
  Kill(2);
  std::string segment;
  for (const auto& file : std::filesystem::directory_iterator(FolderOf(2) + "/log")) {
    if (file.path().extension() == ".seg") segment = file.path();
  }
  const auto file = storage::Disk::Posix().Open(segment, storage::OpenMode::kReadWrite);
  ASSERT_TRUE(file.ok()) << file.status();
  std::array<std::byte, 1> held{};
  ASSERT_EQ(storage::ReadExactly(**file, 8'000, held), OkStatus());
  ASSERT_NE(held[0], std::byte{0}) << segment << " has nothing there to be damaged";
  ASSERT_EQ((*file)->WriteAt(8'000, std::as_bytes(std::span("damage"))), OkStatus());
  Start(2);
  ASSERT_TRUE(Create(2, "/repaired"));
  ASSERT_TRUE(Eventually([&] { return !std::filesystem::exists(FolderOf(2) + "/repair"); })) << "the others have not filled it";
  Kill(0);
  ASSERT_TRUE(Create(2, "/after")) << "two of three are a majority again";
  auto client = Client::Connect({.servers = Clients(2)});
  ASSERT_TRUE(client.ok()) << client.status();
  EXPECT_EQ((*client)->Children("/")->size(), 23u) << "20 nodes, two more, and ZooKeeper's own";
}

TEST_F(CoordinatorProcesses, AMemberWithAnotherStateThanTheOthersEndsAndTakesTheirs) {
  for (int i = 0; i < kCount; ++i) Start(i);
  for (int i = 0; i < kCount; ++i) ASSERT_TRUE(Create(i, "/n"));  // the last has joined before it is killed
  Kill(2);
  ASSERT_NO_FATAL_FAILURE(CreateSecretly(FolderOf(2), "/wrong"));
  Start(2);
  auto client = NativeClient::Connect({.members = Host(0) + ":2888"});
  ASSERT_TRUE(client.ok()) << client.status();
  constexpr int kWrites = 2 * DigestCheck::kInterval;
  std::atomic<int> done = 0;
  for (int i = 0; i < kWrites; ++i) {
    const std::string data = std::to_string(i);
    const Operation write = ToSet("/n", data);
    (*client)->Change(std::span(&write, 1), [&](const Result<Changed>& changed) { done += changed.ok() ? 1 : kWrites; });
  }
  ASSERT_TRUE(Eventually([&] { return done >= kWrites; }));
  ASSERT_EQ(done, kWrites);
  ASSERT_TRUE(Eventually([&] { return ::waitpid(processes_[2], nullptr, WNOHANG) == processes_[2]; })) << "it goes on";
  Start(2);
  ASSERT_TRUE(Create(2, "/repaired"));
  auto there = Client::Connect({.servers = Clients(2)});
  ASSERT_TRUE(there.ok()) << there.status();
  EXPECT_EQ((*there)->Get("/n")->data, std::to_string(kWrites - 1));
  EXPECT_EQ((*there)->Get("/wrong").status().code(), Code::kNotFound);
}

// Else its clients would believe in locks that the majority has given to others.
TEST_F(CoordinatorProcesses, AServerThatHearsNoMajorityLetsItsClientsGoAndServesNobody) {
  for (int i = 0; i < kCount; ++i) Start(i);
  ASSERT_TRUE(Create(0, "/n"));
  EXPECT_NE(Say(0, 2181, "srvr").find("\nMode: "), std::string::npos);
  ClientChannel client;
  ASSERT_EQ(client.Connect(*net::ParseEndpoint(Clients(0)), 4'000), OkStatus());
  for (const int other : {1, 2}) Pause(other);
  EXPECT_TRUE(Eventually([&] { return !client.Ask(OpCode::kPing, [](JuteWriter&) {}).ok(); }, std::chrono::seconds(4)))
      << "it is answered after the majority may have ended its session";
  EXPECT_EQ(Say(0, 2181, "srvr"), "This ZooKeeper instance is not currently serving requests\n");
  EXPECT_EQ(Say(0, 2181, "isro"), "null");
  const std::string ready = Say(0, 50081, "GET /readyz HTTP/1.0\\r\\n\\r\\n");
  EXPECT_NE(ready.find(" 503 "), std::string::npos) << ready;
  EXPECT_FALSE(ClientChannel().Connect(*net::ParseEndpoint(Clients(0)), 4'000).ok());
  for (const int other : {1, 2}) GoOn(other);
  EXPECT_TRUE(Create(0, "/after"));
  EXPECT_NE(Say(0, 2181, "srvr").find("\nMode: "), std::string::npos);
}

TEST_F(CoordinatorProcesses, APausedServerServesNoStaleReads) {
  shortest_session_ = "2s";
  for (int i = 0; i < kCount; ++i) Start(i);
  for (int i = 0; i < kCount; ++i) ASSERT_TRUE(Create(i, "/n"));
  ClientChannel client;
  ASSERT_EQ(client.Connect(*net::ParseEndpoint(Clients(0)), 2'000), OkStatus());
  ASSERT_TRUE(client.Ask(OpCode::kCreate, [](JuteWriter& out) { FillCreate(out, "/lock", "", 1); }).ok());
  Pause(0);
  client.Add(OpCode::kExists, [](JuteWriter& out) {
    out.Text("/lock");
    out.Bool(false);
  });
  ASSERT_EQ(client.Flush(), OkStatus());
  EXPECT_TRUE(Eventually([&] {
    auto other = Client::Connect({.servers = Clients(1)});
    return other.ok() && (*other)->Exists("/lock").ok() && !*(*other)->Exists("/lock");
  })) << "the majority goes on";
  GoOn(0);
  EXPECT_FALSE(client.Next().ok()) << "its client is told of a lock that it has lost";
  EXPECT_TRUE(Create(0, "/after"));
}

TEST_F(CoordinatorProcesses, TheShellLocksElectsAndSaysWhy) {
  for (int i = 0; i < kCount; ++i) Start(i);
  ASSERT_TRUE(Create(0, "/n"));
  const std::string held =
      Shell(R"($COORD lock /locks/a --name me -- sh -c '$COORD set --fence "$TUSK_FENCE" /n mine && $COORD why /locks/a')");
  EXPECT_NE(held.find("is held since"), std::string::npos) << held;
  EXPECT_NE(held.find("(me); epoch "), std::string::npos) << held;
  EXPECT_EQ(Shell("$COORD get /n"), "mine");
  EXPECT_EQ(Shell("${COORD%% *} coord lock --server " + Clients(1) + " /locks/a -- echo got"), "got\n") << "no setting is needed";
  const std::string late = Shell("$COORD set --fence /locks/a@1 /n late");
  EXPECT_NE(late.find("the lock /locks/a is not held with epoch 1 any more"), std::string::npos) << late;
  EXPECT_EQ(Shell("$COORD get /n"), "mine");
  const std::string why = Shell("$COORD why /locks/a");
  EXPECT_NE(why.find("nobody holds /locks/a\n"), std::string::npos) << why;
  EXPECT_NE(why.find("released it"), std::string::npos) << why;
  EXPECT_NE(why.find("coordinators that led:\n"), std::string::npos) << why;
  EXPECT_EQ(Shell("$COORD elect /office --name first -- $COORD elect /office"), "first\n");
  EXPECT_EQ(Shell("$COORD lock /locks/a -- sh -c 'exit 7'"), "exit 7");
  // Whoever ends the command that holds a lock ends all that it guards.
  EXPECT_EQ(Shell("$COORD lock /locks/a -- sh -c 'sleep 600 & echo $! >" + folder_.path() +
                  "/guarded; wait' & "
                  "while ! grep -q . " +
                  folder_.path() +
                  "/guarded; do sleep 0.05; done 2>/dev/null; "
                  "kill $!; wait $!; echo $?; ps -o stat= -p $(cat " +
                  folder_.path() + "/guarded) | grep -v Z"),
            "143\nexit 1");
  EXPECT_EQ(Shell("head -c 5000000 /dev/zero | $COORD create /large --file - && $COORD get /large | wc -c"), "/large\n5000000\n");
  const std::string log = Shell(R"($COORD lock /locks/log -- sh -c '$COORD log /log --fence "$TUSK_FENCE" --append one two'
    $COORD log /log --from 1; $COORD log /log --append late --fence /locks/log@1)");
  EXPECT_TRUE(log.starts_with("0\n1\n1  two\n")) << log;
  EXPECT_NE(log.find("the lock /locks/log is not held with epoch 1 any more"), std::string::npos) << log;
  // Whose office is taken away ends its command and stands again.
  const std::string again = Shell("f=" + folder_.path() + R"(/runs; export f
    $COORD elect /again -- sh -c 'echo >>$f; [ $(wc -l <$f) = 2 ] || exec sleep 30' &
    until [ -s $f ]; do sleep 0.1; done
    $COORD delete /again/$($COORD ls /again)
    wait $! && wc -l <$f)");
  EXPECT_NE(again.find("standing again\n2\n"), std::string::npos) << again;
  const std::string since = Shell("f=" + folder_.path() + R"(/since
    $COORD watch -r --since 0 /office >$f &
    for i in $(seq 300); do grep -qs 'deleted   /office/lock-' $f && break; sleep 0.1; done
    kill $!; cat $f)");
  EXPECT_TRUE(since.starts_with("created   /office  ")) << since;
  EXPECT_NE(since.find("deleted   /office/lock-"), std::string::npos) << since;
}

}  // namespace
}  // namespace tusk::coordination
