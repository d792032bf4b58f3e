// How a SQL worker talks to a connector: a program that connects to other databases. The worker has no database client of its own.
//
// The connector inherits a Unix socket, so passwords are in neither its arguments nor its environment. A message is a type byte, the
// length of the body in 8 bytes (big-endian), and the body. Both sides come from one release.
// Errors: kUnavailable if the other side has gone; kCancelled if `is_stopped` says so. Thread: one at a time.
#pragma once

#include <sys/types.h>

#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"

namespace tusk::sql::remote {

struct ConnectorMessage {
  // kDone has a list of texts, and kFailed an error of EncodeSqlError.
  enum Type : char { kRequest = 'Q', kData = 'D', kDone = 'K', kFailed = 'E' };
  Type type = kDone;
  std::string body{};
};

std::string EncodeTexts(const std::vector<std::string>& texts);
Result<std::vector<std::string>> DecodeTexts(std::string_view bytes);

class ConnectorLink {
 public:
  // Starts `program` from the directory of this process's program. Destroying the link kills it.
  static Result<std::unique_ptr<ConnectorLink>> Start(std::string_view program, const std::vector<std::string>& arguments,
                                                      std::function<bool()> is_stopped);
  // Returns the connector's end. From then on, the process exits as soon as the worker has gone.
  static std::unique_ptr<ConnectorLink> ToWorker();
  ~ConnectorLink();
  ConnectorLink(const ConnectorLink&) = delete;

  // For a commit, whose outcome the caller must learn.
  void IgnoreStops() { is_stopped_ = nullptr; }
  Status Send(ConnectorMessage::Type type, std::string_view body);
  // Sends kDone or kFailed.
  Status Answer(const Result<std::vector<std::string>>& answer);
  // Returns the error of a kFailed as its own.
  Result<ConnectorMessage> Receive();
  // Returns the texts of the next message, which must be a kDone.
  Result<std::vector<std::string>> ReceiveAnswer();

 private:
  ConnectorLink(int socket, pid_t connector, std::string peer, std::function<bool()> is_stopped)
      : socket_(socket), connector_(connector), peer_(std::move(peer)), is_stopped_(std::move(is_stopped)) {}
  Status WaitFor(int16_t event);
  Status WriteAll(std::string_view bytes);
  Status ReadAll(std::string* bytes);

  const int socket_;
  // It is 0 in the connector.
  const pid_t connector_;
  const std::string peer_;
  std::function<bool()> is_stopped_;
};

}  // namespace tusk::sql::remote
