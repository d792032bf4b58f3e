// A client's socket: bytes to frames and back. Everything that is to leave goes out in one write where the socket takes it.
//
// All connections read into one buffer of their service; only a frame that came in part is kept, so an idle client costs little.
// With TLS the bytes pass through common/net/tls.h on their way.
// Thread: the service's loop.
// Owner:  the service; handlers that are under way hold it too, and do nothing after Close.
#pragma once

#include <boost/asio/ip/tcp.hpp>
#include <functional>
#include <memory>
#include <string>
#include <string_view>

#include "common/base/clock.h"
#include "common/net/tls.h"
#include "coordination/server/client_pipeline.h"

namespace tusk::coordination {

class Connection : public std::enable_shared_from_this<Connection> {
 public:
  struct Dependencies {
    std::span<char> buffer;  // shared by all
    size_t max_frame_bytes = 0;
    std::function<std::optional<std::string>(std::string_view)> answer_word;  // four letters in the place of a first frame
    std::function<bool()> serves;                                             // whether clients may be answered
    std::function<void(uint64_t id)> closed;                                  // last call; may destroy what is not under way
  };
  // `tls`: null: plain.
  Connection(boost::asio::ip::tcp::socket socket, std::shared_ptr<const net::TlsContext> tls,
             std::unique_ptr<ClientPipeline> pipeline, const Dependencies& dependencies);

  void Start();
  // Sends what the pipeline has to say, and goes on reading if it can take more again.
  void Flush();
  void Close();
  ClientPipeline& pipeline() { return *pipeline_; }
  const ClientPipeline& pipeline() const { return *pipeline_; }
  // The service's marks.
  bool flush_is_due = false;
  uint64_t answered_before = UINT64_MAX;
  TimePoint accepted;
  int64_t accepted_ms = 0;  // since 1970
  std::string peer;         // address and port

 private:
  using Step = net::TlsStream::Step;
  using Wait = net::TlsStream::Wait;
  Step Read(std::span<char> out);
  Step Write(std::span<const char> data);
  void WaitToRead();
  void OnReadable();
  // Answers how much of it is done with; the rest is a frame's beginning, or the pipeline is full.
  size_t TakeFrames(std::string_view bytes);
  void Take(std::string_view bytes);
  bool SendSome();

  boost::asio::ip::tcp::socket socket_;
  std::unique_ptr<net::TlsStream> tls_;  // null: plain
  const std::unique_ptr<ClientPipeline> pipeline_;
  const Dependencies& dependencies_;
  std::string partial_;  // bytes that are not done with
  size_t sent_ = 0;      // of the pipeline's text
  Wait read_needs_ = Wait::kReadable;
  bool reading_ = false, writing_ = false, first_ = true, known_ = false, ending_ = false, closed_ = false;
};

}  // namespace tusk::coordination
