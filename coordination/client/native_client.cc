#include "coordination/client/native_client.h"

#include <algorithm>
#include <future>
#include <thread>
#include <utility>

#include "common/base/try.h"
#include "coordination/client/errors.h"
#include "coordination/client/native_link.h"
#include "coordination/client/zookeeper_client.h"

namespace tusk::coordination {
namespace {

constexpr std::chrono::milliseconds kAskAgain{30};
constexpr std::chrono::milliseconds kMaxResponseWait{2'000};

bool IsWorthAnotherTry(Code code) {
  return code == Code::kUnavailable || code == Code::kNotLeader || code == Code::kDeadlineExceeded || code == Code::kAborted;
}

Operation OperationOn(OperationKind kind, std::string_view path) {
  Operation operation;
  operation.kind = kind;
  operation.path = path;
  return operation;
}

std::string_view ViewOf(capnp::Data::Reader data) { return {reinterpret_cast<const char*>(data.begin()), data.size()}; }

Result<Znode> ReadNode(wire::QueryReply::Answer::Reader answer, std::string_view path) {
  TUSK_TRY(ToStatus(static_cast<ZError>(answer.getError()), path));
  ByteReader in(ViewOf(answer.getData()));
  Znode node;
  node.stat = DecodeStat(&in);
  node.data = in.Rest();
  if (!in.ok()) return Corruption("the coordinator's answer cannot be read");
  return node;
}

}  // namespace

Operation ToCreate(std::string_view path, std::string_view data, CreateMode mode) {
  Operation operation = OperationOn(OperationKind::kCreate, path);
  operation.data = data;
  operation.mode = static_cast<int32_t>(mode);
  return operation;
}
Operation ToSet(std::string_view path, std::string_view data, int32_t version) {
  Operation operation = OperationOn(OperationKind::kSetData, path);
  operation.data = data;
  operation.version = version;
  return operation;
}
Operation ToDelete(std::string_view path, int32_t version) {
  Operation operation = OperationOn(OperationKind::kDelete, path);
  operation.version = version;
  return operation;
}
Operation IfVersion(std::string_view path, int32_t version) {
  Operation operation = OperationOn(OperationKind::kCheck, path);
  operation.version = version;
  return operation;
}
Operation IfHeld(std::string_view lock, int64_t epoch) {
  Operation operation = OperationOn(OperationKind::kFence, lock);
  operation.epoch = epoch;
  return operation;
}

namespace {

class CoordinatorClient final : public NativeClient {
 public:
  explicit CoordinatorClient(std::unique_ptr<NativeLink> link) : link_(std::move(link)) {}

  using NativeClient::Change;
  using NativeClient::Get;
  void Change(std::span<const Operation> operations, Done done) override;
  Result<Znode> Get(std::string_view path, std::chrono::milliseconds patience) override;
  Result<Moment> Get(std::span<const std::string> paths) override;
  Result<Listing> Children(std::string_view path) override;
  Result<Explanation> Why(std::string_view path) override;
  Result<Followed> Follow(const std::vector<Place>& places, int64_t since, std::chrono::milliseconds wait) override;
  Status Await(const std::vector<std::string>& paths, int64_t since, std::chrono::milliseconds wait) override;
  SessionId session() const override { return link_->session(); }
  Status Alive() const override { return link_->Alive(); }

 private:
  struct Query {
    wire::Query::Kind kind;
    std::string_view path;
    Listing::Child after = {};
    uint64_t offset = 0;
  };
  // Where the session is, and where it goes, until somebody answers.
  template <class Req, class Rep, class Fill>
  Result<rpc::Message<Rep>> Ask(const rpc::Method<Req, Rep>& method, Fill fill, std::chrono::milliseconds patience,
                                std::chrono::milliseconds wait = std::chrono::milliseconds(0));
  Result<rpc::Message<wire::QueryReply>> Read(std::span<const Query> queries, std::chrono::milliseconds patience);
  Result<std::string> Read(const Query& query, std::chrono::milliseconds patience, bool* more = nullptr, int64_t* zxid = nullptr);

  std::unique_ptr<NativeLink> link_;
};

}  // namespace

Result<std::unique_ptr<NativeClient>> NativeClient::Connect(const Options& options) {
  if (IsZooKeeper(options.members)) return ConnectToZooKeeper(options);
  std::vector<net::Endpoint> members;
  for (size_t begin = 0; begin < options.members.size();) {
    const size_t end = std::min(options.members.find(',', begin), options.members.size());
    TUSK_ASSIGN(net::Endpoint member, net::ParseEndpoint(options.members.substr(begin, end - begin)));
    members.push_back(std::move(member));
    begin = end + 1;
  }
  if (members.empty()) return InvalidArgument("no coordinator is named");
  auto link = std::make_unique<NativeLink>(std::move(members), options);
  TUSK_TRY(link->Open());
  return std::unique_ptr<NativeClient>(std::make_unique<CoordinatorClient>(std::move(link)));
}

void CoordinatorClient::Change(std::span<const Operation> operations, Done done) {
  ByteWriter bytes;
  Encode(operations, &bytes);
  link_->Submit({bytes.Take(), std::move(done)});
}

Result<Changed> NativeClient::Change(std::span<const Operation> operations) {
  std::promise<Result<Changed>> answer;
  Change(operations, [&answer](Result<Changed> changed) { answer.set_value(std::move(changed)); });
  return answer.get_future().get();
}

// --- Reads

template <class Req, class Rep, class Fill>
Result<rpc::Message<Rep>> CoordinatorClient::Ask(const rpc::Method<Req, Rep>& method, Fill fill,
                                                 std::chrono::milliseconds patience, std::chrono::milliseconds wait) {
  const TimePoint give_up = Clock::System().Now() + std::min(patience, link_->options().patience);
  for (;;) {
    const rpc::CallOptions options{.deadline = wait + std::min(patience, kMaxResponseWait), .retry = false};
    Result<rpc::Message<Rep>> reply = link_->calls().CallBlocking(link_->Home(), method, fill, options);
    if (reply.ok() || !IsWorthAnotherTry(reply.status().code()) || Clock::System().Now() >= give_up) return reply;
    link_->Suspect();
    std::this_thread::sleep_for(kAskAgain);
  }
}

Result<rpc::Message<wire::QueryReply>> CoordinatorClient::Read(std::span<const Query> queries,
                                                               std::chrono::milliseconds patience) {
  const auto fill = [&](wire::QueryRequest::Builder request) {
    link_->Sign(request);
    auto list = request.initQueries(static_cast<unsigned>(queries.size()));
    for (unsigned i = 0; i < list.size(); ++i) {
      list[i].setKind(queries[i].kind);
      list[i].setPath(std::string(queries[i].path));
      list[i].setAfter(queries[i].after.name);
      list[i].setAfterZxid(queries[i].after.zxid);
      list[i].setOffset(queries[i].offset);
    }
  };
  TUSK_ASSIGN(auto reply, Ask(kNativeQuery, fill, patience));
  if (reply->getAnswered() == 0 || reply->getAnswered() > reply->getAnswers().size())
    return Corruption("the coordinator did not answer what it was asked");
  return reply;
}

Result<std::string> CoordinatorClient::Read(const Query& query, std::chrono::milliseconds patience, bool* more, int64_t* zxid) {
  TUSK_ASSIGN(const auto reply, Read(std::span(&query, 1), patience));
  const auto answer = reply->getAnswers()[0];
  TUSK_TRY(ToStatus(static_cast<ZError>(answer.getError()), query.path));
  if (more != nullptr) *more = answer.getMore();
  if (zxid != nullptr) *zxid = reply->getZxid();
  return std::string(ViewOf(answer.getData()));
}

Result<Znode> CoordinatorClient::Get(std::string_view path, std::chrono::milliseconds patience) {
  const TimePoint give_up = Clock::System().Now() + std::min(patience, link_->options().patience);
  Znode whole;
  for (bool more = true; more;) {
    const Query query{.kind = wire::Query::Kind::DATA, .path = path, .offset = whole.data.size()};
    TUSK_ASSIGN(const auto reply, Read(std::span(&query, 1), patience));
    const auto answer = reply->getAnswers()[0];
    TUSK_ASSIGN(Znode piece, ReadNode(answer, path));
    more = answer.getMore();
    if (query.offset == 0) {
      whole = std::move(piece);
    } else if (piece.stat.mzxid == whole.stat.mzxid) {
      whole.data += piece.data;
    } else if (Clock::System().Now() < give_up) {  // it has changed meanwhile: all of the new value
      whole = {};
      more = true;
    } else {
      return Aborted("each time " + std::string(path) + " was read, it had changed before the end was here");
    }
  }
  return whole;
}

Result<Moment> CoordinatorClient::Get(std::span<const std::string> paths) {
  Moment moment;
  if (paths.empty()) return moment;
  std::vector<Query> queries;
  for (const std::string& path : paths) queries.push_back({wire::Query::Kind::DATA, path});
  TUSK_ASSIGN(const auto reply, Read(queries, link_->options().patience));
  moment.zxid = reply->getZxid();
  const auto answers = reply->getAnswers();
  for (unsigned i = 0; i < reply->getAnswered(); ++i) {
    const bool is_large = answers[i].getMore();
    if (is_large && i > 0) break;
    moment.nodes.push_back(is_large ? Get(paths[i]) : ReadNode(answers[i], paths[i]));
    if (is_large) break;
  }
  return moment;
}

Result<Listing> CoordinatorClient::Children(std::string_view path) {
  Listing listing;
  Query query{wire::Query::Kind::CHILDREN, path};
  for (bool more = true, first = true; more; first = false) {
    int64_t zxid = 0;
    TUSK_ASSIGN(const std::string bytes, Read(query, link_->options().patience, &more, &zxid));
    if (first) listing.zxid = zxid;
    ByteReader in(bytes);
    while (in.ok() && in.left() > 0) {
      Listing::Child& child = listing.children.emplace_back();
      child.name = in.Text();
      child.zxid = in.Signed();
    }
    if (!in.ok() || (more && bytes.empty())) return Corruption("the coordinator's answer cannot be read");
    if (more) query.after = listing.children.back();
  }
  return listing;
}

Result<Explanation> CoordinatorClient::Why(std::string_view path) {
  TUSK_ASSIGN(const std::string bytes, Read({wire::Query::Kind::WHY, path}, link_->options().patience));
  Explanation explanation;
  if (!Decode(bytes, &explanation)) return Corruption("the coordinator's answer cannot be read");
  return explanation;
}

Result<Followed> CoordinatorClient::Follow(const std::vector<Place>& places, int64_t since, std::chrono::milliseconds wait) {
  const auto fill = [&](wire::FollowRequest::Builder request) {
    link_->Sign(request);
    request.setSince(since);
    request.setWaitMs(static_cast<uint32_t>(wait.count()));
    auto list = request.initPlaces(static_cast<unsigned>(places.size()));
    for (unsigned i = 0; i < list.size(); ++i) {
      list[i].setPath(places[i].path);
      list[i].setBelow(places[i].below);
    }
  };
  const auto reply = Ask(kNativeFollow, fill, link_->options().patience, wait);
  if (reply.status().code() == Code::kFailedPrecondition) return NotFound(reply.status().message());
  TUSK_TRY(reply.status());
  Followed followed;
  followed.up_to = (*reply)->getUpTo();
  for (const auto change : (*reply)->getChanges()) {
    followed.changes.push_back({change.getZxid(), static_cast<ChangeKind>(change.getKind()), change.getPath()});
  }
  return followed;
}

Status CoordinatorClient::Await(const std::vector<std::string>& paths, int64_t since, std::chrono::milliseconds wait) {
  std::vector<Place> places;
  for (const std::string& path : paths) places.push_back({path});
  const Status followed = Follow(places, since, wait).status();
  return followed.code() == Code::kNotFound ? OkStatus() : followed;  // so far back nothing is known
}

}  // namespace tusk::coordination
