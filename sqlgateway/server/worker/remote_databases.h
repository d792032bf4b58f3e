// What a session asks of worker/remote, which has the statements about other databases. Errors, thread: as in work.h.
#pragma once

#include "sqlgateway/language/dialect/object_statements.h"
#include "sqlgateway/server/worker/work.h"

namespace tusk::sql::worker {

class CatalogRegistry;

class RemoteDatabases {
 public:
  virtual ~RemoteDatabases() = default;

  virtual void AddCatalogTables(CatalogRegistry& registry) = 0;
  virtual Status Run(Work& work, const dialect::RemoteStatement& statement) = 0;
  virtual Result<Outcome> Insert(Work& work, const catalog::Relation& foreign_table, const dialect::Insert& insert) = 0;
  // Later statements get other connections. Those of this one stay open while its rows are read. Returns notices.
  virtual std::vector<std::string> EndStatement() = 0;
  // Stores what the transaction has changed about servers and subscriptions.
  virtual Status StoreCatalog() = 0;
};

}  // namespace tusk::sql::worker
