// `tusk net test`: latency, and many connections at once, to a daemon of this cluster or to an address that is named.
#include <algorithm>
#include <cstdio>
#include <thread>

#include "cluster/net/ask.h"
#include "cluster/net/commands.h"
#include "cluster/net/connect_all.h"
#include "cluster/net/reach.h"
#include "common/base/json_writer.h"
#include "common/cli/command_line.h"
#include "common/cli/duration_flag.h"

namespace tusk::cluster {
namespace {

constexpr std::chrono::milliseconds kOneTimeout{5'000};
constexpr std::chrono::milliseconds kManyTimeout{10'000};
constexpr int kOneByOne = 5;
constexpr size_t kGroup = 100;
constexpr double kTooManyFail = 0.1;

struct TestFlags {
  std::string target;
  int connections = 1'000;
  int pause_ms = 1'000;
  bool json = false;
};

// An address as it is, else the pages of the daemon of this name; by default the NameNode's.
Result<net::Endpoint> FindTarget(const config::Config& config, const std::string& target) {
  if (target.find(':') != std::string::npos) return net::ParseEndpoint(target);
  std::string names;
  for (const Member& member : FindMembers(config, kAnswerTimeout)) {
    if (member.name == target || (member.name == member.node && member.role == target)) return member.PagesEndpoint();
    names += (names.empty() ? "" : ", ") + member.name;
  }
  return NotFound("this cluster has no daemon \"" + target + "\"; it has " + names + "; or write HOST:PORT");
}

int Test(const config::Config& config, const TestFlags& flags) {
  const auto target = FindTarget(config, flags.target);
  if (!target.ok()) return cli::Fail("tusk net test", target.status());
  std::vector<double> latencies;
  std::string failure;
  for (int i = 0; i < kOneByOne; ++i) {
    if (i > 0) std::this_thread::sleep_for(std::chrono::milliseconds(flags.pause_ms));
    const ConnectOutcome outcome = ConnectAll({*target}, kOneTimeout).front();
    if (outcome.kind == ConnectOutcome::Kind::kOpen) latencies.push_back(outcome.ms);
    const std::string why = WhyNot(outcome);
    if (!why.empty()) failure = why;
    if (!flags.json && why.empty()) std::printf("%s: %.3f ms\n", target->ToString().c_str(), outcome.ms);
    if (!flags.json && !why.empty()) std::printf("%s: %s\n", target->ToString().c_str(), why.c_str());
    std::fflush(stdout);
    if (latencies.empty() && i > 0) break;  // it will not come to life
  }
  if (latencies.empty())
    return cli::Fail("tusk net test", Unavailable("cannot connect to " + target->ToString() + ": " + failure));
  size_t succeeded = 0, tried = 0;
  std::vector<double> many;
  for (size_t left = static_cast<size_t>(flags.connections); left > 0; left -= std::min(left, kGroup)) {
    for (const ConnectOutcome& outcome : ConnectAll(std::vector(std::min(left, kGroup), *target), kManyTimeout)) {
      ++tried;
      if (outcome.kind != ConnectOutcome::Kind::kOpen) {
        failure = WhyNot(outcome);
        continue;
      }
      ++succeeded;
      many.push_back(outcome.ms);
    }
  }
  const double failed = static_cast<double>(tried - succeeded) / static_cast<double>(std::max<size_t>(1, tried));
  const auto [median, p99] = MedianAndP99(latencies);
  const auto [many_median, many_p99] = MedianAndP99(many);
  if (flags.json) {
    std::printf("%s\n", JsonObject("target", target->ToString(), "one_by_one", latencies.size(), "median_ms", median,
                                   "connections", tried, "succeeded", succeeded, "failed", tried - succeeded, "success_ratio",
                                   1 - failed, "many_median_ms", many_median, "many_p99_ms", many_p99, "error", failure)
                            .c_str());
  } else if (tried > 0) {
    std::printf("%zu connections, %zu at once: %zu succeeded (%.1f %%), %zu failed; median %.2f ms, 99th percentile %.2f ms%s\n",
                tried, std::min(tried, kGroup), succeeded, 100 * (1 - failed), tried - succeeded, many_median, many_p99,
                failure.empty() ? "" : ("; " + failure).c_str());
  }
  if (failed <= kTooManyFail) return cli::kExitOk;
  std::fprintf(stderr,
               "tusk net test: more than a tenth of the connections to %s failed; see `tusk net check` and `tusk net tune`\n",
               target->ToString().c_str());
  return cli::kExitFindings;
}

}  // namespace

void AddNetTest(CLI::App& net, NetCommand* command) {
  const auto flags = std::make_shared<TestFlags>();
  flags->target = "namenode";
  CLI::App* const test = net.add_subcommand("test", "Latency of one port, and of many connections at once");
  test->add_option("target", flags->target, "A daemon (node2/datanode), or an address: HOST:PORT")->capture_default_str();
  test->add_option("-n,--connections", flags->connections, "How many, a hundred at a time")
      ->capture_default_str()
      ->check(CLI::Range(0, 1'000));
  cli::AddDuration(*test, "--pause", flags->pause_ms, cli::kInMilliseconds,
                   "The time between the first five, which are made one by one")
      ->capture_default_str()
      ->check(CLI::Range(0, 60'000));
  test->add_flag("--json", flags->json, "For programs");
  test->footer(
      "Exit code 4 if more than a tenth fail, 3 if nobody answers.\nExamples:\n  tusk net test node2/datanode\n  tusk net test "
      "10.0.0.7:9866 -n 500");
  test->callback([command, flags] { command->run = [command, flags] { return Test(command->config, *flags); }; });
}

}  // namespace tusk::cluster
