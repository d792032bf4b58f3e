// `tusk net tune`: this machine's kernel settings beside what Tusk's load wants.
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <sstream>

#include "cluster/net/ask.h"
#include "cluster/net/commands.h"
#include "cluster/net/kernel_settings.h"
#include "common/base/json_writer.h"
#include "common/cli/command_line.h"
#include "common/observe/daemon_settings.h"

namespace tusk::cluster {
namespace {

constexpr char kTune[] = "tusk net tune";

struct TuneFlags {
  std::string folder = "/etc/sysctl.d";
  bool write = false, undo = false, json = false;
};

std::optional<std::string> ReadSetting(const std::string& name) {
  std::string path = "/proc/sys/" + name;
  std::replace(path.begin() + 10, path.end(), '.', '/');
  std::ifstream file(path);
  std::string value;
  return std::getline(file, value) || file.eof() ? std::optional(value) : std::nullopt;
}

int Undo(const std::string& path) {
  std::ifstream file(path);
  if (!file) {
    std::printf("there is no %s: nothing to undo\n", path.c_str());
    return cli::kExitOk;
  }
  std::ostringstream text;
  text << file.rdbuf();
  if (::unlink(path.c_str()) != 0) return cli::Fail(kTune, FromErrno(errno, "cannot remove " + path));
  std::printf("removed %s; the machine has the old values after its next start, or now with:\n", path.c_str());
  for (const auto& [name, value] : ValuesBefore(text.str())) std::printf("  sysctl -w %s=\"%s\"\n", name.c_str(), value.c_str());
  return cli::kExitOk;
}

int Write(const std::string& path, const std::vector<KernelSetting>& settings) {
  if (std::ranges::all_of(settings, &KernelSetting::fits)) {
    std::printf("nothing to write: every setting does\n");
    return cli::kExitOk;
  }
  if (std::filesystem::exists(path)) {
    return cli::Fail(kTune, AlreadyExists(path + " is there already; take it back with --undo, then write it again"));
  }
  std::ofstream file(path);
  file << SysctlFile(settings);
  file.close();
  if (!file) return cli::Fail(kTune, FromErrno(errno, "cannot write " + path + "; run it as root"));
  std::printf("wrote %s; it counts from the next start, or now with:\n  sysctl -p %s\n", path.c_str(), path.c_str());
  return cli::kExitOk;
}

int Tune(const config::Config& config, const TuneFlags& flags) {
  const std::string path = flags.folder + "/60-tusk.conf";
  if (flags.undo) return Undo(path);
  const KernelRequirements requirements{std::chrono::floor<std::chrono::seconds>(config.Get(observe::kKeepaliveTime)),
                                        std::chrono::floor<std::chrono::seconds>(config.Get(observe::kFinTimeout)),
                                        FindMembers(config, std::chrono::milliseconds(1'000))};
  const std::vector<KernelSetting> settings = CompareKernelSettings(ReadSetting, requirements);
  JsonLines json(flags.json ? &std::cout : nullptr);
  for (const KernelSetting& setting : settings) {
    const std::string found = !setting.found ? "(not here)" : setting.found->empty() ? "(none)" : *setting.found;
    if (json) {
      json.Next().Object("name", setting.name, "found", found, "wanted", setting.wanted, "fits", setting.fits, "why",
                         setting.why);
    } else {
      std::printf("%-6s %s = %s%s\n       %s\n", setting.fits ? "ok" : "change", setting.name.c_str(), found.c_str(),
                  setting.fits ? "" : (", wanted " + setting.wanted).c_str(), setting.why.c_str());
    }
  }
  if (flags.write) return Write(path, settings);
  if (std::ranges::all_of(settings, &KernelSetting::fits)) return cli::kExitOk;
  if (!json) std::printf("\nNothing was changed; --write puts these into %s.\n", path.c_str());
  return cli::kExitFindings;
}

}  // namespace

void AddNetTune(CLI::App& net, NetCommand* command) {
  const auto flags = std::make_shared<TuneFlags>();
  CLI::App* const tune =
      net.add_subcommand("tune", "This machine's kernel settings, and the recommended values; changes nothing by itself");
  auto* const write = tune->add_flag("--write", flags->write, "Write the settings that need a change into a file for sysctl");
  auto* const undo = tune->add_flag("--undo", flags->undo, "Remove this file, and say what was before")->excludes(write);
  tune->add_option("--folder", flags->folder, "Where the file 60-tusk.conf belongs")->capture_default_str();
  tune->add_flag("--json", flags->json, "For programs")->excludes(write)->excludes(undo);
  tune->footer(
      "Exit code 4 if a setting does not fit.\nExamples:\n  tusk net tune\n  sudo tusk net tune --write && sudo sysctl -p "
      "/etc/sysctl.d/60-tusk.conf");
  tune->callback([command, flags] { command->run = [command, flags] { return Tune(command->config, *flags); }; });
}

}  // namespace tusk::cluster
