#include "mapreduce/datastream/distributed/mesh.h"

#include <future>

#include "common/base/byte_codec.h"
#include "common/base/try.h"
#include "mapreduce/datastream/distributed/frames.h"

namespace tusk::stream {
namespace {

constexpr std::chrono::seconds kPatience{10};

enum Kind : uint8_t { kHello, kRecords };

}  // namespace

Result<std::unique_ptr<Mesh>> Mesh::Connect(Place place, uint64_t generation, const std::vector<net::Endpoint>& peers,
                                            net::Listener* listener) {
  std::unique_ptr<Mesh> mesh(new Mesh(place));
  // Each task calls those before it, and is called by those behind it.
  for (uint32_t task = 0; task < place.task; ++task) {
    TUSK_ASSIGN(net::Socket socket, net::Socket::Connect(peers[task], kPatience));  // kUnavailable
    TUSK_TRY(WatchPeer(socket));
    ByteWriter hello;
    hello.Number(generation), hello.Number(place.task);
    TUSK_TRY(SendFrame(socket, kHello, hello.view()));
    mesh->sockets_[task] = std::move(socket);
  }
  for (uint32_t missing = place.tasks - place.task - 1; missing > 0;) {
    auto caller = listener->Accept(kPatience);
    if (!caller.ok()) return Unavailable("another task of the stream does not call: " + caller.status().message());
    net::Socket socket = std::move(*caller);
    TUSK_TRY(socket.SetTimeout(kPatience));
    const auto hello = ReceiveFrame(socket);
    if (!hello.ok() || hello->kind != kHello) continue;
    TUSK_TRY(socket.SetTimeout(std::chrono::milliseconds(0)));
    TUSK_TRY(WatchPeer(socket));
    ByteReader in(hello->payload);
    const uint64_t theirs = in.Number(), task = in.Number();
    // A call of an earlier generation may still have been waiting here.
    if (!in.ok() || theirs < generation || task <= place.task || task >= place.tasks) continue;
    if (theirs > generation) return Unavailable("the other tasks have begun anew");
    missing -= mesh->sockets_[task].valid() ? 0 : 1;
    mesh->sockets_[task] = std::move(socket);
  }
  return mesh;
}

Result<std::vector<std::string>> Mesh::Exchange(std::vector<std::string> messages) {
  std::vector<std::string> incoming(place_.tasks);
  incoming[place_.task] = std::move(messages[place_.task]);
  // Both at once: two tasks that only sent would wait for each other.
  std::promise<Status> sent;
  sender_.Submit([&] {
    Status status;
    for (uint32_t task = 0; task < place_.tasks && status.ok(); ++task) {
      if (task != place_.task) status = SendFrame(sockets_[task], kRecords, messages[task]);
    }
    sent.set_value(status);
  });
  Status received;
  for (uint32_t task = 0; task < place_.tasks && received.ok(); ++task) {
    if (task == place_.task) continue;
    auto frame = ReceiveFrame(sockets_[task]);
    received = frame.status();
    if (frame.ok()) incoming[task] = std::move(frame->payload);
  }
  if (!received.ok()) {
    for (net::Socket& socket : sockets_) socket.Shutdown();  // wakes the sender
  }
  const Status all_sent = sent.get_future().get();
  if (!received.ok() || !all_sent.ok())
    return Unavailable("another task of the stream is gone: " + (received.ok() ? all_sent : received).message());
  return incoming;
}

}  // namespace tusk::stream
