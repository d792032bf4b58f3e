// tusk_flow: `tusk` with workflows and their scheduler. `tusk` hands over to it, so a cluster without workflows need not build them.
#include "cluster/cli/tusk.h"
#include "cluster/users/owned_command.h"
#include "workflow/command/commands.h"
#include "workflow/oozie/oozie.h"

int main(int argc, char** argv) {
  return tusk::cluster::RunTusk({argv + (argc > 0 ? 1 : 0), argv + argc}, {},
                                {.run_scheduler = tusk::flow::RunScheduler,
                                 .run_flow = tusk::flow::RunFlowCommand,
                                 .run_oozie = tusk::flow::RunOozie,
                                 .run_owned = tusk::cluster::RunOwned});
}
