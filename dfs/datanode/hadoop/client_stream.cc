#include "dfs/datanode/hadoop/client_stream.h"

#include "common/base/byte_codec.h"
#include "common/login/digests.h"

namespace tusk::dfs::datanode {
namespace {

// Java wraps a whole packet, whatever buffer was announced.
constexpr size_t kMaxWrappedBytes = 17 << 20;
// With its MAC, this fits the 64 KiB that clients announce.
constexpr size_t kWrappedPieceBytes = 60 << 10;

}  // namespace

CounterCipher::CounterCipher(const std::string& key, const std::string& counter) {
  CHECK(key.size() == kKeyBytes && counter.size() == kKeyBytes);
  CHECK_EQ(EVP_EncryptInit_ex(context_.get(), EVP_aes_128_ctr(), nullptr, login::Octets(key), login::Octets(counter)), 1);
}

void CounterCipher::Apply(std::span<std::byte> bytes) {
  auto* const data = reinterpret_cast<unsigned char*>(bytes.data());
  int size = static_cast<int>(bytes.size());
  if (size > 0) {
    CHECK_EQ(EVP_EncryptUpdate(context_.get(), data, &size, data, size), 1);
  }
}

void ClientStream::UseAes(login::Login login, CounterCipher receiving, CounterCipher sending) {
  login_ = std::move(login);
  receiving_ = std::move(receiving);
  sending_ = std::move(sending);
}

void ClientStream::UseSaslLayer(login::Login login, std::unique_ptr<login::DigestMd5Server> layer) {
  login_ = std::move(login);
  layer_ = std::move(layer);
}

Status ClientStream::ReadWrapped(std::span<std::byte> out) {
  while (!out.empty()) {
    if (read_ == unwrapped_.size()) {
      std::string wrapped(sizeof(uint32_t), '\0');
      TUSK_TRY(socket_.ReadFully(std::as_writable_bytes(std::span(wrapped))));
      if (BigEndian32(wrapped) > kMaxWrappedBytes) return InvalidArgument("an encrypted message has more than 17 MiB");
      wrapped.resize(BigEndian32(wrapped));
      TUSK_TRY(socket_.ReadFully(std::as_writable_bytes(std::span(wrapped))));
      TUSK_ASSIGN(unwrapped_, layer_->Unwrap(wrapped));
      read_ = 0;
    }
    const size_t copied = unwrapped_.copy(reinterpret_cast<char*>(out.data()), out.size(), read_);
    read_ += copied;
    out = out.subspan(copied);
  }
  return OkStatus();
}

Status ClientStream::ReadFully(std::span<std::byte> out) {
  TUSK_TRY(layer_ ? ReadWrapped(out) : socket_.ReadFully(out));
  if (receiving_) receiving_->Apply(out);
  return login_ ? login::CheckStillValid(*login_) : OkStatus();
}

Status ClientStream::WriteWrapped(std::string_view bytes) {
  std::string out;
  for (size_t at = 0; at < bytes.size(); at += kWrappedPieceBytes) {
    TUSK_ASSIGN(const std::string wrapped, layer_->Wrap(bytes.substr(at, kWrappedPieceBytes)));
    AppendBigEndian32(static_cast<uint32_t>(wrapped.size()), &out);
    out += wrapped;
  }
  return socket_.WriteFully(std::as_bytes(std::span(out)));
}

Status ClientStream::Write(std::span<char> bytes) {
  if (login_) TUSK_TRY(login::CheckStillValid(*login_));
  const std::lock_guard lock(writing_);
  if (layer_) return WriteWrapped({bytes.data(), bytes.size()});
  if (sending_) sending_->Apply(std::as_writable_bytes(bytes));
  return socket_.WriteFully(std::as_bytes(bytes));
}

}  // namespace tusk::dfs::datanode
