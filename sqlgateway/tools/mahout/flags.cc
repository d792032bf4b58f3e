#include "sqlgateway/tools/mahout/flags.h"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <map>

#include "common/base/try.h"
#include "common/text/ascii.h"

namespace tusk::sql::mahout {
namespace {

struct JobFlag {
  std::string_view name, short_name, value, help;
};

std::vector<JobFlag> FlagsOf(Job job) {
  std::vector<JobFlag> flags = {
      {"input", "i", "PATH", "Lines of user,item[,value]: a file, a directory, a pattern, or several with commas"},
      {"output", "o", "PATH", "A new directory"},
      {"similarityClassname", "s", "NAME", "The measure of similarity"},
      {"maxSimilaritiesPerItem", "m", "N", "Similar items that each item keeps (100)"},
      {"minPrefsPerUser", "mp", "N", "Leaves out users with fewer preferences (1)"},
      {"booleanData", "b", "true|false", "Takes each value as 1 (false)"},
      {"threshold", "tr", "NUMBER", "Leaves out lower similarities"},
      {"randomSeed", "", "N", "The seed for sampling (0)"},
      {"tempDir", "", "PATH", "Has no effect, because nothing temporary is written"}};
  if (job == Job::kItemSimilarity) {
    flags.push_back({"maxPrefs", "mppu", "N", "Samples users and items with more preferences down to about this many (500)"});
    return flags;
  }
  flags.insert(flags.end(), {{"maxPrefsInItemSimilarity", "mpiis", "N",
                              "Samples users and items with more preferences down to about this many (500)"},
                             {"numRecommendations", "n", "N", "Recommendations for each user (10)"},
                             {"maxPrefsPerUser", "mxp", "N", "A user's strongest preferences that recommendations follow (10)"},
                             {"usersFile", "", "PATH", "Recommends only to these users"},
                             {"itemsFile", "", "PATH", "Recommends only these items"},
                             {"filterFile", "f", "PATH", "Lines of user,item that are never recommended"},
                             {"userItemFile", "uif", "PATH", "Lines of user,item that alone may be recommended"},
                             {"outputPathForSimilarityMatrix", "opfsm", "PATH", "A new directory for the similar items"}});
  return flags;
}

// These are in the order of learning::Similarity, each with the name of Mahout's class.
constexpr std::pair<std::string_view, std::string_view> kMeasures[] = {
    {"SIMILARITY_LOGLIKELIHOOD", "LoglikelihoodSimilarity"},
    {"SIMILARITY_COOCCURRENCE", "CooccurrenceCountSimilarity"},
    {"SIMILARITY_TANIMOTO_COEFFICIENT", "TanimotoCoefficientSimilarity"},
    {"SIMILARITY_CITY_BLOCK", "CityBlockSimilarity"},
    {"SIMILARITY_COSINE", "CosineSimilarity"},
    {"SIMILARITY_PEARSON_CORRELATION", "PearsonCorrelationSimilarity"},
    {"SIMILARITY_EUCLIDEAN_DISTANCE", "EuclideanDistanceSimilarity"}};

Result<learning::Similarity> MeasureNamed(const std::string& name) {
  const std::string package = "org.apache.mahout.math.hadoop.similarity.cooccurrence.measures.";
  std::string known;
  for (size_t i = 0; i < std::size(kMeasures); ++i) {
    if (text::EqualsIgnoreCase(name, kMeasures[i].first) || name == package + std::string(kMeasures[i].second))
      return static_cast<learning::Similarity>(i);
    known += (i == 0 ? "" : ", ") + std::string(kMeasures[i].first);
  }
  return InvalidArgument("--similarityClassname must be one of " + known + (name.empty() ? "" : ", not " + name));
}

using FlagValues = std::map<std::string_view, std::string>;

Result<FlagValues> CollectFlags(Job job, std::span<const std::string> words, std::vector<std::string>& without_effect) {
  const std::vector<JobFlag> flags = FlagsOf(job);
  FlagValues values;
  for (size_t i = 0; i < words.size(); ++i) {
    std::string word = words[i];
    if (word == "-D" && i + 1 < words.size()) word += words[++i];
    const size_t equals = word.find('=');
    std::string name = word.substr(0, equals);
    if (name == "-Dmapred.input.dir" || name == "-Dmapred.output.dir")
      name = name == "-Dmapred.input.dir" ? "--input" : "--output";
    if (name.starts_with("-Dmapred") && name.find("compress") == std::string::npos &&
        name.find("separator") == std::string::npos && name.find("input") == std::string::npos &&
        name.find("output") == std::string::npos) {
      without_effect.push_back(name);
      continue;
    }
    const auto flag = std::ranges::find_if(flags, [&](const JobFlag& known) {
      return name == "--" + std::string(known.name) || (!known.short_name.empty() && name == "-" + std::string(known.short_name));
    });
    if (flag == flags.end())
      return InvalidArgument((name.starts_with('-') ? name + " is not supported" : word + " is not a flag") +
                             "; --help lists the flags");
    const bool has_next =
        i + 1 < words.size() && (!words[i + 1].starts_with('-') || (words[i + 1].size() > 1 && text::IsDigit(words[i + 1][1])));
    const std::string value = equals != std::string::npos   ? word.substr(equals + 1)
                              : has_next                    ? words[++i]
                              : flag->name == "booleanData" ? "true"
                                                            : "";
    if (value.empty()) return InvalidArgument("--" + std::string(flag->name) + " needs a value");
    if (!values.emplace(flag->name, value).second) return InvalidArgument("--" + std::string(flag->name) + " is given twice");
  }
  return values;
}

template <class Number>
Status ReadNumberFlag(const FlagValues& values, std::string_view name, const char* expected, Number& out) {
  const auto found = values.find(name);
  if (found == values.end()) return OkStatus();
  const std::string& value = found->second;
  const auto parsed = std::from_chars(value.data(), value.data() + value.size(), out);
  if (parsed.ec == std::errc() && parsed.ptr == value.data() + value.size() && std::isfinite(out) &&
      (std::is_signed_v<Number> || out > 0))
    return OkStatus();
  return InvalidArgument("--" + std::string(name) + " must be " + expected + ", not " + value);
}

}  // namespace

Result<JobOptions> ParseJobFlags(Job job, std::span<const std::string> words) {
  JobOptions options;
  TUSK_ASSIGN(FlagValues values, CollectFlags(job, words, options.without_effect));
  const std::pair<std::string_view, uint32_t*> counts[] = {
      {"maxSimilaritiesPerItem", &options.max_similarities},  {"maxPrefs", &options.max_preferences},
      {"maxPrefsInItemSimilarity", &options.max_preferences}, {"minPrefsPerUser", &options.min_preferences_per_user},
      {"numRecommendations", &options.recommendations},       {"maxPrefsPerUser", &options.max_preferences_per_user}};
  for (const auto& [name, count] : counts) TUSK_TRY(ReadNumberFlag(values, name, "an integer above 0", *count));
  TUSK_TRY(ReadNumberFlag(values, "threshold", "a number", options.threshold));
  TUSK_TRY(ReadNumberFlag(values, "randomSeed", "an integer", options.seed));
  const std::string boolean = text::ToLower(values["booleanData"]);
  if (!boolean.empty() && boolean != "true" && boolean != "false")
    return InvalidArgument("--booleanData must be true or false, not " + boolean);
  options.boolean_data = boolean == "true";
  options.input = values["input"];
  options.output = values["output"];
  options.similarity_output = values["outputPathForSimilarityMatrix"];
  options.users_file = values["usersFile"];
  options.items_file = values["itemsFile"];
  options.filter_file = values["filterFile"];
  options.user_item_file = values["userItemFile"];
  if (options.input.empty() || options.output.empty()) return InvalidArgument("both --input and --output are needed");
  if (options.output == options.similarity_output)
    return InvalidArgument("--outputPathForSimilarityMatrix must differ from --output");
  if (!options.user_item_file.empty() && !(options.users_file.empty() && options.items_file.empty())) {
    return InvalidArgument("--userItemFile cannot be used with --usersFile or --itemsFile");
  }
  TUSK_ASSIGN(options.similarity, MeasureNamed(values["similarityClassname"]));
  return options;
}

cli::CommandTree DescribeJob(Job job) {
  cli::CommandTree tree = job == Job::kItemSimilarity
                              ? cli::CommandTree{"itemsimilarity", "Writes the most similar items of each item"}
                              : cli::CommandTree{"recommenditembased", "Writes recommendations for each user"};
  for (const JobFlag& flag : FlagsOf(job)) {
    std::vector<std::string> names{std::string("--").append(flag.name)};
    if (!flag.short_name.empty()) names.push_back(std::string("-").append(flag.short_name));
    tree.flags.push_back({.names = names, .value = std::string(flag.value), .help = std::string(flag.help)});
  }
  return tree;
}

std::string JobFlagHelp(Job job) {
  std::string help;
  for (const JobFlag& flag : FlagsOf(job)) {
    std::string left = "  --" + std::string(flag.name) +
                       (flag.short_name.empty() ? " " : ", -" + std::string(flag.short_name) + " ") + std::string(flag.value);
    left.resize(48, ' ');
    help += left + std::string(flag.help) + "\n";
  }
  help += "\nMeasures:\n";
  for (const auto& measure : kMeasures) help += "  " + std::string(measure.first) + "\n";
  return help;
}

}  // namespace tusk::sql::mahout
