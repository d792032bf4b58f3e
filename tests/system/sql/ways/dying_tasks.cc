// sql_dying_tasks: tusk_sql_batch with an engine that always spills, and with tasks that die after their last row.
#include <csignal>
#include <deque>
#include <functional>
#include <string>

#include "mapreduce/api/main.h"
#include "mapreduce/records/context.h"
#include "sqlgateway/execution/jobs/batch_program.h"
#include "sqlgateway/execution/jobs/database.h"

namespace tusk::sql::jobs {
namespace {

// One first attempt in eight dies. The job's seed and the task decide, so a query loses the same tasks in each run.
Status DieSometimes(const mr::Context& context, Status done) {
  const std::string& attempt = context.task().attempt;
  const std::string task = attempt.substr(attempt.find_last_of("mr"));
  if (attempt.ends_with("_0") && std::hash<std::string>()(context.Get("seed") + task) % 8 == 0) std::raise(SIGKILL);
  return done;
}

class DyingProgram final : public mr::JobProgram {
 public:
  explicit DyingProgram(const mr::JobProgram* program) : program_(program) {}
  mr::ProgramTraits traits() const override { return program_->traits(); }
  void Warm() const override { program_->Warm(); }
  Status RunMap(mr::MapRun& run) const override { return DieSometimes(run.context, program_->RunMap(run)); }
  Status RunReduce(mr::ReduceRun& run) const override { return DieSometimes(run.context, program_->RunReduce(run)); }

 private:
  const mr::JobProgram* const program_;
};

}  // namespace
}  // namespace tusk::sql::jobs

int main(int argc, char** argv) {
  namespace jobs = tusk::sql::jobs;
  jobs::Database::add_functions = [](jobs::Database& database) {
    duckdb::Connection(database.instance()).Query("SET GLOBAL debug_force_external = true")->ThrowIfError();
  };
  std::deque<jobs::DyingProgram> programs;
  tusk::mr::MainParts parts;
  for (const tusk::mr::JobProgram* program : jobs::BatchStages()) parts.stages.push_back(&programs.emplace_back(program));
  return tusk::mr::RunMain(parts, argc, argv);
}
