// The local directory for temporary files.
//
// Errors: none. Unlike std::filesystem::temp_directory_path, which throws, this leaves a bad directory for its user to report.
// Thread: any.
#pragma once

#include <cstdlib>
#include <filesystem>
#include <initializer_list>

namespace tusk::mr {

inline std::filesystem::path LocalTemporaryDirectory() {
  for (const char* variable : {"TMPDIR", "TMP", "TEMP", "TEMPDIR"}) {
    const char* const directory = std::getenv(variable);
    if (directory != nullptr && *directory != '\0') return directory;
  }
  return "/tmp";
}

}  // namespace tusk::mr
