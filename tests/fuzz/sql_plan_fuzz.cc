// The plan file of a batch query: any bytes are refused as damaged, or are a plan whose tasks find their inputs and tables.
#include <glog/logging.h>

#include "sqlgateway/execution/jobs/plan_file.h"
#include "tests/fuzz/seeds.h"
#include "tests/harness/fake_file_system.h"

namespace tusk::fuzz {

std::vector<std::string> Seeds() {
  using namespace sql::jobs;
  auto snapshot = std::make_shared<sql::tables::Snapshot>();
  snapshot->metadata.fields = {{.name = "a", .type = "long"}, {.name = "p", .type = "string"}};
  snapshot->metadata.partition_columns = {"p"};
  snapshot->files = {{.path = "p=x/0", .partition = {{"p", "x"}}, .size = 30},
                     {.path = "1", .partition = {{"p", std::nullopt}}, .size = 20}};
  BatchPlan plan;
  plan.tables[1].snapshot = snapshot;
  plan.fragments = {{.sql = ScanText(1), .tasks = 2, .divided = {{1, ""}}},
                    {.sql = "x0, " + ScanText(1), .level = 1, .inputs = {0}}};
  return {EncodePlanFile(plan, SplitTables(plan))};
}

}  // namespace tusk::fuzz

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using namespace tusk;
  testing::FakeFileSystem files;
  CHECK(dfs::WriteWholeFile(files, "/plan", fuzz::View(data, size), {}).ok());
  const auto file = sql::jobs::PlanFile::Open(files, "/plan");
  if (!file.ok()) {
    CHECK(file.status().code() == Code::kCorruption) << file.status();
    return 0;
  }
  const sql::jobs::BatchPlan& plan = file->plan();
  for (uint32_t number = 0; number < plan.fragments.size(); ++number) {
    const sql::jobs::Fragment& fragment = plan.fragments[number];
    for (const uint32_t input : fragment.inputs) CHECK_LT(input, number);
    const auto splits = file->ReadSplits(number, fragment.tasks / 2);
    CHECK(splits.ok() || splits.status().code() == Code::kCorruption) << splits.status();
    if (splits.ok()) CHECK_GE(sql::jobs::TablesOfTask(plan, fragment, *splits).size(), fragment.divided.size());
  }
  return 0;
}
