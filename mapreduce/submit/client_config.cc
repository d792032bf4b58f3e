#include "mapreduce/submit/client_config.h"

#include <cstdio>

#include "common/cli/exit_code.h"
#include "common/config/usual_file.h"
#include "common/observe/settings.h"
#include "common/security/use_security.h"
#include "dfs/protocol/nameservice.h"
#include "dfs/protocol/settings.h"
#include "mapreduce/protocol/settings.h"

namespace tusk::mr {

std::optional<config::Config> LoadClientConfig(const std::string& program, const std::string& file,
                                               const std::vector<std::string>& sets,
                                               std::span<const config::SettingInfo* const> more) {
  config::Config::Sources sources;
  sources.file = file.empty() ? config::UsualFile() : file;
  for (const std::string& set : sets) {
    const size_t equals = set.find('=');
    if (equals == std::string::npos) {
      std::fprintf(stderr, "%s: --set wants section.key=value, not %s\n", program.c_str(), set.c_str());
      return std::nullopt;
    }
    sources.flags.emplace_back(set.substr(0, equals), set.substr(equals + 1));
  }
  // The cluster's file also has sections of daemons that a client does not know.
  sources.allow_unknown_sections = true;
  if (const Status resolved = dfs::ResolveOwnName(&sources); !resolved.ok()) {
    cli::Fail(program, resolved);
    return std::nullopt;
  }
  auto config = security::LoadAndUse({dfs::kDfsSettings, kMapReduceSettings, observe::kLogSettings, more}, sources);
  if (config.ok()) return std::move(config).value();
  cli::Fail(program, config.status());
  return std::nullopt;
}

}  // namespace tusk::mr
