// Rows that are a record batch of Arrow. Errors: as in proto_plan.h. Thread: one.
#pragma once

#include <memory>
#include <string_view>

#include "ingest/write_api/rows/arrow_batch.h"
#include "ingest/write_api/rows/row_source.h"

namespace tusk::sql::ingest {

// The first three must outlive them.
Result<std::unique_ptr<RowSource>> ArrowRowsOf(const Schema& table, const ArrowField& schema, std::string_view batch,
                                               MissingMeansDefault defaults);

}  // namespace tusk::sql::ingest
