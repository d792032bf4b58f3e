// Snapshots against a model: random changes of a small tree, and after each every snapshot shows what was copied when it was
// made. No block that something refers to is given up, none is kept that nothing refers to, and the log gives the same state
// again.
#include <cstdlib>
#include <map>
#include <set>

#include "common/base/random.h"
#include "dfs/namenode/namespace/history.h"
#include "dfs/protocol/path.h"
#include "tests/unit/dfs/namenode/writer_fixture.h"

namespace tusk::dfs::namenode {
namespace {

using Tree = std::map<std::string, std::string>;  // all that can be seen of what a path names

class SnapshotsModel : public WriterFixture {
 protected:
  struct Taken {
    InodeId directory;
    std::string name;
    Tree tree;
  };
  struct Writer {
    InodeId inode;
    Block last;
    uint64_t client = 0;
  };

  static std::string Describe(const View& view, InodeId id, const Inode& inode, std::set<BlockId>* blocks) {
    std::string text = std::to_string(inode.mode) + " " + std::to_string(inode.modified_ms) + " acl " + inode.acl;
    if (inode.has_xattrs) text += " xattrs " + view.Find(XattrKey(id)).value_or("MISSING");
    if (inode.is_directory) return "d " + text + " " + std::to_string(inode.children);
    text += " " + std::to_string(inode.length) + " " + std::to_string(inode.replication);
    uint64_t length = 0;
    for (const BlockRecord& block : FileBlocks(view, id)) {
      length += block.length;
      if (block.length > 0) text += " " + std::to_string(block.id.value()) + ":" + std::to_string(block.length);
      if (blocks != nullptr) blocks->insert(block.id);
    }
    EXPECT_EQ(length, inode.length) << FullPath(view, id);
    return "f " + text;
  }

  static Tree Copy(const View& view, const std::string& path, std::set<BlockId>* blocks = nullptr) {
    Tree tree;
    const auto top = FindPath(view, path);
    EXPECT_TRUE(top.ok()) << top.status();
    if (!top.ok()) return tree;
    std::vector<std::pair<std::string, InodeId>> left{{"", top->id}};
    while (!left.empty()) {
      const auto [at, id] = std::move(left.back());
      left.pop_back();
      const auto inode = FindInode(view, id);
      EXPECT_TRUE(inode) << at << " has no inode";
      if (!inode) continue;
      tree[at] = Describe(view, id, *inode, blocks);
      if (!inode->is_directory) continue;
      uint32_t children = 0;
      view.Scan(DirentPrefix(id), {}, [&, &parent = at](std::string_view key, std::string_view value) {
        ++children;
        left.emplace_back(parent + "/" + std::string(DirentName(key)), DecodeDirent(value)->inode);
        return true;
      });
      EXPECT_EQ(children, inode->children) << path << at;
    }
    return tree;
  }

  std::string PathOf(const Taken& taken) {
    return JoinDfsPath(JoinDfsPath(FullPath(core->state->view(), taken.directory), ".snapshot"), taken.name);
  }

  void CheckSnapshots() {
    for (const Taken& taken : taken_) {
      ASSERT_EQ(Copy(core->state->visible(), PathOf(taken)), taken.tree) << PathOf(taken);
    }
  }

  // The NameNode closes what its writers have left: the DataNodes find what was known to be in the last block.
  void Recover() {
    for (int round = 0; round < 10 && !core->leases.Recovering().empty(); ++round) {
      Advance(std::chrono::seconds(16));
      for (uint64_t node = 1; node <= 4; ++node) {
        for (const NodeCommand& command : Beat(node)) {
          if (command.kind != NodeCommand::Kind::kRecover) continue;
          const Block block{command.block.id, command.new_generation, command.truncate_to.value_or(command.block.length)};
          static_cast<void>(Commit(node, block, Ids(command.targets)));
          for (const DataNodeInfo& target : command.targets) Store(target, block);
        }
      }
    }
    ASSERT_TRUE(core->leases.Recovering().empty());
  }

  void CheckBlocks() {
    Recover();
    while (Reclaim()) {
    }
    std::set<BlockId> wanted, known;
    Copy(core->state->view(), "/", &wanted);
    for (const Taken& taken : taken_) Copy(core->state->visible(), PathOf(taken), &wanted);
    core->state->ForEachBlock([&](InodeId, const BlockRecord& block) {
      known.insert(block.id);
      const BlockEntry* const entry = core->blocks.blocks().Find(block.id);
      ASSERT_TRUE(entry != nullptr) << "block " << block.id << " is not in the block map";
      EXPECT_EQ(entry->length, block.stored());
      EXPECT_EQ(entry->generation, block.generation);
    });
    ASSERT_EQ(known, wanted);
    EXPECT_EQ(core->state->meta().blocks, wanted.size());
    for (uint64_t id = 1u << 30; id < core->state->meta().next_block; ++id) {
      ASSERT_EQ(core->blocks.blocks().Find(BlockId(id)) != nullptr, wanted.contains(BlockId(id))) << "block " << id;
    }
  }

  void Store(const DataNodeInfo& node, const Block& replica) {
    replicas_[node.id.value()][replica.id] = replica;
    Received(node.id.value(), replica);
  }

  // The NameNode starts again, and hears of all replicas.
  void StartAgain(bool keep_state) {
    const uint32_t digest = core->state->Digest();
    Restart(keep_state);
    ASSERT_EQ(core->state->Digest(), digest);
    for (uint64_t node = 1; node <= 4; ++node) {
      JoinNode(NodeInfo(node, node % 2 == 0 ? "/rack2" : "/rack1"));
      std::vector<Block> replicas;
      for (const auto& [id, replica] : replicas_[node]) replicas.push_back(replica);
      ReportAll(node, replicas);
    }
    core->safe_mode.Leave();
    core->UpdateSafeMode();
  }

  size_t KeysWith(char letter) {
    size_t keys = 0;
    core->state->view().Scan(std::string(1, letter), {}, [&](std::string_view, std::string_view) { return ++keys > 0; });
    return keys;
  }

  std::string Path(Random& random) {
    std::string path;
    for (uint64_t depth = 1 + random.Below(3); depth > 0; --depth)
      path += "/" + std::string(1, static_cast<char>('a' + random.Below(3)));
    return path;
  }

  Status Change(wire::SnapshotRequest::Action action, const std::string& path, const std::string& name = "",
                const std::string& new_name = "") {
    return Call<kSnapshot>([&](auto request) {
      FillCaller(request.initCaller(), client);
      request.setPath(path);
      request.setAction(action);
      request.setName(name);
      request.setNewName(new_name);
    });
  }

  void Take(Random& random) {
    using Action = wire::SnapshotRequest::Action;
    const std::string path = random.OneIn(8) ? "/" : Path(random);
    const auto found = FindPath(core->state->view(), path);
    if (!found.ok() || !found->inode.is_directory) return;
    ASSERT_TRUE(Change(Action::ALLOW, path).ok());
    const std::string name = "s" + std::to_string(++names_);
    const Status made = Change(Action::CREATE, path, name);
    ASSERT_TRUE(made.ok()) << made;
    taken_.push_back({found->id, name, Copy(core->state->view(), path)});
  }

  void Drop(Random& random) {
    using Action = wire::SnapshotRequest::Action;
    if (taken_.empty()) return;
    const auto at = taken_.begin() + static_cast<std::ptrdiff_t>(random.Below(taken_.size()));
    const std::string directory = FullPath(core->state->view(), at->directory);
    if (random.OneIn(4)) {
      const std::string name = "r" + std::to_string(++names_);
      ASSERT_TRUE(Change(Action::RENAME, directory, at->name, name).ok());
      at->name = name;
      return;
    }
    ASSERT_TRUE(Change(Action::DELETE, directory, at->name).ok());
    taken_.erase(at);
  }

  void Write(Random& random, const std::string& path) {
    client.high = 100 + ++clients_;
    const auto inode = CreateFile(path, client, random.OneIn(2), 1);
    if (!inode.ok()) return;
    Writer writer{*inode, {}, client.high};
    for (uint64_t blocks = random.Below(4); blocks > 0; --blocks) Extend(random, writer);
    Finish(random, writer);
  }

  void Extend(Random& random, Writer& writer) {
    const auto located = NextBlock(writer.inode, client, writer.last);
    if (!located.ok()) return;
    writer.last = located->block;
    writer.last.length = 1 + random.Below(1000);
    for (const DataNodeInfo& node : located->locations) Store(node, writer.last);
  }

  void Finish(Random& random, const Writer& writer) {
    if (random.OneIn(4)) {
      writers_.push_back(writer);
    } else {
      static_cast<void>(CompleteFile(writer.inode, client, writer.last));
    }
  }

  void GoOn(Random& random, const std::string& path) {
    client.high = 100 + ++clients_;
    const auto appended = AppendTo(path, client);
    if (!appended.ok()) return;
    Writer writer{appended->inode, {}, client.high};
    if (appended->last.block.id != BlockId()) {
      writer.last = {appended->last.block.id, appended->generation, 0};
      ASSERT_TRUE(UpdateTo(writer.inode, client, writer.last, Ids(appended->last.locations)).ok());
      writer.last.length = appended->last.block.length + random.Below(100);
      for (const DataNodeInfo& node : appended->last.locations) Store(node, writer.last);
    } else {
      Extend(random, writer);
    }
    Finish(random, writer);
  }

  void Step(Random& random) {
    clock.Advance(std::chrono::milliseconds(10));
    client.high = 7;
    const std::string path = Path(random), second = Path(random);
    switch (random.Below(20)) {
      case 0:
      case 1: static_cast<void>(Mkdir(path, random.OneIn(2))); break;
      case 2:
      case 3:
      case 4: Write(random, path); break;
      case 5:
      case 6: GoOn(random, path); break;
      case 7:
      case 8: {
        const auto file = StatPath(path);
        if (file.ok() && !file->is_directory) static_cast<void>(TruncateTo(path, random.Below(file->length + 1), client));
        break;
      }
      case 9:
      case 10:
      case 11: static_cast<void>(RenamePath(path, second, random.OneIn(2))); break;
      case 12:
      case 13: static_cast<void>(DeletePath(path, random.OneIn(2))); break;
      case 14:
        if (!random.OneIn(3)) {
          static_cast<void>(ConcatTo(path, {second}));
          break;
        }
        static_cast<void>(Call<kSetReplication>([&](auto request) {
          FillCaller(request.initCaller(), client);
          request.setPath(path);
          request.setReplication(static_cast<uint16_t>(1 + random.Below(2)));
        }));
        break;
      case 15:
        static_cast<void>(Call<kSetPermission>([&](auto request) {
          FillCaller(request.initCaller(), client);
          request.setPath(path);
          request.setMode(static_cast<uint16_t>(random.Below(512)));
        }));
        break;
      case 16:
        static_cast<void>(Call<kSetXattr>([&](auto request) {
          FillCaller(request.initCaller(), client);
          request.setPath(path);
          request.setName("user.x");
          request.setValue(DataOf(path + std::to_string(random.Below(10))));
          request.setHow(random.OneIn(3) ? wire::SetXattrRequest::How::REMOVE : wire::SetXattrRequest::How::SET);
        }));
        break;
      case 17:
        static_cast<void>(Call<kSetAcl>([&](auto request) {
          FillCaller(request.initCaller(), client);
          request.setPath(path);
          request.setChange(wire::SetAclRequest::Change::MODIFY);
          auto entry = request.initEntries(1)[0];
          entry.setName("user" + std::to_string(random.Below(3)));
          entry.setPermission(static_cast<uint8_t>(random.Below(8)));
        }));
        break;
      case 18:
        if (!writers_.empty()) {
          const size_t at = random.Below(writers_.size());
          Writer writer = writers_[at];
          writers_.erase(writers_.begin() + static_cast<std::ptrdiff_t>(at));
          client.high = writer.client;
          if (random.OneIn(2)) Extend(random, writer);
          static_cast<void>(CompleteFile(writer.inode, client, writer.last));
        }
        break;
      case 19: random.OneIn(3) && taken_.size() > 2 ? Drop(random) : Take(random); break;
    }
    if (taken_.size() > 8) Drop(random);
    if (random.OneIn(3)) Reclaim();
  }

  std::vector<Taken> taken_;
  std::vector<Writer> writers_;
  std::map<uint64_t, std::map<BlockId, Block>> replicas_;  // by DataNode
  uint64_t names_ = 0, clients_ = 0;
};

TEST_F(SnapshotsModel, ShowWhatWasThereWhateverHappensSince) {
  const char* const given = std::getenv("TUSK_SEED");
  const uint64_t first = given != nullptr ? std::strtoull(given, nullptr, 10) : 1;
  for (uint64_t seed = first; seed < first + (given != nullptr ? 1 : 12); ++seed) {
    SCOPED_TRACE(::testing::Message() << "TUSK_SEED=" << seed);
    Random random(seed);
    for (int step = 1; step <= 600; ++step) {
      SCOPED_TRACE(::testing::Message() << "step " << step);
      Step(random);
      if (!HasFailure()) CheckSnapshots();
      if (step % 100 == 0 && !HasFailure()) CheckBlocks();
      if (HasFailure()) return;
    }
    StartAgain(seed % 2 == 0);
    if (HasFailure()) return;
    CheckSnapshots();
    // Without snapshots nothing is left of them.
    while (!taken_.empty()) Drop(random);
    CheckBlocks();
    for (const char letter : {'H', 'V', 'K'}) EXPECT_EQ(KeysWith(letter), 0u) << letter;
    if (HasFailure()) return;
    writers_.clear();
  }
}

}  // namespace
}  // namespace tusk::dfs::namenode
