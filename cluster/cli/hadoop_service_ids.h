// Lets `hdfs haadmin` call NameNodes by the ids that Hadoop's configuration files give them, such as nn1.
//
// Thread: any.
#pragma once

#include <string>
#include <vector>

namespace tusk::cluster {

// Replaces each word that is the ID of a property dfs.namenode.rpc-address.NAMESERVICE.ID with that address. Later files count more.
// A file that cannot be read is skipped, because loading the configuration has reported it.
std::vector<std::string> WithAddressesOfServiceIds(std::vector<std::string> words, const std::string& nameservice,
                                                   const std::vector<std::string>& files);

}  // namespace tusk::cluster
