// A dump cannot spell every external table as columns and options: PostgreSQL lacks structs and maps, and SQL would fold or split
// a name such as hive.partition.day=A. So such a table has an option with its whole definition, which a restore takes.
#pragma once

namespace tusk::sql::worker {

inline constexpr char kDumpedDefinitionOption[] = "tusk.definition";

}  // namespace tusk::sql::worker
