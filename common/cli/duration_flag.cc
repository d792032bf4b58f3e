#include "common/cli/duration_flag.h"

#include <cstdlib>

#include "common/base/units.h"

namespace tusk::cli {

CLI::Option* AcceptDuration(CLI::Option* option, TimeUnit unit, bool allows_fraction) {
  const auto to_count = [unit, allows_fraction](std::string& text) -> std::string {
    char* after_number = nullptr;
    std::strtod(text.c_str(), &after_number);
    if (*after_number == '\0') return "";
    const auto duration = ParseDuration(text);
    if (!duration.ok()) return duration.status().message();
    if (allows_fraction) {
      text = std::to_string(std::chrono::duration<double>(*duration) / unit.length);
      return "";
    }
    if ((*duration % unit.length).count() != 0) return text + " is not a whole number of " + std::string(unit.name);
    text = std::to_string(*duration / unit.length);
    return "";
  };
  option->description(option->get_description() + " (such as " + std::string(unit.example) + ", or a number of " +
                      std::string(unit.name) + ")");
  return option->type_name(kDurationType)->transform(CLI::Validator(to_count, ""));
}

}  // namespace tusk::cli
