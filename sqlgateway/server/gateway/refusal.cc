#include "sqlgateway/server/gateway/refusal.h"

#include "sqlgateway/server/gateway/messages.h"
#include "sqlgateway/server/gateway/startup_packet.h"
#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::sql::gateway {

net::Refusal RefuseStartup(std::string_view received, const Status& why) {
  net::Refusal refusal;
  // Clients do not show an error that answers their request for encryption, so each of the two kinds is declined first.
  constexpr size_t kKindsOfEncryption = 2;
  while (true) {
    const auto first = ReadStartupPacket(received);
    if (first.ok() && !first->has_value()) return refusal;
    const StartupPacket::Kind kind = first.ok() ? (*first)->packet.kind : StartupPacket::Kind::kSession;
    const bool asks_for_encryption = kind == StartupPacket::Kind::kTls || kind == StartupPacket::Kind::kGss;
    if (!asks_for_encryption || refusal.reply.size() == kKindsOfEncryption) break;
    refusal.reply += 'N';
    received.remove_prefix((*first)->size);
  }
  return {refusal.reply + FatalMessage({std::string(sqlstate::kNotAllowed), why.message()}), true};
}

}  // namespace tusk::sql::gateway
