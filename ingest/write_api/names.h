// Names of tables and streams in the API: projects/ANY/datasets/SCHEMA/tables/TABLE[/streams/STREAM]. Thread: pure functions.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "common/base/result.h"
#include "sqlgateway/storage/rowlog/record.h"

namespace tusk::sql::ingest {

struct TablePath {
  std::string whole;  // as it was written
  std::string schema, name;
  bool operator==(const TablePath& other) const { return schema == other.schema && name == other.name; }
};
struct StreamPath {
  TablePath table;
  std::optional<rowlog::StreamId> id;  // nothing: no stream can have this name
};

// kInvalidArgument.
Result<TablePath> ParseTablePath(std::string_view text);
Result<StreamPath> ParseStreamPath(std::string_view text);  // the default stream also as .../tables/TABLE/_default
std::string StreamPathOf(const TablePath& table, rowlog::StreamId id);

}  // namespace tusk::sql::ingest
