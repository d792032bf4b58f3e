#include "tests/faults/crash/led_member.h"

#include <boost/asio/post.hpp>

#include "common/base/byte_codec.h"
#include "common/base/try.h"
#include "common/storage/memory_disk.h"
#include "coordination/server/repair.h"
#include "tests/harness/eventually.h"

namespace tusk::crash {

using namespace coordination;  // NOLINT(google-build-using-namespace)

namespace {

constexpr raft::NodeId kSelf = 2;
constexpr LogIndex kSecondLeader = 31;  // its first entry
constexpr std::chrono::seconds kAnswerPatience{5};

Command ChangeOfTree(LogIndex index) {
  static std::string path, data;  // the command points there until it is encoded
  Command command;
  command.time_ms = static_cast<int64_t>(1000 * index);
  if (index == 2) {
    command.kind = CommandKind::kOpenSession;
    command.session = 7;
    command.timeout_ms = 4000;
    return command;
  }
  command.session = 7;
  command.number = index - 2;
  command.acknowledged = index - std::min<LogIndex>(index, 6);
  // Nodes are made, changed, and some of them deleted, so that a state of another moment never looks the same.
  path = "/n" + std::to_string(index % 13);
  data = std::to_string(index) + std::string(index * 37 % 500, 'd');
  const Operation create{.kind = OperationKind::kCreate, .path = path, .data = data, .mode = index % 5 == 0 ? 1 : 0, .acl = {}};
  const Operation set{.kind = OperationKind::kSetData, .path = path, .data = data, .acl = {}};
  const Operation remove{.kind = OperationKind::kDelete, .path = path, .data = {}, .acl = {}};
  command.operations = {index < 16 ? create : index % 7 == 0 ? remove : index % 7 == 1 ? create : set};
  return command;
}

std::string PictureOf(const Tree& tree) {
  ByteWriter out;
  const std::function<void(NodeNumber)> add = [&](NodeNumber number) {
    out.Text(tree.nodes().PathOf(number));
    out.Text(tree.nodes()[number].data());
    Encode(tree.nodes().StatOf(number), &out);
    tree.nodes().ForEachChild(number, add);
  };
  add(kRootNode);
  tree.history().Encode(&out);
  for (const std::string& piece : tree.EncodeAnswers()) out.Text(piece);
  return out.Take();
}

std::span<const raft::Entry> Entries(LogIndex first, LogIndex last) {
  return std::span(GroupLog()).subspan(first - 1, last + 1 - first);
}
Term TermOf(LogIndex index) { return index == 0 ? 0 : GroupLog()[index - 1].term; }

}  // namespace

const std::vector<raft::Entry>& GroupLog() {
  static const std::vector<raft::Entry> entries = [] {
    std::vector<raft::Entry> made;
    for (LogIndex index = 1; index <= kGroupEntries; ++index) {
      std::vector<std::byte> payload;
      if (index == 1) {
        payload = raft::Encode({{1, kSelf, 3}, {}, {{1, "10.0.0.1:1"}, {kSelf, "10.0.0.2:1"}, {3, "10.0.0.3:1"}}});
      } else {
        ByteWriter out;
        Encode(ChangeOfTree(index), &out);
        const auto bytes = std::as_bytes(std::span(out.view()));
        payload.assign(bytes.begin(), bytes.end());
      }
      made.push_back({.index = index,
                      .term = index == 1              ? Term{0}
                              : index < kSecondLeader ? Term{1}
                                                      : Term{2},
                      .type = index == 1 ? EntryType::kConfiguration : EntryType::kData,
                      .payload = std::make_shared<const std::vector<std::byte>>(std::move(payload))});
    }
    return made;
  }();
  return entries;
}

Result<std::string> MakeSnapshot(LoopThread& loop, WorkerPool& pool, LogIndex index) {
  storage::MemoryDisk disk;
  TUSK_ASSIGN(const auto machine, TreeMachine::Open(disk, pool, "/other"));
  machine->Apply(Entries(1, index));
  TUSK_TRY(loop.RunBlocking(machine->Save()));
  return storage::ReadFile(disk, machine->NewestSnapshot()->path);
}

bool IsSameState(const Tree& one, const Tree& other) { return PictureOf(one) == PictureOf(other); }

std::string CompareState(WorkerPool& pool, const TreeMachine& machine) {
  storage::MemoryDisk disk;
  const auto expected = TreeMachine::Open(disk, pool, "/expected");
  CHECK(expected.ok()) << expected.status();
  (*expected)->Apply(Entries(1, std::min(machine.applied(), kGroupEntries)));  // what follows changes nothing
  if (IsSameState(machine.tree(), (*expected)->tree())) return {};
  return "the state is not that of the log's entries up to " + std::to_string(machine.applied());
}

LedMember::LedMember(Promises& promises)
    : promises_(promises),
      disk_(storage::Disk::Posix()),
      loop_("member"),
      pool_({.name = "member-io", .threads = 1, .queue_limit = 64}) {}

LedMember::~LedMember() {
  if (group_) loop_.RunBlocking(group_->Stop());
  pool_.Stop();
  loop_.Stop();
}

Log::Options LedMember::LogOptions() {
  Log::Options options = LogOptionsOf({.self = kSelf, .cluster = 9, .log_cluster = 9}, kFolder);
  options.segment_bytes = 8192;
  options.spare_segments = 1;
  return options;
}

Result<std::unique_ptr<LedMember>> LedMember::Open(Promises& promises, bool repairs) {
  std::unique_ptr<LedMember> member(new LedMember(promises));
  Status opened = member->OpenFolder();
  if (repairs && opened.code() == Code::kCorruption) {
    const bool snapshots_too = member->machine_ == nullptr;
    member->machine_.reset();
    member->log_.reset();
    TUSK_TRY(BeginRepair(member->disk_, kFolder, LogOptions(), snapshots_too).WithContext("the repair"));
    opened = member->OpenFolder();
  }
  TUSK_TRY(opened);
  return member;
}

Status LedMember::OpenFolder() {
  const std::string snapshots = storage::JoinPath(kFolder, "snapshots");
  TUSK_ASSIGN(machine_, TreeMachine::Open(disk_, pool_, snapshots));
  TUSK_ASSIGN(log_, Log::Open(disk_, LogOptions()));
  // Whoever has its vote leads, also if nobody heard of the vote.
  if (log_->hard_state().term >= term_) {
    term_ = log_->hard_state().term;
    if (log_->hard_state().voted_for != raft::kNobody) leader_ = log_->hard_state().voted_for;
  }
  receiver_ = std::make_unique<SnapshotReceiver>(disk_, pool_, snapshots);
  Group::Options options;
  options.raft.self = kSelf;
  options.trailing_entries = 4;
  options.seed = 1;
  TUSK_ASSIGN(options.lost_up_to, LostUpTo(disk_, kFolder));
  TUSK_ASSIGN(group_, Group::Open(loop_, Clock::System(), *log_, *machine_, *this, options, {}));
  On([](Group& group) { return group.Start(), true; });
  return OkStatus();
}

LogIndex LedMember::last() {
  return On([](Group& group) { return group.last(); });
}
bool LedMember::recovering() {
  return On([](Group& group) { return group.recovering(); });
}
std::string LedMember::CompareState() {
  return On([&](Group&) { return crash::CompareState(pool_, *machine_); });
}

// --- What the member says, on its loop

void LedMember::Send(const std::string&, raft::Message message) {
  if (message.to != leader_ || !message.granted) return;
  if (message.kind == raft::MessageKind::kVoteReply) promises_.voted = {message.term, message.to};
  if (message.kind != raft::MessageKind::kAppendReply) return;
  answered_ = message.match;
  promises_.saved = std::max(promises_.saved, message.match);
}

Task<Status> LedMember::SendSnapshot(std::string, raft::NodeId, Snapshot) { co_return OkStatus(); }

// --- What its leader asks of it

Status LedMember::Await(const std::string& what, const std::function<bool()>& reached) {
  const auto look = [&] { return On([&](Group&) { return reached(); }); };
  return testing::Eventually(look, kAnswerPatience) ? OkStatus() : DeadlineExceeded("the member does not " + what);
}

Status LedMember::Vote() {
  leader_ = leader_ == 1 ? 3 : 1;
  ++term_;
  On([&](Group& group) {
    group.Learn(leader_, "10.0.0.9:1");
    group.Deliver({.kind = raft::MessageKind::kVote,
                   .from = leader_,
                   .to = kSelf,
                   .term = term_,
                   .index = kGroupEntries,
                   .index_term = TermOf(kGroupEntries),
                   .transfer = true,
                   .entries = {}});
    return true;
  });
  return Await("vote", [&] { return promises_.voted == HardState{term_, leader_}; });
}

// On the loop.
void LedMember::Deliver(LogIndex last) {
  const LogIndex before = std::min(group_->last(), last);
  raft::Message message{.kind = raft::MessageKind::kAppend,
                        .from = leader_,
                        .to = kSelf,
                        .term = term_,
                        .index = before,
                        .index_term = TermOf(before),
                        .commit = last,
                        .entries = {}};
  const auto entries = Entries(before + 1, last);
  message.entries.assign(entries.begin(), entries.end());
  group_->Learn(leader_, "10.0.0.9:1");  // as every message says it; a new member knows nobody
  group_->Deliver(std::move(message));
}

Status LedMember::Append(LogIndex last) {
  On([&](Group&) { return answered_ = 0, Deliver(last), true; });
  return Await("take entries up to " + std::to_string(last), [&] { return answered_ >= last && group_->applied() >= last; });
}

Status LedMember::FollowAnother() {
  leader_ = leader_ == 1 ? 3 : 1;
  ++term_;
  const LogIndex before = last();
  On([&](Group& group) {
    group.Learn(leader_, "10.0.0.9:1");
    group.Deliver({.kind = raft::MessageKind::kAppend,
                   .from = leader_,
                   .to = kSelf,
                   .term = term_,
                   .index = before,
                   .index_term = group.core().TermAt(before),
                   .commit = before + 1,
                   .entries = {{.index = before + 1, .term = term_, .type = EntryType::kNoop}}});
    return true;
  });
  return Await("follow another leader", [&] { return answered_ > before && group_->applied() > before; });
}

Status LedMember::TakeSnapshot(LogIndex index) {
  TUSK_ASSIGN(const std::string file, MakeSnapshot(loop_, pool_, index));
  const auto bytes = std::as_bytes(std::span(file));
  const auto configuration = *raft::DecodeConfiguration(*GroupLog()[0].payload);
  const auto send = [&]() -> Task<Status> {  // as RpcGroups takes the chunks of a leader
    bool asked = false;                      // how much is there
    for (uint64_t offset = 0;;) {
      const auto piece = bytes.subspan(offset, asked ? std::min<size_t>(bytes.size() - offset, 1500) : 0);
      SnapshotReceiver::Chunk chunk{
          .index = index, .term = TermOf(index), .configuration = configuration, .bytes = bytes.size(), .offset = offset};
      chunk.data.assign(piece.begin(), piece.end());
      TUSK_CO_ASSIGN(auto progress, co_await receiver_->Take(std::move(chunk)));
      if (progress.whole) {
        const Status installed = co_await group_->Install(std::move(*progress.whole));
        receiver_->Forget();
        co_return installed;
      }
      if (std::exchange(asked, true) && progress.have <= offset) co_return Internal("the snapshot does not get on");
      offset = progress.have;
    }
  };
  // What a power cut has left of it may be refused, but only once.
  Status taken = loop_.RunBlocking(send());
  if (taken.code() == Code::kCorruption) taken = loop_.RunBlocking(send());
  TUSK_TRY(taken);
  promises_.saved = std::max(promises_.saved, index);
  return OkStatus();
}

Status LedMember::Save(LogIndex meanwhile) {
  const auto save = [&]() -> Task<Status> {
    asio::post(loop_.context(), [&] { Deliver(meanwhile); });
    const Status saved = co_await machine_->Save();
    if (saved.ok()) group_->SnapshotSaved();
    co_return saved;
  };
  TUSK_TRY(loop_.RunBlocking(save()));
  return Append(meanwhile);
}

Status LedMember::EndRepair() {
  // Where a damaged file does not tell how far it reached, the member assumes more than there was, and waits for another leader.
  if (last() >= kGroupEntries && recovering()) TUSK_TRY(FollowAnother());
  TUSK_TRY(Await("recover", [&] { return !group_->recovering(); }));
  TUSK_TRY(coordination::EndRepair(disk_, kFolder));
  TUSK_ASSIGN(const LogIndex lost, LostUpTo(disk_, kFolder));
  return lost == 0 ? OkStatus() : Internal("a member that is whole says that it is not");
}

}  // namespace tusk::crash
