// tusk_pig_batch runs the tasks of Pig's large queries. It is tusk_sql_batch with Pig's functions.
#include <deque>

#include "common/base/try.h"
#include "mapreduce/api/main.h"
#include "mapreduce/records/context.h"
#include "sqlgateway/execution/jobs/batch_program.h"
#include "sqlgateway/execution/jobs/database.h"
#include "sqlgateway/tools/pig/runtime/engine_functions.h"
#include "sqlgateway/tools/pig/runtime/warnings.h"

namespace tusk::sql::pig {
namespace {

// Leaves the warnings of each task in a file, which a later attempt of the task replaces.
class WarningProgram final : public mr::JobProgram {
 public:
  explicit WarningProgram(const mr::JobProgram& stage) : stage_(stage) {}
  mr::ProgramTraits traits() const override { return stage_.traits(); }
  void Warm() const override { stage_.Warm(); }
  Status RunMap(mr::MapRun& run) const override { return SaveWarnings(stage_.RunMap(run), run.fs, run.context); }
  Status RunReduce(mr::ReduceRun& run) const override { return SaveWarnings(stage_.RunReduce(run), run.fs, run.context); }

 private:
  static Status SaveWarnings(const Status& outcome, dfs::FileSystem& files, const mr::Context& context) {
    const std::vector<Warning> warnings = TakeWarnings();
    if (!outcome.ok() || warnings.empty()) return outcome;
    const std::string &attempt = context.task().attempt, directory = context.Get(kWarningsArgument);
    return dfs::WriteWholeFile(
        files, directory + "/_" + attempt, EncodeWarnings(warnings),
        {.overwrite = true, .create_parents = false, .becomes = directory + "/" + attempt.substr(0, attempt.rfind('_'))});
  }

  const mr::JobProgram& stage_;
};

}  // namespace
}  // namespace tusk::sql::pig

int main(int argc, char** argv) {
  tusk::sql::jobs::Database::add_functions = tusk::sql::pig::AddEngineFunctions;
  std::deque<tusk::sql::pig::WarningProgram> stages;
  tusk::mr::MainParts parts;
  for (const tusk::mr::JobProgram* stage : tusk::sql::jobs::BatchStages()) parts.stages.push_back(&stages.emplace_back(*stage));
  parts.usage.summary = "Runs the large queries of Pig scripts; to run a script, use tusk pig.";
  parts.usage.check = [](const tusk::mr::Context&) { return tusk::InvalidArgument("tusk pig submits these jobs"); };
  return tusk::mr::RunMain(parts, argc, argv);
}
