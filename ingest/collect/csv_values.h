// Respells the numbers and dates in a record from CSV for the columns of its table, by the rules of `tusk ingest load`. A file that
// still grows has no sample, so only the flow's settings and the file's delimiter decide how a value is written.
//
// Errors: kInvalidArgument for a value that is ambiguous or contradicts the settings.
// Thread: pure functions.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"
#include "common/text/value_format.h"
#include "ingest/client/ingest_client.h"

namespace tusk::collect {

// `line` ends with kCsvRowMark or kSemicolonRowMark (record_splitter.h).
Result<std::string> RespellCsvRecord(std::string_view line, const std::vector<sql::StreamColumn>& columns, text::Spelling stated);

}  // namespace tusk::collect
