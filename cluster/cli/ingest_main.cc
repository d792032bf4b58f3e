// tusk_ingest: `tusk` with the parts that need gRPC and the SQL engine. Their shared libraries take longer to load than most commands take to run,
// so `tusk` is without them, and hands over to this program where they are needed.
#include "cluster/cli/tusk.h"
#include "ingest/command/ingest.h"

int main(int argc, char** argv) {
  return tusk::cluster::RunTusk({argv + (argc > 0 ? 1 : 0), argv + argc}, {},
                                {.run_ingest = tusk::sql::RunIngest, .connect = tusk::sql::IngestClient::Connect});
}
