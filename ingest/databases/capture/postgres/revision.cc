#include "ingest/databases/capture/postgres/revision.h"

#include <algorithm>
#include <array>
#include <optional>
#include <set>
#include <vector>

#include "common/text/delimited.h"

namespace tusk::databases::capture {
namespace {

constexpr std::array kStoredMembers{&TableRevision::digest, &TableRevision::fixed,   &TableRevision::files,
                                    &TableRevision::toast,  &TableRevision::columns, &TableRevision::column_versions,
                                    &TableRevision::labels};

bool ListIncludes(std::string_view list, std::string_view other) {
  const std::vector<std::string_view> items = text::Split(list, ',');
  const std::set<std::string_view> known(items.begin(), items.end());
  return std::ranges::all_of(text::Split(other, ','),
                             [&known](std::string_view item) { return item.empty() || known.contains(item); });
}

// Returns nothing for the mere digest that earlier releases have stored.
std::optional<TableRevision> ParseRevision(std::string_view stored) {
  const std::vector<std::string_view> lines = text::Split(stored, '\n');
  if (lines.size() < kStoredMembers.size()) return std::nullopt;
  TableRevision revision;
  for (size_t i = 0; i < kStoredMembers.size(); ++i) revision.*kStoredMembers.at(i) = lines[i];
  return revision;
}

}  // namespace

std::string TableRevision::Text() const {
  std::string text;
  for (const auto member : kStoredMembers) text += this->*member + "\n";
  return text;
}

bool TableRevision::Continues(std::string_view earlier_text) const {
  const std::optional<TableRevision> parsed = ParseRevision(earlier_text);
  if (!parsed) return earlier_text == digest;
  const TableRevision& earlier = *parsed;
  if (fixed != earlier.fixed || !columns.starts_with(earlier.columns) || !ListIncludes(labels, earlier.labels)) return false;
  if (columns != earlier.columns && !has_storable_initial_values) return false;
  if (ListIncludes(files, earlier.files)) return ListIncludes(earlier.files + "," + born_partitions, files);
  // Without one of these proofs, the table may have been unlogged for a while. A partitioned table has neither.
  return column_versions == earlier.column_versions && (is_truncated || (!toast.empty() && toast == earlier.toast));
}

bool TableRevision::HasFilesOf(std::string_view earlier_text) const {
  const std::optional<TableRevision> earlier = ParseRevision(earlier_text);
  return earlier && ListIncludes(files, earlier->files);
}

}  // namespace tusk::databases::capture
