#include "common/grpc/session.h"

#include <glog/logging.h>
#include <nghttp2/nghttp2.h>

#include <boost/container/static_vector.hpp>

#include "common/grpc/header_text.h"
#include "common/text/base64.h"

namespace tusk::serve {
namespace {

constexpr uint32_t kWideStreamWindow = 4 << 20, kConnectionWindow = 16 << 20, kMaxHeaderBytes = 32 << 10;
constexpr size_t kFrameHeaderBytes = 9, kMaxQueuedFrames = 20'000, kMaxStatusDetailBytes = 3000;
// A call that has ended early keeps so much of its last message, for so many stall timeouts.
constexpr size_t kMaxKeptReplyBytes = 2 << 20;
constexpr int kKeptStallTimeouts = 10;

using HeaderList = boost::container::static_vector<nghttp2_nv, 6>;

std::string_view TextOf(const uint8_t* bytes, size_t size) { return {reinterpret_cast<const char*>(bytes), size}; }

// nghttp2 copies the texts.
nghttp2_nv MakeHeader(std::string_view name, std::string_view value) {
  const auto bytes = [](std::string_view text) { return reinterpret_cast<uint8_t*>(const_cast<char*>(text.data())); };
  return {bytes(name), bytes(value), name.size(), value.size(), NGHTTP2_NV_FLAG_NONE};
}

HeaderList ReplyHeaders() { return {MakeHeader(":status", "200"), MakeHeader("content-type", "application/grpc")}; }

bool EndsStream(const nghttp2_frame* frame) {
  return (frame->hd.type == NGHTTP2_HEADERS || frame->hd.type == NGHTTP2_DATA) &&
         (frame->hd.flags & NGHTTP2_FLAG_END_STREAM) != 0;
}

bool OpensStream(const nghttp2_frame* frame) {
  return frame->hd.type == NGHTTP2_HEADERS && frame->headers.cat == NGHTTP2_HCAT_REQUEST;
}

}  // namespace

struct GrpcSession::Callbacks {
  static GrpcSession& SessionOf(void* session) { return *static_cast<GrpcSession*>(session); }
  static GrpcCall* CallOf(nghttp2_session* http2, int32_t stream) {
    return static_cast<GrpcCall*>(nghttp2_session_get_stream_user_data(http2, stream));
  }

  static int OnBeginHeaders(nghttp2_session* http2, const nghttp2_frame* frame, void* session) {
    if (!OpensStream(frame)) return 0;
    const auto call = std::make_shared<GrpcCall>(SessionOf(session), frame->hd.stream_id);
    SessionOf(session).calls_[frame->hd.stream_id] = call;
    return nghttp2_session_set_stream_user_data(http2, frame->hd.stream_id, call.get());
  }

  static int OnHeader(nghttp2_session* http2, const nghttp2_frame* frame, const uint8_t* name, size_t name_size,
                      const uint8_t* value, size_t value_size, uint8_t, void*) {
    GrpcCall* const call = OpensStream(frame) ? CallOf(http2, frame->hd.stream_id) : nullptr;
    if (call == nullptr) return 0;
    // Up to this size, the call is refused with a message.
    if (call->headers_.view().size() + name_size + value_size > size_t{3} * kMaxHeaderBytes)
      return NGHTTP2_ERR_TEMPORAL_CALLBACK_FAILURE;
    call->headers_.Text(TextOf(name, name_size));
    call->headers_.Text(TextOf(value, value_size));
    return 0;
  }

  // One call that does not read must not hold up the others, so only its own window closes.
  static int OnData(nghttp2_session* http2, uint8_t, int32_t stream, const uint8_t* bytes, size_t size, void*) {
    if (GrpcCall* const call = CallOf(http2, stream)) call->Receive(TextOf(bytes, size));
    return nghttp2_session_consume_connection(http2, size);
  }

  static int OnFrame(nghttp2_session* http2, const nghttp2_frame* frame, void* session) {
    GrpcSession& self = SessionOf(session);
    self.has_greeted_ = true;
    GrpcCall* const call = CallOf(http2, frame->hd.stream_id);
    if (call == nullptr) return 0;
    if (OpensStream(frame)) self.arrived_.push_back(self.calls_.at(call->stream_));
    if (EndsStream(frame)) call->has_all_input_ = true;
    if (EndsStream(frame)) call->changed_.NotifyAll();
    return 0;
  }

  // A client that is still sending learns that it can stop (RFC 9113, section 8.1).
  static int OnFrameSent(nghttp2_session* http2, const nghttp2_frame* frame, void*) {
    if (!EndsStream(frame) || nghttp2_session_get_stream_remote_close(http2, frame->hd.stream_id) != 0) return 0;
    return nghttp2_submit_rst_stream(http2, NGHTTP2_FLAG_NONE, frame->hd.stream_id, NGHTTP2_NO_ERROR);
  }

  static int OnStreamClosed(nghttp2_session* http2, int32_t stream, uint32_t, void* session) {
    nghttp2_session_set_stream_user_data(http2, stream, nullptr);
    if (const auto call = SessionOf(session).calls_.extract(stream)) call.mapped()->Cancel();
    return 0;
  }

  static ssize_t MeasureData(nghttp2_session* http2, int32_t stream, uint8_t*, size_t room, uint32_t* flags, nghttp2_data_source*,
                             void*) {
    const GrpcCall* const call = CallOf(http2, stream);
    if (call == nullptr || call->has_ended_ || call->unsent() == 0) return NGHTTP2_ERR_DEFERRED;
    *flags |= NGHTTP2_DATA_FLAG_NO_COPY;
    if (call->status_ && call->unsent() <= room) *flags |= NGHTTP2_DATA_FLAG_EOF | NGHTTP2_DATA_FLAG_NO_END_STREAM;
    return static_cast<ssize_t>(std::min(room, call->unsent()));
  }

  static int SendData(nghttp2_session* http2, nghttp2_frame* frame, const uint8_t* header, size_t size, nghttp2_data_source*,
                      void* session) {
    GrpcSession& self = SessionOf(session);
    GrpcCall& call = *CallOf(http2, frame->hd.stream_id);
    self.out_->append(TextOf(header, kFrameHeaderBytes));
    call.TakeOutput(size, self.out_);
    if (call.status_ && call.unsent() == 0) self.SendStatus(call, *call.status_);
    return self.out_->size() < kOutputBytes ? 0 : NGHTTP2_ERR_PAUSE;
  }

  static nghttp2_session_callbacks* Make() {
    nghttp2_session_callbacks* all = nullptr;
    CHECK_EQ(nghttp2_session_callbacks_new(&all), 0);
    nghttp2_session_callbacks_set_on_begin_headers_callback(all, OnBeginHeaders);
    nghttp2_session_callbacks_set_on_header_callback(all, OnHeader);
    nghttp2_session_callbacks_set_on_data_chunk_recv_callback(all, OnData);
    nghttp2_session_callbacks_set_on_frame_recv_callback(all, OnFrame);
    nghttp2_session_callbacks_set_on_frame_send_callback(all, OnFrameSent);
    nghttp2_session_callbacks_set_on_stream_close_callback(all, OnStreamClosed);
    nghttp2_session_callbacks_set_send_data_callback(all, SendData);
    return all;
  }
};

GrpcSession::GrpcSession(Link link, const GrpcOptions& options) : link_(std::move(link)), options_(options) {
  static const nghttp2_session_callbacks* const kCallbacks = Callbacks::Make();
  nghttp2_option* behavior = nullptr;
  CHECK_EQ(nghttp2_option_new(&behavior), 0);
  nghttp2_option_set_no_auto_window_update(behavior, 1);
  nghttp2_option_set_no_closed_streams(behavior, 1);
  // Clients cancel each scan that they do not read to its end. Start limits the work that resets can leave behind.
  nghttp2_option_set_stream_reset_rate_limit(behavior, UINT32_MAX, UINT32_MAX);
  CHECK_EQ(nghttp2_session_server_new2(&http2_, kCallbacks, this, behavior), 0);
  nghttp2_option_del(behavior);
  const nghttp2_settings_entry settings[] = {{NGHTTP2_SETTINGS_MAX_CONCURRENT_STREAMS, options.max_calls_per_connection},
                                             {NGHTTP2_SETTINGS_INITIAL_WINDOW_SIZE, kStreamWindow},
                                             {NGHTTP2_SETTINGS_MAX_FRAME_SIZE, kStreamWindow},
                                             {NGHTTP2_SETTINGS_MAX_HEADER_LIST_SIZE, kMaxHeaderBytes}};
  CHECK_EQ(nghttp2_submit_settings(http2_, NGHTTP2_FLAG_NONE, settings, std::size(settings)), 0);
  CHECK_EQ(nghttp2_session_set_local_window_size(http2_, NGHTTP2_FLAG_NONE, 0, kConnectionWindow), 0);
}

GrpcSession::~GrpcSession() { nghttp2_session_del(http2_); }

bool GrpcSession::WantsInput() const {
  return !has_failed_ && nghttp2_session_get_outbound_queue_size(http2_) < kMaxQueuedFrames;
}

bool GrpcSession::IsFinished() const {
  return has_failed_ || (nghttp2_session_want_read(http2_) == 0 && nghttp2_session_want_write(http2_) == 0);
}

void GrpcSession::Receive(std::string_view bytes) {
  has_failed_ = has_failed_ || nghttp2_session_mem_recv(http2_, reinterpret_cast<const uint8_t*>(bytes.data()), bytes.size()) < 0;
  for (std::shared_ptr<GrpcCall>& call : arrived_) {
    if (!has_failed_ && !call->is_cancelled_) Start(std::move(call));
  }
  arrived_.clear();
}

void GrpcSession::Start(std::shared_ptr<GrpcCall> call) {
  // The GOAWAY that is waiting to be sent tells the client that it may repeat this call.
  if (is_draining_) {
    nghttp2_submit_rst_stream(http2_, NGHTTP2_FLAG_NONE, call->stream_, NGHTTP2_REFUSED_STREAM);
    return;
  }
  if (!call->Header("content-type").starts_with("application/grpc") || call->Header(":method") != "POST") {
    const nghttp2_nv unsupported_media = MakeHeader(":status", "415");
    nghttp2_submit_response(http2_, call->stream_, &unsupported_media, 1, nullptr);
    return;
  }
  // Google's clients would repeat the call for minutes after RESOURCE_EXHAUSTED.
  if (call->headers_.view().size() > kMaxHeaderBytes)
    return SendStatus(*call,
                      {grpc::INVALID_ARGUMENT, "the call's headers have more than 32 KiB; use shorter names or less metadata"});
  if (running_handlers_ >= 2 * size_t{options_.max_calls_per_connection})
    return SendStatus(*call, {grpc::UNAVAILABLE, "too many cancelled calls of this connection are still running; try again"});
  if (const std::string_view text = call->Header("grpc-timeout"); !text.empty()) {
    const std::optional<Duration> timeout = ParseGrpcTimeout(text);
    if (!timeout) return SendStatus(*call, {grpc::INTERNAL, "the header grpc-timeout is malformed"});
    call->deadline_ = Now() + *timeout;
  }
  ++running_handlers_;
  link_.resources.Spawn(link_.loop, Serve(shared_from_this(), std::move(call)));
}

Task<void> GrpcSession::Serve(std::shared_ptr<GrpcSession> session, std::shared_ptr<GrpcCall> call) {
  grpc::Status status = co_await session->options_.handler(call.get());
  --session->running_handlers_;
  call->request_bytes_.Resize(0);
  if (call->is_cancelled_) co_return;
  if (!status.ok() && call->IsCancelled()) status = grpc::Status(grpc::DEADLINE_EXCEEDED, "Deadline Exceeded");
  if (call->unsent() == 0) session->SendStatus(*call, status);
  call->status_ = std::move(status);
}

void GrpcSession::TakeOutput(std::string* out) {
  out_ = out;
  for (const uint8_t* bytes = nullptr; !has_failed_ && out->size() < kOutputBytes;) {
    const ssize_t size = nghttp2_session_mem_send(http2_, &bytes);
    has_failed_ = size < 0;
    if (size <= 0) break;
    out->append(TextOf(bytes, static_cast<size_t>(size)));
  }
  out_ = nullptr;
}

void GrpcSession::OpenWindow(int32_t stream, size_t bytes) {
  nghttp2_session_consume_stream(http2_, stream, bytes);
  link_.wake();
}

void GrpcSession::WidenWindow(int32_t stream, size_t missing_bytes) {
  if (missing_bytes > kStreamWindow / 2)
    nghttp2_session_set_local_window_size(http2_, NGHTTP2_FLAG_NONE, stream, kWideStreamWindow);
  link_.wake();
}

void GrpcSession::ResumeOutput(GrpcCall& call) {
  if (std::exchange(call.has_sent_headers_, true)) {
    nghttp2_session_resume_data(http2_, call.stream_);
  } else {
    const HeaderList headers = ReplyHeaders();
    const nghttp2_data_provider data{{}, Callbacks::MeasureData};
    nghttp2_submit_response(http2_, call.stream_, headers.data(), headers.size(), &data);
  }
  link_.wake();
}

// A reset cannot carry a status. Google's clients repeat a read after INTERNAL_ERROR. After REFUSED_STREAM, gRPC would also repeat
// a write that has taken effect.
void GrpcSession::EndEarly(GrpcCall& call, grpc::Status status) {
  if (call.rest_of_message_ > kMaxKeptReplyBytes) return Reset(call, NGHTTP2_INTERNAL_ERROR);
  if (!call.status_ || call.unsent() > call.rest_of_message_) call.status_ = std::move(status);
  call.CutOutput(call.rest_of_message_);
  call.Cancel();
  if (call.unsent() == 0) SendStatus(call, *call.status_);
}

void GrpcSession::Reset(GrpcCall& call, uint32_t http2_error) {
  call.has_ended_ = true;
  nghttp2_submit_rst_stream(http2_, NGHTTP2_FLAG_NONE, call.stream_, http2_error);
  call.CutOutput(0);
  call.Cancel();
  link_.wake();
}

void GrpcSession::SendStatus(GrpcCall& call, const grpc::Status& status) {
  if (std::exchange(call.has_ended_, true)) return;
  CHECK_EQ(call.unsent(), 0U);
  const std::string code = std::to_string(status.error_code()), message = EncodeGrpcMessage(status.error_message());
  const std::string details =
      status.ok() || status.error_details().size() > kMaxStatusDetailBytes ? "" : text::ToBase64(status.error_details());
  HeaderList headers = call.has_sent_headers_ ? HeaderList() : ReplyHeaders();
  headers.push_back(MakeHeader("grpc-status", code));
  if (!message.empty()) headers.push_back(MakeHeader("grpc-message", message));
  if (!details.empty())
    headers.push_back(MakeHeader("grpc-status-details-bin", std::string_view(details).substr(0, details.find('='))));
  if (status.error_code() == grpc::UNIMPLEMENTED) headers.push_back(MakeHeader("grpc-accept-encoding", "identity,deflate,gzip"));
  if (call.has_sent_headers_) {
    nghttp2_submit_trailer(http2_, call.stream_, headers.data(), headers.size());
  } else {
    nghttp2_submit_response(http2_, call.stream_, headers.data(), headers.size(), nullptr);
  }
  call.Cancel();
  if (out_ == nullptr) link_.wake();
}

void GrpcSession::CheckTimeouts(GrpcCall& call, TimePoint now) {
  if (call.has_ended_) return;
  const Duration paused = call.unsent() > 0 ? now - call.last_sent_ : Duration::zero();
  if (now >= call.deadline_) {
    call.rest_of_message_ > 0 ? Reset(call, NGHTTP2_CANCEL) : EndEarly(call, {grpc::DEADLINE_EXCEEDED, "Deadline Exceeded"});
  } else if (call.is_cancelled_) {
    if (paused / kKeptStallTimeouts >= options_.stall_timeout) Reset(call, NGHTTP2_INTERNAL_ERROR);
  } else if (call.unsent() > 0 && paused >= options_.stall_timeout) {
    EndEarly(call, options_.on_stall());
  }
}

void GrpcSession::Tick(TimePoint now) {
  if (!has_greeted_ && now - opened_ > std::chrono::minutes(2)) Close();
  for (const auto& [stream, call] : calls_) CheckTimeouts(*call, now);
}

void GrpcSession::Drain() {
  is_draining_ = true;
  nghttp2_submit_goaway(http2_, NGHTTP2_FLAG_NONE, nghttp2_session_get_last_proc_stream_id(http2_), NGHTTP2_NO_ERROR, nullptr, 0);
  for (const auto& [stream, call] : calls_) call->StopReading();
  link_.wake();
}

void GrpcSession::Close() {
  has_failed_ = true;
  for (const auto& [stream, call] : calls_) call->Cancel();
  link_.wake();
}

}  // namespace tusk::serve
