#include "ingest/databases/foreign/writing.h"

#include "common/base/try.h"
#include "ingest/databases/writing/table_writer.h"
#include "sqlgateway/values/protocol/value_bytes.h"

namespace tusk::databases::foreign {
namespace {

Status WriteFramedRows(std::string_view data, TableWriter& writer) {
  std::vector<Field> row(writer.columns().size());
  while (!data.empty()) {
    for (Field& field : row) {
      if (!sql::TakeValue(&data, &field)) return Corruption("a row of the SQL worker is cut off");
    }
    TUSK_TRY(writer.Write(row));
  }
  return OkStatus();
}

}  // namespace

Status ServeWrite(const Address& address, const sql::remote::ForeignRequest& request, sql::remote::ConnectorLink& worker) {
  WriteTarget target{request.table.schema, request.table.name};
  for (const auto& [name, type] : request.columns) target.columns.push_back(name);
  TUSK_ASSIGN(const auto writer, OpenTableWriter(address, target));
  TUSK_TRY(worker.Answer(std::vector<std::string>()));
  while (true) {
    TUSK_ASSIGN(const sql::remote::ConnectorMessage message, worker.Receive());
    if (message.type == sql::remote::ConnectorMessage::kData) {
      TUSK_TRY(WriteFramedRows(message.body, *writer));
      continue;
    }
    TUSK_ASSIGN(const sql::remote::ForeignRequest next, sql::remote::DecodeForeignRequest(message.body));
    if (next.action == sql::remote::ForeignRequest::Action::kCommit) break;
    TUSK_TRY(writer->Finish().status());
    TUSK_TRY(worker.Answer(std::vector<std::string>()));
  }
  const Status committed = writer->Commit();
  return committed.code() == Code::kUnavailable ? sql::remote::UnknownCommitOutcome(committed) : committed;
}

}  // namespace tusk::databases::foreign
