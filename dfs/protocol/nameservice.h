// The name of a file system, as in hdfs://NAME/path, and the NameNodes that it stands for.
//
// Tusk's own settings give one name (dfs.nameservice) to the list in dfs.namenode_address. Hadoop's properties may define several
// names, with dfs.nameservices, dfs.ha.namenodes.NAME and dfs.namenode.rpc-address.NAME.ID. Either kind of name may be written
// wherever a client takes the NameNode's address.
//
// Thread: any. Only ResolveOwnName does I/O: it reads the configuration file.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "common/base/result.h"
#include "common/config/config.h"
#include "dfs/protocol/properties.h"

namespace tusk::dfs {

inline constexpr uint16_t kNameNodePort = 8020;  // where an address has none

// kInvalidArgument unless the name, which may be empty, can be the authority of a URI.
Status CheckNameServiceName(std::string_view name);

// Returns `settings`, in which each dfs.namenode_address that is a name of Hadoop's `properties` is replaced by that name's
// addresses and a dfs.nameservice. Of two equal properties the later one counts. kInvalidArgument: the name lacks an address.
Result<NamedTexts> ResolveHadoopNames(const NamedTexts& settings, const NamedTexts& properties);

// Returns `flags` without any dfs.namenode_address that only repeats the name then in force, beginning with `name` for
// `addresses`. An address of another cluster ends the name, so that hdfs://NAME/path cannot lead there.
NamedTexts ResolveOwnName(const NamedTexts& flags, std::string name, std::string addresses);
// Does the same to the flags of `sources`, with the name and addresses of its file and of the environment.
Status ResolveOwnName(config::Config::Sources* sources);

// Returns the value of dfs.nameservices or of a property below it, in which the NameNodes are nn1, nn2 and so on. Returns nothing
// for other properties, and if the file system has no name.
std::optional<std::string> NameServiceProperty(const config::Config& config, std::string_view property);

}  // namespace tusk::dfs
