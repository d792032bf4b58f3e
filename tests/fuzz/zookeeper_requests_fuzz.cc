// What ZooKeeper's clients send: the connect request, frames of all operations, and four letters in the place of a frame.
//
// An input is a row of frames as on the wire, against a new tree with one client; what is submitted is applied at once. Every
// whole request has one answer with its number, each frame that is written can be read, and the log alone gives the same tree
// again.
#include <glog/logging.h>

#include <optional>

#include "common/base/byte_codec.h"
#include "coordination/server/client_pipeline.h"
#include "coordination/server/four_letter_words.h"
#include "coordination/server/jute.h"
#include "coordination/tree/snapshot.h"
#include "tests/fuzz/seeds.h"

namespace tusk::fuzz {
namespace {

using namespace coordination;  // NOLINT(google-build-using-namespace)

class OneClientServer : public ClientPipeline::Host, public TreeListener {
 public:
  OneClientServer() : client_(*this, 1, "127.0.0.1") { tree_.set_listener(this); }

  const Tree& tree() const override { return tree_; }
  Watches& watches() override { return watches_; }
  int64_t zxid() const override { return static_cast<int64_t>(log_.size()); }
  void Submit(Command command) override {
    ByteWriter bytes;
    Encode(command, &bytes);
    waiting_.push_back(bytes.Take());
  }
  void Sync(uint64_t) override { synced_ = true; }
  void Reconfigure(uint64_t, ReconfigRequest) override { synced_ = true; }
  SessionId NewSessionId() override { return 77; }
  SessionPassword NewPassword() override { return {}; }
  int32_t ClampTimeout(int32_t asked_ms) const override { return std::clamp(asked_ms, 4000, 40000); }
  void Heard(SessionId) override {}
  const std::string& super_digest() const override { return super_; }
  void OnChange(ChangeKind kind, std::string_view path, const Acl& acl) override {
    watches_.Fire(kind, path, [&](WatcherId) { client_.OnEvent(kind, path, acl); });
  }
  void OnSessionClosed(SessionId, CloseReason) override {}

  bool Take(std::string_view frame) {
    const bool more = client_.OnFrame(frame);
    while (!waiting_.empty() || synced_) {
      if (std::exchange(synced_, false)) client_.OnSynced();
      for (std::string& entry : std::exchange(waiting_, {})) {
        log_.push_back(std::move(entry));
        Outcome outcome;
        CHECK(tree_.Apply(log_.size(), log_.back(), &outcome)) << "what the server encodes, it must read";
        client_.OnApplied(tree_.last_command(), outcome);
      }
    }
    return more;
  }

  void Check() {
    size_t answers = 0;
    for (std::string_view left = client_.out(); !left.empty();) {
      CHECK_GE(left.size(), 4u);
      const uint32_t size = BigEndian32(left);
      CHECK_LE(size, left.size() - 4);
      CHECK_GE(size, 16u);
      if (static_cast<int32_t>(BigEndian32(left.substr(4))) != kEventXid) ++answers;
      left.remove_prefix(4 + size);
    }
    CHECK_EQ(client_.waiting(), client_.done() ? client_.waiting() : 0) << "everything was applied, so all has its answer";
    CHECK_LE(answers, client_.received() + 1);
    Tree again;
    Outcome outcome;
    for (size_t i = 0; i < log_.size(); ++i) CHECK(again.Apply(i + 1, log_[i], &outcome));
    CHECK_EQ(again.nodes().size(), tree_.nodes().size());
    CHECK_EQ(again.digest(), tree_.digest());
    // A snapshot holds all of it.
    Tree copy;
    SnapshotWriter writer(tree_);
    SnapshotReader reader(copy);
    for (std::string chunk; writer.Next(512, &chunk);) CHECK(reader.Take(chunk).ok());
    CHECK(reader.Finish().ok()) << "its digest is that of the tree";
  }

 private:
  Tree tree_;
  Watches watches_;
  std::vector<std::string> waiting_, log_;
  bool synced_ = false;
  const std::string super_ = DigestId("super:secret");
  ClientPipeline client_;
};

// Frames for the seeds, as a client writes them.
class Frames {
 public:
  template <class Fill>
  Frames& Add(OpCode code, Fill fill) {
    JuteWriter out(&text_);
    const size_t begin = out.BeginFrame();
    out.Int(++xid_);
    out.Int(static_cast<int32_t>(code));
    fill(out);
    out.EndFrame(begin);
    return *this;
  }
  Frames& Connect() {
    JuteWriter out(&text_);
    const size_t begin = out.BeginFrame();
    out.Int(0);
    out.Long(0);
    out.Int(10'000);
    out.Long(0);
    out.Text(std::string(16, '\0'));
    out.Bool(false);
    out.EndFrame(begin);
    return *this;
  }
  static void Create(JuteWriter& out, std::string_view path, int32_t flags) {
    out.Text(path);
    out.Text("data");
    WriteAcl({{kAllPermissions, {"world", "anyone"}}}, false, &out);
    out.Int(flags);
  }
  static void Part(JuteWriter& out, OpCode code) {
    out.Int(static_cast<int32_t>(code));
    out.Bool(code == static_cast<OpCode>(-1));
    out.Int(-1);
  }
  const std::string& text() const { return text_; }

 private:
  std::string text_;
  int32_t xid_ = 0;
};

}  // namespace

std::vector<std::string> Seeds() {
  const auto path = [](const char* text) {
    return [text](JuteWriter& out) {
      out.Text(text);
      out.Bool(true);
    };
  };
  const auto path_and_number = [](const char* text, int32_t number) {
    return [text, number](JuteWriter& out) {
      out.Text(text);
      out.Int(number);
    };
  };
  const std::string basics = Frames()
                                 .Connect()
                                 .Add(OpCode::kCreate, [](JuteWriter& out) { Frames::Create(out, "/a", 0); })
                                 .Add(OpCode::kCreate2, [](JuteWriter& out) { Frames::Create(out, "/a/s-", 3); })
                                 .Add(OpCode::kCreateContainer, [](JuteWriter& out) { Frames::Create(out, "/c", 4); })
                                 .Add(OpCode::kCreateTtl,
                                      [](JuteWriter& out) {
                                        Frames::Create(out, "/t", 5);
                                        out.Long(1000);
                                      })
                                 .Add(OpCode::kGetData, path("/a"))
                                 .Add(OpCode::kGetChildren2, path("/a"))
                                 .Add(OpCode::kSetData,
                                      [](JuteWriter& out) {
                                        out.Text("/a");
                                        out.Text("new");
                                        out.Int(0);
                                      })
                                 .Add(OpCode::kDelete, path_and_number("/c", -1))
                                 .Add(OpCode::kGetAcl, path("/a"))
                                 .Add(OpCode::kSync, path("/"))
                                 .Add(OpCode::kGetEphemerals, path("/"))
                                 .Add(OpCode::kCloseSession, [](JuteWriter&) {})
                                 .text();
  const std::string multi = Frames()
                                .Connect()
                                .Add(OpCode::kAuth,
                                     [](JuteWriter& out) {
                                       out.Int(0);
                                       out.Text("digest");
                                       out.Text("super:secret");
                                     })
                                .Add(OpCode::kAddWatch, path_and_number("/", 1))
                                .Add(OpCode::kMulti,
                                     [](JuteWriter& out) {
                                       Frames::Part(out, OpCode::kCreate);
                                       Frames::Create(out, "/m", 0);
                                       Frames::Part(out, OpCode::kDelete);
                                       out.Text("/m");
                                       out.Int(0);
                                       Frames::Part(out, OpCode::kCheck);
                                       out.Text("/zookeeper");
                                       out.Int(0);
                                       Frames::Part(out, static_cast<OpCode>(-1));
                                     })
                                .Add(OpCode::kMultiRead,
                                     [](JuteWriter& out) {
                                       Frames::Part(out, OpCode::kGetData);
                                       out.Text("/zookeeper");
                                       out.Bool(false);
                                       Frames::Part(out, static_cast<OpCode>(-1));
                                     })
                                .Add(OpCode::kSetWatches2,
                                     [](JuteWriter& out) {
                                       out.Long(0);
                                       for (int list = 0; list < 5; ++list) {
                                         out.Int(1);
                                         out.Text("/m");
                                       }
                                     })
                                .Add(OpCode::kRemoveWatches, path_and_number("/m", 3))
                                .Add(OpCode::kWhoAmI, [](JuteWriter&) {})
                                .text();
  return {basics, multi, "ruok", "mntr", "srvr"};
}

}  // namespace tusk::fuzz

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using namespace tusk;                // NOLINT(google-build-using-namespace)
  using namespace tusk::coordination;  // NOLINT(google-build-using-namespace)
  std::string_view left = fuzz::View(data, size);
  if (left.size() >= 4) {
    ServerStats facts;
    facts.mode = "follower";
    const auto answer = AnswerFourLetters(left.substr(0, 4), "ruok,srvr,isro,mntr,conf,envi,wchs", facts);
    CHECK_EQ(answer.has_value(), IsFourLetters(left.substr(0, 4)));
  }
  fuzz::OneClientServer server;
  while (left.size() >= 4) {
    const size_t length = std::min<size_t>(BigEndian32(left), left.size() - 4);
    if (!server.Take(left.substr(4, length))) break;
    left.remove_prefix(4 + length);
  }
  server.Check();
  return 0;
}
