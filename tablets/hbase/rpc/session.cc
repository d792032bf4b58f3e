#include "tablets/hbase/rpc/session.h"

#include <glog/logging.h>

#include "common/base/byte_codec.h"
#include "tablets/hbase/rpc/exceptions.h"
#include "tablets/model/key_range.h"
#include "tablets/model/limits.h"
#include "tablets/protocol/hbase_settings.h"

namespace tusk::tablets::hbase {
namespace {

constexpr size_t kPreambleBytes = 6, kMaxGreetingBytes = 256 << 10, kMaxBufferedBytes = 128 << 10;
constexpr size_t kMaxRunningCalls = 1000, kMaxUnsentReplyBytes = 8 << 20, kWrappedPieceBytes = 32 << 10;
// What a call needs besides its request.
constexpr size_t kBytesOfHbaseCall = 4 << 10;
constexpr uint32_t kNoCallId = UINT32_MAX;

std::string IntBytes(size_t number) {
  std::string bytes;
  AppendBigEndian32(static_cast<uint32_t>(number), &bytes);
  return bytes;
}

std::string WithLength(const std::string& bytes) { return IntBytes(bytes.size()) + bytes; }

std::string TextMessage(const std::string& text) {
  pb::Text message;
  message.set_text(text);
  return message.SerializeAsString();
}

// Returns the call's ID, or nothing if the frame is damaged.
std::optional<uint32_t> ParseCall(std::string_view frame, RpcCall* call) {
  ByteReader in(frame);
  const Result<pb::RequestHeader> header = Decode<pb::RequestHeader>(in.Text());
  if (!header.ok()) return std::nullopt;
  call->method = header->method();
  if (header->has_request()) call->request = in.Text();
  call->request_cells = in.Rest();
  if (header->timeout_ms() > 0) call->deadline = Clock::System().Now() + std::chrono::milliseconds(header->timeout_ms());
  if (!in.ok() || std::cmp_not_equal(header->cell_block().number(), in.left())) return std::nullopt;
  return header->call_id();
}

}  // namespace

std::shared_ptr<RpcSession> RpcSession::Open(serve::Link link, const RpcOptions& options) {
  auto session = std::make_shared<RpcSession>(std::move(link), options);
  session->link_.resources.Spawn(session->link_.loop, Run(session));
  return session;
}

Task<void> RpcSession::Run(std::shared_ptr<RpcSession> self) {
  Status ended = co_await self->Greet();
  if (ended.ok()) ended = co_await self->TakeCalls();
  LOG_IF_EVERY_N(WARNING, ended.code() != Code::kCancelled, 100)
      << "closes the HBase connection of " << self->link_.peer_address << ": " << ended;
  self->Drain();
}

Task<Status> RpcSession::Greet() {
  std::string preamble;
  TUSK_CO_TRY(co_await Read(kPreambleBytes, &preamble));
  if (preamble == "Regist") {
    SendReply(kNoCallId, OkStatus(), TextMessage(kHbaseClusterId), "");
    co_return Cancelled("the client has only asked for the cluster's ID");
  }
  if (preamble == "Securi") {
    SendReply(kNoCallId, options_.principal.empty() ? login::Denied("the tablet server has no Kerberos principal") : OkStatus(),
              TextMessage(options_.principal), "");
    TUSK_CO_TRY(co_await Read(kPreambleBytes, &preamble));
  }
  if (!preamble.starts_with(std::string_view("HBas\0", 5))) co_return InvalidArgument("it begins with " + QuoteKey(preamble));
  if (preamble.back() != RpcLogin::kSimple) {
    TUSK_CO_TRY(co_await LogIn(preamble.back()));
  }
  Frame header(link_);
  TUSK_CO_TRY(co_await ReadFrame(kMaxGreetingBytes, &header));
  refusal_ = CheckHeader(header.bytes);
  co_return OkStatus();
}

Task<Status> RpcSession::LogIn(char method) {
  constexpr uint32_t kSuccess = 0, kFailure = 1, kSwitchToSimple = static_cast<uint32_t>(-88);
  while (!login_.is_proved()) {
    Frame response(link_);
    TUSK_CO_TRY(co_await ReadFrame(kMaxGreetingBytes, &response));
    if (options_.logins == nullptr) {
      Send(IntBytes(kSuccess) + IntBytes(kSwitchToSimple));
      co_return OkStatus();
    }
    std::optional<std::string> challenge;
    const auto step = [&]() -> Status {
      TUSK_ASSIGN(challenge, login_.Step(method, response.bytes));
      return OkStatus();
    };
    const Status stepped = co_await link_.resources.RunBlocking(link_.peer_address, step);
    if (!stepped.ok()) {
      Send(IntBytes(kFailure) + WithLength(ToException(stepped).class_name()) + WithLength(stepped.message()));
      co_return stepped;
    }
    if (challenge) Send(IntBytes(kSuccess) + WithLength(*challenge));
  }
  layer_ = login_.layer();
  if (layer_ == nullptr) co_return OkStatus();
  wrapped_input_ = std::exchange(input_, {}).substr(std::exchange(taken_, 0));
  link_.wake();
  co_return UnwrapInput();
}

Status RpcSession::CheckHeader(const std::string& bytes) {
  TUSK_ASSIGN(const auto header, Decode<pb::ConnectionHeader>(bytes));
  // An answer without a key makes the client go on with SASL's own encryption.
  if (header.has_cipher() && layer_ != nullptr && layer_->chosen() >= login::kPrivacy) Send(IntBytes(0));
  TUSK_TRY(login_.Claim(header.user().text(), link_.peer_address));
  if (header.has_cipher()) return NotSupported("hbase.rpc.crypto.encryption.aes.enabled");
  if (header.codec() != "org.apache.hadoop.hbase.codec.KeyValueCodec")
    return NotSupported("the hbase.client.rpc.codec " + QuoteKey(header.codec()));
  return header.has_compressor() ? NotSupported("hbase.client.rpc.compressor") : OkStatus();
}

Task<Status> RpcSession::TakeCalls() {
  while (true) {
    expects_input_ = false;
    while (takes_calls_ && (buffered() == 0 || running_calls_ >= kMaxRunningCalls || unsent_ >= kMaxUnsentReplyBytes))
      co_await changed_.WaitUntil(TimePoint::max());
    expects_input_ = true;
    auto frame = std::make_unique<Frame>(link_);
    TUSK_CO_TRY(co_await ReadFrame(refusal_.ok() ? kMaxRequestBytes : kMaxGreetingBytes, frame.get()));
    ++running_calls_;
    link_.resources.Spawn(link_.loop, Answer(shared_from_this(), std::move(frame)));
  }
}

Task<void> RpcSession::Answer(std::shared_ptr<RpcSession> self, std::unique_ptr<Frame> frame) {
  RpcCall call;
  call.is_closed = &self->is_closed_;
  const std::optional<uint32_t> id = ParseCall(frame->bytes, &call);
  Result<Caller> caller = self->refusal_.ok() ? self->login_.CurrentCaller() : self->refusal_;
  Status status = caller.status();
  serve::ReadQueue::Turn turn(self->reads_);
  const bool may_read = call.method == "Get" || call.method == "Scan" || call.method == "Multi";
  if (id && status.ok() && may_read) status = co_await turn.Await([&call] { return call.IsCancelled(); });
  if (id && status.ok()) {
    call.caller = std::move(*caller);
    status = co_await self->options_.handler(&call);
    turn.set_reply_bytes(call.reply.size() + call.reply_cells.size());
    if (status.ok()) status = self->CheckRoomForReply(call);
  }
  id ? self->SendReply(*id, status, call.reply, call.reply_cells) : self->Drain();
  // The client can then connect with another login.
  if (self->refusal_.ok() && !caller.ok()) self->Drain();
  if (self->running_calls_-- == kMaxRunningCalls) self->changed_.NotifyAll();
}

Status RpcSession::CheckRoomForReply(const RpcCall& call) const {
  serve::Reservation reply_bytes(link_.account, serve::Reservation::Use::kReply);
  if (reply_bytes.TryResize(call.reply.size() + call.reply_cells.size())) return OkStatus();
  // The scanner has moved past the rows, so the client must open another.
  return call.method == "Scan" ? serve::NoRoomForReply().WithContext("UnknownScannerException") : serve::NoRoomForReply();
}

Task<Status> RpcSession::Read(size_t bytes, std::string* out) {
  out->clear();
  out->reserve(bytes);
  while (takes_calls_) {
    if (!WantsInput()) link_.wake();
    const size_t piece = std::min(bytes - out->size(), buffered());
    out->append(input_, taken_, piece);
    taken_ += piece;
    if (out->size() == bytes) co_return OkStatus();
    co_await changed_.WaitUntil(TimePoint::max());
  }
  co_return Cancelled("the connection ends");
}

Task<Status> RpcSession::ReadFrame(size_t max_bytes, Frame* frame) {
  TUSK_CO_TRY(co_await Read(4, &frame->bytes));
  const size_t length = BigEndian32(frame->bytes);
  if (length > max_bytes) {
    const Status too_large =
        refusal_.ok()
            ? InvalidArgument("a message has " + std::to_string(length) + " bytes, and the limit is " + std::to_string(max_bytes))
            : refusal_;
    SendReply(kNoCallId, too_large.WithContext("FatalConnectionException"), "", "");
    co_return too_large;
  }
  if (!frame->reservation.TryResize(kBytesOfHbaseCall + length)) {
    TUSK_CO_TRY(co_await serve::AwaitMemory(&frame->reservation, kBytesOfHbaseCall + length));
  }
  co_return co_await Read(length, &frame->bytes);
}

bool RpcSession::WantsInput() const { return takes_calls_ && buffered() < kMaxBufferedBytes; }

void RpcSession::Receive(std::string_view bytes) {
  input_.erase(0, std::exchange(taken_, 0));
  if (input_.capacity() > 4 * kMaxBufferedBytes) input_.shrink_to_fit();
  (layer_ == nullptr ? input_ : wrapped_input_).append(bytes);
  if (const Status unwrapped = UnwrapInput(); !unwrapped.ok()) {
    LOG_EVERY_N(WARNING, 100) << "closes the HBase connection of " << link_.peer_address << ": " << unwrapped;
    Close();
  }
  if (output_.empty()) stalled_since_.reset();
  changed_.NotifyAll();
}

// A client wraps all that it has to send as one piece.
Status RpcSession::UnwrapInput() {
  std::string_view rest = wrapped_input_;
  while (rest.size() >= 4) {
    const size_t length = BigEndian32(rest);
    if (length > kMaxRequestBytes + kMaxBufferedBytes) return InvalidArgument("a wrapped message is too large");
    if (rest.size() - 4 < length) break;
    // A batch of only Gets has an empty cell block, which Java's DIGEST-MD5 wraps as no bytes.
    TUSK_ASSIGN(const std::string plain, length == 0 ? std::string() : layer_->Unwrap(rest.substr(4, length)));
    input_ += plain;
    rest.remove_prefix(4 + length);
  }
  if (rest.size() < wrapped_input_.size()) std::string(rest).swap(wrapped_input_);
  return wrapped_bytes_.TryResize(wrapped_input_.size()) ? OkStatus() : serve::NoRoomForRequest(wrapped_input_.size());
}

void RpcSession::AppendOutput(std::string_view bytes) {
  unsent_ += bytes.size();
  while (!bytes.empty()) {
    if (output_.empty() || output_.back().size() == kOutputBytes) output_.emplace_back();
    const std::string_view piece = bytes.substr(0, kOutputBytes - output_.back().size());
    output_.back().append(piece);
    bytes.remove_prefix(piece.size());
  }
}

void RpcSession::Send(std::string_view bytes) {
  if (is_closed_) return;
  if (layer_ == nullptr) AppendOutput(bytes);
  for (size_t at = 0; layer_ != nullptr && at < bytes.size(); at += kWrappedPieceBytes) {
    const Result<std::string> wrapped = layer_->Wrap(bytes.substr(at, kWrappedPieceBytes));
    if (!wrapped.ok()) return Close();
    AppendOutput(WithLength(*wrapped));
  }
  output_bytes_.Resize(unsent_);
  link_.wake();
}

void RpcSession::SendReply(uint32_t call_id, const Status& status, std::string_view reply, std::string_view cells) {
  pb::ResponseHeader header;
  header.set_call_id(call_id);
  if (!status.ok()) {
    *header.mutable_exception() = ToException(status);
    cells = "";
  }
  if (!cells.empty()) header.mutable_cell_block()->set_number(std::ssize(cells));
  ByteWriter messages;
  messages.Text(header.SerializeAsString());
  if (status.ok()) messages.Text(reply);
  Send(IntBytes(messages.view().size() + cells.size()).append(messages.view()));
  Send(cells);
}

void RpcSession::TakeOutput(std::string* out) {
  if (output_.empty()) return;
  stalled_since_.reset();
  if (unsent_ >= kMaxUnsentReplyBytes) changed_.NotifyAll();
  *out = std::move(output_.front());
  output_.pop_front();
  unsent_ -= out->size();
  output_bytes_.Resize(unsent_);
}

void RpcSession::Tick(TimePoint now) {
  const bool waits_for_client = !output_.empty() || (WantsInput() && (expects_input_ || !wrapped_input_.empty()));
  stalled_since_ = waits_for_client ? std::optional(stalled_since_.value_or(now)) : std::nullopt;
  if (stalled_since_ && now - *stalled_since_ >= options_.stall_timeout) Close();
}

void RpcSession::Drain() {
  takes_calls_ = false;
  changed_.NotifyAll();
  link_.wake();
}

void RpcSession::Close() {
  is_closed_ = true;
  Drain();
}

}  // namespace tusk::tablets::hbase
