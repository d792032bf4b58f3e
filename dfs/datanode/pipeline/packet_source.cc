#include "dfs/datanode/pipeline/packet_source.h"

#include <string>

#include "dfs/datanode/pipeline/wire_reply.h"

namespace tusk::dfs::datanode {

// Shutting the socket down would end the wait sooner, but the writer might then miss the ack that names the failed node.
Status PacketSource::AwaitPacket(bool is_buffered) {
  constexpr std::chrono::seconds kSlice{1};
  for (std::chrono::seconds waited{0}; waited < idle_limit_; waited += kSlice) {
    if (interrupted_) return Cancelled("the NameNode wants a node of the pipeline replaced");
    if (is_buffered) return OkStatus();
    Status readable = AwaitReadable(socket(), kSlice);
    if (readable.code() != Code::kDeadlineExceeded) return readable;
  }
  return DeadlineExceeded("the writer was silent for " + std::to_string(idle_limit_.count()) + " ms");
}

}  // namespace tusk::dfs::datanode
