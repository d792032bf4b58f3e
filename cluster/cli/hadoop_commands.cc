#include "cluster/cli/hadoop_commands.h"

#include <algorithm>

#include "cluster/cli/hadoop_jar.h"
#include "common/base/try.h"
#include "sqlgateway/tools/shell/hive_flags.h"

namespace tusk::cluster {
namespace {

struct Missing {
  std::string_view command, instead;
};
constexpr Missing kMissing[] = {
    {"archive",
     "small files cost little here, and no job reads har://; to pack them for keeping, use tar and `hadoop fs -put -`"},
    {"cacheadmin", "what is read often stays in the memory of the DataNodes' machines by itself"},
    {"crypto", "there are no encryption zones; use disks that encrypt"},
    {"zkfc", "the NameNodes elect the active one themselves; `hdfs haadmin -getAllServiceState` shows it"},
    {"journalnode", "the NameNodes replicate their log themselves: docs/cluster/high-availability.md"},
    {"mover", "replicas move to the storage of their policy by themselves"},
    {"diskbalancer", "replicas move between the disks of a DataNode by themselves (dfs.folder_balance_rate)"},
    {"oiv", "`hdfs dfs -ls -R` shows the namespace"},
    {"oev", "the NameNode's audit log tells who changed what"},
    {"fetchdt", "`tusk security token USER --hadoop DIR` writes a token file"},
    {"pipes", "a job in C++ is a program of its own: docs/jobs/README.md"},
    {"queue", "`tusk job queues` shows and changes the queues, and `mapred job -list` shows each job's"},
    {"historyserver", "the JobTracker keeps the history, and `mapred job -history JOB` shows it"},
    {"credential", "there is no store of credentials"},
    {"key", "there is no store of keys"},
    {"trace", "see the metrics and logs in docs/cluster/operations.md"},
};

// --config DIR and the options that concern Hadoop's Java and its scripts for many machines.
Result<std::string> TakeShellOptions(std::vector<std::string>& arguments) {
  std::string configuration;
  size_t at = 0;
  for (; at < arguments.size(); ++at) {
    const std::string& option = arguments[at];
    if (option == "--debug" || option == "--buildpaths") continue;
    if (option != "--config" && option != "--loglevel") break;
    if (at + 1 == arguments.size()) return InvalidArgument(option + " wants a value");
    ++at;
    if (option == "--config") configuration = arguments[at];
  }
  arguments.erase(arguments.begin(), arguments.begin() + static_cast<ptrdiff_t>(at));
  return configuration;
}

bool IsToolOfSameName(std::string_view program) {
  return program == "sqoop" || program == "pig" || program == "oozie" || program == "mahout";
}

}  // namespace

bool IsHadoopName(std::string_view program) {
  return program == "hadoop" || program == "hdfs" || program == "mapred" || program == "hive" || program == "beeline" ||
         IsToolOfSameName(program);
}

Result<HadoopCall> TranslateHadoopCommand(std::string_view program, std::vector<std::string> arguments,
                                          const std::string& examples) {
  HadoopCall call;
  if (IsToolOfSameName(program)) {
    call.words = std::move(arguments);
    call.words.emplace(call.words.begin(), program);
    return call;
  }
  if (program == "hive" || program == "beeline") {
    if (arguments.size() >= 2 && arguments[0] == "--service") {
      if (arguments[1] != "beeline" && arguments[1] != "cli")
        return Status(Code::kUnimplemented,
                      "there is no Hive service " + arguments[1] + " here; `tusk sqlgateway` runs Hive's statements");
      program = arguments[1] == "cli" ? "hive" : "beeline";
      arguments.erase(arguments.begin(), arguments.begin() + 2);
    }
    call.words = {"hive"};
    if (program == "beeline") call.words.emplace_back(sql::shell::kBeelineFlag);
    call.words.insert(call.words.end(), arguments.begin(), arguments.end());
    return call;
  }
  TUSK_ASSIGN(call.configuration, TakeShellOptions(arguments));
  if (arguments.empty()) return call;
  const std::string command = arguments.front();
  const auto missing =
      std::find_if(std::begin(kMissing), std::end(kMissing), [&](const Missing& row) { return row.command == command; });
  if (missing != std::end(kMissing)) {
    return Status(Code::kUnimplemented,
                  "there is no `" + std::string(program) + " " + command + "` here: " + std::string(missing->instead));
  }
  if (command == "namenode" && arguments.size() > 1 && arguments[1] == "-format") {
    return Status(Code::kUnimplemented,
                  "nothing has to be formatted: a NameNode makes what it needs in dfs.namenode_dir when it starts there first");
  }
  if (command == "namenode" && arguments.size() > 1 &&
      (arguments[1] == "-bootstrapStandby" || arguments[1] == "-initializeSharedEdits")) {
    return Status(Code::kUnimplemented, arguments[1] +
                                            " is not needed: a NameNode that starts with an empty directory copies the "
                                            "state of the others in dfs.namenode_address; see docs/cluster/high-availability.md");
  }
  if (command == "jar") {
    TUSK_ASSIGN(call.words, TranslateJarCommand({arguments.begin() + 1, arguments.end()}, examples));
    return call;
  }
  if (command == "streaming") {
    arguments.front() = "--like-hadoop";
    arguments.insert(arguments.begin(), {"job", "streaming"});
  }
  if (command == "-version" || command == "--version") arguments.front() = "version";
  call.words = std::move(arguments);
  return call;
}

}  // namespace tusk::cluster
