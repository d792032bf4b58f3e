// A member's damaged folder: what cannot be read is set aside, not thrown away, and the other members fill the rest again. Until
// then the member has no say in elections, because it may lack entries that it had acknowledged; what it voted it still knows.
//
// Recovery: the file "repair" says how much may be missing, from before anything is set aside until EndRepair.
// Thread:   any; all block on the disk, FindRepairSource on the others.
#pragma once

#include <string>
#include <vector>

#include "common/rpc/client.h"
#include "common/storage/disk.h"
#include "coordination/log/log.h"
#include "coordination/server/membership.h"

namespace tusk::coordination {

// Entries up to here may be missing; 0: the folder is whole.
Result<LogIndex> LostUpTo(storage::Disk& disk, const std::string& directory);

// `damage` again, unless at one of these addresses the leader of this member's group answers: nobody else can repair it.
Status FindRepairSource(rpc::Client& client, const MemberIdentity& identity, const std::vector<std::string>& others,
                        const std::string& secret, const Status& damage);

// No log may be open. The folder then opens as one that lacks much.
Status BeginRepair(storage::Disk& disk, const std::string& directory, const Log::Options& log, bool snapshots_too);
// What a member leaves, durably, that has found its state to be another one than the others' (digest_check.h), before it ends; and
// what its next start finds: kCorruption. BeginRepair clears it.
Status NoteWrongState(storage::Disk& disk, const std::string& directory);
Status CheckForWrongState(storage::Disk& disk, const std::string& directory);
Status EndRepair(storage::Disk& disk, const std::string& directory);

}  // namespace tusk::coordination
