// TLS is a stage between socket and frames: a proxy would cost two more copies, and hide the client's address.
#include "coordination/server/connection.h"

#include <boost/asio/buffer.hpp>
#include <boost/asio/post.hpp>
#include <utility>

#include "common/base/byte_codec.h"

namespace tusk::coordination {
namespace {

constexpr size_t kFrameLengthBytes = 4;
constexpr size_t kMaxUnsent = 64 << 20;           // of a client that does not read
constexpr size_t kMaxIdleBufferBytes = 64 << 10;  // memory that a connection keeps when it has nothing to say

using ErrorCode = boost::system::error_code;

net::TlsStream::Step StepOf(size_t bytes, const ErrorCode& error, net::TlsStream::Wait wait) {
  if (!error) return {bytes};
  const bool later = error == boost::asio::error::would_block || error == boost::asio::error::try_again;
  return {0, later ? wait : net::TlsStream::Wait::kEnd};
}

boost::asio::socket_base::wait_type TypeOf(net::TlsStream::Wait wait) {
  return wait == net::TlsStream::Wait::kWritable ? boost::asio::socket_base::wait_write : boost::asio::socket_base::wait_read;
}

}  // namespace

Connection::Connection(boost::asio::ip::tcp::socket socket, std::shared_ptr<const net::TlsContext> tls,
                       std::unique_ptr<ClientPipeline> pipeline, const Dependencies& dependencies)
    : socket_(std::move(socket)), pipeline_(std::move(pipeline)), dependencies_(dependencies) {
  if (tls != nullptr) tls_ = std::make_unique<net::TlsStream>(std::move(tls), socket_.native_handle());
}

Connection::Step Connection::Read(std::span<char> out) {
  if (tls_ != nullptr) return tls_->Read(out);
  ErrorCode error;
  const size_t size = socket_.read_some(boost::asio::buffer(out.data(), out.size()), error);
  return StepOf(size, error, Wait::kReadable);
}

Connection::Step Connection::Write(std::span<const char> data) {
  if (tls_ != nullptr) return tls_->Write(data);
  ErrorCode error;
  const size_t size = socket_.write_some(boost::asio::buffer(data.data(), data.size()), error);
  return StepOf(size, error, Wait::kWritable);
}

void Connection::Start() {
  ErrorCode error;
  socket_.non_blocking(true, error);
  socket_.set_option(boost::asio::ip::tcp::no_delay(true), error);
  WaitToRead();
}

void Connection::Close() {
  if (std::exchange(closed_, true)) return;
  if (tls_ != nullptr) tls_->End();
  ErrorCode error;
  socket_.shutdown(boost::asio::socket_base::shutdown_both, error);
  socket_.close(error);
  dependencies_.closed(pipeline_->id());
}

// --- In

void Connection::WaitToRead() {
  if (closed_ || std::exchange(reading_, true)) return;
  auto go_on = [self = shared_from_this()](const ErrorCode& error) {
    self->reading_ = false;
    if (self->closed_) return;
    if (error) return self->Close();
    self->OnReadable();
  };
  // The socket does not become readable for bytes that were taken from it already.
  if (tls_ != nullptr && tls_->pending()) return boost::asio::post(socket_.get_executor(), [go_on] { go_on(ErrorCode()); });
  socket_.async_wait(TypeOf(read_needs_), std::move(go_on));
}

void Connection::OnReadable() {
  const Step step = Read(dependencies_.buffer);
  // Looked at with each read: when this process was paused, what clients have sent meanwhile is read before anything else.
  const bool is_cut_off = !dependencies_.serves() && pipeline_->session() != 0;
  if (step.wait == Wait::kEnd || is_cut_off) return Close();
  read_needs_ = step.wait == Wait::kWritable ? Wait::kWritable : Wait::kReadable;
  if (step.bytes > 0) {
    if (tls_ != nullptr && !std::exchange(known_, true)) pipeline_->Introduce(tls_->PeerName());
    Take({dependencies_.buffer.data(), step.bytes});
  }
  if (closed_) return;
  Flush();
}

void Connection::Take(std::string_view bytes) {
  if (partial_.empty()) {
    const size_t done = TakeFrames(bytes);
    partial_ = bytes.substr(done);
  } else {
    partial_.append(bytes);
    partial_.erase(0, TakeFrames(partial_));
  }
  if (partial_.empty() && partial_.capacity() > kMaxIdleBufferBytes) partial_ = {};
}

size_t Connection::TakeFrames(std::string_view bytes) {
  size_t at = 0;
  while (!ending_ && bytes.size() - at >= kFrameLengthBytes && !pipeline_->full()) {
    const std::string_view head = bytes.substr(at, kFrameLengthBytes);
    if (std::exchange(first_, false)) {
      if (auto answer = dependencies_.answer_word(head)) {
        pipeline_->out() += *answer;
        ending_ = true;
        return bytes.size();
      }
    }
    const uint32_t length = BigEndian32(head);
    if (length > dependencies_.max_frame_bytes) {  // a negative length, too
      ending_ = true;
      return bytes.size();
    }
    if (bytes.size() - at - kFrameLengthBytes < length) break;
    if (!pipeline_->OnFrame(bytes.substr(at + kFrameLengthBytes, length))) ending_ = true;
    at += kFrameLengthBytes + length;
  }
  return ending_ ? bytes.size() : at;
}

// --- Out

void Connection::Flush() {
  if (closed_ || !SendSome()) return;
  if (ending_ || pipeline_->done()) return Close();
  if (const size_t taken = TakeFrames(partial_); taken > 0) {
    partial_.erase(0, taken);
    // Others have their turn before what this has brought leaves.
    return boost::asio::post(socket_.get_executor(), [self = shared_from_this()] { self->Flush(); });
  }
  if (!pipeline_->full()) WaitToRead();
}

// False: not all of it has left; Flush comes again when the socket takes more.
bool Connection::SendSome() {
  std::string& out = pipeline_->out();
  if (writing_) {
    if (out.size() - sent_ > kMaxUnsent) Close();
    return false;
  }
  while (sent_ < out.size()) {
    const Step step = Write(std::span<const char>(out).subspan(sent_));
    sent_ += step.bytes;
    if (step.wait == Wait::kNothing) continue;
    if (step.wait == Wait::kEnd) return Close(), false;
    writing_ = true;
    socket_.async_wait(TypeOf(step.wait), [self = shared_from_this()](const ErrorCode& failed) {
      self->writing_ = false;
      if (self->closed_) return;
      if (failed) return self->Close();
      self->Flush();
    });
    return false;
  }
  out.clear();
  sent_ = 0;
  if (out.capacity() > kMaxIdleBufferBytes) out.shrink_to_fit();
  return true;
}

}  // namespace tusk::coordination
