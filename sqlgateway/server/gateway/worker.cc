#include "sqlgateway/server/gateway/worker.h"

#include <glog/logging.h>
#include <sys/socket.h>
#include <unistd.h>

#include <boost/asio/io_context.hpp>
#include <cerrno>
#include <utility>

#include "common/base/byte_codec.h"
#include "sqlgateway/values/protocol/worker_link.h"

namespace tusk::sql::gateway {
namespace {

constexpr std::chrono::milliseconds kCancelPause{20};

bool IsForGateway(char type) { return type >= link::kAttach && type <= link::kInvalidated; }
bool WouldWait(int error) { return error == EAGAIN || error == EWOULDBLOCK || error == EINTR; }

}  // namespace

Worker::Channel::Channel(asio::io_context& context, net::Descriptor fd)
    : socket(context, std::move(fd).Release()), scanner(link::kMaxMessageBytes) {}

Worker::Worker(asio::io_context& context, SharedReadBuffer& buffer, const Dependencies& dependencies, uint64_t id,
               WorkerProcess process)
    : buffer_(buffer),
      dependencies_(dependencies),
      id_(id),
      pid_(process.pid),
      data_(context, std::move(process.data)),
      control_(context, std::move(process.control)),
      next_cancel_(context) {}

void Worker::Enter(Phase phase) {
  phase_ = phase;
  since_ = Clock::System().Now();
  ForgetCancel();
}

void Worker::ForgetCancel() {
  if (!std::exchange(cancelled_since_, std::nullopt)) return;
  next_cancel_.cancel();
}

void Worker::Start() {
  Enter(Phase::kStarting);
  WaitToRead(data_);
  WaitToRead(control_);
}

void Worker::Serve(WorkerClient& worker_client, uint64_t attachment, std::string_view state) {
  CHECK(worker_client_ == nullptr) << "a worker serves one session at a time";
  Enter(Phase::kServing);
  worker_client_ = &worker_client;
  attachment_ = attachment;
  ByteWriter body;
  body.Number(attachment);
  body.Bytes(state);
  data_.out += EncodeMessage(link::kAttach, body.view());  // leaves with the first message: one write, one awakening
}

void Worker::Send(std::string_view bytes) { Write(data_, bytes); }

void Worker::Cancel() {
  ByteWriter body;
  body.Number(attachment_);
  Write(control_, EncodeMessage(link::kCancel, body.view()));
  if (!cancelled_since_) cancelled_since_ = Clock::System().Now();
  // The first may have overtaken the statement, which comes by the other socket.
  next_cancel_.expires_after(kCancelPause);
  next_cancel_.async_wait([self = shared_from_this()](const boost::system::error_code& error) {
    if (!error && self->cancelled_since_) self->Cancel();
  });
}

void Worker::Clear(uint64_t sent, bool broken) {
  worker_client_ = nullptr;
  if (phase_ != Phase::kServing) return;
  if (broken) return dependencies_.ended(*this);
  Enter(Phase::kClearing);
  last_sent_ = sent + 1;
  Cancel();
  Send(EncodeMessage(kTerminate, {}));
  WaitToRead(data_);
}

void Worker::End() {
  if (phase_ == Phase::kEnded) return;
  Enter(Phase::kEnded);
  boost::system::error_code error;
  data_.socket.close(error);
  control_.socket.close(error);
}

// --- In

void Worker::Resume() { WaitToRead(data_); }

void Worker::WaitToRead(Channel& channel) {
  if (phase_ == Phase::kEnded || std::exchange(channel.reading, true)) return;
  channel.socket.async_wait(asio::posix::stream_descriptor::wait_read,
                            [self = shared_from_this(), &channel](const boost::system::error_code& error) {
                              channel.reading = false;
                              if (!error && self->phase_ != Phase::kEnded) self->OnReadable(channel);
                            });
}

void Worker::OnReadable(Channel& channel) {
  const auto room = buffer_.room();
  const ssize_t size = ::recv(channel.socket.native_handle(), room.data(), room.size(), 0);
  if (size < 0 && WouldWait(errno)) return WaitToRead(channel);
  // What it has said last is still in the other socket, and decides what becomes of the statement.
  if (size <= 0 && &channel == &control_) return;
  if (size <= 0) return dependencies_.ended(*this);
  const std::string_view text = buffer_.Join(&channel.kept, static_cast<size_t>(size));
  const auto done = channel.scanner.Scan(
      text,
      [&](const Message& message) {
        if (&channel == &control_ || IsForGateway(message.type)) return MessageScanner::Verdict::kTake;
        if (message.type == 'Z' && phase_ == Phase::kServing) ForgetCancel();
        if (worker_client_ != nullptr) worker_client_->OnAnswer(message);
        return MessageScanner::Verdict::kPass;
      },
      [&](std::string_view bytes) {
        if (worker_client_ != nullptr) worker_client_->OnAnswerBytes(bytes);
      },
      [&](const Message& message) { TakeOwn(message); });
  if (phase_ == Phase::kEnded) return;
  if (!done) {
    LOG(ERROR) << "SQL worker " << pid_ << " has sent what is no message of PostgreSQL's protocol";
    return dependencies_.ended(*this);
  }
  SharedReadBuffer::Keep(text, *done, &channel.kept);
  if (&channel == &control_ || worker_client_ == nullptr || !worker_client_->full()) WaitToRead(channel);
}

void Worker::TakeOwn(const Message& message) {
  ByteReader in(message.body);
  switch (message.type) {
    case link::kReady:
      if (phase_ != Phase::kStarting) return;
      Enter(Phase::kFree);
      return dependencies_.free(*this);
    case link::kSessionIdle: return OnSessionIdle(in);
    case link::kProgress: {
      const uint64_t attachment = in.Number(), permille = in.Number(), rows = in.Number();
      if (in.ok() && worker_client_ != nullptr && attachment == attachment_) worker_client_->OnProgress(permille, rows);
      return;
    }
    case link::kNeedsCompaction: {
      const std::string schema(in.Text()), table(in.Text()), owner(in.Text());
      if (in.AtEnd()) dependencies_.needs_compaction({schema, table, owner});
      return;
    }
    case link::kInvalidated: invalidated_ = true; return;
    case link::kCommitting:
      if (worker_client_ != nullptr) worker_client_->OnCommitting();
      return;
    default: return Write(control_, EncodeMessage(link::kAnswer, dependencies_.answer(*this, message)));
  }
}

void Worker::OnSessionIdle(ByteReader in) {
  const uint64_t attachment = in.Number(), consumed = in.Number();
  if (!in.ok() || attachment != attachment_) return;
  const bool free = phase_ == Phase::kClearing ? consumed == last_sent_
                                               : worker_client_ != nullptr && worker_client_->OnSessionIdle(consumed, in.Rest());
  if (!free) return;
  worker_client_ = nullptr;
  Enter(Phase::kFree);
  dependencies_.free(*this);
}

// --- Out

void Worker::Write(Channel& channel, std::string_view bytes) {
  if (phase_ == Phase::kEnded) return;
  const bool direct = channel.out.empty();
  if (!direct) channel.out.append(bytes);
  if (channel.writing) return;
  std::string_view left = direct ? bytes : channel.out;
  while (!left.empty()) {
    const ssize_t sent = ::send(channel.socket.native_handle(), left.data(), left.size(), MSG_NOSIGNAL);
    if (sent < 0 && errno == EINTR) continue;
    if (sent < 0 && WouldWait(errno)) break;
    if (sent < 0) left = {};  // it has ended, as the other direction will say
    if (sent > 0) left.remove_prefix(static_cast<size_t>(sent));
  }
  if (direct) {
    channel.out = left;
  } else {
    channel.out.erase(0, channel.out.size() - left.size());
  }
  if (!channel.out.empty()) WaitToWrite(channel);
}

void Worker::WaitToWrite(Channel& channel) {
  CHECK(!channel.writing) << "only one write may be pending on a socket";
  channel.writing = true;
  channel.socket.async_wait(asio::posix::stream_descriptor::wait_write,
                            [self = shared_from_this(), &channel](const boost::system::error_code& error) {
                              channel.writing = false;
                              if (error || self->phase_ == Phase::kEnded) return;
                              self->Write(channel, {});
                              if (&channel == &self->data_ && !channel.writing && self->worker_client_ != nullptr)
                                self->worker_client_->OnDrained();
                            });
}

}  // namespace tusk::sql::gateway
