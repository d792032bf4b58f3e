// Writes the files with which Apache Hadoop's clients find this cluster and log in to it.
//
// Thread: any; blocks.
#pragma once

#include <optional>
#include <string>

#include "cluster/cli/generic_options.h"
#include "common/config/config.h"
#include "common/net/token.h"

namespace tusk::cluster {

// The name of the token file in the directory.
inline constexpr const char* kHadoopTokenFile = "tokens";

struct HadoopClientFiles {
  std::string directory;
  std::optional<net::Token> token{};
  // A directory with the site's own files. They are included, and override everything but the cluster's address.
  std::string site{};
  NamedTexts core_defaults{}, mapred_defaults{};
};
Status WriteHadoopClientFiles(const config::Config& config, const HadoopClientFiles& files);
// The value that the files in the directory `site` give a property. It is empty if there is none.
Result<std::string> SiteProperty(const std::string& site, std::string_view property);

}  // namespace tusk::cluster
