// tusk_sql_batch: what TaskTrackers run for the gateway's large queries.
#include "mapreduce/api/main.h"
#include "mapreduce/records/context.h"
#include "sqlgateway/execution/jobs/batch_program.h"

int main(int argc, char** argv) {
  tusk::mr::MainParts parts;
  parts.stages = tusk::sql::jobs::BatchStages();
  parts.usage.summary = "Runs the large queries of the SQL gateway, which submits them; to ask one, use tusk sql or psql.";
  parts.usage.check = [](const tusk::mr::Context&) {
    return tusk::InvalidArgument("the SQL gateway submits these jobs; to ask a query, use tusk sql or psql");
  };
  return tusk::mr::RunMain(parts, argc, argv);
}
