// The source of a subscription to MySQL or MariaDB. Its publication is a database, and it creates nothing on the server.
//
// Thread: one.
#pragma once

#include "ingest/databases/capture/change_source.h"
#include "ingest/databases/capture/source_options.h"

namespace tusk::databases::binlog {

Result<std::unique_ptr<capture::ChangeSource>> OpenBinlogSource(const capture::SourceOptions& options);

}  // namespace tusk::databases::binlog
