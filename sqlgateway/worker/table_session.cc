#include "sqlgateway/worker/table_session.h"

#include <charconv>
#include <utility>

#include "common/base/try.h"
#include "sqlgateway/dialect/system_names.h"
#include "sqlgateway/worker/checkpoint_format.h"
#include "sqlgateway/worker/row_log.h"

namespace tusk::sql {

Result<TableName> ParseTableName(const std::string& text) {
  TableName table;
  const size_t at = text.rfind('@');
  std::string name = text.substr(0, at);
  if (at != text.npos) {
    const std::string version = text.substr(at + 1);
    const auto [end, error] = std::from_chars(version.data(), version.data() + version.size(), table.version);
    if (error != std::errc() || end != version.data() + version.size() || table.version < 0)
      return InvalidArgument("\"" + text + "\" names no table: behind @ stands a version, such as " + name + "@12");
  }
  const size_t dot = name.find('.');
  if (dot != name.npos) table.name.schema = name.substr(0, dot);
  table.name.name = dot == name.npos ? std::move(name) : name.substr(dot + 1);
  if (table.name.name.empty() || (dot != text.npos && table.name.schema.empty()) || text.find('/') != text.npos)
    return InvalidArgument("\"" + text + "\" names no table; write SCHEMA.TABLE, or TABLE alone");
  return table;
}

TableSession::TableSession(std::unique_ptr<engine::Engine> engine, std::shared_ptr<dfs::FileSystem> files,
                           const std::string& warehouse)
    : engine_(std::move(engine)),
      catalog_(warehouse, worker::MakeCheckpointFormat(*engine_)),
      names_(*engine_, catalog_, state_, transaction_,
             [](const std::string& user) -> Result<std::shared_ptr<dfs::FileSystem>> {
               return Status(Code::kPermissionDenied, "a job has its own user's rights, not those of " + user);
             }),
      sequences_(*engine_, catalog_, names_, state_) {
  UseFiles(std::move(files));
  engine_->UseTables([this](const std::string& schema, const std::string& name) { return names_.ForEngine(schema, name); });
  catalog_.UseRowLogs([this](const std::string& folder, tables::SnapshotPtr table) {
    return worker::CatchUp(catalog_, folder, std::move(table),
                           [this](const std::string& source, rowlog::Position end) { return MoveRows(source, end).status(); });
  });
}

void TableSession::UseFiles(std::shared_ptr<dfs::FileSystem> files) {
  const std::string home = files->HomeDirectory();
  state_.user = home.substr(home.rfind('/') + 1);
  engine_->UseFiles(files);
  catalog_.UseFiles(std::move(files));
}

Result<tables::SnapshotPtr> TableSession::MoveRows(const std::string& folder, rowlog::Position end) {
  worker::Work work = NewWork("", nullptr);
  auto table = worker::MoveRowLog(work, folder, end);
  EndStatement();
  return table;
}

Result<std::unique_ptr<TableSession>> TableSession::Open(std::shared_ptr<dfs::FileSystem> files, const std::string& warehouse,
                                                         const std::string& spill_folder) {
  // With one thread rows keep their order, so that another attempt writes the same files.
  TUSK_ASSIGN(auto engine,
              worker::Answer(engine::Engine::Open({.memory_bytes = 512ull << 20, .threads = 1, .spill_folder = spill_folder})));
  std::unique_ptr<TableSession> session(new TableSession(std::move(engine), std::move(files), warehouse));
  // Defaults and checks of tables name these.
  TUSK_TRY(ToPlainStatus(worker::Answer(session->engine().Define(std::string(dialect::FunctionsSql())))));
  return session;
}

Result<TableSession::Table> TableSession::Find(const TableName& name) {
  auto relation = names_.GetTable(name.name);
  if (!relation.ok()) return ToPlainStatus(relation.status());
  auto snapshot = name.version < 0 ? names_.SnapshotTogether(*relation)
                                   : tables::AtVersion(catalog_.files(), relation->folder, catalog_.format(), name.version);
  if (!snapshot.ok()) return ToPlainStatus(snapshot.status());
  return Table{std::move(*relation), std::move(*snapshot)};
}

worker::Work TableSession::NewWork(std::string id, std::function<std::string()> next) {
  return worker::Work{*engine_,
                      catalog_,
                      names_,
                      transaction_,
                      state_,
                      {},
                      text_,
                      std::move(id),
                      {[](size_t) {}, std::move(next)},
                      [](size_t) {},
                      [](std::string_view) {},
                      {}};
}

}  // namespace tusk::sql
