#include "common/base/login_name.h"

#include <pwd.h>
#include <unistd.h>

#include <array>
#include <cstdlib>
#include <utility>

#include "common/base/published.h"

namespace tusk {

namespace {

constinit Published<std::string> given_login_name;

}  // namespace

void SetLoginName(std::string name) { given_login_name.Set(std::move(name)); }

std::string LoginName() {
  if (const std::string* const given = given_login_name.Get(); given != nullptr && !given->empty()) return *given;
  std::array<char, 4096> memory;
  passwd entry{};
  passwd* found = nullptr;
  if (::getpwuid_r(::geteuid(), &entry, memory.data(), memory.size(), &found) == 0 && found != nullptr) return found->pw_name;
  const char* name = std::getenv("USER");
  return name != nullptr ? name : std::to_string(::geteuid());
}

}  // namespace tusk
