// What the server does for a table while nobody waits: moves its row log into Parquet, deletes the segments behind, and joins the small files that this leaves.
//
// Thread: the session's.
#pragma once

#include "ingest/write_api/log_writer.h"

namespace tusk::sql {
class TableSession;
}

namespace tusk::sql::ingest {

Status MoveAndTrim(TableSession& session, const MovePlan& plan);
Status JoinCrowdedFiles(TableSession& session, const std::string& folder);

}  // namespace tusk::sql::ingest
