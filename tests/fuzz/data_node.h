// A DataNode's data port over a store in memory that has a complete, a packed and an unfinished replica.
//
// Thread: one.
#pragma once

#include <glog/logging.h>
#include <kj/exception.h>
#include <sys/socket.h>

#include "common/storage/memory_disk.h"
#include "dfs/datanode/hadoop/data_port.h"
#include "dfs/datanode/store/chunk_checksums.h"
#include "dfs/datanode/store/replica_check.h"
#include "tests/fuzz/seeds.h"

namespace tusk::fuzz {

using namespace dfs;            // NOLINT(google-build-using-namespace)
using namespace dfs::datanode;  // NOLINT(google-build-using-namespace)

inline constexpr size_t kMaxStreamBytes = 64 << 10;  // fits into the socket, so that one thread can write and then serve
inline constexpr uint32_t kChunk = 512;
inline constexpr uint64_t kComplete = 5, kUnfinished = 6, kPacked = 8, kNew = 9;

inline BlockKey Key() { return {.id = 7, .secret = std::string(kBlockSecretBytes, 'k'), .expires_ms = INT64_MAX / 2}; }

inline std::string Content(size_t bytes) {
  std::string content(bytes, '\0');
  for (size_t i = 0; i < bytes; ++i) content[i] = static_cast<char>(i * 7 + i / 251);
  return content;
}

// A DataNode's data service, with a store of its own.
struct Node {
  Node() : keys(Clock::System()) {
    DataFolders::Options options;
    options.places.push_back({&disk, "/data", OkStatus()});
    options.packed_bytes = 1000;
    options.hooks.give_up = [](const Status& status) { LOG(FATAL) << status; };
    auto opened = DataFolders::Open(std::move(options));
    CHECK(opened.ok()) << opened.status();
    store = std::move(opened).value();
    Write(kComplete, 3000, true);
    Write(kPacked, 700, true);
    Write(kUnfinished, 1300, false);
    keys.Learn({Key()});
  }

  void Write(uint64_t id, size_t bytes, bool finish) {
    auto writer = store->Create({BlockId(id), Generation(10), 0}, kChunk, DataFolders::Purpose::kWrite, 0);
    CHECK(writer.ok()) << writer.status();
    const std::string content = Content(bytes);
    CHECK((*writer)->Append(0, Bytes(content), ComputeChunks(Bytes(content), 0, kChunk)).ok());
    if (finish) CHECK((*writer)->Finalize().ok());
  }

  void Serve(net::Socket& socket) {
    static observe::Metrics metrics;
    static DataNodeMetrics counts(metrics);
    static BufferPool buffers(kPacketBufferBytes, 4);
    OpenSockets sockets;
    CopyPacer pacer(Clock::System(), [](Duration) {});
    PeerLatencies latencies;
    constexpr std::chrono::milliseconds kTimeout(100);
    SignsOfLife signs(kTimeout);
    PipelineContext context{*store, counts, buffers, sockets,   DataNodeId(1), kTimeout, kTimeout,
                            {},     keys,   pacer,   latencies, signs,         kChunk};
    try {
      ServeDataPort(context, socket);
    } catch (const kj::Exception&) {  // as the server's thread does
    }
  }

  void CheckReplicas() {
    const auto inventory = store->TakeInventory();
    for (const Block& block : inventory.finalized) {
      auto reader = store->OpenForRead(block.id, block.generation);
      CHECK(reader.ok()) << reader.status();
      const Status intact = CheckReplica(*reader);
      CHECK(intact.ok()) << intact;
    }
    CHECK(inventory.damaged.empty());
  }

  storage::MemoryDisk disk;
  BlockKeys keys;
  std::unique_ptr<DataFolders> store;
};

// Serves one connection that brings these bytes. Afterwards each complete replica must match its checksums.
inline void ServeStream(std::string bytes) {
  bytes.resize(std::min(bytes.size(), kMaxStreamBytes));
  int fds[2];
  PCHECK(::socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, fds) == 0);
  net::Socket near(fds[0]), far(fds[1]);
  CHECK(bytes.empty() || ::send(near.fd(), bytes.data(), bytes.size(), MSG_DONTWAIT) == static_cast<ssize_t>(bytes.size()));
  PCHECK(::shutdown(near.fd(), SHUT_WR) == 0);
  Node node;
  node.Serve(far);
  node.CheckReplicas();
}

}  // namespace tusk::fuzz
