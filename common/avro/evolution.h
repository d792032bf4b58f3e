// Derives a reader's schema for an older file from the schema of a newer one, for a user who has given no schema.
//
// Thread: pure functions.
#pragma once

#include <optional>

#include "common/avro/schema.h"

namespace tusk::avro {

// Returns the writer's schema with the fields that `latest` has added with a default, and with the names that `latest` has given to
// renamed fields. Unlike `latest` itself, the result can read every datum of the writer without loss. Returns nullopt if there is
// nothing to add or rename.
std::optional<Schema> ExtendSchema(const Schema& writer, const Schema& latest);

}  // namespace tusk::avro
