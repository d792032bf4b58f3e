#include "sqlgateway/values/protocol/hidden_passwords.h"

#include <algorithm>

#include "common/text/ascii.h"

namespace tusk::sql {
namespace {

// "key" and "token" alone are common names of columns.
constexpr std::string_view kPasswordKeywords[] = {"password",      "passwd",        "pwd",         "passphrase",   "secret",
                                                  "identified by", "secret_key",    "secret.key",  "access_key",   "access.key",
                                                  "private_key",   "api_key",       "apikey",      "access_token", "auth_token",
                                                  "session_token", "session.token", "credentials", "key.pem",      "jaas.config"};
// These count only before a colon, where they cannot be columns.
constexpr std::string_view kPasswordKeys[] = {"token",       "authorization", "credential", "secretkey",
                                              "secret-key",  "accesskey",     "access-key", "privatekey",
                                              "private-key", "api-key",       "accountkey", "account_key"};

bool IsKeywordLetter(char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_'; }

// Returns the letters at `at`, and moves past them.
std::string_view TakeKeyword(std::string_view text, size_t* at) {
  const size_t begin = *at;
  while (*at < text.size() && IsKeywordLetter(text[*at])) ++*at;
  return text.substr(begin, *at - begin);
}

size_t AfterSpaceAndComments(std::string_view text, size_t at) {
  for (int depth = 0; at < text.size();) {
    const std::string_view two = text.substr(at, 2);
    if (two == "/*" || (two == "*/" && depth > 0)) {
      depth += two == "/*" ? 1 : -1;
      at += 2;
    } else if (two == "--" && depth == 0) {
      at = std::min(text.find_first_of("\r\n", at), text.size());
    } else if (depth > 0 || static_cast<unsigned char>(text[at]) <= ' ') {
      ++at;
    } else {
      break;
    }
  }
  return at;
}

// Returns the offset of the first value of such a statement, or npos.
size_t FirstSecretValue(std::string_view text) {
  // Skipping the comments after each of many keywords must not take quadratic time.
  constexpr size_t kLongestGap = 4096;
  bool is_in_statement = false;
  for (size_t at = 0; at < text.size();) {
    const std::string_view word = TakeKeyword(text, &at);
    if (word.empty()) {
      if (is_in_statement && std::string_view("'$(=:").find(text[at]) != std::string_view::npos) return at;
      ++at;
    } else if (text::EqualsIgnoreCase(word, "create") || text::EqualsIgnoreCase(word, "alter")) {
      size_t next = AfterSpaceAndComments(text.substr(0, at + kLongestGap), at);
      const std::string_view object = TakeKeyword(text, &next);
      for (const std::string_view secret : {"subscription", "server", "user"})
        is_in_statement |= text::EqualsIgnoreCase(object, secret);
    }
  }
  return std::string_view::npos;
}

// Whether the text begins with the colon of JSON or YAML. Its key may have quotes, which may be escaped for an outer string.
bool BeginsWithKeyColon(std::string_view text) {
  text.remove_prefix(std::min(text.find_first_not_of(" \t\r\n\"'\\"), text.size()));
  return text.starts_with(':') && !text.starts_with("::");
}

// Finds PASSWORD 'x', password = x, "password": "x" and IDENTIFIED BY 'x', also in statements that Tusk does not have. Returns the
// end of the keyword.
size_t FindPasswordKeyword(std::string_view lower) {
  size_t first = lower.npos;
  const auto find = [&](std::string_view word, bool needs_colon) {
    for (size_t at = lower.find(word); at < first; at = lower.find(word, at + 1)) {
      const std::string_view rest = lower.substr(at + word.size());
      const std::string_view next = rest.substr(std::min(rest.find_first_not_of(" \t\r\n\""), rest.size()));
      const auto begins_value = [next](std::string_view start) { return next.starts_with(start); };
      constexpr std::string_view kValueStarts[] = {"'", "=", "$", "e'", "u&'", "/*"};
      if (BeginsWithKeyColon(rest) || (!needs_colon && std::ranges::any_of(kValueStarts, begins_value))) first = at + word.size();
    }
  };
  for (const std::string_view word : kPasswordKeywords) find(word, false);
  for (const std::string_view word : kPasswordKeys) find(word, true);
  return first;
}

// Finds the password of scheme://user:password@host. Returns the place of the colon before it.
size_t FindUrlPassword(std::string_view script) {
  for (size_t at = script.find("://"); at != script.npos; at = script.find("://", at + 3)) {
    const std::string_view rest = script.substr(at + 3);
    const std::string_view authority = rest.substr(0, rest.find_first_of("/' \n"));
    if (const size_t user_end = authority.rfind('@'); user_end != script.npos && authority.find(':') < user_end)
      return at + 3 + authority.find(':');
  }
  return script.npos;
}

size_t FindPassword(std::string_view text) { return std::min(FindPasswordKeyword(text::ToLower(text)), FindUrlPassword(text)); }

}  // namespace

bool MayHavePassword(std::string_view text) { return std::min(FirstSecretValue(text), FindPassword(text)) != text.npos; }

std::string HidePasswords(std::string_view text) {
  const size_t value = FirstSecretValue(text), password = FindPassword(text);
  if (value < password) return std::string(text.substr(0, value)) + "<hidden>";
  return std::string(text.substr(0, password)) + (password == text.npos ? "" : " <hidden>");
}

}  // namespace tusk::sql
