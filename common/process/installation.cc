#include "common/process/installation.h"

#include <cstdlib>
#include <filesystem>

namespace tusk::process {
namespace {

constexpr char kSystemLibraryPath[] = "/usr/lib/x86_64-linux-gnu:/usr/lib/aarch64-linux-gnu:/usr/lib64";

std::filesystem::path DirectoryOfThisProgram() {
  std::error_code error;
  return std::filesystem::read_symlink("/proc/self/exe", error).parent_path();
}

}  // namespace

Result<std::string> FindTuskProgram(std::string_view name) {
  const std::filesystem::path directory = DirectoryOfThisProgram();
  const std::filesystem::path program = directory / name;
  std::error_code error;
  if (program.is_absolute() && std::filesystem::exists(program, error)) return program.string();
  // The SQL shell is of no use without the gateway's workers.
  const std::string target(name == "tusk_sql" ? "sql_programs" : name);
  return NotFound("the program " + std::string(name) + " is not in " + directory.string() +
                  "; build it with `cluster/setup && cluster/build release " + target + "`, or install a release");
}

std::string LibraryPathForCopies() {
  const std::filesystem::path libraries = DirectoryOfThisProgram().parent_path() / "lib/tusk";
  std::string path = libraries.string();
  const char* const inherited = std::getenv(kLibraryPathVariable);
  if (inherited != nullptr && *inherited != '\0') path += std::string(":") + inherited;
  // The tar archive has copies of system libraries. They come last, so that they serve only where the system has none.
  const std::filesystem::path fallback = libraries / "fallback";
  std::error_code error;
  if (std::filesystem::is_directory(fallback, error)) path += std::string(":") + kSystemLibraryPath + ":" + fallback.string();
  return path;
}

}  // namespace tusk::process
