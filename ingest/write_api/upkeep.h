// What the server does for a table while nobody waits: moves its row log into Parquet, deletes the segments behind, and joins the small files that this leaves.
//
// Thread: the caller's.
#pragma once

#include "ingest/write_api/log_writer.h"

namespace tusk::sql::warehouse {
class Warehouse;
}  // namespace tusk::sql::warehouse

namespace tusk::sql::ingest {

Status MoveAndTrim(warehouse::Warehouse& warehouse, const MovePlan& plan);

}  // namespace tusk::sql::ingest
