// Mahout's input: any bytes are refused, or give the same preferences however they are cut, from which recommendations can be made.
#include <glog/logging.h>

#include <sstream>

#include "sqlgateway/tools/mahout/recommender.h"
#include "tests/fuzz/seeds.h"

namespace tusk::fuzz {

std::vector<std::string> Seeds() {
  return {"1,10,4.5\n1,11,3\n1,12,1\n2,10,2\n2,11,-1\n3\t12\t5\t881250949\r\n3,10\n",
          std::string("\xFF\xFE"
                      "1\0,\0"
                      "2\0\n\0",
                      10),
          "-i a -o b -s SIMILARITY_COSINE --maxPrefsPerUser 5 -b true -tr 0.5 -Dmapred.reduce.tasks=1"};
}

}  // namespace tusk::fuzz

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using namespace tusk::sql::mahout;  // NOLINT(google-build-using-namespace)
  const std::string_view bytes = tusk::fuzz::View(data, size);
  std::istringstream text{std::string(bytes)};
  std::vector<std::string> words;
  for (std::string word; text >> word;) words.push_back(word);
  const auto flags = ParseJobFlags(Job::kRecommendItemBased, words);
  CHECK(flags.ok() ? !flags->input.empty() && flags->recommendations > 0 : flags.status().code() == tusk::Code::kInvalidArgument);

  std::vector<Preference> whole, pieces;
  if (!PreferenceParser(LineFormat::kPairWithValue, whole).Add(bytes, true).ok()) return 0;
  PreferenceParser parser(LineFormat::kPairWithValue, pieces);
  // The encoding is detected from the first bytes, so only ASCII is cut.
  const bool is_ascii = std::ranges::all_of(bytes, [](char c) { return c > 0; });
  const size_t cut = is_ascii ? size / 2 : 0;
  CHECK(parser.Add(bytes.substr(0, cut), false).ok() && parser.Add(bytes.substr(cut), true).ok());
  CHECK(std::ranges::equal(whole, pieces, [](const Preference& a, const Preference& b) {
    return a.user == b.user && a.item == b.item && a.value == b.value;
  }));

  JobOptions options;
  options.similarity = static_cast<tusk::sql::learning::Similarity>(size % 7);
  Recommender recommender(whole, options);
  recommender.FindSimilarItems([] {});
  for (uint32_t item = 0; item < recommender.item_count(); ++item)
    CHECK(recommender.SimilarityLines(item).find("NaN") == std::string::npos);
  for (uint32_t user = 0; user < recommender.user_count(); ++user)
    CHECK(recommender.RecommendationLine(user).find("NaN") == std::string::npos);
  return 0;
}
