#include "common/base/try.h"
#include "sqlgateway/server/worker/operations/operations.h"
#include "sqlgateway/server/worker/run_query.h"

namespace tusk::sql::worker {

Result<Outcome> Run(Work& work, const dialect::Query& query) {
  if (query.into) {
    dialect::CreateTable create;
    create.name = *query.into;
    create.temporary = query.into_temporary;
    create.source = dialect::Query{.sql = query.sql, .columns = query.columns};
    return Run(work, create);
  }
  TUSK_ASSIGN(Running running, RunQuery(work, query.sql));
  return Outcome{"SELECT", std::move(running.rows), true};
}

}  // namespace tusk::sql::worker
