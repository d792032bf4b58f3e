#include "ingest/databases/capture/net_changes.h"
#include "common/base/random.h"
#include "tests/harness/test_seed.h"

#include <gtest/gtest.h>

#include <map>

namespace tusk::databases::capture {
namespace {

using Old = NetChanges::Old;
using Pairs = std::map<std::string, std::string>;

const SourceTable kKeyed{{"s", "t"}, {{"id", "text"}, {"v", "text"}}, {0}};

std::vector<Value> RowOf(std::string_view id, std::string_view value) {
  return {{Value::Kind::kText, id}, {value == "unchanged" ? Value::Kind::kUnchanged : Value::Kind::kText, value}};
}

// Does what the engine does with the entries.
Pairs AfterEntries(const Pairs& stored, const NetChanges& changes) {
  Pairs rows = stored;
  for (const NetChanges::Entry& entry : changes.entries()) {
    if (entry.old == Old::kNone) continue;
    const bool has_row = rows.erase(entry.old_key) == 1;
    EXPECT_TRUE(has_row || (entry.old == Old::kOptional && !stored.contains(entry.old_key)));
  }
  for (const NetChanges::Entry& entry : changes.entries()) {
    if (!entry.row) continue;
    const std::vector<std::string_view> fields = SplitCopyFields(*entry.row);
    EXPECT_TRUE(rows.emplace(fields[0], fields[1] == kUnchangedField ? stored.at(entry.old_key) : fields[1]).second);
  }
  return rows;
}

// Tries each change that the source could make next.
void TryAllChanges(const Pairs& stored, const Pairs& source, const NetChanges& changes, int depth) {
  ASSERT_EQ(changes.CheckInvariants(), OkStatus());
  ASSERT_EQ(AfterEntries(stored, changes), source);
  if (depth == 0) return;
  const std::string fresh = "v" + std::to_string(depth);
  const auto attempt = [&](const std::string& gone, const Pairs& added, const std::function<Status(NetChanges&)>& change) {
    Pairs next = source;
    next.erase(gone);
    next.insert(added.begin(), added.end());
    NetChanges more = changes;
    ASSERT_TRUE(change(more).ok());
    TryAllChanges(stored, next, more, depth - 1);
  };
  for (const std::string key : {"a", "b"}) {
    const std::string other = key == "a" ? "b" : "a";
    attempt(key, {{key, fresh}}, [&](NetChanges& net) { return net.Update({}, RowOf(key, fresh), Old::kOptional, 1); });
    attempt(key, {}, [&](NetChanges& net) { return net.Delete(RowOf(key, ""), Old::kOptional, 1); });
    if (!source.contains(key)) {
      attempt(key, {{key, fresh}}, [&](NetChanges& net) { return net.Insert(RowOf(key, fresh), 1); });
      continue;
    }
    attempt(key, {}, [&](NetChanges& net) { return net.Delete(RowOf(key, ""), Old::kRequired, 1); });
    attempt("", {}, [&](NetChanges& net) { return net.Update({}, RowOf(key, "unchanged"), Old::kRequired, 1); });
    if (source.contains(other)) continue;
    attempt(key, {{other, source.at(key)}},
            [&](NetChanges& net) { return net.Update(RowOf(key, ""), RowOf(other, "unchanged"), Old::kRequired, 1); });
  }
}

TEST(NetChanges, HaveTheEffectOfEverySequenceOfFourChanges) {
  for (const Pairs& stored : {Pairs{}, Pairs{{"a", "x"}}, Pairs{{"a", "x"}, {"b", "y"}}})
    TryAllChanges(stored, stored, NetChanges(kKeyed, false), 4);
}

TEST(NetChanges, RefuseToChangeADeletedRow) {
  NetChanges changes(kKeyed, false);
  ASSERT_TRUE(changes.Delete(RowOf("a", ""), Old::kRequired, 1).ok());
  EXPECT_NE(changes.Update({}, RowOf("a", "x"), Old::kRequired, 1).message().find("(id)=(a)"), std::string::npos);
}

TEST(NetChanges, KeepOnlyVersionsThatHaveLasted) {
  NetChanges changes(kKeyed, true);
  ASSERT_TRUE(changes.Insert(RowOf("a", "x"), 1).ok());
  ASSERT_TRUE(changes.Update({}, RowOf("a", "y"), Old::kRequired, 1).ok());
  ASSERT_TRUE(changes.Delete(RowOf("a", ""), Old::kRequired, 5).ok());
  ASSERT_EQ(changes.versions().size(), 1u);
  const NetChanges::Version& version = changes.versions().front();
  EXPECT_EQ(std::tie(version.row, version.from_us, version.to_us), std::tuple("a\ty", 1, 5));
}

TEST(NetChanges, EscapeValuesAsCopyDoes) {
  std::string line;
  AppendCopyFields(RowOf("\\u\t", "\r\n"), &line);
  EXPECT_EQ(line, "\\\\u\\t\t\\r\\n");
}

TEST(NetChanges, EqualTheSourceThroughRandomChangesWithAHistory) {
  Random random(TestSeed());
  const Pairs stored{{"0", "old"}, {"1", "old"}, {"2", "old"}};
  Pairs source = stored;
  NetChanges changes(kKeyed, true);
  for (int step = 0; step < 300; ++step) {
    const std::string key = std::to_string(random.Below(6)), other = std::to_string(random.Below(6)),
                      value = std::to_string(step);
    const int64_t time_us = step / 3;
    if (!source.contains(key)) {
      ASSERT_EQ(changes.Insert(RowOf(key, value), time_us), OkStatus());
      source[key] = value;
    } else if (!source.contains(other)) {
      ASSERT_EQ(changes.Update(RowOf(key, ""), RowOf(other, "unchanged"), Old::kRequired, time_us), OkStatus());
      source[other] = source.at(key);
      source.erase(key);
    } else if (random.OneIn(2)) {
      ASSERT_EQ(changes.Update({}, RowOf(key, value), Old::kOptional, time_us), OkStatus());
      source[key] = value;
    } else {
      ASSERT_EQ(changes.Delete(RowOf(key, ""), Old::kRequired, time_us), OkStatus());
      source.erase(key);
    }
    ASSERT_EQ(changes.CheckInvariants(), OkStatus()) << "step " << step;
    ASSERT_EQ(AfterEntries(stored, changes), source) << "step " << step;
  }
}

}  // namespace
}  // namespace tusk::databases::capture
