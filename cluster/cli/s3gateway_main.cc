// tusk_s3gateway: `tusk` with the S3 gateway. `tusk` hands over to it, so a cluster without the gateway need not build it.
#include "cluster/cli/tusk.h"
#include "dfs/s3/daemon.h"

int main(int argc, char** argv) {
  return tusk::cluster::RunTusk({argv + (argc > 0 ? 1 : 0), argv + argc}, {},
                                {.run_s3_gateway = tusk::dfs::s3gateway::RunS3Gateway});
}
