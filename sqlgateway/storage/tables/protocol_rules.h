// What a table demands of its readers and writers, and whether this program does it. Thread: pure functions.
//
// Source: the Delta transaction log protocol, "Table Features".
// Errors: kUnimplemented: names the feature, or the version, that is not known.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "common/base/status.h"
#include "sqlgateway/storage/tables/snapshot.h"

namespace tusk::sql::tables {

Status CheckReadable(const Protocol& protocol, const Metadata& metadata);
// A mode of column mapping counts only if the protocol has the feature. Fails if the files could have either of two names.
Status IgnoreStrayMapping(const Protocol& protocol, Metadata* metadata);

struct ChangeKind {
  bool adds = false, removes = false;
  bool rearranges = false;  // the rows stay what they are
};
// kFailedPrecondition: the table only grows (delta.appendOnly).
Status CheckWritable(const Protocol& protocol, const Metadata& metadata, ChangeKind change);

// `has` and what else a table with this metadata needs: versions 1 and 2 as long as they do, since every reader knows them.
Protocol NeededProtocol(const Metadata& metadata, const Protocol& has);

// Whether the protocol has the feature, and the table's property switches it on.
bool WritesDeletionVectors(const Protocol& protocol, const Metadata& metadata);
bool HasChangeDataFeed(const Protocol& protocol, const Metadata& metadata);

// Whether the versions of the table tell their time, each one later than that of the version before.
bool HasInCommitTimes(const Metadata& metadata);

// Of the key in Metadata::configuration that has a CHECK constraint, before its name.
inline constexpr std::string_view kConstraintPrefix = "delta.constraints.";

// The same for a condition that only Tusk's writers check: that of an enum type, a domain, or the bound of a partition.
inline constexpr std::string_view kRowCheckPrefix = "tusk.row_check.";

// Rows that a writer must refuse: those for which `sql` is false.
struct Constraint {
  std::string name;
  std::string sql;            // in the engine's dialect
  bool refuses_null = false;  // those for which it is NULL, too
  // The part of another writer's condition that Tusk cannot evaluate. If there is one, `sql` refuses every row.
  std::string unsupported{};
  bool operator==(const Constraint&) const = default;
};
// CHECK constraints, invariants of columns, and those of nested_nulls.h. Columns that are not nullable are not among them.
std::vector<Constraint> Constraints(const Metadata& metadata);

}  // namespace tusk::sql::tables
