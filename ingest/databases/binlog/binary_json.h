// Writes MySQL's binary form of JSON as the text that its SELECT gives, character for character.
//
// The form is described in MySQL's sql-common/json_binary.h. Depth and work are bounded, whatever the offsets say.
// Thread: a pure function.
#pragma once

#include <string>
#include <string_view>

namespace tusk::databases::binlog {

// Returns false if the bytes are damaged.
bool AppendBinaryJson(std::string_view bytes, std::string* out);

}  // namespace tusk::databases::binlog
