// The attributes that keep a directory closed when a client deletes it and creates it again, as Spark does to overwrite a table.
//
// A guard is a file with kGuardAttribute. If others cannot read it, a new directory that it guards is closed to all who cannot.
// The directory's parent names the guard: the attribute kGuardsAttribute + "." + NAME has its path, or else kGuardsAttribute has
// the path of a directory in which the guard is called NAME too. A guard never gives anybody access that they would not have had.
//
// Thread: constants.
#pragma once

namespace tusk::dfs {

inline constexpr char kGuardAttribute[] = "user.tusk.governs_files";
inline constexpr char kGuardsAttribute[] = "trusted.tusk.guards";

}  // namespace tusk::dfs
