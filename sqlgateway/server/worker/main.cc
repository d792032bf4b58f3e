// tusk_sqlworker: a process of the SQL gateway that runs statements, one session at a time; see protocol/worker_link.h.
#include <cstdio>
#include <cstdlib>
#include <map>
#include <string>

#include "common/base/byte_codec.h"
#include "common/base/try.h"
#include "common/config/config.h"
#include "common/security/use_security.h"
#include "dfs/client/file_system.h"
#include "dfs/client/users.h"
#include "dfs/protocol/settings.h"
#include "mapreduce/protocol/settings.h"
#include "sqlgateway/execution/warehouse/files/checkpoint_format.h"
#include "sqlgateway/execution/warehouse/names/table_lookup.h"
#include "sqlgateway/execution/warehouse/rows/row_log.h"
#include "sqlgateway/execution/warehouse/sequences.h"
#include "sqlgateway/execution/warehouse/spill_folder.h"
#include "sqlgateway/execution/warehouse/warehouse.h"
#include "sqlgateway/language/dialect/system_names.h"
#include "sqlgateway/server/worker/catalog_tables.h"
#include "sqlgateway/server/worker/metastore/operations.h"
#include "sqlgateway/server/worker/remote/dispatch.h"
#include "sqlgateway/server/worker/session.h"
#include "sqlgateway/server/worker/settings.h"
#include "sqlgateway/server/worker/stages.h"
#include "sqlgateway/storage/catalog/wide_access.h"
#include "sqlgateway/values/protocol/settings.h"
#include "sqlgateway/values/protocol/worker_link.h"

namespace tusk::sql::worker {
namespace {

uint64_t NumberOf(const char* variable, uint64_t otherwise) {
  const char* const text = std::getenv(variable);
  return text == nullptr ? otherwise : std::strtoull(text, nullptr, 10);
}

int Fail(const std::string& message) {
  std::fprintf(stderr, "tusk_sqlworker: %s\n", message.c_str());
  return 1;
}

int NarrowOldGrants(const dfs::ClientOptions& options, const std::string& warehouse) {
  dfs::Users users([&options](const std::string& user) {
    dfs::ClientOptions as = options;
    if (!user.empty()) as.user = user;
    return dfs::FileSystem::Connect(as);
  });
  const auto narrowed = catalog::NarrowWarehouse([&users](const std::string& user) { return users.Find(user); }, warehouse);
  if (!narrowed.ok())
    return Fail("cannot take write access from the grantees of earlier releases: " + narrowed.status().message());
  for (const std::string& path : narrowed->folders)
    std::fprintf(stderr, "tusk_sqlworker: the grantees of %s no longer have write access to its files\n", path.c_str());
  for (const Status& refusal : narrowed->refusals) {
    std::fprintf(stderr,
                 "tusk_sqlworker: grantees may still have write access to %s. A superuser can return all files of a table to its "
                 "owner with ALTER TABLE ... OWNER TO; then restart the gateway.\n",
                 refusal.message().c_str());
  }
  return 0;
}

int Serve() {
  config::Config::Sources sources;
  if (const char* const file = std::getenv("TUSK_CONF")) sources.file = file;
  sources.allow_unknown_sections = true;
  const auto config = security::LoadAndUse({dfs::kDfsSettings, mr::kMapReduceSettings, kSqlSettings}, sources);
  if (!config.ok()) return Fail(config.status().message());
  const auto options = dfs::ClientOptions::FromConfig(*config);
  if (!options.ok()) return Fail(options.status().message());

  if (std::getenv(link::kNarrowsAccess) != nullptr) return NarrowOldGrants(*options, config->Get(kWarehouse));

  const warehouse::SpillFolder folder;
  if (!folder.status().ok()) return Fail(folder.status().message());
  auto opened = engine::Engine::Open({.memory_bytes = NumberOf("TUSK_SQL_MEMORY", 1ull << 30) * 3 / 4,
                                      .threads = static_cast<int>(NumberOf("TUSK_SQL_THREADS", 1)),
                                      .spill_folder = folder.path()});
  if (!opened.ok()) return Fail(FromStatus(opened.status()).message);
  engine::Engine& engine = **opened;

  // The engine has the rights of the session's user, but the catalog may read a log with those of a table's or view's owner.
  std::shared_ptr<dfs::FileSystem> files_of_session;
  warehouse::FilesOfLog files_of_log;
  catalog::Catalog catalog(
      config->Get(kWarehouse),
      warehouse::MakeCheckpointFormat(engine, [&files_of_log](const std::string& table) { return files_of_log(table); }));
  files_of_log = [&](const std::string& table) {
    const std::shared_ptr<dfs::FileSystem> of_table = catalog.FilesOfTable(table);
    return of_table == files_of_session ? nullptr : of_table;
  };
  SessionState state;
  warehouse::Transaction transaction;
  std::map<std::string, std::shared_ptr<dfs::FileSystem>> files;  // by user
  const auto connect = [&](const std::string& user) {
    dfs::ClientOptions as = *options;
    if (!user.empty()) as.user = user;
    return dfs::FileSystem::Connect(as);
  };
  const auto files_of = [&](const std::string& user) -> Result<std::shared_ptr<dfs::FileSystem>> {
    auto& mine = files[user];
    if (!mine) {
      TUSK_ASSIGN(mine, connect(user));
    }
    return mine;
  };
  warehouse::NameResolver names(engine, catalog,
                                {state.user, state.temporary, [&state] { return SettingOf(state, "search_path").value_or(""); }},
                                transaction, files_of);
  // The engine asks for tables while it plans, so another one flushes their row logs: as their owner, for a reader need not be a writer.
  std::unique_ptr<warehouse::Warehouse> flusher;
  const warehouse::FlushFunction flush = [&](const std::string& table, rowlog::Position end) -> Status {
    TUSK_ASSIGN(const auto owner, warehouse::FindTableOwner(catalog.files(), state.user, files_of, table));
    if (flusher && flusher->engine().IsInvalidated()) flusher.reset();
    if (!flusher) {
      TUSK_ASSIGN(flusher, warehouse::Warehouse::Open(owner.files, catalog.warehouse(), folder.path() + "/mover"));
    }
    flusher->UseFiles(owner.files);
    return flusher->FlushRowLog(table, end).status();
  };
  catalog.UseRowLogs([&](const std::string& place, tables::SnapshotPtr table) {
    return warehouse::CatchUp(catalog, place, std::move(table), flush);
  });
  Control control(
      link::kControlFd, [&engine] { engine.Interrupt(); }, [&engine] { return engine.Progress(); });
  Channel channel(link::kDataFd);
  engine.UseTables([&names](const std::string& schema, const std::string& name) { return names.ForEngine(schema, name); });
  const std::unique_ptr<RemoteDatabases> remote = MakeRemoteDatabases(catalog, names, transaction, control, files_of, connect);
  AddCatalogTables(engine, catalog, names, state, transaction, control, connect, *remote);
  warehouse::Sequences sequences(engine, names, {state.sequences, state.last_sequence});
  // DuckDB has a function of this name for its own settings, which are nobody's affair.
  constexpr std::string_view kFirst = "CREATE MACRO current_setting(name) AS tusk_setting(name);";
  for (const std::string_view sql : {kFirst, dialect::CatalogSql(), dialect::FunctionsSql()}) {
    const Status defined = engine.Define(std::string(sql));
    if (defined.ok()) continue;
    const SqlError error = FromStatus(defined);
    return Fail("the catalogue's views cannot be made: " + error.message + " " + error.hint);
  }

  bool has_warehouse = false;
  const auto use_user = [&](const std::string& user) -> Status {
    TUSK_ASSIGN(const auto mine, files_of(user));
    if (!has_warehouse) {
      // As the gateway's own user, who may do it; if not, the first CREATE TABLE says what is missing.
      const auto own = dfs::FileSystem::Connect(*options);
      has_warehouse = own.ok() && catalog.MakeWarehouse(**own).ok();
    }
    files_of_session = mine;
    engine.UseFiles(mine);
    catalog.UseFiles(mine);
    return OkStatus();
  };
  Session session(engine, catalog, names, state, transaction, sequences, channel, control, use_user);
  Stages stages(*config, control);
  session.UseStages(&stages);
  session.UseMetastore(AnswerMetastoreCall);
  session.UseRemoteDatabases(remote.get());
  channel.Send(link::kReady, "");
  channel.Flush();

  uint64_t attachment = 0, taken_before = 0;
  while (auto message = channel.Read()) {
    if (message->type == link::kAttach) {
      ByteReader in(message->body);
      attachment = in.Number();
      taken_before = channel.taken();
      auto begun = DecodeSessionState(in.Rest());
      if (!begun.ok()) return Fail(begun.status().message());
      session.Attach(attachment, std::move(*begun));
      continue;
    }
    if (message->type == 'X') {
      if (const Status dropped = session.DropTemporary(); !dropped.ok())
        std::fprintf(stderr, "tusk_sqlworker: temporary tables stay until VACUUM: %s\n", dropped.message().c_str());
      session.Attach(attachment, {});
    } else {
      session.Handle(std::move(*message));
    }
    if (session.in_round()) continue;  // the client waits for nothing yet
    // The gateway hears this before it hears that the worker is free, so it never gives the worker another session.
    const bool invalidated = engine.IsInvalidated();
    if (invalidated) channel.Send(link::kInvalidated, "");
    if (session.IsIdle()) {
      ByteWriter rest;
      rest.Number(attachment);
      rest.Number(channel.taken() - taken_before);  // with those that a COPY has read itself
      rest.Bytes(Encode(session.state()));
      channel.Send(link::kSessionIdle, rest.view());
    }
    channel.Flush();
    if (invalidated) return 1;
  }
  session.Attach(attachment, {});  // This releases its advisory locks.
  return 0;
}

}  // namespace
}  // namespace tusk::sql::worker

int main() { return tusk::sql::worker::Serve(); }
