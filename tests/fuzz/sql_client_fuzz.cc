// What PostgreSQL's clients send: packets before a session, then messages.
//
// An input is a connection as on the wire. It is read in one piece and in two, which must make no difference; whatever comes, a session names its
// user, and each message goes whole to one side. The dialogue with a worker that then fails leaves nobody waiting.
#include <glog/logging.h>

#include <algorithm>

#include "sqlgateway/server/gateway/activity.h"
#include "sqlgateway/server/gateway/handshake.h"
#include "sqlgateway/server/gateway/messages.h"
#include "sqlgateway/server/gateway/protocol_state.h"
#include "tests/fuzz/seeds.h"

namespace tusk::fuzz {
namespace {

using namespace sql::gateway;  // NOLINT(google-build-using-namespace)

constexpr size_t kMaxBytes = 1 << 20;

struct Connection {
  Handshake handshake;
  Handshake::Next next = Handshake::Next::kMore;
  MessageScanner scanner{kMaxBytes};
  ProtocolState protocol_state;
  Activity activity;
  std::string kept, said, passed;
  bool broken = false;

  void Take(const Handshake::Rules& rules, std::string_view bytes) {
    kept += bytes;
    if (next == Handshake::Next::kMore || next == Handshake::Next::kTls) {
      size_t done = 0;
      next = handshake.Take(rules, kept, &done, &said);
      CHECK_LE(done, kept.size());
      kept.erase(0, done);
      if (next == Handshake::Next::kSession) CHECK(!handshake.packet().user.empty());
    }
    if (next != Handshake::Next::kSession || broken) return;
    const auto done = scanner.Scan(
        kept,
        [this](const Message& message) {
          CHECK(message.whole() || message.body.size() >= kWholeBytes - kHeadBytes);
          protocol_state.OnRequest(message.type);
          activity.OnRequest(message, 1);
          return MessageScanner::Verdict::kPass;
        },
        [this](std::string_view run) { passed += run; }, [](const Message&) { LOG(FATAL) << "nobody has asked for it"; });
    broken = !done;
    if (done) kept.erase(0, *done);
  }
};

std::string Start(uint32_t code, std::string_view rest) {
  std::string out;
  AppendBigEndian32(static_cast<uint32_t>(rest.size() + 8), &out);
  AppendBigEndian32(code, &out);
  return out.append(rest);
}

}  // namespace

std::vector<std::string> Seeds() {
  const auto zeros = [](std::string text) {
    std::replace(text.begin(), text.end(), '|', '\0');
    return text;
  };
  const std::string session = Start(3 << 16, zeros("user|ann|database|x|options|-c a=b||"));
  const std::string extended = EncodeMessage('P', zeros("s|select $1|||")) + EncodeMessage('B', zeros("|s|||||||")) +
                               EncodeMessage('E', zeros("|||||")) + EncodeMessage('S', {});
  return {
      session + EncodeMessage('Q', zeros("select 1|")) + EncodeMessage('X', {}),
      session + extended + EncodeMessage('Q', zeros("copy t from stdin|")) + EncodeMessage('d', "1\n") + EncodeMessage('c', {}),
      Start(80877103, {}),
      Start(80877104, {}),
      Start(80877102, "12345678"),
      Start((3 << 16) + 2, zeros("user|ann|_pq_.x|y||")),
      session + EncodeMessage('p', zeros("SCRAM-SHA-256||||") + "\x0bn,,n=,r=abc") +
          EncodeMessage('p', "c=biws,r=abc,p=AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA=")};
}

}  // namespace tusk::fuzz

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using namespace tusk::fuzz;  // NOLINT(google-build-using-namespace)
  static const auto users = std::make_shared<const Users>(*Users::Parse("ann:" + ToText(MakeVerifier("x", "salt", 1))));
  const std::string_view input(reinterpret_cast<const char*>(data), size);
  const Handshake::Rules open{.has_tls = false, .users = nullptr}, guarded{.has_tls = true, .users = users};
  Connection whole, parts, refused;
  whole.Take(open, input);
  const size_t half = size / 2;
  parts.Take(open, input.substr(0, half));
  parts.Take(open, input.substr(half));
  // Bytes behind a request for encryption are refused only if they come with it.
  if (whole.next == Handshake::Next::kSession) {
    CHECK(parts.next == Handshake::Next::kSession);
    CHECK_EQ(whole.broken, parts.broken);
    if (!whole.broken) CHECK_EQ(whole.passed, parts.passed);
    CHECK_EQ(whole.activity.query, parts.activity.query);
  }
  (void)whole.protocol_state.Fail("E");
  CHECK(!whole.protocol_state.waiting());
  refused.Take(guarded, input);
  CHECK(refused.next != Handshake::Next::kSession) << "nobody has proved anything";
  return 0;
}
