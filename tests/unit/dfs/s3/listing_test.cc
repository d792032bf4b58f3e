// Listings of random trees, compared with a sorted set of their keys.
#include "dfs/s3/store/listing.h"

#include <gmock/gmock.h>

#include <map>
#include <set>

#include "common/base/random.h"
#include "dfs/protocol/path.h"
#include "dfs/s3/store/names.h"
#include "tests/harness/test_seed.h"

namespace tusk::dfs::s3gateway {
namespace {

// These sort on both sides of the slash, the colon and U+F03A.
std::string RandomKeyText(Random& random, size_t most) {
  static const std::vector<std::string> pieces = {"a", "a", "b", "/", "/", "-", ".x", " ", "0", ":", ":", ";", "é", "😀"};
  std::string text;
  for (size_t left = random.Below(most + 1); left > 0; --left) text += pieces[random.Below(pieces.size())];
  return text;
}

class ListedTree {
 public:
  explicit ListedTree(uint32_t page) : page_(page) { Add("/b", true, {}); }

  // An unfinished upload implies its directories, but is no key.
  void Put(const std::string& key, bool is_finished) {
    const Result<std::string> path = PathOfKey("/b", key);
    if (!path.ok() || files_.contains(*path)) return;
    for (size_t end = path->find('/', 3); end != std::string::npos; end = path->find('/', end + 1)) {
      const std::string parent = path->substr(0, end);
      if (!files_.contains(parent)) Add(parent, true, {.is_implied = true});
      if (!files_[parent].status.is_directory) return;
    }
    Add(is_finished ? *path : *path + ".0123456789abcdef._COPYING_", key.ends_with('/') && is_finished, {.etag = "0"});
    if (is_finished) keys.insert(key);
  }

  Result<VersionedListing> Read(const VersionQuery& query) {
    ++requests;
    std::string reached = query.path;
    while (!files_.contains(reached)) reached = std::string(PathParent(reached));
    VersionedListing listing{files_[reached], {}, false, {}};
    if (reached != query.path || query.limit == 0) return listing;
    const std::set<std::string>& names = children_[reached];
    for (auto name = names.lower_bound(std::max(query.first, query.prefix));
         name != names.end() && name->starts_with(query.prefix); ++name) {
      listing.more = listing.children.size() == std::min(query.limit, page_);
      if (listing.more) break;
      listing.children.push_back(files_[JoinDfsPath(reached, *name)]);
    }
    return listing;
  }

  // Follows the pages to the end.
  std::vector<std::string> List(ListQuery query) {
    std::vector<std::string> all;
    do {
      const KeyListing page = *ListKeys([this](const VersionQuery& names) { return Read(names); }, "/b", query);
      std::vector<std::string> names = page.prefixes;
      for (const ListedObject& object : page.objects) names.push_back(object.key);
      EXPECT_TRUE(std::ranges::is_sorted(page.prefixes) && std::ranges::is_sorted(page.objects, {}, &ListedObject::key));
      EXPECT_TRUE(page.next_after.empty() ? names.size() <= query.limit && (all.empty() || !names.empty())
                                          : names.size() == query.limit);
      std::ranges::sort(names);
      all.insert(all.end(), names.begin(), names.end());
      query.after = page.next_after;
    } while (!query.after.empty() && all.size() <= keys.size());
    return all;
  }

  std::set<std::string> keys;
  size_t requests = 0;

 private:
  void Add(const std::string& path, bool is_directory, const Record& record) {
    if (files_.contains(path)) return;
    VersionedFile& file = files_[path];
    file.status.path = path;
    file.status.is_directory = is_directory;
    file.xattr = EncodeRecord(record);
    children_[std::string(PathParent(path))].emplace(PathName(path));
    ++files_[std::string(PathParent(path))].status.children;
  }

  const uint32_t page_;
  std::map<std::string, VersionedFile> files_;
  std::map<std::string, std::set<std::string>> children_;
};

std::vector<std::string> ExpectedNames(const std::set<std::string>& keys, const ListQuery& query) {
  std::set<std::string> names;
  for (const std::string& key : keys) {
    const size_t end = query.delimiter.empty() ? key.npos : key.find(query.delimiter, query.prefix.size());
    const std::string name = end == key.npos ? key : key.substr(0, end + query.delimiter.size());
    if (key.starts_with(query.prefix) && name > query.after) names.insert(name);
  }
  return {names.begin(), names.end()};
}

TEST(S3Listing, GivesWhatASortedSetDoes) {
  Random random(TestSeed());
  for (int round = 0; round < 150; ++round) {
    ListedTree tree(static_cast<uint32_t>(1 + random.Below(8)));
    for (size_t left = random.Below(200); left > 0; --left) tree.Put(RandomKeyText(random, 6), !random.OneIn(10));
    for (int i = 0; i < 20; ++i) {
      const ListQuery query{RandomKeyText(random, 2), random.OneIn(2) ? "/" : RandomKeyText(random, 2),
                            RandomKeyText(random, random.OneIn(2) ? 4 : 0), 1 + random.Below(30)};
      ASSERT_EQ(tree.List(query), ExpectedNames(tree.keys, query))
          << "round " << round << ", prefix '" << query.prefix << "', delimiter '" << query.delimiter << "', after '"
          << query.after << "'";
    }
  }
}

TEST(S3Listing, MissesNoKeyAmongSimilarNamesAndUnfinishedUploads) {
  static const std::vector<std::string> names = {"a", "a-b", "a:", "é", "a.b", "a0"};
  Random random(TestSeed());
  for (int round = 0; round < 1000; ++round) {
    ListedTree tree(static_cast<uint32_t>(1 + random.Below(4)));
    for (size_t left = random.Below(40); left > 0; --left) {
      std::string key = names[random.Below(names.size())];
      for (size_t depth = random.Below(3); depth > 0; --depth) key += "/" + names[random.Below(names.size())];
      tree.Put(key, !random.OneIn(3));
    }
    ASSERT_EQ(tree.List({}), ExpectedNames(tree.keys, {})) << "round " << round;
  }
}

TEST(S3Listing, NeedsFewRequestsForAPageOfALargeDirectory) {
  for (const char* middle : {"-x.parquet", ":00:00.json"}) {
    ListedTree tree(1000);
    for (int i = 10'000; i < 15'000; ++i) tree.Put("logs/part-" + std::to_string(i) + middle, true);
    EXPECT_EQ(tree.List({.prefix = "logs/", .delimiter = "/"}).size(), 5000u);
    EXPECT_LT(tree.requests, 5 * 40u) << middle;
  }
}

TEST(S3Listing, NeedsNoMoreRequestsForAMarkerThanForTheLongestName) {
  for (const char* piece : {"-", ":", ":-", "a/", "é"}) {
    std::string marker;
    while (marker.size() < 4000) marker += piece;
    ListedTree tree(1000);
    for (const std::string& key : {std::string("+"), std::string("only"), std::string("😀"), marker.substr(0, 60)})
      tree.Put(key, true);
    EXPECT_EQ(tree.List({.after = marker}), ExpectedNames(tree.keys, {.after = marker})) << piece;
    EXPECT_LT(tree.requests, kMaxNameBytes + 20) << piece;
  }
}

TEST(S3Listing, GoesOnAfterAMarkerThatIsLongerThanTheLongestName) {
  ListedTree tree(1000);
  const std::string name(kMaxNameBytes, '-');
  tree.Put(name + "/x", true);
  for (const char* rest : {"", "-", "--", "---", "/", "/w", "/x", "0"}) {
    const ListQuery query{.after = name + rest};
    EXPECT_EQ(tree.List(query), ExpectedNames(tree.keys, query)) << rest;
  }
}

}  // namespace
}  // namespace tusk::dfs::s3gateway
