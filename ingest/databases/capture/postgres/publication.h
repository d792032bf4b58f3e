// The tables of PostgreSQL's publications, as its catalog describes them.
//
// The log says nothing when a column is rewritten or added again, a partition is attached, detached or truncated, an enum's label
// is renamed, or a table leaves a publication for a while. A table's revision changes with each of these.
// Errors: those of the session; kFailedPrecondition if a publication does not exist. Thread: that of the session.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "ingest/databases/capture/postgres/pgoutput.h"
#include "ingest/databases/capture/postgres/revision.h"
#include "ingest/databases/capture/postgres/session.h"

namespace tusk::databases::capture {

struct PublishedTable {
  SourceTable table{};
  // The columns as a Relation message describes them.
  std::vector<pgoutput::RelationColumn> logged_columns{};
  TableRevision revision{};
  InitialValues initial_values{};
  // The oids of the table and its partitions.
  std::set<uint32_t> parts{};
  std::string warning{};
  // A condition, or an empty text.
  std::string row_filter{};
  bool is_partitioned = false;
  // Whether the table has been truncated or rewritten since the transaction's snapshot, which then sees no rows.
  bool is_rewritten = false;
  Provenance provenance{};
};
// By the oid of the table.
using PublishedTables = std::map<uint32_t, PublishedTable>;

// It prepares its query, so a session must always ask for the same publications.
Result<PublishedTables> ReadPublishedTables(PostgresSession& session, const std::vector<std::string>& publications);

}  // namespace tusk::databases::capture
