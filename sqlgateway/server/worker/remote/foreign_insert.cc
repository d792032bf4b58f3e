// INSERT into a foreign table. All rows are computed first, and then written in one transaction of the other database.
#include "common/base/try.h"
#include "sqlgateway/execution/warehouse/files/foreign_tables.h"
#include "sqlgateway/execution/warehouse/rows/write_rows.h"
#include "sqlgateway/server/worker/marked_commit.h"
#include "sqlgateway/server/worker/remote/foreign_tables.h"
#include "sqlgateway/server/worker/remote/statements.h"
#include "sqlgateway/server/worker/row_changes.h"

namespace tusk::sql::worker {
namespace {

using ForeignAction = remote::ForeignRequest::Action;

Status CheckForeignInsert(const Work& work, const catalog::Relation& table, const dialect::Insert& insert) {
  const char* const clause = work.step != nullptr        ? "a WITH query that changes data"
                             : insert.conflict           ? "ON CONFLICT"
                             : !insert.returning.empty() ? "RETURNING"
                             : insert.sql.empty()        ? "DEFAULT VALUES"
                                                         : nullptr;
  if (clause != nullptr) return warehouse::RefuseForeignTable(table, clause);
  if (work.is_alone) return OkStatus();
  return Refuse(sqlstate::kActiveTransaction, "INSERT into a foreign table cannot run inside a transaction block",
                "The other database commits the rows when the statement ends. Send it alone, in autocommit mode.");
}

Status AskWriter(remote::ConnectorLink& writer, const remote::ForeignRequest& request) {
  TUSK_TRY(writer.Send(remote::ConnectorMessage::kRequest, remote::EncodeForeignRequest(request)));
  return writer.ReceiveAnswer().status();
}

// After an error the writer reads no more rows, and its answer says why.
Status SendForeignRows(remote::ConnectorLink& writer, std::string* data) {
  const Status sent = writer.Send(remote::ConnectorMessage::kData, *data);
  data->clear();
  return sent.code() == Code::kUnavailable ? writer.ReceiveAnswer().status() : sent;
}

Result<uint64_t> WriteForeignRows(remote::ConnectorLink& writer, engine::Rows& rows) {
  uint64_t written = 0;
  std::string data;
  for (size_t count = 1; count > 0; written += count) {
    TUSK_ASSIGN(count, rows.Next());
    for (size_t row = 0; row < count; ++row) {
      TUSK_TRY(rows.AppendRow(row, &data));
      if (data.size() >= remote::kForeignMessageBytes) TUSK_TRY(SendForeignRows(writer, &data));
    }
  }
  TUSK_TRY(SendForeignRows(writer, &data));
  return written;
}

}  // namespace

Result<Outcome> InsertIntoForeignTable(Work& work, const RemoteContext& context, const catalog::Relation& table,
                                       const dialect::Insert& insert) {
  TUSK_TRY(work.names.access().Require(work.names.access().Of(table), work.user, catalog::privilege::kInsert));
  TUSK_TRY(CheckForeignInsert(work, table, insert));
  TUSK_ASSIGN(const OpenedForeignTable opened, OpenForeignTable(context, table, work.user));
  TUSK_TRY(RefuseForSortedTables(opened.server, "INSERT", "Write the rows with a client of sorted tables."));
  const bool overrides_server = remote::FindOption(table.definition->options, "updatable") != nullptr;
  TUSK_ASSIGN(const bool is_updatable, IsUpdatable(overrides_server ? table.definition->options : opened.server.options));
  if (!is_updatable) return Refuse("55000", "foreign table \"" + table.name + "\" does not allow inserts");

  remote::ForeignRequest request{ForeignAction::kWrite, opened.request.login, opened.request.table};
  std::vector<types::Type> column_types;
  std::string names;
  for (const std::string& name : insert.columns) {
    const std::vector<catalog::DefinedColumn>& columns = table.definition->columns;
    const auto column = static_cast<size_t>(std::ranges::find(columns, name, &catalog::DefinedColumn::name) - columns.begin());
    request.columns.push_back(opened.request.columns.at(column));
    column_types.push_back(opened.types[column]);
    names += (names.empty() ? "c" : ", c") + std::to_string(column);
  }
  // The query runs with the session's settings. Its values are then written with the default ones, which the writer expects.
  const std::string computed(kChanges);
  TUSK_TRY(warehouse::ReadAllRows(
               work, "CREATE OR REPLACE TEMP TABLE " + computed + " AS SELECT * FROM (" + insert.sql + ") AS s(" + names + ")")
               .status());
  TUSK_TRY(work.engine.SetTimeZone("UTC"));
  TUSK_ASSIGN(const auto writer, context.StartConnector());
  TUSK_TRY(AskWriter(*writer, request));
  TUSK_ASSIGN(const auto rows, work.engine.Run("SELECT * FROM " + computed));
  rows->SetTypes(column_types);
  rows->SetFormats(std::vector<int16_t>(column_types.size(), 0));
  TUSK_ASSIGN(const uint64_t written, WriteForeignRows(*writer, *rows));
  // If the writer has failed, this cannot be sent, but its answer is there.
  (void)writer->Send(remote::ConnectorMessage::kRequest, remote::EncodeForeignRequest({ForeignAction::kFinish})).ok();
  TUSK_TRY(writer->ReceiveAnswer().status());
  TUSK_TRY(MarkAsUnrepeatable(work));
  work.committing();
  writer->IgnoreStops();
  const Status committed = AskWriter(*writer, {ForeignAction::kCommit});
  if (committed.code() == Code::kUnavailable) return remote::UnknownCommitOutcome(committed);
  TUSK_TRY(committed);
  return Outcome{"INSERT 0", nullptr, true, written};
}

}  // namespace tusk::sql::worker
