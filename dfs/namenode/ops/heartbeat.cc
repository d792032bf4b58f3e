// heartbeat: a DataNode is alive; its orders go back.
#include "dfs/namenode/live_options.h"
#include "dfs/namenode/ops/datanode_calls.h"
#include "dfs/namenode/ops/operation.h"

namespace tusk::dfs::namenode {
namespace {

void TellSettings(const config::LiveSettings& live, wire::HeartbeatReply::Builder reply) {
  const std::vector<config::LiveVersion> versions = live.Versions();
  const config::LiveVersion newest = versions.empty() ? config::LiveVersion() : versions.back();
  reply.setSettingsVersion(newest.number);
  auto settings = reply.initSettings(static_cast<unsigned>(newest.values.size()));
  unsigned i = 0;
  for (const auto& [name, value] : newest.values) {
    settings[i].setName(name);
    settings[i++].setValue(value);
  }
}

void TellMembers(const std::vector<std::string>& addresses, wire::HeartbeatReply::Builder reply) {
  auto members = reply.initNamenodes(static_cast<unsigned>(addresses.size()));
  for (unsigned i = 0; i < members.size(); ++i) members.set(i, addresses[i]);
}

}  // namespace

Task<Status> Serve(Core& core, const CallContext&, Request<kHeartbeat> request, Reply<kHeartbeat> reply) {
  const DataNodeId node(request.getNode());
  reply.setEpoch(EpochOfReplies(core));
  const auto known = core.blocks.nodes().Infos({node});
  const bool refused = !known.empty() && !core.hosts.Admits(known.front());  // since -refreshNodes: registering tells it why
  if (refused || core.blocks.MustRegisterAgain(node) || !core.blocks.Contact(node, request.getInstance())) {
    FillCommands(core, {NodeCommand{}}, reply.initCommands(1));
    co_return OkStatus();
  }
  NodeFigures figures{request.getCapacity(), request.getUsed(), request.getRemaining(), request.getBlocks(),
                      request.getTransfers()};
  for (const auto folder : request.getFolders()) {
    figures.folders.push_back({folder.getPath(), folder.getCapacity(), folder.getUsed(), folder.getRemaining(),
                               folder.getFailed(), folder.getSlow(), StorageTypeOf(folder.getStorage())});
  }
  core.blocks.Heartbeat(node, figures);
  core.blocks.SetSettled(node, !core.leads() || request.getSettledEpoch() == core.options.epoch);
  if (!core.leads() && request.getLeaderStarted()) core.blocks.NoteLeaderStarted();
  reply.setStarted(!core.safe_mode.starting());
  if (core.replication.has_peers()) TellMembers(core.replication.addresses(), reply);
  for (const auto peer : request.getPeers()) {
    core.blocks.standing.PeerView(DataNodeId(peer.getNode()), peer.getPackets(), peer.getMedianMicros());
  }
  for (const auto probed : request.getProbed()) {
    const Block replica = FromRequest(probed.getBlock());
    core.blocks.open_blocks.TakeAnswer(node, probed.getProbe(),
                                       {replica, probed.getSynced(), probed.getHasWriter(), probed.getIsLeftOver(),
                                        probed.getIsDamaged(), IntegrityFromWire(probed.getIntegrity())});
    core.waiters.Changed(replica.id);
  }
  // What a directory that is in doubt has issued must not count against the current one when that is put back.
  if (!core.safe_mode.awaits_confirmation()) reply.setLastGeneration(core.blocks.history.LastIssued().value());
  auto commands = core.blocks.TakeCommands(node, core.safe_mode.allows_deletion());
  if (request.getNewestKey() != core.tokens.newest()) commands.push_back({.kind = NodeCommand::Kind::kKeys});
  FillCommands(core, commands, reply.initCommands(static_cast<unsigned>(commands.size())));
  if (core.leads() && core.settings != nullptr && core.settings->live->NewestNumber() != request.getSettings())
    TellSettings(*core.settings->live, reply);
  co_return OkStatus();
}

}  // namespace tusk::dfs::namenode
