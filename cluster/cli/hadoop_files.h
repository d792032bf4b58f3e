// Hadoop's configuration files (core-site.xml and its like): what can be obeyed becomes settings, and the rest that would change
// a result is told, for such files are full of what concerns Hadoop's daemons.
#pragma once

#include <string>
#include <string_view>

#include "cluster/cli/generic_options.h"

namespace tusk::cluster {

// The properties of a file's text, in its order. kInvalidArgument: it is no XML, or no <configuration>. Thread: pure function.
Result<NamedTexts> ParseHadoopXml(std::string_view text);

// The words of `tusk job` with the properties of each `-conf FILE.xml` of a streaming job as -D NAME=VALUE: some of them mean
// something to such jobs only. They stand first, for what is written on the command line counts more. Thread: any.
Result<std::vector<std::string>> WithPropertiesOfFiles(const std::vector<std::string>& words);

struct HadoopFileSettings {
  NamedTexts properties;  // all, as they are written
  NamedTexts settings;
  std::vector<std::string> refused;  // a sentence for each property that cannot be obeyed
};
// Reads one file, at most 4 MiB. Thread: any.
Result<HadoopFileSettings> ReadHadoopFile(const std::string& path);

// The files of a folder that HADOOP_CONF_DIR or --config names, those that are there: core-site.xml, hdfs-site.xml,
// mapred-site.xml.
std::vector<std::string> HadoopFilesIn(const std::string& folder);

}  // namespace tusk::cluster
