// A relation that is not a table in its own folder: a view, files of others, a table elsewhere, or a sequence. It is a small file of JSON, WAREHOUSE/SCHEMA/NAME.
//
// Thread: values.
#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "common/base/result.h"
#include "sqlgateway/storage/catalog/user_objects.h"

namespace tusk::sql::catalog {

struct DefinedColumn {
  std::string name;
  std::string type;  // DuckDB's
  std::string comment{};
  bool operator==(const DefinedColumn&) const = default;
};

struct Definition {
  // The last three are no relations: see user_objects.h.
  enum class Kind { kView, kFiles, kTable, kSequence, kType, kFunctions, kMarker };
  Kind kind = Kind::kView;
  std::string text{};                                          // kView: the query as PostgreSQL writes it
  std::string search_path{};                                   // kView: where its names are looked up
  std::string location{};                                      // kFiles: a path or pattern; kTable, kSequence: its folder
  std::string format{};                                        // kFiles: csv, json, text, parquet, sequence
  std::vector<std::pair<std::string, std::string>> options{};  // kSequence: see sequence.h
  std::vector<DefinedColumn> columns{};
  std::string comment{};
  UserType type{};
  std::vector<UserFunction> functions{};
  bool operator==(const Definition&) const = default;
};

// A view with this option never reads with its owner's privileges.
inline constexpr char kReadsAsUserOption[] = "security_invoker";

std::string ToJson(const Definition& definition);
// kCorruption.
Result<Definition> ParseDefinition(std::string_view json);

}  // namespace tusk::sql::catalog
