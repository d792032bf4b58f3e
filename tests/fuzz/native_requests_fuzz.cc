// What clients of the coordination service's own API send (protocol/native.capnp): changes, queries and followed places.
//
// Every query has an answer that the client's library can read, pages of children show each child once, whatever their size, and
// changes that are taken are answered with as many results.
#include <glog/logging.h>

#include <set>

#include "coordination/server/change_feed.h"
#include "coordination/server/native_service.h"
#include "coordination/tree/why.h"
#include "tests/fuzz/capnp_input.h"
#include "tests/fuzz/seeds.h"

namespace tusk::fuzz {
namespace {

using namespace coordination;  // NOLINT(google-build-using-namespace)

constexpr char kChangeRequest = 'C', kQueryRequest = 'Q', kFollowRequest = 'F';
constexpr SessionId kSession = 5;
const std::vector<Identity> kCaller = {{"ip", "127.0.0.1"}, {"digest", "u:h"}};

std::string Encoded(const auto& value) {
  ByteWriter out;
  Encode(value, &out);
  return out.Take();
}
std::string_view ViewOf(capnp::Data::Reader data) { return {reinterpret_cast<const char*>(data.begin()), data.size()}; }
capnp::Data::Reader DataOf(std::string_view text) { return {reinterpret_cast<const kj::byte*>(text.data()), text.size()}; }

// A tree as members have it, with what became of it, as far as followers are told.
class Service : public TreeListener {
 public:
  Service() {
    tree_.set_listener(this);
    Command open;
    open.kind = CommandKind::kOpenSession;
    open.session = kSession;
    open.timeout_ms = 4000;
    open.caller = kCaller;
    Apply(open);
  }
  Outcome Apply(const Command& command) {
    Outcome outcome;
    CHECK(tree_.Apply(++index_, Encoded(command), &outcome));
    return outcome;
  }
  void Create(std::string_view path, CreateMode mode, const std::string& acl = {}) {
    Command command;
    command.session = kSession;
    command.caller = kCaller;
    command.operations = {
        {.kind = OperationKind::kCreate, .path = path, .data = "data", .mode = static_cast<int32_t>(mode), .acl = acl}};
    CHECK(Apply(command).error == ZError::kOk) << path;
  }
  void OnChange(ChangeKind kind, std::string_view path, const Acl& acl) override {
    feed_.Add(static_cast<int64_t>(index_), kind, path, acl);
  }
  void OnSessionClosed(SessionId, CloseReason) override {}

  const Tree& tree() const { return tree_; }
  const ChangeFeed& feed() const { return feed_; }
  LogIndex index() const { return index_; }

 private:
  Tree tree_;
  ChangeFeed feed_;
  LogIndex index_ = 0;
};

// Never changes, so that an input costs its own work alone.
const Service& Filled() {
  static const Service* const service = [] {
    auto* const made = new Service();
    made->Create("/locks", CreateMode::kPersistent);
    for (int i = 0; i < 7; ++i) made->Create("/locks/lock-", CreateMode::kEphemeralSequential);
    made->Create("/secret", CreateMode::kPersistent, EncodeAcl({{kAllPermissions, {"digest", "somebody:else"}}}));
    return made;
  }();
  return *service;
}

void TakeChanges(wire::ChangeRequest::Reader request) {
  Service service;
  uint64_t number = 0;
  for (const capnp::Data::Reader change : request.getChanges()) {
    ByteReader in(ViewOf(change));
    Command command;
    if (!Decode(&in, &command.operations) || !in.AtEnd()) return;
    command.kind = command.operations.size() == 1 ? CommandKind::kChange : CommandKind::kMulti;
    command.session = kSession;
    command.caller = kCaller;
    command.number = ++number;
    const Outcome outcome = service.Apply(command), again = service.Apply(command);
    const std::string answer = Encoded(outcome);
    CHECK(Encoded(again) == answer) << "a change that comes again is answered as it was";
    ByteReader answered(answer);
    Outcome read;
    CHECK(Decode(&answered, &read) && answered.AtEnd());
    CHECK_EQ(read.results.size(), outcome.results.size());
  }
}

// Answers the names on the page.
std::vector<std::pair<std::string, int64_t>> ReadPage(std::string_view data) {
  std::vector<std::pair<std::string, int64_t>> page;
  for (ByteReader in(data); in.left() > 0;) {
    std::string name(in.Text());
    page.emplace_back(std::move(name), in.Signed());
    CHECK(in.ok());
  }
  return page;
}

void TurnPages(const Tree& tree, wire::Query::Reader first) {
  std::set<std::string> names;
  capnp::MallocMessageBuilder message;
  auto query = message.initRoot<wire::Query>();
  query.setKind(first.getKind());
  query.setPath(first.getPath());
  query.setLimit(first.getLimit());
  for (bool more = true; more;) {
    capnp::MallocMessageBuilder reply;
    auto answer = reply.initRoot<wire::QueryReply::Answer>();
    AnswerQuery(tree, kCaller, query.asReader(), answer);
    const auto page = ReadPage(ViewOf(answer.asReader().getData()));
    for (const auto& [name, zxid] : page) CHECK(names.insert(name).second) << name << " is on two pages";
    more = answer.getMore();
    CHECK(!more || !page.empty()) << "a page without an end";
    if (!more) break;
    query.setAfter(page.back().first);
    query.setAfterZxid(page.back().second);
  }
  const std::string_view path(first.getPath().begin(), first.getPath().size());
  CHECK_EQ(names.size(), static_cast<size_t>(tree.nodes().StatOf(tree.Find(path)).children));
}

void TakeQueries(wire::QueryRequest::Reader request) {
  const Tree& tree = Filled().tree();
  for (const auto query : request.getQueries()) {
    capnp::MallocMessageBuilder reply;
    auto answer = reply.initRoot<wire::QueryReply::Answer>();
    AnswerQuery(tree, kCaller, query, answer);
    if (answer.getError() != 0) {
      CHECK_EQ(answer.asReader().getData().size(), 0u);
      continue;
    }
    const std::string_view data = ViewOf(answer.asReader().getData());
    if (query.getKind() == wire::Query::Kind::DATA) {
      ByteReader in(data);
      const Stat stat = DecodeStat(&in);
      const auto all = static_cast<uint64_t>(stat.data_length);
      CHECK(in.ok() && in.left() == all - std::min(all, query.getOffset()));
    } else if (query.getKind() == wire::Query::Kind::CHILDREN) {
      ReadPage(data);
      TurnPages(tree, query);
    } else {
      Explanation explanation;
      CHECK(Decode(data, &explanation));
    }
  }
}

void TakePlaces(wire::FollowRequest::Reader request) {
  std::vector<FeedPath> places;
  for (const auto place : request.getPlaces()) places.push_back({place.getPath(), place.getBelow()});
  const int64_t last = static_cast<int64_t>(Filled().index());
  int64_t up_to = last;
  const size_t all = Filled().feed().Find(request.getSince(), places, kCaller, SIZE_MAX, &up_to).size();
  CHECK_EQ(up_to, last);
  // In the smallest pieces it is the same.
  size_t found = 0;
  for (int64_t since = request.getSince(); since < last; since = up_to) {
    up_to = last;
    found += Filled().feed().Find(since, places, kCaller, 1, &up_to).size();
    CHECK_GT(up_to, since);
  }
  CHECK_EQ(found, all);
}

}  // namespace

std::vector<std::string> Seeds() {
  const std::string acl = EncodeAcl({{kRead, {"digest", "u:h"}}});
  const std::vector<std::vector<Operation>> changes = {
      {{.kind = OperationKind::kCreate, .path = "/a", .data = "data", .acl = acl}},
      {{.kind = OperationKind::kCreate, .path = "/e-", .data = "", .mode = 3, .ttl = 2000, .acl = {}}},
      {{.kind = OperationKind::kFence, .path = "/", .data = {}, .acl = {}, .epoch = 3},
       {.kind = OperationKind::kSetData, .path = "/a", .data = "x", .version = 0, .acl = {}},
       {.kind = OperationKind::kDelete, .path = "/a", .data = {}, .acl = {}}}};
  std::vector<std::string> seeds;
  seeds.push_back(kChangeRequest + WriteMessage<wire::ChangeRequest>([&](wire::ChangeRequest::Builder request) {
                    request.setSession(kSession);
                    request.setFirst(1);
                    auto list = request.initChanges(static_cast<unsigned>(changes.size()));
                    for (unsigned i = 0; i < list.size(); ++i) {
                      ByteWriter out;
                      Encode(changes[i], &out);
                      list.set(i, DataOf(out.view()));
                    }
                  }));
  seeds.push_back(kQueryRequest + WriteMessage<wire::QueryRequest>([](wire::QueryRequest::Builder request) {
                    auto queries = request.initQueries(5);
                    const std::pair<const char*, wire::Query::Kind> kinds[] = {
                        {"/locks", wire::Query::Kind::CHILDREN},
                        {"/locks", wire::Query::Kind::WHY},
                        {"/locks/lock-0000000001", wire::Query::Kind::DATA},
                        {"/secret", wire::Query::Kind::DATA},
                        {"/none", wire::Query::Kind::WHY}};
                    for (unsigned i = 0; i < queries.size(); ++i) {
                      queries[i].setPath(kinds[i].first);
                      queries[i].setKind(kinds[i].second);
                      queries[i].setLimit(i + 2);
                    }
                  }));
  seeds.push_back(kQueryRequest + WriteMessage<wire::QueryRequest>([](wire::QueryRequest::Builder request) {
                    auto query = request.initQueries(1)[0];
                    query.setKind(wire::Query::Kind::CHILDREN);
                    query.setPath("/locks");
                    query.setAfter("lock-0000000002");
                    query.setAfterZxid(5);
                  }));
  seeds.push_back(kFollowRequest + WriteMessage<wire::FollowRequest>([](wire::FollowRequest::Builder request) {
                    request.setSince(1);
                    auto places = request.initPlaces(2);
                    places[0].setPath("/locks");
                    places[0].setBelow(true);
                    places[1].setPath("/");
                  }));
  return seeds;
}

}  // namespace tusk::fuzz

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using namespace tusk::coordination;  // NOLINT(google-build-using-namespace)
  const std::string_view bytes = tusk::fuzz::View(data, size);
  if (bytes.starts_with(tusk::fuzz::kChangeRequest)) {
    tusk::fuzz::ReadMessage<wire::ChangeRequest>(bytes.substr(1), tusk::fuzz::TakeChanges);
  } else if (bytes.starts_with(tusk::fuzz::kQueryRequest)) {
    tusk::fuzz::ReadMessage<wire::QueryRequest>(bytes.substr(1), tusk::fuzz::TakeQueries);
  } else if (bytes.starts_with(tusk::fuzz::kFollowRequest)) {
    tusk::fuzz::ReadMessage<wire::FollowRequest>(bytes.substr(1), tusk::fuzz::TakePlaces);
  }
  return 0;
}
