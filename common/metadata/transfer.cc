#include "common/metadata/transfer.h"

#include <thread>

#include "common/base/try.h"
#include "common/rpc/leader_client.h"
#include "common/runtime/loop_thread.h"

namespace tusk::metadata {
namespace {

// The first request waits while the master writes an image of its whole state.
constexpr std::chrono::minutes kTransferPatience{30};
constexpr std::chrono::milliseconds kTransferPause{200};

Result<Downloaded> DownloadOnce(const rpc::LeaderClient& client, TransferMethod method, const std::string& user,
                                storage::File& file) {
  Downloaded result;
  net::Endpoint master;
  uint64_t position = 0, offset = 0;
  do {
    const auto fill = [&](wire::ChunkRequest::Builder request) {
      request.setIndex(result.index);
      request.setPosition(position);
      request.setUser(user);
    };
    TUSK_ASSIGN(const auto reply, client.CallBlocking(method, fill, {.deadline = kTransferPatience}));
    // The files of two masters differ even at the same index.
    if (position == 0) master = client.current();
    if (master != client.current()) return Aborted(client.current().ToString() + " has taken over from " + master.ToString());
    if (position != 0 && (reply->getIndex() != result.index || (reply->getNext() != 0 && reply->getNext() <= position))) {
      return Corruption(master.ToString() + " sent a chunk that does not continue the previous one");
    }
    result.index = reply->getIndex();
    for (const auto small : reply->getSmallFiles()) {
      result.small_files[small.getName().cStr()].assign(small.getData().begin(), small.getData().end());
    }
    const auto data = reply->getData();
    TUSK_TRY(file.WriteAt(offset, {reinterpret_cast<const std::byte*>(data.begin()), data.size()}));
    offset += data.size();
    position = reply->getNext();
  } while (position != 0);
  TUSK_TRY(file.Sync());
  return result;
}

}  // namespace

Result<Downloaded> Download(const std::vector<net::Endpoint>& masters, TransferMethod method, const std::string& user,
                            storage::Disk& disk, const std::string& path) {
  LoopThread loop("backup");
  rpc::Client client(loop, {});
  const rpc::LeaderClient leader(client, masters);
  const auto deadline = std::chrono::steady_clock::now() + kTransferPatience;
  while (true) {
    TUSK_ASSIGN(const auto file, disk.Open(path, storage::OpenMode::kTruncate));
    auto result = DownloadOnce(leader, method, user, *file);
    if (result.status().code() == Code::kUnimplemented) {
      return result.status().WithContext(leader.current().ToString() +
                                         " runs a version without online backups; upgrade it first");
    }
    if (result.status().code() != Code::kAborted || std::chrono::steady_clock::now() > deadline) return result;
    std::this_thread::sleep_for(kTransferPause);
  }
}

}  // namespace tusk::metadata
