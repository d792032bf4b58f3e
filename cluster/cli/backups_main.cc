// tusk_backups: `tusk` with the backups of a whole cluster. It is also the binary of their jobs.
#include "cluster/backup/full/command.h"
#include "cluster/backup/full/transfer_job.h"
#include "cluster/cli/tusk.h"
#include "mapreduce/host/task_host.h"

int main(int argc, char** argv) {
  std::vector<std::string> arguments(argv + (argc > 0 ? 1 : 0), argv + argc);
  if (arguments.empty() || arguments.front() != tusk::mr::kTaskHostFlag)
    return tusk::cluster::RunTusk(arguments, {}, {.run_backups = tusk::cluster::backup::RunBackups});
  const tusk::cluster::backup::TransferProgram program;
  tusk::mr::MainParts parts;
  parts.stages = {&program};
  return tusk::mr::RunTaskHost(parts, std::move(arguments));
}
