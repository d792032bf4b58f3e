// What a column makes of a value: the conversions of BigQuery's Storage Write API, and each type from its text. Thread: pure functions.
#pragma once

#include <optional>
#include <string>

#include "ingest/write_api/rows/row_source.h"
#include "sqlgateway/storage/rowlog/packed_row.h"

namespace tusk::sql::ingest {

// Whether any value of this type fits.
bool Takes(const Column& column, Scalar::Type type);

// Packs the value, or says why it does not fit, with the column, its type and the value. `today`: in days since 1970.
std::optional<std::string> FitValue(const Column& column, const Scalar& value, int64_t today, rowlog::Packer& out);

// As a value of JSON that fits as this one does.
void AppendJson(const Column& column, const Scalar& value, std::string* out);

}  // namespace tusk::sql::ingest
