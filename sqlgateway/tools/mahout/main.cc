// tusk_mahout: the program behind `tusk mahout`. It computes in its own memory, without jobs.
#include <algorithm>
#include <cstdlib>
#include <iostream>
#include <new>

#include "common/base/try.h"
#include "common/cli/exit_code.h"
#include "common/cli/progress.h"
#include "common/cli/tree_json.h"
#include "common/config/usual_file.h"
#include "common/security/use_security.h"
#include "dfs/protocol/settings.h"
#include "sqlgateway/tools/mahout/files.h"
#include "sqlgateway/tools/mahout/flags.h"
#include "sqlgateway/tools/mahout/recommender.h"

namespace tusk::sql::mahout {
namespace {

constexpr std::string_view kMahoutUsage = R"(Finds similar items and recommends items, from text files.

usage: tusk mahout PROGRAM FLAG...

  itemsimilarity      Writes the most similar items of each item
  recommenditembased  Writes recommendations for each user

`tusk mahout PROGRAM --help` lists a program's flags. For other methods, use CREATE MODEL in SQL.

Example:
  tusk mahout recommenditembased -i ratings.csv -o recommendations -s SIMILARITY_COSINE
)";

// Shows progress on a terminal, and elsewhere only for long work.
cli::Progress::Options ProgressOf(std::string label, size_t total) {
  return {std::move(label), cli::ProgressUnit::kItems, total, std::chrono::seconds(10),
          cli::StdErrIsTerminal() || total >= 100000};
}

Status WriteLines(JobFiles& files, const std::string& path, size_t count, const std::function<std::string(uint32_t)>& lines_of) {
  cli::Progress progress(ProgressOf("writing " + path, count));
  return files.WriteOutput(path, [&](const dfs::Sink& sink) -> Status {
    std::string buffer;
    for (uint32_t i = 0; i < count; ++i) {
      buffer += lines_of(i);
      progress.Add(1);
      if (buffer.size() < (1 << 20) && i + 1 < count) continue;
      TUSK_TRY(sink(std::as_bytes(std::span(buffer))));
      buffer.clear();
    }
    return OkStatus();
  });
}

Result<Filters> ReadFilters(JobFiles& files, const JobOptions& options) {
  Filters filters;
  const auto read = [&](const std::string& path, LineFormat format, std::optional<std::vector<Preference>>& lines) -> Status {
    if (path.empty()) return OkStatus();
    TUSK_ASSIGN(lines, files.Read(path, format));
    return OkStatus();
  };
  TUSK_TRY(read(options.users_file, LineFormat::kId, filters.users));
  TUSK_TRY(read(options.items_file, LineFormat::kId, filters.items));
  TUSK_TRY(read(options.user_item_file, LineFormat::kPair, filters.allowed));
  TUSK_TRY(read(options.filter_file, LineFormat::kPair, filters.excluded));
  return filters;
}

Status RunMahoutJob(Job job, const JobOptions& options) {
  const config::Config::Sources sources{.file = config::UsualFile(), .allow_unknown_sections = true};
  TUSK_ASSIGN(const config::Config config, security::LoadAndUse({dfs::kDfsSettings}, sources));
  const auto is_set = [](const char* name) { return std::getenv(name) != nullptr && *std::getenv(name) != '\0'; };
  JobFiles files(config, is_set("MAHOUT_LOCAL") || (sources.file.empty() && !is_set("TUSK_DFS_NAMENODE_ADDRESS")));
  TUSK_TRY(files.CheckAbsent(options.output));
  if (!options.similarity_output.empty()) TUSK_TRY(files.CheckAbsent(options.similarity_output));
  TUSK_ASSIGN(const Filters filters, ReadFilters(files, options));
  TUSK_ASSIGN(auto preferences, files.Read(options.input, options.boolean_data ? LineFormat::kPair : LineFormat::kPairWithValue));
  if (preferences.empty()) return InvalidArgument(options.input + " has no preferences");

  Recommender recommender(std::move(preferences), options);
  if (recommender.user_count() == 0)
    return InvalidArgument("no user has as many preferences other than 0 as --minPrefsPerUser asks for");
  {
    cli::Progress progress(ProgressOf("comparing items", recommender.item_count()));
    recommender.FindSimilarItems([&] { progress.Add(1); });
  }
  const std::string& similarities = job == Job::kItemSimilarity ? options.output : options.similarity_output;
  if (!similarities.empty()) {
    TUSK_TRY(WriteLines(files, similarities, recommender.item_count(),
                        [&](uint32_t item) { return recommender.SimilarityLines(item); }));
  }
  if (job == Job::kItemSimilarity) return OkStatus();
  recommender.SetFilters(filters);
  return WriteLines(files, options.output, recommender.user_count(),
                    [&](uint32_t user) { return recommender.RecommendationLine(user); });
}

int RunMahout(const std::vector<std::string>& words) {
  if (cli::AsksToDescribe(words))
    return cli::PrintTree({.commands = {DescribeJob(Job::kItemSimilarity), DescribeJob(Job::kRecommendItemBased)}});
  const auto is_help = [](const std::string& word) { return word == "--help" || word == "-h"; };
  if (words.empty() || is_help(words[0])) return std::cout << kMahoutUsage, words.empty() ? cli::kExitUsage : cli::kExitOk;
  const std::string package = "org.apache.mahout.cf.taste.hadoop.", command = "tusk mahout " + words[0];
  const bool recommends = words[0] == "recommenditembased" || words[0] == package + "item.RecommenderJob";
  if (!recommends && words[0] != "itemsimilarity" && words[0] != package + "similarity.item.ItemSimilarityJob") {
    cli::Fail("tusk mahout", InvalidArgument("the program " + words[0] +
                                             " is not supported, only itemsimilarity and recommenditembased; for "
                                             "clustering, classification and factorization, use CREATE MODEL in SQL"));
    return cli::kExitUsage;
  }
  const Job job = recommends ? Job::kRecommendItemBased : Job::kItemSimilarity;
  if (std::ranges::any_of(words, is_help))
    return std::cout << "usage: " << command << " FLAG...\n\n" << JobFlagHelp(job), cli::kExitOk;
  const Result<JobOptions> options = ParseJobFlags(job, std::span(words).subspan(1));
  if (!options.ok()) return cli::Fail(command, options.status()), cli::kExitUsage;
  for (const std::string& flag : options->without_effect)
    std::cerr << command << ": " << flag << " has no effect, because no job is run\n";
  try {
    const Status status = RunMahoutJob(job, *options);
    return status.ok() ? cli::kExitOk : cli::Fail(command, status);
  } catch (const std::bad_alloc&) {
    return cli::Fail(command, ResourceExhausted("the preferences do not fit into this machine's memory"));
  }
}

}  // namespace
}  // namespace tusk::sql::mahout

int main(int argc, char** argv) { return tusk::sql::mahout::RunMahout({argv + (argc > 0 ? 1 : 0), argv + argc}); }
