// A value of Pig outside the engine, and the parsers that read one from Pig's text form and from JSON.
//
// The type bounds the depth of a value, and the length of the text bounds its size.
// Source: Utf8StorageConverter and JsonLoader of Apache Pig.
// Thread: values and pure functions.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "common/text/json_record.h"
#include "sqlgateway/tools/pig/compiler/plan.h"
#include "sqlgateway/tools/pig/runtime/number_text.h"

namespace tusk::sql::pig {

// The value's type says which members count.
struct Datum {
  bool is_null = true;
  // This holds a boolean, an int, a long, or the milliseconds of a datetime.
  int64_t integer = 0;
  double real = 0;
  // This holds a chararray, a bytearray, or the zone of a datetime.
  std::string text{};
  // These are the fields of a tuple, the tuples of a bag, or the keys and values of a map in turns.
  std::vector<Datum> items{};
};

// What a parser could not read.
struct Losses {
  // The number of values, at any depth, that were there and became NULL.
  uint64_t values = 0;
  // A JSON member was read into one field, by its position, although its key is the name of another.
  bool has_misplaced_member = false;
};

// Returns the type of a bag's tuples, of a map's values, or of the fields of a tuple whose schema is unknown.
const Field& ElementOf(const Field& type);

// Returns a word such as "int" or "bag".
std::string TypeWord(const Field& type);

Datum ParseDatum(std::string_view text, const Field& type, CastFrom from, Losses* losses);
// The fields of a tuple are the members of an object or array, in their order.
Datum DatumOfJson(const text::JsonText& json, const Field& type, Losses* losses);

}  // namespace tusk::sql::pig
