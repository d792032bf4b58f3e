#include "mapreduce/datastream/connectors/socket_source.h"

#include <poll.h>

#include "common/base/try.h"
#include "common/net/socket.h"
#include "mapreduce/datastream/connectors/line_splitter.h"

namespace tusk::stream {
namespace {

constexpr size_t kReceiveBytes = 64 << 10;
constexpr std::chrono::seconds kConnectPatience{10};

class SocketLines final : public SplitReader<std::string_view> {
 public:
  SocketLines(net::Socket socket, std::string server) : socket_(std::move(socket)), server_(std::move(server)) {}

  Result<ReadEnd> Read(uint64_t records, Time clock, Receiver<std::string_view>& out) override {
    while (records > 0) {
      std::string_view line;
      if (lines_.Next(&line)) {
        out.Take(line, clock);
        --records;
        continue;
      }
      if (lines_.left() > kLongestLine)
        return ResourceExhausted("a line from " + server_ + " is longer than 16 MiB; does the server send text?");
      pollfd entry{socket_.fd(), POLLIN, 0};
      if (::poll(&entry, 1, 0) <= 0) return ReadEnd::kWaiting;
      char* const room = lines_.Room(kReceiveBytes);
      TUSK_ASSIGN(const size_t count, socket_.ReadSome(std::as_writable_bytes(std::span(room, kReceiveBytes))));
      lines_.Filled(count);
      if (count > 0) continue;
      if (const std::string_view rest = lines_.Rest(); !rest.empty()) out.Take(rest, clock);
      return ReadEnd::kEnded;
    }
    return ReadEnd::kMore;
  }
  std::string position() const override { return ""; }

 private:
  net::Socket socket_;
  const std::string server_;
  LineSplitter lines_;
};

}  // namespace

Result<std::unique_ptr<SplitReader<std::string_view>>> SocketSource::Open(const std::string&, const std::string&) {
  TUSK_ASSIGN(net::Socket socket, net::Socket::Connect(server_, kConnectPatience, {.foreign = true}));
  return std::unique_ptr<SplitReader<std::string_view>>(std::make_unique<SocketLines>(std::move(socket), server_.ToString()));
}

}  // namespace tusk::stream
