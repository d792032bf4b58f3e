// What a version of a table has for a stream: which files, in which order, and with which columns.
//
// Source: the rules of Delta Lake's streaming source, with its option skipChangeCommits.
// Thread: pure functions.
#pragma once

#include <vector>

#include "sqlgateway/storage/tables/replay.h"

namespace tusk::sql {

// Whether rows that the table had are gone, or are others.
bool ChangesRows(const tables::CommitEntry& commit);

// Files whose rows the table did not have before. None of a commit that changes rows: its files have old ones and new ones mixed.
std::vector<tables::DataFile> FilesWithNewRows(const tables::CommitEntry& commit);

// So that the times of rows run about as they did when the rows came.
std::vector<tables::DataFile> OldestFirst(std::vector<tables::DataFile> files);

// Columns that have only been added since are NULL in the rows of then.
tables::Metadata WithLaterColumns(tables::Metadata then, const tables::Metadata& now);

}  // namespace tusk::sql
