// Pieces of PostgreSQL's messages. Thread: any.
#pragma once

#include <string>

namespace tusk::sql::worker {

inline void PutShort(int value, std::string* out) {
  out->push_back(static_cast<char>(value >> 8));
  out->push_back(static_cast<char>(value));
}

}  // namespace tusk::sql::worker
