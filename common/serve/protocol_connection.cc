#include "common/serve/protocol_connection.h"

#include <linux/sockios.h>
#include <sys/ioctl.h>
#include <sys/socket.h>

#include <boost/asio/post.hpp>
#include <cerrno>
#include <vector>

namespace tusk::serve {
namespace {

using Step = net::TlsStream::Step;
using Wait = net::TlsStream::Wait;

// After so many reads or writes, the loop's other connections get their turn.
constexpr int kStepsPerTurn = 8;

Step StepOf(ssize_t result, Wait if_blocked) {
  if (result > 0) return {static_cast<size_t>(result), Wait::kNothing};
  return {0, result < 0 && (errno == EAGAIN || errno == EINTR) ? if_blocked : Wait::kEnd};
}

// They would be dropped if the client sent anything to the closed socket.
bool HasUnsentBytes(int fd) {
  int bytes = 0;
  return ::ioctl(fd, SIOCOUTQNSD, &bytes) == 0 && bytes > 0;
}

}  // namespace

void ProtocolConnection::Start(std::shared_ptr<Protocol> protocol) {
  protocol_ = std::move(protocol);
  Wake();
}

void ProtocolConnection::Wake() {
  if (is_woken_ || protocol_ == nullptr) return;
  is_woken_ = true;
  asio::post(socket_.get_executor(), [self = shared_from_this()] {
    self->is_woken_ = false;
    self->Write();
    self->Read();
  });
}

void ProtocolConnection::Tick(TimePoint now) {
  // So long does a client have to take the last output.
  constexpr int kLingeringTicks = 5;
  protocol_->Tick(now);
  if (!protocol_->IsFinished()) return;
  ++ticks_after_end_;
  ticks_after_end_ > kLingeringTicks ? Close() : Wake();
}

void ProtocolConnection::Close() {
  if (protocol_ == nullptr) return;
  std::exchange(protocol_, nullptr)->Close();
  tls_.reset();
  boost::system::error_code ignored;
  socket_.close(ignored);
}

void ProtocolConnection::Await(Wait event) {
  if (event == Wait::kEnd) return Close();
  const bool is_read = event == Wait::kReadable;
  if (std::exchange(is_read ? awaits_readable_ : awaits_writable_, true)) return;
  using Descriptor = asio::posix::stream_descriptor;
  socket_.async_wait(is_read ? Descriptor::wait_read : Descriptor::wait_write,
                     [self = shared_from_this(), is_read](const auto& error) {
                       if (error) return self->Close();
                       (is_read ? self->awaits_readable_ : self->awaits_writable_) = false;
                       self->Read();
                       self->Wake();
                     });
}

void ProtocolConnection::Read() {
  thread_local std::vector<char> buffer(128 << 10);
  for (int steps = 0; protocol_ != nullptr && !awaits_readable_ && protocol_->WantsInput(); ++steps) {
    if (steps == kStepsPerTurn) return Wake();
    const Step step =
        tls_ ? tls_->Read(buffer) : StepOf(::recv(socket_.native_handle(), buffer.data(), buffer.size(), 0), Wait::kReadable);
    if (step.wait != Wait::kNothing) return Await(step.wait);
    protocol_->Receive({buffer.data(), step.bytes});
    Wake();
    if (tls_ == nullptr && step.bytes < buffer.size()) Await(Wait::kReadable);
  }
}

void ProtocolConnection::Write() {
  for (int steps = 0; protocol_ != nullptr && !awaits_writable_; ++steps) {
    if (steps == kStepsPerTurn) return Wake();
    if (sent_ == output_.size()) {
      sent_ = 0;
      output_.clear();
      if (output_.capacity() > 4 * Protocol::kOutputBytes) output_.shrink_to_fit();
      protocol_->TakeOutput(&output_);
    }
    if (output_.empty() && protocol_->IsFinished() && !HasUnsentBytes(socket_.native_handle())) return Close();
    if (output_.empty()) return;
    const auto rest = std::span<const char>(output_).subspan(sent_);
    const Step step = tls_ ? tls_->Write(rest)
                           : StepOf(::send(socket_.native_handle(), rest.data(), rest.size(), MSG_NOSIGNAL), Wait::kWritable);
    if (step.wait != Wait::kNothing) return Await(step.wait);
    sent_ += step.bytes;
  }
}

}  // namespace tusk::serve
