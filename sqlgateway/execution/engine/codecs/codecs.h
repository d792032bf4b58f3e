// Finds the codec of any type, including arrays, records and types that only the engine has.
//
// Thread: any. A codec refers to the context that it was made with.
#pragma once

#include <memory>

#include "sqlgateway/execution/engine/codecs/codec.h"
#include "sqlgateway/values/types/type.h"

namespace tusk::sql::engine {

// Returns the codec for writing values of the type into a vector of its EngineType().
std::unique_ptr<Codec> MakeCodec(const types::Type& type, const CodecContext& context);

// A codec for the values of an existing vector.
struct OutputCodec {
  // Returns the values in the form that the codec reads: flat at all levels, and cast to `readable`.
  duckdb::Vector Prepare(const CodecContext& context, duckdb::Vector& values, size_t count) const;

  std::unique_ptr<Codec> codec{};
  duckdb::LogicalType readable{};
};
// `actual` is the type of the vector. It decides the dimensions of arrays, and whatever `type` leaves to the engine.
OutputCodec MakeOutputCodec(const types::Type& type, const duckdb::LogicalType& actual, const CodecContext& context);

// Reads a single value in its text form, which is checked for valid UTF-8, or in its binary form.
Result<duckdb::Value> ReadConstant(Codec& codec, std::string_view bytes, bool is_binary);

// Returns the type that clients see for an engine type.
types::Type TypeOfEngine(const duckdb::LogicalType& type);

// Flattens the vector and all vectors inside it.
void FlattenAllLevels(const duckdb::Vector& vector);

}  // namespace tusk::sql::engine
