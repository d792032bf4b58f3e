// A damaged log is set aside whole. Keeping its readable head would save traffic in a rare case, and cost a second way through
// recovery.
#include "coordination/server/repair.h"

#include <glog/logging.h>

#include <algorithm>
#include <thread>

#include "common/base/byte_codec.h"
#include "common/base/clock.h"
#include "common/base/try.h"
#include "common/net/endpoint.h"
#include "coordination/group/member_methods.h"
#include "coordination/log/set_aside.h"

namespace tusk::coordination {
namespace {

constexpr uint64_t kRepairVersion = 1;
constexpr std::chrono::seconds kHelpPatience{60};  // the others may be starting, too
constexpr std::chrono::milliseconds kPeerPause{200};

std::string RepairFile(const std::string& directory) { return storage::JoinPath(directory, "repair"); }
std::string WrongStateFile(const std::string& directory) { return storage::JoinPath(directory, "wrong-state"); }
std::string AsideFolder(const std::string& directory) { return storage::JoinPath(directory, "damaged"); }

}  // namespace

Result<LogIndex> LostUpTo(storage::Disk& disk, const std::string& directory) {
  const std::string path = RepairFile(directory);
  const auto bytes = storage::ReadFile(disk, path);
  if (bytes.status().code() == Code::kNotFound) return LogIndex{0};
  TUSK_TRY(bytes.status());
  ByteReader in(*bytes);
  const uint64_t version = in.Number(), lost_up_to = in.Number();
  if (version != kRepairVersion || !in.AtEnd()) {
    return FailedPrecondition(
        path + " is damaged, or a later version's; empty the folder, and the coordinator comes back as a new member");
  }
  return lost_up_to;
}

Status FindRepairSource(rpc::Client& client, const MemberIdentity& identity, const std::vector<std::string>& others,
                        const std::string& secret, const Status& damage) {
  if (identity.cluster == 0 || others.empty()) return damage;
  LOG(ERROR) << damage << "; looking for another member that has what is missing";
  std::vector<std::string> addresses = others;
  for (const TimePoint deadline = Clock::System().Now() + kHelpPatience; Clock::System().Now() < deadline;
       std::this_thread::sleep_for(kPeerPause)) {
    for (size_t i = 0; i < addresses.size(); ++i) {
      const auto peer = net::ParseEndpoint(addresses[i]);
      if (!peer.ok()) continue;
      const auto reply = client.CallBlocking(*peer, kGreet,
                                             [&](wire::GreetRequest::Builder request) {
                                               request.setCluster(identity.cluster);
                                               request.setMember(identity.self);
                                               request.setSecret(secret);
                                             },
                                             {.deadline = std::chrono::milliseconds(1'000), .retry = false});
      // One that leads has all that was acknowledged, and does not need this member's vote.
      if (!reply.ok() || (*reply)->getCluster() != identity.cluster) continue;
      if ((*reply)->getLeads() && (*reply)->getIsMember()) return OkStatus();
      const std::string leader = (*reply)->getLeader();
      if (!leader.empty() && std::find(addresses.begin(), addresses.end(), leader) == addresses.end())
        addresses.push_back(leader);
    }
  }
  return {damage.code(), damage.message() + "; no other member leads the group, which could repair it: start the others first"};
}

Status BeginRepair(storage::Disk& disk, const std::string& directory, const Log::Options& log, bool snapshots_too) {
  TUSK_ASSIGN(const LogIndex known, LostUpTo(disk, directory));
  TUSK_ASSIGN(const LogIndex extent, FindExtent(disk, log));
  const LogIndex lost_up_to = std::max(known, extent);
  ByteWriter out;
  out.Number(kRepairVersion);
  out.Number(lost_up_to);
  TUSK_TRY(storage::WriteFileAtomically(disk, RepairFile(directory), out.view()));
  const std::string aside = AsideFolder(directory);
  TUSK_TRY(SetLogAside(disk, log, aside));
  if (snapshots_too) {
    const std::string snapshots = storage::JoinPath(directory, "snapshots");
    TUSK_ASSIGN(const auto files, disk.List(snapshots));
    for (const auto& file : files) {
      TUSK_TRY(disk.Rename(storage::JoinPath(snapshots, file.name), storage::JoinPath(aside, file.name)));
    }
    TUSK_TRY(disk.SyncDirectory(aside));
    TUSK_TRY(disk.SyncDirectory(snapshots));
  }
  TUSK_TRY(storage::RemoveIfThere(disk, WrongStateFile(directory)));
  TUSK_TRY(disk.SyncDirectory(directory));
  LOG(WARNING) << directory << " is damaged: what cannot be read lies in " << aside
               << " now; the other members send the entries up to " << lost_up_to
               << ", and until then this one has no say in elections";
  return OkStatus();
}

Status NoteWrongState(storage::Disk& disk, const std::string& directory) {
  return storage::WriteFileAtomically(disk, WrongStateFile(directory), "");
}

Status CheckForWrongState(storage::Disk& disk, const std::string& directory) {
  const Status noted = disk.Stat(WrongStateFile(directory)).status();
  if (noted.code() == Code::kNotFound) return OkStatus();
  TUSK_TRY(noted);
  return Corruption("the state in " + directory + " is another one than that of the other coordinators");
}

Status EndRepair(storage::Disk& disk, const std::string& directory) {
  TUSK_TRY(storage::RemoveIfThere(disk, RepairFile(directory)));
  TUSK_TRY(disk.SyncDirectory(directory));
  return disk.RemoveAll(AsideFolder(directory));
}

}  // namespace tusk::coordination
