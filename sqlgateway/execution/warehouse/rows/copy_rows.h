// Writes the data of COPY FROM STDIN, or the CSV of a job, to data files. The codecs of the columns read its values.
//
// Errors: PostgreSQL's, with the line and the column in the detail.
// Thread: one. `next` is called by any thread, but by one at a time.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "sqlgateway/execution/warehouse/rows/write_rows.h"
#include "sqlgateway/values/protocol/copy_format.h"

namespace tusk::sql::warehouse {

// The FROM item for PlanLoad.
inline constexpr char kCopyRows[] = "tusk_copy_rows()";

// Returns the format of data for the columns with these indexes.
Result<CopyFormat> CopyFormatFor(const Target& target, const std::vector<size_t>& columns, const CopyOptions& options);

// `next` returns the next bytes, or none at the end. It may throw to abort the load.
Result<Written> WriteCopyRows(Context& context, const Target& target, const std::vector<size_t>& columns, CopyFormat format,
                              std::function<std::string()> next, const LoadQuery& load);

}  // namespace tusk::sql::warehouse
