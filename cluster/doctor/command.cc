#include "cluster/doctor/command.h"

#include <algorithm>
#include <cstdio>

#include "cluster/doctor/gather.h"
#include "common/base/clock.h"
#include "common/base/json_writer.h"
#include "common/base/units.h"
#include "common/cli/command_line.h"
#include "common/cli/duration_flag.h"

namespace tusk::cluster {

int RunDoctor(const std::vector<std::string>& arguments, const config::Config& config) {
  bool wants_json = false;
  int patience_ms = 800;
  CLI::App app(
      "Everything that is wrong with this cluster, worst first, each with its cause and the command to run.\n\n"
      "Exit code: 0 all was checked and nothing is wrong, 4 something is wrong or could not be checked, 3 no daemon answers. "
      "Advice alone is 0.",
      "tusk doctor");
  app.add_flag("--json", wants_json, "For programs");
  cli::AddDuration(app, "--patience", patience_ms, cli::kInMilliseconds, "How long to wait for a daemon's reply")
      ->capture_default_str()
      ->check(CLI::Range(10, 60'000));
  app.footer("Examples:\n  tusk doctor\n  tusk doctor --json | jq '.findings[] | select(.weight == \"critical\")'");
  if (const auto code = cli::Parse(app, arguments)) return *code;
  const TimePoint begin = Clock::System().Now();
  const ClusterFacts facts = Gather(config, std::chrono::milliseconds(patience_ms));
  const std::vector<Finding> findings = Diagnose(facts);
  const auto answering = static_cast<uint64_t>(std::ranges::count_if(facts.daemons, &DaemonFacts::answers));
  const Duration took = Clock::System().Now() - begin;
  if (wants_json) {
    std::printf("%s\n", JsonObject([&](JsonWriter& json) {
                          json.Add("healthy", !AnyWrong(findings), "daemons", facts.daemons.size(), "answering", answering);
                          json.Add("milliseconds", std::chrono::duration_cast<std::chrono::milliseconds>(took).count());
                          json.Add("findings", RawJson{FindingsJson(findings)});
                        }).c_str());
  } else {
    const std::string all =
        std::to_string(answering) + " of " + Count(facts.daemons.size(), "daemon") + " answered in " + FormatDuration(took);
    std::printf("%s\n%s%s.\n", FindingsText(findings, "Nothing is wrong.").c_str(), DescribeLeaders(facts).c_str(), all.c_str());
  }
  if (answering == 0) return cli::kExitUnreachable;
  return AnyWrong(findings) ? cli::kExitFindings : cli::kExitOk;
}

}  // namespace tusk::cluster
