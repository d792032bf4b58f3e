// Turns the records of Sqoop's text files into rows for a table.
//
// Thread: one.
#pragma once

#include "ingest/databases/drivers/rows.h"
#include "ingest/databases/sqoop/record_parser.h"
#include "ingest/databases/writing/exact_value.h"

namespace tusk::databases {

class TextRows {
 public:
  // Both arguments must outlive this object.
  TextRows(const Delimiters& delimiters, const std::vector<TargetColumn>& columns)
      : delimiters_(delimiters), columns_(columns), row_(columns.size()), binary_(columns.size()) {}

  // The row is valid as long as the fields, and until the next call.
  Result<Row> Convert(std::span<const InputField> fields);

 private:
  const Delimiters& delimiters_;
  const std::vector<TargetColumn>& columns_;
  std::vector<Field> row_;
  std::vector<std::string> binary_;
};

}  // namespace tusk::databases
