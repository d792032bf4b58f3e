#include "mapreduce/client/run_binary.h"

#include <cstdio>

#include "common/cli/exit_code.h"
#include "common/process/spawn.h"
#include "mapreduce/client/setting_flags.h"

namespace tusk::mr {

std::vector<std::string> WordsFor(const std::string& binary, const std::vector<std::string>& arguments,
                                  const config::Config& config) {
  std::vector<std::string> words{binary};
  // Its settings stand before the binary's own arguments, which may say otherwise, but `replay ATTEMPT` has to be first.
  auto rest = arguments.begin();
  if (arguments.size() > 1 && arguments.front() == "replay") rest += 2;
  words.insert(words.end(), arguments.begin(), rest);
  const std::vector<std::string> settings = SettingFlagsFor(binary, config);
  words.insert(words.end(), settings.begin(), settings.end());
  words.insert(words.end(), rest, arguments.end());
  return words;
}

int RunBinary(const std::string& command, const std::string& binary, const std::vector<std::string>& arguments,
              const config::Config& config) {
  const std::vector<std::string> words = WordsFor(binary, arguments, config);
  std::fflush(stdout);
  return cli::Fail(command, process::ReplaceProcess(words, process::Lookup::kLikeShell, "the program " + binary));
}

}  // namespace tusk::mr
