#include "sqlgateway/storage/catalog/passwords.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "common/base/random.h"
#include "common/base/try.h"
#include "common/text/ascii.h"
#include "dfs/protocol/path.h"

namespace tusk::sql::catalog {
namespace {

constexpr uint64_t kMaxPasswordFileBytes = 16 << 20;
// Readers of Hive's tables skip all options that begin with "hive.".
constexpr std::string_view kKafkaPasswordsOption = "kafka.passwords", kHivePasswordsOption = "hive.passwords";
constexpr std::string_view kPasswordNameEndings[] = {"password",    "passwd",     "passphrase", "secret",
                                                     "secret.key",  "secret_key", "secretkey",  "key.pem",
                                                     "jaas.config", "auth.pass",  "user.info",  "session.token"};

using DefinitionOption = std::pair<std::string, std::string>;

bool IsPasswordEntry(const DefinitionOption& option) { return IsPasswordOption(option.first, option.second); }
bool IsReferenceEntry(const DefinitionOption& option) { return IsPasswordReference(option.first); }

std::string PasswordFileIn(const std::string& folder) { return folder + "/options.json"; }

// Finds both ...?password=x and scheme://user:password@host.
bool UrlHasPassword(const std::string& lower) {
  if (lower.find("password=") != lower.npos || lower.find("pwd=") != lower.npos) return true;
  const size_t scheme_end = lower.find("://");
  if (scheme_end == lower.npos) return false;
  const std::string_view rest = std::string_view(lower).substr(scheme_end + 3), authority = rest.substr(0, rest.find('/'));
  const size_t user_end = authority.rfind('@');
  return user_end != authority.npos && authority.find(':') < user_end;
}

}  // namespace

bool IsPasswordProperty(std::string_view name, std::string_view value) {
  const std::string lower = text::ToLower(name);
  if (lower.ends_with("url") || lower.ends_with("uri")) return UrlHasPassword(text::ToLower(value));
  return !value.empty() && std::ranges::any_of(kPasswordNameEndings, [&](std::string_view end) { return lower.ends_with(end); });
}

bool IsPasswordOption(std::string_view name, std::string_view value) {
  return (name.starts_with("kafka.") || name.starts_with("hive.property.")) && IsPasswordProperty(name, value);
}

bool IsPasswordReference(std::string_view name) { return name == kKafkaPasswordsOption || name == kHivePasswordsOption; }

bool HasPasswords(const Definition& definition) { return std::ranges::any_of(definition.options, IsPasswordEntry); }

Definition WithoutPasswords(Definition definition) {
  std::erase_if(definition.options, IsPasswordEntry);
  std::erase_if(definition.options, IsReferenceEntry);
  return definition;
}

std::string PasswordFolderOf(const std::string& warehouse, const Definition& definition) {
  const auto id = std::ranges::find_if(definition.options, IsReferenceEntry);
  if (id == definition.options.end() || id->second.find_first_not_of("0123456789") != std::string::npos) return {};
  return dfs::JoinDfsPath(warehouse, std::string(kPasswordFolderPrefix) + id->second);
}

Result<std::vector<std::string>> StorePasswords(dfs::FileSystem& files, const std::string& warehouse, const std::string& owner,
                                                Definition* definition) {
  Definition passwords{.kind = Definition::Kind::kMarker, .location = definition->location};
  std::ranges::copy_if(definition->options, std::back_inserter(passwords.options), IsPasswordEntry);
  if (passwords.options.empty()) return std::vector<std::string>();
  Definition rest = WithoutPasswords(*definition);
  rest.options.emplace_back(passwords.options.front().first.starts_with("kafka.") ? kKafkaPasswordsOption : kHivePasswordsOption,
                            std::to_string(SecureRandom64()));
  const std::string folder = PasswordFolderOf(warehouse, rest);
  std::vector<std::string> made{PasswordFileIn(folder), folder};
  TUSK_TRY(files.Mkdirs(folder, false, dfs::NewMode{0700, 0700}));
  TUSK_TRY(dfs::WriteWholeFile(files, made.front(), ToJson(passwords),
                               {.create_parents = false, .durable = true, .mode = dfs::NewMode{0600, 0600}}));
  if (owner != dfs::PathName(files.HomeDirectory())) {
    for (const std::string& path : made) TUSK_TRY(files.SetOwner(path, owner, ""));
  }
  *definition = std::move(rest);
  return made;
}

Result<Definition> WithPasswords(dfs::FileSystem& files, const std::string& warehouse, const std::string& owner,
                                 const Definition& definition) {
  const std::string folder = PasswordFolderOf(warehouse, definition);
  if (folder.empty()) return definition;
  const Status foreign(Code::kPermissionDenied, "the passwords in " + folder + " are missing, or are not those of " + owner +
                                                    " for " + definition.location + "; create the table again");
  const Result<dfs::FileStatus> status = files.StatLink(folder);
  if (status.status().code() == Code::kNotFound) return foreign;
  TUSK_TRY(status.status());
  if (!status->is_directory || status->owner != owner) return foreign;
  const Result<std::string> text = dfs::ReadWholeFile(files, PasswordFileIn(folder), kMaxPasswordFileBytes);
  if (text.status().code() == Code::kNotFound) return foreign;
  TUSK_TRY(text.status());
  const Result<Definition> passwords = ParseDefinition(*text);
  if (!passwords.ok() || passwords->location != definition.location) return foreign;
  Definition whole = WithoutPasswords(definition);
  std::ranges::copy_if(passwords->options, std::back_inserter(whole.options), IsPasswordEntry);
  return whole;
}

}  // namespace tusk::sql::catalog
