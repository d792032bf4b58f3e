// A mutation waits in one coroutine frame, and its message is encoded once: with thousands under way, the frames must fit into a
// cache.
#include "dfs/namenode/ops/operation.h"

#include <algorithm>
#include <cstring>

#include "dfs/namenode/ops/anchor.h"
#include "dfs/protocol/convert.h"
#include "dfs/protocol/new_name.h"
#include "dfs/protocol/path.h"
#include "dfs/protocol/storage_policy.h"
#include "dfs/protocol/trash.h"

namespace tusk::dfs::namenode {
namespace {

constexpr size_t kMaxCallerBytes = 1024;

// A single NameNode leaves the epoch out, because released DataNodes cannot read it.
uint64_t TokenEpoch(const Core& core) { return core.replication.has_peers() ? core.options.epoch : 0; }

Status CheckCaller(wire::CallerId::Reader caller) {
  const size_t user = caller.getUser().size();
  const size_t host = caller.getHost().size();
  if (user <= kMaxCallerBytes && host <= kMaxCallerBytes) return OkStatus();
  return InvalidArgument("the request names a " + std::string(user > kMaxCallerBytes ? "user" : "host") + " of " +
                         std::to_string(user > kMaxCallerBytes ? user : host) + " bytes; at most " +
                         std::to_string(kMaxCallerBytes) + " are taken: set dfs.user and dfs.client_host of the client");
}

}  // namespace

Status Admit(Core& core, wire::CallerId::Reader caller, std::optional<Answer>& kept, SpaceEffect effect) {
  if (!core.leads()) return core.replication.NotLeader();
  TUSK_TRY(CheckCaller(caller));
  const ClientId client = ClientOf(caller);
  core.leases.Renew(client, core.clock.Now());
  if (core.state->HasAnswered(client, caller.getSequence())) return core.state->FindAnswer(client, caller.getSequence(), kept);
  if (effect == SpaceEffect::kFrees ? !core.safe_mode.allows_deletion() : core.safe_mode.on()) {
    return core.safe_mode.Refusal("the file system is in safe mode and does not change");
  }
  return SkipStampsOnce(core);
}

Status CheckWriter(wire::CallerId::Reader caller) {
  if (!IsRecovery(ClientOf(caller))) return OkStatus();
  return InvalidArgument("a writer needs a client id of its own, not " + std::to_string(caller.getClientHigh()) + "-" +
                         std::to_string(caller.getClientLow()) + "; make a random one");
}

Status CheckNewPath(const Core& core, std::string_view path, std::string_view kept) {
  const size_t longest = core.options.max_component_bytes;
  const bool all_good = CheckNewName(path, path).ok();
  if (path.size() > core.options.max_path_bytes) {
    return InvalidArgument("cannot make " + std::string(path.substr(0, 80)) + "...: the path has " + std::to_string(path.size()) +
                           " bytes; at most " + std::to_string(core.options.max_path_bytes) +
                           " are allowed here (dfs.max_path_length)");
  }
  if (const auto levels = static_cast<size_t>(std::count(path.begin(), path.end(), '/')); levels > kMaxLevels) {
    return InvalidArgument("cannot make " + std::string(path.substr(0, 80)) + "...: the path has " + std::to_string(levels) +
                           " levels; at most " + std::to_string(kMaxLevels) + " are allowed");
  }
  if (longest >= kMaxNameBytes && all_good) return OkStatus();  // NormalizePath has looked
  auto walk = WalkPath(core.state->view(), path);
  if (!walk.ok()) return OkStatus();  // the operation itself will say
  for (; !walk->exists(); walk->Step({InodeId(), true})) {
    const std::string_view name = walk->next();
    if (name != kept && !IsInTrash(path)) TUSK_TRY(CheckNewName(path, name));
    if (name.size() <= longest) continue;
    return InvalidArgument("cannot make " + std::string(path) + ": the name " + std::string(name) + " has " +
                           std::to_string(name.size()) + " bytes; at most " + std::to_string(longest) +
                           " are allowed here (dfs.max_component_length)");
  }
  return OkStatus();
}

Result<Identity> Identify(Core& core, wire::CallerId::Reader caller) {
  const std::string_view user = ToView(caller.getUser());
  Identity who{.user = user};
  if (!core.options.permissions || user == core.options.superuser) return who;
  who.known = core.groups.Find(user);
  if (who.known == nullptr)
    return Status(Code::kUnavailable, Reason::kGroupLookup,
                  "the groups of user " + std::string(user) + " are being looked up; ask again");
  who.groups.assign(who.known->begin(), who.known->end());
  who.superuser = who.IsIn(core.options.supergroup);
  return who;
}

Task<Status> AwaitGroups(Core& core, const CallContext& call, std::string user) {
  std::function<bool()> known = [&core, user] { return !core.groups.IsLookingUp(user); };
  std::vector<std::string> users{user};
  co_return co_await core.group_waiters.Wait(std::move(users), std::move(known), call.deadline);
}

Status CheckMayWrite(Core& core, wire::CallerId::Reader caller, std::string_view path) {
  TUSK_ASSIGN(const Identity who, Identify(core, caller));
  return FindAllowed(core.state->view(), who, path, {.target = kWrite}).status();
}

Status CheckAdmin(Core& core, wire::CallerId::Reader caller, std::string_view what) {
  TUSK_ASSIGN(const Identity who, Identify(core, caller));
  return CheckSuperuser(who, what);
}

Result<std::string> TrashOfCaller(wire::CallerId::Reader caller) {
  std::string trash = TrashOf(ToView(caller.getUser()));
  const auto normal = NormalizePath(trash);
  if (normal.ok() && *normal == trash && IsInTrash(trash)) return trash;
  return FailedPrecondition("there is no trash for user \"" + std::string(ToView(caller.getUser())) +
                            "\", whose name cannot name a directory; delete for good (-skipTrash), or choose another dfs.user");
}

Status StampEdit(Core& core, wire::CallerId::Reader caller, edit::Edit::Builder edit) {
  edit.setTimeMs(core.edit_clock.NowMillis(core.clock, core.state->meta().last_time_ms));
  auto stamped = edit.initCaller();
  stamped.setClientHigh(caller.getClientHigh());
  stamped.setClientLow(caller.getClientLow());
  stamped.setSequence(caller.getSequence());
  stamped.setAckedUpTo(caller.getAckedUpTo());
  stamped.setUser(caller.getUser());
  stamped.setHost(caller.getHost());
  TUSK_TRY(StampAnchor(core, caller, stamped));
  TUSK_ASSIGN(const Identity who, Identify(core, caller));
  if (who.superuser) return OkStatus();
  stamped.setChecked(true);
  auto groups = stamped.initGroups(static_cast<unsigned>(who.groups.size()));
  for (unsigned i = 0; i < groups.size(); ++i) groups.set(i, capnp::Text::Reader(who.groups[i].data(), who.groups[i].size()));
  return OkStatus();
}

std::string WriteToken(Core& core, wire::CallerId::Reader caller, BlockId block) {
  return core.tokens.Mint(block, kReadAccess | kWriteAccess | kCopyAccess, ToView(caller.getUser()), TokenEpoch(core));
}

std::string ReadToken(Core& core, std::string_view user, BlockId block) {
  const BlockEntry* entry = core.blocks.blocks().Find(block);
  const bool is_encoded = entry != nullptr && entry->role != StripeRole::kNone;
  return core.tokens.Mint(block, kReadAccess | (is_encoded ? kDecodeAccess : 0), user);
}

uint8_t PolicyOf(const Core& core, InodeId inode) {
  return core.state->meta().policies == 0 ? kNoStoragePolicy : StoragePolicyOf(core.state->visible(), inode);
}

void TellStatus(const Core& core, InodeId id, const Inode& inode, std::string_view name, wire::FileStatus::Builder out) {
  StatusToWire(id, inode, name, out);
  if (inode.storage_policy == kNoStoragePolicy) out.setStoragePolicy(PolicyOf(core, inode.parent));
}

std::string_view HostOf(wire::CallerId::Reader caller, const CallContext& call) {
  const std::string_view told = ToView(caller.getHost());
  return told.empty() ? std::string_view(call.peer_host) : told;
}

void FillStripeLayout(Core& core, StripeLayout layout, bool to_encode, wire::StripeLayout::Builder out) {
  for (size_t i = 0; i < layout.members.size(); ++i) {
    StripeLayout::Member& member = layout.members[i];
    const bool is_written = to_encode && i >= layout.code.data;
    member.token = is_written ? core.tokens.Mint(member.block.id, kCopyAccess, "NameNode", TokenEpoch(core))
                              : core.tokens.Mint(member.block.id, kReadAccess, "NameNode");
  }
  ToWire(layout, out);
}

void FillCommands(Core& core, const std::vector<NodeCommand>& commands, capnp::List<wire::Command>::Builder out) {
  for (unsigned i = 0; i < commands.size(); ++i) {
    const NodeCommand& command = commands[i];
    switch (command.kind) {
      case NodeCommand::Kind::kTransfer: {
        auto transfer = out[i].initTransfer();
        transfer.setBytesPerSecond(command.bytes_per_second);
        transfer.setMove(command.move);
        transfer.setOpen(command.is_open);
        ToWire(command.block, transfer.initBlock());
        auto targets = transfer.initTargets(static_cast<unsigned>(command.targets.size()));
        for (unsigned t = 0; t < command.targets.size(); ++t) ToWire(command.targets[t], targets[t]);
        transfer.setToken(AsData(core.tokens.Mint(command.block.id, kCopyAccess, "NameNode", TokenEpoch(core))));
        break;
      }
      case NodeCommand::Kind::kRepair: {
        auto repair = out[i].initRepair();
        ToWire(command.block, repair.initBlock());
        auto peers = repair.initPeers(static_cast<unsigned>(command.targets.size()));
        for (unsigned t = 0; t < command.targets.size(); ++t) ToWire(command.targets[t], peers[t]);
        repair.setToken(AsData(core.tokens.Mint(command.block.id, kReadAccess, "NameNode", TokenEpoch(core))));
        break;
      }
      case NodeCommand::Kind::kCoding: {
        auto coding = out[i].initCoding();
        coding.setTask(command.task);
        FillStripeLayout(core, command.stripe, command.task == CodingTask::ENCODE, coding.initStripe());
        coding.setMember(command.member);
        coding.setStorage(static_cast<uint8_t>(command.block.storage));
        coding.setBytesPerSecond(command.bytes_per_second);
        break;
      }
      case NodeCommand::Kind::kRelocate: {
        auto relocate = out[i].initRelocate();
        ToWire(command.block, relocate.initBlock());
        relocate.setStorage(static_cast<uint8_t>(command.block.storage));
        relocate.setBytesPerSecond(command.bytes_per_second);
        break;
      }
      case NodeCommand::Kind::kInvalidate: {
        auto blocks = out[i].initInvalidate(static_cast<unsigned>(command.blocks.size()));
        for (unsigned b = 0; b < command.blocks.size(); ++b) ToWire(command.blocks[b], blocks[b]);
        break;
      }
      case NodeCommand::Kind::kRecover: {
        auto recover = out[i].initRecover();
        ToWire(command.block, recover.initBlock());
        recover.setNewGeneration(command.new_generation.value());
        auto nodes = recover.initNodes(static_cast<unsigned>(command.targets.size()));
        for (unsigned t = 0; t < command.targets.size(); ++t) ToWire(command.targets[t], nodes[t]);
        recover.setTruncate(command.truncate_to.has_value());
        recover.setTruncateTo(command.truncate_to.value_or(0));
        recover.setGiveUpAbsent(command.give_up_absent);
        recover.setForce(command.is_forced);
        SetTargets(command.dead, recover.initDead(static_cast<unsigned>(command.dead.size())));
        recover.setToken(AsData(core.tokens.Mint(command.block.id, kCopyAccess | kReadAccess, "NameNode", TokenEpoch(core))));
        break;
      }
      case NodeCommand::Kind::kProbe: {
        auto probe = out[i].initProbe();
        probe.setNumber(command.probe);
        auto blocks = probe.initBlocks(static_cast<unsigned>(command.blocks.size()));
        for (unsigned b = 0; b < blocks.size(); ++b) blocks.set(b, command.blocks[b].id.value());
        break;
      }
      case NodeCommand::Kind::kInterrupt: {
        auto interrupt = out[i].initInterrupt();
        ToWire(command.block, interrupt.initBlock());
        interrupt.setBlamed(command.blamed.value());
        break;
      }
      case NodeCommand::Kind::kReportAll: out[i].setReportAll(); break;
      case NodeCommand::Kind::kReportBuckets: {
        auto buckets = out[i].initReportBuckets(static_cast<unsigned>(command.buckets.size()));
        for (unsigned b = 0; b < command.buckets.size(); ++b) buckets.set(b, command.buckets[b]);
        break;
      }
      case NodeCommand::Kind::kCheck: {
        auto blocks = out[i].initCheck(static_cast<unsigned>(command.blocks.size()));
        for (unsigned b = 0; b < command.blocks.size(); ++b) ToWire(command.blocks[b], blocks[b]);
        break;
      }
      case NodeCommand::Kind::kShutdown: out[i].setShutdown(); break;
      case NodeCommand::Kind::kRegister: out[i].setRegister(); break;
      case NodeCommand::Kind::kKeys: core.tokens.Fill(out[i].initKeys(static_cast<unsigned>(core.tokens.valid().size()))); break;
    }
  }
}

}  // namespace tusk::dfs::namenode
