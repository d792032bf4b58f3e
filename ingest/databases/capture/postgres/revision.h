// Decides whether PostgreSQL's log has all that has happened to a table's rows between two readings of the catalog.
//
// Thread: values.
#pragma once

#include <string>
#include <string_view>

namespace tusk::databases::capture {

// Lists have commas, and no member has a line feed.
struct TableRevision {
  // It covers the publications, files, columns and labels. Earlier releases have stored only this.
  std::string digest{};
  // It covers the table's identity, publications, key and dropped columns.
  std::string fixed{};
  // The table's file, and for each partition also its link to the parent.
  std::string files{};
  // The oid of the TOAST table, or nothing. A rewrite by ALTER TABLE changes it, but TRUNCATE, VACUUM FULL and CLUSTER do not.
  std::string toast{};
  // Each column's number and type, with a comma after it.
  std::string columns{};
  // It changes when any column is altered.
  std::string column_versions{};
  // The versions of the labels of enum columns.
  std::string labels{};

  // The rest is not stored. These are the members of `files` that have been partitions since they were created.
  std::string born_partitions{};
  // Whether TRUNCATE has made the present file.
  bool is_truncated = false;
  // Whether the columns can hold the values that they have in the rows from before they were added.
  bool has_storable_initial_values = true;

  std::string Text() const;
  bool Continues(std::string_view earlier_text) const;
  // Whether the other revision has the same files, so that it is of the same table, and that has not been rewritten since.
  bool HasFilesOf(std::string_view earlier_text) const;
};

}  // namespace tusk::databases::capture
