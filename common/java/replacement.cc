// Reads the replacement of Matcher.replaceAll.
#include "common/java/regex.h"
#include "common/text/scanner.h"

namespace tusk::java {

Result<ReplacementPart> TakeReplacementPart(std::string_view* replacement, size_t group_count) {
  text::Scanner scanner(*replacement);
  ReplacementPart part;
  if (scanner.Take('$')) {
    if (!scanner.AtDigit()) return InvalidArgument("$ in the replacement must be followed by the number of a group");
    auto group = static_cast<size_t>(scanner.TakeNumber(1, 1));
    if (group > group_count) return InvalidArgument("the regular expression has no group " + std::to_string(group));
    // A further digit belongs to the number if there is such a group.
    while (scanner.AtDigit() && group * 10 + static_cast<size_t>(scanner.rest()[0] - '0') <= group_count)
      group = group * 10 + static_cast<size_t>(scanner.TakeNumber(1, 1));
    part.group = group;
  } else {
    if (scanner.Take('\\') && scanner.AtEnd()) return InvalidArgument("the replacement ends with a backslash");
    part.literal = scanner.rest().substr(0, scanner.rest().find_first_of("\\$", 1));
    scanner.Take(part.literal);
  }
  *replacement = scanner.rest();
  return part;
}

}  // namespace tusk::java
