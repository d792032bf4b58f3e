#include "mapreduce/shuffle/shuffle_server.h"

#include <array>
#include <atomic>
#include <map>
#include <mutex>
#include <tuple>

#include <glog/logging.h>

#include "common/base/try.h"
#include "common/net/local_socket.h"
#include "common/net/message_stream.h"
#include "common/net/wire_security.h"
#include "common/storage/disk.h"
#include "mapreduce/protocol/ids.h"
#include "mapreduce/protocol/key_range.h"
#include "mapreduce/protocol/shuffle.capnp.h"
#include "mapreduce/shuffle/cut_segment.h"
#include "mapreduce/shuffle/local_name.h"
#include "mapreduce/shuffle/segment.h"
#include "mapreduce/shuffle/task_file.h"

namespace tusk::mr {
namespace {

constexpr uint32_t kMaxMapsPerRequest = 1024;
constexpr size_t kCachedIndexes = 4096;
constexpr size_t kMaxSmall = 4 << 20;  // bytes of small segments in one reply

// Where segments lie, and the parts of those that were cut: small, and asked for by every reducer, so the last ones stay in
// memory. An attempt's output never changes.
class IndexCache {
 public:
  using Index = std::shared_ptr<const std::vector<SegmentInfo>>;

  Result<Index> Get(storage::File& file, uint64_t begin) {
    return Find({file.path(), begin, {}}, [&] { return ReadIndex(file, begin); });
  }
  Result<Index> GetParts(storage::File& file, const SegmentInfo& whole, const std::vector<std::string>& cuts) {
    return Find({file.path(), whole.offset, cuts}, [&] { return CutSegment(file, whole, cuts); });
  }

 private:
  using Key = std::tuple<std::string, uint64_t, std::vector<std::string>>;

  template <class Make>
  Result<Index> Find(Key key, Make make) {
    {
      std::lock_guard lock(mutex_);
      if (const auto it = entries_.find(key); it != entries_.end()) return it->second;
    }
    TUSK_ASSIGN(std::vector<SegmentInfo> made, make());
    auto index = std::make_shared<const std::vector<SegmentInfo>>(std::move(made));
    std::lock_guard lock(mutex_);
    if (entries_.size() >= kCachedIndexes) entries_.clear();
    entries_[std::move(key)] = index;
    return index;
  }

  std::mutex mutex_;
  std::map<Key, Index> entries_;
};

}  // namespace

struct ShuffleServer::Impl {
  Impl(Options o, Locate l)
      : options(std::move(o)),
        locate(std::move(l)),
        server(DataOptions(options), [this](net::Socket& socket) { Serve(socket, false); }),
        local_server(DataOptions(options), [this](net::Socket& socket) { Serve(socket, true); }) {}

  static net::DataServer::Options DataOptions(const Options& options) {
    net::DataServer::Options data;
    data.name = "shuffle";
    data.max_connections = options.max_connections;
    data.socket = options.socket;
    return data;
  }

  struct Output {  // of a map, or of several that share a file
    std::string path;
    std::unique_ptr<storage::File> file;
    uint64_t size = 0;
  };
  struct Found {
    std::shared_ptr<const Output> output;
    SegmentInfo info;
    uint64_t had = 0;  // by the reducer
  };

  // `last`: what was open before; small outputs lie side by side in one file.
  Result<Found> Find(const std::string& job, const KeyRange& range, uint32_t map, uint32_t attempt,
                     std::shared_ptr<const Output>* last) {
    TUSK_ASSIGN(const OutputPlace place, locate(job, map, attempt));
    if (*last == nullptr || (*last)->path != place.file) {
      auto opened = std::make_shared<Output>();
      opened->path = place.file;
      TUSK_ASSIGN(opened->file, options.directory.empty() ? storage::Disk::Posix().Open(place.file, storage::OpenMode::kRead)
                                                          : OpenTaskFile(options.directory, place.file));
      TUSK_ASSIGN(opened->size, opened->file->Size());
      *last = std::move(opened);
    }
    Found found{*last, {}};
    TUSK_ASSIGN(const auto index, indexes.Get(*found.output->file, place.begin));
    if (range.partition >= index->size()) {
      return InvalidArgument("map " + std::to_string(map) + " has " + std::to_string(index->size()) +
                             " partitions and no number " + std::to_string(range.partition));
    }
    found.info = (*index)[range.partition];
    const uint64_t size = found.output->size;
    if (found.info.bytes > size || found.info.offset > size - found.info.bytes) {
      return Corruption(place.file + " has " + std::to_string(size) + " bytes, its index wants more");
    }
    if (!range.cuts.empty() && found.info.records > 0) {
      TUSK_ASSIGN(const auto parts, indexes.GetParts(*found.output->file, found.info, range.cuts));
      found.info = (*parts)[range.part];
    }
    return found;
  }

  void Serve(net::Socket& socket, bool local) {
    static_cast<void>(socket.SetTimeout(options.idle_timeout));  // without one the conversation only lasts longer
    for (;;) {
      const Status served = ServeOne(socket, local);
      if (served.ok()) continue;
      // A reducer that is done hangs up: nothing to tell.
      if (served.code() != Code::kUnavailable) LOG(WARNING) << "shuffle to " << socket.PeerName() << ": " << served;
      return;
    }
  }

  static bool IsSmall(const SegmentInfo& info, uint32_t limit, size_t gathered) {
    return info.bytes > 0 && info.bytes <= limit && gathered + info.bytes <= kMaxSmall;
  }
  static Status Append(const Found& found, std::vector<char>* to) {
    const size_t before = to->size();
    to->resize(before + found.info.bytes);
    const auto room = std::as_writable_bytes(std::span(*to).subspan(before));
    const Status read = storage::ReadExactly(*found.output->file, found.info.offset, room);
    if (!read.ok()) to->resize(before);
    return read;
  }

  Status CheckJobOwner(const net::Socket& socket, const std::string& job) const {
    if (net::WireSecurity::InUse() == nullptr) return OkStatus();
    TUSK_ASSIGN(const net::Identity peer, socket.Peer());
    if (peer.daemon()) return OkStatus();
    const std::string owner = options.owner_of ? options.owner_of(job) : "";
    if (owner.empty()) return NotFound("this TaskTracker has no map output of " + job);
    if (owner == peer.user) return OkStatus();
    return {Code::kPermissionDenied, peer.user + " may not fetch the map output of " + job + ", which is another user's job"};
  }

  Status ServeOne(net::Socket& socket, bool local) {
    TUSK_ASSIGN(const auto message, net::ReadMessage(socket, 1 << 20));
    const auto request = message.As<wire::ShuffleRequest>();
    const auto maps = request.getMaps();
    const std::string job(request.getJob().cStr(), request.getJob().size());
    if (maps.size() > kMaxMapsPerRequest || !IsJobId(job))
      return InvalidArgument("a shuffle request names no job or too many maps");
    const KeyRange range = KeyRangeFromWire(request);
    ++requests;
    const Status allowed = CheckJobOwner(socket, job);

    capnp::MallocMessageBuilder reply;
    auto segments = reply.initRoot<wire::ShuffleReply>().initSegments(maps.size());
    std::vector<Found> to_send;
    std::vector<char> small;
    std::shared_ptr<const Output> last;
    for (uint32_t i = 0; i < maps.size(); ++i) {
      segments[i].setMap(maps[i].getMap());
      segments[i].setAttempt(maps[i].getAttempt());
      auto found = allowed.ok() ? Find(job, range, maps[i].getMap(), maps[i].getAttempt(), &last) : Result<Found>(allowed);
      if (found.ok()) found->had = std::min(maps[i].getHave(), found->info.bytes);
      if (found.ok() && found->had == 0 && IsSmall(found->info, request.getSmall(), small.size())) {
        if (Status read = Append(*found, &small); read.ok()) {
          segments[i].setSmall(true);
        } else {
          found = std::move(read);
        }
      }
      if (!found.ok()) {
        ++failed;
        segments[i].setCode(static_cast<uint16_t>(found.status().code()));
        segments[i].setMessage(found.status().message());
        continue;
      }
      segments[i].setBytes(found->info.bytes);
      segments[i].setRecords(found->info.records);
      segments[i].setDigest(found->info.digest);
      segments[i].setSkip(found->info.skip);
      segments[i].setDrop(found->info.drop);
      if (local) segments[i].setOffset(found->info.offset);
      if (found->info.bytes > 0 && !segments[i].getSmall()) to_send.push_back(std::move(found).value());
      ++sent_segments;
    }
    TUSK_TRY(net::WriteMessage(socket, reply));
    TUSK_TRY(socket.WriteFully(std::as_bytes(std::span<const char>(small))));
    sent_bytes += small.size();
    for (const Found& segment : to_send) {
      if (local) {
        TUSK_TRY(net::SendDescriptors(socket, std::array{segment.output->file->fd()}));
      } else {
        TUSK_TRY(
            socket.SendFile(segment.output->file->fd(), segment.info.offset + segment.had, segment.info.bytes - segment.had));
      }
      sent_bytes += segment.info.bytes - segment.had;
    }
    return OkStatus();
  }

  const Options options;
  const Locate locate;
  IndexCache indexes;
  std::atomic<uint64_t> requests{0}, sent_segments{0}, sent_bytes{0}, failed{0};
  net::DataServer server, local_server;  // last: their threads use what stands above
};

ShuffleServer::ShuffleServer(Options options, Locate locate)
    : impl_(std::make_unique<Impl>(std::move(options), std::move(locate))) {}
ShuffleServer::~ShuffleServer() { Stop(); }
Status ShuffleServer::Start(const net::Endpoint& local) {
  TUSK_TRY(impl_->server.Start(local));
  if (net::WireSecurity::InUse() != nullptr) return OkStatus();
  const Status opened = impl_->local_server.StartAt(LocalShuffleName({local.host, impl_->server.port()}), 0);
  if (!opened.ok()) LOG(WARNING) << "reducers on this machine will get map output over TCP: " << opened;
  return OkStatus();
}
void ShuffleServer::Stop() {
  impl_->local_server.Stop();
  impl_->server.Stop();
}
uint16_t ShuffleServer::port() const { return impl_->server.port(); }
ShuffleServer::Totals ShuffleServer::totals() const {
  return {impl_->requests, impl_->sent_segments, impl_->sent_bytes, impl_->failed};
}

}  // namespace tusk::mr
