// Whether a field of a job's row fits the column of its name, in the one direction or the other.
//
// Errors: kInvalidArgument with the column, what it is, and what the field has to be.
// Thread: pure functions.
#pragma once

#include <string>
#include <vector>

#include "common/base/result.h"
#include "sqlgateway/api/columns.h"
#include "sqlgateway/storage/tables/snapshot.h"

namespace tusk::sql {

// The expressions of a SELECT that gives the columns in the order and the types of `fields`. A number may become a larger one.
Result<std::string> ReadList(const std::string& table, const tables::Metadata& metadata, const std::vector<RowField>& fields);

// Returns the field that reads each column best.
Result<std::vector<RowField>> FieldsOfColumns(const std::string& table, const tables::Metadata& metadata);

// Values may be written into a larger type. All columns without a field have to take NULL or have a default.
Status CheckWritable(const std::string& table, const tables::Metadata& metadata, const std::vector<RowField>& fields);

}  // namespace tusk::sql
