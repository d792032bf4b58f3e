// A client that has seen more than this server has waits here. Sending it away, as ZooKeeper does, locks it out for ever when no
// server has that state.
#include "coordination/server/client_pipeline.h"

#include <openssl/evp.h>

#include <algorithm>
#include <array>
#include <utility>

#include "common/text/base64.h"
#include "coordination/server/jute.h"
#include "coordination/tree/path.h"

namespace tusk::coordination {
namespace {

constexpr size_t kRequestHead = 8;  // xid and operation
constexpr size_t kLengthBytes = 4;  // before each frame

// What comes behind these waits until they are done.
bool HoldsBack(OpCode code) { return code == OpCode::kSync || code == OpCode::kReconfig; }

bool AddsData(const Operation& operation) {
  return operation.kind == OperationKind::kCreate || operation.kind == OperationKind::kSetData;
}

}  // namespace

std::string DigestId(std::string_view user_and_password) {
  std::array<unsigned char, EVP_MAX_MD_SIZE> hash{};
  unsigned int size = 0;
  EVP_Digest(user_and_password.data(), user_and_password.size(), hash.data(), &size, EVP_sha1(), nullptr);
  return std::string(user_and_password.substr(0, user_and_password.find(':'))) + ":" +
         text::ToBase64({reinterpret_cast<const char*>(hash.data()), size});
}

ClientPipeline::ClientPipeline(Host& host, uint64_t id, std::string address)
    : host_(host), id_(id), caller_{{"ip", std::move(address)}} {}

void ClientPipeline::Introduce(const std::string& name) {
  if (!name.empty()) caller_.push_back({"x509", name});
}

// --- Sessions

bool ClientPipeline::Connect(std::string_view frame) {
  ConnectRequest request;
  if (!ReadConnectRequest(frame, &request)) {
    phase_ = Phase::kDone;
    return false;
  }
  has_read_only_ = request.has_read_only;
  Command command;
  command.kind = request.session == 0 ? CommandKind::kOpenSession : CommandKind::kAttachSession;
  command.session = request.session == 0 ? host_.NewSessionId() : request.session;
  command.timeout_ms = host_.ClampTimeout(request.timeout_ms);
  command.request = id_;
  command.caller = {caller_.front()};  // where it is
  if (request.session == 0) {
    command.password = host_.NewPassword();
  } else if (request.password.size() == command.password.size()) {
    std::copy(request.password.begin(), request.password.end(), command.password.begin());
  }
  phase_ = Phase::kOpening;
  asked_for_session_ms_ = host_.now_ms();
  seen_ = request.last_zxid;
  if (seen_ <= host_.zxid()) {
    host_.Submit(std::move(command));
  } else {
    opening_ = std::make_unique<Command>(std::move(command));  // else its time would go backwards
    host_.Sync(id_);
  }
  return true;
}

void ClientPipeline::OpenBehind() {
  Command command = std::move(*opening_);
  opening_.reset();
  // What it has seen was of another group, or of this one before it was restored from a backup: nobody here will ever have it.
  const bool is_over = seen_ > host_.zxid() && command.kind == CommandKind::kAttachSession;
  if (is_over) return OnSession(command, {.error = ZError::kSessionExpired});
  host_.Submit(std::move(command));
}

void ClientPipeline::OnSession(const Command& command, const Outcome& outcome) {
  ConnectReply reply{.has_read_only = has_read_only_};
  if (outcome.error == ZError::kOk) {
    phase_ = Phase::kOpen;
    session_ = command.session;
    timeout_ms_ = command.timeout_ms;
    host_.Heard(session_);
    reply.timeout_ms = command.timeout_ms;
    reply.session = session_;
    reply.password = command.password;
  } else {
    phase_ = Phase::kDone;
  }
  Answer(-1, OpCode::kCreateSession, asked_for_session_ms_, [&] { WriteConnectReply(reply, &out_); });
}

bool ClientPipeline::Authenticate(int32_t xid, std::string_view body) {
  JuteReader in(body);
  in.Int();  // a type that nobody uses
  const std::string_view scheme = in.Text().value_or(""), secret = in.Text().value_or("");
  ZError error = ZError::kOk;
  if (in.ok() && scheme == "digest" && caller_.size() < kMaxClientIdentities && secret.size() <= kLongestSecret) {
    const auto add = [&](Identity identity) {
      if (std::find(caller_.begin(), caller_.end(), identity) == caller_.end()) caller_.push_back(std::move(identity));
    };
    std::string id = DigestId(secret);
    if (id == host_.super_digest()) add({"super", ""});
    add({"digest", std::move(id)});
  } else if (!in.ok() || scheme != "ip") {
    error = ZError::kAuthFailed;
    phase_ = Phase::kDone;
  }
  Reply(xid, host_.zxid(), &out_).Finish(error);
  ++traffic_.sent;
  traffic_.refused_users += error == ZError::kOk ? 0 : 1;
  return error == ZError::kOk;
}

// --- Requests

bool ClientPipeline::OnFrame(std::string_view frame) {
  if (phase_ == Phase::kDone) return false;
  ++traffic_.received;
  if (phase_ == Phase::kNew) return Connect(frame);
  if (frame.size() < kRequestHead) return false;
  JuteReader in(frame);
  Request request;
  request.xid = in.Int();
  request.code = static_cast<OpCode>(in.Int());
  request.number = traffic_.received;
  request.came_ms = host_.now_ms();
  const std::string_view body = frame.substr(kRequestHead);
  if (session_ != 0) host_.Heard(session_);
  if (request.code == OpCode::kPing) {
    Answer(kPingXid, OpCode::kPing, request.came_ms, [&] { Reply(kPingXid, host_.zxid(), &out_).Finish(); });
    return true;
  }
  if (request.code == OpCode::kAuth) return Authenticate(request.xid, body);
  const bool is_read = !IsWrite(request.code) && !HoldsBack(request.code);
  const bool in_turn = phase_ == Phase::kOpen && !syncing_ && begun_ == waiting_.size();
  if (in_turn && is_read && waiting_.empty()) {
    AnswerRead(request.xid, request.code, request.came_ms, body);
    return true;
  }
  waiting_reads_ += is_read ? 1 : 0;
  if (is_read || !in_turn) request.body = body;
  waiting_.push_back(std::move(request));
  if (!in_turn) return true;
  ++begun_;
  if (!is_read) Begin(&waiting_.back(), body);
  AnswerReady();
  return true;
}

template <class Write>
void ClientPipeline::Answer(int32_t xid, OpCode code, int64_t came_ms, Write write) {
  const size_t begin = out_.size() + kLengthBytes;
  write();
  traffic_.Answer(came_ms, host_.now_ms(), out_.size() - begin);
  host_.Answered(host_.now_ms() - came_ms);
  traffic_.operation = code;
  traffic_.zxid = host_.zxid();
  if (xid >= 0) traffic_.xid = xid;  // else one that clients do not choose
}

void ClientPipeline::AnswerRead(int32_t xid, OpCode code, int64_t came_ms, std::string_view body) {
  const Reader reader{host_.tree(), host_.watches(), host_.zxid(), id_, session_, caller_, host_.max_bytes()};
  Answer(xid, code, came_ms, [&] { traffic_.Read(code, coordination::AnswerRead(reader, xid, code, body, &out_)); });
}

void ClientPipeline::Pop() {
  waiting_.pop_front();
  --begun_;
}

// A change or a sync whose turn has come; `body` may be the request's own.
void ClientPipeline::Begin(Request* request, std::string_view body) {
  request->state = Request::State::kWaits;
  if (request->code == OpCode::kSync) {
    JuteReader in(body);
    request->body = std::string(in.Text().value_or(""));
    if (request->number <= synced_) {
      request->state = Request::State::kReady;
      return;
    }
    asked_ = traffic_.received;
    syncing_ = true;
    return host_.Sync(id_);
  }
  if (request->code == OpCode::kReconfig) return BeginReconfig(request, body);
  Command command;
  WriteRequest write;
  command.session = session_;
  command.request = id_;
  if (request->code == OpCode::kCloseSession) {
    command.kind = CommandKind::kCloseSession;
  } else {
    request->error = ReadWrite(request->code, body, &write);
    if (request->error == ZError::kOk && host_.disk_full() && std::ranges::any_of(write.operations, AddsData)) {
      request->error = ZError::kNotReadOnly;
    }
    if (request->error != ZError::kOk) {
      request->state = Request::State::kReady;
      return;
    }
    command.kind = request->code == OpCode::kMulti ? CommandKind::kMulti : CommandKind::kChange;
    command.operations = std::move(write.operations);
    command.caller = caller_;
    request->parts = std::move(write.codes);
  }
  host_.Submit(std::move(command));
}

void ClientPipeline::BeginReconfig(Request* request, std::string_view body) {
  ReconfigRequest reconfig;
  const Tree& tree = host_.tree();
  if (!ReadReconfigRequest(body, &reconfig)) {
    request->error = ZError::kMarshalling;
  } else if (!Allows(tree.AclOf(tree.Find(kConfigPath)), caller_, kWrite)) {
    request->error = ZError::kNoAuth;
  } else {
    asked_ = 0;
    syncing_ = true;
    return host_.Reconfigure(id_, std::move(reconfig));
  }
  request->state = Request::State::kReady;
}

void ClientPipeline::BeginMore() {
  while (begun_ < waiting_.size() && !syncing_ && phase_ == Phase::kOpen) {
    Request& request = waiting_[begun_++];
    if (!IsWrite(request.code) && !HoldsBack(request.code)) continue;
    const std::string body = std::move(request.body);
    Begin(&request, body);
  }
}

void ClientPipeline::AnswerReady() {
  while (!waiting_.empty() && begun_ > 0 && phase_ == Phase::kOpen) {
    const Request& request = waiting_.front();
    if (request.state == Request::State::kWaits) break;
    if (request.state == Request::State::kRead) {
      AnswerRead(request.xid, request.code, request.came_ms, request.body);
      --waiting_reads_;
    } else if (request.code == OpCode::kReconfig && request.error == ZError::kOk) {
      std::string body;
      JuteWriter read(&body);
      read.Text(kConfigPath);
      read.Bool(false);
      AnswerRead(request.xid, OpCode::kGetData, request.came_ms, body);
    } else {
      Answer(request.xid, request.code, request.came_ms, [&] {
        Reply reply(request.xid, host_.zxid(), &out_);
        if (request.code == OpCode::kSync) reply.body().Text(request.body);
        reply.Finish(request.error);
      });
    }
    Pop();
  }
}

void ClientPipeline::OnApplied(const Command& command, const Outcome& outcome) {
  if (phase_ == Phase::kOpening) {
    OnSession(command, outcome);
  } else if (phase_ == Phase::kOpen && !waiting_.empty() && waiting_.front().state == Request::State::kWaits) {
    const Request& request = waiting_.front();
    if (outcome.error == ZError::kSessionMoved) {
      phase_ = Phase::kDone;  // its client is connected to another server by now
      return;
    }
    Answer(request.xid, request.code, request.came_ms,
           [&] { WriteOutcome(request.xid, host_.zxid(), request.code, request.parts, outcome, &out_); });
    if (request.code == OpCode::kCloseSession) phase_ = Phase::kDone;
    Pop();
  }
  AnswerReady();
  BeginMore();
  AnswerReady();
}

void ClientPipeline::OnSynced(ZError error) {
  if (opening_ != nullptr) return OpenBehind();
  syncing_ = false;
  if (error == ZError::kOk) synced_ = std::max(synced_, asked_);
  for (Request& request : waiting_) {
    if (!HoldsBack(request.code) || request.state != Request::State::kWaits) continue;
    request.state = Request::State::kReady;
    request.error = error;
    break;
  }
  AnswerReady();
  BeginMore();
  AnswerReady();
}

void ClientPipeline::OnEvent(ChangeKind kind, std::string_view path, const Acl& acl) {
  if (phase_ != Phase::kOpen || !Allows(acl, caller_, kRead)) return;
  WriteEvent(kind, path, &out_);
  ++traffic_.sent;
}

}  // namespace tusk::coordination
