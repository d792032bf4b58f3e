#include "sqlgateway/server/gateway/messages.h"

namespace tusk::sql::gateway {
namespace {

std::string Report(char type, std::string_view severity, const SqlError& error) {
  std::string body;
  const auto add = [&body](char field, std::string_view text) {
    if (text.empty()) return;
    body += field;
    body.append(text) += '\0';
  };
  add('S', severity);
  add('V', severity);
  add('C', error.code);
  add('M', error.message);
  add('D', error.detail);
  add('H', error.hint);
  body += '\0';
  return EncodeMessage(type, body);
}

}  // namespace

std::string EncodeMessage(char type, std::string_view body) {
  std::string out(1, type);
  AppendBigEndian32(static_cast<uint32_t>(body.size() + kHeadBytes - 1), &out);
  return out.append(body);
}

std::string ErrorMessage(const SqlError& error) { return Report('E', "ERROR", error); }
std::string FatalMessage(const SqlError& error) { return Report('E', "FATAL", error); }
std::string WarningMessage(const SqlError& error) { return Report('N', "WARNING", error); }

std::string ParameterMessage(std::string_view name, std::string_view value) {
  std::string body(name);
  body += '\0';
  body.append(value) += '\0';
  return EncodeMessage('S', body);
}

std::string ReadyMessage(char transaction) { return EncodeMessage('Z', {&transaction, 1}); }

}  // namespace tusk::sql::gateway
