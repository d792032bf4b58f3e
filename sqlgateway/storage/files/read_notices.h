// The notices with which the readers of files say that they have assumed what neither the file nor an option tells.
//
// Thread: pure functions.
#pragma once

#include <string>

#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::sql::files {

inline SqlError AssumedHeaderNotice(const std::string& path) {
  return {"00000", path + ": the first row is taken for the header, although it may be data", "",
          "Set header = true or header = false in an external table or COPY."};
}

inline SqlError AssumedLatinNotice(const std::string& path) {
  return {"00000", path + ": the text is not UTF-8, and is read as Windows-1252", "",
          "Set encoding = 'windows-1252' or another one, such as 'windows-1250', in an external table or COPY."};
}

}  // namespace tusk::sql::files
