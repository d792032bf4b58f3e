// The methods of a master's group: numbers on the wire, and names in logs and metrics. They are only ever added.
#pragma once

#include "common/rpc/method.h"
#include "coordination/master/master.capnp.h"

namespace tusk::coordination {

inline constexpr rpc::Method<wire::MasterStatusRequest, wire::MasterStatusReply> kMasterStatus{321, "master_status",
                                                                                               rpc::Repeat::kSafe};
inline constexpr auto kMasterHandOver =
    rpc::ForDaemons(rpc::Method<wire::HandOverRequest, wire::HandOverReply>{322, "master_hand_over", rpc::Repeat::kUnsafe});
inline constexpr auto kMasterOfferLead =
    rpc::ForDaemons(rpc::Method<wire::OfferLeadRequest, wire::OfferLeadReply>{323, "master_offer_lead", rpc::Repeat::kSafe});
inline constexpr auto kMasterForceRecovery = rpc::ForDaemons(
    rpc::Method<wire::ForceRecoveryRequest, wire::ForceRecoveryReply>{324, "master_force_recovery", rpc::Repeat::kUnsafe});

}  // namespace tusk::coordination
