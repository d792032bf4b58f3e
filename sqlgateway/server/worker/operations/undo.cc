#include "sqlgateway/server/worker/operations/undo.h"

#include <algorithm>
#include <cstdlib>
#include <set>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "common/text/sql_template.h"
#include "dfs/protocol/path.h"
#include "sqlgateway/execution/warehouse/files/data_files.h"
#include "sqlgateway/execution/warehouse/names/dropped_objects.h"
#include "sqlgateway/execution/warehouse/properties/field_properties.h"
#include "sqlgateway/execution/warehouse/properties/table_properties.h"
#include "sqlgateway/execution/warehouse/sequences.h"
#include "sqlgateway/server/worker/operations/foreign_keys.h"
#include "sqlgateway/server/worker/settings.h"
#include "sqlgateway/storage/tables/path_text.h"
#include "sqlgateway/storage/tables/schema_text.h"

namespace tusk::sql::worker {
namespace {

int64_t NumberIn(const engine::Cell& cell) { return std::strtoll(cell.value_or("0").c_str(), nullptr, 10); }

Result<int64_t> TimeToRestore(Work& work, const std::string& written) {
  TUSK_ASSIGN(const auto rows,
              warehouse::ReadAllRows(work, FormatSql("SELECT epoch_ms(tusk_input({}, {})), epoch_ms(now())", SqlString(written),
                                                     SqlString(types::TypeText({types::oid::kTimestampTz})))));
  const int64_t time_ms = NumberIn(rows.at(0).at(0));
  if (time_ms > NumberIn(rows.at(0).at(1)))
    return Refuse("22023", written + " is in the future", "Check the session's time zone.");
  return time_ms;
}

Result<int64_t> VersionToRestore(const std::string& written) {
  if (written.empty() || !std::ranges::all_of(written, text::IsDigit))
    return Refuse(sqlstate::kSyntaxError, "a version is a whole number, not " + written);
  return NumberIn(written);
}

bool IsSameColumn(const tables::Field& a, const tables::Field& b) {
  return a.name == b.name && a.type == b.type && warehouse::TypeName(a) == warehouse::TypeName(b) &&
         tables::PhysicalName(a) == tables::PhysicalName(b);
}

// Returns the files of `of` that `other` lacks, or has with other rows deleted.
std::vector<tables::DataFile> FilesOnlyIn(const tables::Snapshot& of, const tables::Snapshot& other) {
  std::set<std::pair<std::string_view, std::string_view>> known;
  for (const tables::DataFile& file : other.files) known.emplace(file.path, file.deletion_vector);
  std::vector<tables::DataFile> files;
  for (const tables::DataFile& file : of.files) {
    if (!known.contains({file.path, file.deletion_vector})) files.push_back(file);
  }
  return files;
}

Status CheckFilesAreKept(Work& work, const warehouse::Target& version, const std::vector<tables::DataFile>& files) {
  for (const tables::DataFile& file : files) {
    TUSK_ASSIGN(const bool exists, work.catalog.files().Exists(tables::AbsolutePath(version.relation.folder, file.path)));
    if (exists) continue;
    return Refuse("22023",
                  "cannot restore version " + std::to_string(version.snapshot->version) + " of " + version.relation.name +
                      ", because its file " + file.path + " is gone, as after VACUUM",
                  "Choose a later version, or restore the table from a backup.");
  }
  return OkStatus();
}

// Rows that have been removed are written again, so they meet today's constraints, and a concurrent VACUUM cannot take them away.
Status RestoreVersion(Work& work, const dialect::Undo& undo, std::vector<std::string>* scratch) {
  namespace privilege = catalog::privilege;
  TUSK_ASSIGN(const warehouse::Target target,
              warehouse::OpenForWrite(work, undo.name, privilege::kSelect | privilege::kInsert | privilege::kDelete));
  const tables::Metadata& metadata = target.snapshot->metadata;
  if (!warehouse::AttachedPartitionsOf(metadata).empty())
    return Refuse(sqlstate::kNotSupported, "cannot restore a table with attached partitions", "Restore each partition.");
  if (HasReferentialActions(work, target))
    return Refuse(sqlstate::kNotSupported,
                  "cannot restore " + undo.name.name + ", because a foreign key with an action refers to it",
                  "Drop that key first. Afterwards, add and validate it.");
  const bool is_time = undo.kind == dialect::Undo::Kind::kRestoreTime;
  TUSK_ASSIGN(const int64_t point, is_time ? TimeToRestore(work, undo.argument) : VersionToRestore(undo.argument));
  const auto version =
      (is_time ? tables::AtTime : tables::AtVersion)(work.catalog.files(), target.relation.folder, work.catalog.format(), point);
  if (version.status().code() == Code::kNotFound)
    return Refuse("22023", "cannot restore " + undo.name.name + ": " + version.status().message());
  TUSK_TRY(version.status());
  warehouse::Target before{target.relation, *version};
  if (!std::ranges::equal(before.snapshot->metadata.fields, metadata.fields, IsSameColumn)) {
    return Refuse(sqlstate::kNotSupported, "cannot restore " + undo.name.name + ", because its columns have changed since",
                  FormatSql("Copy that version with CREATE TABLE ... AS TABLE {}.",
                            SqlName(undo.name.name + "@" + std::to_string(before.snapshot->version))));
  }
  if (is_time) {
    TUSK_ASSIGN(before.snapshot, WithRowsIngestedUntil(work, target, *version, point, scratch));
  }
  warehouse::Written written;
  if (auto lost = FilesOnlyIn(*before.snapshot, *target.snapshot); !lost.empty()) {
    TUSK_TRY(CheckFilesAreKept(work, before, lost));
    const std::string rows = FormatSql("SELECT {} FROM {}", RawSql(warehouse::ColumnList(metadata)),
                                       RawSql(warehouse::StoredRows(work, before, std::move(lost))));
    TUSK_ASSIGN(written, warehouse::WriteRows(work, target, warehouse::FittedRows(target, rows)));
    // A sequence that has been restarted would give the numbers of the restored rows again.
    for (const tables::Field& field : metadata.fields) {
      for (const std::string& name : warehouse::OwnedSequencesOf(field)) {
        TUSK_ASSIGN(const auto sequence, work.names.Find({target.relation.schema, name}));
        if (sequence && sequence->Is(catalog::Definition::Kind::kSequence))
          TUSK_TRY(AdvanceSequence(work, name, *sequence->definition, field.name, rows));
      }
    }
  }
  std::vector<std::string> removed;
  for (const tables::DataFile& file : FilesOnlyIn(*target.snapshot, *before.snapshot)) removed.push_back(file.path);
  warehouse::AddChange(work, target, std::move(written), std::move(removed), "RESTORE", /*depends_on_all_rows=*/true);
  return OkStatus();
}

}  // namespace

Status AdvanceSequence(Work& work, const std::string& name, const catalog::Definition& sequence, const std::string& column,
                       const std::string& rows) {
  TUSK_ASSIGN(const catalog::SequenceRules rules, catalog::RulesOf(sequence.options));
  if (rules.cycles) return OkStatus();
  const bool ascends = rules.increment > 0;
  TUSK_ASSIGN(const auto found,
              warehouse::ReadAllRows(work, FormatSql("SELECT {}(TRY_CAST({} AS BIGINT)) FROM ({})",
                                                     RawSql(ascends ? "max" : "min"), SqlName(column), RawSql(rows))));
  const catalog::SequencePosition last{NumberIn(found.at(0).at(0)), true};
  if (!found.at(0).at(0) || last.value < rules.lowest || last.value > rules.highest) return OkStatus();
  const std::string& folder = sequence.location;
  for (;;) {
    TUSK_ASSIGN(const catalog::SequencePosition position, warehouse::PositionOf(work.catalog.files(), folder));
    if (position == last || (ascends ? position.value > last.value : position.value < last.value)) return OkStatus();
    const Status moved = work.catalog.files().Rename(dfs::JoinDfsPath(folder, catalog::NameOf(position)),
                                                     dfs::JoinDfsPath(folder, catalog::NameOf(last)), dfs::Existing::kRefuse);
    if (moved.ok()) work.Notice("the sequence " + name + " goes on after " + std::to_string(last.value));
    if (moved.code() != Code::kNotFound) return moved;
  }
}

Result<Outcome> RunUndo(Work& work, const dialect::Undo& undo) {
  using Kind = dialect::Undo::Kind;
  const std::string tag = undo.kind == Kind::kUndrop ? "UNDROP" : undo.kind == Kind::kPurge ? "PURGE" : "RESTORE";
  if (work.state.transaction != 'I' || !work.transaction.empty())
    return Refuse(sqlstate::kActiveTransaction, tag + " cannot run inside a transaction block");
  if (SettingOf(work.state, "transaction_read_only") == "on")
    return Refuse(sqlstate::kReadOnly, "cannot execute " + tag + " in a read-only transaction");
  switch (undo.kind) {
    case Kind::kUndrop: TUSK_TRY(Undrop(work, undo.argument, undo.name)); break;
    case Kind::kRestoreDirectory: TUSK_TRY(RestoreFromDirectory(work, undo.name, undo.argument)); break;
    case Kind::kPurge: TUSK_TRY(warehouse::PurgeDropped(work.catalog.files(), work.catalog.warehouse())); break;
    case Kind::kRestoreSchema:
      if (!undo.name.schema.empty() || !undo.original.schema.empty())
        return Refuse(sqlstate::kSyntaxError, "the name of a schema has no dot");
      TUSK_TRY(RestoreSchema(work, undo.name.name, undo.argument, undo.original.name));
      break;
    default: {
      std::vector<std::string> scratch;
      const Status restored = RestoreVersion(work, undo, &scratch);
      // VACUUM deletes those that stay.
      for (const std::string& path : scratch) (void)work.catalog.files().Delete(path, false, dfs::Trash::kSkip).ok();
      TUSK_TRY(restored);
    }
  }
  return Outcome{tag};
}

}  // namespace tusk::sql::worker
