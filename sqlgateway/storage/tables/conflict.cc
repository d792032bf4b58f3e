#include "sqlgateway/storage/tables/conflict.h"

#include <algorithm>
#include <set>
#include <string>

#include "sqlgateway/storage/tables/keys.h"
#include "sqlgateway/storage/tables/protocol_rules.h"

namespace tusk::sql::tables {

namespace {

Status LostTo(const Change& change, const CommitEntry& since, const std::string& what) {
  std::string who = since.info.user.empty() ? "somebody" : since.info.user;
  if (!since.info.operation.empty()) who += " (" + since.info.operation + ")";
  return Aborted("cannot change " + change.folder + ": " + who + " has " + what + " meanwhile; run the statement again");
}

std::map<std::string, std::string> WithoutComment(std::map<std::string, std::string> notes) {
  return notes.erase("comment"), notes;
}

}  // namespace

bool TakesRowsOf(const Metadata& older, const Metadata& newer) {
  if (older.partition_columns != newer.partition_columns) return false;
  for (const Field& field : older.fields) {
    const auto same = std::ranges::find(newer.fields, field.name, &Field::name);
    if (same == newer.fields.end() || same->type != field.type ||
        WithoutComment(same->metadata) != WithoutComment(field.metadata))
      return false;
    if (field.nullable && !same->nullable) return false;
  }
  for (const Field& field : newer.fields) {
    const bool is_new = std::ranges::find(older.fields, field.name, &Field::name) == older.fields.end();
    if (is_new && !field.nullable) return false;
  }
  if (const std::vector<std::string> key = UpsertKeyOf(older); !key.empty() && key != UpsertKeyOf(newer)) return false;
  const std::vector<Index> older_keys = EnforcedKeysOf(older);
  for (const Index& key : EnforcedKeysOf(newer)) {
    if (std::ranges::count(older_keys, key) == 0) return false;
  }
  const std::vector<Constraint> older_checks = Constraints(older);
  return std::ranges::all_of(Constraints(newer),
                             [&](const Constraint& check) { return std::ranges::count(older_checks, check) > 0; });
}

bool ReadsRowsOf(const Metadata& older, const Metadata& newer) {
  const auto same = [](const Field& a, const Field& b) { return a.name == b.name && a.type == b.type; };
  return older.fields.size() <= newer.fields.size() &&
         std::equal(older.fields.begin(), older.fields.end(), newer.fields.begin(), same);
}

Status CheckRebase(const Change& change, const CommitEntry& since) {
  if (since.metadata) return LostTo(change, since, "changed its columns or settings");
  if (since.protocol) return LostTo(change, since, "changed its protocol");

  for (const Transaction& transaction : since.transactions) {
    if (change.excludes_applications ||
        std::ranges::count(change.transactions, transaction.application, &Transaction::application) > 0)
      return LostTo(change, since, "committed for " + transaction.application);
  }

  const std::set<std::string_view> removed(change.removed.begin(), change.removed.end());
  for (const Removal& removal : since.removed) {
    if (removed.contains(removal.file.path) || change.kept.contains(removal.file.path))
      return LostTo(change, since, "changed rows of the same file, " + removal.file.path + ",");
  }
  const bool new_rows = std::ranges::any_of(since.added, &Addition::data_change);
  const bool lost_rows = std::ranges::any_of(since.removed, &Removal::data_change);
  if (change.depends_on_all_rows && (new_rows || lost_rows)) return LostTo(change, since, "changed rows that it was made from");
  // An application that has committed without rows may have them elsewhere, as a row log does.
  const bool has_log = !since.transactions.empty();
  if (change.metadata && (((new_rows || has_log) && !TakesRowsOf(change.base->metadata, *change.metadata)) ||
                          (has_log && !ReadsRowsOf(change.base->metadata, *change.metadata)))) {
    return LostTo(change, since, "added rows for the columns and settings that this changes");
  }
  return OkStatus();
}

}  // namespace tusk::sql::tables
