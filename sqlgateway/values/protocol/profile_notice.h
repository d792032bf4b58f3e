// With the setting tusk.profile, a statement sends a notice whose detail is its profile as JSON.
#pragma once

#include <string_view>

namespace tusk::sql {

// The SQLSTATE of that notice, and of no other.
inline constexpr std::string_view kProfileNoticeCode = "00T01";

}  // namespace tusk::sql
