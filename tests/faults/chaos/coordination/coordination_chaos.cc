// Three coordinators while they are killed, paused, cut off from each other and short of disk, and clients that write down every
// answer; each round's history must keep what the service promises (tests/faults/linearizability/judgement.h).
//
// usage: coordination_chaos [--rounds N] [--seed S] [--clients N] [--table FILE]
//        coordination_chaos --check FILE
//
// Prints the seed of each round; `coordination_chaos --rounds 1 --seed S` repeats that round's plan. The history of a round that
// failed is kept, and --check judges it again. Exit code 0: no promise was broken.
//
// Half of the faults strike the leader (faults.h). A failure names the operation that no order explains.
#include <atomic>
#include <cstdio>
#include <cstdlib>
#include <ctime>
#include <fstream>
#include <memory>
#include <sstream>
#include <thread>

#include "common/base/random.h"
#include "common/base/time_text.h"
#include "common/base/try.h"
#include "common/cli/flags.h"
#include "common/observe/logging.h"
#include "tests/faults/chaos/coordination/faults.h"
#include "tests/faults/chaos/coordination/members.h"
#include "tests/faults/chaos/coordination/znode_client.h"
#include "tests/faults/linearizability/judgement.h"
#include "tests/harness/eventually.h"
#include "tests/harness/temporary_folder.h"

namespace tusk::chaos {
namespace {

using Clock = std::chrono::steady_clock;
using History = std::vector<linearizability::Operation>;

constexpr std::chrono::milliseconds kPeace{300};        // behind the last fault
constexpr std::chrono::seconds kElectionPatience{120};  // no vote counts while the machine's disk takes seconds to sync it
constexpr std::chrono::seconds kPatience{2};
constexpr int32_t kSessionMs = 10'000;

double Seconds(Clock::time_point begin, Clock::time_point end) { return std::chrono::duration<double>(end - begin).count(); }

struct Flags {
  int rounds = 20;
  uint64_t seed = 0;
  int clients = 24;
  std::string table, check;
};

struct Figures {
  std::array<uint64_t, kFaultNames.size()> faults{};
  uint64_t changes = 0, synced_reads = 0, plain_reads = 0, bursts = 0, unanswered = 0, sessions = 0, znodes = 0;
  uint64_t operations() const { return changes + synced_reads + plain_reads + bursts; }
  void Add(const History& history) {
    for (const auto& operation : history) {
      ++(!IsRead(operation.call) ? changes : operation.plain ? plain_reads : synced_reads);
      unanswered += operation.end == linearizability::kNever ? 1 : 0;
    }
  }
  std::string FaultsByKind() const {
    std::string text;
    for (size_t kind = 0; kind < kFaultNames.size(); ++kind) {
      text += (kind == 0 ? "" : ", ") + std::string(kFaultNames[kind]) + " " + std::to_string(faults[kind]);
    }
    return text;
  }
  std::string Operations() const {
    return std::to_string(operations()) + ": " + std::to_string(changes) + " changes, " + std::to_string(synced_reads) +
           " reads behind a sync, " + std::to_string(plain_reads) + " plain reads, " + std::to_string(bursts) +
           " changes in bursts";
  }
};

Status JudgeHistory(const History& history, uint64_t* znodes) {
  const linearizability::Judgement judgement = linearizability::Judge(history);
  *znodes += judgement.znodes;
  if (judgement.wrong) return Corruption(*judgement.wrong);
  if (judgement.undecided > 0)
    return Internal(std::to_string(judgement.undecided) + " znodes have too many open operations to be judged");
  return OkStatus();
}

class Run {
 public:
  explicit Run(const Flags& flags)
      : flags_(flags), first_seed_(flags.seed != 0 ? flags.seed : SecureRandom64() >> 1), members_(folder_.path()) {}

  int All() {
    std::printf("coordination_chaos: %d rounds, seed %llu, %d clients\n", flags_.rounds,
                static_cast<unsigned long long>(first_seed_), flags_.clients);
    if (const Status started = members_.Start(); !started.ok()) return Fail(started, first_seed_);
    Random seeds(first_seed_);
    const auto begin = Clock::now();
    for (round_ = 1; round_ <= flags_.rounds; ++round_) {
      const uint64_t seed = round_ == 1 ? first_seed_ : seeds() >> 1;
      if (const Status done = Round(seed); !done.ok()) return Fail(done, seed);
    }
    std::printf(
        "coordination_chaos: %d rounds in %.0f s; faults: %s\n  operations %s; %llu changes had no answer, %llu sessions\n"
        "  %llu znodes judged, promises broken: 0\n",
        flags_.rounds, Seconds(begin, Clock::now()), figures_.FaultsByKind().c_str(), figures_.Operations().c_str(),
        static_cast<unsigned long long>(figures_.unanswered), static_cast<unsigned long long>(figures_.sessions),
        static_cast<unsigned long long>(figures_.znodes));
    WriteTable();
    return 0;
  }

 private:
  int Fail(const Status& status, uint64_t seed) const {
    std::printf("FAILED: %s\nrepeat its plan with: coordination_chaos --rounds 1 --seed %llu\nlogs and history: %s\n",
                status.ToString().c_str(), static_cast<unsigned long long>(seed), folder_.path().c_str());
    ::setenv("TUSK_KEEP_TEST_DIRS", "1", 1);
    return 1;
  }

  Status Round(uint64_t seed) {
    const std::vector<Fault> faults = PlanFaults(seed, members_.possible());
    std::string told;
    for (const Fault& fault : faults) {
      ++figures_.faults[static_cast<size_t>(fault.kind)];
      told += (told.empty() ? "" : ", ") + fault.ToString();
    }
    std::printf("round %d, seed %llu: %s\n", round_, static_cast<unsigned long long>(seed), told.c_str());
    std::fflush(stdout);
    ClientOptions options{
        .servers = {}, .prefix = "/r" + std::to_string(round_) + "-", .znodes = flags_.clients / 2 + 1, .epoch = Clock::now()};
    for (int member = 0; member < kMembers; ++member) options.servers.push_back(members_.client_endpoint(member));
    std::vector<std::unique_ptr<ZnodeClient>> clients;
    for (int i = 0; i < flags_.clients; ++i)
      clients.push_back(std::make_unique<ZnodeClient>(options, i, seed + static_cast<uint64_t>(i)));
    std::atomic<bool> stop{false};
    std::vector<std::thread> threads;
    for (const auto& client : clients) threads.emplace_back([&stop, &client] { client->Run(stop); });
    const Status carried = members_.Carry(faults);
    std::this_thread::sleep_for(kPeace);
    stop = true;
    for (std::thread& thread : threads) thread.join();
    TUSK_TRY(carried);
    const auto judging = Clock::now();

    History history;
    for (const auto& client : clients) {
      history.insert(history.end(), client->history().begin(), client->history().end());
      figures_.bursts += client->sent_in_bursts();
      figures_.sessions += client->sessions();
    }
    figures_.Add(history);
    if (const Status judged = JudgeHistory(history, &figures_.znodes); !judged.ok()) {
      std::ofstream file(folder_.path() + "/history");
      for (const auto& operation : history) file << ToLine(operation) << '\n';
      return judged;
    }
    TUSK_TRY(CheckBursts(clients));
    std::printf("  %zu operations in %.1f s, judged in %.1f s\n", history.size(), Seconds(options.epoch, judging),
                Seconds(judging, Clock::now()));
    return OkStatus();
  }

  Status CheckBursts(const std::vector<std::unique_ptr<ZnodeClient>>& clients) const {
    Status checked;
    // Whoever was struck last may still be electing a leader.
    testing::Eventually(
        [&] {
          coordination::ClientChannel channel(kPatience);
          checked = channel.Connect(members_.client_endpoint(round_ % kMembers), kSessionMs);
          for (size_t i = 0; i < clients.size() && checked.ok(); ++i) checked = clients[i]->CheckBursts(channel);
          // What is not deleted for want of a connection may stay.
          for (size_t i = 0; i < clients.size() && checked.ok(); ++i) {
            if (!clients[i]->DeleteBursts(channel).ok()) break;
          }
          return checked.ok() || checked.code() == Code::kCorruption;
        },
        kElectionPatience);
    return checked;
  }

  void WriteTable() const {
    if (flags_.table.empty()) return;
    const std::string date = TimeText(std::time(nullptr) * int64_t{1000}, "%Y-%m-%d");
    std::ofstream(flags_.table, std::ios::app)
        << "| " << date << " | `coordination_chaos --rounds " << flags_.rounds << " --seed " << first_seed_ << " --clients "
        << flags_.clients << "` | " << figures_.FaultsByKind() << " | " << figures_.Operations() << " | " << figures_.unanswered
        << " | " << figures_.znodes << " | 0 |\n";
  }

  const Flags flags_;
  const uint64_t first_seed_;
  const testing::TemporaryFolder folder_;
  Members members_;
  int round_ = 0;
  Figures figures_;
};

int CheckFile(const std::string& path) {
  std::ifstream file(path);
  std::stringstream text;
  text << file.rdbuf();
  const auto history = linearizability::ParseHistory(text.str());
  uint64_t znodes = 0;
  const Status judged = history.ok() ? JudgeHistory(*history, &znodes) : history.status();
  std::printf("%s: %s\n", path.c_str(),
              judged.ok() ? (std::to_string(znodes) + " znodes, no promise broken").c_str() : judged.ToString().c_str());
  return judged.ok() ? 0 : 1;
}

}  // namespace
}  // namespace tusk::chaos

int main(int argc, char** argv) {
  tusk::chaos::Flags flags;
  tusk::cli::Flags line("Strikes a group of coordinators and checks what their clients were answered.", "coordination_chaos");
  line.Add("--rounds", flags.rounds, "Rounds");
  line.Add("--seed", flags.seed, "Of the first round; 0: random, printed");
  line.Add("--clients", flags.clients, "Threads, each with a session");
  line.Add("--table", flags.table, "Append a row with the figures to this file");
  line.Add("--check", flags.check, "Judge the history in this file, and do nothing else");
  if (const auto code = line.Parse(argc, argv)) return *code;
  if (!flags.check.empty()) return tusk::chaos::CheckFile(flags.check);
  tusk::observe::InitLogging({.component = "coordination_chaos"});
  return tusk::chaos::Run(flags).All();
}
