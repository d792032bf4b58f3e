#include "sqlgateway/execution/engine/formats/matched_lines.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "common/base/try.h"
#include "common/text/encoding.h"
#include "sqlgateway/language/hive/regex.h"
#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::sql::engine {
namespace {

Status AppendGroupsOfLine(hive::Regex& regex, const std::string& line, std::string* text) {
  TUSK_ASSIGN(const bool matches, regex.Finds(line));
  for (int64_t number = 1; matches && number <= regex.group_count(); ++number) {
    TUSK_ASSIGN(const auto group, regex.Group(line, number));
    if (number > 1) *text += ',';
    if (!group) continue;
    *text += '"';
    for (const char c : *group) text->append(c == '"' ? 2 : 1, c);
    *text += '"';
  }
  *text += '\n';
  return OkStatus();
}

class MatchedLines final : public files::TextSource {
 public:
  MatchedLines(std::string pattern, size_t columns, std::string head, std::unique_ptr<files::TextSource> from)
      : pattern_(std::move(pattern)), columns_(columns), held_(std::move(head)), from_(std::move(from)) {}

  Result<bool> Next(std::string* text) override {
    // A Regex belongs to a thread, and each call may come from another one.
    TUSK_ASSIGN(const auto regex, hive::Regex::Of(pattern_, java::RegexUse::kWholeText, /*dot_matches_all=*/true));
    if (std::cmp_not_equal(regex->group_count(), columns_)) {
      return Refuse(
          sqlstate::kInvalidTableDefinition,
          "input.regex has " + std::to_string(regex->group_count()) + " groups for " + std::to_string(columns_) + " columns",
          "Write other groups as (?:...).");
    }
    TUSK_ASSIGN(const bool has_more, from_->Next(&held_));
    if (held_.empty()) return has_more;
    size_t at = 0;
    while (at < held_.size()) {
      const size_t end = std::min(held_.find_first_of("\r\n", at), held_.size());
      // An LF may follow a CR.
      if (has_more && end + 1 >= held_.size()) break;
      TUSK_TRY(AppendGroupsOfLine(*regex, text::ReplaceInvalidUtf8(std::string_view(held_).substr(at, end - at)), text));
      at = end + (held_.compare(end, 2, "\r\n") == 0 ? 2 : 1);
    }
    held_.erase(0, at);
    if (held_.size() <= files::kMaxRecordBytes) return true;
    return Refuse(sqlstate::kBadCopyFormat, "a line has more than " + std::to_string(files::kMaxRecordBytes) + " bytes");
  }

 private:
  const std::string pattern_;
  const size_t columns_;
  std::string held_;
  const std::unique_ptr<files::TextSource> from_;
};

}  // namespace

files::TextConversion MatchLines(const std::string& pattern, size_t columns) {
  if (pattern.empty()) return {};
  return [pattern, columns](std::string head, std::unique_ptr<files::TextSource> from) {
    return std::make_unique<MatchedLines>(pattern, columns, std::move(head), std::move(from));
  };
}

}  // namespace tusk::sql::engine
