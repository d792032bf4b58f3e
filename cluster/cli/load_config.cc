#include "cluster/cli/load_config.h"

#include <cstdio>

#include "cluster/cli/hadoop_files.h"
#include "common/base/try.h"
#include "common/cli/progress.h"
#include "dfs/protocol/nameservice.h"

namespace tusk::cluster {
namespace {

void AppendTo(NamedTexts& all, const NamedTexts& more) { all.insert(all.end(), more.begin(), more.end()); }

Result<NamedTexts> SettingsOfFiles(const std::vector<std::string>& paths, const std::string& command, bool tell,
                                   NamedTexts* properties) {
  NamedTexts settings;
  for (const std::string& path : paths) {
    TUSK_ASSIGN(const HadoopFileSettings file, ReadHadoopFile(path));
    AppendTo(settings, file.settings);
    AppendTo(*properties, file.properties);
    if (!tell) continue;
    for (const std::string& sentence : file.refused) std::fprintf(stderr, "tusk %s: %s\n", command.c_str(), sentence.c_str());
  }
  return settings;
}

}  // namespace

Result<config::Config> LoadConfig(const config::Config::Schema& schema, const GenericOptions& options,
                                  const ConfigSources& sources) {
  config::Config::Sources loaded{.file = options.config_file};
  NamedTexts& settings = loaded.flags;  // the strongest last
  if (sources.daemon) {
    if (!options.hadoop_files.empty()) {
      return InvalidArgument(
          options.hadoop_files[0] +
          " is for Hadoop's daemons; write settings that `tusk config` shows into a file, and name it with --conf");
    }
    settings = options.settings;
    AppendTo(settings, options.properties);
  } else {
    NamedTexts hadoop;  // One file may use a name that another one defines.
    TUSK_ASSIGN(settings, SettingsOfFiles(sources.hadoop_files, sources.command, cli::StdErrIsTerminal(), &hadoop));
    TUSK_ASSIGN(const NamedTexts named, SettingsOfFiles(options.hadoop_files, sources.command, true, &hadoop));
    AppendTo(settings, named);
    AppendTo(settings, options.settings);
    TUSK_ASSIGN(const NamedTexts properties, dfs::SettingsOfProperties(options.properties, schema));
    AppendTo(settings, properties);
    AppendTo(hadoop, options.properties);
    TUSK_ASSIGN(settings, dfs::ResolveHadoopNames(settings, hadoop));
    TUSK_TRY(dfs::ResolveOwnName(&loaded));
  }
  return config::Config::Load(schema, loaded);
}

}  // namespace tusk::cluster
