// Guards every port of this process that has no authentication, whatever its protocol (admission_policy.h has the decision).
//
// OpenListeningSocket checks a new port, and each loop that accepts connections calls AdmitOrRefuse, which the lint enforces.
// Invariant: a process that has set no policy serves only its own account and root, and listens only on loopback.
// Thread: any.
#pragma once

#include <string>

#include "common/net/admission_policy.h"
#include "common/net/port_rules.h"

namespace tusk::net {

// Whoever reads the configuration calls this (common/security/use_security.h).
void UseAdmissionPolicy(AdmissionPolicy policy);
const AdmissionPolicy& AdmissionPolicyInUse();
// The same for the further names by which browsers may reach all of this process's pages (common/http/origin.h).
void UseHostNames(std::string names);
std::string HostNamesInUse();

// Whether a socket that has begun to listen at `address` may go on. kInvalidArgument names the remedies.
Status CheckListeningSocket(int fd, uint32_t address, const PortRules& rules);

// Whether the peer of a connection that was just accepted may be served without a proof. It is for a server that answers refused
// peers itself, and then calls LogRefusal.
Status CheckPeer(int fd);
void LogRefusal(int fd, const Status& why);

// If it returns false, the caller must close its descriptor without shutting the connection down. The peer is then told why.
[[nodiscard]] bool AdmitOrRefuse(int fd, const PortRules& rules);

}  // namespace tusk::net
