#include "sqlgateway/storage/tables/conflict.h"

#include <gtest/gtest.h>

#include "tests/unit/sqlgateway/storage/tables/example_table.h"

namespace tusk::sql::tables {
namespace {

SnapshotPtr Base() {
  auto base = std::make_shared<Snapshot>();
  base->version = 0;
  base->metadata = TwoColumns();
  base->files = {File("a"), File("b")};
  return base;
}

// What others may have done; all combinations of these.
struct Theirs {
  bool adds, removes_same, removes_other, rearranges, metadata, protocol;
};
CommitEntry EntryOf(const Theirs& theirs) {
  CommitEntry entry;
  const bool change = !theirs.rearranges;
  if (theirs.adds) entry.added.push_back({.file = File("new"), .data_change = change});
  if (theirs.removes_same) entry.removed.push_back({.file = File("a"), .deleted_ms = 1, .data_change = change});
  if (theirs.removes_other) entry.removed.push_back({.file = File("b"), .deleted_ms = 1, .data_change = change});
  if (theirs.metadata) entry.metadata = TwoColumns();
  if (theirs.protocol) entry.protocol = Protocol();
  return entry;
}

TEST(CheckRebase, DecidesEveryCombination) {
  for (unsigned bits = 0; bits < 512; ++bits) {
    const auto bit = [&](int number) { return (bits >> number & 1) != 0; };
    const Theirs theirs{bit(0), bit(1), bit(2), bit(3), bit(4), bit(5)};
    const bool adds = bit(6), removes = bit(7), depends = bit(8);
    Change change{.folder = "/t", .base = Base(), .added = {}, .removed = {}};
    if (adds) change.added = {File("mine")};
    if (removes) change.removed = {"a"};
    change.depends_on_all_rows = depends;

    const bool rows_changed = !theirs.rearranges && (theirs.adds || theirs.removes_same || theirs.removes_other);
    const bool conflict = theirs.metadata || theirs.protocol || (removes && theirs.removes_same) || (depends && rows_changed);
    const Status status = CheckRebase(change, EntryOf(theirs));
    EXPECT_EQ(status.code(), conflict ? Code::kAborted : Code::kOk) << "case " << bits << ": " << status;
  }
}

TEST(CheckRebase, TellsWhoWasFirst) {
  CommitEntry entry = EntryOf(
      {.adds = false, .removes_same = true, .removes_other = false, .rearranges = false, .metadata = false, .protocol = false});
  entry.info.user = "bob";
  entry.info.operation = "UPDATE";
  const Status status = CheckRebase(Removing("/t", Base(), "a"), entry);
  EXPECT_NE(status.message().find("bob (UPDATE)"), std::string::npos) << status;
}

TEST(CheckRebase, NewColumnsTakeOldRowsAndNewConstraintsDoNot) {
  const Metadata older = TwoColumns();
  EXPECT_TRUE(TakesRowsOf(older, older));
  const auto with = [&](const std::function<void(Metadata&)>& change) {
    Metadata newer = older;
    change(newer);
    return TakesRowsOf(older, newer);
  };
  EXPECT_TRUE(with([](Metadata& m) { m.fields.push_back({.name = "c", .type = "long"}); }));
  EXPECT_TRUE(with([](Metadata& m) { m.configuration["tusk.owner"] = "ann"; }));
  EXPECT_TRUE(with([](Metadata& m) { m.description = "a table"; }));
  EXPECT_FALSE(with([](Metadata& m) { m.fields.push_back({.name = "c", .type = "long", .nullable = false}); }));
  EXPECT_FALSE(with([](Metadata& m) { m.fields.pop_back(); }));
  EXPECT_FALSE(with([](Metadata& m) { m.fields[0].type = "string"; }));
  EXPECT_FALSE(with([](Metadata& m) { m.fields[0].nullable = false; }));
  EXPECT_FALSE(with([](Metadata& m) { m.partition_columns = {"b"}; }));
  EXPECT_FALSE(with([](Metadata& m) { m.configuration["delta.constraints.c"] = "a > 0"; }));

  Change change{.folder = "/t", .base = Base(), .added = {}, .removed = {}, .metadata = older};
  change.metadata->configuration["delta.constraints.c"] = "a > 0";
  const CommitEntry appended = EntryOf(
      {.adds = true, .removes_same = false, .removes_other = false, .rearranges = false, .metadata = false, .protocol = false});
  EXPECT_EQ(CheckRebase(change, appended).code(), Code::kAborted);
}

}  // namespace
}  // namespace tusk::sql::tables
