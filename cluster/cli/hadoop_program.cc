#include "cluster/cli/hadoop_program.h"

#include <algorithm>
#include <array>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <functional>

#include "cluster/cli/hadoop_commands.h"
#include "cluster/cli/hadoop_files.h"
#include "cluster/cli/tusk.h"
#include "common/base/version.h"
#include "common/cli/exit_code.h"
#include "common/process/installation.h"

namespace tusk::cluster {
namespace {

// The Hadoop whose commands these are: tools read it to know which flags there are.
constexpr char kLikeHadoop[] = "3.4.1";

void PrintVersion() {
  std::printf("Hadoop %s\nThese are the commands of Tusk %s, which do what those of this Hadoop do; Apache Hadoop is not here.\n",
              kLikeHadoop, std::string(Version()).c_str());
}

const char* Environment(const char* name) {
  const char* value = std::getenv(name);
  return value != nullptr && *value != '\0' ? value : nullptr;
}

// Fails if the words submit a program of the directory `examples` that is missing.
Status CheckExampleExists(const std::vector<std::string>& words, const std::filesystem::path& examples, bool is_installed) {
  constexpr std::array<std::string_view, 2> kSubmitWords{"job", "submit"};
  // Clang 14, which builds the fuzz targets, cannot compile std::ranges::search.
  const auto word = std::default_searcher(std::begin(kSubmitWords), std::end(kSubmitWords))(words.begin(), words.end()).second;
  if (word == words.end()) return OkStatus();
  const std::filesystem::path example = *word;
  std::error_code unreadable;
  if (example.parent_path() != examples || std::filesystem::exists(example, unreadable)) return OkStatus();
  const std::string name = example.filename();
  if (!is_installed) return process::FindTuskProgram(name).status();
  return NotFound("the example " + name + " is not in " + examples.string() + "; install the package tusk-dev, or the archive");
}

}  // namespace

int RunHadoop(std::string_view program, const std::vector<std::string>& arguments) {
  std::error_code unreadable;
  const std::filesystem::path programs = std::filesystem::read_symlink("/proc/self/exe", unreadable).parent_path();
  const std::filesystem::path installed = programs.parent_path() / "lib/tusk/examples";
  const bool is_installed = std::filesystem::exists(installed, unreadable);
  const std::filesystem::path examples = is_installed ? installed : programs;
  auto call = TranslateHadoopCommand(program, arguments, examples);
  if (!call.ok()) return cli::Fail(program, call.status());
  if (const Status found = CheckExampleExists(call->words, examples, is_installed); !found.ok()) return cli::Fail(program, found);
  const std::string command = call->words.empty() ? "" : call->words.front();
  if (command == "version") return PrintVersion(), cli::kExitOk;
  if (command == "classpath") {
    std::fprintf(stderr, "%s classpath: Tusk has no Java classes, so it is empty; see the setting java.class_path\n",
                 std::string(program).c_str());
    return std::printf("\n"), cli::kExitOk;
  }
  // Children, job binaries among them, see what is set here; what Tusk's own variables say stays.
  if (const char* user = Environment("HADOOP_USER_NAME")) ::setenv("TUSK_DFS_USER", user, 0);
  ::setenv("TUSK_JOB_REPORT", "hadoop", 0);
  const char* usual = Environment("TUSK_CONF") == nullptr ? Environment("HADOOP_CONF_DIR") : nullptr;
  const bool named = !call->configuration.empty();
  const std::filesystem::path folder = named ? call->configuration : usual != nullptr ? usual : "";
  if (named && command == "java") ::setenv("HADOOP_CONF_DIR", folder.c_str(), 1);
  if (folder.empty()) return RunTusk(call->words);
  if (std::filesystem::exists(folder / "tusk.toml", unreadable)) {
    ::setenv("TUSK_CONF", (folder / "tusk.toml").c_str(), 1);
    return RunTusk(call->words);
  }
  const std::vector<std::string> files = HadoopFilesIn(folder);
  if (named && files.empty()) {
    return cli::Fail(
        program, NotFound("--config " + folder.string() + " has neither tusk.toml nor core-site.xml; name the folder of one"));
  }
  return RunTusk(call->words, files);
}

}  // namespace tusk::cluster
