#include "sqlgateway/engine/codec_functions.h"

#include "sqlgateway/engine/codec.h"

namespace tusk::sql::engine {

void AddTypeFunctions(duckdb::DatabaseInstance& database) {
  AddNumberFunctions(database);
  AddTimeFunctions(database);
  AddStringFunctions(database);
}

}  // namespace tusk::sql::engine
