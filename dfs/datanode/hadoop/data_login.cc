#include "dfs/datanode/hadoop/data_login.h"

#include <algorithm>
#include <array>

#include "common/login/digests.h"
#include "common/text/base64.h"
#include "dfs/datanode/hadoop/transfer_frames.h"
#include "dfs/datanode/hadoop/transfer_stream.h"
#include "dfs/hadoop_rpc/data_key.h"

namespace tusk::dfs::datanode {
namespace {

using LoginMessage = proto::DataTransferEncryptorMessage;

constexpr int32_t kAesCounterSuite = 2;

LoginMessage WithPayload(const std::string& payload) {
  LoginMessage message;
  message.set_status(LoginMessage::SUCCESS);
  message.set_payload(payload);
  return message;
}

Result<CounterCipher> NewCipher(login::SaslServer& sasl, std::string& wrapped_key, std::string& counter) {
  const std::string key = login::RandomBytes(CounterCipher::kKeyBytes);
  counter = login::RandomBytes(CounterCipher::kKeyBytes);
  TUSK_ASSIGN(wrapped_key, sasl.Wrap(key));
  return CounterCipher(key, counter);
}

}  // namespace

Status LogInDataClient(const login::Logins& logins, ClientStream& stream) {
  login::Login claimed;
  const auto password_of = [&](const std::string& name) -> Result<std::string> {
    TUSK_ASSIGN(const hadoop::ClaimedLogin key, hadoop::ReadDataKeyName(logins, name));
    claimed = key.login;
    return text::ToBase64(key.password);
  };
  auto sasl = std::make_unique<login::DigestMd5Server>("0", login::DigestMd5Server::NewNonce(), login::kPrivacy, password_of);
  std::array<std::byte, 4> magic{};
  TUSK_TRY(stream.ReadFully(magic));
  LoginMessage request;
  TUSK_TRY(ReadDelimited(stream, request));
  TUSK_TRY(WriteDelimited(stream, WithPayload(sasl->Challenge())));
  TUSK_TRY(ReadDelimited(stream, request));
  TUSK_ASSIGN(const std::string proof, sasl->Step(request.payload()));
  // The client may hold a key of a cancelled token and a fresh token, so it is told to fetch another key.
  if (const Status valid = login::CheckStillValid(claimed); !valid.ok()) return NotFound(valid.message());

  LoginMessage reply = WithPayload(proof);
  if (std::ranges::count(request.cipher_option(), kAesCounterSuite, &LoginMessage::CipherOption::suite) == 0) {
    TUSK_TRY(WriteDelimited(stream, reply));
    stream.UseSaslLayer(claimed, std::move(sasl));
    return OkStatus();
  }
  LoginMessage::CipherOption& aes = *reply.add_cipher_option();
  aes.set_suite(kAesCounterSuite);
  TUSK_ASSIGN(CounterCipher receiving, NewCipher(*sasl, *aes.mutable_in_key(), *aes.mutable_in_iv()));
  TUSK_ASSIGN(CounterCipher sending, NewCipher(*sasl, *aes.mutable_out_key(), *aes.mutable_out_iv()));
  TUSK_TRY(WriteDelimited(stream, reply));
  stream.UseAes(claimed, std::move(receiving), std::move(sending));
  return OkStatus();
}

}  // namespace tusk::dfs::datanode
