// Fits the rows of PostgreSQL's log to a copy that still has columns which the source has dropped. The table is copied again after
// such a change, but its history can have the versions up to then.
//
// Thread: pure functions.
#pragma once

#include <optional>
#include <vector>

#include "ingest/databases/capture/postgres/publication.h"

namespace tusk::databases::capture {

// For each column of the copy, its place in the log's rows. A dropped column may have none, and is then NULL.
using LoggedPlaces = std::vector<std::optional<size_t>>;

// Returns nothing unless `now` lacks some columns of `copy`, and the names in `logged` can only mean columns of `copy`.
std::optional<LoggedPlaces> PlaceColumnsOfCopy(const SourceTable& copy, const PublishedTable& now,
                                               const std::vector<pgoutput::RelationColumn>& logged);

// An empty row stays empty.
std::vector<Value> RowAtPlaces(const std::vector<Value>& row, const LoggedPlaces& places);

}  // namespace tusk::databases::capture
