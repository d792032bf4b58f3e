#include "sqlgateway/gateway/worker.h"

#include <glog/logging.h>
#include <sys/socket.h>
#include <unistd.h>

#include <cerrno>
#include <utility>

#include "common/base/byte_codec.h"
#include "sqlgateway/protocol/worker_link.h"

namespace tusk::sql::gateway {
namespace {

constexpr std::chrono::milliseconds kCancelPause{20};

bool IsForGateway(char type) { return type >= link::kAttach && type <= link::kInvalidated; }
bool WouldWait(int error) { return error == EAGAIN || error == EWOULDBLOCK || error == EINTR; }

}  // namespace

Worker::Line::Line(asio::io_context& context, net::Descriptor fd)
    : socket(context, std::move(fd).Release()), walk(link::kMaxMessageBytes) {}

Worker::Worker(asio::io_context& context, PassageBuffer& buffer, const Seams& seams, uint64_t id, WorkerProcess process)
    : buffer_(buffer),
      seams_(seams),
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

void Worker::Serve(Customer& customer, uint64_t attachment, std::string_view state) {
  DCHECK(customer_ == nullptr) << "a worker serves one session at a time";
  Enter(Phase::kServing);
  customer_ = &customer;
  attachment_ = attachment;
  ByteWriter body;
  body.Number(attachment);
  body.Bytes(state);
  data_.out += Written(link::kAttach, body.view());  // leaves with the first message: one write, one awakening
}

void Worker::Send(std::string_view bytes) { Write(data_, bytes); }

void Worker::Cancel() {
  ByteWriter body;
  body.Number(attachment_);
  Write(control_, Written(link::kCancel, body.view()));
  if (!cancelled_since_) cancelled_since_ = Clock::System().Now();
  // The first may have overtaken the statement, which comes by the other socket.
  next_cancel_.expires_after(kCancelPause);
  next_cancel_.async_wait([self = shared_from_this()](const boost::system::error_code& error) {
    if (!error && self->cancelled_since_) self->Cancel();
  });
}

void Worker::Clear(uint64_t sent, bool broken) {
  customer_ = nullptr;
  if (phase_ != Phase::kServing) return;
  if (broken) return seams_.ended(*this);
  Enter(Phase::kClearing);
  last_sent_ = sent + 1;
  Cancel();
  Send(Written(kTerminate, {}));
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

void Worker::WaitToRead(Line& line) {
  if (phase_ == Phase::kEnded || std::exchange(line.reading, true)) return;
  line.socket.async_wait(asio::posix::stream_descriptor::wait_read,
                         [self = shared_from_this(), &line](const boost::system::error_code& error) {
                           line.reading = false;
                           if (!error && self->phase_ != Phase::kEnded) self->OnReadable(line);
                         });
}

void Worker::OnReadable(Line& line) {
  const auto room = buffer_.room();
  const ssize_t size = ::recv(line.socket.native_handle(), room.data(), room.size(), 0);
  if (size < 0 && WouldWait(errno)) return WaitToRead(line);
  // What it has said last is still in the other socket, and decides what becomes of the statement.
  if (size <= 0 && &line == &control_) return;
  if (size <= 0) return seams_.ended(*this);
  const std::string_view text = buffer_.Join(&line.kept, static_cast<size_t>(size));
  const auto done = line.walk.Over(
      text,
      [&](const Message& message) {
        if (&line == &control_ || IsForGateway(message.type)) return MessageWalk::Verdict::kTake;
        if (message.type == 'Z' && phase_ == Phase::kServing) ForgetCancel();
        if (customer_ != nullptr) customer_->OnAnswer(message);
        return MessageWalk::Verdict::kPass;
      },
      [&](std::string_view bytes) {
        if (customer_ != nullptr) customer_->OnAnswerBytes(bytes);
      },
      [&](const Message& message) { TakeOwn(message); });
  if (phase_ == Phase::kEnded) return;
  if (!done) {
    LOG(ERROR) << "SQL worker " << pid_ << " has sent what is no message of PostgreSQL's protocol";
    return seams_.ended(*this);
  }
  PassageBuffer::Keep(text, *done, &line.kept);
  if (&line == &control_ || customer_ == nullptr || !customer_->full()) WaitToRead(line);
}

void Worker::TakeOwn(const Message& message) {
  ByteReader in(message.body);
  switch (message.type) {
    case link::kReady:
      if (phase_ != Phase::kStarting) return;
      Enter(Phase::kFree);
      return seams_.free(*this);
    case link::kRest: return OnRest(in);
    case link::kProgress: {
      const uint64_t attachment = in.Number(), permille = in.Number(), rows = in.Number();
      if (in.ok() && customer_ != nullptr && attachment == attachment_) customer_->OnProgress(permille, rows);
      return;
    }
    case link::kCrowded: {
      const std::string schema(in.Text()), table(in.Text()), owner(in.Text());
      if (in.AtEnd()) seams_.crowded({schema, table, owner});
      return;
    }
    case link::kInvalidated: invalidated_ = true; return;
    case link::kCommitting:
      if (customer_ != nullptr) customer_->OnCommitting();
      return;
    default: return Write(control_, Written(link::kAnswer, seams_.answer(*this, message)));
  }
}

void Worker::OnRest(ByteReader in) {
  const uint64_t attachment = in.Number(), consumed = in.Number();
  if (!in.ok() || attachment != attachment_) return;
  const bool free =
      phase_ == Phase::kClearing ? consumed == last_sent_ : customer_ != nullptr && customer_->OnRest(consumed, in.Rest());
  if (!free) return;
  customer_ = nullptr;
  Enter(Phase::kFree);
  seams_.free(*this);
}

// --- Out

void Worker::Write(Line& line, std::string_view bytes) {
  if (phase_ == Phase::kEnded) return;
  const bool direct = line.out.empty();
  if (!direct) line.out.append(bytes);
  if (line.writing) return;
  std::string_view left = direct ? bytes : line.out;
  while (!left.empty()) {
    const ssize_t sent = ::send(line.socket.native_handle(), left.data(), left.size(), MSG_NOSIGNAL);
    if (sent < 0 && errno == EINTR) continue;
    if (sent < 0 && WouldWait(errno)) break;
    if (sent < 0) left = {};  // it has ended, as the other direction will say
    if (sent > 0) left.remove_prefix(static_cast<size_t>(sent));
  }
  if (direct) {
    line.out = left;
  } else {
    line.out.erase(0, line.out.size() - left.size());
  }
  if (!line.out.empty()) WaitToWrite(line);
}

void Worker::WaitToWrite(Line& line) {
  DCHECK(!line.writing) << "only one write may be pending on a socket";
  line.writing = true;
  line.socket.async_wait(asio::posix::stream_descriptor::wait_write,
                         [self = shared_from_this(), &line](const boost::system::error_code& error) {
                           line.writing = false;
                           if (error || self->phase_ == Phase::kEnded) return;
                           self->Write(line, {});
                           if (&line == &self->data_ && !line.writing && self->customer_ != nullptr) self->customer_->OnDrained();
                         });
}

}  // namespace tusk::sql::gateway
