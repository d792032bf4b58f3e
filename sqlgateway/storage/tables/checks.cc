#include "sqlgateway/storage/tables/checks.h"

#include <boost/json.hpp>

#include "sqlgateway/storage/tables/protocol_rules.h"

namespace tusk::sql::tables {
namespace {

constexpr const char* kCheckNotePrefix = "tusk.check.";

// Earlier releases gave each table a name, which Spark never does, and deltalake only on request.
bool IsOfEarlierRelease(const Metadata& metadata) {
  return !metadata.name.empty() && !metadata.configuration.contains(kChecksHaveNotesProperty);
}

}  // namespace

std::vector<StoredCheck> StoredChecksOf(const Metadata& metadata) {
  using Origin = StoredCheck::Origin;
  std::vector<StoredCheck> checks;
  for (const auto& [key, condition] : metadata.configuration) {
    if (!key.starts_with(kConstraintPrefix)) continue;
    StoredCheck& check = checks.emplace_back(
        StoredCheck{key.substr(kConstraintPrefix.size()),
                    IsOfEarlierRelease(metadata) ? Origin::kEarlierRelease : Origin::kOtherWriter, condition});
    const auto stored = metadata.configuration.find(kCheckNotePrefix + check.name);
    if (stored == metadata.configuration.end()) continue;
    boost::json::error_code error;
    const boost::json::value note = boost::json::parse(stored->second, error);
    const auto member = [&note](std::string_view name) {
      const auto* value = note.is_object() ? note.get_object().if_contains(name) : nullptr;
      return value != nullptr && value->is_string() ? std::string(value->get_string()) : "";
    };
    // Another writer leaves the note behind when it replaces the check.
    if (member("condition") != check.condition) {
      check.origin = Origin::kOtherWriter;
      continue;
    }
    check.sql = member("sql");
    check.text = member("text");
    check.comment = member("comment");
    if (!check.sql.empty()) check.origin = Origin::kSql;
  }
  return checks;
}

void PutStoredCheck(const StoredCheck& check, Metadata* metadata) {
  EraseStoredCheck(check.name, metadata);
  metadata->configuration[std::string(kConstraintPrefix) + check.name] = check.condition;
  if (check.sql.empty() && check.comment.empty()) return;
  metadata->configuration[kCheckNotePrefix + check.name] = boost::json::serialize(
      boost::json::object{{"condition", check.condition}, {"sql", check.sql}, {"text", check.text}, {"comment", check.comment}});
}

bool EraseStoredCheck(const std::string& name, Metadata* metadata) {
  metadata->configuration.erase(kCheckNotePrefix + name);
  return metadata->configuration.erase(std::string(kConstraintPrefix) + name) > 0;
}

}  // namespace tusk::sql::tables
