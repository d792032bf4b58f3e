#include "cluster/console/sql/documents.h"

#include <algorithm>
#include <utility>

#include "cluster/console/sql/script.h"
#include "common/base/try.h"
#include "common/base/units.h"
#include "sqlgateway/values/protocol/hidden_passwords.h"

namespace tusk::console {
namespace {

constexpr size_t kMaxDocuments = 500, kMaxDocumentNameBytes = 400;

Status CheckDocumentId(const std::string& id) {
  return IsStoredId(id) ? OkStatus() : InvalidArgument("an id or a revision has 1 to 64 digits, lower-case letters and hyphens");
}

Status CheckDocument(const json::object& document) {
  TUSK_ASSIGN(const std::string name, TextMember(document, "name"));
  if (name.empty() || name.size() > kMaxDocumentNameBytes)
    return InvalidArgument("the name must have 1 to " + std::to_string(kMaxDocumentNameBytes) + " bytes");
  TUSK_TRY(TextMember(document, "sql").status());
  TUSK_ASSIGN(const std::string dialect, TextMember(document, "dialect"));
  TUSK_TRY(ParseDialect(dialect).status());
  TUSK_ASSIGN(const std::string revision, TextMember(document, "revision"));
  return CheckDocumentId(revision);
}

}  // namespace

std::mutex& Documents::MutexOf(const Collection& collection) {
  return mutexes_[std::hash<std::string>()(collection.user) % mutexes_.size()];
}

Result<json::object> Documents::List(const Collection& collection) {
  const std::lock_guard lock(MutexOf(collection));
  TUSK_ASSIGN(auto stored, store_.ReadAll(collection, CheckDocument));
  json::object answer;
  json::array& list = answer[collection.name].emplace_array();
  for (auto& [id, document] : stored) {
    document["id"] = id;
    list.push_back(std::move(document));
  }
  return answer;
}

Status Documents::CheckReplaces(const Collection& collection, const std::string& id, const json::object& request) {
  TUSK_TRY(CheckDocumentId(id));
  const json::value* const replaces = request.if_contains("replaces");
  if (replaces == nullptr || !replaces->is_array()) return InvalidArgument("the request needs an array \"replaces\"");
  TUSK_ASSIGN(const auto stored, store_.Read(collection, id, CheckDocument));
  if (!stored || std::ranges::count(replaces->get_array(), stored->at("revision")) > 0) return OkStatus();
  return Aborted("\"" + std::string(stored->at("name").as_string()) +
                 "\" was changed in another window; reload the page to see it");
}

Status Documents::Save(const Collection& collection, const std::string& id, json::object request) {
  TUSK_TRY(CheckMembers(request, {"name", "sql", "dialect", "revision", "replaces"}));
  TUSK_TRY(CheckDocument(request));
  if (sql::MayHavePassword(request.at("sql").as_string()))
    return InvalidArgument("the script may have a password, and the console stores no passwords; remove that statement");
  const std::lock_guard lock(MutexOf(collection));
  TUSK_TRY(CheckReplaces(collection, id, request));
  request.erase("replaces");
  TUSK_ASSIGN(auto sizes, store_.List(collection));
  sizes[id] = json::serialize(request).size();
  uint64_t bytes = 0;
  for (const auto& size : sizes) bytes += size.second;
  if (sizes.size() > kMaxDocuments || bytes > kMaxCollectionBytes) {
    return ResourceExhausted("a user can keep " + std::to_string(kMaxDocuments) + " " + collection.name + " with " +
                             FormatBytes(kMaxCollectionBytes) + " in all; remove some and try again");
  }
  return store_.Write(collection, id, request);
}

Status Documents::Delete(const Collection& collection, const std::string& id, const json::object& request) {
  TUSK_TRY(CheckMembers(request, {"replaces"}));
  const std::lock_guard lock(MutexOf(collection));
  TUSK_TRY(CheckReplaces(collection, id, request));
  return store_.Delete(collection, id);
}

}  // namespace tusk::console
