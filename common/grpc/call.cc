#include "common/grpc/call.h"

#include <array>
#include <future>

#include "common/base/try.h"
#include "common/compress/decoder.h"
#include "common/grpc/session.h"

namespace tusk::serve {
namespace {

// A flag for compression, and the length.
constexpr size_t kMessagePrefixBytes = 5;
// What a call needs besides its request.
constexpr size_t kBytesOfGrpcCall = 4 << 10;

Status CallCancelled() { return Cancelled("the client has ended the call"); }
Status TruncatedMessage() { return Internal("the request ends within a message"); }

Task<void> SendOnLoop(GrpcCall* call, const google::protobuf::MessageLite* message, std::promise<Status> sent) {
  call->Send(*message);
  Status room = co_await call->AwaitRoom();
  sent.set_value(std::move(room));
}

grpc::StatusCode ToGrpcCode(Code code) {
  switch (code) {
    case Code::kInvalidArgument: return grpc::INVALID_ARGUMENT;
    case Code::kNotFound: return grpc::NOT_FOUND;
    case Code::kAlreadyExists: return grpc::ALREADY_EXISTS;
    case Code::kPermissionDenied: return grpc::PERMISSION_DENIED;
    case Code::kFailedPrecondition: return grpc::FAILED_PRECONDITION;
    case Code::kResourceExhausted:
    case Code::kNoSpace:
    case Code::kQuotaExceeded: return grpc::RESOURCE_EXHAUSTED;
    case Code::kUnavailable:
    case Code::kDeadlineExceeded:
    case Code::kSafeMode:
    case Code::kNotLeader: return grpc::UNAVAILABLE;
    case Code::kCancelled: return grpc::CANCELLED;
    case Code::kAborted: return grpc::ABORTED;
    case Code::kCorruption: return grpc::DATA_LOSS;
    case Code::kUnimplemented: return grpc::UNIMPLEMENTED;
    default: return grpc::INTERNAL;
  }
}

}  // namespace

grpc::Status ToGrpc(const Status& status) {
  return status.ok() ? grpc::Status::OK : grpc::Status(ToGrpcCode(status.code()), status.message());
}

GrpcCall::GrpcCall(GrpcSession& session, int32_t stream)
    : session_(session),
      stream_(stream),
      changed_(link().loop),
      request_bytes_(link().account, Reservation::Use::kRequest),
      reply_bytes_(link().account, Reservation::Use::kReply) {}

const Link& GrpcCall::link() const { return session_.link(); }

ReadQueue& GrpcCall::reads() { return session_.reads_; }

std::string_view GrpcCall::Header(std::string_view name) const {
  for (ByteReader in(headers_.view()); !in.AtEnd();) {
    const std::string_view found = in.Text(), value = in.Text();
    if (found == name) return value;
  }
  return "";
}

bool GrpcCall::IsCancelled() const { return is_cancelled_ || (deadline_ != TimePoint::max() && session_.Now() >= deadline_); }

void GrpcCall::Cancel() {
  is_cancelled_ = true;
  changed_.NotifyAll();
}

void GrpcCall::StopReading() {
  stops_reading_ = true;
  changed_.NotifyAll();
}

void GrpcCall::Receive(std::string_view bytes) {
  if (discards_input_ || is_cancelled_) return;
  const size_t direct = body_ == nullptr ? 0 : std::min(bytes.size(), missing_bytes_);
  if (direct > 0) {
    body_->append(bytes.substr(0, direct));
    missing_bytes_ -= direct;
    session_.OpenWindow(stream_, direct);
  }
  if (taken_ > input_.size() / 2) input_.erase(0, std::exchange(taken_, 0));
  input_.append(bytes.substr(direct));
  changed_.NotifyAll();
}

std::string_view GrpcCall::TakeInput(size_t max_bytes) {
  const std::string_view bytes = std::string_view(input_).substr(taken_, max_bytes);
  taken_ += bytes.size();
  if (!has_all_input_) session_.OpenWindow(stream_, bytes.size());
  return bytes;
}

Task<Status> GrpcCall::AwaitInput(Duration patience) {
  if (is_cancelled_) co_return CallCancelled();
  if (stops_reading_) co_return Unavailable("the server is stopping; connect again");
  const bool has_changed = co_await changed_.WaitUntil(Clock::System().Now() + patience);
  co_return has_changed ? OkStatus() : DeadlineExceeded("the client has not sent its request in time");
}

// Meanwhile the client can fill the stream's window, so the number of waiting calls needs a limit too.
Task<Status> GrpcCall::AwaitAdmission(size_t bytes) {
  Reservation window_bytes(link().account, Reservation::Use::kStaging);
  if (!window_bytes.TryResize(std::min<size_t>(bytes, GrpcSession::kStreamWindow))) co_return NoRoomForRequest(bytes);
  co_return co_await AwaitMemory(&request_bytes_, bytes);
}

Task<Status> GrpcCall::ReadBody(std::string* message, size_t length) {
  message->reserve(length);
  body_ = message;
  missing_bytes_ = length - message->size();
  session_.WidenWindow(stream_, missing_bytes_);
  Status waited;
  while (missing_bytes_ > 0 && !has_all_input_ && waited.ok()) waited = co_await AwaitInput(session_.options().stall_timeout);
  body_ = nullptr;
  if (missing_bytes_ == 0) co_return OkStatus();
  if (waited.code() == Code::kDeadlineExceeded) co_return Aborted(waited.message());
  co_return waited.ok() ? TruncatedMessage() : waited;
}

Task<Status> GrpcCall::Decompress(std::string* message) {
  constexpr size_t kUsualRatio = 16, kMaxRatioOfDeflate = 1032, kMaxBytesOnLoop = 1 << 20;
  const std::string_view encoding = Header("grpc-encoding");
  if (encoding.empty() || encoding == "identity")
    co_return Internal("a request is compressed, but the call has no grpc-encoding");
  if (encoding != "gzip" && encoding != "deflate")
    co_return Status(Code::kUnimplemented, "this grpc-encoding is not supported; use gzip or deflate");
  size_t max_bytes = 0;
  const auto decode = [this, message, &max_bytes]() -> Status {
    Result<std::string> plain = compress::DecodeWhole(*compress::MakeZlibDecoder(), *message, max_bytes);
    if (plain.status().code() == Code::kCorruption) return Internal("cannot decompress the request: " + plain.status().message());
    TUSK_ASSIGN(*message, std::move(plain));
    request_bytes_.Resize(message->size());
    return OkStatus();
  };
  Status decoded;
  for (const size_t ratio : std::array{kUsualRatio, kMaxRatioOfDeflate}) {
    max_bytes = std::min(session_.options().max_request_bytes, message->size() * ratio);
    Reservation plain_bytes(link().account, Reservation::Use::kStaging);
    TUSK_CO_TRY(co_await AwaitMemory(&plain_bytes, max_bytes));
    if (max_bytes <= kMaxBytesOnLoop) {
      decoded = decode();
    } else {
      decoded = co_await link().resources.RunBlocking(user_, decode);
    }
    if (decoded.ok()) break;
  }
  co_return decoded;
}

Task<Result<bool>> GrpcCall::Read(std::string* message, Duration patience) {
  request_bytes_.Resize(0);
  if (IsCancelled()) co_return CallCancelled();
  while (input_.size() - taken_ < kMessagePrefixBytes) {
    if (has_all_input_ && taken_ == input_.size()) co_return false;
    if (has_all_input_) co_return TruncatedMessage();
    // An idle stream keeps no buffer.
    input_.substr(std::exchange(taken_, 0)).swap(input_);
    TUSK_CO_TRY(co_await AwaitInput(patience));
  }
  const std::string_view prefix = TakeInput(kMessagePrefixBytes);
  const bool is_compressed = prefix[0] != 0;
  const size_t length = BigEndian32(prefix.substr(1)), limit = session_.options().max_request_bytes;
  // These are the words of gRPC's own server.
  if (length > limit)
    co_return ResourceExhausted("Received message larger than max (" + std::to_string(length) + " vs. " + std::to_string(limit) +
                                ")");
  if (!request_bytes_.TryResize(kBytesOfGrpcCall + length)) {
    TUSK_CO_TRY(co_await AwaitAdmission(kBytesOfGrpcCall + length));
  }
  message->assign(TakeInput(length));
  if (message->size() < length) {
    TUSK_CO_TRY(co_await ReadBody(message, length));
  }
  if (is_compressed) {
    TUSK_CO_TRY(co_await Decompress(message));
  }
  co_return true;
}

Task<Status> GrpcCall::ReadRequest(google::protobuf::MessageLite* request) {
  constexpr size_t kMaxBytesOnLoop = 1 << 20;
  std::string bytes;
  TUSK_CO_ASSIGN(const bool has_request, co_await Read(&bytes, session_.options().stall_timeout));
  if (!has_request) co_return Internal("the call has no request");
  discards_input_ = true;
  std::string().swap(input_);
  taken_ = 0;
  const auto parse = [&] {
    return request->ParseFromString(bytes) ? OkStatus() : Internal("the request is no " + request->GetTypeName());
  };
  if (bytes.size() <= kMaxBytesOnLoop) co_return parse();
  co_return co_await link().resources.RunBlocking(user_, parse);
}

bool GrpcCall::BeginMessage(size_t length) {
  if (is_cancelled_) return false;
  if (unsent() == 0) last_sent_ = session_.Now();
  if (sent_ > output_.size() / 2) output_.erase(0, std::exchange(sent_, 0));
  if (!reply_bytes_.TryResize(output_.size() + kMessagePrefixBytes + length)) {
    session_.EndEarly(*this, ToGrpc(NoRoomForReply()));
    return false;
  }
  output_.reserve(output_.size() + kMessagePrefixBytes + length);
  output_ += '\0';
  AppendBigEndian32(static_cast<uint32_t>(length), &output_);
  session_.ResumeOutput(*this);
  return true;
}

void GrpcCall::Send(std::string_view message) {
  if (BeginMessage(message.size())) output_.append(message);
}

void GrpcCall::Send(const google::protobuf::MessageLite& message) {
  if (BeginMessage(message.ByteSizeLong())) message.AppendToString(&output_);
}

void GrpcCall::TakeOutput(size_t bytes, std::string* out) {
  out->append(output_, sent_, bytes);
  size_t end_of_message = sent_ + rest_of_message_;
  sent_ += bytes;
  while (end_of_message < sent_)
    end_of_message += kMessagePrefixBytes + BigEndian32(std::string_view(output_).substr(end_of_message + 1));
  rest_of_message_ = end_of_message - sent_;
  if (unsent() > 0) {
    last_sent_ = session_.Now();
    return;
  }
  CutOutput(0);
  changed_.NotifyAll();
}

void GrpcCall::CutOutput(size_t kept_bytes) {
  output_.substr(std::exchange(sent_, 0), kept_bytes).swap(output_);
  reply_bytes_.Resize(output_.size());
}

Task<Status> GrpcCall::AwaitRoom() {
  constexpr size_t kMaxUnsentBytes = 64 << 10;
  while (unsent() > kMaxUnsentBytes && !is_cancelled_) co_await changed_.WaitUntil(TimePoint::max());
  co_return IsCancelled() ? CallCancelled() : OkStatus();
}

Status GrpcCall::SendBlocking(const google::protobuf::MessageLite& message) {
  std::promise<Status> sent;
  std::future<Status> result = sent.get_future();
  link().resources.Spawn(link().loop, SendOnLoop(this, &message, std::move(sent)));
  return result.get();
}

}  // namespace tusk::serve
