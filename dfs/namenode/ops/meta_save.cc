// meta_save: what the NameNode knows of nodes and of blocks that need work, as text for people, in the words of HDFS.
#include "dfs/namenode/ops/operation.h"
#include "dfs/protocol/address_text.h"

namespace tusk::dfs::namenode {
namespace {

constexpr size_t kMaxBlocks = 10'000;  // of each kind

class SavedTables {
 public:
  explicit SavedTables(const Core& core) : core_(core) {}

  void Line(const std::string& line) { text_ += line + "\n"; }

  // "/a/b: blk_7_1001 (replicas: l: 1 d: 0 c: 0 e: 2)": live and decommissioned, corrupt, expected.
  void BlockLine(BlockId id) {
    const BlockEntry* entry = core_.blocks.blocks().Find(id);
    if (entry == nullptr) return;
    size_t live = 0, leaving = 0;
    for (const NodeIndex index : entry->replicas) {
      const Node& node = core_.blocks.nodes()[index];
      if (!node.live) continue;
      ++(node.order == NodeOrder::kDecommission ? leaving : live);
    }
    const auto bad = core_.blocks.blocks().corrupt.find(id);
    const size_t corrupt = bad == core_.blocks.blocks().corrupt.end() ? 0 : bad->second.size();
    const uint64_t generation = entry->generation.value();
    const std::string path =
        FindInode(core_.state->view(), entry->inode) ? FullPath(core_.state->view(), entry->inode) : "[deleted]";
    Line(path + ": blk_" + std::to_string(id.value()) + "_" + std::to_string(generation) +
         " (replicas: l: " + std::to_string(live) + " d: " + std::to_string(leaving) + " c: " + std::to_string(corrupt) +
         " e: " + std::to_string(entry->wanted()) + ")");
  }

  // Those of `ids` that fit.
  template <class Ids>
  void Blocks(const std::string& title, const Ids& ids, size_t count) {
    Line(title + ": " + std::to_string(count));
    size_t shown = 0;
    for (const auto& id : ids) {
      if (shown++ == kMaxBlocks) return Line("... and " + std::to_string(count - kMaxBlocks) + " more");
      BlockLine(id);
    }
  }

  std::string Take() { return std::move(text_); }

 private:
  const Core& core_;
  std::string text_;
};

void NodeLines(const Core& core, SavedTables& text) {
  const NodeTable& nodes = core.blocks.nodes();
  text.Line("Metasave: Blocks " + std::to_string(core.blocks.orders.Deletions()) + " waiting deletion from " +
            std::to_string(nodes.live()) + " datanodes.");
  text.Line("Metasave: Number of datanodes: " + std::to_string(nodes.size()));
  for (size_t i = 0; i < nodes.size(); ++i) {
    const Node& node = nodes[static_cast<NodeIndex>(i)];
    const std::string_view state = !node.live ? "DEAD" : node.order == NodeOrder::kInService ? "IN SERVICE" : "OUT OF SERVICE";
    text.Line(AddressText(node.info) + " " + node.info.rack + " " + std::string(state) +
              " capacity=" + std::to_string(node.figures.capacity) + " used=" + std::to_string(node.figures.used) +
              " remaining=" + std::to_string(node.figures.remaining) + " blocks=" + std::to_string(node.replicas.size()) +
              " deletions=" + std::to_string(node.deletions.size()));
  }
}

}  // namespace

Task<Status> Serve(Core& core, const CallContext&, Request<kMetaSave> request, Reply<kMetaSave> reply) {
  TUSK_CO_TRY(CheckAdmin(core, request.getCaller(), "save the NameNode's tables"));
  const Meta& meta = core.state->meta();
  const BlockTable& blocks = core.blocks.blocks();
  SavedTables text(core);
  text.Line(std::to_string(meta.files + meta.directories) + " files and directories, " + std::to_string(meta.blocks) +
            " blocks = " + std::to_string(meta.files + meta.directories + meta.blocks) + " total filesystem objects");
  text.Line("Live Datanodes: " + std::to_string(core.blocks.nodes().live()));
  text.Line("Dead Datanodes: " + std::to_string(core.blocks.nodes().dead()));
  std::vector<BlockId> waiting, copied, corrupt;
  for (const std::set<BlockId>& queue : blocks.copy_queues()) waiting.insert(waiting.end(), queue.begin(), queue.end());
  for (const auto& [id, copy] : blocks.pending) copied.push_back(id);
  for (const auto& [id, nodes] : blocks.corrupt) corrupt.push_back(id);
  text.Blocks("Metasave: Blocks waiting for reconstruction", waiting, waiting.size());
  text.Line("Metasave: Blocks currently missing: " + std::to_string(core.blocks.missing()));
  text.Blocks("Metasave: Blocks being reconstructed", copied, copied.size());
  text.Blocks("Corrupt Blocks", corrupt, corrupt.size());
  NodeLines(core, text);
  reply.setText(text.Take());
  co_return OkStatus();
}

}  // namespace tusk::dfs::namenode
