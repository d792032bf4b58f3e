// While this ephemeral znode exists, a backup copies the catalog and then takes a snapshot of the DFS. Servers delete no file and
// no log segment meanwhile, so the snapshot has all that the copy names. They look for the marker after the change of the catalog
// that has made a file unneeded, so a later backup has that change.
#pragma once

namespace tusk::tablets {

inline constexpr char kBackupMarker[] = "/tusk-backup";

}  // namespace tusk::tablets
