#include "ingest/write_api/engines.h"

#include <algorithm>

#include "common/base/try.h"
#include "ingest/write_api/check_rows.h"
#include "sqlgateway/worker/table_session.h"

namespace tusk::sql::ingest {
namespace {

constexpr size_t kMostIdleEngines = 4;

}  // namespace

Engines::Engines(std::string warehouse) : warehouse_(std::move(warehouse)) {}
Engines::~Engines() = default;

Result<std::shared_ptr<TableSession>> Engines::Borrow(std::shared_ptr<dfs::FileSystem> files) {
  std::unique_ptr<TableSession> session;
  if (const std::lock_guard lock(mutex_); !idle_.empty()) {
    session = std::move(idle_.back());
    idle_.pop_back();
  }
  if (!session) {
    TUSK_ASSIGN(session, TableSession::Open(files, warehouse_, ""));
  }
  session->UseFiles(std::move(files));
  return std::shared_ptr<TableSession>(session.release(), [this](TableSession* used) {
    std::unique_ptr<TableSession> back(used);
    const std::lock_guard lock(mutex_);
    if (idle_.size() < kMostIdleEngines && !back->engine().IsInvalidated()) idle_.push_back(std::move(back));
  });
}

tables::CheckpointFormat Engines::Checkpoints(const std::shared_ptr<dfs::FileSystem>& files) {
  return {.read = [this, files](const std::vector<std::string>& paths) -> Result<std::string> {
            TUSK_ASSIGN(const auto session, Borrow(files));
            return session->catalog().format().read(paths);
          },
          .write = [this, files](const std::string& path, const std::string& lines) -> Status {
            TUSK_ASSIGN(const auto session, Borrow(files));
            return session->catalog().format().write(path, lines);
          }};
}

Result<SchemaPtr> Engines::Describe(const tables::Metadata& table, const std::shared_ptr<dfs::FileSystem>& files) {
  TUSK_ASSIGN(const SchemaPtr plain, SchemaOf(table));
  if (std::ranges::all_of(plain->row.children, [](const Column& column) { return column.default_sql.empty(); })) return plain;
  TUSK_ASSIGN(const auto session, Borrow(files));
  Schema tried = *plain;
  TUSK_TRY(TryDefaults(session->engine(), &tried));
  return std::make_shared<const Schema>(std::move(tried));
}

std::function<Result<RowErrors>(std::string_view)> Engines::Check(const SchemaPtr& schema,
                                                                  const std::shared_ptr<dfs::FileSystem>& files) {
  if (!schema->needs_engine) return nullptr;
  return [this, schema, files](std::string_view entries) -> Result<RowErrors> {
    TUSK_ASSIGN(const auto session, Borrow(files));
    return CheckRows(session->engine(), schema->metadata, entries);
  };
}

}  // namespace tusk::sql::ingest
