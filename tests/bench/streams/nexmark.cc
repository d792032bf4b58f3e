// Queries in the manner of Nexmark over generated events: of 50 one is a person, three are auctions, the others bids; 5 microseconds of event time each.
//
//   stream_nexmark q5 20000000 --local --checkpoint-interval 1000
#include <array>

#include "mapreduce/datastream/main.h"

namespace tusk::stream {
namespace {

using namespace std::chrono_literals;

constexpr Time kBegin = 1'700'000'000'000;
enum class Kind : uint8_t { kPerson, kAuction, kBid };

// Of a bid: auction, bidder; of an auction: its id, seller; of a person: their id.
struct Event {
  Kind kind = Kind::kBid;
  int64_t a = 0, b = 0, price = 0;
  std::string_view name{}, url{}, extra{};
  Time at = 0;
  template <class Self>
  static auto Parts(Self& self) {
    return std::tie(self.kind, self.a, self.b, self.price, self.name, self.url, self.extra, self.at);
  }
};

uint64_t Mix(uint64_t bits) {
  bits += 0x9e3779b97f4a7c15;
  bits = (bits ^ bits >> 30) * 0xbf58476d1ce4e5b9;
  bits = (bits ^ bits >> 27) * 0x94d049bb133111eb;
  return bits ^ bits >> 31;
}

std::array<std::string, 1024> Pool(const std::string& prefix, int more) {
  std::array<std::string, 1024> pool;
  for (size_t i = 0; i < pool.size(); ++i) {
    pool[i] = prefix;
    for (int k = 0; k < more; ++k) pool[i] += static_cast<char>('a' + Mix(i * 100 + static_cast<size_t>(k)) % 26);
  }
  return pool;
}

Event Make(uint64_t number) {
  static const auto names = Pool("channel-", 6), urls = Pool("https://www.nexmark.com/item.htm?query=", 20),
                    extras = Pool("", 24);
  const auto epoch = static_cast<int64_t>(number / 50), place = static_cast<int64_t>(number % 50);
  const uint64_t random = Mix(number) >> 1;
  const int64_t person = epoch, auction = epoch * 3 + std::clamp<int64_t>(place - 1, 0, 2);
  Event event;
  event.kind = place == 0 ? Kind::kPerson : place <= 3 ? Kind::kAuction : Kind::kBid;
  event.a = event.kind == Kind::kPerson    ? person
            : event.kind == Kind::kAuction ? auction
            : (random & 4) != 0            ? auction / 100 * 100
                                           : std::max<int64_t>(0, auction - static_cast<int64_t>((random >> 20) % 100));
  // Three of four are hot.
  event.b = (random & 3) != 0 ? person / 100 * 100 : std::max<int64_t>(0, person - static_cast<int64_t>((random >> 8) % 1000));
  event.price = 100 + static_cast<int64_t>((random >> 16) % 10'000'000);
  event.name = names[random >> 10 & 1023];
  event.url = urls[random >> 24 & 1023];
  event.extra = extras[random >> 34 & 1023];
  event.at = kBegin + static_cast<Time>(number / 200);
  return event;
}

struct Highest {
  using Accumulator = int64_t;
  void Add(int64_t& highest, const Event& bid) const { highest = std::max(highest, bid.price); }
  void Merge(int64_t& highest, int64_t other) const { highest = std::max(highest, other); }
};

// Counted, and gone.
constexpr auto kForget = [](const auto&, std::string*) {};

void DefineNexmark(Environment& env) {
  const std::string query = env.arguments().Get("QUERY");
  const auto events =
      env.From(Generated<Event>(Make, {.count = std::stoull(env.arguments().Get("COUNT")), .splits = env.graph().place().tasks}));
  const auto of = [](Kind kind) { return [kind](const Event& event) { return event.kind == kind; }; };
  const auto bids = events.Filter(of(Kind::kBid));
  const auto timed = [](const auto& stream) {
    return stream.WithTimestamps([](const Event& event) { return event.at; }, BoundedOutOfOrderness{4s});
  };
  const auto bidder = [](const Event& event) { return event.b; };
  if (query == "q0") {
    events.Filter(of(Kind::kBid))
        .Map([](const Event& bid) { return std::tuple(bid.a, bid.b, bid.price, bid.at, bid.extra); })
        .To(Nowhere(), kForget);
  } else if (query == "q1") {
    events.Filter(of(Kind::kBid))
        .Map([](const Event& bid) { return std::tuple(bid.a, bid.b, 0.908 * static_cast<double>(bid.price), bid.at, bid.extra); })
        .To(Nowhere(), kForget);
  } else if (query == "q2") {
    events.Filter(of(Kind::kBid))
        .Filter([](const Event& bid) { return bid.a % 123 == 0; })
        .Map([](const Event& bid) { return std::pair(bid.a, bid.price); })
        .To(Nowhere(), kForget);
  } else if (query == "q5") {
    const auto number = [&env](const char* name) { return std::stoll(env.arguments().Get(name)); };
    timed(bids)
        .KeyBy([keys = number("keys")](const Event& bid) { return keys == 0 ? bid.a : bid.a % keys; })
        .Window(Sliding{milliseconds(number("size")), milliseconds(number("slide"))})
        .Aggregate(Count())
        .To(Nowhere(), kForget);
  } else if (query == "q7") {
    timed(bids).KeyBy([](const Event&) { return 0; }).Window(Tumbling{10s}).Aggregate(Highest()).To(Nowhere(), kForget);
  } else if (query == "q8") {
    const auto all = timed(events);
    const auto people = all.Filter(of(Kind::kPerson))
                            .KeyBy([](const Event& person) { return std::pair(person.a, person.name); })
                            .Window(Tumbling{10s})
                            .Aggregate(Count());
    const auto sellers = all.Filter(of(Kind::kAuction)).KeyBy(bidder).Window(Tumbling{10s}).Aggregate(Count());
    people.Map([](const auto& one) { return std::pair(one.key.first, std::string(one.key.second)); })
        .KeyBy([](const auto& one) { return one.first; })
        .Connect(sellers.Map([](const auto& one) { return one.key; }).KeyBy([](int64_t seller) { return seller; }))
        .Join(Tumbling{10s}, [](const auto& person, int64_t) { return person; })
        .To(Nowhere(), kForget);
  } else if (query == "q11") {
    timed(bids).KeyBy(bidder).Window(Sessions{10s}).Aggregate(Count()).To(Nowhere(), kForget);
  } else if (query == "q12") {
    bids.KeyBy(bidder).Window(Tumbling{.size = 10s, .clock = Clock::kProcessing}).Aggregate(Count()).To(Nowhere(), kForget);
  } else {
    env.graph().Refuse(InvalidArgument("there is no query " + query + "; there are q0, q1, q2, q5, q7, q8, q11 and q12"));
  }
}

}  // namespace
}  // namespace tusk::stream

int main(int argc, char** argv) {
  auto usage = tusk::stream::StreamUsage("Queries over generated auctions.");
  usage.positionals = {{"QUERY", "q0, q1, q2, q5, q7, q8, q11 or q12"}, {"COUNT", "events"}};
  usage.options = {
      {"size", "of q5's windows, in ms", "10000"},
      {"slide", "of q5's windows, in ms", "2000"},
      {"keys", "q5 counts by the auction's number modulo this, so that larger windows have no more results; 0: by auction", "0"}};
  return tusk::stream::Main(argc, argv, tusk::stream::DefineNexmark, usage);
}
