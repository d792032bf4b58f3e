#include "sqlgateway/storage/remote/connector_link.h"

#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstdlib>
#include <thread>

#include "common/base/byte_codec.h"
#include "common/base/try.h"
#include "common/process/exit_status.h"
#include "common/process/installation.h"
#include "common/process/spawn.h"
#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::sql::remote {
namespace {

constexpr int kConnectorSocket = 3;
constexpr int kStopCheckMillis = 50;
constexpr size_t kConnectorHeaderBytes = 9;
// A row has at most 1 GiB in PostgreSQL.
constexpr uint64_t kMaxConnectorMessageBytes = 2ull << 30;

}  // namespace

std::string EncodeTexts(const std::vector<std::string>& texts) {
  ByteWriter out;
  for (const std::string& text : texts) out.Text(text);
  return out.Take();
}

Result<std::vector<std::string>> DecodeTexts(std::string_view bytes) {
  std::vector<std::string> texts;
  for (ByteReader in(bytes); !in.AtEnd();) {
    texts.emplace_back(in.Text());
    if (!in.ok()) return Corruption("a message between the SQL worker and its connector is cut off");
  }
  return texts;
}

Result<std::unique_ptr<ConnectorLink>> ConnectorLink::Start(std::string_view program, const std::vector<std::string>& arguments,
                                                            std::function<bool()> is_stopped) {
  const Result<std::string> path = process::FindTuskProgram(program);
  if (!path.ok()) return Refuse(sqlstate::kNotSupported, path.status().message());
  std::array<int, 2> ends{};
  if (::socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends.data()) != 0)
    return FromErrno(errno, "cannot make a socket for " + std::string(program));
  process::SpawnOptions options{.arguments = arguments,
                                .descriptors = {{STDIN_FILENO, process::kNullInput}, {kConnectorSocket, ends[1]}},
                                .close_other_descriptors = true,
                                .disable_core_dumps = true,
                                .unblock_signals = true};
  options.arguments.insert(options.arguments.begin(), *path);
  const Result<pid_t> connector = process::Spawn(options);
  ::close(ends[1]);
  if (!connector.ok()) return ::close(ends[0]), connector.status();
  return std::unique_ptr<ConnectorLink>(new ConnectorLink(ends[0], *connector, std::string(program), std::move(is_stopped)));
}

std::unique_ptr<ConnectorLink> ConnectorLink::ToWorker() {
  // The connector may wait for a database, and would then not notice.
  std::thread([] {
    pollfd worker{.fd = kConnectorSocket, .events = POLLRDHUP, .revents = 0};
    while (::poll(&worker, 1, -1) <= 0) {
    }
    std::_Exit(1);
  }).detach();
  return std::unique_ptr<ConnectorLink>(new ConnectorLink(kConnectorSocket, 0, "the SQL worker", nullptr));
}

ConnectorLink::~ConnectorLink() {
  if (connector_ == 0) return;
  ::close(socket_);
  process::KillAndReap(connector_);
}

Status ConnectorLink::WaitFor(int16_t event) {
  pollfd socket{.fd = socket_, .events = event, .revents = 0};
  do {
    if (is_stopped_ && is_stopped_()) return Cancelled("the statement was cancelled");
  } while (::poll(&socket, 1, kStopCheckMillis) <= 0);
  return OkStatus();
}

Status ConnectorLink::WriteAll(std::string_view bytes) {
  while (!bytes.empty()) {
    const ssize_t count = ::send(socket_, bytes.data(), bytes.size(), MSG_DONTWAIT | MSG_NOSIGNAL);
    if (count < 0 && errno != EAGAIN && errno != EINTR) return Unavailable(peer_ + " has ended unexpectedly");
    if (count < 0) TUSK_TRY(WaitFor(POLLOUT));
    if (count > 0) bytes.remove_prefix(static_cast<size_t>(count));
  }
  return OkStatus();
}

Status ConnectorLink::ReadAll(std::string* bytes) {
  for (size_t done = 0; done < bytes->size();) {
    const ssize_t count = ::recv(socket_, bytes->data() + done, bytes->size() - done, MSG_DONTWAIT);
    if (count == 0 || (count < 0 && errno != EAGAIN && errno != EINTR)) return Unavailable(peer_ + " has ended unexpectedly");
    if (count < 0) TUSK_TRY(WaitFor(POLLIN));
    if (count > 0) done += static_cast<size_t>(count);
  }
  return OkStatus();
}

Status ConnectorLink::Send(ConnectorMessage::Type type, std::string_view body) {
  std::string header(1, type);
  AppendBigEndian(body.size(), &header);
  TUSK_TRY(WriteAll(header));
  return WriteAll(body);
}

Status ConnectorLink::Answer(const Result<std::vector<std::string>>& answer) {
  return answer.ok() ? Send(ConnectorMessage::kDone, EncodeTexts(*answer))
                     : Send(ConnectorMessage::kFailed, EncodeSqlError(FromStatus(answer.status())));
}

Result<ConnectorMessage> ConnectorLink::Receive() {
  std::string header(kConnectorHeaderBytes, '\0');
  TUSK_TRY(ReadAll(&header));
  uint64_t size = 0;
  for (const char byte : header.substr(1)) size = size << 8 | static_cast<uint8_t>(byte);
  if (size > kMaxConnectorMessageBytes) return Corruption(peer_ + " has sent a message of more than 2 GiB");
  ConnectorMessage message{static_cast<ConnectorMessage::Type>(header[0]), std::string(size, '\0')};
  TUSK_TRY(ReadAll(&message.body));
  if (message.type == ConnectorMessage::kFailed) return ToStatus(FromStatus(IoError(message.body)));
  return message;
}

Result<std::vector<std::string>> ConnectorLink::ReceiveAnswer() {
  TUSK_ASSIGN(const ConnectorMessage message, Receive());
  if (message.type != ConnectorMessage::kDone) return Corruption(peer_ + " has sent an unexpected message");
  return DecodeTexts(message.body);
}

}  // namespace tusk::sql::remote
