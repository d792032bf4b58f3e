#include "mapreduce/distcp/options.h"

#include <algorithm>
#include <charconv>
#include <span>
#include <string_view>

#include "common/base/nearest.h"
#include "common/base/try.h"
#include "common/base/units.h"

namespace tusk::mr::distcp {
namespace {

using FlagValues = std::span<const std::string>;

constexpr std::string_view kAttributeLetters = "rbugpcaxt";
constexpr std::string_view kDefaultAttributes = "rbugpct";

template <class Number>
Status ParseCount(const std::string& text, uint64_t least, uint64_t most, Number* out) {
  uint64_t number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  if (error != std::errc() || end != text.data() + text.size() || number < least || number > most) {
    return InvalidArgument("\"" + text + "\" is not a number from " + std::to_string(least) + " to " + std::to_string(most));
  }
  *out = static_cast<Number>(number);
  return OkStatus();
}

Status ParseBandwidth(FlagValues values, Options& options) {
  const std::string& text = values[0];
  double megabytes = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), megabytes);
  const bool in_range = megabytes >= 0.001 && megabytes <= 1e9;
  if (error != std::errc() || end != text.data() + text.size() || !in_range) {
    return InvalidArgument("\"" + text + "\" is not a positive number of megabytes per second");
  }
  options.copy.bytes_per_second = static_cast<uint64_t>(megabytes * kMiB);
  return OkStatus();
}

Status ParseSnapshots(FlagValues values, Options& options) {
  for (const std::string& name : values) {
    if (name.empty() || name == ".." || name.find('/') != std::string::npos) {
      return InvalidArgument("\"" + name + "\" is not the name of a snapshot");
    }
  }
  if (values[0] == ".") return InvalidArgument("the older state must be a snapshot");
  options.diff = {values[0], values[1] == "." ? "" : values[1]};
  return OkStatus();
}

Status ParseStrategy(FlagValues values, Options&) {
  if (values[0] == "uniformsize") return OkStatus();
  return InvalidArgument(values[0] +
                         " is not supported: large files are split, and all maps get equal shares; leave the flag out");
}

std::string Options::*FieldOfProperty(std::string_view name) {
  if (name == "mapreduce.job.name" || name == "mapred.job.name") return &Options::job_name;
  if (name == "mapreduce.job.queuename" || name == "mapred.job.queue.name") return &Options::queue;
  if (name == "mapreduce.job.priority" || name == "mapred.job.priority") return &Options::priority;
  return nullptr;
}

Status ParseProperty(FlagValues values, Options& options) {
  const size_t equals = values[0].find('=');
  if (equals == std::string::npos) return InvalidArgument("\"" + values[0] + "\" is not NAME=VALUE");
  const std::string name = values[0].substr(0, equals);
  if (!IsOwnProperty(name)) return InvalidArgument("the property " + name + " must come before all other flags");
  const auto field = FieldOfProperty(name);
  if (field == nullptr) return InvalidArgument("the property " + name + " is not supported; see the flags in -help");
  options.*field = values[0].substr(equals + 1);
  return OkStatus();
}

Status ParseAttributes(std::string_view letters, Options& options) {
  for (const char letter : letters) {
    if (letter == 'e')
      return InvalidArgument(
          "-pe is not supported: erasure coding policies are not copied; leave out the e, and use `tusk ec set` on the target");
    if (kAttributeLetters.find(letter) == std::string_view::npos) {
      return InvalidArgument("-p" + std::string(letters) + " has an unknown letter; the letters are rbugpcaxt");
    }
  }
  options.copy.preserved += letters.empty() ? kDefaultAttributes : letters;
  return OkStatus();
}

template <auto Member>
Status SetSwitch(FlagValues, Options& options) {
  if constexpr (requires { options.*Member; }) {
    options.*Member = true;
  } else {
    options.copy.*Member = true;
  }
  return OkStatus();
}

template <auto Member>
Status SetText(FlagValues values, Options& options) {
  options.*Member = values[0];
  return values[0].empty() ? InvalidArgument("the value is empty") : OkStatus();
}

struct Flag {
  std::string_view name, values, help;
  Status (*parse)(FlagValues, Options&);
};

constexpr Flag kFlags[] = {
    {"-update", "", "Copies the contents of SOURCE, and replaces files that differ", SetSwitch<&Options::update>},
    {"-overwrite", "", "Copies the contents of SOURCE, and replaces all files", SetSwitch<&Options::overwrite>},
    {"-delete", "", "With -update or -overwrite: deletes what only TARGET has", SetSwitch<&Options::delete_missing>},
    {"-append", "", "With -update: appends to files that have only grown", SetSwitch<&Options::append>},
    {"-diff", "OLD NEW", "With -update: copies the changes between two snapshots", ParseSnapshots},
    {"-atomic", "", "TARGET appears when it is complete", SetSwitch<&Options::atomic>},
    {"-tmp", "PATH", "With -atomic: the directory in which TARGET is prepared", SetText<&Options::atomic_directory>},
    {"-p", "", "Preserves attributes: -p[rbugpcaxt]; alone it means -prbugpct",
     [](FlagValues, Options& options) { return ParseAttributes("", options); }},
    {"-updateRoot", "", "With -update or -overwrite: -p also applies to TARGET itself", SetSwitch<&Options::update_root>},
    {"-f", "PATH", "Reads the sources from this file, one on each line", SetText<&Options::source_list>},
    {"-filters", "FILE", "Leaves out paths that match a regular expression in this local file", SetText<&Options::filters_file>},
    {"-i", "", "Succeeds even if some sources cannot be read", SetSwitch<&CopyOptions::ignore_failures>},
    {"-skipcrccheck", "", "Compares no checksums", SetSwitch<&CopyOptions::skip_crc>},
    {"-m", "N", "The largest number of maps (20)",
     [](FlagValues values, Options& options) {
       TUSK_TRY(ParseCount(values[0], 0, 100'000, &options.maps));
       options.maps = std::max(options.maps, 1U);
       return OkStatus();
     }},
    {"-bandwidth", "MB", "Megabytes per second for each map (no limit)", ParseBandwidth},
    {"-blocksperchunk", "N", "Splits files into chunks of N blocks; 0 splits none (chunks of 256 MiB)",
     [](FlagValues values, Options& options) {
       return ParseCount(values[0], 0, 1'000'000, &options.copy.blocks_per_chunk.emplace());
     }},
    {"-numListstatusThreads", "N", "Threads that list directories (16)",
     [](FlagValues values, Options& options) { return ParseCount(values[0], 1, 256, &options.listing_threads); }},
    {"-strategy", "NAME", "Only uniformsize, the default", ParseStrategy},
    {"-useiterator", "", "Lists page by page, which is the default", [](FlagValues, Options&) { return OkStatus(); }},
    {"-v", "", "Prints each file that is copied, skipped or deleted", SetSwitch<&Options::verbose>},
    {"--compare", "", "Changes nothing, and prints how TARGET differs from SOURCE", SetSwitch<&CopyOptions::compare_only>},
    {"--local", "", "Copies in this process, without a job", SetSwitch<&Options::local>},
    {"--token-file", "FILE", "The other cluster's delegation token, from `hdfs fetchdt FILE`", SetText<&Options::token_file>},
    {"--ca-file", "FILE", "The certificates that verify swebhdfs://, as PEM (the system's)", SetText<&Options::ca_file>},
    {"-D", "NAME=VALUE", "A property, such as mapreduce.job.queuename or dfs.replication; before other flags", ParseProperty},
    {"--conf", "FILE", "", SetText<&Options::config_file>},
    {"--set", "SETTING", "",
     [](FlagValues values, Options& options) {
       options.settings.push_back(values[0]);
       return OkStatus();
     }},
    {"-help", "", "", SetSwitch<&Options::help>},
    {"-h", "", "", SetSwitch<&Options::help>},
};

constexpr std::pair<std::string_view, std::string_view> kRefusedFlags[] = {
    {"async", "the command finishes the copy after its job; run it in the background"},
    {"rdiff", "restore a snapshot with -update -delete DIR/.snapshot/NAME DIR"},
    {"log", "failures go to the standard error, and -v prints each file"},
    {"direct", "each file gets its name only after it is verified; leave the flag out"},
    {"xtrack", "--compare prints what only the target has"},
    {"copybuffersize", "the buffers have a fixed size; leave the flag out"},
    {"filelimit", "select files with -f or -filters"},
    {"sizelimit", "select files with -f or -filters"},
    {"mapredSslConf", "name the trusted certificates with --ca-file"},
    {"libjars", "no Java class is loaded"},
    {"files", "the tasks need no files"},
    {"archives", "the tasks need no files"},
};

// Hadoop's parser takes one dash or two.
std::string_view WithoutDashes(std::string_view word) { return word.substr(word.starts_with("--") ? 2 : 1); }

Status UnknownFlag(const std::string& word) {
  for (const auto& [name, instead] : kRefusedFlags) {
    if (name == WithoutDashes(word)) return InvalidArgument(word + " is not supported: " + std::string(instead));
  }
  if (word.starts_with("-D")) return InvalidArgument(word + " must come before all other flags");
  std::vector<std::string> names;
  for (const Flag& flag : kFlags) names.emplace_back(flag.name);
  const auto nearest = Nearest(word, names);
  return InvalidArgument("unknown flag " + word + "; " + (nearest ? "did you mean " + *nearest + "? " : "") + "see -help");
}

Status CheckCombination(const Options& options) {
  const bool syncs = options.update || options.overwrite;
  const bool changes = options.overwrite || options.delete_missing || options.append || options.atomic || options.diff;
  const std::pair<bool, const char*> rules[] = {
      {options.update && options.overwrite, "-update and -overwrite exclude each other"},
      {options.atomic && options.update, "-atomic makes a new target, so it cannot be used with -update"},
      {!options.atomic_directory.empty() && !options.atomic, "-tmp needs -atomic"},
      {options.delete_missing && !syncs, "-delete needs -update or -overwrite"},
      {options.append && !options.update, "-append needs -update"},
      {options.append && options.copy.skip_crc, "-append compares checksums, so it cannot be used with -skipcrccheck"},
      {options.diff && !options.update, "-diff needs -update"},
      {options.diff && options.delete_missing, "-diff deletes what was deleted between the snapshots; leave out -delete"},
      {options.diff && !options.filters_file.empty(), "-diff cannot be used with -filters; use -update -delete on the snapshot"},
      {options.copy.compare_only && changes,
       "--compare changes nothing, so it cannot be used with -overwrite, -delete, -append, -atomic or -diff"},
      {options.copy.compare_only && options.copy.ignore_failures, "--compare must read all sources; leave out -i"},
      {!options.source_list.empty() && !options.sources.empty(), "with -f, name only the target"},
      {options.source_list.empty() && options.sources.empty(), "name a source and a target; see -help"},
  };
  for (const auto& [broken, message] : rules) {
    if (broken) return InvalidArgument(message);
  }
  return OkStatus();
}

}  // namespace

bool IsOwnProperty(std::string_view name) { return name.starts_with("distcp.") || FieldOfProperty(name) != nullptr; }

Result<Options> ParseOptions(const std::vector<std::string>& arguments) {
  Options options;
  for (size_t at = 0; at < arguments.size(); ++at) {
    const std::string& word = arguments[at];
    if (!word.starts_with('-')) {
      options.sources.push_back(word);
      continue;
    }
    const auto* flag = std::ranges::find(kFlags, WithoutDashes(word), [](const Flag& one) { return WithoutDashes(one.name); });
    if (flag == std::end(kFlags)) {
      TUSK_TRY(word.starts_with("-p") ? ParseAttributes(std::string_view(word).substr(2), options) : UnknownFlag(word));
      continue;
    }
    const size_t count = flag->values.empty() ? 0 : 1 + static_cast<size_t>(std::ranges::count(flag->values, ' '));
    if (arguments.size() - at - 1 < count) return InvalidArgument(word + " needs " + std::string(flag->values));
    TUSK_TRY(flag->parse(FlagValues(arguments).subspan(at + 1, count), options).WithContext(word));
    at += count;
  }
  if (options.help) return options;
  if (options.sources.empty()) return InvalidArgument("name a source and a target; see -help");
  options.target = options.sources.back();
  options.sources.pop_back();
  TUSK_TRY(CheckCombination(options));
  if (options.copy.compare_only) options.update = true;
  return options;
}

Status AdaptToObjectStore(bool is_target, Options* options) {
  if (!options->copy.preserved.empty())
    return InvalidArgument("S3 has no attributes for -p to preserve; `tusk backups` keeps them");
  if (options->diff) return InvalidArgument("S3 has no snapshots for -diff; use -update -delete");
  if (!is_target) return OkStatus();
  if (options->atomic) return InvalidArgument("S3 cannot rename a tree, which -atomic needs");
  if (options->append) return InvalidArgument("S3 cannot append to an object; leave out -append");
  if (options->copy.blocks_per_chunk.value_or(0) != 0)
    return InvalidArgument("one map writes each object of S3; leave out -blocksperchunk");
  options->copy.blocks_per_chunk = 0;
  return OkStatus();
}

cli::CommandTree DescribeCommand() {
  cli::CommandTree tree{
      .name = "tusk distcp",
      .about =
          "Copies trees within a cluster or between clusters, as a job.\n\n"
          "A path is /PATH, hdfs://HOST:PORT/PATH of a Tusk cluster, [s]webhdfs://HOST:PORT/PATH of an HDFS,\n"
          "or s3://BUCKET/PATH.",
      .examples =
          "Examples:\n  tusk distcp /data /backup\n  tusk distcp -update -delete -p webhdfs://old:9870/data /data\n"
          "  tusk distcp --compare -p webhdfs://old:9870/data /data",
      .words = {{.name = "PATH", .help = "The sources, and then the target", .required = true, .several = true}}};
  for (const Flag& flag : kFlags) {
    if (flag.help.empty()) continue;
    tree.flags.push_back({.names = {std::string(flag.name)}, .value = std::string(flag.values), .help = std::string(flag.help)});
  }
  return tree;
}

std::string HelpText() {
  constexpr size_t kHelpColumn = 28;
  const cli::CommandTree tree = DescribeCommand();
  std::string text = tree.about + "\n\nusage: tusk distcp [FLAGS] SOURCE... TARGET\n\n";
  for (const cli::CommandFlag& flag : tree.flags) {
    std::string line = "  " + flag.names.front() + " " + flag.value;
    line.resize(kHelpColumn, ' ');
    text += line + flag.help + "\n";
  }
  return text + "\n" + tree.examples + "\n";
}

}  // namespace tusk::mr::distcp
