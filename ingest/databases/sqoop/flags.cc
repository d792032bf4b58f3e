#include "ingest/databases/sqoop/flags.h"

#include <algorithm>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "common/text/delimited.h"

namespace tusk::databases {
namespace {

// These choose Java classes, their buffers and their logs.
constexpr Flag kJavaFlags[] = {{"driver", "CLASS", ""},
                               {"direct", "", ""},
                               {"batch", "", ""},
                               {"bindir", "PATH", ""},
                               {"outdir", "PATH", ""},
                               {"class-name", "NAME", ""},
                               {"package-name", "NAME", ""},
                               {"fetch-size", "N", ""},
                               {"verbose", "", ""},
                               {"mapreduce-job-name", "NAME", ""}};

constexpr std::pair<std::string_view, std::string_view> kShortFlags[] = {{"m", "num-mappers"}, {"e", "query"}, {"z", "compress"}};

// These properties of Hadoop choose a job's name, queue and memory, or allow what Tusk always does.
constexpr std::string_view kJavaProperties[] = {
    "mapred.child.java.opts",  "mapred.job.name",         "mapred.job.queue.name",
    "mapreduce.job.name",      "mapreduce.job.queuename", "mapreduce.job.user.classpath.first",
    "mapreduce.map.java.opts", "mapreduce.map.memory.mb", "org.apache.sqoop.splitter.allow_text_splitter"};

const Flag* FindFlag(FlagGroups groups, std::string_view name) {
  for (const auto& group : groups) {
    if (const auto found = std::ranges::find(group, name, &Flag::name); found != group.end()) return &*found;
  }
  return nullptr;
}

}  // namespace

std::string Flags::Get(std::string_view name, std::string_view otherwise) const {
  const auto found = values.find(name);
  return std::string(found == values.end() ? otherwise : std::string_view(found->second));
}

Result<Flags> ParseFlags(const std::vector<std::string>& words, FlagGroups groups) {
  Flags flags;
  for (size_t i = 0; i < words.size(); ++i) {
    const std::string& word = words[i];
    // Sqoop wants this before --schema.
    if (word == "--") continue;
    if (!word.starts_with('-')) return InvalidArgument("word " + std::to_string(i + 1) + " after the tool belongs to no flag");
    if (word.starts_with("-D")) {
      if (word == "-D" && ++i == words.size()) return InvalidArgument("-D needs a value");
      const std::string setting = word == "-D" ? words[i] : word.substr(2), property = setting.substr(0, setting.find('='));
      if (std::ranges::count(kJavaProperties, property) == 0)
        return InvalidArgument("-D " + property + " is not supported, because no Hadoop job runs; remove it");
      flags.without_effect.push_back("-D " + property);
      continue;
    }
    if (word.size() > 2 && word.starts_with("-m") && text::IsDigit(word[2]) && FindFlag(groups, "num-mappers") != nullptr) {
      flags.values["num-mappers"] = word.substr(2);
      continue;
    }
    const size_t equals = word.find('=');
    const std::string spelled = word.substr(0, equals);
    std::string name = spelled.substr(spelled.starts_with("--") ? 2 : 1);
    for (const auto& [brief, full] : kShortFlags) {
      if (name == brief) name = full;
    }
    const Flag* const own = FindFlag(groups, name);
    const Flag* const flag = own != nullptr ? own : FindFlag({kJavaFlags}, name);
    if (flag == nullptr) {
      // MySQL's own client takes a password after -p.
      const bool may_be_password = !spelled.starts_with("--") && text::ToLower(name).starts_with('p');
      return InvalidArgument((may_be_password ? spelled.substr(0, 2) + "..." : spelled) +
                             " is not supported; --help lists the flags that are");
    }
    if (flag->value.empty() && equals != word.npos) return InvalidArgument(spelled + " takes no value");
    std::string value = equals == word.npos ? "" : word.substr(equals + 1);
    if (!flag->value.empty() && equals == word.npos) {
      if (++i == words.size()) return InvalidArgument(spelled + " needs a value");
      value = words[i];
    }
    if (own != nullptr) {
      flags.values[name] = value;
    } else {
      flags.without_effect.push_back(spelled);
    }
  }
  return flags;
}

cli::CommandTree DescribeFlags(FlagGroups groups) {
  cli::CommandTree tree;
  for (const auto& group : groups) {
    for (const Flag& flag : group) {
      const std::string name = std::string(flag.name.size() == 1 ? "-" : "--").append(flag.name);
      tree.flags.push_back({.names = {name}, .value = std::string(flag.value), .help = std::string(flag.help)});
    }
  }
  return tree;
}

Result<std::vector<std::string>> ParseOptionsFile(std::string_view text) {
  std::vector<std::string> words;
  std::string word;
  int number = 0;
  for (const std::string& line : SplitList(std::string(text), '\n')) {
    ++number;
    if (word.empty() && (line.empty() || line.starts_with('#'))) continue;
    word += line;
    const bool is_quoted = word.starts_with('"') || word.starts_with('\'');
    if (is_quoted && (word.size() < 2 || word.back() != word.front()))
      return InvalidArgument("the quote in line " + std::to_string(number) + " is not closed in that line");
    if (line.ends_with('\\')) {
      word.pop_back();
      continue;
    }
    words.push_back(is_quoted ? word.substr(1, word.size() - 2) : word);
    word.clear();
  }
  if (!word.empty()) return InvalidArgument("the last line ends with a backslash");
  return words;
}

Result<std::vector<std::string>> ExpandOptionsFiles(const std::vector<std::string>& words,
                                                    const std::function<Result<std::string>(const std::string&)>& read) {
  constexpr std::string_view kJoined = "--options-file=";
  std::vector<std::string> expanded;
  for (size_t i = 0; i < words.size(); ++i) {
    const bool is_joined = words[i].starts_with(kJoined);
    if (!is_joined && words[i] != "--options-file") {
      expanded.push_back(words[i]);
      continue;
    }
    if (!is_joined && ++i == words.size()) return InvalidArgument("--options-file needs a value");
    const std::string path = words[i].substr(is_joined ? kJoined.size() : 0);
    TUSK_ASSIGN(const std::string text, read(path));
    const auto more = ParseOptionsFile(text);
    TUSK_TRY(more.status().WithContext(path));
    expanded.insert(expanded.end(), more->begin(), more->end());
  }
  return expanded;
}

std::vector<std::string> SplitList(const std::string& list, char separator) {
  std::vector<std::string> parts;
  for (const std::string_view part : text::SplitTerminated(list, separator)) parts.emplace_back(text::Trim(part));
  return parts;
}

}  // namespace tusk::databases
