#include "cluster/cli/console_backups.h"

#include "cluster/backup/full/listing.h"
#include "cluster/console/protocol/settings.h"
#include "common/base/json_writer.h"
#include "common/base/try.h"
#include "common/text/ascii.h"
#include "common/text/delimited.h"

namespace tusk::cluster {
namespace {

Result<std::vector<backup::ListedBackup>> ListConfiguredRepository(const config::Config& config, const std::string& name) {
  TUSK_ASSIGN(const auto options, dfs::ClientOptions::FromConfig(config));
  TUSK_ASSIGN(const auto files, dfs::FileSystem::Connect(options));
  TUSK_ASSIGN(const backup::Place place, backup::ParsePlace(name, config, *files));
  TUSK_ASSIGN(const auto objects, backup::OpenObjects(place, files));
  backup::Repository repository(*objects);
  return backup::ListRepository(repository, name);
}

}  // namespace

std::string BackupsForConsole(const config::Config& config) {
  const std::string names = config.Get(console::kConsoleBackupRepositories);
  return JsonObject([&](JsonWriter& json) {
    json.Array("repositories", text::SplitNonEmpty(names, ","), [&](std::string_view written) {
      const std::string name(text::Trim(written));
      const auto backups = ListConfiguredRepository(config, name);
      json.Object([&] {
        json.Add("name", name);
        if (!backups.ok()) return json.Add("error", backups.status().message());
        json.Array("backups", *backups, [&](const backup::ListedBackup& one) {
          json.Object("id", backup::IdText(one.id), "begun_ms", one.id, "state", one.state, "summary", one.summary);
        });
      });
    });
  });
}

}  // namespace tusk::cluster
