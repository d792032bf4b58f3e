#include "common/s3/account.h"

#include <sys/stat.h>

#include <algorithm>
#include <cerrno>

#include "common/base/local_failure.h"
#include "common/base/try.h"
#include "common/s3/settings.h"
#include "common/storage/disk.h"
#include "common/text/ascii.h"

namespace tusk::s3 {
namespace {

constexpr uint64_t kMaxAccountFileBytes = 1 << 20;

// Such a text cannot end a header's line.
bool IsOneWord(std::string_view text) {
  return std::ranges::all_of(text, [](char c) { return c > ' ' && c < 127; });
}

Result<std::string> EndpointOf(std::string url) {
  if (url.empty())
    return InvalidArgument("s3.endpoint is not set; name the server's URL, such as https://s3.eu-west-1.amazonaws.com");
  if (url.find("://") == std::string::npos) url.insert(0, "https://");
  if (url.ends_with('/')) url.pop_back();
  const bool is_http = url.starts_with("http://") || url.starts_with("https://");
  if (is_http && IsOneWord(url) && url.find_first_of("/?#@", url.find("://") + 3) == std::string::npos) return url;
  return InvalidArgument("s3.endpoint must be http://HOST:PORT or https://HOST:PORT, without a user or a path");
}

Result<std::string> ReadCredentialsFile(const std::string& path) {
  if (path.empty()) return InvalidArgument("s3.credentials_file is not set; name a file like ~/.aws/credentials");
  struct stat facts {};
  if (::stat(path.c_str(), &facts) != 0) return FromErrno(errno, "cannot read " + path + " (s3.credentials_file)");
  if ((facts.st_mode & (S_IRWXG | S_IRWXO)) != 0)
    return InvalidArgument("other users can open " + path + " (s3.credentials_file); run `chmod 600 " + path + "`");
  return storage::ReadFile(storage::Disk::Posix(), path, kMaxAccountFileBytes);
}

}  // namespace

Result<Account> ParseCredentials(std::string_view text, std::string_view profile) {
  constexpr std::string_view kByteOrderMark = "\xEF\xBB\xBF";
  if (text.starts_with(kByteOrderMark)) text.remove_prefix(kByteOrderMark.size());
  if (text.find('\0') != std::string_view::npos) return InvalidArgument("it has zero bytes; save it as UTF-8");
  Account account;
  for (std::string_view section = "default"; !text.empty();) {
    const size_t end = std::min(text.find_first_of("\r\n"), text.size() - 1) + 1;
    const std::string_view line = text::Trim(text.substr(0, end));
    text.remove_prefix(end);
    if (line.starts_with('[')) section = text::Trim(line.substr(1, line.find(']') - 1));
    const size_t equals = line.find('=');
    if (section != profile || equals == std::string_view::npos) continue;
    const std::string name = text::ToLower(text::Trim(line.substr(0, equals)));
    const std::string_view value = text::Trim(line.substr(equals + 1));
    if (name == "aws_access_key_id") account.access_key = value;
    if (name == "aws_secret_access_key") account.secret_key = value;
    if (name == "aws_session_token") account.session_token = value;
    if (name == "role_arn" || name == "credential_process")
      return InvalidArgument(name + " is not supported; put in the keys themselves");
  }
  if (account.access_key.empty() || account.secret_key.empty())
    return InvalidArgument("its section [" + std::string(profile) + "] lacks aws_access_key_id or aws_secret_access_key");
  if (!IsOneWord(account.access_key + account.session_token))
    return InvalidArgument("a key has a blank or a character that is not ASCII");
  return account;
}

Result<Account> ReadKeys(const std::string& credentials_file, std::string_view profile) {
  const Result<std::string> text = ReadCredentialsFile(credentials_file);
  TUSK_TRY(AsLocalFailure(text.status()));
  Result<Account> keys = ParseCredentials(*text, profile);
  TUSK_TRY(keys.status().WithContext("cannot use " + credentials_file));
  return keys;
}

Result<Account> LoadAccount(const config::Config& config) {
  TUSK_ASSIGN(std::string endpoint, EndpointOf(config.Get(kEndpoint)));
  Result<Account> account = ReadKeys(config.Get(kCredentialsFile), config.Get(kProfile));
  TUSK_TRY(account.status());
  account->credentials_file = config.Get(kCredentialsFile);
  account->profile = config.Get(kProfile);
  account->retry_time_ms = config.Get(kRetryTime).count();
  account->endpoint = std::move(endpoint);
  account->region = config.Get(kRegion);
  if (!IsOneWord(account->region)) return InvalidArgument("s3.region must be one word, such as eu-west-1");
  account->is_path_style = config.Get(kPathStyle);
  if (!config.Get(kCaFile).empty()) {
    TUSK_ASSIGN(account->authorities, storage::ReadFile(storage::Disk::Posix(), config.Get(kCaFile), kMaxAccountFileBytes));
  }
  return account;
}

}  // namespace tusk::s3
