// Lets `hdfs haadmin` call NameNodes by the ids that Hadoop's configuration files give them, such as nn1.
//
// Thread: any.
#pragma once

#include <optional>
#include <string>
#include <vector>

namespace tusk::cluster {

// Returns what the files say about the ids of a nameservice or about the addresses of one id, and nothing for any other key.
std::optional<std::string> ServiceIdProperty(const std::string& key, const std::vector<std::string>& files);

// Replaces each word that is the ID of a property dfs.namenode.rpc-address.NAMESERVICE.ID with that address. Later files count more.
// A file that cannot be read is skipped, because loading the configuration has reported it.
std::vector<std::string> WithAddressesOfServiceIds(std::vector<std::string> words, const std::string& nameservice,
                                                   const std::vector<std::string>& files);

}  // namespace tusk::cluster
