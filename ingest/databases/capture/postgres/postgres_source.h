// The changes of PostgreSQL's publications, from a logical replication slot. A position is an LSN, such as 0/16B3748.
//
// Its options are slot_name and create_slot. It alters nothing at the source except its slots.
// Errors and thread: as in change_source.h.
#pragma once

#include <memory>

#include "ingest/databases/capture/change_source.h"
#include "ingest/databases/capture/source_options.h"

namespace tusk::databases::capture {

Result<std::unique_ptr<ChangeSource>> OpenPostgresSource(const SourceOptions& options);

}  // namespace tusk::databases::capture
