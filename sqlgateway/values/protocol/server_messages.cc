#include "sqlgateway/values/protocol/server_messages.h"

#include "common/base/byte_codec.h"

namespace tusk::sql {

void AppendMessage(char type, std::string_view body, std::string* out) {
  out->push_back(type);
  AppendBigEndian32(static_cast<uint32_t>(body.size() + 4), out);
  out->append(body);
}

void AppendError(Severity severity, const SqlError& error, std::string* out) {
  static constexpr std::string_view kWords[] = {"ERROR", "FATAL", "WARNING", "NOTICE"};
  std::string body;
  const auto field = [&](char letter, std::string_view text) {
    if (text.empty()) return;
    body += letter;
    body += text.substr(0, text.find('\0'));
    body += '\0';
  };
  field('S', kWords[static_cast<size_t>(severity)]);
  field('V', kWords[static_cast<size_t>(severity)]);
  field('C', error.code);
  field('M', error.message);
  field('D', error.detail);
  field('H', error.hint);
  if (error.position > 0) field('P', std::to_string(error.position));
  body += '\0';
  AppendMessage(severity == Severity::kError || severity == Severity::kFatal ? 'E' : 'N', body, out);
}

void AppendParameter(std::string_view name, std::string_view value, std::string* out) {
  std::string body(name);
  body += '\0';
  body += value;
  body += '\0';
  AppendMessage('S', body, out);
}

void AppendReady(char transaction, std::string* out) { AppendMessage('Z', {&transaction, 1}, out); }

}  // namespace tusk::sql
