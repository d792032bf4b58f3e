#include "sqlgateway/engine/codec.h"

namespace tusk::sql::engine {

std::unique_ptr<Codec> MakeStringCodec(uint32_t /*oid*/, int32_t /*modifier*/, const CodecContext& /*context*/) {
  return nullptr;
}

void AddStringFunctions(duckdb::DatabaseInstance& /*database*/) {}

}  // namespace tusk::sql::engine
