// Messages are passed on without reading their SQL. One loop serves all clients and workers, so an idle client costs a few KB.
#include "sqlgateway/server/gateway/session.h"

#include <glog/logging.h>

#include <utility>

#include "sqlgateway/server/gateway/startup_response.h"
#include "sqlgateway/values/protocol/hidden_passwords.h"
#include "sqlgateway/values/protocol/worker_link.h"

namespace tusk::sql::gateway {
namespace {

using Wait = ClientSocket::Wait;

constexpr std::string_view kClientTypes = "QPBDECHSFdcf";
constexpr std::string_view kMeansNothingAtRest = "dcfH";  // what follows a COPY that has failed, and Flush
constexpr size_t kMaxRepeated = 1 << 20;                  // bytes that are kept for another try
constexpr int kMaxStatementAttempts = 2;                  // a statement that ends its workers shall not end all of them
constexpr size_t kMaxIdle = 1 << 10;
constexpr size_t kMaxDiscardedBytes = 128 << 10;  // bytes of answers to a client that has left
constexpr size_t kMaxUnread = 16 << 20;           // bytes that are kept for a client which gives up its worker

SqlError Crashed() {
  return {std::string(sqlstate::kCrashed),
          "the process that ran the statement has ended, and the statement with it",
          {},
          "The session goes on. If the statement was to change something, look whether it has before you repeat it."};
}

SqlError CancelledByUser() { return {std::string(sqlstate::kCancelled), "canceling statement due to user request"}; }

SqlError RowsUnread() {
  return {std::string(sqlstate::kCancelled),
          "the statement is cancelled, as the client took hardly any of its rows while others waited for a worker",
          {},
          "Read rows as they come, or raise the setting sql.unread_timeout."};
}

}  // namespace

Session::Session(ClientSocket socket, int32_t process, uint32_t key, const Dependencies& dependencies)
    : socket_(std::move(socket)),
      process_(process),
      key_(key),
      dependencies_(dependencies),
      began_(Clock::System().Now()),
      handshake_(std::make_unique<Handshake>()),
      scanner_(link::kMaxMessageBytes) {}

void Session::Start() { WaitToRead(); }

void Session::Close() {
  if (std::exchange(phase_, Phase::kClosed) == Phase::kClosed) return;
  if (std::exchange(waiting_, false)) dependencies_.workers.Forget(*this);
  socket_.Close();
  if (const auto worker = std::exchange(worker_, nullptr)) {
    worker->Clear(sent_, scanner_.passing());
  } else if (const auto state = DecodeSessionState(state_); state.ok() && !state->temporary.empty()) {
    const auto next = dependencies_.workers.Acquire(*this, last_worker_);
    if (next == nullptr) return;  // OnWorker follows
    return DetachFromWorker(*next);
  }
  dependencies_.closed(*this);
}

// Of a client that has gone: its temporary tables go, too.
void Session::DetachFromWorker(Worker& worker) {
  worker.Serve(*this, dependencies_.next_attachment(), state_);
  worker.Clear(0, false);
  dependencies_.closed(*this);
}

void Session::End(const SqlError& error) {
  Send(FatalMessage(error));
  Close();
}

void Session::CheckPeer() {
  if (!HasSentTerminate() && socket_.PeerHasGone()) Close();
}

bool Session::HasSentTerminate() const { return leaving_ || (waiting_ && kept_.ends_with(EncodeMessage(kTerminate, {}))); }

// What was asked before is done, as in PostgreSQL; a client that is gone without this word has its statement cancelled.
void Session::OnTerminate() {
  leaving_ = true;
  if (!protocol_state_.in_round()) Close();
}

// --- From the client

void Session::WaitToRead() {
  if (phase_ == Phase::kClosed || phase_ == Phase::kCheckingLogin || reading_ || HasSentTerminate()) return;
  const bool is_held_up = worker_ != nullptr ? worker_->full() : waiting_ && scanner_.inside();
  if (is_held_up || kept_.size() >= kWholeBytes) return;
  reading_ = true;
  socket_.Await(read_needs_, [self = shared_from_this()](const boost::system::error_code& error) {
    self->reading_ = false;
    if (self->phase_ == Phase::kClosed) return;
    if (error) return self->Close();
    self->OnReadable();
  });
}

void Session::OnReadable() {
  const ClientSocket::Step step = socket_.Read(dependencies_.buffer.room());
  if (step.wait == Wait::kEnd) return Close();
  read_needs_ = step.wait == Wait::kWritable ? Wait::kWritable : Wait::kReadable;
  if (step.bytes > 0) {
    const std::string_view text = dependencies_.buffer.Join(&kept_, step.bytes);
    phase_ == Phase::kHandshake ? ContinueHandshake(text) : ForwardToWorker(text);
  }
  if (std::exchange(cancels_next_, false)) Cancel();
  WaitToRead();
}

void Session::ContinueHandshake(std::string_view text) {
  size_t done = 0;
  std::string out;
  const Handshake::Next next = handshake_->Take(dependencies_.rules, text, &done, &out);
  SharedReadBuffer::Keep(text, done, &kept_);
  OnHandshakeStep(next, std::move(out));
}

void Session::CheckLogin() {
  if (phase_ == Phase::kClosed) return;
  phase_ = Phase::kCheckingLogin;
  const auto step = std::make_shared<std::pair<Handshake::Next, std::string>>();
  const auto check = [this, step] { step->first = handshake_->RunBlockedStep(dependencies_.rules, &step->second); };
  const auto go_on = [self = shared_from_this(), step] {
    if (self->phase_ == Phase::kClosed) return;
    self->phase_ = Phase::kHandshake;
    self->OnHandshakeStep(step->first, step->second);
    self->WaitToRead();
  };
  if (!dependencies_.run_blocking(check, go_on)) End({"53300", "too many logins are waiting; try again"});
}

void Session::OnHandshakeStep(Handshake::Next next, std::string out) {
  if (next == Handshake::Next::kSession) return Open(std::move(out));
  Send(out);
  if (next == Handshake::Next::kBlocked) CheckLogin();
  if (next == Handshake::Next::kTls) socket_.BeginTls(dependencies_.tls);
  if (next == Handshake::Next::kCancel) dependencies_.cancel(handshake_->packet().process, handshake_->packet().key);
  if (next == Handshake::Next::kCancel || next == Handshake::Next::kEnd) Close();
}

void Session::Open(std::string out) {
  const SessionState state = InitialSessionState(handshake_->packet(), socket_.address, process_);
  if (const auto refusal = dependencies_.admit(state.user)) return End(*refusal);
  admitted_ = true;
  token_ = handshake_->token();
  handshake_.reset();
  phase_ = Phase::kOpen;
  state_ = Encode(state);
  activity_.process = process_;
  activity_.user = state.user;
  activity_.database = state.database;
  activity_.address = socket_.address;
  activity_.port = socket_.port;
  activity_.session_start = activity_.state_change = MicrosNow();
  Send(out + StartupResponse(state, state.user == dependencies_.superuser, key_));
  ProcessBufferedInput();
}

void Session::ProcessBufferedInput() {
  if (phase_ == Phase::kClosed) return;
  if (leaving_) return OnTerminate();
  if (kept_.empty()) return;
  const std::string text = std::exchange(kept_, {});
  ForwardToWorker(text);
}

void Session::ForwardToWorker(std::string_view text) {
  const auto done = scanner_.Scan(
      text, [this](const Message& message) { return ClassifyMessage(message); },
      [this](std::string_view bytes) { SendToWorker(bytes); }, [this](const Message&) { OnTerminate(); });
  if (phase_ == Phase::kClosed) return;
  if (!done) return End({std::string(sqlstate::kProtocol), "the client has sent a message of an impossible length"});
  SharedReadBuffer::Keep(text, *done, &kept_);
}

MessageScanner::Verdict Session::ClassifyMessage(const Message& message) {
  using Verdict = MessageScanner::Verdict;
  if (phase_ == Phase::kClosed || leaving_) return Verdict::kDrop;
  if (message.type == kTerminate && message.whole()) return Verdict::kTake;  // behind what the worker gets
  if (kClientTypes.find(message.type) == kClientTypes.npos) {
    End({std::string(sqlstate::kProtocol),
         "invalid frontend message type " + std::to_string(static_cast<uint8_t>(message.type))});
    return Verdict::kDrop;
  }
  if (protocol_state_.skipping()) {
    if (message.type == 'S') Send(protocol_state_.EndSkipping());
    return Verdict::kDrop;
  }
  if (worker_ == nullptr) {
    if (waiting_ || full()) return Verdict::kWait;
    if (kMeansNothingAtRest.find(message.type) != kMeansNothingAtRest.npos) return Verdict::kDrop;
    activity_.OnRequest(message, MicrosNow());
    if (refusal_) {
      protocol_state_.OnRequest(message.type);
      Answer(*std::exchange(refusal_, {}));
      return Verdict::kDrop;
    }
    Attach(dependencies_.workers.Acquire(*this, last_worker_));
    if (worker_ == nullptr) return Verdict::kWait;
  }
  ++sent_;
  protocol_state_.OnRequest(message.type);
  activity_.OnRequest(message, MicrosNow());
  return Verdict::kPass;
}

// --- To a worker

void Session::Attach(std::shared_ptr<Worker> worker) {
  waiting_ = worker == nullptr;
  if (waiting_) return;
  worker_ = std::move(worker);
  last_worker_ = worker_->id();
  if (protocol_state_.waiting()) {  // another has had these messages, and ended
    worker_->Serve(*this, attachment_, state_);
    return worker_->Send(retry_buffer_);
  }
  attachment_ = dependencies_.next_attachment();
  sent_ = 0;
  attempts_ = 1;
  retry_buffer_.clear();
  can_retry_ = true;
  worker_->Serve(*this, attachment_, state_);
}

void Session::OnWorker(std::shared_ptr<Worker> worker) {
  if (phase_ == Phase::kClosed) return DetachFromWorker(*worker);
  Attach(std::move(worker));
  ProcessBufferedInput();
  WaitToRead();
}

void Session::SendToWorker(std::string_view bytes) {
  if (worker_ == nullptr) return;  // the session has just ended
  if (can_retry_ && retry_buffer_.size() + bytes.size() > kMaxRepeated) {
    can_retry_ = false;
    retry_buffer_ = {};
  }
  if (can_retry_) retry_buffer_.append(bytes);
  worker_->Send(bytes);
}

// --- From a worker

void Session::OnAnswer(const Message& answer) {
  const char transaction = answer.type == 'Z' && !answer.body.empty() ? answer.body[0] : 'I';
  protocol_state_.OnResponse(answer.type, transaction);
  if (answer.type == 'E') activity_.failed = true;
  if (answer.type == 'Z') {
    cancelled_ = committing_ = false;
    EndQuery();
  }
  if (leaving_) OnTerminate();
}

void Session::OnAnswerBytes(std::string_view bytes) {
  can_retry_ = false;
  retry_buffer_.clear();
  Send(bytes);
}

bool Session::OnSessionIdle(uint64_t consumed, std::string_view state) {
  state_ = state;  // also where more is on its way: the client has heard of this, and the worker may end
  if (consumed != sent_) return false;
  worker_ = nullptr;
  gives_up_ = false;
  if (retry_buffer_.capacity() > kMaxIdle) retry_buffer_ = {};
  WaitToRead();
  return true;
}

void Session::OnProgress(uint64_t permille, uint64_t rows) {
  activity_.permille = permille;
  activity_.rows = rows;
}

void Session::OnCommitting() {
  committing_ = true;
  can_retry_ = false;
  retry_buffer_.clear();
}

void Session::OnWorkerEnd() {
  const bool within_answer = worker_->within_answer(), had_locks = worker_->has_locks;
  worker_ = nullptr;
  gives_up_ = false;
  if (within_answer) {
    LOG(WARNING) << "the client of session " << process_
                 << " has had half of a long message when the SQL worker ended: it is cut off";
    return Close();
  }
  if (had_locks)
    return End(
        {std::string(sqlstate::kCrashed), "the session ends, because it has lost its advisory locks", "", "Connect again."});
  if (protocol_state_.waiting() && can_retry_ && !cancelled_ && attempts_ < kMaxStatementAttempts) {
    ++attempts_;
    LOG(WARNING) << "session " << process_ << ": another SQL worker runs the statement again";
    Attach(dependencies_.workers.Acquire(*this, 0));
    return WaitToRead();
  }
  const bool was_idle = !protocol_state_.waiting();
  Answer(cancelled_ && !committing_ ? CancelledByUser() : Crashed());
  if (was_idle) {  // it is told now; what the client asks next is not to blame
    Send(WarningMessage({std::string(sqlstate::kCrashed), "the process that kept the state of this session has ended",
                         "An open transaction has failed; cursors are gone.", "Roll back, and go on."}));
  }
  ProcessBufferedInput();
  WaitToRead();
}

// Nobody else will answer what the client has asked.
void Session::Answer(const SqlError& error) {
  cancelled_ = committing_ = false;
  activity_.failed = true;
  if (scanner_.passing()) scanner_.DropRest();
  Send(protocol_state_.Fail(ErrorMessage(error)));
  if (!protocol_state_.skipping()) EndQuery();
  retry_buffer_ = {};
  auto state = DecodeSessionState(state_);
  if (!state.ok() || (state->transaction == protocol_state_.transaction() && state->changes.empty())) return;
  state->transaction = protocol_state_.transaction();
  state->changes.clear();
  state_ = Encode(*state);
}

void Session::EndQuery() {
  activity_.OnResponse(protocol_state_.transaction(), MicrosNow());
  dependencies_.answered(activity_);
  activity_.failed = false;
}

// --- Ends

bool Session::Cancel() {
  if (!busy()) return false;
  cancelled_ = true;
  if (worker_ != nullptr) {
    worker_->Cancel();
  } else {
    dependencies_.workers.Forget(*this);
    OnNoWorker(CancelledByUser());
  }
  return true;
}

// A worker that waits to send hears no cancel, so what it still has to say is taken, and kept for the client.
void Session::GiveUpWorker() {
  gives_up_ = true;
  worker_->Resume();
  if (Cancel() && !worker_->within_answer()) Send(WarningMessage(RowsUnread()));
}

void Session::CancelAsClient() { cancels_next_ = !Cancel() && reading_ && socket_.HasInput(); }

void Session::OnNoWorker(const SqlError& why) {
  if (phase_ == Phase::kClosed) return dependencies_.closed(*this);
  waiting_ = cancelled_ = false;
  if (protocol_state_.waiting()) {
    Answer(why);
  } else {
    refusal_ = why;  // of the message that waits in kept_
  }
  ProcessBufferedInput();
  WaitToRead();
}

Activity Session::activity() const {
  Activity activity = activity_;
  const auto state = DecodeSessionState(state_);
  if (!state.ok()) return activity;
  if (const auto name = state->settings.find("application_name"); name != state->settings.end())
    activity.application = name->second;
  if (const auto found = state->statements.find(activity.statement);
      !activity.statement.empty() && found != state->statements.end()) {
    activity.query = HidePasswords(found->second.sql.substr(0, kMaxQueryShown));
  }
  return activity;
}

// --- To the client

void Session::Send(std::string_view bytes) {
  if (phase_ == Phase::kClosed) return;
  if (leaving_) {
    discarded_bytes_ += bytes.size();
    if (discarded_bytes_ > kMaxDiscardedBytes) Close();  // as PostgreSQL ends a query when nobody takes its rows
    return;
  }
  if (writing_) {
    to_client_.append(bytes);
    if (gives_up_ && to_client_.size() > kMaxUnread) Close();
    return;
  }
  while (!bytes.empty()) {
    const ClientSocket::Step step = socket_.Write(bytes);
    if (step.wait == Wait::kEnd) return Close();
    bytes.remove_prefix(step.bytes);
    if (step.wait != Wait::kNothing) {
      to_client_ = bytes;
      full_since_ = Clock::System().Now();
      return WaitToWrite(step.wait);
    }
  }
}

void Session::WaitToWrite(Wait wait) {
  writing_ = true;
  socket_.Await(wait, [self = shared_from_this()](const boost::system::error_code& error) {
    self->writing_ = false;
    if (self->phase_ == Phase::kClosed) return;
    if (error && !self->leaving_) return self->Close();
    const std::string text = std::exchange(self->to_client_, {});
    self->Send(text);
    if (!self->to_client_.empty()) return;
    self->gives_up_ = false;
    if (self->worker_ != nullptr) self->worker_->Resume();
    self->ProcessBufferedInput();
    self->WaitToRead();
  });
}

}  // namespace tusk::sql::gateway
