#include "dfs/protocol/xattr.h"

#include <algorithm>
#include <array>

#include "common/text/ascii.h"
#include "common/text/base64.h"
#include "common/text/hex.h"

namespace tusk::dfs {
namespace {

constexpr std::array<std::string_view, 5> kNamespaces = {"user", "trusted", "security", "system", "raw"};

Result<std::string> FromBase64(std::string_view text) {
  auto value = text.size() > 4 * kMaxXattrBytes ? std::nullopt : text::FromBase64(text);
  if (!value)
    return InvalidArgument("\"0s" + std::string(text.substr(0, 80)) +
                           "\" is not base64; write it with padding, or the value as text");
  return std::move(*value);
}

Result<std::string> FromHex(std::string_view text) {
  auto value = text::FromHex(text);
  if (!value) {
    return InvalidArgument("\"0x" + std::string(text.substr(0, 80)) + "\" is not hexadecimal: write an even number of digits");
  }
  return std::move(*value);
}

}  // namespace

Status CheckXattrName(std::string_view name) {
  const size_t dot = name.find('.');
  const std::string_view space = name.substr(0, dot);
  if (dot == std::string_view::npos || std::find(kNamespaces.begin(), kNamespaces.end(), space) == kNamespaces.end()) {
    return InvalidArgument("An XAttr name must be prefixed with user/trusted/security/system/raw, followed by a '.': \"" +
                           std::string(name.substr(0, 80)) + "\"");
  }
  if (dot + 1 == name.size()) return InvalidArgument("XAttr name cannot be empty: \"" + std::string(name) + "\"");
  return OkStatus();
}

bool IsUserXattr(std::string_view name) { return name.starts_with("user."); }

Result<XattrCodec> ParseXattrCodec(std::string_view name) {
  std::string lower = text::ToLower(name);
  if (lower == "text") return XattrCodec::kText;
  if (lower == "hex") return XattrCodec::kHex;
  if (lower == "base64") return XattrCodec::kBase64;
  return InvalidArgument("\"" + std::string(name) + "\" is no encoding; write text, hex or base64");
}

std::string ToText(const std::string& value, XattrCodec codec) {
  switch (codec) {
    case XattrCodec::kText: return "\"" + value + "\"";
    case XattrCodec::kHex: return "0x" + text::ToHex(value);
    case XattrCodec::kBase64: return "0s" + text::ToBase64(value);
  }
  return "";
}

Result<std::string> ParseXattrValue(std::string_view text) {
  if (text.size() >= 2 && text.front() == '"' && text.back() == '"') return std::string(text.substr(1, text.size() - 2));
  const std::string_view head = text.substr(0, 2);
  if (head == "0x" || head == "0X") return FromHex(text.substr(2));
  if (head == "0s" || head == "0S") return FromBase64(text.substr(2));
  return std::string(text);
}

}  // namespace tusk::dfs
