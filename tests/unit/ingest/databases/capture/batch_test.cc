#include "ingest/databases/capture/batch.h"

#include <gtest/gtest.h>

#include "common/base/random.h"
#include "tests/harness/fake_file_system.h"
#include "tests/harness/test_seed.h"

namespace tusk::databases::capture {
namespace {

SourceTable NumberedTable(uint64_t number, const std::string& type = "text") {
  return {{"s", "t" + std::to_string(number)}, {{"id", type}}, {0}};
}

// Tables 0 and 1 have been copied, and table 2 is new. A second deletion of the row stops its table.
Status SendRandomEvent(Batch& batch, Random& random) {
  const uint64_t number = random.Below(3);
  const SourceTable table = NumberedTable(number);
  const Value row[] = {{Value::Kind::kText, "1"}};
  switch (random.Below(12)) {
    case 0: batch.Begin(static_cast<int64_t>(random.Below(200))); break;
    case 1: batch.Fail(table.name, "its log cannot be read"); break;
    case 2: batch.RetractChanges(table.name); break;
    case 3: return batch.Compare({{.name = table.name}});
    case 4: return batch.Insert(NumberedTable(number, "integer"), row);
    case 5:
    case 6: return batch.Delete(table, row);
    default: return batch.Upsert(table, row);
  }
  return OkStatus();
}

TEST(SubscriptionBatch, KeepsItsInvariantsThroughRandomEvents) {
  Random random(TestSeed());
  const auto opened = warehouse::Warehouse::Open(std::make_shared<tusk::testing::FakeFileSystem>(), "/warehouse", "").value();
  FieldsByType types;
  KeyIndexes indexes;
  Workspace workspace(*opened, types, indexes);
  const std::string id = "s";
  const SubscriptionOptions options;
  SubscriptionState committed{.batches = 1, .time_us = 100};
  for (const SourceTable& table : {NumberedTable(0), NumberedTable(1)}) committed.tables[table.name].table = table;
  for (int run = 0; run < 200; ++run) {
    Batch batch({workspace, id, options, [](const TableName*, int64_t) { return OkStatus(); }, [] { return 200; }}, committed);
    for (int step = 0; step < 15; ++step) {
      ASSERT_EQ(SendRandomEvent(batch, random), OkStatus());
      ASSERT_EQ(batch.CheckInvariants(), OkStatus()) << "run " << run << ", step " << step;
    }
  }
}

}  // namespace
}  // namespace tusk::databases::capture
