// This takes the place of orc_file.cc in a build without the ORC library.
#include "sqlgateway/execution/engine/formats/typed_file.h"
#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::sql::engine {

Result<std::unique_ptr<TypedFile>> OpenOrcFile(std::unique_ptr<dfs::InputStream> /*in*/) {
  return Refuse(sqlstate::kNotSupported, "ORC is not supported, because Tusk was built without the Apache ORC library",
                "Run cluster/orc and build Tusk again.");
}

}  // namespace tusk::sql::engine
