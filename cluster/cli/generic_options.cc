#include "cluster/cli/generic_options.h"

#include <algorithm>

#include "cluster/cli/completion.h"

namespace tusk::cluster {
namespace {

enum class Option { kNone, kConf, kSet, kProperty, kNameNode, kJobTracker };

Option OptionOf(const std::string& name) {
  if (name == "--conf" || name == "-conf") return Option::kConf;
  if (name == "--set") return Option::kSet;
  if (name == "-D") return Option::kProperty;
  if (name == "-fs") return Option::kNameNode;
  if (name == "-jt") return Option::kJobTracker;
  return Option::kNone;
}

const char* ValueOf(Option option) {
  switch (option) {
    case Option::kConf: return "a file: --conf DIR/tusk.toml";
    case Option::kNameNode: return "the NameNode's address: hdfs://HOST:PORT";
    case Option::kJobTracker: return "the JobTracker's address: HOST:PORT";
    default: return "section.key=value";
  }
}

}  // namespace

Result<GenericOptions> TakeGenericOptions(const std::vector<std::string>& arguments, const char* tusk_conf) {
  GenericOptions options;
  if (tusk_conf != nullptr) options.config_file = tusk_conf;
  size_t at = 0;
  for (; at < arguments.size(); ++at) {
    std::string name = arguments[at];
    std::string value;
    bool has_value = false;
    if (const auto equals = name.find('='); equals != std::string::npos) {
      if (name.starts_with("--")) {
        value = name.substr(equals + 1);
        name.resize(equals);
        has_value = true;
      } else if (name.starts_with("-D")) {
        value = name.substr(2);
        name = "-D";
        has_value = true;
      }
    }
    const Option option = OptionOf(name);
    if (option == Option::kNone) break;
    if (!has_value) {
      if (at + 1 == arguments.size()) return InvalidArgument(name + " wants " + ValueOf(option));
      value = arguments[++at];
    }
    if (option == Option::kConf) {
      if (value.ends_with(".xml")) {
        options.hadoop_files.push_back(value);
      } else {
        options.config_file = value;
      }
    } else if (option == Option::kNameNode) {
      options.properties.emplace_back("fs.defaultFS", value);
    } else if (option == Option::kJobTracker) {
      options.properties.emplace_back("mapreduce.jobtracker.address", value);
    } else {
      const auto equals = value.find('=');
      if (equals == std::string::npos) return InvalidArgument(name + " wants section.key=value, not \"" + value + "\"");
      (option == Option::kSet ? options.settings : options.properties)
          .emplace_back(value.substr(0, equals), value.substr(equals + 1));
    }
  }
  options.rest.assign(arguments.begin() + static_cast<ptrdiff_t>(at), arguments.end());
  return options;
}

bool TakesGenericOptions(std::string_view command) {
  constexpr std::string_view kOthers[] = {"sql", "hive", "load", "pig", "mahout", "sqoop", "profile", "verify", "oozie", "java"};
  return std::ranges::count(kOthers, command) == 0;
}

bool IsConfFlag(std::string_view word) { return word == "--conf" || word.starts_with("--conf="); }

Result<std::optional<std::string>> TakeConfFlag(const cli::CommandTree& command, std::vector<std::string>* arguments) {
  std::optional<std::string> file;
  std::vector<std::string> kept;
  for (size_t at = 0; at < arguments->size(); ++at) {
    const std::string& word = (*arguments)[at];
    kept.emplace_back("--conf");
    if (!IsConfFlag(word) || !IsUnclaimedFlag(command, kept)) {
      kept.back() = word;
      continue;
    }
    kept.pop_back();
    file = word != "--conf" ? word.substr(word.find('=') + 1) : ++at < arguments->size() ? (*arguments)[at] : "";
    if (file->empty()) return InvalidArgument(std::string("--conf wants ") + ValueOf(Option::kConf));
  }
  *arguments = std::move(kept);
  return file;
}

}  // namespace tusk::cluster
