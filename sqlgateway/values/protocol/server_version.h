// As which version of PostgreSQL we speak: clients choose their questions by it. Thread: a constant.
#pragma once

#include <string_view>

namespace tusk::sql {

inline constexpr std::string_view kServerVersion = "15.12";

}  // namespace tusk::sql
