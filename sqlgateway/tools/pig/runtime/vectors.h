// Moves Pig's values into the engine's flat vectors, and writes their values as Pig's text and as JSON.
//
// Errors: the functions call engine::Raise.
// Thread: any.
#pragma once

#include <string>
#include <string_view>

#include "sqlgateway/execution/engine/codecs/codec.h"
#include "sqlgateway/tools/pig/runtime/datum.h"

namespace tusk::sql::pig {

// These map between the types as plan.h says. VARCHAR becomes a bytearray.
duckdb::LogicalType EngineTypeOf(const Field& type);
Field FieldOf(const duckdb::LogicalType& type);

void WriteDatum(const Datum& datum, const Field& type, const engine::ValueOut& out);
// Does what ParseDatum and WriteDatum do together, and faster for texts and numbers.
void WriteParsed(std::string_view text, const Field& type, CastFrom from, const engine::ValueOut& out, Losses* losses);

// Appends nothing for NULL. Maps are written in the order of Java's HashMap, whose size `is_dumped` decides.
void AppendText(const engine::ValueIn& value, const Field& type, bool is_dumped, std::string* out);

enum class JsonStyle : uint8_t {
  kStorage,  // A tuple is an object, and the values of a map are strings.
  kPython,   // A tuple is an array.
};
void AppendJson(const engine::ValueIn& value, const Field& type, JsonStyle style, std::string* out);

}  // namespace tusk::sql::pig
