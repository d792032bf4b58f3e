// The codec of types that only the engine has, such as the maps of Parquet files. Clients see them as text, and maps as JSON.
//
// Thread: as in codec.h.
#pragma once

#include <memory>

#include "sqlgateway/execution/engine/codecs/codec.h"

namespace tusk::sql::engine {

std::unique_ptr<Codec> MakeEngineTypeCodec(duckdb::LogicalType type, const CodecContext& context);

}  // namespace tusk::sql::engine
