#include "dfs/capi/program_settings.h"

#include "common/base/try.h"
#include "common/config/usual_file.h"
#include "common/security/client_credentials.h"
#include "dfs/protocol/nameservice.h"
#include "dfs/protocol/settings.h"

namespace tusk::dfs::capi {

Result<config::Config> LoadSettings(const NamedTexts& program) {
  config::Config::Sources sources;
  sources.file = config::UsualFile();
  sources.allow_unknown_sections = true;
  TUSK_ASSIGN(const NamedTexts settings, SettingsOfProperties(program, {kDfsSettings}));
  TUSK_ASSIGN(sources.flags, ResolveHadoopNames(settings, program));
  TUSK_TRY(ResolveOwnName(&sources));
  TUSK_ASSIGN(config::Config config, config::Config::Load({kDfsSettings}, sources));
  TUSK_TRY(security::UseClientCredentials(config));
  return config;
}

}  // namespace tusk::dfs::capi
