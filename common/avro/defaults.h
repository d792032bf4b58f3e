// Converts the defaults of a schema's fields from JSON to the binary encoding, so that a reader treats them like any other datum.
//
// Errors: kInvalidArgument if the defaults take too much work or memory.
// Thread: pure functions.
#pragma once

#include <span>

#include <boost/json/value.hpp>
#include "common/avro/schema.h"

namespace tusk::avro {

struct PendingDefault {
  Field* field;
  const boost::json::value* value;
};

// Sets Field::default_datum. The fields of a nested record must come before a field that has the record's type.
Status EncodeDefaults(std::span<const PendingDefault> defaults);

}  // namespace tusk::avro
