// What a writer can name in place of its host, which otherwise gets the first replica of a new block.
#pragma once

namespace tusk::dfs {

inline constexpr char kPreferNoHost[] = "-";
// The host from which the request comes gets a replica only if too few others can take one.
inline constexpr char kAvoidWritersHost[] = "!";

}  // namespace tusk::dfs
